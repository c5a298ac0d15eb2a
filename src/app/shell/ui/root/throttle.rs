//! [`Throttled`], content that may lag behind the run during playback.

use crate::app::common::ui::browser;

/// Content that is recomputed only now and then while the run plays.
#[derive(Default)]
pub struct Throttled<T> {
    pub content: T,
    refreshed_ms: f64,
    /// Whether the model has changed since then.
    is_stale: bool,
}

impl<T> Throttled<T> {
    pub const fn mark_stale(&mut self) {
        self.is_stale = true;
    }

    /// Whether the content is stale, and at least this old.
    pub fn is_due(&self, interval_ms: f64) -> bool {
        self.is_stale && browser::now_ms() - self.refreshed_ms >= interval_ms
    }

    /// Stores fresh content, and returns the previous one.
    pub fn replace(&mut self, content: T) -> T {
        (self.refreshed_ms, self.is_stale) = (browser::now_ms(), false);
        std::mem::replace(&mut self.content, content)
    }
}
