//! Why each rule of KRaft is needed. The same events are played with the rule and without it; with it nothing breaks.

use raftwerk::raft::Form;
use raftwerk_course::demos::kraft::{SCRIPTS, settings};
use raftwerk_course::play::Play;

/// Without the rule the property is broken; with it none is.
fn breaks(rule: &str) {
    let script = SCRIPTS.iter().find(|script| script.0 == rule).expect("it has a script");
    let (_, servers, _, events, property) = script;
    for form in [Form::SeparateEvents, Form::OnePoll] {
        let mut is_on = Play::of(*servers, form, settings(script, true));
        is_on.play(events);
        assert_eq!((is_on.broken(), &is_on.faults), (vec![], &vec![]), "\n#{}", is_on.link());
        let mut is_off = Play::of(*servers, form, settings(script, false));
        is_off.play(events);
        assert!(is_off.broken().contains(property), "{:?}\n#{}", is_off.broken(), is_off.link());
    }
}

#[test]
fn kraft_f01_one_vote() {
    breaks("one_vote");
}

#[test]
fn kraft_f02_vote_on_disk() {
    breaks("vote_on_disk");
}

#[test]
fn kraft_f03_compare_logs() {
    breaks("compare_logs");
}

#[test]
fn kraft_f04_own_epoch() {
    breaks("own_epoch");
}

#[test]
fn kraft_f05_only_voters() {
    breaks("only_voters");
}

#[test]
fn kraft_f06_one_change() {
    breaks("one_change");
}
