//! Tells the recipient of a question what is given: the settings, the sender's moves, who won the elections, and which
//! nodes have a pending write. It never looks beyond the present, and does not say what will become of a write.

use super::move_names::series_name;
use super::result_names::win_name;
use super::settings::{given_settings, is_among_given_settings, setting_name};
use crate::explain::holders;
use crate::milestone::{LogEntry, uncommitted_writes};
use crate::moves::{Series, is_forced_timeout, series_of};
use crate::raft::{ReplicaId, RoleKind, StateEdit};
use crate::report::entry_names::list_writes_as_subject;
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Command, MarkKind};
use crate::{label, tr};
use std::collections::BTreeMap;

/// The most lines for ordinary moves and wins, and the most for moves that set a number.
const LINES_MAX: usize = 5;
const SETTING_LINES_MAX: usize = 9;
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
    // The picture shows the logs and the roles with which a run starts.
    let is_start =
        matches!(action, Command::NumberEntries | Command::Edit { edit: StateEdit::Candidate | StateEdit::Leader, .. });
    !is_start && !matches!(action, Command::AddClient { .. } | Command::RunNow { .. })
}

/// Says which nodes have these writes. Writes that are on the same nodes share a line.
pub fn pending_write_lines(session: &Session, writes: &[LogEntry], message_id: &str) -> Vec<String> {
    let (sim, terminology) = (session.sim(), wording::words(session));
    let holders_of = |write: &LogEntry| holders(sim, write.offset, write.entry);
    let line = |writes: &[LogEntry]| {
        let nodes = wording::phrases(session).nodes(holders_of(&writes[0]));
        let sentence =
            tr!(message_id, writes = list_writes_as_subject(session, writes)?, count = writes.len(), nodes = nodes);
        Some(wording::plain(session, &sentence))
    };
    let mut groups = writes.chunk_by(|write, next| holders_of(write) == holders_of(next));
    let mut lines: Vec<_> = groups.by_ref().filter_map(line).take(PENDING_LINES_MAX).collect();
    let count: usize = groups.map(<[_]>::len).sum();
    if count > 0 {
        lines.push(label!(
            "recap-more-entries",
            count = count,
            entry_word = terminology.entry,
            entries_word = terminology.entries
        ));
    }
    lines
}

/// One line for the writes that are not committed. The entries of the initial logs are no client's writes.
fn pending_line(session: &Session) -> Option<String> {
    let mut writes = uncommitted_writes(session.sim());
    writes.retain(|write| !session.has_invented_value(write.offset, write.entry.epoch));
    let lines = pending_write_lines(session, &writes, "recap-pending");
    let list = lines.into_iter().reduce(|first, next| label!("recap-pending-list", first = first, next = next))?;
    Some(label!("recap-pending-line", list = list))
}

/// A step that the recap can list.
#[derive(Clone, Copy)]
enum PastStep<'a> {
    Move(Series<'a>),
    Win { leader: ReplicaId, term: u32 },
}

impl PastStep<'_> {
    fn sets_number(self, session: &Session) -> bool {
        matches!(self, Self::Move(series) if setting_name(session, series.main_command()).is_some())
    }

    fn name(self, session: &Session) -> String {
        match self {
            Self::Move(series) => series_name(session, series),
            Self::Win { leader, term } => wording::plain(session, &win_name(session, leader, term)),
        }
    }
}

/// The moves and the wins so far, by position.
fn past_steps(session: &Session) -> BTreeMap<u64, PastStep<'_>> {
    let past_count = session.commands().partition_point(|action| action.step < session.begun());
    let moves = series_of(&session.commands()[..past_count])
        .filter(|&series| is_listed_move(session, series) && !is_among_given_settings(session, series.main_command()))
        .map(|series| (series.end(), PastStep::Move(series)));
    let wins = session.marks().iter().filter(|mark| (1..=session.position()).contains(&mark.step)).filter_map(|mark| {
        let MarkKind::Became { role: RoleKind::Leader, epoch } = mark.kind else { return None };
        Some((mark.step, PastStep::Win { leader: mark.replica, term: epoch }))
    });
    moves.chain(wins).collect()
}

/// The latest steps, oldest first, after a line that counts the others.
fn step_lines(session: &Session) -> Vec<String> {
    let steps = past_steps(session);
    let newest = |sets_number, count| {
        steps.iter().rev().filter(move |(_, step)| step.sets_number(session) == sets_number).take(count)
    };
    let listed: BTreeMap<_, _> = newest(false, LINES_MAX).chain(newest(true, SETTING_LINES_MAX)).collect();
    match steps.len() - listed.len() {
        // The count would take as much room as one more step.
        0 | 1 => steps.values().map(|step| step.name(session)).collect(),
        count => {
            let names = listed.values().map(|step| step.name(session));
            std::iter::once(label!("recap-earlier-steps", count = count)).chain(names).collect()
        }
    }
}

/// The settings, the latest steps, and the pending writes.
pub fn recap(session: &Session) -> Vec<String> {
    [given_settings(session), step_lines(session), Vec::from_iter(pending_line(session))].concat()
}
