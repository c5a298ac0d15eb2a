//! Runs in which work takes time, or disks lose data.

#![allow(dead_code, reason = "each test crate uses some of these functions")]

use crate::unsynced::{commit, crash, elected, wait};
use raftwerk::hunt::{random_cluster, random_command};
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, LinkConditions, Sim, Stream, SyncMode, scale};

pub const MODES: [SyncMode; 2] = [SyncMode::Blocking, SyncMode::Background];

pub const fn syncing(sync_us: u32, mode: SyncMode) -> Durations {
    Durations::new(sync_us, 0, 0, mode)
}

pub const fn set_durations(node: u8, durations: Durations) -> Command {
    Command::SetDurations { replica: ReplicaId(node), durations }
}

pub const fn stall(node: u8, duration_us: u32) -> Command {
    Command::StallDisk { replica: ReplicaId(node), duration_us }
}

pub const fn write(node: u8, value: u64) -> Command {
    Command::Append { replica: ReplicaId(node), key: 0, value, count: 1 }
}

/// Timeouts and options as in production: heartbeats every 100 ms, elections after 1 to 2 s, PreVote and CheckQuorum.
pub fn production(family: Family, replicas: u8, seed: u64, latency_us: u32) -> Run {
    let mut run = Run::new(ProtocolSettings::of(family), replicas, seed);
    run.links = LinkConditions { latency_min_us: latency_us, latency_max_us: latency_us, ..LinkConditions::default() };
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        (raft.heartbeat_ms, raft.election_min_ms, raft.election_max_ms) = (100, 1_000, 2_000);
        (raft.rules.pre_vote, raft.rules.check_quorum, raft.rules.no_op) = (true, true, true);
    }
    run
}

/// An idle cluster whose first node is the leader.
pub fn settled(run: Run) -> Session {
    let mut session = Session::from_run(run).unwrap();
    assert!(session.sim().leader().is_some() || session.elect(ReplicaId(0)));
    wait(&mut session, 2_000_000);
    session
}

/// A run with each disk action, which ends during a sync.
pub fn with_every_disk_action(family: Family) -> Session {
    let mut run = elected(family, 0).run().under(family);
    run.plans.clear();
    run.extensions.disk.durations = Durations::new(3_000, 500, 20_000, SyncMode::Background);
    let mut session = settled(run);
    session.act(Command::TakeBackup { replica: ReplicaId(1) }).unwrap();
    commit(&mut session, 2);
    session.act_all(&[crash(1), Command::RestartFromBackup { replica: ReplicaId(1) }]).unwrap();
    wait(&mut session, 2_000_000);
    session.act_all(&[crash(2), Command::RestartTruncated { replica: ReplicaId(2), offset: 1 }]).unwrap();
    wait(&mut session, 2_000_000);
    session.act_all(&[set_durations(0, syncing(40_000, SyncMode::Blocking)), stall(1, 900_000), write(0, 9)]).unwrap();
    wait(&mut session, 400_000);
    session
}

/// Draws durations, stalls, crashes and all other faults that Raft tolerates.
pub struct Faults(Stream);

impl Faults {
    pub fn new(seed: u64) -> Self {
        Self(Stream::of_link(seed, ReplicaId(22), ReplicaId(24)))
    }

    pub fn below(&mut self, bound: u32) -> u32 {
        scale(self.0.draw(), bound)
    }

    pub fn node(&mut self, sim: &Sim) -> ReplicaId {
        ReplicaId(self.below(sim.replicas().into()).try_into().unwrap())
    }

    fn duration_us(&mut self) -> u32 {
        let bound = [0, 0, 2_000, 50_000, 50_000, 400_000, 400_000, 3_000_000][self.below(8) as usize];
        self.below(bound)
    }

    pub fn durations(&mut self) -> Durations {
        let (sync_us, apply_us, snapshot_us) = (self.duration_us(), self.duration_us() / 20, self.duration_us());
        Durations::new(sync_us, apply_us, snapshot_us, MODES[self.below(2) as usize])
    }

    /// Even seeds run KRaft.
    pub fn cluster(&mut self, seed: u64) -> Run {
        let mut run = random_cluster(seed);
        if let ProtocolSettings::Classic(raft) = &mut run.protocol {
            raft.options.set_pipelining(self.below(2) == 0);
        }
        if self.below(3) > 0 {
            let Durations { sync_us, apply_us, snapshot_us, sync_mode, .. } = self.durations();
            run.extensions.disk.durations = Durations::new(sync_us / 8, apply_us, snapshot_us, sync_mode);
        }
        run
    }

    /// The actions before the next step; usually none.
    pub fn actions(&mut self, sim: &Sim) -> Vec<Command> {
        let (replica, from, to) = (self.node(sim), self.node(sim), self.node(sim));
        let bounce = |node: ReplicaId| vec![crash(node.0), Command::Restart { replica: node, is_wiped: false }];
        match self.below(120) {
            0 | 1 => vec![Command::SetDurations { replica, durations: self.durations() }],
            2 => vec![stall(replica.0, 2 * self.duration_us())],
            3 => bounce(replica),
            // A crash is most dangerous during a sync.
            4..=6 => sim.first_unsynced(replica, sim.now_us()).map(|_| bounce(replica)).unwrap_or_default(),
            7 if self.below(4) == 0 => sim.ids().flat_map(bounce).collect(),
            8..=15 => vec![write(sim.leader().map_or(replica, |(leader, _)| leader).0, sim.steps())],
            16..=23 => match random_command(sim, &mut self.0, (replica, from, to), true) {
                // Leases assume that clocks and timers are right.
                Command::SetClock { .. } | Command::RunNow { .. } | Command::SpaceTimers { .. }
                    if sim.settings().protocol.has_leases() =>
                {
                    Vec::new()
                }
                command => vec![command],
            },
            _ => Vec::new(),
        }
    }
}
