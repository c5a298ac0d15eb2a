//! The pace at which *Deliver all* plays a [round](crate::moves::round).

use crate::moves::round::Waves;
use crate::sim::Sim;

/// How long a new wave rests, so that the result of the previous one can be seen, and how long it then travels.
pub(super) const REST_MS: f64 = 400.0;
pub(super) const TRAVEL_MS: f64 = 500.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Round {
    /// The real time since the current wave appeared.
    wave_age_ms: f64,
    waves: Waves,
}

impl Round {
    /// The first wave is already on screen, so it needs no rest.
    pub fn new(sim: &Sim) -> Self {
        Self { wave_age_ms: REST_MS, waves: Waves::new(sim) }
    }

    pub const fn is_at_first_wave(self) -> bool {
        self.waves.delivered_count() == 0
    }

    /// How much of its remaining way the current wave has travelled, from 0 to 1.
    pub fn progress(self) -> f64 {
        ((self.wave_age_ms - REST_MS) / TRAVEL_MS).clamp(0.0, 1.0)
    }

    pub fn advance(&mut self, elapsed_ms: f64) {
        self.wave_age_ms += elapsed_ms;
    }

    /// The round after its current wave has been delivered; `None` if it is over.
    pub fn after_wave(self, sim: &Sim) -> Option<Self> {
        Some(Self { wave_age_ms: 0.0, waves: self.waves.after_wave(sim)? })
    }
}
