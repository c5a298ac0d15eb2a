//! *Undo* reverts only a change that is visible at the current position.

use super::*;
use crate::app::panels::branches::model::origin;
use crate::app::panels::why::model::WhyMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::session::{ActError, BRANCHES_MAX, Condition, Edit, Jump};
use crate::sim::Command;
use crate::text::Notice;

#[test]
fn after_rewinding_undo_goes_back_before_the_visible_move_and_keeps_the_later_ones() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    let before_crash = sandbox.session().position();
    sandbox.click("Crash, 5");
    let after_crash = sandbox.session().position();
    sandbox.click("Write");
    let actions = sandbox.session().commands().to_vec();
    sandbox.go_to(after_crash);
    assert!(matches!(sandbox.visit.page.context().to_undo(), Some(Edit::Act(Command::Crash { .. }))));
    sandbox.click("Undo");
    assert_eq!((sandbox.session().position(), sandbox.session().commands()), (before_crash, actions.as_slice()));

    sandbox.go_to(0);
    assert_eq!(sandbox.visit.page.context().to_undo(), None);
    sandbox.click("Undo");
    assert_eq!((sandbox.session().position(), sandbox.session().commands()), (0, actions.as_slice()));
}

#[test]
fn going_back_passes_over_clusters_that_were_never_used() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    let run = sandbox.session().run();
    for family in [Family::KRaft, Family::Classic, Family::KRaft, Family::Classic] {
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

fn undo_label(sandbox: &Sandbox) -> Option<String> {
    sandbox.visit.page.context().undo_label()
}

#[test]
fn undo_passes_through_an_added_node_and_stays_in_its_run() {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write, Deliver all");
    let raft_run = sandbox.visit.saved();
    sandbox.visit.send(PageMsg::SwitchProtocol(Family::KRaft));
    sandbox.click("Force timeout, 1, Deliver all, Write, Deliver all, Add node");
    assert_eq!(sandbox.visit.page.context().fresh_edit(), Some(&Edit::AddNode));
    let whole_run = sandbox.session().run();

    sandbox.click("Undo, Undo, Undo, Undo, Undo");
    assert_eq!((sandbox.session().commands(), sandbox.sim().replicas()), (&[][..], 5));
    sandbox.click("Undo");
    assert_eq!(sandbox.visit.page.notice, Some(Notice::NothingToUndo { has_previous_run: true }));
    assert_eq!(sandbox.visit.saved()[1..], raft_run);

    (0..5).for_each(|_| _ = sandbox.visit.send(Effect::Branches(BranchMsg::Redo)));
    assert_eq!(sandbox.session().run(), whole_run);
}

/// Branch 1 crashes node 1 instead of delivering the write. Branch 0 is on screen, at its end.
fn with_crash_in_other_branch() -> Sandbox {
    let mut sandbox = Sandbox::elected(Family::Classic);
    sandbox.click("Write");
    let after_write = sandbox.session().position();
    sandbox.click("Deliver all");
    sandbox.go_to(after_write);
    sandbox.click("Crash, 1");
    sandbox.visit.send(Effect::Branches(BranchMsg::Switch(0)));
    sandbox.go_to(sandbox.session().length());
    sandbox
}

#[test]
fn each_branch_undoes_its_own_edits() {
    let mut sandbox = with_crash_in_other_branch();
    let crashed_branch = sandbox.visit.branches().remove(1);
    assert_eq!(undo_label(&sandbox).unwrap(), "Undo the delivery");
    sandbox.click("Undo, Undo");
    assert_eq!(sandbox.visit.branches()[1], crashed_branch);

    // Only this branch still has the write, so it stays.
    sandbox.visit.send(Effect::Branches(BranchMsg::Switch(1)));
    assert_eq!(undo_label(&sandbox).unwrap(), "Undo the crash");
    sandbox.click("Undo");
    let (_, moves_before_crash) = crashed_branch.1.commands.split_last().unwrap();
    assert_eq!((sandbox.session().branch(), sandbox.session().commands()), (1, moves_before_crash));
}

#[test]
fn the_button_names_a_branch_that_it_brings_back() {
    let mut sandbox = with_crash_in_other_branch();
    sandbox.visit.send(Effect::Branches(BranchMsg::Name(1, "Crash".into())));
    assert_eq!(undo_label(&sandbox).unwrap(), "Undo renaming “Crash”");
    let branches = sandbox.visit.branches();
    sandbox.visit.send(Effect::Branches(BranchMsg::Remove(1)));
    assert_eq!(undo_label(&sandbox).unwrap(), "Undo removing “Crash”");
    sandbox.click("Undo");
    assert_eq!(sandbox.visit.branches(), branches);
}

#[test]
fn undo_brings_back_no_branch_beyond_the_limit() {
    let mut sandbox = with_crash_in_other_branch();
    sandbox.visit.send(Effect::Branches(BranchMsg::Remove(1)));
    let session = sandbox.visit.page.runs.session_mut().unwrap();
    while session.branches().len() < BRANCHES_MAX {
        session.seek(0);
        session.act(Command::Pause { replica: ReplicaId(0) }).unwrap();
    }
    session.switch(0);
    sandbox.click("Undo");
    assert_eq!(sandbox.visit.page.notice, Some(Notice::Cannot(ActError::TooManyBranches)));
}

#[test]
fn after_undo_the_protocol_view_describes_the_last_event() {
    let mut sandbox = Sandbox::new(Family::Classic);
    sandbox.visit.send(Effect::View(ViewMsg::ToggleProtocolView));
    sandbox.click("Force timeout, 1");
    let narration = sandbox.visit.page.source().narration();
    sandbox.click("Crash, 3, Undo");
    assert_eq!(sandbox.visit.page.source().narration(), narration);
}

#[test]
fn back_finds_the_last_result_however_long_the_run_has_been_quiet() {
    let position_after_back = |event_count| {
        let mut sandbox = Sandbox::committed(Family::Classic);
        sandbox.visit.step(event_count);
        sandbox.click("Crash, 3, Back");
        sandbox.session().position()
    };
    assert!(position_after_back(100) > 0);
    assert_eq!(position_after_back(2_000), position_after_back(100));
}

#[test]
fn a_branch_is_described_by_the_users_move() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox.click("Back");
    let position = sandbox.session().position();
    sandbox.click("Add node");
    let text = origin(sandbox.session(), &sandbox.session().branches()[1]).unwrap();
    assert!(
        text.contains(&format!("after event {position} ")) && text.contains("Node 6") && !text.contains("restart"),
        "{text}"
    );
}

#[test]
fn a_replay_without_the_cause_ends_on_the_write_that_was_asked_about() {
    let mut sandbox = Sandbox::committed(Family::Classic);
    sandbox
        .click("Partition, 1, Split, Write, Deliver all, Force timeout, 2, Deliver all, Write, 2, Deliver all, Heal");
    while !sandbox.headline().contains("x = 2") || sandbox.values(1).contains(&2) {
        sandbox.click("Step");
    }
    sandbox.visit.send(PageMsg::Why(WhyMsg::Open));
    while sandbox.visit.page.is_testing_causes() {
        sandbox.visit.send(PageMsg::Why(WhyMsg::Continue));
    }
    sandbox.visit.send(PageMsg::Why(WhyMsg::Replay(0)));
    sandbox.watch();
    let session = sandbox.session();
    let committed_count = |position| session.after_step(position).unwrap().committed_log().end_offset();
    assert_eq!([session.position() - 1, session.position()].map(committed_count), [1, 3], "x = 2 is entry 2");
    assert!(session.has_future());
    let text = origin(sandbox.session(), &sandbox.session().branches()[1]).unwrap();
    assert!(!text.contains("with “"), "{text}");
}
