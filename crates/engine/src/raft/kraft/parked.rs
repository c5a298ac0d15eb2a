//! A *parked* Fetch: a request that the leader holds until it has new data or the maximum wait expires (a long poll).
//!
//! In KRaft, followers pull log entries from the leader with Fetch. `fetch.rs` has the logic.

use crate::raft::digest::Encoder;
use crate::raft::ids::ReplicaId;

/// A Fetch request that a replica has received, whether or not it is parked. `until_us` and `arrival_high_watermark`
/// are set only if the leader parks it.
#[derive(Clone, Copy, Debug)]
pub(super) struct ParkedFetch {
    pub(super) from: ReplicaId,
    /// The id of the sender's disk (its directory id). It is 0 if the voters are fixed in the configuration, and the
    /// cluster cannot switch to storing them in the log.
    pub(super) directory: u16,
    /// The request's id, which the response repeats.
    pub(super) correlation: u32,
    /// The sender's epoch (term).
    pub(super) epoch: i32,
    /// The offset after the sender's last record, from which it asks for records.
    pub(super) offset: i64,
    /// The epoch of the sender's last record.
    pub(super) last_epoch: i32,
    /// The follower's high watermark (commit index); -1 if unknown.
    pub(super) high_watermark: i64,
    /// The end of the maximum wait, in local microseconds.
    pub(super) until_us: u64,
    /// The leader's high watermark when it parked the request; -1 if unknown. If the wait expires, the response carries
    /// this value.
    pub(super) arrival_high_watermark: i64,
}

impl ParkedFetch {
    pub(super) const fn new(
        from: ReplicaId,
        directory: u16,
        correlation: u32,
        epoch: i32,
        offset: i64,
        last_epoch: i32,
        high_watermark: i64,
    ) -> Self {
        Self {
            from,
            directory,
            correlation,
            epoch,
            offset,
            last_epoch,
            high_watermark,
            until_us: 0,
            arrival_high_watermark: -1,
        }
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        out.u8(self.from.0);
        out.u32(self.correlation);
        out.i64(i64::from(self.epoch));
        out.i64(self.offset);
        out.i64(i64::from(self.last_epoch));
        out.i64(self.high_watermark);
        out.u64(self.until_us);
        out.i64(self.arrival_high_watermark);
        if self.directory > 0 {
            out.u32(self.directory.into());
        }
    }
}
