//! Collects the events of a [chain of causes](super::Chain), each as a [`Link`], and the [clues](Clue) to the faults
//! behind them.
//!
//! This file has the [`Builder`] and its basic operations. The `explain_*` methods, which choose the events for each
//! question, are in the neighbouring files.

use super::chain::{EntryId, Event, Hop, Link, Premise};
use super::factor::{Clue, FactorKind, node_of};
use super::journal::{Change, Fact, Journal, interrupted_tasks, is_replication};
use crate::raft::{ReplicaId, Traffic, Value, Verdict};
use crate::session::Session;
use crate::sim::{Command, Input, NetworkMessage, Sim, TraceEvent, TraceEventKind, inputs_of, notes_of};
use std::ops::Range;
use std::rc::Rc;

/// The lowest weight of a link. A chain that is too long drops these links first, but never its last link.
pub(super) const DETAIL: u8 = 0;
/// The weight of a link that is dropped only if dropping the details was not enough.
pub(super) const CONTEXT: u8 = 1;
/// The weight of a link that is always kept.
pub(super) const ESSENTIAL: u8 = 2;

pub(super) struct Builder<'a> {
    pub session: &'a Session,
    pub journal: &'a Journal,
    pub links: Vec<Link>,
    /// Clues to the factors that may have caused what the chain explains.
    pub clues: Vec<Clue>,
    /// Clues to factors that the chain mentions as circumstances, such as slow links during the election after a crash.
    /// They do not make a factor a suspect.
    pub circumstances: Vec<Clue>,
    /// The last position before anything that the chain depends on went wrong.
    pub onset: u64,
    /// The position after the election of the leader that the chain is about.
    pub leader_since: Option<u64>,
    /// The log entry that the chain is about.
    pub entry: Option<EntryId>,
}

/// The node of an event, unless it concerns the whole cluster.
fn event_node(trace: &[TraceEvent]) -> Option<ReplicaId> {
    let first_event = trace.first()?;
    match first_event.kind {
        TraceEventKind::Command(command) => node_of(command),
        _ => Some(first_event.replica),
    }
}

/// The input that stands for a step that has only one sentence: the one that sent `sent_hop`, or else, in order of
/// preference, a failure, the user's command, a decision, and the step's trigger.
#[must_use]
pub fn main_input(trace: &[TraceEvent], sent_hop: Option<Hop>) -> Input {
    let is_command = |event: &TraceEvent| match event.kind {
        TraceEventKind::Command(command) => !matches!(command, Command::RunNow { .. }),
        _ => false,
    };
    let is_own_command = |input: &Input| input.events.iter().any(is_command);
    let rank = |input: &Input| {
        let is_sender = sent_hop.is_some_and(|hop| sends(&input.events, hop));
        (
            is_sender,
            has_failed(input),
            is_own_command(input),
            notes_of(&input.events).next().is_some(),
            input.is_trigger,
        )
    };
    inputs_of(trace).into_iter().max_by_key(rank).unwrap_or_default()
}

fn sends(events: &[TraceEvent], hop: Hop) -> bool {
    events.iter().any(|event| match event.kind {
        TraceEventKind::Sent { to, number, .. } => (to, number) == (hop.to, hop.number),
        _ => false,
    })
}

fn has_failed(input: &Input) -> bool {
    input.events.iter().any(|event| matches!(event.kind, TraceEventKind::Failed(..)))
}

impl<'a> Builder<'a> {
    pub const fn new(session: &'a Session, journal: &'a Journal) -> Self {
        Self {
            session,
            journal,
            links: Vec::new(),
            clues: Vec::new(),
            circumstances: Vec::new(),
            onset: u64::MAX,
            leader_since: None,
            entry: None,
        }
    }

    /// The cluster right after a step.
    pub fn sim_after(&self, step: u64) -> Sim {
        self.session.after_step(step).unwrap_or_else(|| self.session.sim().clone())
    }

    /// The cluster right before the input that caused a fact.
    pub fn sim_before_fact(&self, fact: &Fact) -> Sim {
        fact.input.as_ref().map_or_else(|| self.sim_after(fact.step - 1), |input| input.before.clone())
    }

    pub fn sim_after_fact(&self, fact: &Fact) -> Sim {
        fact.input.as_ref().map_or_else(|| self.sim_after(fact.step), |input| input.after.clone())
    }

    pub fn main_input(&self, step: u64, sent_hop: Option<Hop>) -> Input {
        let mut input = Input::default();
        self.session.visit_traces(step, step, &mut |_, trace| input = main_input(trace, sent_hop));
        input
    }

    /// The user's command at a step. `None` if that step was an ordinary event.
    pub fn command_at(&self, step: u64) -> Option<Command> {
        let commands = self.session.commands();
        // A command stores the position before it, whereas `step` is the position after it.
        commands.binary_search_by_key(&step, |placed| placed.step + 1).ok().map(|index| commands[index].command)
    }

    /// Adds a link, or raises its weight if it already exists. The unspecific [`Event::Other`] matches any link of its
    /// step. Links of one step keep the order in which they are added.
    pub fn add_link(&mut self, step: u64, node: Option<ReplicaId>, event: Event, weight: u8) -> &mut Link {
        let is_same = |link: &Link| link.step == step && (link.event == event || event == Event::Other);
        let index = self.links.iter().rposition(is_same).unwrap_or_else(|| {
            self.links.push(Link::new(step, node, event, weight));
            self.links.len() - 1
        });
        let link = &mut self.links[index];
        link.weight = link.weight.max(weight);
        link
    }

    /// Adds the link of a [`Fact`] from the journal, with the message (a [`Hop`]) that its node was handling.
    pub fn add_fact(&mut self, fact: &Fact, event: Event, weight: u8) {
        self.add_fact_with_hops(fact, event, weight, fact.message);
    }

    /// Adds the link of a fact, with the given messages as those that it depends on. No fact depends on a node's
    /// message to itself.
    pub fn add_fact_with_hops(&mut self, fact: &Fact, event: Event, weight: u8, hops: impl IntoIterator<Item = Hop>) {
        self.add_link(fact.step, Some(fact.node), event, weight).hops =
            hops.into_iter().filter(|hop| hop.from != hop.to).collect();
    }

    /// Adds a link for each input of a step that is a campaign, a vote, a rejection or a change of a log. With
    /// `sent_hop`, only the input that sent that message counts.
    pub fn add_fact_at(&mut self, step: u64, sent_hop: Option<Hop>, weight: u8) {
        let journal = self.journal;
        let facts = &journal.facts[journal.facts.partition_point(|fact| fact.step < step)..];
        let facts = facts.iter().take_while(|fact| fact.step == step).filter(|fact| {
            fact.input.as_ref().zip(sent_hop).is_none_or(|(input, hop)| sends(input.after.last_step(), hop))
        });
        let facts: Vec<&Fact> = facts.filter(|fact| !matches!(fact.change, Change::Conceded { .. })).collect();
        if self.links.iter().all(|link| link.step != step) {
            let input_of = |fact: &Fact| fact.input.as_ref().map(Rc::as_ptr);
            // A chain that is too long may drop the later inputs of a backlog.
            for (index, facts) in facts.chunk_by(|first, second| input_of(first) == input_of(second)).enumerate() {
                self.add_input(step, facts, if index == 0 { weight } else { weight.min(CONTEXT) });
            }
        }
    }

    fn add_input(&mut self, step: u64, facts: &[&Fact], weight: u8) {
        match *facts {
            [.., fact @ Fact { change: Change::Campaigned { .. }, .. }] => self.add_campaign(fact, weight),
            [fact @ Fact { change: Change::Rejected { .. }, .. }] => self.add_rejection(fact, weight),
            [fact @ Fact { change: Change::Voted { candidate, term, .. }, .. }]
                if self.campaign(Some(*candidate), *term, step).is_some() =>
            {
                self.add_vote(fact, weight);
            }
            [fact @ Fact { node, change: Change::Gained(entries), .. }, ..] if let Some(&entry) = entries.last() => {
                // A leader gains an entry by creating it, and a follower by storing a copy.
                if self.sim_after_fact(fact).status(*node).is_some_and(|status| status.leader == Some(*node)) {
                    if self.creation(entry).is_some_and(|fact| fact.step == step) {
                        self.add_append(entry, weight);
                    }
                } else {
                    self.add_store(*node, entry, step, weight);
                }
            }
            // A message made the node truncate its log.
            [fact @ Fact { change: Change::Lost(entries), .. }, ..] if fact.message.is_some() => {
                self.add_loss(fact, entries[0], weight);
            }
            _ => {}
        }
    }

    /// Adds the event at `step`. If it handled a message, also adds the event that sent that message, and so on, for up
    /// to `depth` messages.
    pub fn add_with_origins(&mut self, step: u64, weight: u8, depth: u8) {
        self.add_event(step, None, weight, depth);
    }

    fn add_event(&mut self, step: u64, sent_hop: Option<Hop>, weight: u8, depth: u8) {
        self.add_fact_at(step, sent_hop, weight);
        let input = self.main_input(step, sent_hop);
        let is_new = self.links.iter().all(|link| link.step != step);
        let hop = self.journal.handled_message(step, input.source);
        let node = hop.map(|hop| hop.to).or_else(|| event_node(&input.events));
        let is_routine =
            is_new && !has_failed(&input) && notes_of(&input.events).all(|note| note.role_change().is_none());
        // A link that the step already has may be about another of its inputs.
        let has_other_inputs =
            self.journal.last_fact(step, &|_| true).is_some_and(|fact| fact.step == step && fact.input.is_some());
        // A node's message to itself gets a sentence that explains it, unless the step has something more important.
        let hop = hop.filter(|hop| hop.from != hop.to || is_routine && is_replication(hop.summary));
        let event = hop.filter(|hop| hop.from == hop.to).map_or(Event::Other, |hop| Event::FetchedFromItself {
            is_request: hop.summary.verdict == Verdict::Request,
        });
        let link = self.add_link(step, node, event, weight);
        if is_new {
            link.sent_hop = sent_hop;
        }
        let hop = if has_other_inputs && !is_new { link.hops.last().copied() } else { hop };
        if link.hops.is_empty() {
            link.hops.extend(hop);
        }
        if let Some(hop) = hop.filter(|hop| depth > 0 && self.has_origin(*hop)) {
            self.add_event(hop.sent_step, Some(hop), weight.min(CONTEXT), depth - 1);
        }
    }

    /// Whether a step stands for the sending of a message. None does for the initial state, or for an event that an
    /// command has interrupted.
    fn has_origin(&self, hop: Hop) -> bool {
        hop.sent_step > 0 && interrupted_tasks(self.session, hop.sent_step) == 0
    }

    /// The arguments of a message, if it is an AppendEntries request.
    fn append_entries_event(&self, hop: Hop) -> Option<Event> {
        let sim = self.sim_after(hop.delivered_step - 1);
        let (_, flight) =
            sim.flights().find(|(key, _)| (key.from, key.to, key.number) == (hop.from, hop.to, hop.number))?;
        let NetworkMessage::Peer(message) = &flight.message else { return None };
        let (mut prev_log_index, mut leader_commit) = (None, None);
        message.fields(hop.from, &mut |name, value| match (name, value) {
            ("prevLogIndex", Value::Number(index)) => prev_log_index = Some(index),
            ("leaderCommit", Value::Number(index)) => leader_commit = Some(index),
            _ => {}
        });
        Some(Event::Sent {
            to: hop.to,
            prev_log_index: prev_log_index?,
            entries: hop.summary.entries,
            leader_commit: leader_commit?,
        })
    }

    /// Adds the event that sent a message whose handling went wrong.
    pub fn add_origin(&mut self, hop: Hop) {
        if !self.has_origin(hop) {
            return;
        }
        if (hop.summary.traffic(), hop.summary.verdict) == (Traffic::Votes, Verdict::Request)
            && let Some(campaign) = self.campaign(Some(hop.from), hop.summary.epoch, hop.sent_step)
        {
            return self.add_campaign(campaign, DETAIL);
        }
        match self.append_entries_event(hop) {
            Some(event) => _ = self.add_link(hop.sent_step, Some(hop.from), event, DETAIL),
            None => self.add_event(hop.sent_step, Some(hop), DETAIL, 0),
        }
    }

    /// Records a [`Clue`]: a factor of one of these kinds, at these nodes or between them, would explain a link.
    pub fn add_clue(&mut self, kinds: &'static [FactorKind], nodes: [ReplicaId; 2], steps: Range<u64>) {
        self.onset = self.onset.min(steps.start);
        self.clues.push(Clue { kinds, nodes: Some(nodes), steps });
    }

    /// Adds a setting of the protocol at the start of the chain. `is_cause` marks it as being at fault.
    pub fn add_premise(&mut self, kind: Premise, is_cause: bool) {
        self.add_link(0, None, Event::Premise { kind }, ESSENTIAL).is_cause |= is_cause;
    }

    /// The earliest position at which a replay may branch off the run.
    pub fn earliest_replay_start(&self) -> u64 {
        self.leader_since.unwrap_or(0).max(self.journal.start)
    }
}
