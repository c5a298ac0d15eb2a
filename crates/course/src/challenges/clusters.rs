//! The clusters with which several lessons and challenges start. Each is a [`Run`] without events, whose settings a
//! `configure` closure can adjust.

use crate::nodes::ids;
use crate::script::{Script, Timeouts, initial_state};
use crate::steps::link_with_latency;
use raftwerk::raft::Rule;
use raftwerk::raft::classic::ClassicSettings;
use raftwerk::raft::kraft::KRaftSettings;
use raftwerk::scenario::Run;

/// A Raft cluster in which no election timeout expires during a challenge.
pub fn raft_with_manual_elections(node_count: u8, configure: impl FnOnce(&mut ClassicSettings)) -> Run {
    raft_with_timeouts(node_count, |raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (60_000, 120_000, 2_000);
        configure(raft);
    })
}

/// A Raft cluster with election timeouts of 1.5 to 3 s.
pub fn raft_with_timeouts(node_count: u8, configure: impl FnOnce(&mut ClassicSettings)) -> Run {
    Script::new(node_count, 1, Timeouts::Natural).configure(configure).session.base().clone()
}

/// Three KRaft controllers and some brokers. Node 1 usually leads after 3 s.
pub fn kraft_with_brokers(broker_count: u8, configure: impl FnOnce(&mut KRaftSettings)) -> Run {
    let mut settings = KRaftSettings::default();
    configure(&mut settings);
    Script::kraft(1, broker_count, settings).session.base().clone()
}

pub fn without_rule(mut cluster: Run, rule: Rule) -> Run {
    cluster.protocol.switch(rule, false);
    cluster
}

/// A cluster with a range of election timeouts and a range of latencies.
pub fn raft_with_timing(node_count: u8, (min_ms, max_ms): (u32, u32), latency_ms: (u32, u32)) -> Run {
    let mut run = raft_with_timeouts(node_count, |raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (min_ms, max_ms, min_ms / 3);
    });
    run.links = link_with_latency(latency_ms.0, latency_ms.1);
    run
}

/// A cluster in which `joining_nodes` are running, but are not members yet.
pub fn raft_with_newcomers(node_count: u8, joining_nodes: &[u8]) -> Run {
    raft_with_manual_elections(node_count, |raft| {
        (raft.rules.no_op, raft.newcomers) = (true, ids(joining_nodes).collect());
    })
}

/// One node for each log, which lists the terms of its entries. All are in `term`, and have committed the first entry.
pub fn raft_with_logs(logs: &[&[u32]], term: u32) -> Run {
    let mut run = raft_with_manual_elections(u8::try_from(logs.len()).expect("a few nodes"), |_| ());
    run.starts = logs.iter().map(|log| initial_state(log, term, 1)).collect();
    run
}

/// Three controllers whose timers do not expire during a challenge.
pub fn kraft_with_manual_elections() -> Run {
    kraft_with_brokers(0, |kraft| (kraft.fetch_timeout_ms, kraft.election_timeout_ms) = (24_000, 30_000))
}

/// Three Raft nodes with election timeouts of 1.5 to 3 s, whose leaders append a no-op entry.
pub fn production_raft(configure: impl FnOnce(&mut ClassicSettings)) -> Run {
    raft_with_timeouts(3, |raft| {
        (raft.heartbeat_ms, raft.rules.no_op) = (750, true);
        configure(raft);
    })
}

/// Like [`production_raft`], with election timeouts between `election_ms` and twice that.
pub fn with_election_and_heartbeat_ms(election_ms: u32, heartbeat_ms: u32) -> Run {
    production_raft(|raft| {
        (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (election_ms, 2 * election_ms, heartbeat_ms);
    })
}
