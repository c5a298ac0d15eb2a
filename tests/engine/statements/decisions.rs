//! The sentence about a particular decision, and the rows of *Rules applied* for it.

use super::{assert_says, sentence};
use crate::audit::cases;
use crate::properties::script::open_link;
use raftwerk::internal::page::{Transition, applied_rules};
use raftwerk::internal::report::wording::describe;
use raftwerk::session::Session;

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

#[test]
fn a_sentence_starts_with_the_commit_before_a_snapshot_and_gives_the_purpose_of_a_reads_heartbeat() {
    assert_says(
        &sentence("1.AAEDAQIHAQ8AAAMBAgUCAC0CAL22hAECAwEAAAEMAQABAQAAAAIcqAg0ANivjwEB35ieugQVwZGSQ"),
        &["commitIndex", "snapshot"],
    );
    assert_says(
        &sentence("1.AAEDAQEPAAECAQMBAgUCAC0CAL22hAECAwEAAAEgAQAAAAACHFEILgC9toQBAaHy-Tcu-47BQ"),
        &["to confirm that it is still the leader"],
    );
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
