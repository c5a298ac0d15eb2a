//! Finds the questions that the user can ask about a moment of a run, and starts to answer one of them.
//!
//! A question is a [`Topic`], such as "Why did the leader step down?", and its answer is a [chain of
//! causes](super::Chain). The topic of the moment's headline, the one-line summary that the page shows, is
//! preferred.

use super::builder::{Builder, DETAIL, ESSENTIAL};
use super::chain::{Effect, EntryId, Event, Link, Premise, Remark, Topic};
use super::defeats::LostElection;
use super::deviation::{self, Difference};
use super::investigation::Investigation;
use super::journal::{ANY_STEP, Change, EVENTS_MAX, Fact, Journal};
use super::results::ResultQuestion;
use super::succession::starts_campaign;
use crate::explain::stall::{Past, Stall, diagnose, without_quorum};
use crate::explain::{ClusterState, cluster_state, is_superseded, seeks_votes, stored_log};
use crate::order::Order;
use crate::raft::{NoteCategory, ReplicaId};
use crate::requests::{OpenRequest, Request, latest_of_user, open_requests};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind};
use std::cmp::Reverse;

/// The longest run that is replayed under the standard rules just to see whether a changed rule made a difference. In a
/// longer run, it is assumed to have made one.
const COMPARED_EVENTS_MAX: u64 = 5_000;

/// The subject of a moment's headline, apart from a violation or a stall.
#[derive(Clone, Copy, Debug)]
pub struct Focus {
    pub topic: Topic,
    /// The entry that it names.
    pub offset: Option<u64>,
    /// The candidate that it names.
    pub node: Option<ReplicaId>,
    /// With [`Topic::Result`], the step of the result that it reports.
    pub step: Option<u64>,
    /// The open request that it reports.
    pub request: Option<OpenRequest>,
}

impl Focus {
    pub const fn on(topic: Topic) -> Self {
        Self { topic, offset: None, node: None, step: None, request: None }
    }
}

impl Default for Focus {
    fn default() -> Self {
        Self::on(Topic::Event)
    }
}

/// A moment of a run, with its journal.
#[derive(Clone, Debug)]
pub struct Inquiry {
    session: Session,
    journal: Journal,
    focus: Focus,
    lost_election: Option<LostElection>,
    requests: Vec<OpenRequest>,
}

/// The first write among some entries, or else the first entry.
fn first_write_or_entry(entries: &[EntryId]) -> Option<EntryId> {
    entries.iter().find(|entry| entry.is_write()).or(entries.first()).copied()
}

/// The topics for which `priority` returns a value, the highest first. Ties keep the order of [`Topic::on_page`].
fn ranked_topics(priority: impl Fn(Topic) -> Option<u64>) -> Vec<Topic> {
    let mut topics: Vec<_> = Topic::on_page().filter_map(|topic| Some((topic, priority(topic)?))).collect();
    topics.order_by_key(|&(_, priority)| Reverse(priority));
    topics.into_iter().map(|(topic, _)| topic).collect()
}

impl Inquiry {
    /// Starts an inquiry at the current moment of a run.
    #[must_use]
    pub fn new(session: &Session, focus: Focus) -> Self {
        let session = session.ending_at(session.position());
        let journal = Journal::of(&session);
        let loser = focus.node.filter(|_| focus.topic == Topic::Defeat);
        let (lost_election, requests) = (LostElection::latest(&session, &journal, loser), open_requests(session.sim()));
        Self { session, journal, focus, lost_election, requests }
    }

    /// The run, which ends at the moment.
    #[must_use]
    pub const fn session(&self) -> &Session {
        &self.session
    }

    /// What [`Topic::Result`] is about, and the step of that result.
    #[must_use]
    pub fn result(&self) -> Option<(ResultQuestion, u64)> {
        let step = self.focus.step.filter(|&step| step <= self.session.position())?;
        Some((ResultQuestion::at(&self.session, step)?, step))
    }

    /// Whether the run answers the question of [`Topic::Result`].
    fn explains_result(&self) -> bool {
        let builder = &mut Builder::new(&self.session, &self.journal);
        self.result().is_some_and(|(question, step)| builder.explain_result(question, step).is_some())
    }

    /// What [`Topic::Request`] is about: the request in the headline, or else the user's latest one that is no write.
    #[must_use]
    pub fn request(&self) -> Option<OpenRequest> {
        let is_no_write = |open: &OpenRequest| !matches!(open.request, Request::Write(_));
        let requests: Vec<_> = self.requests.iter().copied().filter(is_no_write).collect();
        let latest_request = || latest_of_user(&self.session, &requests).map(|(open, _)| open);
        self.focus.request.filter(|open| requests.contains(open)).or_else(latest_request)
    }

    /// Why the cluster makes no progress, if it makes none.
    pub fn stall(&self) -> Option<Stall> {
        let session = &self.session;
        if matches!(cluster_state(session.sim(), None), ClusterState::TooFew) {
            return without_quorum(session.sim());
        }
        diagnose(
            session.sim(),
            Past { now_us: session.playhead_us(), marks: session.marks(), commands: session.commands() },
        )
    }

    /// False if the headline has this topic, but names another entry.
    fn matches_focus(&self, topic: Topic, entry: EntryId) -> bool {
        self.focus.topic != topic || self.focus.offset.is_none_or(|offset| offset == entry.offset)
    }

    /// The open write that the headline names, or else the first one of the leader, with its entry.
    fn uncommitted_write(&self) -> Option<(OpenRequest, EntryId)> {
        let (sim, focused_node) = (self.session.sim(), self.focus.request.map(|open| open.node));
        let leader =
            focused_node.filter(|_| self.focus.topic == Topic::Uncommitted).or(sim.leader().map(|(id, _)| id))?;
        let mut writes =
            self.requests.iter().filter(|open| open.node == leader).filter_map(|open| match open.request {
                Request::Write(write) => Some((*open, EntryId::new(write.offset, write.entry))),
                _ => None,
            });
        writes.find(|&(_, entry)| self.matches_focus(Topic::Uncommitted, entry))
    }

    /// Whether the lost election of [`Topic::Defeat`] is a pre-vote.
    #[must_use]
    pub fn is_pre_vote_lost(&self) -> bool {
        self.fact_for(Topic::Defeat).is_some_and(|fact| matches!(fact.change, Change::RequestedPreVotes { .. }))
    }

    /// Whether the run has begun, and has neither a leader nor a node that seeks votes.
    fn has_no_leader_or_candidate(&self) -> bool {
        let sim = self.session.sim();
        self.session.position() > 0 && sim.leader().is_none() && !sim.ids().any(|id| seeks_votes(sim, id))
    }

    /// A write that a running voter still holds, although it conflicts with the committed log.
    fn superseded_write(&self) -> Option<EntryId> {
        let sim = self.session.sim();
        sim.ids().filter(|&id| sim.is_voter(id) && sim.replica(id).is_some()).find_map(|id| {
            let log = stored_log(sim, id)?;
            let entries = (0..log.end_offset()).rev().map_while(|offset| Some(EntryId::new(offset, log.get(offset)?)));
            let superseded_entries = entries.take_while(|entry| is_superseded(sim, entry.offset, entry.entry()));
            superseded_entries.filter(|entry| entry.is_write() && self.matches_focus(Topic::Loss, *entry)).last()
        })
    }

    /// The latest committed write, or the one that the headline names, with the event that first committed it.
    fn committed_write(&self) -> Option<(&Fact, EntryId)> {
        let committed_log = self.session.sim().committed_log();
        let mut entries = (0..committed_log.end_offset())
            .rev()
            .map_while(|offset| Some(EntryId::new(offset, committed_log.get(offset)?)));
        let entry = entries.find(|entry| entry.is_write() && self.matches_focus(Topic::Commit, *entry))?;
        Some((Builder::new(&self.session, &self.journal).first_commit(entry.offset)?, entry))
    }

    /// The fact that a topic is about.
    fn fact_for(&self, topic: Topic) -> Option<&Fact> {
        if topic == Topic::Commit {
            return self.committed_write().map(|(fact, _)| fact);
        }
        if topic == Topic::Defeat {
            return self.lost_election.as_ref().map(|lost| &lost.campaign);
        }
        if topic == Topic::Election {
            let is_in_focus = |id| self.focus.node.is_none_or(|node| node == id) && seeks_votes(self.session.sim(), id);
            return self.journal.last_fact(ANY_STEP, &|fact| starts_campaign(fact) && is_in_focus(fact.node));
        }
        if topic == Topic::Leader && self.focus.topic == topic {
            let leader = self.session.sim().leader();
            return self.journal.last_fact(
                ANY_STEP,
                &|fact| matches!(fact.change, Change::Elected { term } if leader == Some((fact.node, term))),
            );
        }
        self.journal.last_fact(ANY_STEP, &|fact| {
            matches!(
                (topic, &fact.change),
                (Topic::Loss, Change::Lost(_))
                    | (Topic::Read, Change::Read { .. })
                    | (Topic::StepDown, Change::SteppedDown { .. })
                    | (Topic::Leader, Change::Elected { .. })
            )
        })
    }

    /// How recent a topic is, for ranking: normally the step at which it last applied. A violation or a stall outranks
    /// everything, and the last event ranks lowest unless it is a vote. `None` if the topic does not apply.
    fn recency(&self, topic: Topic) -> Option<u64> {
        let (sim, position) = (self.session.sim(), self.session.position());
        let is_vote = |event: &TraceEvent| {
            matches!(event.kind, TraceEventKind::Note(note)
                if matches!(note.summary().category, NoteCategory::Vote | NoteCategory::VoteRefused))
        };
        match topic {
            Topic::Violation => {
                sim.violations().first().filter(|violation| violation.step > self.journal.start).map(|_| u64::MAX)
            }
            Topic::Stall => self.stall().map(|_| u64::MAX),
            Topic::Loss if self.superseded_write().is_some() => Some(position.saturating_sub(1)),
            Topic::Uncommitted => self.uncommitted_write().map(|_| position),
            Topic::Request => self.request().map(|_| position),
            Topic::Result => self.focus.step.filter(|_| self.explains_result()),
            Topic::Election if self.has_no_leader_or_candidate() => Some(position),
            Topic::Defeat => self.lost_election.as_ref().map(LostElection::step),
            Topic::Event if self.session.last_step().iter().any(is_vote) => Some(position),
            Topic::Event => (position > 0).then_some(0),
            _ => self.fact_for(topic).map(|fact| fact.step),
        }
    }

    /// The same moment, regardless of the entry or the node that its headline names.
    #[must_use]
    pub fn without_focus(&self) -> Self {
        Self { focus: Focus::default(), ..self.clone() }
    }

    /// The topics that apply, in an order for machine-readable output: current problems first, then the most recent
    /// topics. Scripts rely on the first topic staying the same between releases, so `Uncommitted`, `Election` and
    /// `Defeat` get the lowest priority.
    #[must_use]
    pub fn stable_topics(&self) -> Vec<Topic> {
        ranked_topics(|topic| {
            let step = self.recency(topic)?;
            Some(match topic {
                Topic::Request | Topic::Result => return None,
                Topic::Loss if self.superseded_write().is_some() => u64::MAX,
                Topic::Event if self.session.sim().leader().is_none() => self.session.position(),
                Topic::Violation
                | Topic::Stall
                | Topic::Loss
                | Topic::Read
                | Topic::Commit
                | Topic::StepDown
                | Topic::Leader
                | Topic::Event => step,
                Topic::Uncommitted | Topic::Election | Topic::Defeat => 0,
            })
        })
    }

    /// The topics that have a chain, in the page's order: that of the headline, then the most recent.
    #[must_use]
    pub fn topics(&self) -> Vec<Topic> {
        let mut topics = ranked_topics(|topic| self.recency(topic));
        // `Event` is also the focus of a headline that has no topic, and then a violation or a stall comes first.
        let is_urgent = |topic| self.focus.topic == Topic::Event && matches!(topic, Topic::Violation | Topic::Stall);
        topics.order_by_key(|&topic| !is_urgent(topic) && topic != self.focus.topic);
        topics
    }

    /// The node and the entry that a topic is about, without the cost of its chain.
    #[must_use]
    pub fn subject(&self, topic: Topic) -> (Option<ReplicaId>, Option<EntryId>) {
        match (topic, self.fact_for(topic)) {
            (Topic::Loss, _) if let Some(entry) = self.superseded_write() => (None, Some(entry)),
            (_, Some(Fact { node, change: Change::Lost(entries), .. })) => {
                let focused_entry = entries.iter().find(|entry| entry.is_write() && self.matches_focus(topic, **entry));
                (Some(*node), focused_entry.copied().or_else(|| first_write_or_entry(entries)))
            }
            (Topic::Uncommitted, _) => (None, self.uncommitted_write().map(|(_, entry)| entry)),
            (Topic::Commit, Some(fact)) => (Some(fact.node), self.committed_write().map(|(_, entry)| entry)),
            (_, fact) => (fact.map(|fact| fact.node), None),
        }
    }

    /// Adds the links of a topic's chain of causes. Returns the outcome, such as a lost entry, if replays should test
    /// which faults caused it.
    fn build_chain(&self, topic: Topic, builder: &mut Builder<'_>) -> Option<Effect> {
        let (sim, position, fact) = (self.session.sim(), self.session.position(), self.fact_for(topic));
        match topic {
            Topic::Violation => {
                builder.explain_violation(*sim.violations().first()?);
                // If the chain already blames a setting of the protocol, no fault needs to be tested.
                return builder.links.iter().all(|link| !link.is_cause).then_some(Effect::Violation);
            }
            Topic::Stall => return Some(builder.explain_stall(self.stall()?)),
            Topic::Loss => {
                let (node, entry) = self.subject(topic);
                // Without a node, the entry is superseded but still in a log, so no event has removed it.
                builder.explain_loss(entry?, fact.filter(|_| node.is_some()));
                return Some(Effect::Loss { entry: entry? });
            }
            Topic::StepDown => {
                let leader = builder.add_step_down(fact?)?;
                builder.add_election_of(leader, DETAIL);
                return Some(Effect::StepDown { node: leader.node, term: leader.term });
            }
            Topic::Leader => return builder.explain_leader(fact?),
            Topic::Uncommitted => {
                let (request, entry) = self.uncommitted_write()?;
                return builder.explain_uncommitted(request, entry);
            }
            Topic::Request => return builder.explain_request(self.request()?),
            Topic::Result => {
                let (question, step) = self.result().filter(|_| self.explains_result())?;
                builder.explain_result(question, step)?;
            }
            Topic::Election if self.has_no_leader_or_candidate() => return builder.explain_no_leader(),
            Topic::Election => return builder.explain_campaign(fact?),
            Topic::Defeat => builder.explain_defeat(self.lost_election.as_ref()?)?,
            Topic::Read => builder.explain_read(fact?, None),
            Topic::Commit => builder.explain_commit(fact?, self.committed_write().map(|(_, entry)| entry)?),
            Topic::Event => {
                // Follow two messages back, such as a response and its request.
                builder.add_with_origins(Some(position).filter(|&step| step > 0)?, ESSENTIAL, 2);
                let failures =
                    self.session.last_step().iter().filter(|event| matches!(event.kind, TraceEventKind::Failed(..)));
                failures.for_each(|event| builder.add_fatal_error(event.replica, position));
            }
        }
        None
    }

    /// Marks the first event in which the standard rules act differently.
    fn add_deviation(&self, builder: &mut Builder<'_>, last_step: u64) -> Option<()> {
        let (step, mut difference) =
            (last_step <= EVENTS_MAX).then(|| deviation::first_difference(&self.session, last_step))??;
        if let Difference::Decision(node, note) = difference
            && let Some(protection) = builder.add_protection(node, note, step, &builder.sim_after(step - 1))
        {
            difference = Difference::LeaderProtection(node, note, protection);
        }
        builder.add_with_origins(step, ESSENTIAL, 0);
        let links = builder.links.iter_mut().filter(|link| link.step == step);
        // Prefer the link that says what the node did to the one that only reports the violation.
        let link = links.max_by_key(|link| link.event != Event::Violated)?;
        (link.remark, link.weight) = (Some(Remark::Deviation(difference)), ESSENTIAL);
        if let Some(&hop) = link.hops.last() {
            builder.add_origin(hop);
        }
        Some(())
    }

    /// Whether the standard rules would give the same answer: a majority has an entry of its leader's term, or no
    /// majority can communicate.
    fn holds_under_standard_rules(&self, builder: &Builder<'_>, topic: Topic, effect: Option<Effect>) -> bool {
        let is_ordinary_commit = |link: &Link| match link.event {
            Event::Committed { entry, term, holders, miscounted: None, .. } if entry.term == term => link
                .node
                .and_then(|id| builder.sim_after(link.step).votes(id))
                .is_some_and(|votes| votes.voters.both().is_none() && votes.voters.is_majority(holders)),
            _ => false,
        };
        self.session.base().protocol.quorum().is_none()
            && self.session.sim().violations().is_empty()
            && (effect == Some(Effect::NoQuorum)
                || topic == Topic::Commit && builder.links.iter().any(is_ordinary_commit))
    }

    /// The chain of a topic, before any replay has tested its causes. `None` if the topic does not apply to this
    /// moment.
    #[must_use]
    pub fn investigate(&self, topic: Topic) -> Option<Investigation> {
        let session = &self.session;
        let mut builder = Builder::new(session, &self.journal);
        let effect = self.build_chain(topic, &mut builder);
        let last_step = builder.links.iter().map(|link| link.step).max()?;
        let has_changed_rules =
            !session.base().protocol.changes().is_empty() && !self.holds_under_standard_rules(&builder, topic, effect);
        let shows_deviation = has_changed_rules
            && effect == Some(Effect::Violation)
            && self.add_deviation(&mut builder, last_step).is_some();
        // A deviation comes with a closing reason about the rule, but only if nothing else can be at fault.
        let explains_rule =
            shows_deviation && session.base().protocol.changes().len() == 1 && session.sim().disk_losses().is_empty();
        // Once a changed rule has acted, a reader must not take the events for those of the standard protocol.
        if has_changed_rules
            && !explains_rule
            && (last_step > COMPARED_EVENTS_MAX || deviation::first_difference(session, last_step).is_some())
        {
            builder.add_premise(Premise::ChangedRules, false);
        }
        Some(Investigation::new(builder, topic, effect, last_step))
    }
}
