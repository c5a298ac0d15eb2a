//! Pairs the elections of two runs by the move that has led to them.
//!
//! A move that can cost a leader its place, made while both runs have one, is a [`Divide`]. The elections between two
//! divides belong together, so one that happens in only one run does not shift the later ones.

use super::row::{Cell, Trigger};
use super::series::{is_forced_timeout, starts_something};
use super::turns::{is_win, win_after};
use crate::explain::acting_leader;
use crate::raft::{ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind};
use std::ops::Range;

/// The moment before a move, in the original and in the rerun. No election is paired across it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Divide {
    pub positions: [u64; 2],
    /// Both runs have an acting leader, unless they part here.
    pub leaders: [Option<ReplicaId>; 2],
}

/// One row of a comparison.
#[derive(Clone, Debug)]
pub(super) struct PairedElection {
    pub cells: [Cell; 2],
    /// For each run: the position at which it has won or stepped down, if it has.
    pub positions: [Option<u64>; 2],
    /// For each run: the steps in which the move that has led to this election must lie.
    pub steps: [Range<u64>; 2],
}

/// A client's request cannot change who leads, and neither can the work of the network.
pub(super) const fn can_change_leader(command: Command) -> bool {
    use Command::{AddClient, Append, Ask, ClientRead, ClientRequest, SetRate};
    starts_something(command)
        && !matches!(
            command,
            AddClient { .. } | Append { .. } | Ask { .. } | ClientRead { .. } | ClientRequest { .. } | SetRate { .. }
        )
}

/// `earlier_marks` are those before the win.
fn trigger(session: &Session, win: Mark, earlier_marks: &[Mark]) -> Trigger {
    let mut roles = earlier_marks.iter().rev().filter(|mark| mark.replica == win.replica).filter_map(|mark| {
        let MarkKind::Became { role, .. } = mark.kind else { return None };
        Some((role, mark.step))
    });
    let candidacy_step = roles.next().map_or(win.step, |(_, step)| step);
    let pre_vote_step = roles.next().filter(|&(role, _)| role == RoleKind::Prospective).map(|(_, step)| step);
    let commands = session.past_commands();
    let earlier_commands = &commands[..commands.partition_point(|placed| placed.step < win.step)];
    let start_step = pre_vote_step.unwrap_or(candidacy_step);
    let mut campaign_commands = earlier_commands.iter().rev().take_while(|placed| placed.step + 1 >= start_step);
    if campaign_commands.any(|placed| is_forced_timeout(placed.command) && placed.command.place() == win.replica) {
        return Trigger::Forced;
    }
    let transfer = earlier_commands.iter().rfind(|placed| matches!(placed.command, Command::Transfer { .. }));
    if transfer.is_some_and(|&transfer| win_after(session, transfer) == Some(win)) {
        Trigger::Transfer
    } else {
        Trigger::Timer
    }
}

/// The mark with which the last leader has stepped down while it was running, unless another has won since.
pub(super) fn last_step_down(session: &Session) -> Option<Mark> {
    let marks = session.past_marks();
    let win_index = marks.iter().rposition(is_win)?;
    let is_end = |mark: &&Mark| {
        mark.replica == marks[win_index].replica && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
    };
    marks[win_index + 1..].iter().find(is_end).filter(|end| end.kind != MarkKind::Stopped).copied()
}

/// The wins of a run, and then the end of its last leader if that has no successor. Each comes with its position.
fn changes_of_leader(session: &Session) -> Vec<(u64, Cell)> {
    let marks = session.past_marks();
    let wins = marks.iter().enumerate().filter(|(_, mark)| is_win(mark));
    let won = |(index, &win): (usize, &Mark)| {
        (win.step, Cell::Won { node: win.replica, trigger: trigger(session, win, &marks[..index]) })
    };
    wins.map(won).chain(last_step_down(session).map(|end| (end.step, Cell::Vacated(end.replica)))).collect()
}

/// The elections of two runs up to their present. Between two divides, they are paired in order.
pub(super) fn paired_elections(runs: [&Session; 2], divides: &[Divide]) -> Vec<PairedElection> {
    let present = Divide { positions: [u64::MAX; 2], leaders: runs.map(|session| acting_leader(session.sim())) };
    let mut changes = runs.map(|session| changes_of_leader(session).into_iter().peekable());
    let (mut elections, mut starts) = (Vec::new(), [0; 2]);
    for divide in divides.iter().chain([&present]) {
        loop {
            let found = [0, 1].map(|side| changes[side].next_if(|&(position, _)| position <= divide.positions[side]));
            if found == [None; 2] {
                break;
            }
            let unchanged = |side: usize| divide.leaders[side].map_or(Cell::NotYet, Cell::Kept);
            let positions = found.map(|change| change.map(|(position, _)| position));
            let ends = [0, 1].map(|side| positions[side].unwrap_or(divide.positions[side]));
            elections.push(PairedElection {
                cells: [0, 1].map(|side| found[side].map_or_else(|| unchanged(side), |(_, cell)| cell)),
                positions,
                steps: [0, 1].map(|side| starts[side]..ends[side]),
            });
            starts = ends;
        }
        starts = divide.positions;
    }
    elections
}
