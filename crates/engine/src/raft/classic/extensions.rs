//! A leader's state for the extensions to Figure 2: membership changes, leadership transfers and reads.
//!
//! This state is volatile, and is discarded when the leader steps down.

use super::members::Configuration;
use super::waiting::Read;
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId};

/// The progress of a new voter, which catches up with the log before it joins the configuration (dissertation §4.2.1).
/// Each *catch-up round* replicates the entries that the leader had when the round began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CatchUpProgress {
    /// The number of catch-up rounds that took at least the minimum election timeout.
    pub slow_rounds: u8,
    /// The current catch-up round ends when the node's matchIndex reaches this index.
    pub target_index: u64,
    /// When the current catch-up round began, in local microseconds.
    pub round_start_us: u64,
    /// When the node last acknowledged an entry or a chunk, in local microseconds.
    pub last_progress_us: u64,
    pub is_caught_up: bool,
}

/// The phase of a membership change in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// The change begins once the leader has committed an entry from its own term.
    Deferred { next: Configuration },
    /// The new voters are catching up.
    CatchingUp {
        /// The configuration to append once they have caught up.
        next: Configuration,
        joiners: ById<CatchUpProgress>,
    },
    /// The configuration is in the log, and the leader is waiting for it to commit.
    Appended,
}

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    pub to: ReplicaId,
    pub is_timeout_now_sent: bool,
}

/// A leader's state beyond Figure 2. It has its default value in every other role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderExtensions {
    /// The number of the latest heartbeat that was sent to confirm leadership for reads, called a *heartbeat round*; 0
    /// before the first. See `reads.rs`.
    pub round: u32,
    /// With leases, each heartbeat round and the time at which it was sent, in local microseconds. Rounds before the
    /// latest one that a majority has confirmed are discarded from time to time.
    pub round_times_us: Vec<(u32, u64)>,
    /// The reads that are waiting for the leader to confirm its leadership.
    pub reads: Vec<Read>,
    pub change: Option<Change>,
    pub transfer: Option<Transfer>,
    /// Whether the leader has sent TimeoutNow in this term. It holds no read lease after that, because the target can
    /// be elected before the lease would end.
    pub has_sent_timeout_now: bool,
}

impl LeaderExtensions {
    /// Encodes the state for a [digest](Encoder). The default state writes nothing.
    pub(super) fn encode(&self, out: &mut Encoder) {
        let Self { round, round_times_us, reads, change, transfer, has_sent_timeout_now } = self;
        if *self == Self::default() {
            return;
        }
        out.u8(1);
        out.u32(*round);
        for &(round, at_us) in round_times_us {
            out.u32(round);
            out.u64(at_us);
        }
        for read in reads {
            read.encode(out);
        }
        match change {
            None => out.u8(0),
            Some(Change::Appended) => out.u8(1),
            Some(Change::Deferred { next }) => {
                out.u8(3);
                next.encode(out);
            }
            Some(Change::CatchingUp { next, joiners }) => {
                out.u8(2);
                next.encode(out);
                for (id, joiner) in joiners.iter() {
                    out.u8(id.0);
                    out.u8(joiner.slow_rounds);
                    out.u64(joiner.target_index);
                    out.u64(joiner.round_start_us);
                    out.u64(joiner.last_progress_us);
                    out.bool(joiner.is_caught_up);
                }
            }
        }
        if let Some(Transfer { to, is_timeout_now_sent }) = transfer {
            out.u8(to.0);
            out.bool(*is_timeout_now_sent);
        }
        out.bool(*has_sent_timeout_now);
    }
}
