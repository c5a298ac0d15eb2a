//! A node's local clock, which can drift from *global time*, the time of the executors and the simulation.

use crate::executor::NEVER;

/// The rate of a clock without drift.
const TRUE_RATE_PPM: u32 = 1_000_000;

/// Converts between a replica's local time and global time.
#[derive(Clone, Copy, Debug)]
pub struct LocalClock {
    /// The global time at which the current rate took effect, in microseconds.
    pub since_us: u64,
    /// The local time at `since_us`, in microseconds.
    pub offset_us: u64,
    /// Local microseconds per million global ones.
    pub rate_ppm: u32,
}

impl Default for LocalClock {
    #[inline]
    fn default() -> Self {
        Self { since_us: 0, offset_us: 0, rate_ppm: TRUE_RATE_PPM }
    }
}

impl LocalClock {
    /// Local time at a global time.
    #[must_use]
    #[inline]
    pub fn local_us(self, global_us: u64) -> u64 {
        let elapsed_us = global_us.saturating_sub(self.since_us);
        if self.rate_ppm == TRUE_RATE_PPM {
            return self.offset_us.saturating_add(elapsed_us).min(NEVER - 1);
        }
        let scaled = u128::from(elapsed_us) * u128::from(self.rate_ppm) / u128::from(TRUE_RATE_PPM);
        self.offset_us.saturating_add(u64::try_from(scaled).unwrap_or(NEVER - 1)).min(NEVER - 1)
    }

    /// The first global time at which the local clock shows at least `local_us`.
    #[must_use]
    #[inline]
    pub fn global_us(self, local_us: u64) -> u64 {
        let elapsed_us = local_us.saturating_sub(self.offset_us);
        if self.rate_ppm == TRUE_RATE_PPM {
            return self.since_us.saturating_add(elapsed_us).min(NEVER - 1);
        }
        let scaled = u128::from(elapsed_us) * u128::from(TRUE_RATE_PPM);
        let elapsed_us = u64::try_from(scaled.div_ceil(u128::from(self.rate_ppm.max(1)))).unwrap_or(NEVER - 1);
        self.since_us.saturating_add(elapsed_us).min(NEVER - 1)
    }

    /// This clock with a new rate from `global_us` onwards. The local time does not jump.
    #[must_use]
    pub fn at_rate(self, rate_ppm: u32, global_us: u64) -> Self {
        Self { since_us: global_us, offset_us: self.local_us(global_us), rate_ppm }
    }
}
