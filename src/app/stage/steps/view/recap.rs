//! Tells the recipient of a question what has happened so far: the sender's actions, and who won the elections. It
//! never looks beyond the present, and does not say what became of a write.

use super::move_names::series_name;
use super::result_names::win_name;
use crate::moves::{Series, is_forced_timeout, series_of};
use crate::raft::{ReplicaId, RoleKind};
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Command, MarkKind};
use std::collections::BTreeMap;

const LINES_MAX: usize = 5;

/// Whether a node has won an election between a step and the present.
fn has_won_since(session: &Session, node: ReplicaId, step: u64) -> bool {
    session.marks().iter().any(|mark| {
        matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
            && mark.replica == node
            && (step + 1..=session.position()).contains(&mark.step)
    })
}

fn has_line(session: &Session, series: Series<'_>) -> bool {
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
        .filter(|&series| has_line(session, series))
        .map(|series| (series.end(), series_name(session, series)))
}

/// The latest few lines, oldest first.
pub fn recap(session: &Session) -> Vec<String> {
    let past_marks = session.marks().iter().rev().filter(|mark| (1..=session.position()).contains(&mark.step));
    let wins = past_marks.filter_map(|mark| {
        let MarkKind::Became { role: RoleKind::Leader, epoch } = mark.kind else { return None };
        Some((mark.step, wording::plain(session, &win_name(session, mark.replica, epoch))))
    });
    let lines: BTreeMap<_, _> = action_lines(session).take(LINES_MAX).chain(wins.take(LINES_MAX)).collect();
    let older_count = lines.len().saturating_sub(LINES_MAX);
    lines.into_values().skip(older_count).collect()
}
