//! Recognises consecutive events that have the same outcome, such as three voters that reject a
//! candidate for the same reason. In the simple view, one press of *Step* covers the whole series.
//!
//! A granted vote is never part of a series, because each one binds its voter and so changes the picture.

use crate::explain::Change;
use crate::milestone::Milestone;
use crate::raft::{Ballot, ReplicaId, RoleKind, Verdict};
use crate::report::changes::{SEARCHED_STEPS_MAX, change_at};
use crate::session::Session;
use crate::sim::{TraceEvent, TraceEventKind, command_of};

/// The outcome that consecutive events share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepeatedOutcome {
    PreVoteGranted,
    /// A voter rejects a request, for this reason.
    Rejected {
        is_pre_vote: bool,
        reason: Ballot,
    },
    /// A candidate counts a response that does not decide its election.
    Counted {
        is_pre_vote: bool,
        is_granted: bool,
    },
    /// A node that was not a candidate starts to follow the winner.
    Follows,
    /// One more follower learns of a commit. The first has a step of its own, which shows how the news travels.
    LearnsOfCommit,
}

fn is_rejection(event: &TraceEvent) -> bool {
    matches!(event.kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused)
}

impl RepeatedOutcome {
    /// Classifies an event by its change and its trace. `None` if it must have a step of its own.
    fn of(change: Change, trace: &[TraceEvent]) -> Option<Self> {
        let mut notes = trace
            .iter()
            .filter_map(|event| if let TraceEventKind::Note(note) = event.kind { Some(note) } else { None });
        let is_pre_vote = notes.clone().any(|note| note.is_pre_vote());
        let mut role_changes = notes.clone().filter_map(|note| note.role_change());
        let is_user_command = command_of(trace).is_some();
        let ends_candidacy = role_changes.clone().any(|change| change.from == Some(RoleKind::Candidate));
        match change {
            _ if is_user_command || ends_candidacy => None,
            // A node that changes its role and also rejects the request has done more than follow the winner.
            Change::Role(_) if trace.iter().any(is_rejection) => None,
            Change::Vote { is_granted: true, .. } => is_pre_vote.then_some(Self::PreVoteGranted),
            Change::Vote { .. } => Some(Self::Rejected { is_pre_vote, reason: notes.find_map(|note| note.ballot())? }),
            Change::Counted { is_granted, .. } => Some(Self::Counted { is_pre_vote, is_granted }),
            Change::Role(_) => (role_changes.next_back()?.to == RoleKind::Follower).then_some(Self::Follows),
            _ => None,
        }
    }

    /// The outcome of the last event, if it is one that can repeat.
    pub fn of_last_event(session: &Session) -> Option<Self> {
        let trace = session.last_step();
        match change_at(session, session.begun(), trace) {
            Some(change) => Self::of(change, trace),
            None => matches!(
                session.milestones_at(session.begun())[..],
                [Milestone::CommitLearned { informed, .. }] if informed.len() > 1
            )
            .then_some(Self::LearnsOfCommit),
        }
    }

    /// The node of each change in the series that ends with the last event, latest first.
    pub fn nodes_in_series(session: &Session) -> Vec<ReplicaId> {
        let (last_outcome, position) = (Self::of_last_event(session), session.begun());
        let past_steps = session.traces().rev().skip_while(|&(step, _)| step > position);
        let recent_steps = past_steps.take_while(|&(step, _)| step + SEARCHED_STEPS_MAX > position);
        let changes = recent_steps.filter_map(|(step, trace)| Some((change_at(session, step, trace)?, trace)));
        let series =
            changes.take_while(|&(change, trace)| last_outcome.is_some() && Self::of(change, trace) == last_outcome);
        series.filter_map(|(_, trace)| Some(trace.first()?.replica)).collect()
    }
}
