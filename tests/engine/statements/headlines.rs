//! The headline, its reason and its advice in particular states.

use super::assert_says;
use crate::audit::cases;
use crate::audit::facts::{advice, headline, id};
use crate::properties::script::{Script, kraft, open_link, raft};
use raftwerk::internal::report::{Forecast, election_forecasts, narration};
use raftwerk::sim::Command;
use serde_json::json;

fn lines(rows: Vec<Forecast>) -> Vec<String> {
    rows.into_iter().map(|row| format!("{} · {}", row.subject, row.reason)).collect()
}

#[test]
fn a_cluster_without_a_running_node_keeps_its_quorum_size() {
    let session = open_link(
        "1.AU1NMQrCUBR7ee9_fvtRRDepuIiLB9BLOHkCFz2Em-ABOgtCN3VwEAqKInZwchbnXkBwE4qDT1wMIYQEEghCAwtnAwmNR5krVAUgpMLg6UyEsyNWO5vNS0TWf4uWsBjjSZG8uvHZKg-T-8UUe-vrsRSwFI00_HmOxuqdDuY3ydYuX9aImuzA_0EDoofE0Acd9umgk5za72FKQY-ujz6ei-3GfQA2t2vAQ",
    );
    let size = session.base().protocol.quorum().unwrap().election;
    assert_says(&narration(&session, false).brief.plain(&[]), &[&format!("running; {size} ")]);
}

#[test]
fn headlines_count_the_right_nodes() {
    for (session, expected) in [
        (
            open_link(cases::LATE_SNAPSHOT),
            "Node 3 discarded the committed entry 3, leaving it on too few voters. That violates Majority Commit.",
        ),
        (open_link(cases::LEARNERS), "x = 1 has reached 1 voter. It needs 2, but node 1 cannot reach a majority."),
        (
            cases::joint_write(),
            "x = 1 has reached 1 node. It cannot commit until it reaches 1 more voter in the old configuration and 2 more in the new one.",
        ),
        (cases::three_way_partition(), "New writes cannot commit. No side of the partition can form a majority."),
    ] {
        assert_eq!(headline(&session), expected);
    }
}

#[test]
fn a_stall_is_reported_only_after_it_has_lasted_and_also_after_rewinding() {
    let mut session = cases::leader_that_cannot_receive();
    session.run_ms(5_000);
    let (early, before) =
        (session.position(), "x = 1 has reached a majority. Node 1 does not hear back from a majority.");
    assert_eq!(headline(&session), before);
    session.run_ms(2_000);
    assert_eq!(
        headline(&session),
        "Writes are not committing. Node 1 is still the leader but cannot exchange messages with a majority."
    );
    assert_eq!(advice(&session), "Restore the blocked links. With CheckQuorum, this leader would step down.");
    session.seek(early);
    assert_eq!(headline(&session), before);
}

#[test]
fn a_kraft_leader_whose_removal_timed_out_keeps_leading() {
    let mut session = kraft(2, 3, json!({}));
    let (leader, epoch) = session.leader().expect("a leader");
    let follower = id((leader.0 + 1) % 3 + 1);
    session.act(Command::Pause { replica: follower }).expect("it is running");
    session.change(leader.0 + 1, "remove", &[leader.0 + 1]);
    session.run_ms(2_100);
    session.act(Command::Resume { replica: follower }).expect("it is paused");
    session.run_ms(600_000);
    assert_eq!(session.leader(), Some((leader, epoch)));
    assert!(
        !session.sim().voters().contains(leader)
            && session.sim().committed_log().end_offset() == session.status(leader.0 + 1).end_offset
    );
}

#[test]
fn an_isolated_node_reaches_no_other_voter() {
    let mut session = raft(3, json!({}));
    for to in [1, 2] {
        session.apply(json!({"set_cut": {"from": 3, "to": to, "is_cut": true}}));
    }
    assert_eq!(
        lines(election_forecasts(&session))[2],
        "✗ Node 3 · This node needs 2 votes but cannot exchange messages with any other voter."
    );
}

#[test]
fn a_follower_of_a_leader_that_cannot_commit_never_times_out() {
    assert_eq!(
        lines(election_forecasts(&open_link(cases::SUPPRESSED_TIMER)))[0],
        "✓ Node 1 · This node can win with the votes of nodes 1, 2, 3, 4 and 5. \
         But it does not time out while it hears from node 5, which cannot commit."
    );
}

#[test]
fn counts_use_the_running_voters_and_the_committing_leader() {
    let brief = |link| narration(&open_link(link), false).brief.plain(&[]);
    assert_eq!(
        brief("1.AWNkZmRgYGZkYmWSY2Q60LudkYFJhJGBmQEImA4FcygwgMQYP7Uua2EFAA85E9wA"),
        "Node 3 is down. That leaves 1 voter running; 2 are needed."
    );
    let sole_voter = "1.AAEDAQEOAQwAAwECBQUeGQsBAQXAjbcBwIQ92aRSAAAFDAMAAQEXAQEDHAMBAQEcAwEBAgwDAAIBAAAABYKeMD5jCEUA2bbGAgHPgYeCBwqloyUQ";
    assert_eq!(brief(sole_voter), "The write has reached a majority, and the leader commits it.");
}

#[test]
fn slow_acknowledgements_are_not_blamed_on_a_timeout() {
    assert_eq!(
        headline(&open_link(cases::SLOW_ACKNOWLEDGEMENTS)),
        "Writes are not committing. A round trip takes up to 30120 ms, so the leader is still waiting for \
         acknowledgements."
    );
}

#[test]
fn a_chain_of_three_names_pre_vote_and_links_to_its_lesson() {
    let mut session = raft(3, json!({}));
    assert!(session.elect(id(1)));
    for (from, to) in [(1, 3), (3, 1)] {
        session.apply(json!({"set_cut": {"from": from, "to": to, "is_cut": true}}));
    }
    session.run_ms(10_000);
    assert!(advice(&session).ends_with("PreVote protects a leader against such elections."), "{}", advice(&session));
    assert_eq!(narration(&session, false).lesson, Some("pre-vote"));
}

#[test]
fn a_new_leader_that_has_not_applied_a_committed_write_is_just_the_leader() {
    assert!(headline(&open_link(cases::UNAPPLIED_WRITE)).starts_with("Node 2 is the"));
}

#[test]
fn a_kept_vote_does_not_hide_that_another_voter_only_has_to_time_out() {
    let rows = lines(election_forecasts(&open_link(cases::KEPT_VOTE_AND_LEASE)));
    assert!(rows[0].starts_with("✓ Node 1 · This node can win after a timeout on node 4"), "{rows:#?}");
}

#[test]
fn an_isolated_leader_is_not_blamed_while_a_majority_holds_elections() {
    let session = open_link(cases::FAILED_SUCCESSION);
    assert_eq!(
        headline(&session),
        "Writes are not committing. Node 3 is isolated from the majority, which has not elected a new leader yet."
    );
    assert_eq!(advice(&session), "Wait for another election.");
}
