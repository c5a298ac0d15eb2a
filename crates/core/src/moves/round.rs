//! A *round* is what *Deliver all* does: the messages in flight arrive as one *wave*, then those that they have caused,
//! and so on. The simulated clock stands still meanwhile, so no timer fires.

use crate::executor::NEVER;
use crate::raft::Traffic;
use crate::sim::{Command, EventName, Placed, Sim};

/// A round ends once this many waves in a row have caused only routine messages, because a KRaft node that finds no
/// leader never stops fetching.
const ROUTINE_WAVES_MAX: u32 = 4;
/// Under a changed rule, an exchange may never end.
pub const WAVES_MAX: u32 = 100;

/// How many messages have been sent so far, apart from heartbeats and empty fetches.
fn notable_message_count(sim: &Sim) -> u64 {
    let counts = sim.sent().map(u64::from);
    counts.iter().sum::<u64>() - counts[Traffic::Heartbeats as usize]
}

/// Delivers the messages in flight in the order in which they are due. One that is held, or addressed to a paused node,
/// is never due.
pub fn wave(sim: &Sim) -> Vec<Command> {
    let due_events = sim.pending().into_iter().filter(|event| event.at_us != NEVER).map(|event| event.name);
    due_events
        .filter(|event| matches!(event, EventName::Delivery { .. }))
        .map(|event| Command::RunNow { event })
        .collect()
}

/// Counts the waves of a round, and decides when it is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waves {
    delivered_count: u32,
    routine_count: u32,
    notable_message_count: u64,
    violation_count: usize,
}

impl Waves {
    pub fn new(sim: &Sim) -> Self {
        Self {
            delivered_count: 0,
            routine_count: 0,
            notable_message_count: notable_message_count(sim),
            violation_count: sim.violations().len(),
        }
    }

    pub const fn delivered_count(self) -> u32 {
        self.delivered_count
    }

    /// Whether the wave that has just arrived ends the round because only routine messages are left.
    pub fn ends_in_routine(self, sim: &Sim) -> bool {
        notable_message_count(sim) == self.notable_message_count && self.routine_count + 1 >= ROUTINE_WAVES_MAX
    }

    /// Counts a wave that has just arrived. `None` if the round is over. A safety violation ends it too.
    pub fn after_wave(self, sim: &Sim) -> Option<Self> {
        let was_routine = notable_message_count(sim) == self.notable_message_count;
        let next = Self {
            delivered_count: self.delivered_count + 1,
            routine_count: if was_routine { self.routine_count + 1 } else { 0 },
            ..Self::new(sim)
        };
        let is_endless = self.ends_in_routine(sim) || next.delivered_count >= WAVES_MAX;
        let has_messages = sim.flights().any(|(key, _)| key.at_us != NEVER);
        (has_messages && !is_endless && next.violation_count == self.violation_count).then_some(next)
    }
}

/// The deliveries of a round at `at_us`, or of its first `wave_count` waves.
pub fn deliveries(sim: &Sim, at_us: u64, wave_count: u32) -> Vec<Command> {
    // The waves are played on a copy of the cluster, to learn which messages each one causes.
    let mut sim = sim.clone();
    let mut commands = Vec::new();
    let mut waves = Waves::new(&sim);
    while waves.delivered_count < wave_count {
        for command in wave(&sim) {
            if sim.perform(Placed::manual(sim.steps(), at_us, command)).is_ok() {
                commands.push(command);
            }
        }
        let Some(next) = waves.after_wave(&sim) else { break };
        waves = next;
    }
    commands
}
