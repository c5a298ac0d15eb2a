//! The commands that the sandbox adds to a press, so that it does what the picture suggests.
//!
//! The simulator's own commands stay as they are, because links, scripts and graded challenges replay them. For
//! example, its partition only loses the messages that are sent later.

use super::round::wave;
use crate::raft::{Replica, ReplicaId, TimerKind};
use crate::session::{ActError, Session};
use crate::sim::{Command, EventName, Flight, Placed, Sim};

/// The most messages with which a new KRaft node catches up.
const CATCH_UP_MESSAGES_MAX: usize = 200;

/// Whether a message is still on its link, and not waiting at a paused receiver.
fn is_travelling(flight: &Flight, now_us: u64) -> bool {
    flight.paused_arrival_us.is_none_or(|arrival_us| arrival_us > now_us)
}

/// The cluster as it would be after some commands; `None` if one of them is impossible.
fn cluster_after(sim: &Sim, at_us: u64, commands: &[Command]) -> Option<Sim> {
    let mut sim = sim.clone();
    for &command in commands {
        sim.perform(Placed::manual(sim.steps(), at_us, command)).ok()?;
    }
    Some(sim)
}

/// Drops the messages that are on the links that `commands` block.
pub fn drops_at_wall(sim: &Sim, at_us: u64, commands: &[Command]) -> Vec<Command> {
    let Some(after) = cluster_after(sim, at_us, commands) else { return Vec::new() };
    sim.flights()
        .filter(|(key, flight)| after.is_blocked(key.from, key.to) && is_travelling(flight, at_us))
        .map(|(key, _)| Command::Drop { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy })
        .collect()
}

pub(super) fn is_linger_of(leader: ReplicaId, event: EventName) -> bool {
    matches!(event, EventName::Timer { replica, timer, .. } if replica == leader && timer.kind == TimerKind::Linger)
}

/// Makes a KRaft leader append a write at once, instead of waiting for more writes to fill its batch.
pub fn end_of_linger(sim: &Sim, at_us: u64, write: Command) -> Option<Command> {
    let mut events = cluster_after(sim, at_us, &[write])?.pending().into_iter().map(|event| event.name);
    let event = events.find(|&event| is_linger_of(write.place(), event))?;
    Some(Command::RunNow { event })
}

/// Whether a command delivers a message from or to a node.
pub(super) fn is_delivery_at(node: ReplicaId, command: Command) -> bool {
    let Command::RunNow { event: EventName::Delivery { from, to, .. } } = command else { return false };
    from == node || to == node
}

/// Delivers only the messages of a new KRaft node, until the leader knows that it has the whole log. A KRaft leader
/// rejects a new voter that is behind, whereas a Raft leader brings it up to date.
pub fn catch_up(session: &mut Session, leader: ReplicaId, node: ReplicaId) -> Result<(), ActError> {
    for _ in 0..CATCH_UP_MESSAGES_MAX {
        let sim = session.sim();
        let Some(replica) = sim.replica(leader) else { break };
        let peers = replica.peers().unwrap_or_default();
        let has_caught_up =
            peers.iter().any(|peer| peer.id == node && peer.matched >= Some(replica.log().end_offset()));
        match wave(sim).into_iter().find(|&delivery| is_delivery_at(node, delivery)) {
            Some(delivery) if !has_caught_up => session.act_without_undo(delivery)?,
            _ => break,
        }
    }
    Ok(())
}
