//! Actions on a cluster as data, in which a challenge lists its setup and its solution. [`Step::actions`] translates
//! each into commands of the simulator.
//!
//! Nodes count from 1, and the first field of a step is usually its node. All writes and reads use the key x.

use crate::nodes::{id, ids};
use raftwerk::raft::{MemberChange, ReplicaSet};
use raftwerk::sim::{ClientOptions, Command, Durations, Groups, LinkConditions, Sim, SyncMode, Writes};

#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// In milliseconds, like all times here.
    WaitMs(u64),
    ForceTimeout(u8),
    Crash(u8),
    Restart(u8),
    /// Restarts a node with an empty disk.
    RestartWiped(u8),
    ShutDown(u8),
    Pause(u8),
    Resume(u8),
    /// Appends a value for x at a node.
    Write(u8, u64),
    /// Splits the network into these groups of nodes.
    Partition(&'static [&'static [u8]]),
    Heal,
    /// Blocks the link between two nodes in both directions.
    Block(u8, u8),
    /// Sets the latency from one node to another.
    SetLatency(u8, u8, u32),
    /// This step and the next three act on the oldest message from the first node to the second.
    DropMessage(u8, u8),
    Hold(u8, u8),
    Release(u8, u8),
    Duplicate(u8, u8),
    /// Transfers leadership from the first node to the second.
    Transfer(u8, u8),
    /// Asks a leader to change the membership.
    ChangeMembers(u8, MemberChange, &'static [u8]),
    TakeSnapshot(u8),
    /// Sets a node's clock rate, in percent.
    SetClockRate(u8, u32),
    /// Adds a client with this request timeout.
    AddClient(Writes, u32),
    /// The first client writes this value.
    ClientWrite(u64),
    ClientRead,
    /// The client writes at this interval.
    WriteEveryMs(u32),
    /// Sets how long a node's disk takes to sync.
    SetSyncTime(u8, u32, SyncMode),
    /// Sets how often a node's disk syncs. With 0, it syncs before the node acknowledges.
    SetSyncInterval(u8, u32),
    TakeBackup(u8),
    RestoreBackup(u8),
}

impl Step {
    /// The simulator's actions for this step. Waiting has none, and is left to the caller.
    pub fn actions(self, sim: &Sim) -> Vec<Command> {
        let oldest_message = |from, to| {
            let flights = sim.flights().filter(|(key, _)| (key.from, key.to) == (id(from), id(to)));
            (id(from), id(to), flights.map(|(key, _)| key.number).min().expect("a message in flight"))
        };
        let command = match self {
            Self::WaitMs(_) => return Vec::new(),
            Self::ForceTimeout(node) => Command::SetTimeout { replica: id(node), after_us: 0 },
            Self::Crash(node) => Command::Crash { replica: id(node), keep_unflushed: false },
            Self::Restart(node) => Command::Restart { replica: id(node), is_wiped: false },
            Self::RestartWiped(node) => Command::Restart { replica: id(node), is_wiped: true },
            Self::ShutDown(node) => Command::Shutdown { replica: id(node), timeout_ms: 5_000 },
            Self::Pause(node) => Command::Pause { replica: id(node) },
            Self::Resume(node) => Command::Resume { replica: id(node) },
            Self::Write(node, value) => Command::Append { replica: id(node), key: 0, value, count: 1 },
            Self::Partition(sides) => {
                let mut groups = Groups::default();
                (0..)
                    .zip(sides)
                    .for_each(|(side_number, side)| ids(side).for_each(|node| groups.put(node, side_number)));
                Command::Partition { groups }
            }
            Self::Heal => Command::Heal,
            Self::Block(first_node, second_node) => {
                let block = |(from, to)| Command::SetCut { from: id(from), to: id(to), is_cut: true };
                return [(first_node, second_node), (second_node, first_node)].map(block).into();
            }
            Self::SetLatency(from, to, ms) => {
                Command::SetLink { link: Some((id(from), id(to))), conditions: link_with_latency(ms, ms) }
            }
            Self::DropMessage(from, to) => {
                let (from, to, number) = oldest_message(from, to);
                Command::Drop { from, to, number, is_copy: false }
            }
            Self::Hold(from, to) | Self::Release(from, to) => {
                let is_held = matches!(self, Self::Hold(..));
                let (from, to, number) = oldest_message(from, to);
                Command::SetHeld { from, to, number, is_copy: false, is_held }
            }
            Self::Duplicate(from, to) => {
                let (from, to, number) = oldest_message(from, to);
                Command::Duplicate { from, to, number, after_us: 20_000 }
            }
            Self::Transfer(from, to) => Command::Transfer { replica: id(from), to: Some(id(to)) },
            Self::ChangeMembers(node, change, nodes) => {
                Command::ChangeMembers { replica: id(node), change, nodes: ids(nodes).collect::<ReplicaSet>() }
            }
            Self::TakeSnapshot(node) => Command::TakeSnapshot { replica: id(node) },
            Self::SetClockRate(node, percent) => Command::SetClock { replica: id(node), rate_ppm: percent * 10_000 },
            Self::AddClient(writes, timeout_ms) => {
                Command::AddClient { options: ClientOptions { writes, timeout_ms, ..ClientOptions::default() } }
            }
            Self::ClientWrite(value) => Command::ClientRequest { client: 0, key: 0, value },
            Self::ClientRead => Command::ClientRead { client: 0, key: 0 },
            Self::WriteEveryMs(ms) => Command::SetRate { client: 0, every_us: ms * 1_000 },
            Self::SetSyncTime(node, ms, mode) => {
                // Applying an entry and taking a snapshot take no time.
                let durations = Durations::new(ms * 1_000, 0, 0, mode);
                return vec![Command::SetDurations { replica: id(node), durations }];
            }
            Self::SetSyncInterval(node, ms) => {
                return vec![Command::SetSyncInterval { replica: id(node), interval_us: ms * 1_000 }];
            }
            Self::TakeBackup(node) => return vec![Command::TakeBackup { replica: id(node) }],
            Self::RestoreBackup(node) => return vec![Command::RestartFromBackup { replica: id(node) }],
        };
        vec![command]
    }
}

pub fn link_with_latency(min_ms: u32, max_ms: u32) -> LinkConditions {
    LinkConditions { latency_min_us: min_ms * 1_000, latency_max_us: max_ms * 1_000, ..LinkConditions::default() }
}
