//! What the user of a replica may ask of it, why that may be refused, and how a replica fails by itself.

use super::digest::Encoder;
use super::ids::{ReplicaId, ReplicaSet};
use serde::Serialize;

/// A broken rule that the protocol itself notices: the replica stops, with a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Two leaders were named for one epoch.
    ContradictoryLeader { epoch: u32 },
    /// A truncation would have cut committed records.
    TruncationBelowHighWatermark {
        /// Where it would have cut.
        offset: u64,
        /// What was committed.
        high_watermark: u64,
    },
    /// The high watermark would have fallen.
    HighWatermarkBack {
        /// What was known.
        from: u64,
        /// What was told.
        to: u64,
    },
    /// A peer called our own request invalid.
    RequestCalledInvalid,
    /// A leader sent another piece of a snapshot than the one that was asked for, or one that the log is ahead of.
    SnapshotMismatch,
    /// More tasks at one instant than any correct run has.
    TaskLoop,
    /// The executor had no room for a task without which the client would never wake.
    ExecutorFull,
}

/// What the user of a replica may ask of it, as opposed to the requests that replicas send each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserRequest {
    /// Give up leadership of that epoch.
    Resign { epoch: u32 },
    /// Append records as the leader of an epoch: `count` of them, each setting `key`, to `value`, `value + 1` and so on.
    Append {
        /// The epoch in which the asker believes it leads.
        epoch: u32,
        key: u16,
        /// The value of the first record.
        value: u64,
        /// How many records.
        count: u8,
    },
    /// Change who belongs to the cluster. KRaft adds or removes one voter at a time.
    ChangeMembers { how: MemberChange, who: ReplicaSet },
    /// Hand leadership over: to a replica, or to whoever has most of the log.
    Transfer { to: Option<ReplicaId> },
    /// Do what a client asks and answer by its ticket.
    Ask {
        /// By which the client knows the answer.
        ticket: u32,
        ask: Ask,
    },
    /// Write what the state machine holds into a snapshot, and forget the entries that led there.
    TakeSnapshot,
    /// Let the voters stand in the log from now on: kraft.version 1.
    Upgrade {
        /// The epoch in which the asker believes it leads.
        epoch: u32,
    },
    /// Finish gracefully, within that time.
    Shutdown {
        /// In microseconds.
        timeout_us: u64,
    },
}

/// How the members of a cluster are changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum MemberChange {
    /// They vote from now on.
    Add = 0,
    /// They belong to the cluster no more.
    Remove = 1,
    /// They get the log and do not vote.
    Learn = 2,
    /// They are the voters from now on, and nobody else.
    Replace = 3,
}

/// What a client asks that is answered by more than that its entry is committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ask {
    /// The value of a key.
    Read { key: u16 },
    /// A session, in which numbers run once.
    Register,
    /// Add to a key; in a session, or without one (0).
    Add { session: u32, number: u32, key: u16, by: u8 },
}

impl Ask {
    /// Writes it for a digest.
    pub fn encode(self, out: &mut Encoder) {
        match self {
            Self::Read { key } => {
                out.u8(0);
                out.u32(key.into());
            }
            Self::Register => out.u8(1),
            Self::Add { session, number, key, by } => {
                out.u8(2);
                out.u32(session);
                out.u32(number);
                out.u32(key.into());
                out.u8(by);
            }
        }
    }
}

/// What a client gets to know of what it asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// It was done, or read.
    Done {
        /// Up to where the state machine had applied the log then.
        offset: u64,
        /// The value of the key, if it has one; of a new session its id.
        value: Option<u64>,
    },
    /// This replica does not lead, and nothing was done.
    NotLeader {
        /// The leader it knows.
        leader: Option<ReplicaId>,
    },
    /// The leader hands over, and nothing was done.
    Transferring { to: ReplicaId },
    /// It is in a log, and may be committed yet or never.
    Unknown,
    /// The session has ended, or remembers a later command.
    Expired,
}

impl UserRequest {
    /// Writes it for a digest.
    #[inline]
    pub fn encode(self, out: &mut Encoder) {
        match self {
            Self::Resign { epoch } => {
                out.u8(0);
                out.u32(epoch);
            }
            Self::Shutdown { timeout_us } => {
                out.u8(1);
                out.u64(timeout_us);
            }
            Self::Append { epoch, key, value, count } => {
                out.u8(2);
                out.u32(epoch);
                out.u32(key.into());
                out.u64(value);
                out.u8(count);
            }
            Self::ChangeMembers { how, who } => {
                out.u8(3);
                out.u8(how as u8);
                out.u32(who.0);
            }
            Self::Transfer { to } => {
                out.u8(6);
                out.u8(to.map_or(u8::MAX, |id| id.0));
            }
            Self::Ask { ticket, ask } => {
                out.u8(7);
                out.u32(ticket);
                ask.encode(out);
            }
            Self::TakeSnapshot => out.u8(4),
            Self::Upgrade { epoch } => {
                out.u8(5);
                out.u32(epoch);
            }
        }
    }
}

/// Why a replica refused a request. Nothing has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RequestError {
    /// It cannot append.
    #[error("it cannot append: {0}")]
    Append(#[from] AppendError),
    /// The voters stay as they are.
    #[error("the membership change failed: {0}")]
    Change(#[from] ChangeError),
    /// Its state machine has applied nothing since the last snapshot, or stands within a batch.
    #[error("there is nothing new to put into a snapshot")]
    NothingNew,
    /// It cannot resign from an epoch it has not reached.
    #[error("it cannot resign from epoch {epoch}: its epoch is {current}")]
    ResignAhead {
        /// What was asked for.
        epoch: u32,
        /// Where it is.
        current: u32,
    },
    /// It hands over to another replica, and takes nothing new until that is done.
    #[error("it is transferring leadership to node {to}")]
    Transferring { to: ReplicaId },
    /// Only another voter can be handed over to.
    #[error("leadership can be transferred only to another voter")]
    NotATarget,
    /// Its protocol knows nothing like it.
    #[error("its protocol has no such request")]
    NoSuchThing,
    /// It cannot resign: it does not lead.
    #[error("it cannot resign from epoch {epoch}: it does not lead it")]
    NotLeader {
        /// What was asked for.
        epoch: u32,
    },
}

/// Why an append was refused, in Kafka's names of its exceptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AppendError {
    /// `NotLeaderException`: not leader, or not of that epoch any more.
    #[error("it does not lead epoch {epoch}")]
    NotLeader {
        /// The epoch that was named.
        epoch: u32,
    },
    /// `IllegalArgumentException`: an epoch it has not reached.
    #[error("it has not reached epoch {epoch}")]
    Ahead {
        /// The epoch that was named.
        epoch: u32,
    },
    /// `IllegalArgumentException`: no records.
    #[error("there is nothing to append")]
    Nothing,
    /// `RecordBatchTooLargeException`: more than a batch holds.
    #[error("a batch cannot hold {count} records")]
    TooLarge {
        /// How many were given.
        count: u8,
    },
    /// `IllegalStateException`: ten complete batches wait already.
    #[error("its write buffer is full")]
    Full,
}

/// Why the voters were not changed. KRaft answers some of these with the same code (spec 2.6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeError {
    /// Only a leader changes them.
    #[error("it is not the leader")]
    NotLeader,
    /// The leader is shutting down.
    #[error("it is shutting down")]
    ShuttingDown,
    /// The request lacks something, or contradicts itself.
    #[error("the request is not valid")]
    Invalid,
    /// One change at a time.
    #[error("another change is under way")]
    Busy,
    /// This leader has committed nothing yet.
    #[error("nothing is committed in its epoch yet")]
    NothingCommitted,
    /// The last change is not committed.
    #[error("the last change is not committed yet")]
    LastNotCommitted,
    /// The voters are configured (kraft.version 0).
    #[error("this cluster uses a static quorum")]
    Configured,
    /// It votes already.
    #[error("that node is already a voter")]
    IsVoter,
    /// It does not vote, or with another disk; or it is the only one.
    #[error("no such voter can be removed")]
    NoSuchVoter,
    /// The new voter could not be asked what it supports.
    #[error("the new voter does not answer")]
    Unreachable,
    /// The new voter does not hold the log yet.
    #[error("the new voter has not caught up yet")]
    Behind,
    /// A voter has not said yet that it could do with the new version.
    #[error("some voters have not reported support for kraft.version 1")]
    NotSupported,
    /// It took too long to commit.
    #[error("it was not committed in time")]
    TimedOut,
    /// The observer does not flush the records that it fetches.
    #[error("an observer that does not flush cannot become a voter")]
    DoesNotFlush,
}

/// How a graceful shutdown ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ShutdownOutcome {
    /// Somebody else leads, or nobody else is needed.
    Completed,
    /// Its time was over.
    TimedOut,
}
