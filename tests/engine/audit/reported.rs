//! The exact statements in cases that were once wrong.

use super::cases;
use super::facts::{advice, headline, id};
use crate::properties::script::{Script, kraft, open_link, raft};
use raftwerk::internal::page::{Transition, applied_rules};
use raftwerk::internal::report::wording::describe;
use raftwerk::internal::report::{Forecast, election_forecasts, entry_forecasts, narration};
use raftwerk::session::{Demonstration, Session};
use raftwerk::sim::Command;
use serde_json::json;

/// The rows of *Rules applied* for the last event.
fn rules(mut session: Session) -> Vec<String> {
    session.seek(session.position() - 1);
    assert!(session.step_and_look());
    let checks = Transition::last(&session).expect("an event has happened").checks;
    let rows = applied_rules(&session, &checks).into_iter().map(|row| {
        let sign = row.passed.map_or('→', |passed| if passed { '✓' } else { '✗' });
        format!("{sign} {} {}", row.rule.id, row.values.join("; ")).trim_end().to_owned()
    });
    rows.collect()
}

#[track_caller]
fn assert_lists(session: Session, row: &str) {
    let rows = rules(session);
    assert!(rows.iter().any(|it| it.starts_with(row)), "{row} is not in {rows:#?}");
}

fn lines(rows: Vec<Forecast>) -> Vec<String> {
    rows.into_iter().map(|row| format!("{} · {}", row.subject, row.reason)).collect()
}

#[test]
fn a_late_vote_belongs_to_the_election_that_is_already_won() {
    assert_eq!(rules(cases::late_vote()), ["✓ raft-current-election term 1 = currentTerm 1", "→ raft-already-won"]);
}

#[test]
fn the_deciding_rule_is_listed() {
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
fn a_granted_vote_and_a_lease_read_are_explained() {
    assert_lists(cases::transfer_vote(), "→ raft-grant-vote votedFor 2");
    assert_lists(cases::lease_read(), "✓ raft-lease remainingMs");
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
fn headlines_count_the_right_nodes() {
    for (session, expected) in [
        (
            open_link(cases::LATE_SNAPSHOT),
            "Node 3 discarded the committed entry 3, leaving it on too few voters. That violates Majority Commit.",
        ),
        (open_link(cases::LEARNERS), "x = 1 has reached 1 voter. It cannot commit until 2 have it."),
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
    let (early, before) = (session.position(), "x = 1 has reached a majority. Node 1 cannot reach a majority.");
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
fn a_rejected_vote_gives_the_reason_of_the_changed_rule() {
    for (link, reason) in [
        ("1.AAEDAQEQAQYAAwEBCAkAm712AY3N6dAPm6HkIQ", "log (empty) is not more up-to-date than the voter’s (empty)."),
        (
            "1.AAEDAQEQAQoAAwECBQEJAZu9dgEAAwAAAAAB-wgRAM7zxwEB4bGIYgILxaEg",
            "once voted for itself, and a new term does not clear votedFor.",
        ),
    ] {
        let session = open_link(link);
        let events: Vec<_> =
            session.traces().map(|(_, trace)| describe(&session, trace, false).plain(session.names())).collect();
        assert!(events.iter().any(|event| event.ends_with(reason)), "{events:#?}");
    }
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
