//! The virtual clock.
//!
//! Throughout this crate, time is a `u64` count of microseconds from the start of a run. The clock advances only when
//! it is told to, and never goes backwards.

/// Protocol timeouts are whole milliseconds. All other times are in microseconds.
pub const MICROS_PER_MILLI: u64 = 1_000;

/// A deadline that is never reached.
pub const NEVER: u64 = u64::MAX;

/// A manually advanced clock, shared by all executors that are polled with it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MockTime {
    now_us: u64,
}

impl MockTime {
    /// Creates a clock whose current time is `now_us` microseconds.
    #[must_use]
    #[inline]
    pub const fn at(now_us: u64) -> Self {
        Self { now_us }
    }

    /// The current time, in microseconds.
    #[must_use]
    #[inline]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// Advances the clock by `us` microseconds, saturating just below [`NEVER`].
    #[inline]
    pub fn sleep_us(&mut self, us: u64) {
        self.now_us = self.now_us.saturating_add(us).min(NEVER - 1);
    }

    /// Advances the clock to `at_us`.
    ///
    /// # Panics
    /// If `at_us` is in the past. That is a bug in the caller, and never the result of outside input.
    #[inline]
    pub fn set_us(&mut self, at_us: u64) {
        assert!(at_us >= self.now_us, "the clock would go back from {} to {at_us}", self.now_us);
        self.now_us = at_us;
    }
}
