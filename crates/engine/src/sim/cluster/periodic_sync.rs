//! A disk that is synced at intervals instead of before each acknowledgement.

use crate::raft::{AnyDisk, Encoder, ReplicaId};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub(super) struct PeriodicSync {
    pub replica: ReplicaId,
    /// At least 1.
    pub interval_us: u32,
    /// The time of the last sync, and what the disk held then.
    pub synced_us: u64,
    pub disk: Arc<AnyDisk>,
}

impl PeriodicSync {
    /// The last multiple of the interval up to `now_us`, if that sync has not been made yet.
    pub fn due_us(&self, now_us: u64) -> Option<u64> {
        Some(now_us - now_us % u64::from(self.interval_us)).filter(|&due_us| due_us > self.synced_us)
    }

    pub fn encode(&self, out: &mut Encoder) {
        out.u8(self.replica.0);
        out.u32(self.interval_us);
        out.u64(self.synced_us);
        self.disk.encode(out);
    }
}
