//! Tracks how much of a replica's log is synced to disk, in simulations where a sync takes time.
//!
//! A leader must not count its own copy of an entry towards a commit before that copy is synced. The simulator models
//! the disk, and updates the replica's [`SyncLimit`] as syncs start and end. See `docs/reference/raft.md`.

use super::digest::Encoder;

/// The end of the synced part of a log. By default syncs take no time, and there is no limit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SyncLimit {
    /// The first offset that is not synced; `u64::MAX` if there is no limit.
    pub end: u64,
    /// Whether the node keeps running during a sync, instead of blocking; `None` until the simulator first sets the
    /// limit, which it does only in runs in which syncs take time.
    pub is_background: Option<bool>,
    /// Whether more of a leader's entries have been synced since it last checked. If so, its next state poll checks
    /// whether they can now be committed.
    pub has_advanced: bool,
}

impl SyncLimit {
    pub const NONE: Self = Self { end: u64::MAX, is_background: None, has_advanced: false };

    pub fn encode(self, out: &mut Encoder) {
        // 200 and 201 are field tags. Nothing is written while syncs take no time, so older digests stay valid.
        out.later(200, self.end, u64::MAX);
        out.later(201, self.has_advanced.into(), 0);
    }
}
