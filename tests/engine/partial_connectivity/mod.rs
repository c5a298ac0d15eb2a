//! Clusters in which only some pairs of nodes can communicate, for both protocols.

mod classic;
mod kraft;

use raftwerk::raft::{ReplicaId, Status};
use raftwerk::session::Session;
use raftwerk::sim::{Command, LinkConditions};

const SECOND_US: u64 = 1_000_000;
const LINKS: LinkConditions =
    LinkConditions { latency_min_us: 5_000, latency_max_us: 20_000, loss_ppm: 0, duplicate_ppm: 0, reorder_ppm: 0 };

fn cut(session: &mut Session, from: u8, to: u8, is_cut: bool) {
    let command = Command::SetCut { from: ReplicaId(from - 1), to: ReplicaId(to - 1), is_cut };
    session.act(command).expect("a link can be cut at any time");
}

/// Cuts every link but these.
fn only(session: &mut Session, kept: &[(u8, u8)]) {
    let count = session.sim().replicas();
    for from in 1..=count {
        for to in 1..=count {
            if from != to && !kept.contains(&(from, to)) && !kept.contains(&(to, from)) {
                cut(session, from, to, true);
            }
        }
    }
}

fn pass(session: &mut Session, us: u64) {
    let until_us = session.sim().now_us() + us;
    while session.next_due_us() <= until_us && session.step() {}
    assert!(session.sim().violations().is_empty(), "{:?}", session.sim().violations());
}

fn at(session: &Session, shown: u8) -> Status {
    session.sim().status(ReplicaId(shown - 1)).expect("it is there")
}

/// Who has become leader over a while, in order.
fn leaders(session: &mut Session, us: u64) -> Vec<(u8, u32)> {
    let until_us = session.sim().now_us() + us;
    let mut leaders = Vec::new();
    while session.next_due_us() <= until_us && session.step() {
        if let Some((leader, epoch)) = session.leader()
            && leaders.last() != Some(&(leader.0 + 1, epoch))
        {
            leaders.push((leader.0 + 1, epoch));
        }
    }
    assert!(session.sim().violations().is_empty(), "{:?}", session.sim().violations());
    leaders
}

/// The set-up of a case as a scenario, from its start.
fn check_scenario(name: &str, title: &str, session: &Session) {
    let mut run = session.run().rewound();
    run.title = title.into();
    raftwerk_course::files::check(format!("scenarios/{name}"), &(run.to_json() + "\n"));
}
