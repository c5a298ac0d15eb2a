//! Shows why each rule of KRaft is needed. The same events violate a safety property only if the rule is disabled.

use raftwerk::raft::{ExecutorMode, Rule};
use raftwerk_course::demos::kraft::{DEMOS, settings};
use raftwerk_course::play::Play;

/// Without the rule the property is broken; with it none is.
fn breaks(rule: Rule) {
    let script = DEMOS.iter().find(|script| script.0 == rule).expect("it has a script");
    let (_, servers, _, events, property) = script;
    for mode in [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll] {
        let mut is_on = Play::with_protocol(*servers, mode, settings(script, true));
        is_on.play(events);
        assert_eq!((is_on.violated_properties(), &is_on.faults), (vec![], &vec![]), "\n#{}", is_on.link());
        let mut is_off = Play::with_protocol(*servers, mode, settings(script, false));
        is_off.play(events);
        assert!(
            is_off.violated_properties().contains(property),
            "{:?}\n#{}",
            is_off.violated_properties(),
            is_off.link()
        );
    }
}

#[test]
fn safety_requires_one_vote_per_epoch() {
    breaks(Rule::OneVote);
}

#[test]
fn safety_requires_persisting_a_vote_before_sending_it() {
    breaks(Rule::VoteOnDisk);
}

#[test]
fn safety_requires_comparing_logs_before_voting() {
    breaks(Rule::CompareLogs);
}

#[test]
fn safety_requires_a_record_of_the_current_epoch_before_the_high_watermark_advances() {
    breaks(Rule::OwnEpoch);
}

#[test]
fn safety_requires_counting_only_voters() {
    breaks(Rule::OnlyVoters);
}

#[test]
fn safety_requires_one_voter_change_at_a_time() {
    breaks(Rule::OneChange);
}
