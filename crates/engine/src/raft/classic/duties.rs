//! What a leader does beside replicating: it changes the members, hands over, and answers reads.
//!
//! All of it is in memory, and gone when the server leads no more.

use super::members::Configuration;
use super::waiting::Read;
use crate::raft::digest::Encoder;
use crate::raft::ids::{ById, ReplicaId};

/// A new voter that gets the log before it votes (dissertation §4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CatchUpProgress {
    /// How many rounds were too long so far.
    pub long_rounds: u8,
    /// The round ends when it has everything up to this index.
    pub goal: u64,
    /// When the round began, in local microseconds.
    pub since_us: u64,
    /// When it last got on.
    pub moved_us: u64,
    /// Whether it has caught up.
    pub is_ready: bool,
}

/// A change of the members that the leader was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// New voters get the log first.
    CatchingUp {
        /// The configuration that is appended then.
        next: Configuration,
        joiners: ById<CatchUpProgress>,
    },
    /// The configuration is in the log and must be committed.
    Appended,
}

/// A leader that hands over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    pub to: ReplicaId,
    /// Whether TimeoutNow was sent.
    pub is_told: bool,
}

/// What a leader does beside replicating.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderExtensions {
    /// The number of the latest heartbeat that had to prove something; 0 before the first.
    pub round: u32,
    /// When rounds were sent, in local microseconds, where leases are counted from there: the latest that a majority has answered,
    /// and all after it.
    pub sent_us: Vec<(u32, u64)>,
    /// Reads that wait.
    pub reads: Vec<Read>,
    pub change: Option<Change>,
    pub transfer: Option<Transfer>,
    /// Whether somebody was told to stand in this term, which ends every lease.
    pub has_told: bool,
}

impl LeaderExtensions {
    /// Writes them for a digest; nothing where there are none.
    pub(super) fn encode(&self, out: &mut Encoder) {
        let Self { round, sent_us, reads, change, transfer, has_told } = self;
        if *self == Self::default() {
            return;
        }
        out.u8(1);
        out.u32(*round);
        for &(round, at_us) in sent_us {
            out.u32(round);
            out.u64(at_us);
        }
        for read in reads {
            read.encode(out);
        }
        match change {
            None => out.u8(0),
            Some(Change::Appended) => out.u8(1),
            Some(Change::CatchingUp { next, joiners }) => {
                out.u8(2);
                next.encode(out);
                for (id, joiner) in joiners.iter() {
                    out.u8(id.0);
                    out.u8(joiner.long_rounds);
                    out.u64(joiner.goal);
                    out.u64(joiner.since_us);
                    out.u64(joiner.moved_us);
                    out.bool(joiner.is_ready);
                }
            }
        }
        if let Some(Transfer { to, is_told }) = transfer {
            out.u8(to.0);
            out.bool(*is_told);
        }
        out.bool(*has_told);
    }
}
