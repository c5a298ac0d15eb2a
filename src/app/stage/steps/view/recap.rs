//! Tells the recipient of a question what has happened so far: the sender's actions, and who won the elections. It
//! never looks beyond the present, and does not say what became of a write.

use super::names::name_of_action;
use crate::app::common::view::wording::{self, language, phrases};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind, TimerKind};
use crate::session::Session;
use crate::sim::{Action, Command, EventName, Groups, MarkKind};
use crate::text::Sentence;
use crate::{label, tr};
use std::collections::BTreeMap;

const LINES_MAX: usize = 5;

/// Names the smaller side of a partition. `None` unless the nodes are on exactly two sides.
fn cut_off_side(session: &Session, groups: Groups) -> Option<Sentence> {
    let side = |number| session.sim().ids().filter(|&id| groups.of(id) == number).collect::<ReplicaSet>();
    let sides: Vec<_> = (0..=groups.last()).map(side).filter(|nodes| !nodes.is_empty()).collect();
    let [first, second] = sides[..] else { return None };
    let nodes = if first.len() < second.len() { first } else { second };
    Some(tr!("recap-cut-off", nodes = phrases(session).nodes(nodes), count = nodes.len()))
}

/// Whether a node has won an election between a step and the present.
fn has_won_since(session: &Session, node: ReplicaId, step: u64) -> bool {
    session.marks().iter().any(|mark| {
        matches!(mark.what, MarkKind::Became { role: RoleKind::Leader, .. })
            && mark.replica == node
            && (step + 1..=session.position()).contains(&mark.step)
    })
}

fn action_line(session: &Session, action: Action, step: u64) -> Option<String> {
    let sentence = match action.as_command() {
        Some(Command::AddClient { .. }) => return None,
        Some(Command::Partition { groups }) => cut_off_side(session, groups),
        Some(Command::Append { replica, key, value, count: 1 }) => {
            let sentence = tr!("recap-write", write = language().write(key, value), node = language().who(replica));
            return Some(wording::plain(session, &sentence));
        }
        Some(Command::RunNow { event: EventName::Timer { replica, timer, .. } })
            if matches!(timer.kind, TimerKind::Election | TimerKind::Fetch) =>
        {
            // The win has its own line, and a second one could push out the fault that led to the election.
            if has_won_since(session, replica, step) {
                return None;
            }
            Some(tr!("step-times-out", node = language().who(replica)))
        }
        _ => None,
    };
    sentence.map(|sentence| wording::plain(session, &sentence.capital())).or_else(|| name_of_action(session, action))
}

/// The past actions with their positions, newest first. Drops are counted, or left to the wall that caused them.
fn action_lines(session: &Session) -> impl Iterator<Item = (u64, String)> {
    let past_count = session.actions().partition_point(|action| action.step < session.begun());
    let series = session.actions()[..past_count].chunk_by(|action, next| {
        next.step == action.step + 1
            && matches!(action.command.as_command(), Some(Command::Drop { .. }))
            && matches!(
                next.command.as_command(),
                Some(Command::Drop { .. } | Command::Partition { .. } | Command::SetCut { is_cut: true, .. })
            )
    });
    series.rev().filter_map(|actions| {
        let last = actions.last()?;
        let line = match last.command.as_command() {
            Some(Command::Drop { .. }) if actions.len() > 1 => label!("step-drops", count = actions.len()),
            _ => action_line(session, last.command, last.step)?,
        };
        Some((last.step + 1, line))
    })
}

/// The latest few lines, oldest first.
pub fn recap(session: &Session) -> Vec<String> {
    let past_marks = session.marks().iter().rev().filter(|mark| (1..=session.position()).contains(&mark.step));
    let wins = past_marks.filter_map(|mark| {
        let MarkKind::Became { role: RoleKind::Leader, epoch } = mark.what else { return None };
        let node = language().who(mark.replica);
        let sentence = tr!("recap-win", node = node, name = wording::words(session).epoch, term = epoch);
        Some((mark.step, wording::plain(session, &sentence.capital())))
    });
    let lines: BTreeMap<_, _> = action_lines(session).take(LINES_MAX).chain(wins.take(LINES_MAX)).collect();
    let older_count = lines.len().saturating_sub(LINES_MAX);
    lines.into_values().skip(older_count).collect()
}
