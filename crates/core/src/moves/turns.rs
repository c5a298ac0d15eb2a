//! Reads from a run what the user meant, as a list of *turns* for a [rerun](super::Rerun). A turn is a move, or the end
//! of an election that the user has started.

use super::derive::{Move, MoveKind, is_leader, visit_moves};
use super::series::{is_directly_followed, is_forced_timeout, starts_something};
use super::side_effects::is_delivery_at;
use super::standing::Standing;
use crate::raft::{Family, MemberChange, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind, Placed};
use std::ops::Range;

#[derive(Clone, Debug)]
pub(super) struct IntendedMove {
    pub original: Move,
    /// Whether it is a request to whichever node leads.
    pub is_for_leader: bool,
    /// The node that it makes a voter, if the user has left it to *Add node* or to the leader to bring it up to date.
    pub joining_node: Option<ReplicaId>,
    /// The standing of the original run before it, if it starts something new.
    pub standing: Option<Standing>,
}

/// A node has won the election that a forced timeout or a transfer had started.
#[derive(Clone, Copy, Debug)]
pub(super) struct Takeover {
    pub winner: ReplicaId,
    pub cause: Placed,
    /// Whether the user has also delivered all messages that followed the win.
    pub ends_round: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Aim {
    Move(Box<IntendedMove>),
    Takeover(Takeover),
}

#[derive(Clone, Debug)]
pub(super) struct Turn {
    pub aim: Aim,
    /// The positions before and after it in the original run.
    pub positions: Range<u64>,
    pub at_us: u64,
}

impl Turn {
    fn of_move(intended: IntendedMove) -> Self {
        let original = &intended.original;
        Self { positions: original.start()..original.end(), at_us: original.at_us(), aim: Aim::Move(intended.into()) }
    }

    pub fn as_move(&self) -> Option<&Move> {
        if let Aim::Move(intended) = &self.aim { Some(&intended.original) } else { None }
    }
}

/// The same request for another node. `None` for an action that is no request to a leader.
pub(super) fn readdressed(action: Command, leader: ReplicaId) -> Option<Command> {
    let mut command = action;
    match &mut command {
        Command::Append { replica, .. }
        | Command::Ask { replica, .. }
        | Command::ChangeMembers { replica, .. }
        | Command::Transfer { replica, .. }
        | Command::Resign { replica }
        | Command::Upgrade { replica } => *replica = leader,
        _ => return None,
    }
    Some(command)
}

fn added_voter(command: Command) -> Option<ReplicaId> {
    match command {
        Command::ChangeMembers { change: MemberChange::Add, nodes, .. } if nodes.len() == 1 => nodes.iter().next(),
        _ => None,
    }
}

/// If *Add node* has made a request: the position after the start of its node. The actions from there to the request
/// are the deliveries with which the node has caught up.
fn start_of_catching_up(original: &Session, request: Placed, node: ReplicaId) -> Option<u64> {
    let actions = &original.actions()[..original.actions().partition_point(|action| action.step <= request.step)];
    let mut same_press = actions.chunk_by(is_directly_followed).next_back()?.iter().rev().skip(1);
    let start = same_press.find(|action| !is_delivery_at(node, action.command))?;
    (start.command == Command::Restart { replica: node, is_wiped: false }).then_some(start.step + 1)
}

pub(super) const fn starts_election(command: Command) -> bool {
    is_forced_timeout(command) || matches!(command, Command::Transfer { .. })
}

/// The win of the node that an action has made a candidate, if that comes within one election.
pub(super) fn win_after(original: &Session, cause: Placed) -> Option<Mark> {
    let candidate = match cause.command {
        Command::Transfer { to, .. } => to,
        action => Some(action.place()),
    };
    let deadline_us = cause.at_us.saturating_add(original.base().protocol.vote_timeout_us());
    let later_marks = &original.marks()[original.marks().partition_point(|mark| mark.step <= cause.step)..];
    let mut marks_in_time = later_marks.iter().take_while(|mark| mark.at_us <= deadline_us);
    let win = marks_in_time.find(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }))?;
    candidate.is_none_or(|node| node == win.replica).then_some(*win)
}

/// Inserts a turn after each win that the user has brought about.
fn add_takeovers(turns: &mut Vec<Turn>, original: &Session) {
    let mut last_win_position = None;
    // A node may have been timed out several times, and the last of these has started its winning election.
    for &cause in original.actions().iter().rev().filter(|action| starts_election(action.command)) {
        let Some(win) = win_after(original, cause).filter(|win| Some(win.step) != last_win_position) else { continue };
        last_win_position = Some(win.step);
        let index = turns.partition_point(|turn| turn.positions.start < win.step);
        let winning_move = turns[..index].last().and_then(Turn::as_move).filter(|earlier| earlier.end() >= win.step);
        let end = winning_move.map_or(win.step, Move::end);
        let ends_round = winning_move.is_some_and(|earlier| earlier.kind == MoveKind::Round);
        let aim = Aim::Takeover(Takeover { winner: win.replica, cause, ends_round });
        turns.insert(index, Turn { aim, positions: end - 1..end, at_us: win.at_us });
    }
}

/// The turns of a whole run, followed by its scheduled actions.
pub(super) fn turns_of(original: &Session) -> Vec<Turn> {
    let mut turns: Vec<Turn> = Vec::new();
    let mut standing = Standing::default();
    let leader_brings_up_to_date = original.base().protocol.family() == Family::PAPER;
    visit_moves(original, 0..u64::MAX, &mut |sim, made_move| {
        let action = made_move.actions[0];
        let mut joining_node = added_voter(action.command);
        match joining_node.and_then(|node| start_of_catching_up(original, action, node)) {
            Some(start) => turns.truncate(turns.partition_point(|turn| turn.positions.start < start)),
            None if leader_brings_up_to_date => {}
            None => joining_node = None,
        }
        let is_new_start = starts_something(made_move.series().main_action());
        if is_new_start {
            standing = standing.next(sim);
        }
        let node = action.command.place();
        turns.push(Turn::of_move(IntendedMove {
            is_for_leader: readdressed(action.command, node).is_some() && is_leader(sim, node),
            joining_node,
            standing: is_new_start.then(|| standing.clone()),
            original: made_move,
        }));
    });
    add_takeovers(&mut turns, original);
    let last_position = turns.last().map_or(0, |turn| turn.positions.end);
    turns.extend(original.scheduled().iter().map(|&plan| {
        Turn::of_move(IntendedMove {
            original: Move::scheduled(plan, last_position),
            is_for_leader: readdressed(plan.command, plan.command.place()).is_some(),
            joining_node: None,
            standing: None,
        })
    }));
    turns
}
