//! Makes one move in a run that has gone differently. The move acts on what it finds, as its button would. One that
//! finds nothing to do, such as healing a whole network, has not failed.

use super::derive::{Move, MoveKind};
use super::round::{WAVES_MAX, deliveries};
use super::series::{is_drop, is_forced_timeout};
use super::side_effects::{drops_at_wall, end_of_linger};
use crate::explain::{is_leader, leader_on_side_of};
use crate::raft::ReplicaId;
use crate::session::{ActError, Session};
use crate::sim::{Command, CommandError, EventName, Placed, Sim};

/// Why a move cannot be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hindrance {
    NoLeader,
    /// The node that should time out is the leader.
    AlreadyLeader(ReplicaId),
    NoMessage {
        from: ReplicaId,
        to: ReplicaId,
    },
    Rejected(CommandError),
    /// The repetition is as long as a run may be.
    RunIsFull,
}

fn pending_events(sim: &Sim) -> impl Iterator<Item = EventName> + use<> {
    sim.pending().into_iter().map(|event| event.name)
}

const fn drop_of(event: EventName) -> Option<Command> {
    let EventName::Delivery { from, to, number, is_copy } = event else { return None };
    Some(Command::Drop { from, to, number, is_copy })
}

/// The event itself if it is pending, or else the next message on its link, or the same timer of its node.
fn counterpart(sim: &Sim, event: EventName) -> Result<EventName, Hindrance> {
    let similar_events = pending_events(sim).filter(|&pending| match (event, pending) {
        _ if event.place() != pending.place() => false,
        (EventName::Delivery { from, .. }, EventName::Delivery { from: sender, .. }) => from == sender,
        (EventName::Timer { timer, .. }, EventName::Timer { timer: armed, .. }) => timer == armed,
        (EventName::Client { timer, .. }, EventName::Client { timer: armed, .. }) => timer == armed,
        _ => false,
    });
    match (similar_events.min_by_key(|&pending| pending != event), event) {
        (None, EventName::Delivery { from, to, .. }) => Err(Hindrance::NoMessage { from, to }),
        (found, _) => Ok(found.unwrap_or(event)),
    }
}

fn election_timer(sim: &Sim, node: ReplicaId) -> Result<EventName, Hindrance> {
    sim.campaign(node).ok_or_else(|| match sim.replica(node) {
        None => Hindrance::Rejected(CommandError::IsDown(node)),
        Some(_) if is_leader(sim, node) => Hindrance::AlreadyLeader(node),
        Some(_) => Hindrance::Rejected(CommandError::NoElectionTimer(node)),
    })
}

/// Performs a command, unless the cluster already is as the command would leave it.
pub(super) fn perform(session: &mut Session, command: Command) -> Result<(), Hindrance> {
    use CommandError::{IsDown, IsNotHeld, IsNotPaused, IsUp, NothingToHeal};
    match (session.act_without_undo(command), command) {
        (Ok(()) | Err(ActError::Command(NothingToHeal | IsNotPaused(_) | IsNotHeld)), _)
        | (Err(ActError::Command(IsUp(_))), Command::Restart { is_wiped: false, .. })
        | (Err(ActError::Command(IsDown(_))), Command::Crash { .. }) => Ok(()),
        (Err(ActError::Command(error)), _) => Err(Hindrance::Rejected(error)),
        (Err(_), _) => Err(Hindrance::RunIsFull),
    }
}

/// The commands of a move that the user chose. Only these are repeated, because the others depend on the run.
pub(super) fn chosen_commands(original: &Move) -> &[Placed] {
    match original.kind {
        MoveKind::Round | MoveKind::Waves(_) | MoveKind::DropAll => &original.commands[..1],
        MoveKind::Wall { .. } | MoveKind::Write { .. } => original.series().chosen_commands(),
        MoveKind::Literal => &original.commands,
    }
}

/// If a move puts up `walls`, drops the messages that cross them. `renumber` adapts a drop of the original run.
pub(super) fn drop_crossing_messages(
    session: &mut Session,
    original: &Move,
    walls: &[Command],
    renumber: impl Fn(Command) -> Command,
) {
    let drops = match original.kind {
        MoveKind::Wall { .. } if walls.is_empty() => return,
        MoveKind::Wall { drops_all_crossing: true } => drops_at_wall(session.sim(), session.playhead_us(), walls),
        MoveKind::Wall { .. } => original
            .commands
            .iter()
            .map(|placed| placed.command)
            .filter(|&command| is_drop(command))
            .map(renumber)
            .collect(),
        _ => return,
    };
    for drop in drops {
        // The wall can go up even if one of these messages has not been sent.
        let _ = perform(session, drop);
    }
}

/// What one of a move's [chosen commands](chosen_commands) amounts to at the playhead.
pub(super) fn adapt(session: &Session, kind: MoveKind, command: Command) -> Result<Vec<Command>, Hindrance> {
    let (sim, now_us) = (session.sim(), session.playhead_us());
    Ok(match (kind, command) {
        (MoveKind::Round, _) => deliveries(sim, now_us, WAVES_MAX),
        (MoveKind::Waves(count), _) => deliveries(sim, now_us, count),
        (MoveKind::DropAll, _) => pending_events(sim).filter_map(drop_of).collect(),
        (MoveKind::Write { ends_linger }, Command::Append { replica, key, value, count }) => {
            let leader = leader_on_side_of(sim, replica)
                .or_else(|| sim.leader().map(|(leader, _)| leader))
                .ok_or(Hindrance::NoLeader)?;
            let write = Command::Append { replica: leader, key, value, count };
            let linger = if ends_linger { end_of_linger(sim, now_us, write) } else { None };
            [write].into_iter().chain(linger).collect()
        }
        _ if is_forced_timeout(command) => vec![Command::RunNow { event: election_timer(sim, command.place())? }],
        (_, Command::RunNow { event }) => vec![Command::RunNow { event: counterpart(sim, event)? }],
        (_, Command::Drop { from, to, number, is_copy }) => {
            Vec::from_iter(drop_of(counterpart(sim, (from, to, number, is_copy).into())?))
        }
        _ => vec![command],
    })
}
