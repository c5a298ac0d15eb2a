//! The texts of particular events that have several inputs or several changes of role.

use super::{assert_says, quotation, sentence};
use crate::properties::script::open_link;
use raftwerk::internal::explain::{Question, QuestionAnswer};
use raftwerk::internal::page::inspector::past_event;
use raftwerk::internal::page::{StepFilter, listed_steps};
use raftwerk::internal::report::{narration, wording};
use raftwerk::sim::TraceEventKind;

const RESIGNED_LEADER_TIMES_OUT: &str =
    "1.AAEEAAIA3AsJAQADBwIFAgAbAgCFjVsCAwEAAAEXAQEBAAAAArtBCD4A18q0AwGs-NncCw2Ns3NQ";
const FETCH_TIMEOUT_WITHOUT_PRE_VOTE: &str =
    "1.AAEEAAIA3AsJAQEAAAMHAgUCABgCAKXtUgIDAQAAAQABAAAAAAJ0PggcAI6kyAEBg8W77AQEs6kuA";
const STALE_REQUEST_AND_HEARTBEAT: &str = "1.AR3KoQ3CUBRG4fPf-0pv0jQkGEwV7jkGYAIk2-AwDIBgBEK6ARiWwCKQhKQKTeCl5ogvR67Eo9Flbq96Cl5bFbQuVa7gNGx27yV8-mb4TggXKPvzPKO8BsmsmMkTrRXQWGwsRLfNq7y-L6Jj_ztK_eF60x8imJpXw";
const TWO_APPENDS: &str = "1.AU3IoRGDQBRF0ff2s9nMJjGZycTgGcqgBSQeQQkUQAkUgGDwKIphAImhB_hguO5cCgXji8PfrA7ijPX4UHOkR7ul0JbuC3ghwFhO4E2QhhLgdoweexxcFvVD4cMSxS-L8iR4hqjqnHPTT3YHWuRkyg";
const TIMEOUT_AND_VOTE_REQUEST: &str =
    "1.AAEDAQQA3AsBuBcC6AcPAAADBwIFAgACAgDYimICEwACAQIBAAAAAAK3WwgDANiKYgGIy461BgBDQXAg";

fn brief(link: &str) -> String {
    narration(&open_link(link), false).brief.plain(&[])
}

fn step_name(link: &str) -> String {
    let rows = listed_steps(&open_link(link), StepFilter { has_last_event: true, has_future: false });
    crate::audit::step_results::last_step(&rows).unwrap().name
}

fn inspected_effect(link: &str) -> String {
    let session = open_link(link);
    past_event(&session, session.position()).unwrap().reaction.unwrap().effect.plain(&[])
}

#[test]
fn a_resigned_leader_enters_the_next_epoch_before_its_pre_vote() {
    for text in [sentence, brief].map(|text_of| text_of(RESIGNED_LEADER_TIMES_OUT)) {
        assert_says(&text, &["time", "epoch 2"]);
        assert!(
            text.contains("requests pre-votes") && !text.contains("stays") && !text.contains("remaining"),
            "{text}"
        );
    }
}

#[test]
fn an_election_without_a_pre_vote_begins_with_its_trigger() {
    let text = sentence(FETCH_TIMEOUT_WITHOUT_PRE_VOTE);
    assert_says(&text, &["fetch timer fires", "PreVote is disabled"]);
    assert!(!text.contains("pre-votes"), "{text}");
}

#[test]
fn each_of_two_messages_is_told_with_its_own_sender() {
    let link = STALE_REQUEST_AND_HEARTBEAT;
    assert_says(
        &quotation(link),
        &["I’m rejecting node 1’s request.", "don’t reset my timer", "I’m now following node 2"],
    );
    for text in [sentence, brief, inspected_effect].map(|text_of| text_of(link)) {
        assert_says(&text, &["rejects node 1’s request", "does not reset the timer", "node 2"]);
    }
    assert_says(&step_name(link), &["rejected node 1’s request", "got node 2’s"]);
}

#[test]
fn an_acknowledgement_does_not_get_the_reason_of_a_rejection_in_the_same_event() {
    let session = open_link(STALE_REQUEST_AND_HEARTBEAT);
    let responses = session.last_step().iter().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number)),
        _ => None,
    });
    let is_refused = |(by, to, number)| {
        wording::answer_code(&session, Question::WhyRefused { by, to, number }) != QuestionAnswer::NotRefused
    };
    assert_eq!(responses.map(is_refused).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn each_of_two_appends_is_told_with_its_own_count() {
    assert_eq!(quotation(TWO_APPENDS).matches("I’m appending 1 entry.").count(), 2);
    assert_eq!(sentence(TWO_APPENDS).matches("appends 1 entry.").count(), 2);
}

#[test]
fn a_timeout_is_told_before_the_rejection_that_it_causes() {
    let link = TIMEOUT_AND_VOTE_REQUEST;
    assert_says(&quotation(link), &["I’ve timed out, so", "I won’t vote for node", "voted for myself in term 1"]);
    for (text, verb) in [(sentence(link), "rejects"), (brief(link), "rejects"), (inspected_effect(link), "refuses")] {
        assert_says(&text, &["timeout expired", verb]);
    }
    assert_says(&step_name(link), &["timed out", "said no to node"]);
}
