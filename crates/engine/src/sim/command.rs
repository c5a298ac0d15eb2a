//! The commands with which a user intervenes in a simulation, such as crashing a node or dropping a message.
//!
//! A run is saved as its settings and its commands, and is reproduced by replaying them. A [`Command`] is therefore
//! plain data. It refers to a pending message, timer or task by an [`EventName`], which is the same in every replay.
//! [`Placed`] records when a command was executed, and [`Plan`] schedules one for a future time.
//!
//! A *replica* is a node's protocol state, and its *executor* is the queue of its *tasks*, such as handling a message.
//! An *epoch* is Raft's term. The [`sim`](crate::sim#terms) module defines the other terms.

use super::clients::{CLIENTS_MAX, ClientOptions, ClientTimer, WAITING_MAX, client_id, client_number};
use super::settings::{Durations, LinkConditions};
use crate::raft::{Encoder, MemberChange, REPLICAS_MAX, ReplicaId, ReplicaSet, StateEdit, StateMachineRequest, Timer};

/// Identifies a message that has been sent and has not arrived: (sender, receiver, sequence number on their link,
/// whether it is the second copy of a duplicated message).
pub type FlightName = (ReplicaId, ReplicaId, u32, bool);

/// Identifies a pending event. The documentation of each variant starts with an example of its textual form, which
/// counts nodes and clients from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventName {
    /// `link 2>3 #17`: a message's delivery.
    Delivery {
        from: ReplicaId,
        to: ReplicaId,
        /// The sequence number on the link.
        number: u32,
        /// Whether it is the second delivery of a duplicated message.
        is_copy: bool,
    },
    /// `timer 3 election timeout #4`: a replica's timer fires.
    Timer {
        replica: ReplicaId,
        timer: Timer,
        /// How many times the timer has been armed.
        number: u32,
    },
    /// `task 3 #9`: a task that is queued on a replica's executor. After the task has run, the same name identifies the
    /// end of any slow work that it caused, such as a disk sync.
    Task {
        replica: ReplicaId,
        /// The task's number. A node numbers its tasks from 0, and continues across restarts.
        number: u32,
    },
    /// `client 1 timeout #4`: a client's timer fires.
    Client {
        /// The client's index, from 0.
        client: u8,
        /// Which of the client's timers it is.
        timer: ClientTimer,
        /// How many times the timer has been armed.
        number: u32,
    },
}

/// A network partition, as a group number for each replica and each client. Messages between different groups are
/// dropped. By default all are in group 0, so there is no partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Groups([u8; ENDPOINTS_MAX]);

/// An *endpoint* is a replica or a client. [`Groups`] has a slot for each: first the replicas, then the clients.
const ENDPOINTS_MAX: usize = REPLICAS_MAX as usize + CLIENTS_MAX as usize;

impl Default for Groups {
    fn default() -> Self {
        Self([0; ENDPOINTS_MAX])
    }
}

impl Groups {
    const fn index(id: ReplicaId) -> usize {
        match client_number(id) {
            Some(client) => REPLICAS_MAX as usize + client as usize,
            None => id.index(),
        }
    }

    /// The group of a replica or a client.
    #[must_use]
    #[inline]
    pub fn of(&self, id: ReplicaId) -> u8 {
        self.0.get(Self::index(id)).copied().unwrap_or(0)
    }

    /// Puts a replica or a client into a group.
    pub fn put(&mut self, id: ReplicaId, group: u8) {
        if let Some(slot) = self.0.get_mut(Self::index(id)) {
            *slot = group;
        }
    }

    /// Whether two endpoints are on different sides of the partition.
    #[must_use]
    #[inline]
    pub fn are_apart(&self, one: ReplicaId, other: ReplicaId) -> bool {
        self.of(one) != self.of(other)
    }

    /// The highest group number in use.
    #[must_use]
    pub fn last(&self) -> u8 {
        self.0.iter().copied().max().unwrap_or(0)
    }

    /// The replicas and clients outside group 0, each with its group.
    pub fn apart(&self) -> impl Iterator<Item = (ReplicaId, u8)> {
        let id = |index: usize| {
            let index = u8::try_from(index).unwrap_or(u8::MAX);
            if index < REPLICAS_MAX { ReplicaId(index) } else { client_id(index - REPLICAS_MAX) }
        };
        self.0.iter().enumerate().filter(|(_, group)| **group > 0).map(move |(index, group)| (id(index), *group))
    }

    pub(super) fn encode(&self, out: &mut Encoder) {
        for group in self.0 {
            out.u8(group);
        }
    }
}

/// A user's intervention in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Stops a replica immediately. Its volatile state is lost.
    Crash {
        replica: ReplicaId,
        /// Whether all of the replica's writes survive, as if it had flushed and synced its disk just before the crash.
        keep_unflushed: bool,
    },
    /// Restarts a stopped replica from its disk, or starts the [next reserve node](super::Sim::next_reserve).
    Restart {
        replica: ReplicaId,
        /// Whether the replica starts with an empty disk, which violates Raft's assumptions.
        is_wiped: bool,
    },
    /// Asks a replica to append `count` records (log entries) in its current epoch. Only a leader accepts the request.
    /// The records set `key` to `value`, `value + 1` and so on.
    Append {
        replica: ReplicaId,
        key: u16,
        /// The value of the first record.
        value: u64,
        count: u8,
    },
    /// Asks a leader to step down in its current epoch.
    Resign { replica: ReplicaId },
    /// Asks a leader to start a membership change.
    ChangeMembers {
        /// The leader.
        replica: ReplicaId,
        /// The type of change, such as adding voters.
        change: MemberChange,
        /// The nodes to which the change applies.
        nodes: ReplicaSet,
    },
    /// Requests a leadership transfer.
    Transfer {
        /// The node that receives the request: the leader, or a node that forwards the request to the leader.
        replica: ReplicaId,
        /// The target. With `None`, the leader chooses the most up-to-date voter.
        to: Option<ReplicaId>,
    },
    /// Submits a read, an increment or a session registration directly to a replica. No simulated client is
    /// involved, and the request bypasses the network.
    Ask { replica: ReplicaId, request: StateMachineRequest },
    /// Makes a replica write a snapshot and discard the entries that it covers.
    TakeSnapshot { replica: ReplicaId },
    /// Asks a KRaft leader to upgrade to kraft.version 1, which stores the voter set in the log so that it can change.
    Upgrade { replica: ReplicaId },
    /// Asks a replica to shut down gracefully.
    Shutdown { replica: ReplicaId, timeout_ms: u32 },
    /// Runs a pending event now: a message arrives early, a timer fires early, or slow work ends early. A queued task
    /// runs ahead of the node's other tasks, which stay queued.
    RunNow { event: EventName },
    /// Simulates an executor fault: removes a queued task without running it. The replica is not notified, and the task
    /// is not replaced.
    Cancel {
        replica: ReplicaId,
        /// The task's number.
        number: u32,
    },
    /// Drops an in-flight message. Here and below, `number` is the message's sequence number on the link from `from` to
    /// `to`.
    Drop {
        from: ReplicaId,
        to: ReplicaId,
        number: u32,
        /// Whether the command applies to the duplicate of the message.
        is_copy: bool,
    },
    /// Holds or releases an in-flight message. A held message stays in the network until it is released, and then
    /// arrives after the latency that it had left.
    SetHeld {
        from: ReplicaId,
        to: ReplicaId,
        number: u32,
        /// Whether the command applies to the duplicate of the message.
        is_copy: bool,
        /// Whether it is held from now on.
        is_held: bool,
    },
    /// Delivers an in-flight message a second time, `after_us` after the first delivery.
    Duplicate { from: ReplicaId, to: ReplicaId, number: u32, after_us: u32 },
    /// Delays an in-flight message.
    Delay {
        from: ReplicaId,
        to: ReplicaId,
        number: u32,
        /// Whether the command applies to the duplicate of the message.
        is_copy: bool,
        by_us: u32,
    },
    /// Swaps the arrival times of two in-flight messages.
    Swap { one: FlightName, other: FlightName },
    /// Postpones a replica's or a client's timer. `event` must be the event in which that timer fires.
    PushBack {
        event: EventName,
        /// The delay, measured on the clock of the timer's owner.
        by_us: u32,
    },
    /// Staggers the voters' election timeouts. The earliest timer keeps its deadline, and the others follow in their
    /// current order, `apart_us` apart. If `apart_us` is 0, they all expire together, which splits the vote.
    SpaceTimers { apart_us: u32 },
    /// Pauses a replica: it runs no tasks, and the messages addressed to it wait in the network. Its clock keeps
    /// running.
    Pause { replica: ReplicaId },
    /// Resumes a paused replica, starting with the timers and messages that became due during the pause.
    Resume { replica: ReplicaId },
    /// Changes the rate of a replica's clock.
    SetClock {
        replica: ReplicaId,
        /// Local microseconds per million global ones.
        rate_ppm: u32,
    },
    /// Partitions the network: messages sent between groups are lost from now on. Individually cut links stay cut.
    Partition { groups: Groups },
    /// Removes the partition and restores every cut link.
    Heal,
    /// Adds a client.
    AddClient { options: ClientOptions },
    /// Queues a write at a client, which sends it once its earlier requests have completed.
    ClientRequest {
        /// The client's index, from 0.
        client: u8,
        key: u16,
        value: u64,
    },
    /// Queues a read at a client.
    ClientRead {
        /// The client's index, from 0.
        client: u8,
        key: u16,
    },
    /// Starts or stops a client's periodic writes.
    SetRate {
        /// The client's index, from 0.
        client: u8,
        /// The interval between writes; 0 stops them.
        every_us: u32,
    },
    /// Cuts or restores the link from `from` to `to`, in that direction only. A cut link drops the messages sent on it.
    SetCut {
        from: ReplicaId,
        to: ReplicaId,
        /// Whether it is cut from now on.
        is_cut: bool,
    },
    /// Sets the latency and the fault rates of a link, for messages sent from now on.
    SetLink {
        /// The sender and the receiver; `None` for all links.
        link: Option<(ReplicaId, ReplicaId)>,
        conditions: LinkConditions,
    },
    /// Makes a node's election timer expire `after_us` global microseconds from now.
    ///
    /// Unlike [`PushBack`](Self::PushBack), it needs no [`EventName`] for the timer, so it can be [scheduled](Plan)
    /// before the timer has been armed.
    SetTimeout { replica: ReplicaId, after_us: u32 },
    /// Overwrites a node's role, or a leader's nextIndex and matchIndex, without running the protocol. This sets up a
    /// custom starting state, and is supported only for Raft.
    Edit { replica: ReplicaId, edit: StateEdit },
    /// Gives the entries of the initial logs the values 1, 2, 3 and so on, so that entries with a different term or
    /// offset also have different values. This is part of setting up a custom starting state, and is valid only before
    /// anything else has happened in the run.
    NumberEntries,
    /// Syncs a node's disk, and sets its [sync interval](super::DiskSettings::sync_interval_us) from now on.
    SetSyncInterval { replica: ReplicaId, interval_us: u32 },
    /// Sets how long a node takes to sync its disk, apply an entry and write a snapshot. Operations in progress are
    /// affected too.
    SetDurations { replica: ReplicaId, durations: Durations },
    /// Stalls a node's disk: no sync or snapshot completes for the next `duration_us`. The new stall replaces any
    /// current one, so a duration of 0 ends a stall.
    StallDisk { replica: ReplicaId, duration_us: u32 },
    /// Saves a copy of a node's disk, which replaces its previous backup.
    TakeBackup { replica: ReplicaId },
    /// Replaces a stopped node's disk with its backup, and restarts the node. Without a backup, the node stays down.
    RestartFromBackup { replica: ReplicaId },
    /// Simulates a damaged log: deletes a stopped node's entry at `offset`, the entries that were appended in the same
    /// batch and all later ones, and restarts the node. If its log has no such entry after its latest snapshot, the
    /// node stays down.
    RestartTruncated { replica: ReplicaId, offset: u32 },
    /// Switches to a new random seed, so that the run continues differently from here. Messages in flight get new
    /// arrival times, but running timers keep their deadlines.
    Reseed { seed: u32 },
    /// Runs the node's queued task `number` now, and makes that task end with the fatal error
    /// [`Fault::TaskFailed`](crate::raft::Fault::TaskFailed), which stops the node.
    FailTask { replica: ReplicaId, number: u32 },
}

impl EventName {
    /// A message's sequence number on its link, a task's number on its executor, or how many times a timer has been
    /// armed.
    #[must_use]
    pub const fn number(&self) -> u32 {
        match *self {
            Self::Delivery { number, .. }
            | Self::Timer { number, .. }
            | Self::Task { number, .. }
            | Self::Client { number, .. } => number,
        }
    }

    /// The replica or client at which the event occurs. For a delivery, that is the receiver.
    #[must_use]
    pub const fn place(&self) -> ReplicaId {
        match *self {
            Self::Delivery { to, .. } => to,
            Self::Timer { replica, .. } | Self::Task { replica, .. } => replica,
            Self::Client { client, .. } => client_id(client),
        }
    }
}

impl Command {
    /// Whether the command refers to one particular pending message, timer or task. Such a command is valid only while
    /// that event is pending.
    #[must_use]
    pub const fn names_an_event(&self) -> bool {
        matches!(
            self,
            Self::RunNow { .. }
                | Self::Cancel { .. }
                | Self::Drop { .. }
                | Self::SetHeld { .. }
                | Self::Duplicate { .. }
                | Self::Delay { .. }
                | Self::Swap { .. }
                | Self::PushBack { .. }
        )
    }

    /// Whether the command changes the speed or the contents of a node's disk, or backs it up.
    #[must_use]
    pub const fn concerns_disk(&self) -> bool {
        matches!(
            self,
            Self::SetSyncInterval { .. }
                | Self::SetDurations { .. }
                | Self::StallDisk { .. }
                | Self::TakeBackup { .. }
                | Self::RestartFromBackup { .. }
                | Self::RestartTruncated { .. }
        )
    }

    /// Whether the command injects or repairs a fault. Such a command gets a [`Mark`](super::Mark). Of the commands
    /// that refer to one particular message, timer or task, only [`Drop`](Self::Drop) and
    /// [`FailTask`](Self::FailTask) count.
    #[must_use]
    pub const fn is_fault(&self) -> bool {
        match self {
            Self::Crash { .. }
            | Self::Restart { .. }
            | Self::Shutdown { .. }
            | Self::Pause { .. }
            | Self::Resume { .. }
            | Self::SetClock { .. }
            | Self::Partition { .. }
            | Self::Heal
            | Self::SetCut { .. }
            | Self::SetLink { .. }
            | Self::Drop { .. }
            | Self::SetSyncInterval { .. }
            | Self::SetDurations { .. }
            | Self::StallDisk { .. }
            | Self::RestartFromBackup { .. }
            | Self::RestartTruncated { .. }
            | Self::FailTask { .. } => true,
            Self::Append { .. }
            | Self::Resign { .. }
            | Self::ChangeMembers { .. }
            | Self::Transfer { .. }
            | Self::Ask { .. }
            | Self::TakeSnapshot { .. }
            | Self::Upgrade { .. }
            | Self::RunNow { .. }
            | Self::Cancel { .. }
            | Self::SetHeld { .. }
            | Self::Duplicate { .. }
            | Self::Delay { .. }
            | Self::Swap { .. }
            | Self::PushBack { .. }
            | Self::SpaceTimers { .. }
            | Self::SetTimeout { .. }
            | Self::Edit { .. }
            | Self::NumberEntries
            | Self::AddClient { .. }
            | Self::ClientRequest { .. }
            | Self::ClientRead { .. }
            | Self::SetRate { .. }
            | Self::TakeBackup { .. }
            | Self::Reseed { .. } => false,
        }
    }

    /// Whether the command can be copied to a run of the other protocol (Raft or KRaft), to compare the two. This holds
    /// for appends, for adding clients and making them write, for backups and new seeds, and for the
    /// [faults](Self::is_fault) that do not refer to a particular message or task.
    #[must_use]
    pub const fn suits_any_run(&self) -> bool {
        match self {
            Self::Drop { .. } | Self::FailTask { .. } => false,
            Self::Append { .. }
            | Self::TakeBackup { .. }
            | Self::Reseed { .. }
            | Self::AddClient { .. }
            | Self::ClientRequest { .. }
            | Self::SetRate { .. } => true,
            other => other.is_fault(),
        }
    }

    /// The affected replica or client. A command for a link or a message gives the sender, except that
    /// [`RunNow`](Self::RunNow) gives the receiver. A command for the whole cluster gives replica 0.
    #[must_use]
    pub const fn place(&self) -> ReplicaId {
        match *self {
            Self::Crash { replica, .. }
            | Self::Restart { replica, .. }
            | Self::Append { replica, .. }
            | Self::Resign { replica }
            | Self::ChangeMembers { replica, .. }
            | Self::Transfer { replica, .. }
            | Self::Ask { replica, .. }
            | Self::TakeSnapshot { replica }
            | Self::Upgrade { replica }
            | Self::Shutdown { replica, .. }
            | Self::Cancel { replica, .. }
            | Self::Pause { replica }
            | Self::Resume { replica }
            | Self::SetTimeout { replica, .. }
            | Self::Edit { replica, .. }
            | Self::SetClock { replica, .. }
            | Self::SetSyncInterval { replica, .. }
            | Self::SetDurations { replica, .. }
            | Self::StallDisk { replica, .. }
            | Self::TakeBackup { replica }
            | Self::RestartFromBackup { replica }
            | Self::RestartTruncated { replica, .. }
            | Self::FailTask { replica, .. } => replica,
            Self::RunNow { event } | Self::PushBack { event, .. } => event.place(),
            Self::Drop { from, .. }
            | Self::SetHeld { from, .. }
            | Self::Delay { from, .. }
            | Self::Duplicate { from, .. }
            | Self::SetCut { from, .. }
            | Self::Swap { one: (from, ..), .. }
            | Self::SetLink { link: Some((from, _)), .. } => from,
            Self::ClientRequest { client, .. } | Self::ClientRead { client, .. } | Self::SetRate { client, .. } => {
                client_id(client)
            }
            Self::SetLink { link: None, .. }
            | Self::SpaceTimers { .. }
            | Self::Partition { .. }
            | Self::Heal
            | Self::NumberEntries
            | Self::Reseed { .. }
            | Self::AddClient { .. } => ReplicaId(0),
        }
    }
}

/// A command, with the exact point in a run at which it is executed.
///
/// The time alone is not enough, because several [steps](crate::sim#terms) can happen at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Placed {
    /// The number of steps completed before the command.
    pub step: u64,
    /// If the command interrupts a step, the number of that step's tasks that have run; otherwise 0.
    pub tasks: u32,
    /// The simulated time, in global microseconds.
    pub at_us: u64,
    pub command: Command,
    /// Whether the command came from a [`Plan`], rather than being issued directly by the user.
    pub is_planned: bool,
    /// The [check byte](super::Sim::check_byte), one byte of the run's hash, as it was immediately after the command. A
    /// replay that computes a different byte has diverged. This is `None` until the command has been executed.
    pub check: Option<u8>,
}

impl Placed {
    /// A command that the user issues directly, at `at_us`, after `step` completed steps.
    #[must_use]
    pub const fn manual(step: u64, at_us: u64, command: Command) -> Self {
        Self { step, tasks: 0, at_us, command, is_planned: false, check: None }
    }
}

/// A command that is scheduled for a simulated time. It runs before any event that is due at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// In global microseconds.
    pub at_us: u64,
    pub command: Command,
}

/// Why a command cannot be executed in the current state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommandError {
    #[error("there is no node {0}")]
    NoSuchReplica(ReplicaId),
    #[error("node {0} is down")]
    IsDown(ReplicaId),
    #[error("node {0} is running")]
    IsUp(ReplicaId),
    /// The message is not in flight, the timer is not armed, or the task is not queued.
    #[error("that event is no longer pending")]
    NoSuchEvent,
    /// The command would hold or duplicate a message that [`Command::SetHeld`] is already holding.
    #[error("that message is held")]
    IsHeld,
    #[error("that message is not held")]
    IsNotHeld,
    /// One of the two messages is held or addressed to a paused replica, or they are the same message.
    #[error("only two in-flight messages can be swapped")]
    CannotSwap,
    #[error("node {0} is paused")]
    IsPaused(ReplicaId),
    #[error("node {0} is not paused")]
    IsNotPaused(ReplicaId),
    #[error("there is no such client")]
    NoSuchClient,
    #[error("the limit of {CLIENTS_MAX} clients has been reached")]
    TooManyClients,
    /// The client's request queue is full. The value is the client's number as users see it, counted from 1.
    #[error("client {0} has reached the limit of {WAITING_MAX} queued requests")]
    ClientIsFull(u8),
    /// [`Command::SpaceTimers`] needs at least two voters with a running election timer.
    #[error("fewer than two election timers are running")]
    NothingToSpace,
    /// The protocol is KRaft, for which reads and client sessions are not simulated.
    #[error("reads and client sessions are simulated only for Raft")]
    NotInThisProtocol,
    #[error("there is no partition or blocked link")]
    NothingToHeal,
    #[error("that message has already been duplicated")]
    HasCopy,
    /// The command's time is earlier than the simulation's clock, or later than the next pending event.
    #[error("the clock cannot be set to {at_us} µs: it shows {now_us} µs and the next event is due at {next_us} µs")]
    WrongTime {
        /// The requested time.
        at_us: u64,
        now_us: u64,
        /// When the next event is due.
        next_us: u64,
    },
    /// [`Command::SetTimeout`] was given a node that cannot start an election, such as a leader or a non-voter.
    #[error("node {0} has no running election timer")]
    NoElectionTimer(ReplicaId),
    /// The replica rejected a [`Command::Edit`], or [`Command::NumberEntries`] was not the first step of the run.
    #[error("the edit does not apply to the current state")]
    InvalidEdit,
}
