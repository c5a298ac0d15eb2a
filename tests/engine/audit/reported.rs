//! The exact statements in cases that were once wrong.

use super::cases;
use super::facts::{headline, id};
use crate::properties::script::{Script, kraft, open_link};
use raftwerk::session::{Demonstration, Session};
use raftwerk::sim::Command;
use raftwerk::view::protocol::Transition;
use raftwerk::view::protocol::forecast::{Forecast, elections, entries};
use raftwerk::view::protocol::rules::applied_rules;
use serde_json::json;

/// The rows of *Rules applied* for the last event.
fn rules(mut run: Session) -> Vec<String> {
    run.seek(run.position() - 1);
    assert!(run.step_and_look());
    let checks = Transition::last(&run).expect("an event has happened").checks;
    let rows = applied_rules(&run, &checks).into_iter().map(|row| {
        let sign = row.passed.map_or('→', |passed| if passed { '✓' } else { '✗' });
        format!("{sign} {} {}", row.rule.id, row.values.join("; ")).trim_end().to_owned()
    });
    rows.collect()
}

#[track_caller]
fn assert_lists(run: Session, row: &str) {
    let rows = rules(run);
    assert!(rows.iter().any(|it| it.starts_with(row)), "{row} is not in {rows:#?}");
}

fn lines(rows: Vec<Forecast>) -> Vec<String> {
    rows.into_iter().map(|row| format!("{} · {}", row.subject, row.reason)).collect()
}

#[test]
fn e14_a_late_vote_belongs_to_the_election_that_is_already_won() {
    assert_eq!(rules(cases::late_vote()), ["✓ raft-current-election term 1 = currentTerm 1", "→ raft-already-won"]);
}

#[test]
fn e14_the_deciding_rule_is_listed() {
    let joint = "✗ raft-check-quorum heardFrom [1, 4, 5], C_old [1, 2, 3], C_new [1, 4, 5]";
    assert_lists(cases::joint_without_old_majority(true), joint);
    assert_lists(cases::transfer_vote(), "→ raft-transfer-vote candidateId 2");
    assert_lists(cases::pre_vote_without_lease(), "✗ raft-pre-vote-contact leaderId 1");
    assert_lists(cases::second_change_during_catch_up(), "✗ raft-no-catch-up catchingUp [4]");
    assert_lists(cases::kraft_shutdown(), "→ kraft-resign epoch 1");
    assert_lists(cases::kraft_shutdown(), "→ kraft-end-quorum voterId 1; voterId 3");
    assert_lists(cases::kraft_batch(), "✗ kraft-majority-offset majorityOffset 3 = highWatermark 3");
    assert_lists(cases::kraft_lagging_voter(), "✗ kraft-caught-up voterId 4");
    assert_eq!(rules(cases::kraft_batch()).len(), 5);
    assert_eq!(
        rules(cases::kraft_timeout_without_pre_vote()),
        ["→ kraft-start-election epoch 1, votedId 1", "→ kraft-request-votes voterId 2; voterId 3"]
    );
}

#[test]
fn c04_a_granted_vote_and_a_lease_read_are_explained() {
    assert_lists(cases::transfer_vote(), "→ raft-grant-vote votedFor 2");
    assert_lists(cases::lease_read(), "✓ raft-lease remainingMs");
}

#[test]
fn e15_pre_votes_in_flight_do_not_make_a_slow_candidate_a_winner() {
    let rows = lines(elections(&open_link(cases::SLOW_PRE_VOTE)));
    assert!(rows.iter().all(|row| row.starts_with('✗') && row.contains("at least 3000 ms")), "{rows:#?}");
}

#[test]
fn e15_loyalty_to_a_crashed_leader_ends() {
    let run = open_link(cases::CRASHED_KRAFT_LEADER);
    let rows = lines(elections(&run));
    assert!(rows[0].starts_with("✓ Node 1 · This node can win after the timeout of node 3"), "{rows:#?}");
    assert!(rows[2].starts_with("✗ Node 3 · This node cannot win: its log"), "{rows:#?}");
    let played = run.demonstrate(Demonstration::Election(id(1))).expect("it can be played");
    assert_eq!(played.leader().map(|(leader, _)| leader), Some(id(1)));
}

#[test]
fn e15_an_unaware_voter_and_a_stale_leader_are_named() {
    let rows = lines(elections(&open_link(cases::UNAWARE_VOTER)));
    assert!(rows[0].starts_with("✗ Node 1 · Node 3 has not learned of becoming a voter."), "{rows:#?}");
    let rows = lines(elections(&cases::deposed_leader()));
    assert!(rows[0].starts_with("✗ Node 1 · This leader is stale: node 3 leads term 2."), "{rows:#?}");
}

#[test]
fn e16_promises_depend_on_their_assumptions() {
    let rows = lines(entries(&cases::commit_without_own_term()));
    assert!(rows[1].contains("no guarantee") && !rows[1].contains("never"), "{rows:#?}");
    assert_eq!(lines(entries(&cases::all_copies_wiped())), ["Entry 1: committed · No copy remains of entry 1."]);
    assert_eq!(entries(&cases::all_holders_crashed())[0].subject, "Entry 1 (term 1): safe");
}

#[test]
fn c02_headlines_count_the_right_nodes() {
    for (run, expected) in [
        (
            open_link(cases::LATE_SNAPSHOT),
            "Node 3 discarded entry 3, which was committed and is now on too few voters. Safety is violated.",
        ),
        (open_link(cases::LEARNERS), "x = 1 is on 4 nodes, including 1 voter. It must be on 2 voters to commit."),
        (
            cases::joint_write(),
            "x = 1 is on 1 of 3 old voters and 0 of 3 new voters. It needs 2 old and 2 new to commit.",
        ),
        (
            cases::three_way_partition(),
            "No new write can commit: no side of the partition has enough running voters for a majority. Heal the partition.",
        ),
    ] {
        assert_eq!(headline(&run), expected);
    }
}

#[test]
fn a_stall_is_reported_only_after_it_has_lasted_and_also_after_rewinding() {
    let mut run = cases::leader_that_cannot_receive();
    run.run_ms(5_000);
    let (early, before) = (run.position(), "x = 1 is on 3 nodes, a majority.");
    assert_eq!(headline(&run), before);
    run.run_ms(2_000);
    assert_eq!(
        headline(&run),
        "Writes are not committing: node 1 remains the leader, but cannot exchange messages with a majority. \
         Restore the blocked links."
    );
    run.seek(early);
    assert_eq!(headline(&run), before);
}

#[test]
fn e18_a_kraft_leader_whose_removal_timed_out_keeps_leading() {
    let mut run = kraft(2, 3, json!({}));
    let (leader, epoch) = run.leader().expect("a leader");
    let follower = id((leader.0 + 1) % 3 + 1);
    run.act(Command::Pause { replica: follower }).expect("it is running");
    run.change(leader.0 + 1, "remove", &[leader.0 + 1]);
    run.run_ms(2_100);
    run.act(Command::Resume { replica: follower }).expect("it is paused");
    run.run_ms(600_000);
    assert_eq!(run.leader(), Some((leader, epoch)));
    assert!(
        !run.sim().voters().contains(leader)
            && run.sim().committed_log().end_offset() == run.status(leader.0 + 1).end_offset
    );
}
