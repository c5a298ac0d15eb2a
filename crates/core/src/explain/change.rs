//! Classifies the change that a step made.
//!
//! Most steps are routine: heartbeats, empty fetches and responses without an effect. A step makes a [`Change`] if it
//! changes a role, a vote, a term, a log, or which nodes can reach each other.
//!
//! An *epoch* is a term, and a *note* is a node's record of something that it did and why.

use crate::raft::{AnyNote, NoteCategory, ReplicaId, RequestError, RoleKind};
use crate::sim::{Command, TraceEvent, TraceEventKind};

/// How a step changed the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// A candidate won the votes of a majority and became the leader.
    Elected { leader: ReplicaId, epoch: u32 },
    /// A node started an election or a pre-vote.
    Campaigns(ReplicaId),
    /// A candidate counted a vote response.
    Counted {
        candidate: ReplicaId,
        from: ReplicaId,
        /// Whether the vote was granted.
        is_granted: bool,
    },
    /// A node crashed, failed, shut down or was paused.
    Stopped(ReplicaId),
    /// A node started, or resumed after a pause.
    Started(ReplicaId),
    /// The network was partitioned or healed, or a link was blocked or restored.
    Network,
    /// A leader stepped down.
    Deposed(ReplicaId),
    /// The role or the epoch of a node changed.
    Role(ReplicaId),
    /// A node granted or rejected a vote request.
    Vote {
        by: ReplicaId,
        to: ReplicaId,
        /// Whether the vote was granted.
        is_granted: bool,
    },
    /// Entries were committed for the first time. All entries before the offset `end` are now committed.
    Committed {
        /// The leader that committed them.
        leader: ReplicaId,
        end: u64,
    },
    /// A node's log changed without being truncated.
    Log(ReplicaId),
    /// A node truncated entries that conflict with its leader's log.
    Truncated(ReplicaId),
    /// A step that its note describes: the outcome of a membership change, a snapshot, or the handling of a request.
    Noted { by: ReplicaId, note: AnyNote },
    /// A node rejected a request that the user submitted directly.
    Refused { by: ReplicaId, why: RequestError },
}

/// The most important change that a step made, or `None` if the step was routine. `is_commit` is true if the step
/// committed entries for the first time. A follower that only learns of a commit makes no change.
#[must_use]
pub fn change(trace: &[TraceEvent], is_commit: bool) -> Option<Change> {
    // The start of the run is no change, and most commands that start a node are changes themselves.
    let has_other_start = || {
        trace.iter().any(|event| match event.kind {
            TraceEventKind::Command(command) => !command.concerns_disk(),
            kind => kind == TraceEventKind::Began,
        })
    };
    let change = |event: &TraceEvent| {
        let id = event.replica;
        Some(match event.kind {
            TraceEventKind::Failed(..) | TraceEventKind::Ended(_) => Change::Stopped(id),
            TraceEventKind::Command(Command::Crash { replica, .. } | Command::Pause { replica }) => {
                Change::Stopped(replica)
            }
            TraceEventKind::Command(Command::Restart { replica, .. } | Command::Resume { replica }) => {
                Change::Started(replica)
            }
            TraceEventKind::Command(Command::Partition { .. } | Command::Heal | Command::SetCut { .. }) => {
                Change::Network
            }
            // A restart from a backup or with a damaged log can be impossible, so only the node's note proves it.
            TraceEventKind::Note(note)
                if note.role_change().is_some_and(|change| change.from.is_none()) && !has_other_start() =>
            {
                Change::Started(id)
            }
            TraceEventKind::Note(note) => {
                let role_change = note.role_change().filter(|change| change.from.is_some());
                match (role_change, note.summary().category) {
                    (_, NoteCategory::Request) => Change::Noted { by: id, note },
                    (Some(change), _) if change.to == RoleKind::Leader => {
                        Change::Elected { leader: id, epoch: change.epoch }
                    }
                    (Some(change), _) if matches!(change.to, RoleKind::Candidate | RoleKind::Prospective) => {
                        Change::Campaigns(id)
                    }
                    (Some(change), _) if change.from == Some(RoleKind::Leader) => Change::Deposed(id),
                    (Some(_), _) => Change::Role(id),
                    (None, NoteCategory::Count) => {
                        note.vote().map(|(from, is_granted)| Change::Counted { candidate: id, from, is_granted })?
                    }
                    (None, NoteCategory::Vote | NoteCategory::VoteRefused) => {
                        note.vote().map(|(to, is_granted)| Change::Vote { by: id, to, is_granted })?
                    }
                    (None, NoteCategory::Log | NoteCategory::WriteAccepted) => Change::Log(id),
                    (None, NoteCategory::Truncation) => Change::Truncated(id),
                    (None, NoteCategory::Voters | NoteCategory::Snapshot) => Change::Noted { by: id, note },
                    (None, NoteCategory::Commit) if is_commit => Change::Committed { leader: id, end: note.commit()? },
                    (None, NoteCategory::Commit | NoteCategory::Role | NoteCategory::Refusal | NoteCategory::Other) => {
                        return None;
                    }
                }
            }
            TraceEventKind::Refused(error @ (RequestError::Change(_) | RequestError::NothingNew)) => {
                Change::Refused { by: id, why: error }
            }
            _ => return None,
        })
    };
    // Only the order of these numbers matters.
    let importance = |change: &Change| match change {
        Change::Elected { .. } => 9,
        Change::Campaigns(_) | Change::Truncated(_) => 8,
        Change::Noted { note, .. } if note.role_change().is_some() => 8,
        Change::Stopped(_) | Change::Started(_) | Change::Network | Change::Deposed(_) => 7,
        Change::Counted { .. } => 6,
        Change::Vote { .. } => 5,
        Change::Role(_) | Change::Noted { .. } | Change::Refused { .. } => 4,
        Change::Committed { .. } => 3,
        Change::Log(_) => 2,
    };
    trace.iter().filter_map(change).max_by_key(importance)
}
