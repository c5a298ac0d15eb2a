//! [`Action`], the type of everything that a user can do to a simulated cluster.
//!
//! Most actions are [`Command`]s. That enum is public and exhaustive, so a new variant would break its users. Actions
//! added after version 1.2 are therefore variants of [`Action`]. [`Placed`] records when an action was performed, and
//! [`Plan`] schedules one.

use super::command::{Command, Placed, Plan};
use super::settings::Durations;
use crate::raft::ReplicaId;

/// A user's intervention in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action {
    /// One of the basic commands, such as crashing a node or dropping a message.
    Command(Command),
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
    /// [`Fault::ExecutorFull`](crate::raft::Fault::ExecutorFull), which stops the node.
    FailTask { replica: ReplicaId, number: u32 },
}

impl From<Command> for Action {
    fn from(command: Command) -> Self {
        Self::Command(command)
    }
}

impl Action {
    /// The wrapped [`Command`]; `None` for any other action.
    #[must_use]
    pub const fn as_command(&self) -> Option<Command> {
        match *self {
            Self::Command(command) => Some(command),
            _ => None,
        }
    }

    /// The affected node; see [`Command::place`].
    #[must_use]
    pub const fn place(&self) -> ReplicaId {
        match *self {
            Self::Command(command) => command.place(),
            Self::SetSyncInterval { replica, .. }
            | Self::SetDurations { replica, .. }
            | Self::StallDisk { replica, .. }
            | Self::TakeBackup { replica }
            | Self::RestartFromBackup { replica }
            | Self::RestartTruncated { replica, .. }
            | Self::FailTask { replica, .. } => replica,
            Self::Reseed { .. } => ReplicaId(0),
        }
    }

    /// Whether the action injects or repairs a fault. Such an action gets a [`Mark`](super::Mark).
    #[must_use]
    pub const fn is_fault(&self) -> bool {
        match self {
            Self::Command(command) => command.is_fault(),
            Self::TakeBackup { .. } | Self::Reseed { .. } => false,
            Self::SetSyncInterval { .. }
            | Self::SetDurations { .. }
            | Self::StallDisk { .. }
            | Self::RestartFromBackup { .. }
            | Self::RestartTruncated { .. }
            | Self::FailTask { .. } => true,
        }
    }

    /// Whether the action can be copied to a run of the other protocol (Raft or KRaft), to compare the two. See
    /// [`Command::suits_any_run`].
    #[must_use]
    pub const fn suits_any_run(&self) -> bool {
        match self {
            Self::Command(command) => command.suits_any_run(),
            Self::FailTask { .. } => false,
            Self::SetSyncInterval { .. }
            | Self::SetDurations { .. }
            | Self::StallDisk { .. }
            | Self::TakeBackup { .. }
            | Self::Reseed { .. }
            | Self::RestartFromBackup { .. }
            | Self::RestartTruncated { .. } => true,
        }
    }
}

impl From<Placed> for Placed<Action> {
    fn from(Placed { step, tasks, at_us, command, is_planned, check }: Placed) -> Self {
        Self { step, tasks, at_us, command: command.into(), is_planned, check }
    }
}

impl Placed<Action> {
    /// An action that the user performs directly, at `at_us`, after `step` completed steps.
    #[must_use]
    pub const fn manual(step: u64, at_us: u64, action: Action) -> Self {
        Self { step, tasks: 0, at_us, command: action, is_planned: false, check: None }
    }

    /// See [`Action::as_command`].
    #[must_use]
    pub fn as_command(&self) -> Option<Placed> {
        let Self { step, tasks, at_us, command: action, is_planned, check } = *self;
        Some(Placed { step, tasks, at_us, command: action.as_command()?, is_planned, check })
    }
}

impl From<Plan> for Plan<Action> {
    fn from(Plan { at_us, command }: Plan) -> Self {
        Self { at_us, command: command.into() }
    }
}

impl Plan<Action> {
    /// See [`Action::as_command`].
    #[must_use]
    pub fn as_command(&self) -> Option<Plan> {
        Some(Plan { at_us: self.at_us, command: self.command.as_command()? })
    }
}
