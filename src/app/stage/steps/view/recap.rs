//! Tells the recipient of a question what has happened so far: the sender's moves, who won the elections, and which
//! nodes have a pending write. It never looks beyond the present, and does not say what will become of a write.

use super::move_names::series_name;
use super::result_names::win_name;
use crate::explain::holders;
use crate::milestone::{LogEntry, uncommitted_writes};
use crate::moves::{Series, is_forced_timeout, series_of};
use crate::raft::{ReplicaId, RoleKind};
use crate::report::entry_names::list_writes;
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Command, MarkKind};
use crate::{label, tr};
use std::collections::BTreeMap;

const LINES_MAX: usize = 5;
const PENDING_LINES_MAX: usize = 3;

/// Whether a node has won an election between a step and the present.
fn has_won_since(session: &Session, node: ReplicaId, step: u64) -> bool {
    session.marks().iter().any(|mark| {
        matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
            && mark.replica == node
            && (step + 1..=session.position()).contains(&mark.step)
    })
}

pub fn is_listed_move(session: &Session, series: Series<'_>) -> bool {
    let action = series.main_command();
    if is_forced_timeout(action) {
        // The win has its own line, and a second one could push out the fault that led to the election.
        return !has_won_since(session, action.place(), series.start());
    }
    !matches!(action, Command::AddClient { .. } | Command::RunNow { .. })
}

/// The past moves with their positions, newest first.
fn action_lines(session: &Session) -> impl Iterator<Item = (u64, String)> {
    let past_count = session.commands().partition_point(|action| action.step < session.begun());
    let past: Vec<_> = series_of(&session.commands()[..past_count]).collect();
    past.into_iter()
        .rev()
        .filter(|&series| is_listed_move(session, series))
        .map(|series| (series.end(), series_name(session, series)))
}

/// Says which nodes have these writes. Writes that are on the same nodes share a line.
pub fn pending_write_lines(session: &Session, writes: &[LogEntry], message_id: &str) -> Vec<String> {
    let sim = session.sim();
    let holders_of = |write: &LogEntry| holders(sim, write.offset, write.entry);
    let line = |writes: &[LogEntry]| {
        let nodes = wording::phrases(session).nodes(holders_of(&writes[0]));
        let sentence = tr!(message_id, writes = list_writes(writes)?, count = writes.len(), nodes = nodes);
        Some(wording::plain(session, &sentence))
    };
    writes
        .chunk_by(|write, next| holders_of(write) == holders_of(next))
        .filter_map(line)
        .take(PENDING_LINES_MAX)
        .collect()
}

/// The latest few moves and wins, oldest first, and then one line for the pending writes.
pub fn recap(session: &Session) -> Vec<String> {
    let past_marks = session.marks().iter().rev().filter(|mark| (1..=session.position()).contains(&mark.step));
    let wins = past_marks.filter_map(|mark| {
        let MarkKind::Became { role: RoleKind::Leader, epoch } = mark.kind else { return None };
        Some((mark.step, wording::plain(session, &win_name(session, mark.replica, epoch))))
    });
    let lines: BTreeMap<_, _> = action_lines(session).take(LINES_MAX).chain(wins.take(LINES_MAX)).collect();
    let pending_lines = pending_write_lines(session, &uncommitted_writes(session.sim()), "recap-pending");
    let pending_line =
        pending_lines.into_iter().reduce(|first, next| label!("recap-pending-list", first = first, next = next));
    let pending_line = pending_line.map(|list| label!("recap-pending-line", list = list));
    let older_count = lines.len().saturating_sub(LINES_MAX);
    lines.into_values().skip(older_count).chain(pending_line).collect()
}
