//! The state of a disk that is synced (fsync) at fixed intervals, instead of before each acknowledgement as Raft
//! requires.
//!
//! [`disks`](super::disks) performs these syncs, and reverts the disk to the last one when its node crashes.

use crate::raft::{AnyDisk, Encoder, ReplicaId};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub(super) struct PeriodicSync {
    pub replica: ReplicaId,
    /// At least 1.
    pub interval_us: u32,
    /// The time of the last sync, in global microseconds.
    pub synced_us: u64,
    /// The contents of the disk at the last sync.
    pub disk: Arc<AnyDisk>,
}

impl PeriodicSync {
    /// The time of the latest sync that is scheduled at or before `now_us`; `None` if that sync has been performed
    /// already. Syncs are scheduled at the multiples of the interval.
    pub fn due_us(&self, now_us: u64) -> Option<u64> {
        Some(now_us - now_us % u64::from(self.interval_us)).filter(|&due_us| due_us > self.synced_us)
    }

    /// Encodes this state for the cluster's [state digest](super::Digests::state).
    pub fn encode(&self, out: &mut Encoder) {
        out.u8(self.replica.0);
        out.u32(self.interval_us);
        out.u64(self.synced_us);
        self.disk.encode(out);
    }
}
