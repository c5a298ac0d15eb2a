//! The actions that deliver or drop many messages at once, turned into one command for each message.

use crate::executor::NEVER;
use crate::moves::round;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{Command, EventName, Sim};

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

    /// Whether the action applies to any message.
    pub(crate) fn can_act(self, sim: &Sim) -> bool {
        sim.flights()
            .any(|(key, _)| self.command_for((key.from, key.to, key.number, key.is_copy).into(), key.at_us).is_some())
    }

    /// The commands that carry out the action; empty if it applies to no message.
    #[must_use]
    pub fn commands(self, session: &Session) -> Vec<Command> {
        let sim = session.sim();
        if self == Self::DeliverUntilIdle {
            return round::deliveries(sim, session.playhead_us(), round::WAVES_MAX);
        }
        sim.pending().into_iter().filter_map(|event| self.command_for(event.name, event.at_us)).collect()
    }
}
