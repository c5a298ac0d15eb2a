//! Seeds, random settings and random commands.

use raftwerk::hunt::{random_cluster, random_command};
use raftwerk::raft::kraft::Bootstrap;
use raftwerk::raft::{ProtocolSettings, ReplicaId, ReplicaSet};
use raftwerk::scenario::Run;
use raftwerk::sim::{Command, Placed, Sim, Stream, scale};

pub struct Random(Stream);

impl Random {
    pub fn new(seed: u64) -> Self {
        Self(Stream::of_link(seed, ReplicaId(17), ReplicaId(18)))
    }

    pub fn below(&mut self, bound: u32) -> u32 {
        scale(self.0.draw(), bound)
    }

    pub fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        values[self.below(u32::try_from(values.len()).expect("a short list")) as usize]
    }

    /// Any command, including those that the cluster will refuse.
    pub fn command(&mut self, sim: &Sim) -> Command {
        let ids: Vec<ReplicaId> = sim.ids().collect();
        let nodes = (self.pick(&ids), self.pick(&ids), self.pick(&ids));
        let with_tasks = self.below(2) == 0;
        random_command(sim, &mut self.0, nodes, with_tasks)
    }

    /// The settings of a hunt, with those varied as well that a hunt leaves at their defaults. All safety rules are on.
    pub fn cluster(&mut self, seed: u64) -> Run {
        let mut run = random_cluster(seed);
        let subsets = 1 << run.replicas;
        let non_voters = ReplicaSet(self.below(subsets) & self.below(subsets) & !1);
        run.client.poll_state_max_age_ms = self.pick(&[0, 0, 10]);
        match &mut run.protocol {
            ProtocolSettings::KRaft(kraft) => {
                kraft.bootstrap = if self.below(8) == 0 { Bootstrap::Nobody } else { Bootstrap::Voters };
                kraft.observers = non_voters;
                kraft.observers_flush = self.below(3) > 0;
                kraft.moved = ReplicaSet(self.below(subsets) & self.below(subsets));
                kraft.election_timeout_ms = self.pick(&[700, 1_000]);
                kraft.election_backoff_max_ms = self.pick(&[100, 1_000]);
                kraft.fetch_timeout_ms = self.pick(&[1_500, 2_000]);
                kraft.fetch_max_wait_ms = self.pick(&[200, 500]);
                kraft.request_timeout_ms = self.pick(&[1_000, 2_000]);
                kraft.retry_backoff_ms = self.pick(&[20, 200]);
                kraft.linger_ms = self.pick(&[0, 25]);
            }
            ProtocolSettings::Classic(raft) => {
                raft.newcomers = non_voters;
                raft.election_min_ms = self.pick(&[700, 1_000]);
                raft.election_max_ms = self.pick(&[1_500, 2_000]);
                raft.heartbeat_ms = self.pick(&[150, 250]);
                raft.catch_up_rounds = self.pick(&[1, 10]);
            }
        }
        run
    }
}

/// Runs a command now; false if the cluster refuses it.
pub fn try_apply(sim: &mut Sim, command: Command) -> bool {
    sim.perform(Placed::manual(sim.steps(), sim.now_us(), command)).is_ok()
}
