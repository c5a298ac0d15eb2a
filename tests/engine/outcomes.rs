//! The outcomes of particular elections. `audit/outcomes.rs` checks random ones.

use crate::common::new_run;
use crate::properties::random::Random;
use crate::properties::script::{Script, id, open_link};
use crate::seeds::seeds;
use raftwerk::internal::outcome::{Defeat, Obstacle, Outcome, outcomes, shares};
use raftwerk::internal::report;
use raftwerk::raft::{Family, ProtocolSettings, ReplicaSet};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Durations, Groups, SyncMode};
use serde_json::json;

/// The logs A `1 1`, B `1 2 2 2` and C `1 2 3`. A times out first.
pub const THREE_LOGS: &str =
    "1.ARWJwQ2AMAwDfU1QK_HgyQjMAazHIGwAwzAAX8QCTWTJPvkwXM_IPZe3TpJVx1jZ2N2gmKSSm5BH2MQBRZYgrkb09x9n6wlHAi1g";

pub fn time_out(session: &mut Session, node: u8) {
    session.act(Command::RunNow { event: session.sim().campaign(id(node)).unwrap() }).unwrap();
}

/// Runs until a later term than the present leader's has a leader.
fn await_leader(session: &mut Session) -> u8 {
    let term = |session: &Session| session.leader().map(|it| it.1);
    let (old, end) = (term(session), session.position() + 3_000);
    while term(session) <= old && session.position() < end && session.step() {}
    session.leader().map_or(1, |it| it.0.0 + 1)
}

fn isolate(session: &mut Session, node: u8) {
    let mut groups = Groups::default();
    groups.put(id(node), 1);
    session.act(Command::Partition { groups }).unwrap();
}

/// A first election, and a second one during a write: after a crash or isolation of the leader, or a forced timeout.
pub fn ordinary_election(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let mut run = new_run(random.pick(&Family::ALL), random.pick(&[3, 4, 5, 5, 7]), seed);
    if let ProtocolSettings::Classic(raft) = &mut run.protocol {
        (raft.rules.pre_vote, raft.rules.check_quorum) = (random.below(3) == 0, random.below(3) == 0);
    }
    if random.below(4) == 0 {
        run.extensions.disk.durations =
            Durations::new(20_000, 0, 0, random.pick(&[SyncMode::Blocking, SyncMode::Background]));
    }
    let mut session = Session::from_run(run).unwrap();
    let leader = await_leader(&mut session);
    session.run_ms(1_000);
    session.append(leader, 1);
    session.run_ms(random.pick(&[0, 30, 1_000]));
    let follower = leader % session.sim().replicas() + 1;
    match random.below(5) {
        0 | 1 => session.crash(leader),
        2 | 3 => isolate(&mut session, leader),
        _ => time_out(&mut session, follower),
    }
    await_leader(&mut session);
    session
}

#[test]
fn nearly_all_moments_of_ordinary_elections_have_an_exhaustive_answer() {
    let (mut moments, mut exhaustive) = (0, 0);
    for seed in seeds(120) {
        let mut session = ordinary_election(seed);
        let end = session.position();
        session.seek(0);
        while session.position() < end && session.step() {
            let is_candidate = |node| session.status(node).role == raftwerk::raft::RoleKind::Candidate;
            let found = (1..=session.sim().replicas()).any(is_candidate).then(|| outcomes(&session));
            if let Some(found) = found.filter(|it| it.term.is_some()) {
                moments += 1;
                exhaustive += u32::from(found.is_exhaustive);
            }
        }
    }
    println!("{exhaustive} of {moments} moments have an exhaustive answer");
    assert!(moments > 0 && 100 * exhaustive >= 95 * moments, "{exhaustive} of {moments}");
}

fn rows(session: &Session) -> Vec<String> {
    let cards = raftwerk::internal::page::outcome_cards(session, &outcomes(session), Some(&shares(session, 100))).cards;
    cards.into_iter().map(|it| format!("{} · {} {}", it.title, it.reason, it.percent)).collect()
}

#[test]
fn two_candidates_among_four_nodes_can_each_win_or_split_the_vote() {
    let mut session = Session::from_run(new_run(Family::Classic, 4, 1)).unwrap();
    time_out(&mut session, 1);
    time_out(&mut session, 2);
    let found = outcomes(&session);
    assert_eq!((found.term, found.is_exhaustive), (Some(1), true));
    let possible: Vec<_> = found.possible.iter().map(|it| (it.outcome, it.nodes.0)).collect();
    let split = Outcome::NoWinner(Defeat::SplitVote);
    assert_eq!(possible, [(Outcome::Winner(id(1)), 0b1101), (Outcome::Winner(id(2)), 0b1110), (split, 0b11)]);
    let obstacle = Obstacle::TooFewVotes { unavailable: ReplicaSet(0b11), left: 2, need: 3 };
    assert_eq!(found.excluded, [(id(3), obstacle), (id(4), obstacle)]);
    // Each of the two free voters hears either candidate first with the same probability.
    let sampled = shares(&session, 2_000);
    for ((outcome, _), expected) in possible.into_iter().zip([500, 500, 1_000]) {
        assert!(sampled.of(outcome).unwrap().count.abs_diff(expected) < 70, "{sampled:?}");
    }
}

#[test]
fn a_single_rejected_candidate_is_not_a_split_vote() {
    let rows = rows(&open_link(THREE_LOGS));
    assert_eq!(rows[0], "No winner · A requests votes but is rejected because of its log. Next leader: B (100%). 100%");
}

#[test]
fn kraft_followers_that_time_out_together_split_the_vote() {
    let session = open_link("1.AAEEAAAABQECBQLzARwCgKToA8CEPQIMBQABAQAFAAAAAALkGQicAgC00KIFAZWfr6sLJDZBBQ");
    let answer = report::outcomes(&session, 100);
    let rows = answer["outcomes"].as_array().unwrap();
    let split = rows.iter().find(|it| it["code"] == "split_vote").unwrap();
    assert!(split["count"].as_u64() > Some(95) && split["next_leaders"] != json!([]), "{split}");
    assert_eq!(rows.iter().filter_map(|it| it["count"].as_u64()).sum::<u64>(), 100);
}

#[test]
fn the_timeouts_that_can_split_the_vote_of_a_healthy_cluster_can_also_elect_each_follower() {
    let rows = rows(&open_link("1.AAEEAAAABQEBCKsBAL_NhQIBo-fqpwMbtk2JA"));
    assert!(rows[0].starts_with("No election") && rows[0].ends_with("100%"), "{rows:#?}");
    assert_eq!(rows.iter().filter(|it| it.contains("can win · If the voters stop hearing from the leader")).count(), 4);
}

#[test]
fn an_isolated_leader_cannot_win() {
    let mut session = Session::from_run(new_run(Family::Classic, 5, 1)).unwrap();
    let leader = await_leader(&mut session);
    session.run_ms(1_000);
    isolate(&mut session, leader);
    time_out(&mut session, leader % 5 + 1);
    let unavailable = ReplicaSet::first(5).without(ReplicaSet::only(id(leader)));
    assert_eq!(outcomes(&session).excluded, [(id(leader), Obstacle::TooFewVotes { unavailable, left: 1, need: 3 })]);
}

#[test]
fn no_other_node_can_win_once_a_majority_has_voted() {
    let mut run = new_run(Family::Classic, 5, 1);
    run.extensions.disk.durations = Durations::new(20_000, 0, 0, SyncMode::Blocking);
    let mut syncing = Session::from_run(run).unwrap();
    time_out(&mut syncing, 5);
    while (1..=5).filter(|&node| syncing.status(node).voted.is_some()).count() < 3 && syncing.step() {}
    for session in [syncing, open_link("1.AAEEAAAABQEBCFEAke9SAffzsq0MUO6_qA")] {
        let found = outcomes(&session);
        assert_eq!((found.is_exhaustive, found.excluded.len()), (true, 4), "{found:?}");
        assert_eq!(found.possible[0].outcome, Outcome::Winner(id(5)));
    }
}
