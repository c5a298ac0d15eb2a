//! The explanations of particular situations.

use crate::properties::script::{Script, id, kraft, open, open_link, raft};
use raftwerk::internal::explain::{Question, reason};
use raftwerk::internal::page::{Logs, RunLogs, Selected, SlotState, details};
use raftwerk::internal::report::wording::{describe, phrases};
use raftwerk::internal::report::{fields, narration, wording};
use raftwerk::raft::Replica;
use raftwerk::session::{Condition, Demonstration, Search, Session};
use serde_json::{Value, json};

/// No leader; the logs are `1 1 2 2 2 4`, `1 1 3`, `1 1 2 2`, `1 1` and `1 1 2 2 2`.
const DIVERGED_LOGS: &str =
    "1.AS2KSw2AMBQE9_MaCAjAOBYwwIGAFwSggHNfm-5pZjMkjXflvembUK49FMWUHAwAopxFh1wCKQ5387l953P8SwUk_q5_A";
/// Latency 200 to 250 ms, election timeout 150 to 300 ms.
const SLOW_NETWORK: &str = "1.AAEBAQMAlgEBrAICMgAF85c3AgLAmgyQoQ8AAAAIwi0A19zIEAGytOP2AQDP7O1Q";
/// Figure 7 with its leader down and f as a candidate.
const FIGURE_7: &str = "1.AU2NPQrCQBCF583sZlXIDSzSWVhaCHY2Vl5CzQ8BMZAoWFhaeAE7hZzBytLCS3gAW28guLtgyBQf89483gAQqi_A4858GoBhoKk_y7NdmUTjSVTl-yjO0zQpk802WhdZZRNzLLDECjESpMooiGLNgRgi-gt2gq1A21VO6CbfhLwvEBbRPhISWhNSe-yN3C-w0SDWxsKwQ-AgFuI9ZaHcxg6B9wBfUTxHn-P0_B7eDqbbsf34vupr7wcSp3UAw";
/// A leader with `4 6 6 6` and a follower with `4 5 5`.
const LOG_REPAIR: &str = "1.AU3Luw2AQAwDUDvJcXwKSkamoWQA2IAKUVLQMAISA9wSSFyosJToFTZJw91w6yRFI3SZWjUVY5AAIKPQ4o8QYfREHH0FT1QBKEJBvvyE6lKXueyrXWFY5_0sa19yfNLdvgWT8nUA";
/// Four nodes have voted 2:2.
const SPLIT_VOTE: &str = "1.AVWNMQ5FUBBF5868ny-RPFFprMM6bEIsQaVS2oJOKSqNWqfV0rMMMypucXImN5kLQOgIMSd8_cktfcY_T3jH0ydeQAQRBQuDGM5gJo-JGRTOjA0OT8FWKFhP-9TU69ZNebmnVXHGgQ5hXNshugE_wJW0w";
/// Figure 8 at (c).
const FIGURE_8C: &str = "1.AY2QPUoDURSFz_3LiE5loVYWgtVgkSYLSGNlq61Y6yoEd2CtIoKtldqIIJYWQgIJpE1Il5A2CeSeWUDIHTjz8c67f09EHIMd-djXcWGCGPcOzEMyAKz7RYVCNo0K3a9tbBpVDgIpBSr5KTSVbCRLCy6uKUYJhQXSCs-MnB0aWUAtqQxwKeRpXg0mhQqFlLU8skbuw45GcXVhMkXMSXXvYG_nmVGCBkmdRpAapAaN-l5NgZLTcqnZ7fPld2f41H5_PWldHR3_PxTTz_v57uT04vD6ptV_PPs5H_227_YWza0m30veXv6WtgICaTm_g";

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in {text:?}");
}

fn answer(session: &Session, question: Question) -> String {
    wording::plain(session, &wording::answer(session, question))
}

fn code(session: &Session, question: Question) -> Value {
    json!(wording::answer_code(session, question))
}

fn headline(session: &Session) -> String {
    narration(session, false).headline.plain(&[])
}

#[test]
fn a_node_with_a_new_disk_is_an_observer() {
    let mut session = kraft(2, 3, json!({}));
    session.reboot(3, true);
    session.run_ms(3_000);
    assert!(
        fields::replica(&session, session.sim(), id(3))
            .iter()
            .any(|row| row.name == "membership" && row.value == "observer")
    );
    assert!(!session.sim().replica(id(2)).and_then(Replica::peers).expect("it leads")[2].is_voter);
    assert!(session.holds(Condition::Spare(0), 0));
    session.crash(1);
    session.append(2, 1);
    session.run_ms(1_000);
    let question = Question::WhyNotCommitted { offset: 3 };
    assert_eq!(code(&session, question), json!({"too_few_have_it": {"told": [2], "need": 2}}));
    assert_has(&answer(&session, question), "Node 3 has a new directory ID");
    session.run_ms(120_000);
    assert_has(&answer(&session, Question::WhyNobodyElected), "Node 3 has a new directory ID");
    assert!(session.holds(Condition::NoMajority, 0) && !session.holds(Condition::CanWin { node: 0 }, 0));
}

#[test]
fn a_node_can_win_as_soon_as_a_kraft_leader_is_isolated_and_does_win() {
    let mut session = kraft(2, 3, json!({}));
    assert!(!session.holds(Condition::CanWin { node: 1 }, 0));
    session.apply(json!({"partition": {"groups": [[2]]}}));
    for node in [1, 3] {
        assert!(session.holds(Condition::CanWin { node }, 0));
        let mut election = session.demonstrate(Demonstration::Election(id(node))).expect("an election");
        election.run_ms(5_000);
        assert_eq!(election.leader().map(|(leader, _)| leader), Some(id(node)));
    }
}

#[test]
fn a_snapshot_holds_the_entries_that_it_covers() {
    let mut session = raft(1, json!({}));
    assert!(session.elect(id(1)));
    session.append(1, 4);
    session.apply(json!({"take_snapshot": {"replica": 1}}));
    session.append(1, 4);
    assert_eq!(
        answer(&session, Question::WhyNotCommitted { offset: 1 }),
        "Entry 2 from term 1 is stored on node 1. It is committed."
    );
}

#[test]
fn a_joint_configuration_names_the_missing_majority() {
    let mut session = raft(5, json!({"newcomers": [4, 5], "rules": {"no_op": true}}));
    assert!(session.elect(id(1)));
    session.run_ms(1_000);
    session.crash(2);
    session.crash(3);
    session.change(1, "replace", &[1, 4, 5]);
    session.run_ms(3_000);
    let [commit, election] = [Question::WhyNotCommitted { offset: 1 }, Question::WhyNotElected { replica: id(4) }];
    assert_eq!(code(&session, commit), json!({"too_few_have_it": {"told": [1], "need": 2}}));
    assert_eq!(code(&session, election), json!({"too_few_in_reach": {"reach": [1], "need": 2}}));
    for question in [commit, election] {
        assert_has(&answer(&session, question), "no majority among the old voters (nodes 1, 2 and 3)");
    }
}

#[test]
fn a_candidate_counts_by_its_own_voters() {
    let mut session = kraft(1, 2, json!({}));
    session.apply(json!({"partition": {"groups": [[1]]}}));
    session.change(2, "remove", &[2]);
    session.run_ms(8_000);
    session.apply(json!("heal"));
    session.run_ms(20_000);
    assert_eq!(code(&session, Question::WhyNobodyElected)["standings"]["need"], 2);
    assert_has(&answer(&session, Question::WhyNobodyElected), "1 vote; 2 are needed");
}

#[test]
fn figure_7_is_explained_by_the_last_term() {
    let session = open_link(FIGURE_7);
    let expected = "its last log term is 3, lower than on a, b, c, d, e";
    assert_has(&wording::plain(&session, &phrases(&session).reason(reason(session.sim(), id(7)))), expected);
    assert_has(&answer(&session, Question::WhyNobodyElected), expected);
    let nodes = wording::who_can_win(&session);
    assert_eq!(
        nodes.iter().filter(|it| it.can_win).map(|it| wording::short_node_name(&session, it.id)).collect::<Vec<_>>(),
        ["a", "c", "d"]
    );
    assert_eq!(wording::plain(&session, &nodes[1].explanation), "This node can win with the votes of a, b, e, f.");
}

#[test]
fn the_selected_entry_is_described() {
    let session = open_link(DIVERGED_LOGS);
    let selected = |offset| details(&session, Selected::EntryOn(id(1), offset)).expect("an entry");
    assert_has(&selected(2).reason.plain(&[]), "Entry 3 from term 2 is stored on nodes 1, 3 and 5.");
    assert_eq!(selected(2).tables[0].caption, wording::language().stored_on(3));
    assert_has(&selected(2).reason.plain(&[]), "node 2 can win an election without it");
    assert_has(&selected(1).reason.plain(&[]), "Every node that can currently win an election has the entry");
}

#[test]
fn figure_8_is_about_index_2_and_both_entries_can_survive() {
    let mut session = open_link(FIGURE_8C);
    // The last move is a new write, which then has the headline.
    session.seek(session.position() - 1);
    let logs = RunLogs::new(&session);
    assert_eq!(logs.slot(4, 1).state, SlotState::Conflicting);
    assert_has(&headline(&session).replace(' ', ""), &logs.command(0, 1, /* is_full */ true).replace(' ', ""));
    assert_has(&headline(&session), "is on a majority, but is not committed.");
}

#[test]
fn a_round_trip_longer_than_the_timeout_is_named() {
    let mut session = open_link(SLOW_NETWORK);
    for _ in 0..200 {
        assert_has(
            &answer(&session, Question::WhyNobodyElected),
            "at least 400 ms, but this node’s election timeout is at most 300 ms",
        );
        assert!(session.step() && session.leader().is_none() && !session.holds(Condition::CanWin { node: 0 }, 0));
    }
}

#[test]
fn a_run_is_idle_once_the_logs_are_repaired() {
    let mut session = open_link(LOG_REPAIR);
    session.seek(0);
    assert_eq!(session.search(Condition::Idle, 0, 200), Search::Found);
    assert!(session.sim().ids().all(|node| session.sim().log(node).is_none_or(|log| log.last() == (6, 4))));
    assert_has(&headline(&session), "Entry 4 of term 6");
    let mut session = kraft(2, 3, json!({}));
    session.append(2, 1);
    assert_eq!(session.search(Condition::Idle, 0, 200), Search::Found);
    assert!((1..=3).all(|node| session.status(node).committed == Some(4)));
}

#[test]
fn a_split_vote_is_announced_once_the_last_vote_is_cast() {
    let mut session = open_link(SPLIT_VOTE);
    assert_eq!(headline(&session), "The vote is split, so nobody can win term 1.");
    session.seek(3);
    assert_has(&headline(&session), "Node 3 is a candidate");
    session.step();
    assert_has(&headline(&session), "The vote is split");
}

#[test]
fn pre_votes_and_a_fetch_to_oneself_are_named() {
    for protocol in [json!({"kraft": {}}), json!({"classic": {"rules": {"pre_vote": true}}})] {
        let mut session = open(json!({"format": 1, "replicas": 3, "protocol": protocol}));
        let mut text = String::new();
        while session.leader().is_none() && session.step() {
            text.extend([
                headline(&session),
                narration(&session, false).brief.plain(&[]),
                wording::plain(&session, &describe(&session, session.last_step(), false)),
            ]);
        }
        let (pre_vote, vote) = text.split_once("won the pre-vote").expect("a pre-vote is won");
        assert_has(pre_vote, "has 1 pre-vote.");
        assert_has(pre_vote, "not binding");
        assert!(!pre_vote.contains("one vote per") && vote.contains("one vote per"));
        assert_eq!(text.contains("sent this Fetch request to itself"), protocol["kraft"].is_object());
    }
}
