//! The possible causes of something that happened in a run.
//!
//! A [`Factor`] is a fault (a crash), an operator's request (a leadership transfer) or an unusual setting (a slow
//! disk). It consists of one or more commands, its [parts](Part). The main suspects are the factors that match a
//! [`Clue`]. Each suspect is tested by replaying the run without it.

use crate::moves::is_forced_timeout;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::scenario::Run;
use crate::sim::{Command, EventName, Groups, PPM};
use serde::Serialize;
use std::ops::Range;

/// The kind of a [`Factor`]. The order matters: kinds that stay in force until they are ended come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FactorKind {
    Crash,
    Shutdown,
    Pause,
    Partition,
    BlockedLinks,
    HeldMessage,
    MessageLoss,
    Latency,
    Clock,
    SyncTime,
    ApplyTime,
    SnapshotTime,
    DiskStall,
    SyncInterval,
    // The remaining kinds happen in an instant.
    DataLoss,
    DroppedMessages,
    DelayedMessage,
    CancelledTask,
    ForcedTimeout,
    ChangedTimer,
    Transfer,
    Resignation,
    MembershipChange,
}

impl FactorKind {
    /// Whether it stays in force, like a partition, instead of happening in an instant.
    pub(super) const fn is_lasting(self) -> bool {
        (self as u8) < Self::DataLoss as u8
    }

    /// Whether it stops all messages of a node or a link.
    pub(super) const fn disconnects(self) -> bool {
        matches!(self, Self::Crash | Self::Shutdown | Self::Pause | Self::Partition | Self::BlockedLinks)
    }

    pub(super) const fn is_request(self) -> bool {
        matches!(self, Self::Transfer | Self::Resignation | Self::MembershipChange)
    }

    /// Whether a command changes the timing so little that it could at most decide a close race: a clock that is off by
    /// less than 10%, or a sync that takes less than 2% of a [high latency](high_latency_us). Clocks always matter with
    /// leases, which depend on their precision.
    pub(super) fn is_negligible(self, run: &Run, command: Command) -> bool {
        match (self, command) {
            (_, Command::SetClock { rate_ppm, .. }) => rate_ppm.abs_diff(PPM) < PPM / 10 && !run.protocol.has_leases(),
            (Self::SyncTime, Command::SetDurations { durations, .. }) => durations.sync_us < high_latency_us(run) / 50,
            _ => false,
        }
    }

    /// Whether simultaneous commands of this kind form one factor, such as blocking several network links at once.
    pub(super) const fn is_collective(self) -> bool {
        use FactorKind::{ApplyTime, BlockedLinks, Latency, MessageLoss, SnapshotTime, SyncInterval, SyncTime};
        matches!(self, BlockedLinks | MessageLoss | Latency | SyncTime | ApplyTime | SnapshotTime | SyncInterval)
    }
}

/// One command of a factor. An initial setting is the equivalent command at position 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub command: Command,
    /// The run's position (its number of steps) right after the command.
    pub step: u64,
    /// The first position at which it is no longer active. `u64::MAX` if it never ends.
    pub(super) end_step: u64,
    /// The position of an earlier fault that this one overwrote, as a second partition replaces the first.
    pub(super) replaced_step: Option<u64>,
}

impl Part {
    /// Whether it is active at some time between two positions, both inclusive.
    pub(super) const fn is_active_during(&self, steps: &Range<u64>) -> bool {
        self.step <= steps.end && self.end_step > steps.start
    }

    /// Whether it disturbs one of two nodes, or the link between them.
    pub(super) fn affects(&self, [first_node, second_node]: [ReplicaId; 2]) -> bool {
        match (self.command, self.network_link()) {
            (Command::Partition { groups }, _) => groups.are_apart(first_node, second_node),
            (_, Some(link)) => link == (first_node, second_node) || link == (second_node, first_node),
            _ => node_of(self.command).is_none_or(|id| id == first_node || id == second_node),
        }
    }

    /// The sender and the receiver, if the command concerns one network link.
    #[must_use]
    pub fn network_link(&self) -> Option<(ReplicaId, ReplicaId)> {
        match self.command {
            Command::SetLink { link, .. } => link,
            Command::SetCut { from, to, .. }
            | Command::Drop { from, to, .. }
            | Command::Delay { from, to, .. }
            | Command::SetHeld { from, to, .. } => Some((from, to)),
            _ => None,
        }
    }
}

/// A fault, request or unusual setting that may be a cause. A replay omits it as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Factor {
    pub kind: FactorKind,
    /// Never empty.
    pub parts: Vec<Part>,
}

impl Factor {
    /// The position after its first command.
    #[must_use]
    pub fn step(&self) -> u64 {
        self.parts[0].step
    }

    #[must_use]
    pub fn nodes(&self) -> ReplicaSet {
        let nodes = self.parts.iter().filter_map(|part| node_of(part.command));
        // Higher ids belong to clients.
        nodes.filter(|id| id.0 < crate::raft::REPLICAS_MAX).collect()
    }

    pub(super) fn is_active_during(&self, steps: &Range<u64>) -> bool {
        self.parts.iter().any(|part| part.is_active_during(steps))
    }

    pub(super) fn is_negligible(&self, run: &Run) -> bool {
        self.kind.is_negligible(run, self.parts[0].command)
    }

    /// The position of an earlier fault that this factor overwrote, unless that fault is among `omitted_factors`. A
    /// replay without this factor does not restore the earlier fault.
    pub fn replaced_step(&self, omitted_factors: &[Self]) -> Option<u64> {
        let omitted_parts = || {
            omitted_factors
                .iter()
                .chain([self])
                .filter(|factor| factor.kind == self.kind)
                .flat_map(|factor| &factor.parts)
        };
        self.parts
            .iter()
            .filter_map(|part| part.replaced_step)
            .find(|&step| omitted_parts().all(|part| part.step != step))
    }

    /// Whether it takes effect at random, which is true of message loss below 100%.
    pub(super) fn is_random(&self) -> bool {
        self.kind == FactorKind::MessageLoss
            && matches!(self.parts[0].command, Command::SetLink { conditions, .. }
                if conditions.loss_ppm < PPM)
    }

    /// Whether it has the kind, the nodes and the time that the clue asks for.
    pub(super) fn explains(&self, clue: &Clue) -> bool {
        clue.kinds.contains(&self.kind)
            && self
                .parts
                .iter()
                .any(|part| part.is_active_during(&clue.steps) && clue.nodes.is_none_or(|nodes| part.affects(nodes)))
    }
}

/// Describes the factors that would explain an event. For example, lost heartbeats point to message loss between the
/// leader and that follower, during the steps before its timeout.
#[derive(Clone, Debug)]
pub(super) struct Clue {
    pub kinds: &'static [FactorKind],
    /// The endpoints of a link, or one node twice. `None` matches any nodes.
    pub nodes: Option<[ReplicaId; 2]>,
    pub steps: Range<u64>,
}

/// The node of a command, unless it concerns the whole cluster.
pub(super) const fn node_of(command: Command) -> Option<ReplicaId> {
    use Command::{AddClient, Heal, NumberEntries, Partition, SetLink, SpaceTimers};
    match command {
        Command::Reseed { .. }
        | Partition { .. }
        | Heal
        | SetLink { link: None, .. }
        | SpaceTimers { .. }
        | NumberEntries
        | AddClient { .. } => None,
        _ => Some(command.place()),
    }
}

/// The one-way latency above which a link counts as slow: a quarter of the shortest timeout, so that a round trip takes
/// half of it.
pub(super) fn high_latency_us(run: &Run) -> u32 {
    run.protocol.timing().shortest_timeout_ms.saturating_mul(1_000 / 4)
}

/// The kinds of the factors that a command introduces. Empty for a harmless command, such as a write.
pub(super) fn factor_kinds(run: &Run, command: Command) -> Vec<FactorKind> {
    let applicable_kinds = |candidates: &[(FactorKind, bool)]| {
        candidates.iter().filter_map(|&(kind, applies)| applies.then_some(kind)).collect()
    };
    vec![match command {
        Command::SetDurations { durations, .. } => {
            let (has_sync_time, has_apply_time, has_snapshot_time) =
                (durations.sync_us > 0, durations.apply_us > 0, durations.snapshot_us > 0);
            return applicable_kinds(&[
                (FactorKind::SyncTime, has_sync_time),
                (FactorKind::ApplyTime, has_apply_time),
                (FactorKind::SnapshotTime, has_snapshot_time),
            ]);
        }
        Command::StallDisk { duration_us: 1.., .. } => FactorKind::DiskStall,
        Command::SetSyncInterval { interval_us: 1.., .. } => FactorKind::SyncInterval,
        Command::RestartFromBackup { .. } | Command::RestartTruncated { .. } => FactorKind::DataLoss,
        Command::FailTask { .. } => FactorKind::Crash,
        Command::SetLink { conditions, .. } => {
            let is_slow = conditions.latency_max_us > high_latency_us(run);
            return applicable_kinds(&[
                (FactorKind::MessageLoss, conditions.loss_ppm > 0),
                (FactorKind::Latency, is_slow),
            ]);
        }
        Command::Crash { .. } => FactorKind::Crash,
        Command::Shutdown { .. } => FactorKind::Shutdown,
        Command::Pause { .. } => FactorKind::Pause,
        Command::Partition { groups } if groups != Groups::default() => FactorKind::Partition,
        Command::SetCut { is_cut: true, .. } => FactorKind::BlockedLinks,
        Command::SetHeld { is_held: true, .. } => FactorKind::HeldMessage,
        Command::SetClock { rate_ppm, .. } if rate_ppm != PPM => FactorKind::Clock,
        Command::Restart { is_wiped: true, .. } => FactorKind::DataLoss,
        Command::Drop { .. } => FactorKind::DroppedMessages,
        Command::Delay { .. } => FactorKind::DelayedMessage,
        Command::Cancel { .. } => FactorKind::CancelledTask,
        _ if is_forced_timeout(command) => FactorKind::ForcedTimeout,
        Command::RunNow { event: EventName::Timer { .. } }
        | Command::PushBack { event: EventName::Timer { .. }, .. }
        | Command::SetTimeout { .. }
        | Command::SpaceTimers { .. } => FactorKind::ChangedTimer,
        Command::Transfer { .. } => FactorKind::Transfer,
        Command::Resign { .. } => FactorKind::Resignation,
        Command::ChangeMembers { .. } => FactorKind::MembershipChange,
        _ => return Vec::new(),
    }]
}
