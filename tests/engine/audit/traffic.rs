//! A follower that loses its disk is repaired, and the number of messages in flight stays bounded.

use super::facts::log;
use super::runs;
use crate::properties::random::Random;
use crate::properties::script::{Script, id, open, open_link};
use crate::seeds::seeds;
use raftwerk::hunt::RandomRun;
use raftwerk::raft::classic::Revision;
use raftwerk::raft::{Family, ProtocolSettings, Replica};
use raftwerk::scenario::{Run, run_to_wire};
use raftwerk::session::Session;
use raftwerk::sim::Sim;
use serde_json::{Value, json};

/// Three nodes. Node 1 commits a write, node 2 loses its disk, and node 1 appends another write.
fn after_lost_disk(mut scenario: Value) -> Session {
    (scenario["format"], scenario["replicas"]) = (1.into(), 3.into());
    let mut session = open(scenario);
    assert!(session.elect(id(1)));
    session.append(1, 1);
    session.run_ms(1_000);
    session.reboot(2, true);
    session.append(1, 1);
    session
}

/// The most messages in flight on one link.
fn busiest_link(sim: &Sim) -> usize {
    let links: Vec<_> = sim
        .flights()
        .filter(|(key, it)| it.held.is_none() && !sim.is_paused(key.to))
        .map(|(key, _)| (key.from, key.to))
        .collect();
    links.iter().map(|link| links.iter().filter(|other| *other == link).count()).max().unwrap_or(0)
}

#[test]
fn a_follower_with_an_empty_disk_is_repaired() {
    for backtracking in ["one_by_one", "term_hint", "two_sided_hint"] {
        for pipelining in [true, false] {
            let mut session = after_lost_disk(
                json!({"protocol": {"classic": {"backtracking": backtracking, "pipelining": pipelining}}}),
            );
            session.run_ms(120_000);
            assert_eq!((session.leader(), session.status(2).committed), (Some((id(1), 1)), Some(2)));
            assert!(session.position() < 2_500, "{} events", session.position());
            let shared = open_link(&session.run().to_link());
            assert_eq!((run_to_wire(&shared.run()).behaviour, shared.difference()), (3, None));
        }
    }
}

#[test]
fn stored_runs_keep_the_older_rules() {
    let stored =
        open_link("1.AAEBAQAAAwECBQQeGQEBBMCNtwHAhD0AAAQMAwABAQABAAEBAQwDAAIBAAAABIKeCG8IOgCAkvQBAYLF2bEH9tSAJQ");
    assert_eq!(stored.difference(), None);
    for behaviour in [1, 2] {
        let mut session = after_lost_disk(json!({"behaviour": behaviour, "protocol": {"classic": {}}}));
        session.run_ms(5_000);
        assert_eq!(log(session.sim(), 2).end_offset(), 0);

        let mut file: Value = serde_json::from_str(&session.run().to_json()).unwrap();
        file.as_object_mut().unwrap().remove("behaviour");
        let reopened = Session::from_run(Run::from_json(&file.to_string()).unwrap()).unwrap();
        assert_eq!((reopened.digests(), reopened.difference()), (session.digests(), None));
    }
}

#[test]
fn the_new_behaviour_changes_no_run_without_a_lost_disk() {
    for seed in seeds(300).filter(|seed| seed % 2 == 1) {
        let scenario = Random::new(seed).cluster(seed);
        let [old, new] = [Revision::Original, Revision::Repairing].map(|revision| {
            let mut scenario = scenario.clone();
            let ProtocolSettings::Classic(raft) = &mut scenario.protocol else { panic!("odd seeds run Raft") };
            raft.options.set_revision(revision);
            let mut run = RandomRun::starting_from(scenario);
            run.advance(3_000);
            run.sim().digests()
        });
        assert_eq!(old, new, "seed {seed}");
    }
}

#[test]
fn messages_in_flight_stay_bounded() {
    for seed in seeds(200) {
        let mut sim = Session::from_run(runs::random(seed)).expect("the run opens").sim().clone();
        // Pipelining allows 16 requests per follower; duplicates, heartbeats and the responses to them add to that.
        // The highest peaks of 10,000 seeds are 88 and 16 messages.
        let bound = if sim.settings().protocol.family() == Family::Classic { 96 } else { 24 };
        let (start, end_us) = (busiest_link(&sim), sim.now_us() + 20_000_000);
        while sim.now_us() < end_us && (0..50).all(|_| sim.step()) {
            assert!(busiest_link(&sim) <= bound.max(2 * start), "seed {seed}: {} messages", busiest_link(&sim));
        }
    }
}

#[test]
fn next_index_advances_on_the_response_unless_pipelining_is_chosen() {
    for (pipelining, after_sending) in [(false, 1), (true, 2)] {
        let mut session =
            open(json!({"format": 1, "replicas": 3, "protocol": {"classic": {"pipelining": pipelining}}}));
        let next_index =
            |session: &Session| session.sim().replica(id(1)).and_then(Replica::peers).unwrap()[1].next.unwrap() + 1;
        assert!(session.elect(id(1)));
        session.append(1, 1);
        assert_eq!(next_index(&session), after_sending);
        session.run_ms(240);
        assert_eq!((next_index(&session), session.status(1).committed), (2, Some(1)));
    }
}
