//! Tracks how much of a replica's log is synced to disk, in runs where syncs take time.

use super::digest::Encoder;

/// A leader counts its own copy of an entry only below this limit. By default there is none.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SyncLimit {
    /// The first offset that is not synced.
    pub end: u64,
    /// Whether syncs run in the background; `None` if the limit has never been set.
    pub is_background: Option<bool>,
    /// Whether a leader has yet to act on newly synced entries.
    pub has_advanced: bool,
}

impl SyncLimit {
    pub const NONE: Self = Self { end: u64::MAX, is_background: None, has_advanced: false };

    pub fn encode(self, out: &mut Encoder) {
        out.later(200, self.end, u64::MAX);
        out.later(201, self.has_advanced.into(), 0);
    }
}
