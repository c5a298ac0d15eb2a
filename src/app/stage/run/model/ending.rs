//! Finds where playback stops after the question in a shared link.
//!
//! The sender attaches a question to a moment, such as "Will this write survive?". The recipient answers, and the run
//! plays to its *ending*: the position at which the outcome is visible. Unless the author has chosen that position,
//! it is found by simulating ahead.

use crate::explain::durability::has_guarantees;
use crate::explain::is_leader_undisturbed;
use crate::milestone::{LogEntry, Milestone, doomed_writes, is_committed, undecided_writes};
use crate::raft::Payload;
use crate::scenario::Chapter;
use crate::session::Session;
use crate::sim::{ClientOperation, ClientRequest, Command, Sim};
use std::mem::replace;

/// A search ends after this many of the cluster's longest timeouts, or after this many events.
const TIMEOUTS_MAX: u64 = 10;
const EVENTS_MAX: u64 = 5_000;

/// If no [`Milestone`], such as a win or a commit, follows the question, the run plays for the cluster's longest
/// timeout, but for at most this many events.
const QUIET_EVENTS_MAX: u64 = 200;

/// Where *See what happens* stops. For a question without playback, and for a note that no result follows, that is its
/// own position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub position: u64,
    /// Whether the answer is who can become leader. The position is then that of the question.
    pub is_next_leader: bool,
    /// Whether the reader has asked for an answer that needs no playback, and has stayed at its moment.
    pub is_revealed: bool,
    /// The run for which the ending was computed.
    pub run: RunIdentity,
    /// Whether the user has paused elsewhere or continued past the answer.
    pub is_exploring: bool,
}

/// Changes when another run opens, or when an action changes the later events of this one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunIdentity {
    /// The number of runs that the page has shown so far.
    pub generation: u64,
    pub branch: u32,
    pub action_count: usize,
}

/// A copy of a run that goes on from a position, within the limits of a search.
struct Lookahead {
    session: Session,
    last_position: u64,
    deadline_us: u64,
}

impl Lookahead {
    fn new(session: &Session, start: u64) -> Self {
        let mut session = session.clone();
        session.seek(start);
        let deadline_us = Self::deadline_after(&session, session.playhead_us());
        Self { session, last_position: start + EVENTS_MAX, deadline_us }
    }

    fn deadline_after(session: &Session, at_us: u64) -> u64 {
        at_us.saturating_add(TIMEOUTS_MAX * session.base().protocol.longest_timeout_us())
    }

    /// Takes a step, and returns its milestones. `None` at the end of the search.
    fn step(&mut self) -> Option<Vec<Milestone>> {
        let session = &mut self.session;
        (session.position() < self.last_position && session.next_due_us() <= self.deadline_us && session.step())
            .then(|| session.milestones_at(session.position()))
    }
}

/// The writes that a client is still trying to commit.
fn requested_writes(sim: &Sim) -> impl Iterator<Item = Payload> {
    // `taken` lists the log positions at which a leader has appended the write.
    let is_pending = move |request: &&ClientRequest| {
        request.operation == ClientOperation::Set
            && !request.is_settled()
            && !request.appended_at.iter().any(|place| is_committed(sim, place))
    };
    let requests = sim.clients().iter().flat_map(|client| client.requests());
    requests.filter(is_pending).map(|request| Payload::Set { key: request.key, value: request.value })
}

/// The writes that were given directly to a node within the last timeout. They may still wait in its queue or batch.
fn submitted_writes(session: &Session) -> impl Iterator<Item = Payload> {
    let since_us = session.playhead_us().saturating_sub(session.base().protocol.longest_timeout_us());
    let past_actions = session.commands().iter().rev().skip_while(|action| action.step >= session.begun());
    past_actions.take_while(move |action| action.at_us >= since_us).filter_map(|action| {
        let Command::Append { key, value, .. } = action.command else { return None };
        Some(Payload::Set { key, value })
    })
}

/// The writes that are in a log, requested by a client or waiting at a node, and are not committed. They are identified
/// by their values, because a client's retries can put one into several entries.
fn open_writes(session: &Session) -> Vec<Payload> {
    let sim = session.sim();
    let stored = undecided_writes(sim).into_iter().chain(doomed_writes(sim)).map(|write| write.entry.payload);
    stored.chain(requested_writes(sim)).chain(submitted_writes(session)).collect()
}

/// The position from which nothing more happens to the writes that are open at `start`. `None` if nothing does.
fn ending_of_writes(session: &Session, start: u64) -> Option<u64> {
    let mut lookahead = Lookahead::new(session, start);
    let mut writes = open_writes(&lookahead.session);
    if writes.is_empty() || !lookahead.session.sim().violations().is_empty() {
        return None;
    }
    let planned_times = lookahead.session.scheduled().iter().map(|plan| plan.at_us);
    let action_times = planned_times.chain(session.commands().last().map(|action| action.at_us));
    let last_action_us = action_times.fold(lookahead.session.playhead_us(), u64::max);
    lookahead.deadline_us = Lookahead::deadline_after(session, last_action_us);
    let mut ending = None;
    while let Some(milestones) = lookahead.step() {
        let position = lookahead.session.position();
        for milestone in milestones {
            // A doomed write stays open, because the question is answered best once its last copy is deleted.
            let (entries, is_final) = match milestone {
                Milestone::Violated(_) => return Some(position),
                Milestone::Committed { entries, .. } | Milestone::Lost { writes: entries } => (entries, true),
                Milestone::Doomed { writes } => (writes, false),
                _ => continue,
            };
            let is_affected = |write: &Payload| entries.iter().any(|logged: &LogEntry| logged.entry.payload == *write);
            if writes.iter().any(is_affected) {
                ending = Some(position);
            }
            writes.retain(|write| !(is_final && is_affected(write)));
        }
        // Even after all writes are decided, go on while a later action or a safety violation could undo a commit.
        let sim = lookahead.session.sim();
        if writes.is_empty() && has_guarantees(sim) && sim.now_us() > last_action_us {
            break;
        }
    }
    ending
}

/// The results that can answer a question, from the least to the most important. Released links depend on this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    CommitLearned,
    Leadership,
    CatchUp,
    SnapshotTaken,
    Request,
    SnapshotInstalled,
    Configuration,
    Duplicate,
    Loss,
}

impl Outcome {
    fn of(milestone: &Milestone) -> Option<Self> {
        Some(match milestone {
            Milestone::Doomed { .. } | Milestone::Lost { .. } | Milestone::Overwritten { .. } => Self::Loss,
            Milestone::AppliedTwice { .. } | Milestone::DuplicateSkipped { .. } => Self::Duplicate,
            Milestone::ConfigurationCommitted { .. } => Self::Configuration,
            Milestone::SnapshotInstalled { .. } => Self::SnapshotInstalled,
            Milestone::LogChanged { deleted, .. } if !deleted.is_empty() => Self::Request,
            Milestone::Committed { .. } | Milestone::ReadAnswered { .. } => Self::Request,
            Milestone::SnapshotTaken { .. } => Self::SnapshotTaken,
            Milestone::CaughtUp { .. } | Milestone::EntriesForgotten { .. } => Self::CatchUp,
            Milestone::Won { .. } | Milestone::SteppedDown { .. } => Self::Leadership,
            Milestone::CommitLearned { .. } => Self::CommitLearned,
            _ => return None,
        })
    }
}

/// The positions after `start` at which a result occurs that could answer a question.
pub fn main_results(session: &Session, start: u64) -> impl Iterator<Item = u64> {
    let mut lookahead = Lookahead::new(session, start);
    // Of a series of failed elections, only the first counts.
    let mut has_failed_election = false;
    std::iter::from_fn(move || {
        loop {
            let mut is_result = false;
            for milestone in lookahead.step()? {
                is_result |= match milestone {
                    Milestone::Violated(_) => true,
                    Milestone::Defeated { settles_election: true, .. } => !replace(&mut has_failed_election, true),
                    Milestone::Committed { entries, .. } => entries.iter().any(LogEntry::is_write),
                    Milestone::CaughtUp { .. } | Milestone::SnapshotTaken { .. } => false,
                    _ => Outcome::of(&milestone) >= Some(Outcome::Leadership),
                };
            }
            if is_result {
                return Some(lookahead.session.position());
            }
        }
    })
}

/// The position at which the next leader is elected. If none is, that of the first failed election, or else of the most
/// important result from `lowest` up.
fn ending_of_results(session: &Session, start: u64, lowest: Outcome) -> Option<u64> {
    let mut lookahead = Lookahead::new(session, start);
    let (mut best, mut first_failure) = (None, None);
    while let Some(milestones) = lookahead.step() {
        let position = lookahead.session.position();
        for milestone in &milestones {
            match milestone {
                Milestone::Violated(_) | Milestone::Won { .. } => return Some(position),
                Milestone::Defeated { settles_election: true, .. } if first_failure.is_none() => {
                    // A cluster that keeps its leader needs no other, so the failure is the result.
                    if is_leader_undisturbed(lookahead.session.sim()) {
                        return Some(position);
                    }
                    first_failure = Some(position);
                }
                _ => {}
            }
            if let Some(rank) = Outcome::of(milestone).filter(|&rank| rank >= lowest)
                && best.is_none_or(|(best_rank, _)| rank > best_rank)
            {
                best = Some((rank, position));
            }
        }
    }
    first_failure.or(best.map(|(_, position)| position))
}

fn quiet_ending(session: &Session, start: u64) -> u64 {
    let mut session = Lookahead::new(session, start).session;
    let deadline_us = session.playhead_us().saturating_add(session.base().protocol.longest_timeout_us());
    while session.step() && session.next_due_us() <= deadline_us && session.position() < start + QUIET_EVENTS_MAX {}
    session.position()
}

/// The ending if the author has chosen none. It depends only on the run, so the sender and the recipient get the same one.
///
/// The question is taken to be about the writes that are open at `question_position`. If there are none, it is about
/// what the sender's last action leaves undecided: writes first, then an election, and then any other result.
///
/// A note has an ending only if a result follows. That followers learn of an earlier commit is none.
pub fn default_ending(session: &Session, question: &Chapter) -> Option<u64> {
    let question_position = question.position;
    let lowest_outcome = if question.is_question() { Outcome::CommitLearned } else { Outcome::Leadership };
    let last_action_step =
        session.commands().last().map(|action| action.step).filter(|&step| step >= question_position);
    let start = last_action_step.unwrap_or(question_position);
    let ending = ending_of_writes(session, question_position)
        .or_else(|| ending_of_writes(session, last_action_step? + 1))
        .or_else(|| ending_of_results(session, start, lowest_outcome));
    if question.is_question() {
        return Some(ending.unwrap_or_else(|| quiet_ending(session, start)));
    }
    // The sender's later moves may have brought the result about already.
    let end_of_moves = last_action_step.map(|step| step + 1);
    ending.or_else(|| end_of_moves.max(Some(ending_of_results(session, question_position, lowest_outcome)?)))
}
