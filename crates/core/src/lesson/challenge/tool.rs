//! The kinds of action that a [challenge](super) can allow the student to use. Any other action fails the attempt.

use crate::raft::StateMachineRequest;
use crate::sim::{Command, EventName};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tool {
    Crash,
    Restart,
    /// Restart with an empty disk.
    Wipe,
    /// Fire a timer or run a task early.
    Timeout,
    /// Partition or heal the network.
    Partition,
    Write,
    Read,
    /// Deliver, hold, drop, delay or duplicate a message.
    Messages,
    /// Transfer the leadership.
    Transfer,
    /// Change the membership.
    Voters,
    Snapshot,
    Shutdown,
    /// Resume a paused node.
    Resume,
    /// Change the speed of a node's clock.
    Clock,
    /// Change how long a node takes to sync, to apply an entry or to write a snapshot.
    Durations,
    /// Change how often a node's disk syncs.
    SyncInterval,
    /// Take a backup of a node's disk.
    Backup,
}

impl Tool {
    /// The kind to which an action belongs. `None` for an action that no challenge allows.
    #[must_use]
    pub const fn of(command: Command) -> Option<Self> {
        Some(match command {
            Command::SetDurations { .. } => Self::Durations,
            Command::SetSyncInterval { .. } => Self::SyncInterval,
            Command::TakeBackup { .. } => Self::Backup,
            Command::Crash { .. } => Self::Crash,
            Command::Restart { is_wiped: false, .. } => Self::Restart,
            Command::Restart { is_wiped: true, .. } => Self::Wipe,
            Command::RunNow { event: EventName::Timer { .. } | EventName::Task { .. } }
            | Command::SetTimeout { .. } => Self::Timeout,
            Command::Partition { .. } | Command::Heal => Self::Partition,
            Command::Append { .. } | Command::ClientRequest { .. } | Command::SetRate { .. } => Self::Write,
            Command::ClientRead { .. } | Command::Ask { request: StateMachineRequest::Read { .. }, .. } => Self::Read,
            Command::RunNow { event: EventName::Delivery { .. } }
            | Command::Drop { .. }
            | Command::SetHeld { .. }
            | Command::Duplicate { .. }
            | Command::Delay { .. } => Self::Messages,
            Command::Transfer { .. } => Self::Transfer,
            Command::ChangeMembers { .. } => Self::Voters,
            Command::TakeSnapshot { .. } => Self::Snapshot,
            Command::Shutdown { .. } => Self::Shutdown,
            Command::Resume { .. } => Self::Resume,
            Command::SetClock { .. } => Self::Clock,
            _ => return None,
        })
    }
}
