//! *Undo* reverts only a change that is visible at the current position.

use super::*;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::session::{Condition, Edit, Jump};
use crate::sim::Command;

#[test]
fn after_rewinding_undo_goes_back_before_the_visible_move_and_keeps_the_later_ones() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    let before_crash = sandbox.session().position();
    sandbox.click("Crash, 5");
    let after_crash = sandbox.session().position();
    sandbox.click("Write");
    let actions = sandbox.session().actions().to_vec();
    sandbox.go_to(after_crash);
    assert!(matches!(sandbox.visit.page.context().to_undo(), Some(Edit::Act(Command::Crash { .. }))));
    sandbox.click("Undo");
    assert_eq!((sandbox.session().position(), sandbox.session().actions()), (before_crash, actions.as_slice()));

    sandbox.go_to(0);
    assert_eq!(sandbox.visit.page.context().to_undo(), None);
    sandbox.click("Undo");
    assert_eq!((sandbox.session().position(), sandbox.session().actions()), (0, actions.as_slice()));
}

#[test]
fn going_back_passes_over_clusters_that_were_never_used() {
    let mut sandbox = Sandbox::elected(Family::PAPER);
    let run = sandbox.session().run();
    for family in [Family::KAFKA, Family::PAPER, Family::KAFKA, Family::PAPER] {
        sandbox.visit.send(PageMsg::SwitchProtocol(family));
    }
    sandbox.visit.send(Effect::Runs(RunsMsg::Back));
    assert_eq!(sandbox.session().run(), run);
}

#[test]
fn undo_is_offered_only_directly_after_its_move() {
    let is_offered = |sandbox: &Sandbox| sandbox.visit.page.context().fresh_edit().is_some();
    for family in Family::ALL {
        let mut sandbox = Sandbox::elected(family);
        for clicks in ["Write", "Deliver all", "Crash, 1"] {
            sandbox.click(clicks);
            assert!(is_offered(&sandbox), "{clicks}");
        }
        let after_crash = sandbox.session().position();
        sandbox.click("Step");
        assert!(!is_offered(&sandbox));
        sandbox.go_to(after_crash);
        assert!(is_offered(&sandbox));

        sandbox.visit.send(Effect::Playback(PlaybackMsg::PlayPause));
        sandbox.visit.send(Effect::perform([Command::Crash { replica: ReplicaId(1), keep_unflushed: false }]));
        let after_second_crash = sandbox.session().position();
        while sandbox.session().position() == after_second_crash {
            sandbox.visit.send(PageMsg::Tick(250.0));
        }
        assert!(is_offered(&sandbox), "while playback goes on");
        sandbox.visit.send(Effect::Playback(PlaybackMsg::PlayPause));
        assert!(!is_offered(&sandbox));

        sandbox.visit.send(Effect::Playback(PlaybackMsg::Until(Condition::Next(Jump::Election))));
        sandbox.watch();
        assert!(is_offered(&sandbox), "a skip can be undone too");
        sandbox.click("Step");
        assert!(!is_offered(&sandbox));
    }
}
