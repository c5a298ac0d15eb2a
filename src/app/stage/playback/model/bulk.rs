//! The buttons above *Next events* that deliver or drop many messages at once, turned into one command for each
//! message.

use crate::raft::{ReplicaId, Traffic};
use crate::session::Session;
use crate::sim::{Command, EventName, Placed, Sim};

/// *Deliver until idle* starts no further round after this many deliveries.
const DELIVERIES_MAX: usize = 300;
/// It also stops after this many rounds of routine traffic, because KRaft replicas never stop fetching.
const ROUTINE_ROUNDS_MAX: u32 = 3;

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
    /// The commands for the messages that are in flight now.
    fn commands_for_round(self, sim: &Sim) -> Vec<Command> {
        let scope = match self {
            Self::Deliver(scope) | Self::Drop(scope) => scope,
            Self::DeliverUntilIdle => Scope::All,
        };
        let command_for = |event: EventName, is_blocked: bool| {
            let EventName::Delivery { from, to, number, is_copy } = event else { return None };
            let is_in_scope = [Scope::All, Scope::From(from), Scope::To(to)].contains(&scope);
            match self {
                _ if !is_in_scope => None,
                Self::Drop(_) => Some(Command::Drop { from, to, number, is_copy }),
                _ => (!is_blocked).then_some(Command::RunNow { event }),
            }
        };
        // A message is never due while it is held or its receiver is paused. It can then only be dropped.
        sim.pending()
            .into_iter()
            .filter_map(|pending_event| command_for(pending_event.name, pending_event.at_us == crate::executor::NEVER))
            .collect()
    }

    /// The commands that carry out the action; empty if it applies to no message.
    #[must_use]
    pub fn commands(self, session: &Session) -> Vec<Command> {
        if self != Self::DeliverUntilIdle {
            return self.commands_for_round(session.sim());
        }
        // Play the rounds on a copy of the cluster, to learn which messages each round causes.
        let (mut sim, mut commands, mut routine_rounds) = (session.sim().clone(), Vec::new(), 0);
        while commands.len() < DELIVERIES_MAX && routine_rounds < ROUTINE_ROUNDS_MAX {
            let sent_counts_before = *sim.sent();
            for command in self.commands_for_round(&sim) {
                if sim.apply(Placed::by_hand(sim.steps(), session.playhead_us(), command)).is_ok() {
                    commands.push(command);
                }
            }
            // `sent` counts messages by category. A round is routine if it caused nothing but heartbeats.
            let is_routine = (0..sent_counts_before.len()).all(|category| {
                category == Traffic::HEARTBEATS as usize || sent_counts_before[category] == sim.sent()[category]
            });
            routine_rounds = if is_routine { routine_rounds + 1 } else { 0 };
        }
        commands
    }
}
