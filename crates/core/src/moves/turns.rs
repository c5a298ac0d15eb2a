//! Reads from a run what the user meant, as a list of *turns* for a [rerun](super::Rerun). A turn is a move, or a
//! result that the rerun gets time for: the end of an election, or the commit of one of the user's requests.

use super::correspondence::Roles;
use super::derive::{Move, MoveKind, visit_moves};
use super::series::{is_directly_followed, is_forced_timeout};
use super::side_effects::is_delivery_at;
use crate::explain::is_leader;
use crate::order::Order;
use crate::raft::{Family, MemberChange, Payload, ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind, Placed, Sim, Writes};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

#[derive(Clone, Debug)]
pub(super) struct IntendedMove {
    pub original: Move,
    /// Whether it is a request to whichever node leads.
    pub is_for_leader: bool,
    /// Those of the original just before it. `None` for a scheduled command that the original has not reached.
    pub roles: Option<Roles>,
    /// The node that it makes a voter, if the user has left it to *Add node* or to the leader to bring it up to date.
    pub joining_node: Option<ReplicaId>,
}

/// A node has won an election.
#[derive(Clone, Copy, Debug)]
pub(super) struct Takeover {
    pub winner: ReplicaId,
    /// The forced timeout or the transfer that has started the election, if one has.
    pub cause: Option<Placed>,
    /// Whether the user has also delivered all messages that followed the win.
    pub ends_round: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Aim {
    Move(Box<IntendedMove>),
    Takeover(Takeover),
    /// The original has committed this write or configuration.
    Commit(Payload),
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

const fn is_request_to_leader(command: Command) -> bool {
    matches!(
        command,
        Command::Append { .. }
            | Command::Ask { .. }
            | Command::ChangeMembers { .. }
            | Command::Transfer { .. }
            | Command::Resign { .. }
            | Command::Upgrade { .. }
    )
}

fn added_voter(command: Command) -> Option<ReplicaId> {
    match command {
        Command::ChangeMembers { change: MemberChange::Add, nodes, .. } if nodes.len() == 1 => nodes.iter().next(),
        _ => None,
    }
}

/// If *Add node* has made a request: the position after the start of its node. The commands from there to the request
/// are the deliveries with which the node has caught up.
fn start_of_catching_up(original: &Session, request: Placed, node: ReplicaId) -> Option<u64> {
    let commands = &original.commands()[..original.commands().partition_point(|placed| placed.step <= request.step)];
    let mut same_press = commands.chunk_by(is_directly_followed).next_back()?.iter().rev().skip(1);
    let start = same_press.find(|placed| !is_delivery_at(node, placed.command))?;
    (start.command == Command::Restart { replica: node, is_wiped: false }).then_some(start.step + 1)
}

pub(super) const fn is_win(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
}

/// The key and the value that a command writes. Of a batch, that is the last write.
pub(super) fn written_by(sim: &Sim, command: Command) -> Option<(u16, u64)> {
    match command {
        Command::Append { key, value, count, .. } => Some((key, value.wrapping_add(count.checked_sub(1)?.into()))),
        Command::ClientRequest { client, key, value } => {
            (sim.clients().get(usize::from(client))?.options().writes == Writes::Set).then_some((key, value))
        }
        _ => None,
    }
}

pub(super) const fn starts_election(command: Command) -> bool {
    is_forced_timeout(command) || matches!(command, Command::Transfer { .. })
}

/// The win of the node that a command has made a candidate, if that comes within one election.
pub(super) fn win_after(original: &Session, cause: Placed) -> Option<Mark> {
    let candidate = match cause.command {
        Command::Transfer { to, .. } => to,
        command => Some(command.place()),
    };
    let deadline_us = cause.at_us.saturating_add(original.base().protocol.vote_timeout_us());
    let later_marks = &original.marks()[original.marks().partition_point(|mark| mark.step <= cause.step)..];
    let mut marks_in_time = later_marks.iter().take_while(|mark| mark.at_us <= deadline_us);
    let win = marks_in_time.find(|mark| is_win(mark))?;
    candidate.is_none_or(|node| node == win.replica).then_some(*win)
}

pub(super) const fn is_configuration(payload: Payload) -> bool {
    matches!(payload, Payload::Members { .. } | Payload::Voters { .. })
}

/// The user's writes, by their keys and values.
pub(super) fn user_writes(original: &Session) -> BTreeSet<(u16, u64)> {
    let commands = original.commands().iter().map(|placed| placed.command);
    let planned_commands = original.scheduled().iter().map(|plan| plan.command);
    commands.chain(planned_commands).filter_map(|command| written_by(original.sim(), command)).collect()
}

/// The last of the committed entries at some offsets that the user has asked for.
pub(super) fn requested_entry(sim: &Sim, offsets: Range<u64>, user_writes: &BTreeSet<(u16, u64)>) -> Option<Payload> {
    let mut payloads = offsets.filter_map(|offset| sim.committed_log().get(offset)).map(|entry| entry.payload);
    payloads.rfind(|payload| match *payload {
        Payload::Set { key, value } => user_writes.contains(&(key, value)),
        payload => is_configuration(payload),
    })
}

/// Adds a turn after each win, and after each commit that the user has asked for. `turns` has only moves so far.
fn add_results(turns: &mut Vec<Turn>, original: &Session) {
    // A node may have been timed out several times, and the last of these has started its winning election.
    let attempts = original.commands().iter().filter(|placed| starts_election(placed.command));
    let causes: BTreeMap<u64, Placed> =
        attempts.filter_map(|&cause| Some((win_after(original, cause)?.step, cause))).collect();
    let final_sim = original.after_step(original.length()).unwrap_or_else(|| original.sim().clone());
    let (user_writes, move_count, mut committed_end) = (user_writes(original), turns.len(), 0);
    for mark in original.marks() {
        let earlier_moves = &turns[..turns[..move_count].partition_point(|turn| turn.positions.start < mark.step)];
        let own_move = earlier_moves.last().and_then(Turn::as_move).filter(|earlier| earlier.end() >= mark.step);
        let aim = match mark.kind {
            MarkKind::Committed { end } => {
                let offsets = std::mem::replace(&mut committed_end, end)..end;
                let Some(payload) = requested_entry(&final_sim, offsets, &user_writes) else { continue };
                Aim::Commit(payload)
            }
            _ if is_win(mark) => Aim::Takeover(Takeover {
                winner: mark.replica,
                cause: causes.get(&mark.step).copied(),
                ends_round: own_move.is_some_and(|earlier| earlier.kind == MoveKind::Round),
            }),
            _ => continue,
        };
        let end = own_move.map_or(mark.step, Move::end);
        // A custom state has its leader and its commits from the start.
        if end > 0 {
            turns.push(Turn { aim, positions: end - 1..end, at_us: mark.at_us });
        }
    }
    // The sort is stable, so a result follows the move that has brought it about.
    turns.order_by_key(|turn| turn.positions.end);
}

/// The turns of a whole run, followed by its scheduled commands.
pub(super) fn turns_of(original: &Session) -> Vec<Turn> {
    let mut turns: Vec<Turn> = Vec::new();
    let leader_brings_up_to_date = original.base().protocol.family() == Family::Classic;
    visit_moves(original, 0..u64::MAX, &mut |sim, made_move| {
        let placed = made_move.commands[0];
        let mut joining_node = added_voter(placed.command);
        match joining_node.and_then(|node| start_of_catching_up(original, placed, node)) {
            Some(start) => turns.truncate(turns.partition_point(|turn| turn.positions.start < start)),
            None if leader_brings_up_to_date => {}
            None => joining_node = None,
        }
        let node = placed.command.place();
        turns.push(Turn::of_move(IntendedMove {
            is_for_leader: is_request_to_leader(placed.command) && is_leader(sim, node),
            roles: Some(Roles::of(sim)),
            joining_node,
            original: made_move,
        }));
    });
    add_results(&mut turns, original);
    let last_position = turns.last().map_or(0, |turn| turn.positions.end);
    turns.extend(original.scheduled().iter().map(|&plan| {
        Turn::of_move(IntendedMove {
            original: Move::scheduled(plan, last_position),
            is_for_leader: is_request_to_leader(plan.command),
            roles: None,
            joining_node: None,
        })
    }));
    turns
}
