//! The pace and the end of a *round*, which *Deliver all* plays: the messages in flight arrive as one *wave*, then
//! those that they have caused, and so on. The simulated clock stands still meanwhile, so no timer fires.

use super::bulk::{Bulk, ROUTINE_WAVES_MAX, notable_message_count};
use crate::sim::Sim;

/// How long a new wave rests, so that the result of the previous one can be seen, and how long it then travels.
const REST_MS: f64 = 400.0;
const TRAVEL_MS: f64 = 500.0;
/// Under a changed rule, an exchange may never end.
const WAVES_MAX: u32 = 100;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Round {
    /// The real time since the current wave appeared.
    wave_age_ms: f64,
    delivered_waves: u32,
    /// How many waves in a row have caused only routine messages.
    routine_waves: u32,
    notable_message_count: u64,
    violation_count: usize,
}

impl Round {
    /// The first wave is already on screen, so it needs no rest.
    pub fn new(sim: &Sim) -> Self {
        Self {
            wave_age_ms: REST_MS,
            delivered_waves: 0,
            routine_waves: 0,
            notable_message_count: notable_message_count(sim),
            violation_count: sim.violations().len(),
        }
    }

    pub const fn is_at_first_wave(self) -> bool {
        self.delivered_waves == 0
    }

    /// How much of its remaining way the current wave has travelled, from 0 to 1.
    pub fn progress(self) -> f64 {
        ((self.wave_age_ms - REST_MS) / TRAVEL_MS).clamp(0.0, 1.0)
    }

    pub fn advance(&mut self, elapsed_ms: f64) {
        self.wave_age_ms += elapsed_ms;
    }

    /// The round after its current wave has been delivered; `None` if it is over. A safety violation ends it too.
    pub fn after_wave(self, sim: &Sim) -> Option<Self> {
        let was_routine = notable_message_count(sim) == self.notable_message_count;
        let next = Self {
            wave_age_ms: 0.0,
            delivered_waves: self.delivered_waves + 1,
            routine_waves: if was_routine { self.routine_waves + 1 } else { 0 },
            ..Self::new(sim)
        };
        let is_endless = next.routine_waves > ROUTINE_WAVES_MAX || next.delivered_waves >= WAVES_MAX;
        (Bulk::DeliverUntilIdle.can_act(sim) && !is_endless && next.violation_count == self.violation_count)
            .then_some(next)
    }
}
