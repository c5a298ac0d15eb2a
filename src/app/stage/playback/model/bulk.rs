//! The actions that deliver or drop many messages at once, turned into one command for each message.

use crate::executor::NEVER;
use crate::raft::{ReplicaId, Traffic};
use crate::session::Session;
use crate::sim::{Command, EventName, Placed, Sim};

/// `DeliverUntilIdle` starts no further wave after this many deliveries.
const DELIVERIES_MAX: usize = 300;
/// It also stops after this many waves of routine traffic, because KRaft replicas never stop fetching.
pub(super) const ROUTINE_WAVES_MAX: u32 = 3;

/// Selects messages by their sender or receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    All,
    From(ReplicaId),
    To(ReplicaId),
}

/// An action on many messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bulk {
    /// Delivers the messages that are in flight now, in the order in which they are due. Held messages stay held.
    Deliver(Scope),
    /// Also delivers the messages that those cause, and so on.
    DeliverUntilIdle,
    Drop(Scope),
}

/// How many messages have been sent so far, apart from heartbeats and empty fetches.
pub(super) fn notable_message_count(sim: &Sim) -> u64 {
    let counts = sim.sent().map(u64::from);
    counts.iter().sum::<u64>() - counts[Traffic::HEARTBEATS as usize]
}

impl Bulk {
    /// The command for a message that is due at `at_us`, if the action applies to it.
    fn command_for(self, event: EventName, at_us: u64) -> Option<Command> {
        let EventName::Delivery { from, to, number, is_copy } = event else { return None };
        match self {
            Self::Deliver(scope) | Self::Drop(scope)
                if ![Scope::All, Scope::From(from), Scope::To(to)].contains(&scope) =>
            {
                None
            }
            Self::Drop(_) => Some(Command::Drop { from, to, number, is_copy }),
            // A message is never due while it is held or its receiver is paused. It can then only be dropped.
            _ => (at_us != NEVER).then_some(Command::RunNow { event }),
        }
    }

    /// The commands for the messages that are in flight now.
    fn commands_for_wave(self, sim: &Sim) -> Vec<Command> {
        sim.pending().into_iter().filter_map(|event| self.command_for(event.name, event.at_us)).collect()
    }

    /// Whether the action applies to any message.
    pub(crate) fn can_act(self, sim: &Sim) -> bool {
        sim.flights()
            .any(|(key, _)| self.command_for((key.from, key.to, key.number, key.is_copy).into(), key.at_us).is_some())
    }

    /// The commands that carry out the action; empty if it applies to no message.
    #[must_use]
    pub fn commands(self, session: &Session) -> Vec<Command> {
        if self != Self::DeliverUntilIdle {
            return self.commands_for_wave(session.sim());
        }
        // Play the waves on a copy of the cluster, to learn which messages each one causes.
        let mut sim = session.sim().clone();
        let mut commands = Vec::new();
        let mut routine_waves = 0;
        while commands.len() < DELIVERIES_MAX && routine_waves < ROUTINE_WAVES_MAX {
            let count_before = notable_message_count(&sim);
            for command in self.commands_for_wave(&sim) {
                if sim.apply(Placed::by_hand(sim.steps(), session.playhead_us(), command)).is_ok() {
                    commands.push(command);
                }
            }
            routine_waves = if notable_message_count(&sim) == count_before { routine_waves + 1 } else { 0 };
        }
        commands
    }
}
