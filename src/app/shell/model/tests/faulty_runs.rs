//! Runs with writes, partitions and crashes.

use super::tab::Random;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Groups};

/// A random run has at most this many rounds. Each writes its own number to x.
pub const ROUNDS: u64 = 4;

/// Five nodes that have elected a leader.
pub fn settled_run(family: Family, seed: u64) -> Session {
    let mut run = Run::of(family).at_start(seed);
    run.replicas = 5;
    let mut session = Session::from_run(run).unwrap();
    session.seek(200);
    session
}

/// Separates a node and its neighbour from the other three.
pub fn minority_with(node: ReplicaId) -> Command {
    let mut groups = Groups::default();
    groups.put(node, 1);
    groups.put(ReplicaId((node.0 + 1) % 5), 1);
    Command::Partition { groups }
}

pub fn faulty_run(seed: u64) -> Session {
    let random = &mut Random::new(seed);
    let mut session = settled_run(random.pick(&Family::ALL), seed);
    for value in 0..random.pick(&[1, 2, 3, ROUNDS]) {
        session.seek(session.position() + random.pick(&[10, 150, 150]));
        let other = ReplicaId(random.pick(&[0, 1, 2, 3, 4]));
        let leader = session.leader().map_or(other, |(leader, _)| leader);
        let crash = Command::Crash { replica: random.pick(&[leader, other]), keep_unflushed: false };
        // Some are impossible at this moment.
        _ = session.act(random.pick(&[minority_with(leader), minority_with(leader), crash, Command::Heal]));
        _ = session.act(Command::Append { replica: leader, key: 0, value, count: 1 });
    }
    session.seek(session.position() + random.pick(&[0, 3, 30]));
    session
}
