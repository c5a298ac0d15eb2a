//! What *Who can win* and *Safe entries* say in particular states.

use crate::audit::cases;
use crate::audit::facts::id;
use crate::properties::script::{Script, open_link, raft};
use raftwerk::internal::report::{Forecast, election_forecasts, entry_forecasts};
use raftwerk::session::Demonstration;
use serde_json::json;

fn lines(rows: Vec<Forecast>) -> Vec<String> {
    rows.into_iter().map(|row| format!("{} · {}", row.subject, row.reason)).collect()
}

#[test]
fn pre_votes_in_flight_do_not_make_a_slow_candidate_a_winner() {
    let rows = lines(election_forecasts(&open_link(cases::SLOW_PRE_VOTE)));
    assert!(rows.iter().all(|row| row.starts_with('✗') && row.contains("at least 3000 ms")), "{rows:#?}");
}

#[test]
fn a_node_can_win_after_a_follower_of_a_crashed_leader_times_out() {
    let session = open_link(cases::CRASHED_KRAFT_LEADER);
    let rows = lines(election_forecasts(&session));
    assert!(rows[0].starts_with("✓ Node 1 · This node can win after a timeout on node 3"), "{rows:#?}");
    assert!(rows[2].starts_with("✗ Node 3 · This node cannot win: its log"), "{rows:#?}");
    let played = session.demonstrate(Demonstration::Election(id(1))).expect("it can be played");
    assert_eq!(played.leader().map(|(leader, _)| leader), Some(id(1)));
}

#[test]
fn an_unaware_voter_and_a_stale_leader_are_named() {
    let rows = lines(election_forecasts(&open_link(cases::UNAWARE_VOTER)));
    assert!(rows[0].starts_with("✗ Node 1 · Node 3 does not know that it is a voter."), "{rows:#?}");
    let rows = lines(election_forecasts(&cases::deposed_leader()));
    assert!(rows[0].starts_with("✗ Node 1 · This leader is stale: node 3 leads term 2."), "{rows:#?}");
}

#[test]
fn safety_guarantees_are_stated_only_while_their_assumptions_hold() {
    let rows = lines(entry_forecasts(&cases::commit_without_own_term()));
    assert!(rows[1].contains("no guarantee") && !rows[1].contains("never"), "{rows:#?}");
    assert_eq!(
        lines(entry_forecasts(&cases::all_copies_wiped())),
        ["Entry 1: committed · No copy remains of entry 1."]
    );
    assert_eq!(entry_forecasts(&cases::all_holders_crashed())[0].subject, "Entry 1 (term 1): safe");
}

#[test]
fn a_deposed_leader_cannot_win_and_no_node_hears_from_itself() {
    let rows = lines(election_forecasts(&open_link(cases::DEPOSED_WITHOUT_SUCCESSOR)));
    assert_eq!(
        rows[2],
        "✗ Node 3 · This leader is deposed and cannot commit a new entry: nodes 1 and 2 are in a later term. \
         It will step down when it finds out."
    );
    let rows = lines(election_forecasts(&open_link("1.AWNkYmBgYGZkYmWsZDwwbSMTIwMzUICBUZ-jigHMf_m28wUnAAhp9vDw")));
    assert!(rows[0].contains("Node 2 is the leader and would not support a new election."), "{rows:#?}");
    assert!(rows.iter().all(|row| !row.contains("2 recently heard")), "{rows:#?}");
}

#[test]
fn only_a_change_that_endangers_the_log_voids_its_guarantee() {
    for (settings, is_guaranteed) in [
        (json!({"quorum": {"election": 3, "commit": 1}}), true),
        (json!({"variants": ["persistent_commit"]}), true),
        (json!({"off": ["round_for_reads"]}), true),
        (json!({"quorum": {"election": 2, "commit": 1}}), false),
        (json!({"variants": ["commit_if_on_all"]}), false),
        (json!({"off": ["compare_logs"]}), false),
    ] {
        let mut session = raft(3, settings.clone());
        assert!(session.elect(id(1)));
        session.append(1, 1);
        session.run_ms(1_000);
        assert_eq!(
            entry_forecasts(&session)[0].reason.starts_with("Every leader of a later term"),
            is_guaranteed,
            "{settings}"
        );
    }
}
