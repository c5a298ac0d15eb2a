//! *Why?* names the fault behind an open request, and without that fault the request ends.

use super::text;
use crate::audit::staging::{Lecture, Pace, with_spare_node};
use crate::properties::script::Script;
use crate::seeds::seeds;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::causes;
use raftwerk::internal::requests::open_requests;
use raftwerk::raft::{Family, MemberChange, ReplicaId, ReplicaSet, StateMachineRequest};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;

const LEADER: ReplicaId = ReplicaId(0);

/// Each kind of request that a protocol has, with the nodes that it cannot do without. Nodes 1 to 3 are the voters.
fn requests(family: Family) -> Vec<(Command, Topic, &'static [u8])> {
    let change = |how, node: u8| Command::ChangeMembers {
        replica: LEADER,
        change: how,
        nodes: ReplicaSet::only(ReplicaId(node - 1)),
    };
    let read = |node: u8| Command::Ask { replica: ReplicaId(node - 1), request: StateMachineRequest::Read { key: 0 } };
    let mut requests: Vec<(_, _, &[u8])> = vec![
        (Command::Append { replica: LEADER, key: 0, value: 2, count: 1 }, Topic::Uncommitted, &[2, 3]),
        (change(MemberChange::Remove, 3), Topic::Request, &[2]),
        (change(MemberChange::Add, 4), Topic::Request, &[4]),
    ];
    if family == Family::Classic {
        requests.push((read(1), Topic::Request, &[2, 3]));
        requests.push((Command::Transfer { replica: LEADER, to: Some(ReplicaId(1)) }, Topic::Request, &[2]));
    }
    requests
}

fn inject(lecture: &mut Lecture, fault: &str, nodes: &[u8]) {
    match fault {
        "crash" => nodes.iter().for_each(|&node| _ = lecture.crash(node)),
        "partition" => _ = lecture.partition(nodes),
        _ => _ = lecture.block(1, nodes),
    }
}

#[test]
fn a_stuck_request_is_blamed_on_its_fault_and_ends_without_it() {
    let mut failures = Vec::new();
    for (seed, family) in seeds(20).flat_map(|seed| Family::ALL.map(|family| (seed, family))) {
        for (command, topic, needed_nodes) in requests(family) {
            for fault in ["crash", "partition", "blocked_links"] {
                let mut lecture = Lecture::new(with_spare_node(family, 4, seed), Pace::Button);
                lecture.time_out(1).deliver_all().write(1).deliver_all();
                inject(&mut lecture, fault, needed_nodes);
                lecture.act(command);
                // A KRaft leader first collects a write into a batch.
                lecture.play_until(|sim| !open_requests(sim).is_empty()).deliver_all();
                lecture.session.run_ms(seed % 2 * 200);

                let chain = causes(&lecture.session, Some(topic)).expect("a chain");
                let (blamed, replays) = (chain["blame"]["causes"].as_array(), chain["blame"]["replays"].as_array());
                let has_ended = |link: &serde_json::Value| {
                    let run = Run::from_link(link.as_str().unwrap()).unwrap().unwrap();
                    open_requests(Session::from_run(run).unwrap().sim()).is_empty()
                };
                let is_blamed = blamed.is_some_and(|causes| causes.iter().all(|cause| cause["code"] == fault));
                if !is_blamed || !replays.is_some_and(|links| !links.is_empty() && links.iter().all(has_ended)) {
                    failures.push(format!("seed {seed}, {family:?}, {fault}, {command:?}\n{}", text(&chain)));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}
