//! Saved runs.

use crate::app::common::model::test_storage::Origin;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::shell::model::tests::storage::migration::release_storage;
use crate::app::shell::model::tests::visit::Branches;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::raft::Family;
use crate::scenario::Run;
use crate::seeds::cases;
use crate::text::Notice;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::collections::BTreeMap;

fn branch_off(tab: &mut Visit) {
    tab.step(8);
    tab.toggle(1);
    tab.toggle(2);
    tab.step(20);
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(3)));
    tab.toggle(3);
}

#[test]
fn each_run_has_one_entry_and_each_tab_reloads_its_own() {
    let origin = Origin::default();
    let (mut left, mut right) = (Visit::with(&origin), Visit::with(&origin));
    for title in ["a", "b", "c", "left"] {
        left.start_run(title);
    }
    right.start_run("right");
    for _ in 0..7 {
        left.toggle(0);
        right.toggle(1);
    }
    assert_eq!(left.titles(), ["right", "left", "c", "b", "a"]);
    left.reload();
    assert_eq!(left.session().base().title, "left");
    assert_eq!(Visit::with(&origin).branches(), right.branches());
}

#[test]
fn conflicting_edits_become_two_runs() {
    let origin = Origin::default();
    let mut left = Visit::with(&origin);
    left.start_run("shared");
    let mut right = Visit::with(&origin);
    right.step(5);
    right.send(PageMsg::TabHidden(true));
    left.toggle(0);
    assert_eq!(left.saved().len(), 1, "playing is not an edit");
    for _ in 0..3 {
        right.toggle(1);
        left.toggle(0);
    }
    assert_eq!(left.saved().len(), 2);
    for tab in [&mut left, &mut right] {
        let before = tab.branches();
        tab.reload();
        assert_eq!(tab.branches(), before);
    }
}

#[test]
fn branches_survive_a_reload() {
    let mut tab = Visit::with(&Origin::default());
    branch_off(&mut tab);
    tab.send(Effect::Branches(BranchMsg::Name(0, "two\tcrashes".into())));
    // Long enough to be replayed in several chunks.
    tab.step(20_000);
    let before = tab.branches();
    tab.reload();
    assert_eq!(tab.branches(), before);
    tab.send(Effect::Playback(PlaybackMsg::GoToStep(1)));
    tab.toggle(0);
    assert_eq!(tab.session().branch(), 2);
}

#[test]
fn a_failed_write_changes_nothing_and_offers_a_complete_backup() {
    let origin = release_storage();
    let mut tab = Visit::with(&origin);
    let stored = origin.borrow().clone();
    tab.browser.failures = u8::MAX;
    tab.start_run("unsaved");
    assert_eq!(tab.page.notice, Some(Notice::NotKept));
    branch_off(&mut tab);
    assert_eq!(tab.page.notice, Some(Notice::NotKept), "the other branch is not called kept");
    assert_eq!(*origin.borrow(), stored);

    let branches = tab.branches();
    for title in ["a", "b", "c"] {
        tab.start_run(title);
    }
    let unsaved = tab.page.runs.unsaved().find(|session| session.base().title == "unsaved").unwrap();
    let mut elsewhere = Visit::with(&Origin::default());
    elsewhere.paste(&store::backup(unsaved)[0]);
    assert_eq!(elsewhere.branches(), branches);
}

#[test]
fn an_invalid_backup_is_rejected() {
    let mut tab = Visit::with(&Origin::default());
    branch_off(&mut tab);
    let (before, file) = (tab.branches(), store::backup(tab.session()).remove(0));
    let other_cluster = Run::newcomer().resized(3).to_link();
    for (path, value) in [
        ("", serde_json::json!([])),
        ("/0/id", 0.into()),
        ("/0/id", u32::MAX.into()),
        ("/0/length", u64::MAX.into()),
        ("/0/fork/command/crash/replica", 9.into()),
        ("/1/link", "".into()),
        ("/1/link", other_cluster.into()),
    ] {
        let mut json: serde_json::Value = serde_json::from_str(&file).unwrap();
        *json.pointer_mut(&format!("/raftwerk_branches{path}")).unwrap() = value;
        tab.paste(&json.to_string());
        assert!(matches!(tab.page.notice.take(), Some(Notice::CannotOpen(_))), "{path}");
        assert_eq!(tab.branches(), before);
    }
}

#[test]
fn edits_to_a_shared_run_survive_a_reload() {
    let edits: [fn(&mut Visit); 2] = [|tab| tab.toggle(1), |tab| _ = tab.send(Effect::Rename("mine".into()))];
    for edit in edits {
        let mut tab = Visit::at(&Origin::default(), &Run::of(Family::KRaft).to_link());
        edit(&mut tab);
        let before = tab.branches();
        tab.reload();
        assert_eq!(tab.branches(), before);
    }
}

/// Opens a saved run in a copy of the storage.
fn reopen(origin: &Origin, id: &str) -> Branches {
    let mut tab = Visit::with(&Origin::new((**origin).clone()));
    assert!(tab.saved().iter().any(|run| run.id == id), "{id} is gone");
    tab.open_saved(id);
    tab.branches()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: cases(40), max_shrink_iters: 50, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    /// The model maps each id to the state that a tab last reported as saved. Nothing here undoes a command.
    #[test]
    fn two_tabs_with_failing_storage_lose_nothing(
        actions in prop::collection::vec((0..2_usize, 0..10, 0..5_u8, prop_oneof![Just(0), any::<u8>()]), 40)
    ) {
        let origin = release_storage();
        let mut tabs = [Visit::with(&origin), Visit::with(&origin)];
        let mut model: BTreeMap<_, _> = tabs[0].saved().into_iter().map(|run| (run.id.clone(), reopen(&origin, &run.id))).collect();
        for (turn, (which, action, number, failures)) in actions.into_iter().enumerate() {
            let tab = &mut tabs[which];
            tab.browser.failures = failures;
            match action {
                0 => tab.start_run(&format!("run {turn}")),
                1 => tab.open_saved(model.keys().nth(turn % model.len()).unwrap()),
                2 => tab.reload(),
                3 => _ = tab.send(Effect::Runs(RunsMsg::Back)),
                4 => _ = tab.send(Effect::Playback(PlaybackMsg::GoToStep(number.into()))),
                5 => _ = tab.send(Effect::Branches(BranchMsg::Switch(number.into()))),
                _ => {
                    let stored = origin.borrow().clone();
                    tab.step(3);
                    tab.toggle(number);
                    if tab.page.notice == Some(Notice::NotKept) {
                        prop_assert_eq!(&*origin.borrow(), &stored);
                    } else {
                        let id = tab.page.runs.id().unwrap();
                        prop_assert_eq!(reopen(&origin, id), tab.branches());
                        let before = model.insert(id.into(), tab.branches()).unwrap_or_default();
                        prop_assert!(extends(&model[id], &before), "{id} was overwritten");
                    }
                }
            }
            let migrated = tab.saved().iter().filter(|run| run.id.starts_with("v1-")).count();
            prop_assert_eq!(migrated, 4, "a stale mirror is not another run");
        }
        for (id, branches) in &model {
            prop_assert!(extends(&reopen(&origin, id), branches), "{id} lost commands");
        }
    }
}

fn extends(new: &Branches, old: &Branches) -> bool {
    old.iter()
        .all(|(_, old)| new.iter().any(|(_, new)| new.title == old.title && new.commands.starts_with(&old.commands)))
}
