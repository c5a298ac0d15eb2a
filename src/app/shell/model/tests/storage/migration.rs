//! Data stored by other versions.

use crate::app::common::model::preferences::{Preference, SystemOverride};
use crate::app::common::model::route::Screen;
use crate::app::common::model::test_storage::{Origin, Storage};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::shell::model::tests::tab::{BrowserTab, run_link};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::raft::Traffic;
use crate::scenario::Run;
use crate::session::Session;
use crate::text::Notice;
use std::cell::RefCell;

fn storage(items: &[(&str, &str)]) -> Origin {
    Origin::new(RefCell::new(items.iter().map(|&(key, value)| (key.into(), value.into())).collect()))
}

/// The `localStorage` of version 1.0 after editing four scenarios and selecting the dark theme.
pub fn release_storage() -> Origin {
    let json = include_str!("../../../../../../tests/golden/storage-1.0.json").replace("raftwerk.", "");
    Origin::new(RefCell::new(serde_json::from_str(&json).unwrap()))
}

#[test]
fn version_1_0_runs_open_unchanged_and_can_be_deleted() {
    let origin = release_storage();
    let links = format!("{}\n{}", origin.borrow()["run.1"], origin.borrow()["earlier.1"]);
    let mut tab = Visit::with(&origin);
    assert_eq!(tab.page.preferences.is_dark, SystemOverride::Yes);
    assert_eq!(Some(&*tab.session().run().to_link()), links.lines().next());
    tab.start_run("new");
    let old = tab.saved().split_off(1);
    for (run, fragment) in old.iter().zip(links.lines()) {
        tab.open_saved(&run.id);
        assert_eq!(tab.session().run().to_link(), fragment);
        tab.toggle(0);
    }
    assert_eq!(tab.saved().len(), 5);
    tab.start_run("new");
    for run in old {
        tab.send(Effect::Runs(RunsMsg::DeleteSaved(run.id)));
    }
    assert_eq!(tab.titles(), ["new"]);
}

#[test]
fn a_run_saved_by_an_old_tab_is_not_overwritten() {
    let origin = Origin::default();
    let mut tab = Visit::with(&origin);
    tab.start_run("new");
    let mut old = Run::newcomer();
    old.title = "old".into();
    origin.borrow_mut().insert("run.1".into(), old.to_link());
    tab.toggle(0);
    assert_eq!(tab.titles(), ["new", "old"]);
}

#[test]
fn unreadable_entries_are_kept_and_can_be_downloaded() {
    let items = [("run.1", "9.unknown"), ("earlier.1", "1.truncated"), ("run.2.x", "{\"future\":1}")];
    let mut tab = Visit::with(&storage(&items));
    assert_eq!(tab.page.notice, Some(Notice::LostRun));
    for number in 0..12 {
        tab.start_run(&number.to_string());
    }
    let files: Vec<_> = tab.saved().iter().filter_map(|run| store::export(&run.id, &tab.browser)).collect();
    assert_eq!(files.len(), 15);
    for (_, text) in items {
        assert!(files.iter().any(|file| file.contains(text)), "{text}");
    }
}

#[test]
fn preview_preferences_apply_until_they_are_changed() {
    let mut tab = Visit::with(&storage(&[("page.0", "2 1 0 3 1 16")]));
    let choices = tab.page.preferences;
    assert_eq!(
        (choices.is_dark, choices.reduces_motion, choices.is_protocol_view),
        (SystemOverride::Yes, SystemOverride::No, true)
    );
    assert!(
        tab.page.view_state.hidden_traffic.has(Traffic::Heartbeats)
            && !tab.page.view_state.hidden_traffic.has(Traffic::Votes)
    );
    tab.send(PageMsg::SetPreference(Preference::DarkTheme(SystemOverride::No)));
    tab.reload();
    assert_eq!(
        (tab.page.preferences.is_dark, tab.page.preferences.reduces_motion),
        (SystemOverride::No, SystemOverride::No)
    );
}

#[test]
fn preview_runs_open_and_are_saved_again() {
    let golden =
        include_str!("../../../../../../tests/golden/preview/links.txt").lines().filter(|line| !line.starts_with('#'));
    for fragment in golden.filter_map(|line| line.split(' ').nth(1)) {
        let original = Run::from_link(fragment).unwrap().unwrap();
        let mut tab = Visit::with(&storage(&[("run.1", fragment)]));
        tab.settle();
        assert_eq!(tab.session().run(), Session::from_run(original.clone()).unwrap().run());
        let differs = tab.session().difference().is_some();
        assert_eq!(tab.page.notice.is_some(), differs);

        tab.send(Effect::Rename("edited".into()));
        let edited = tab.branches();
        tab.reload();
        assert_eq!((tab.branches(), &tab.page.notice), (edited, &None));
        assert_eq!(tab.saved().into_iter().filter_map(|run| run.run).any(|run| run == original), differs);
    }
}

/// The storage of version 1.10 with one run, whose link is also in `run.1`.
fn mirrored_storage(title: &str) -> Origin {
    let origin = Origin::default();
    let mut tab = Visit::with(&origin);
    tab.start_run(title);
    assert!(!origin.borrow().contains_key("run.1"), "a save is not copied");
    origin.borrow_mut().insert("run.1".into(), tab.session().run().to_link());
    origin
}

#[test]
fn an_edited_or_deleted_run_does_not_return_from_its_copy() {
    let edits: [fn(&mut Visit); 2] = [|tab| tab.toggle(0), |tab| tab.start_run("other")];
    // Each pattern makes other writes fail, such as the removal of the copy.
    for (edit, failures) in edits.into_iter().flat_map(|edit| (0..=u8::MAX).map(move |failures| (edit, failures))) {
        let origin = mirrored_storage("old");
        let mut tab = Visit::with(&origin);
        let id = tab.page.runs.id().unwrap().to_owned();
        let copies = |tab: &Visit| tab.titles().iter().filter(|title| *title == "old").count();
        tab.browser.failures = failures;
        edit(&mut tab);
        tab.toggle(1);
        assert_eq!(copies(&tab), 1, "failures {failures:08b}");

        tab.browser.failures = 0;
        tab.start_run("new");
        tab.send(Effect::Runs(RunsMsg::DeleteSaved(id)));
        assert_eq!(copies(&Visit::with(&origin)), 0, "failures {failures:08b}");
    }
}

#[test]
fn a_deleted_run_does_not_return_although_nothing_was_saved_before() {
    for origin in [mirrored_storage("old"), storage(&[("run.1", &run_link(7))])] {
        let mut guest = Visit::at(&origin, &run_link(8));
        let [run] = &guest.saved()[..] else { panic!("{:?}", guest.saved()) };
        guest.send(Effect::Runs(RunsMsg::DeleteSaved(run.id.clone())));
        assert_eq!(Visit::with(&origin).saved(), []);
    }
}

#[test]
fn a_copy_that_version_1_failed_to_update_is_not_a_run() {
    let origin = mirrored_storage("old");
    let stale_link = origin.borrow()["run.1"].clone();
    Visit::with(&origin).toggle(0);
    assert!(!origin.borrow().contains_key("run.1"));
    origin.borrow_mut().insert("run.1".into(), stale_link);
    assert_eq!(Visit::with(&origin).titles(), ["old"]);
}

#[test]
fn a_returning_user_skips_the_first_screen() {
    let screen_of_new_tab =
        |local: Origin| BrowserTab::with(Storage { local, ..Storage::default() }, "").page().screen();
    let mut first_visit = BrowserTab::open("");
    first_visit.send(PageMsg::Unload);
    assert_eq!(screen_of_new_tab(first_visit.storage.local), Some(Screen::Welcome));

    let mut sandbox = BrowserTab::sandbox();
    sandbox.send(PageMsg::Unload);
    let upgraded = mirrored_storage("old");
    Visit::with(&upgraded).toggle(0);
    // Version 1 emptied `run.1` when the user deleted its run.
    for origin in [sandbox.storage.local, upgraded, release_storage(), storage(&[("run.1", "")])] {
        assert_eq!(screen_of_new_tab(origin), None);
    }
}
