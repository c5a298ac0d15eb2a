//! The exact wording of previews, headlines and answers at moments where a simpler sentence would mislead.

use crate::outcomes::{THREE_LOGS, time_out};
use crate::properties::script::{id, open_link, raft};
use raftwerk::internal::page::{next_events, previews};
use raftwerk::internal::report::{describe_last_event, entry_forecasts, narration, wording};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use serde_json::json;

#[track_caller]
fn assert_preview(session: &Session, expected: &str) {
    let all = previews(session, &next_events(session, 40).0);
    assert!(all.iter().any(|it| it == expected), "{all:#?}");
}

#[test]
fn the_narration_quotes_a_voter_under_the_changed_rule() {
    let session = open_link("1.ARWKuRGAMBADtSczEFIBLTPEdEJH1ODEukTP7GI4GTIepihJUF3q2JzrDJuQCKgKmvuf1xHGe3_PvgA5JsDeg");
    let text = describe_last_event(&session).plain(&[]);
    assert!(text.contains("(last term 2, last index 1) is shorter than the voter’s"), "{text}");
}

#[test]
fn a_preview_begins_with_the_end_of_a_leadership() {
    let session = open_link(
        "1.AQWAzQlAYBjH_z-PJ0K5-ShnRxuYxhAWMJOk1GsAGxjDxUEJI9ads9XRY6VkRO5qyXAd64LCMsoNiRqsQNCYSYkk75phmtNe337CG67qBwxMYtcw",
    );
    assert_preview(&session, "Node 1 steps down and votes no after comparing logs");
}

#[test]
fn a_vote_counts_only_once_it_is_received() {
    let session = open_link("1.AAEDAQQA3AsBuBcC9AMPAAAFAQEIAwClkGsBl86mnAgQoXMDw");
    assert_eq!(narration(&session, false).headline.plain(&[]), "Node 5 is a candidate with 1 vote.");
    assert_preview(&session, "Node 5 now has 2 votes; 3 are needed");
    let voter = (1..5).find(|&it| session.sim().status(id(it)).unwrap().voted.is_none()).unwrap();
    assert_preview(&session, &format!("Node {voter} votes for node 5"));
}

#[test]
fn a_forced_timeout_does_not_expire() {
    let mut session = raft(5, json!({}));
    time_out(&mut session, 1);
    assert_eq!(
        describe_last_event(&session).plain(&[]),
        "Node 1 is forced to time out. Node 1 becomes a candidate in term 1, votes for itself and requests votes."
    );
    let shared = Session::from_run(session.run()).unwrap();
    assert_eq!(narration(&shared, false).brief.plain(&[]), "Node 1 is forced to time out and starts an election.");
}

#[test]
fn the_headline_leaves_out_a_candidate_whose_rival_has_the_votes() {
    let mut session = raft(5, json!({}));
    time_out(&mut session, 1);
    time_out(&mut session, 2);
    while [1, 2].iter().all(|&it| session.sim().votes(id(it)).unwrap().granted.len() == 1) && session.step() {}
    assert_eq!(narration(&session, false).headline.plain(&[]), "Node 1 is a candidate with 2 votes.");
}

#[test]
fn figure_8_gives_no_replica_target_for_an_entry_of_an_earlier_term() {
    let run = Run::from_json(include_str!("../../scenarios/figure-8d.json")).unwrap();
    let (mut session, mut headlines) = (Session::from_run(run.rewound()).unwrap(), Vec::new());
    while session.has_future() && session.step_and_look() {
        if session.leader().is_some_and(|(_, term)| term >= 4) {
            headlines.push(crate::audit::facts::headline(&session));
        }
    }
    assert!(
        headlines
            .iter()
            .any(|it| it == "y = 2 has reached 2 nodes. It is from an earlier term, so node 1 can commit it only with a new entry of its own."),
        "{headlines:#?}"
    );
    assert!(
        !headlines.iter().any(|it| it.starts_with("y = 2") && it.contains("cannot commit until")),
        "{headlines:#?}"
    );
}

#[test]
fn an_entry_on_one_node_can_still_commit_only_if_that_node_can_be_elected() {
    let session = open_link(THREE_LOGS);
    for (node, offset, expected) in [
        (1, 1, "can never be committed: no node can be elected with it, because B, C would reject that node’s log."),
        (2, 3, "can still be committed, for example with B as the leader."),
        (3, 2, "can still be committed, for example with C as the leader."),
    ] {
        let text = wording::plain(&session, &wording::entry(&session, id(node), offset).unwrap());
        assert!(text.ends_with(expected), "{text}");
        assert!(entry_forecasts(&session).iter().any(|it| it.reason.ends_with(expected)));
    }
}
