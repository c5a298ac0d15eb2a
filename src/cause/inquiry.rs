//! The questions that a moment raises, and the chain that answers each.

use super::blame::{REPLAYED_EVENTS_MAX, Replayer};
use super::builder::{Builder, CONTEXT, ESSENTIAL};
use super::chain::{Blame, Chain, Effect, EntryId, Event, Remark, Topic};
use super::deviation;
use super::faults::{node_of, suspects};
use super::journal::{Change, EVENTS_MAX, Fact, Journal};
use crate::explain::stall::{Past, Stall, diagnose};
use crate::explain::{is_superseded, stored_log};
use crate::raft::{ReplicaId, Theme};
use crate::session::Session;
use crate::sim::What;

/// A moment of a run, with its journal.
#[derive(Clone, Debug)]
pub struct Inquiry {
    session: Session,
    journal: Journal,
}

/// The first write among some entries, or else the first entry.
fn notable(entries: &[EntryId]) -> Option<EntryId> {
    entries.iter().find(|entry| entry.is_write()).or(entries.first()).copied()
}

impl Inquiry {
    /// Asks about the present moment of a run.
    #[must_use]
    pub fn new(session: &Session) -> Self {
        let session = session.ending_at(session.position());
        Self { journal: Journal::of(&session), session }
    }

    /// The run, which ends at the moment.
    #[must_use]
    pub const fn session(&self) -> &Session {
        &self.session
    }

    pub(crate) fn stall(&self) -> Option<Stall> {
        let run = &self.session;
        diagnose(run.sim(), Past { now_us: run.playhead_us(), marks: run.marks(), commands: run.actions() })
    }

    /// A write that a running voter still holds, although it conflicts with the committed log.
    fn superseded(&self) -> Option<EntryId> {
        let sim = self.session.sim();
        sim.ids().filter(|&id| sim.is_voter(id) && sim.replica(id).is_some()).find_map(|id| {
            let log = stored_log(sim, id)?;
            let entries = (0..log.end_offset()).rev().map_while(|at| Some(EntryId::new(at, log.get(at)?)));
            entries.take_while(|it| is_superseded(sim, it.offset, it.entry())).filter(|it| it.is_write()).last()
        })
    }

    /// The latest first commit of a write.
    fn commit(&self) -> Option<(&Fact, EntryId)> {
        let committed = self.session.sim().committed_log();
        let mut entries = (0..committed.end_offset()).rev().map_while(|at| Some(EntryId::new(at, committed.get(at)?)));
        let entry = entries.find(|entry| entry.is_write())?;
        Some((Builder::new(&self.session, &self.journal).first_commit(entry.offset)?, entry))
    }

    /// The fact that a topic is about.
    fn fact(&self, topic: Topic) -> Option<&Fact> {
        if topic == Topic::Commit {
            return self.commit().map(|(fact, _)| fact);
        }
        self.journal.last(u64::MAX, &|fact| {
            matches!(
                (topic, &fact.change),
                (Topic::Loss, Change::Lost(_))
                    | (Topic::Read, Change::Read { .. })
                    | (Topic::StepDown, Change::SteppedDown { .. })
                    | (Topic::Leader, Change::Elected { .. })
            )
        })
    }

    /// The topics that have a chain, the most pressing first: what is wrong now, then the most recent.
    #[must_use]
    pub fn topics(&self) -> Vec<Topic> {
        let (sim, position) = (self.session.sim(), self.session.position());
        let is_vote = |event: &crate::sim::TraceEvent| matches!(event.what, What::Note(note) if matches!(note.summary().theme, Theme::Vote | Theme::VoteRefused));
        let recency = |topic| match topic {
            Topic::Violation => sim.violations().first().filter(|it| it.step > self.journal.start).map(|_| u64::MAX),
            Topic::Stall => self.stall().map(|_| u64::MAX),
            Topic::Loss if self.superseded().is_some() => Some(u64::MAX),
            Topic::Event if sim.leader().is_none() || self.session.last_step().iter().any(is_vote) => {
                (position > 0).then_some(position)
            }
            Topic::Event => (position > 0).then_some(0),
            _ => self.fact(topic).map(|fact| fact.step),
        };
        let mut all: Vec<(u64, usize)> =
            Topic::ALL.into_iter().filter_map(|topic| Some((u64::MAX - recency(topic)?, topic as usize))).collect();
        all.sort();
        all.into_iter().map(|(_, index)| Topic::ALL[index]).collect()
    }

    /// The node and the entry that a topic is about, without the cost of its chain.
    #[must_use]
    pub fn subject(&self, topic: Topic) -> (Option<ReplicaId>, Option<EntryId>) {
        match (topic, self.fact(topic)) {
            (Topic::Loss, _) if let Some(entry) = self.superseded() => (None, Some(entry)),
            (_, Some(Fact { node, change: Change::Lost(all), .. })) => (Some(*node), notable(all)),
            (Topic::Commit, Some(fact)) => (Some(fact.node), self.commit().map(|(_, entry)| entry)),
            (_, fact) => (fact.map(|fact| fact.node), None),
        }
    }

    /// Adds the links of a topic, and returns the effect that faults may have caused.
    fn follow(&self, topic: Topic, builder: &mut Builder<'_>) -> Option<Effect> {
        let (sim, position, fact) = (self.session.sim(), self.session.position(), self.fact(topic));
        match topic {
            Topic::Violation => builder.explain_violation(*sim.violations().first()?),
            Topic::Stall => {
                self.stall()?;
                if let Some(&Fact { node, step, change: Change::Elected { term }, .. }) = self.fact(Topic::Leader)
                    && let Some(election) = builder.election(Some(node), term, step)
                {
                    builder.add_win(&election, None, crate::raft::ReplicaSet::default(), CONTEXT);
                }
                let clients = (0..).take(sim.clients().len()).map(crate::sim::client_id);
                for (one, other) in sim.ids().chain(clients).flat_map(|one| sim.ids().map(move |other| (one, other))) {
                    builder.depend(one, other, position + 1..=position + 1);
                }
                builder.link(position, None, Event::Stalled, ESSENTIAL);
            }
            Topic::Loss => {
                let (node, entry) = self.subject(topic);
                builder.explain_loss(entry?, fact.filter(|_| node.is_some()));
            }
            Topic::Read => builder.explain_read(fact?, None),
            Topic::Commit => builder.explain_commit(fact?, self.commit()?.1),
            Topic::StepDown => builder.explain_step_down(fact?),
            Topic::Leader => builder.explain_leader(fact?),
            Topic::Event => builder.thread(Some(position).filter(|&it| it > 0)?, ESSENTIAL, 2),
        }
        match topic {
            Topic::Violation => Some(Effect::Violation),
            Topic::Stall => Some(Effect::Stall),
            Topic::Loss => builder.entry.map(Effect::Loss),
            Topic::StepDown => fact.map(|fact| Effect::StepDown(fact.node)),
            Topic::Leader => fact.map(|fact| Effect::Election(fact.node)),
            Topic::Read | Topic::Commit | Topic::Event => None,
        }
    }

    /// Marks the links of the faults, and adds those that are missing.
    fn add_causes(&self, blame: &Blame, builder: &mut Builder<'_>) {
        for (number, fault) in (1..).zip(&blame.faults) {
            let placed = self.session.actions()[fault.start];
            let step = placed.step + 1;
            let is_loss = |event: &Event| matches!(event, Event::Lost { .. });
            let known = builder.links.iter().find(|link| link.step == step && is_loss(&link.event));
            let event = known.map_or(Event::Fault { actions: fault.len() }, |link| link.event);
            builder.links.retain(|link| link.step != step || link.event != Event::Other);
            let link = builder.link(step, node_of(placed.command), event, ESSENTIAL);
            link.is_cause = true;
            link.remark = (number == blame.faults.len()).then_some(Remark::Blame);
        }
    }

    /// `None` if the topic does not apply to this moment.
    #[must_use]
    pub fn chain(&self, topic: Topic) -> Option<Chain> {
        let (session, journal) = (&self.session, &self.journal);
        let mut builder = Builder::new(session, journal);
        let effect = self.follow(topic, &mut builder);
        let last = builder.links.pop_if(|link| link.event == Event::Stalled);
        let end = builder.links.iter().chain(&last).map(|link| link.step).max()?;
        let is_changed = topic == Topic::Violation && !session.base().protocol.changes().is_empty();
        let deviation = (is_changed && end <= EVENTS_MAX).then(|| deviation::first(session, end)).flatten();
        let (mut blame, mut has_untested_faults) = (None, false);
        // The changed rule is the cause, unless a disk has lost data as well.
        if let Some(effect) = effect.filter(|_| deviation.is_none() || session.sim().has_lost_a_disk()) {
            let end = if topic == Topic::Loss && self.superseded().is_some() { session.position() } else { end };
            let mut replayer = Replayer { session, journal, effect, end, budget: REPLAYED_EVENTS_MAX };
            let actions = &session.actions()[..session.actions().partition_point(|placed| placed.step < end)];
            blame = replayer.blame(&suspects(actions, journal.start, &builder.dependencies));
            has_untested_faults = replayer.budget == 0;
        }
        match (&blame, deviation) {
            (Some(blame), _) => self.add_causes(blame, &mut builder),
            (None, Some((step, difference))) => {
                builder.thread(step, ESSENTIAL, 0);
                let links = builder.links.iter_mut().filter(|link| link.step == step);
                let link = links.max_by_key(|link| link.event != Event::Violated)?;
                link.remark = Some(Remark::Deviation(difference));
                if let Some(&hop) = link.hops.last() {
                    builder.add_origin(hop);
                }
            }
            (None, None) => {}
        }
        builder.links.extend(last);
        Some(Chain { topic, entry: builder.entry, links: builder.finish(), blame, has_untested_faults })
    }

    /// The run without a chain's causes: without all of them if each would suffice, and else without the one at
    /// `index`. It leaves this run at the returned position.
    #[must_use]
    pub fn without(&self, blame: &Blame, index: usize) -> Option<(u64, Session)> {
        let faults = if blame.is_each_sufficient { &blame.faults[..] } else { blame.faults.get(index..=index)? };
        let (session, journal) = (&self.session, &self.journal);
        let mut replayer =
            Replayer { session, journal, effect: blame.effect, end: blame.end, budget: REPLAYED_EVENTS_MAX };
        let mut run = replayer.replay(faults.first()?, faults);
        run.look_back();
        Some((session.actions()[faults[0].start].step, run))
    }
}
