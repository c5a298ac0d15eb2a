//! *Why?* explains what became of a write or a new configuration.

use super::{LEADER, assert_causes, play, text, write};
use crate::audit::runs::demonstrations;
use crate::properties::script::{Script, open_link};
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report::causes;
use raftwerk::raft::{Family, Rule, StateMachineRequest};
use raftwerk::session::Session;
use raftwerk::sim::Command;

const RETRIED_WRITE: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFBC0BTycEwubqAQCAm-4CgIl6BBcBAQUMBQABAQwBAAEBGAAAAASsBpsXCO0BAMKcxwcBjZCf0AQu1MJsg";
const WAITING_WRITE: &str =
    "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFAy0tAQPC5uoBgIl6AAMMBQABARcBAgEFDAUAAgEAAAADBS4dCGcAgvShAwHp-82YAwV-M-Xg";
const OLDER_ENTRY: &str = "1.AAEDAQEPAAADAQIFBwAZAQEBAQEHAP2xRwAAAAAABwMBAAABFwEBAQwBAAEBAAEAAQEAGAMBAAADAAAABxwqZH--d6wIJQDF11IBsePR6w0_6jWyw";

#[test]
fn a_lost_write_is_told_apart_from_its_retry() {
    let phrases = ["term 2), which conflicts with x = 1 (entry", "partitioned into (node"];
    assert_causes(&open_link(RETRIED_WRITE), Some(Topic::Loss), &["partition"], &phrases);
}

#[test]
fn the_default_question_for_a_pending_write_is_why_it_is_not_committed() {
    assert_causes(
        &open_link(WAITING_WRITE),
        None,
        &["partition"],
        &["Why is x = 2 not committed yet?", "2 copies but needs 3"],
    );
    for family in Family::ALL {
        assert_causes(
            &play(family, 1, &[vec![(6_000, write(1))]], 6_050),
            None,
            &[],
            &["Why is x = 1 not committed yet?", "still in flight"],
        );
    }
}

#[test]
fn an_entry_of_an_earlier_term_commits_only_with_a_newer_one() {
    let mut session = open_link(OLDER_ENTRY);
    for _ in 0..20 {
        let chain = text(&causes(&session, Some(Topic::Uncommitted)).unwrap());
        assert!(chain.contains("only together with a newer entry"), "{chain}");
        assert!(!chain.contains("required") && !chain.contains("in flight"), "{chain}");
        session.step();
    }
    session.act(Command::Ask { replica: LEADER, request: StateMachineRequest::Register }).unwrap();
    session.run_ms(1_000);
    assert_causes(&session, Some(Topic::Commit), &[], &["its own entry from term 2, and with it x = 1"]);
}

#[test]
fn a_new_configuration_names_the_voters_that_it_replaces() {
    let mut session = Session::from_run(
        demonstrations().find(|it| it.protocol.changes() == [Rule::ChangeAfterOwnEntry.into()]).unwrap(),
    )
    .unwrap();
    while session.sim().violations().is_empty() && session.has_future() && session.step() {}
    assert_causes(&session, None, &[], &["its voters were [1, 2, 3, 4] until now"]);
}
