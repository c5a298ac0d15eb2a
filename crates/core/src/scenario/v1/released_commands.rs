//! The Rust types for the commands in a scenario file as version 1.2 exported them, which are kept so that its users'
//! code still compiles.
//!
//! They cannot gain variants, so the product uses the types of the same names in [`wire`]. This file converts between
//! the two. A [`Big`] is a `u64` that JSON stores as a string.

use super::bounds::at_most;
use super::wire::{self, Alarm, Big, Flight, Links, MemberChange, TimerKind, Writes, writes};
use serde::{Deserialize, Serialize};

/// An action on the cluster. Nodes are numbered from 1, and clients from 101.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// Crashes a node.
    Crash {
        /// The node.
        replica: u8,
        /// Whether unflushed data survives.
        #[serde(default)]
        keep_unflushed: bool,
    },
    /// Restarts a crashed node from its disk.
    Restart {
        /// The node.
        replica: u8,
        /// Whether its disk is lost.
        #[serde(default)]
        is_wiped: bool,
    },
    /// Delivers a message now.
    RunDelivery {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its sequence number among the messages from this sender to this receiver.
        number: u32,
        /// Whether the duplicate of that message is meant, instead of the original.
        #[serde(default)]
        is_copy: bool,
    },
    /// Fires a timer now.
    RunTimer {
        /// The node.
        replica: u8,
        /// The timer.
        kind: TimerKind,
        /// The peer, for per-peer timers.
        #[serde(default)]
        peer: Option<u8>,
        /// The timer's sequence number.
        number: u32,
    },
    /// Drops a message.
    Drop {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its sequence number among the messages from this sender to this receiver.
        number: u32,
        /// Whether the duplicate of that message is meant, instead of the original.
        #[serde(default)]
        is_copy: bool,
    },
    /// Duplicates a message.
    Duplicate {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its sequence number among the messages from this sender to this receiver.
        number: u32,
        /// The delay, in microseconds.
        after_us: u32,
    },
    /// Blocks or restores one direction of a link.
    SetCut {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Whether the link is blocked.
        is_cut: bool,
    },
    /// Sets a link's conditions.
    SetLink {
        /// The sender and receiver; all links if omitted.
        #[serde(default)]
        link: Option<(u8, u8)>,
        /// The new conditions.
        conditions: Links,
    },
    /// Asks a leader to resign.
    Resign {
        /// The node.
        replica: u8,
    },
    /// Shuts down a node gracefully.
    Shutdown {
        /// The node.
        replica: u8,
        /// The shutdown timeout.
        timeout_ms: u32,
    },
    /// Runs a task that is waiting in a node's executor now.
    RunTask {
        /// The node.
        replica: u8,
        /// The task's sequence number.
        number: u32,
    },
    /// Cancels a task.
    Cancel {
        /// The node.
        replica: u8,
        /// The task's sequence number.
        number: u32,
    },
    /// Appends records at a node.
    Append {
        /// The node.
        replica: u8,
        /// The key.
        key: u16,
        /// The value of the first record.
        value: Big,
        /// The number of records.
        count: u8,
    },
    /// Holds a message in flight, so that it does not arrive, or releases it.
    SetHeld {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its sequence number among the messages from this sender to this receiver.
        number: u32,
        /// Whether the duplicate of that message is meant, instead of the original.
        #[serde(default)]
        is_copy: bool,
        /// Whether it is held from now on.
        is_held: bool,
    },
    /// Delays a message.
    Delay {
        /// Its sender.
        from: u8,
        /// Its receiver.
        to: u8,
        /// Its sequence number among the messages from this sender to this receiver.
        number: u32,
        /// Whether the duplicate of that message is meant, instead of the original.
        #[serde(default)]
        is_copy: bool,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Swaps the arrival times of two messages.
    Swap {
        /// The first message.
        one: Flight,
        /// The second message.
        other: Flight,
    },
    /// Delays a timer.
    PushBackTimer {
        /// The node.
        replica: u8,
        /// The timer.
        kind: TimerKind,
        /// The peer, for per-peer timers.
        #[serde(default)]
        peer: Option<u8>,
        /// The timer's sequence number.
        number: u32,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Delays a client's timer.
    PushBackClient {
        /// The client, from 101.
        client: u8,
        /// The timer.
        alarm: Alarm,
        /// The timer's sequence number.
        number: u32,
        /// The delay, in microseconds.
        by_us: u32,
    },
    /// Fires a client's timer now.
    RunClient {
        /// The client, from 101.
        client: u8,
        /// The timer.
        alarm: Alarm,
        /// The timer's sequence number.
        number: u32,
    },
    /// Staggers the election timeouts; an interval of 0 aligns them.
    SpaceTimers {
        /// The interval, in microseconds.
        apart_us: u32,
    },
    /// Pauses a node.
    Pause {
        /// The node.
        replica: u8,
    },
    /// Resumes a paused node.
    Resume {
        /// The node.
        replica: u8,
    },
    /// Sets a node's clock rate.
    SetClock {
        /// The node.
        replica: u8,
        /// Local microseconds per million global ones.
        rate_ppm: u32,
    },
    /// Partitions the network.
    Partition {
        /// The members of each group. Unlisted nodes form one more group.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        groups: Vec<Vec<u8>>,
    },
    /// Heals the partition and restores all blocked links.
    Heal,
    /// Adds a client.
    AddClient {
        /// The request timeout.
        timeout_ms: u32,
        /// The retry backoff.
        backoff_ms: u32,
        /// The maximum number of attempts.
        attempts: u8,
        /// The type of its writes.
        #[serde(default = "writes")]
        writes: Writes,
    },
    /// A client sends a request.
    ClientRequest {
        /// The client, from 101.
        client: u8,
        /// The key.
        key: u16,
        /// The value.
        value: Big,
    },
    /// Makes a client write continuously.
    SetRate {
        /// The client, from 101.
        client: u8,
        /// The interval, in microseconds; 0 stops the writes.
        every_us: u32,
    },
    /// Requests a membership change.
    ChangeMembers {
        /// The leader.
        replica: u8,
        /// The type of change.
        how: MemberChange,
        /// The affected nodes.
        #[serde(deserialize_with = "at_most::<25, _, _>")]
        who: Vec<u8>,
    },
    /// Takes a snapshot and compacts the log.
    TakeSnapshot {
        /// The node.
        replica: u8,
    },
    /// KRaft: upgrades to a dynamic quorum.
    Upgrade {
        /// The leader.
        replica: u8,
    },
    /// Raft: transfers leadership.
    Transfer {
        /// The leader, or a node that passes the request on to it.
        replica: u8,
        /// The target; the most up-to-date follower if omitted.
        #[serde(default)]
        to: Option<u8>,
    },
    /// Raft: a client reads a key at a node.
    Read {
        /// The node.
        replica: u8,
        /// The key.
        key: u16,
    },
    /// Raft: a client of the cluster reads a key.
    ClientRead {
        /// The client, from 101.
        client: u8,
        /// The key.
        key: u16,
    },
    /// Raft: a client asks a node for a session.
    Register {
        /// The node.
        replica: u8,
    },
    /// Raft: a client adds to a key.
    Add {
        /// The node.
        replica: u8,
        /// The client session; 0 for none.
        session: u32,
        /// The number of the command in its session.
        number: u32,
        /// The key.
        key: u16,
        /// The increment.
        by: u8,
    },
    /// Sets the time until a node's election timer expires.
    SetTimeout {
        /// The node.
        replica: u8,
        /// The time from now, in microseconds.
        after_us: u32,
    },
    /// Raft: makes a follower that voted for itself a candidate or the leader of its current term, without an election.
    SetRole {
        /// The node.
        replica: u8,
        /// True for a leader, false for a candidate.
        is_leader: bool,
    },
    /// Raft: sets a leader's nextIndex and matchIndex for one follower.
    SetProgress {
        /// The leader.
        replica: u8,
        /// The follower.
        follower: u8,
        /// Greater than `match_index`.
        next_index: u32,
        /// At most the leader's last index.
        match_index: u32,
    },
    /// Gives each distinct entry of the initial logs its own value. Valid only as the first step of a run.
    NumberEntries,
}

/// A command and its position in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Placed {
    /// The number of preceding steps.
    pub step: Big,
    /// The number of executor tasks already run in the next step.
    #[serde(default)]
    pub tasks: u32,
    /// The time, in microseconds.
    pub at_us: Big,
    /// The command.
    pub command: Command,
    /// Whether it was scheduled.
    #[serde(default)]
    pub is_planned: bool,
    /// One byte of the run's [digest](crate::sim::Digests) after the command, which a replay must match if it is
    /// present.
    #[serde(default)]
    pub check: Option<u8>,
}

/// A scheduled command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// The time, in microseconds.
    pub at_us: Big,
    /// The command.
    pub command: Command,
}

/// Generates the conversions in both directions for the listed variants, which have the same fields in both enums.
macro_rules! conversions {
    ($($name:ident { $($field:ident),* })*) => {
        impl From<Command> for wire::Command {
            fn from(command: Command) -> Self {
                match command { $(Command::$name { $($field),* } => Self::$name { $($field),* },)* }
            }
        }

        impl Command {
            /// `None` for a command that version 1.2 does not have.
            pub(in crate::scenario) fn of(command: wire::Command) -> Option<Self> {
                match command {
                    $(wire::Command::$name { $($field),* } => Some(Self::$name { $($field),* }),)*
                    _ => None,
                }
            }
        }
    };
}

conversions! {
    Crash { replica, keep_unflushed }
    Restart { replica, is_wiped }
    RunDelivery { from, to, number, is_copy }
    RunTimer { replica, kind, peer, number }
    Drop { from, to, number, is_copy }
    Duplicate { from, to, number, after_us }
    SetCut { from, to, is_cut }
    SetLink { link, conditions }
    Resign { replica }
    Shutdown { replica, timeout_ms }
    RunTask { replica, number }
    Cancel { replica, number }
    Append { replica, key, value, count }
    SetHeld { from, to, number, is_copy, is_held }
    Delay { from, to, number, is_copy, by_us }
    Swap { one, other }
    PushBackTimer { replica, kind, peer, number, by_us }
    PushBackClient { client, alarm, number, by_us }
    RunClient { client, alarm, number }
    SpaceTimers { apart_us }
    Pause { replica }
    Resume { replica }
    SetClock { replica, rate_ppm }
    Partition { groups }
    Heal {}
    AddClient { timeout_ms, backoff_ms, attempts, writes }
    ClientRequest { client, key, value }
    SetRate { client, every_us }
    ChangeMembers { replica, how, who }
    TakeSnapshot { replica }
    Upgrade { replica }
    Transfer { replica, to }
    Read { replica, key }
    ClientRead { client, key }
    Register { replica }
    Add { replica, session, number, key, by }
    SetTimeout { replica, after_us }
    SetRole { replica, is_leader }
    SetProgress { replica, follower, next_index, match_index }
    NumberEntries {}
}

impl Placed {
    pub(super) fn of(wire::Placed { step, tasks, at_us, command, is_planned, check }: wire::Placed) -> Option<Self> {
        Some(Self { step, tasks, at_us, command: Command::of(command)?, is_planned, check })
    }
}

impl From<Placed> for wire::Placed {
    fn from(Placed { step, tasks, at_us, command, is_planned, check }: Placed) -> Self {
        Self { step, tasks, at_us, command: command.into(), is_planned, check }
    }
}

impl Plan {
    pub(super) fn of(wire::Plan { at_us, command }: wire::Plan) -> Option<Self> {
        Some(Self { at_us, command: Command::of(command)? })
    }
}

impl From<Plan> for wire::Plan {
    fn from(Plan { at_us, command }: Plan) -> Self {
        Self { at_us, command: command.into() }
    }
}
