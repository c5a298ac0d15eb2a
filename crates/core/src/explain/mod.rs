//! Explains events and states as reason codes with arguments. The `text` module turns the codes into sentences.
//!
//! A replica reports each decision as a [note](AnyNote) in the step's *trace*, the list of everything that happened.
//! A trace has many events. [`explain`] selects those needed to describe the step: its trigger, the note
//! that gives the reason, and the role change, if there was one.
//!
//! An explanation describes one decision. The page therefore divides a step by the messages, timers and requests that
//! it handles, and explains each part.

mod answer;
mod ask;
mod change;
mod cluster_state;
mod contenders;
pub mod dead_end;
pub mod durability;
mod election;
mod entry;
pub mod pause;
mod protection;
mod reachability;
mod reason;
pub mod slow_work;
pub mod stall;
mod trial;

pub use answer::QuestionAnswer;
pub use ask::{Question, ask};
pub use change::{Change, change};
pub use cluster_state::{ClusterState, Write, cluster_state, is_split_vote, majority_state};
pub use contenders::{Campaign, Contenders, candidates, front_runners, has_new_disk, seeks_votes, unheard_term};
pub(crate) use election::has_quorum;
pub use election::{Direction, Prospect, prospect};
pub use election::{
    deposing_voters, has_active_leader, is_leader_undisturbed, is_shutting_down, is_timer_cancelled,
    suppressing_leader, unaware_voters, wiped_voters,
};
pub use entry::{acknowledged, commits_older_by_count, committed_entry, is_same_entry, stored_log};
pub use entry::{commit_status, copies, entry_at, entry_on, holders, is_superseded, unapplied_write};
pub use protection::protected_property;
pub use reachability::{
    acting_leader, are_connected, connected_leader, delivers, is_leader, is_running, leader_on_side_of, leaders, reach,
    receivers,
};
pub use reason::{Reason, reason};
pub(crate) use trial::rejects_until_timer_fires;

use crate::raft::{AnyKind, AnyNote, Fault, MessageSummary, NoteCategory, ReplicaId, RequestError, TaskKind, Timer};
use crate::sim::{ClientNote, ClientTimer, Command, EventName, TraceEvent, TraceEventKind};

/// The cause of a step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trigger {
    /// Nothing: the run is at its start.
    Began,
    /// A command was applied.
    Command(Command),
    /// A message arrived.
    Delivery {
        from: ReplicaId,
        to: ReplicaId,
        /// The message's sequence number on its link.
        number: u32,
        summary: MessageSummary<AnyKind>,
        /// Whether the message is lost because its receiver is down.
        is_wasted: bool,
    },
    /// A node's timer fired.
    Timer { replica: ReplicaId, timer: Timer },
    /// An executor ran a queued task that does not belong to a timer.
    Task {
        /// The node whose executor ran it.
        replica: ReplicaId,
        /// The kind of the task; unknown until it has run.
        kind: Option<TaskKind>,
    },
    /// A client's timer fired.
    Client {
        /// The client, counted from 0.
        client: u8,
        timer: ClientTimer,
    },
}

/// The facts needed to describe a step in a sentence.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub trigger: Trigger,
    /// The note that gives the reason, and the node that recorded it.
    pub cause: Option<(ReplicaId, AnyNote)>,
    /// The note that gives the consequence, and its node. `None` if the first note is sufficient.
    pub effect: Option<(ReplicaId, AnyNote)>,
    /// The fault that stopped a replica.
    pub fault: Option<(ReplicaId, Fault)>,
    /// The error with which a replica rejected a request from its application.
    pub rejection: Option<(ReplicaId, RequestError)>,
    /// The notes about client requests, each with the client or node that recorded it.
    pub client_notes: Vec<(ReplicaId, ClientNote)>,
    /// How many messages the step sent.
    pub sent: usize,
    /// Whether some tasks of the step have not run yet.
    pub is_open: bool,
}

/// Explains a step from its trace. `is_open` is true if some of the step's tasks have not run yet.
#[must_use]
pub fn explain(trace: &[TraceEvent], is_open: bool) -> Explanation {
    let first_task = || {
        trace.iter().find_map(|event| match event.kind {
            TraceEventKind::Task { kind, .. } => Some(Trigger::Task { replica: event.replica, kind: Some(kind) }),
            _ => None,
        })
    };
    let trigger = trace
        .iter()
        .find_map(|event| match event.kind {
            TraceEventKind::Command(command) => Some(Trigger::Command(command)),
            TraceEventKind::Delivered { from, number, summary, is_wasted } => {
                Some(Trigger::Delivery { from, to: event.replica, number, summary, is_wasted })
            }
            TraceEventKind::Fired { event: EventName::Timer { replica, timer, .. } } => {
                Some(Trigger::Timer { replica, timer })
            }
            TraceEventKind::Fired { event: EventName::Client { client, timer, .. } } => {
                Some(Trigger::Client { client, timer })
            }
            TraceEventKind::Fired { event: EventName::Task { replica, .. } } => {
                Some(first_task().unwrap_or(Trigger::Task { replica, kind: None }))
            }
            TraceEventKind::Began => Some(Trigger::Began),
            _ => None,
        })
        // An input that was handled in another one's step has no trigger of its own.
        .or_else(first_task)
        .unwrap_or(Trigger::Began);
    let notes = trace.iter().filter_map(|event| match event.kind {
        TraceEventKind::Note(note) => Some((event.replica, note)),
        _ => None,
    });
    let notes: Vec<_> = notes.collect();
    let category_of = |(_, note): &(ReplicaId, AnyNote)| note.summary().category;
    let role_note = notes.iter().copied().rfind(|note| category_of(note) == NoteCategory::Role);
    let other_notes = notes.iter().copied().filter(|note| category_of(note) != NoteCategory::Role);
    let main_note = other_notes.max_by_key(|(_, note)| note.summary().weight);
    let main_note_after = |cause: Option<_>| if cause.is_some() { (cause, main_note) } else { (main_note, None) };
    let (reason_note, consequence_note) = match (role_note, main_note.as_ref().map(category_of)) {
        _ if matches!(trigger, Trigger::Began) => (None, None),
        // The counted vote is the reason for the new role.
        (Some(_), Some(NoteCategory::Count)) => (main_note, role_note),
        // The node first adopted the higher epoch, and then handled the request of the candidate or the new leader.
        (
            Some(_),
            Some(
                NoteCategory::Vote
                | NoteCategory::VoteRefused
                | NoteCategory::Log
                | NoteCategory::Truncation
                | NoteCategory::Refusal
                | NoteCategory::Snapshot,
            ),
        ) => (role_note, main_note),
        (Some(_), _) => (role_note, None),
        // The node appended entries, and learned in the same step that more entries are committed.
        (None, Some(NoteCategory::Commit)) => {
            let changes_log = |note: &_| matches!(category_of(note), NoteCategory::Log | NoteCategory::Truncation);
            main_note_after(notes.iter().copied().rfind(changes_log))
        }
        // A commit can trigger a snapshot.
        (None, Some(NoteCategory::Snapshot)) => {
            let snapshot_note_index =
                notes.iter().rposition(|note| category_of(note) == NoteCategory::Snapshot).unwrap_or(0);
            main_note_after(
                notes[..snapshot_note_index].iter().copied().rfind(|note| category_of(note) == NoteCategory::Commit),
            )
        }
        (None, _) => (main_note, None),
    };
    let fault = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Failed(fault, _) => Some((event.replica, fault)),
        _ => None,
    });
    let rejection = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Refused(error) => Some((event.replica, error)),
        _ => None,
    });
    let client_note = |event: &TraceEvent| match event.kind {
        TraceEventKind::Client(note) => Some((event.replica, note)),
        _ => None,
    };
    let client_notes = trace.iter().filter_map(client_note).collect();
    let sent_count = trace.iter().filter(|event| matches!(event.kind, TraceEventKind::Sent { .. })).count();
    Explanation {
        trigger,
        cause: reason_note,
        effect: consequence_note,
        fault,
        rejection,
        client_notes,
        sent: sent_count,
        is_open,
    }
}

/// Whether the user fired a node's timer in this step, directly or by running the timer's task.
pub fn is_forced_timeout(trace: &[TraceEvent]) -> bool {
    let runs_timer =
        || trace.iter().any(|event| matches!(event.kind, TraceEventKind::Task { kind: TaskKind::Timer(_), .. }));
    trace.iter().any(|event| match event.kind {
        TraceEventKind::Command(Command::RunNow { event: EventName::Timer { .. } }) => true,
        TraceEventKind::Command(Command::RunNow { event: EventName::Task { .. } }) => runs_timer(),
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::kraft::{Cause, MessageKind, Note};
    use crate::raft::{Either, LogEnd, RoleKind, Verdict};

    #[test]
    fn a_vote_is_told_after_the_epoch_and_an_election_after_the_count() {
        let event = |kind| TraceEvent { at_us: 0, replica: ReplicaId(1), kind };
        let summary =
            MessageSummary { kind: Either::KRaft(MessageKind::Vote), epoch: 1, verdict: Verdict::Request, entries: 0 };
        let delivered = TraceEventKind::Delivered { from: ReplicaId(0), number: 1, summary, is_wasted: false };
        let became = |to, cause| {
            TraceEventKind::Note(Either::KRaft(Note::Became {
                from: Some(RoleKind::Candidate),
                to,
                epoch: 1,
                cause,
                leader: None,
            }))
        };
        let granted = TraceEventKind::Note(Either::KRaft(Note::Granted {
            to: ReplicaId(0),
            epoch: 1,
            pre_vote: false,
            theirs: LogEnd { epoch: 0, end: 0 },
            ours: LogEnd { epoch: 0, end: 0 },
        }));
        let trace = [event(delivered), event(became(RoleKind::Unattached, Cause::HigherEpoch)), event(granted)];
        let vote = explain(&trace, false);
        assert!(matches!(vote.cause, Some((_, Either::KRaft(Note::Became { .. })))));
        assert!(matches!(vote.effect, Some((_, Either::KRaft(Note::Granted { .. })))));
        let counted = TraceEventKind::Note(Either::KRaft(Note::Counted {
            from: ReplicaId(0),
            granted: true,
            pre_vote: false,
            have: 2,
            need: 2,
        }));
        let trace = [event(delivered), event(counted), event(became(RoleKind::Leader, Cause::MajorityGranted))];
        let election = explain(&trace, false);
        assert!(matches!(election.cause, Some((_, Either::KRaft(Note::Counted { .. })))));
        assert!(matches!(election.effect, Some((_, Either::KRaft(Note::Became { to: RoleKind::Leader, .. })))));
    }
}
