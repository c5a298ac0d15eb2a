//! Finds the changes that are still *news*: they are recent, and no action, election or fault has followed them. The
//! headline can then report the result of a round of messages, whichever of them has arrived last.

use crate::app::common::view::changes::{SEARCHED_STEPS_MAX, change_at};
use crate::explain::Change;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, TraceEvent, TraceEventKind};

/// Delivering or dropping a message by hand only does the network's work, and starts nothing new.
const fn is_intervention(event: &TraceEvent) -> bool {
    match event.what {
        TraceEventKind::Command(command) => !matches!(command, Command::RunNow { .. } | Command::Drop { .. }),
        _ => false,
    }
}

/// The last wanted change and its step, if it is still news.
fn last_news(session: &Session, is_wanted: &dyn Fn(Change) -> bool) -> Option<(u64, Change)> {
    let position = session.begun();
    for (step, trace) in session.recent().rev().skip_while(|&(step, _)| step > position) {
        if step + SEARCHED_STEPS_MAX <= position || trace.iter().any(is_intervention) {
            return None;
        }
        let Some(change) = change_at(session, step, trace) else { continue };
        match change {
            _ if is_wanted(change) => return Some((step, change)),
            Change::Log(_) | Change::Cut(_) | Change::Committed { .. } => {}
            // These are the late effects of an election.
            Change::Role(_) | Change::Deposed(_) | Change::Vote { .. } | Change::Counted { .. } => {}
            _ => return None,
        }
    }
    None
}

/// The step and the node of the last log truncation, if it is still news.
pub(super) fn last_truncation(session: &Session) -> Option<(u64, ReplicaId)> {
    match last_news(session, &|change| matches!(change, Change::Cut(_)))? {
        (step, Change::Cut(node)) => Some((step, node)),
        _ => None,
    }
}

/// The last commit, if it is still news and the leader has accepted nothing since.
pub(super) fn last_commit(session: &Session, leader: ReplicaId) -> Option<Change> {
    match last_news(session, &|change| matches!(change, Change::Committed { .. }) || change == Change::Log(leader))? {
        (_, commit @ Change::Committed { .. }) => Some(commit),
        _ => None,
    }
}
