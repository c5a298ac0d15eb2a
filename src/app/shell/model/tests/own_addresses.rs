//! A reload, a bookmark and *Back* open the run that they name.

use super::tab::{BrowserTab, Storage};
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::text::{Failure, Notice};

const STEP: AppMsg = AppMsg::Key(Key::Playback(PlaybackMsg::Step { is_event: false }));
const STEP_BACK: AppMsg = AppMsg::Key(Key::Playback(PlaybackMsg::Back { is_event: true }));

fn with_two_branches() -> BrowserTab {
    let mut tab = BrowserTab::sandbox();
    tab.crash(3);
    tab.send(STEP_BACK);
    tab.crash(4);
    tab
}

fn branch_count(tab: &BrowserTab) -> usize {
    tab.page().session().unwrap().branches().len()
}

#[test]
fn a_bookmarked_or_pasted_address_opens_the_stored_run_with_its_branches() {
    for is_pasted in [false, true] {
        let first = with_two_branches();
        let mut second = first.beside(if is_pasted { "?lesson=timing" } else { first.address() });
        if is_pasted {
            second.send(AppMsg::LinkPasted(first.address().into()));
        }
        assert_eq!((second.moment(), branch_count(&second)), (first.moment(), 2));
        second.crash(1);
        assert_eq!(store::list(&second.storage).len(), 1);
    }
}

#[test]
fn an_older_address_opens_its_own_moment_and_offers_the_latest() {
    let mut first = BrowserTab::sandbox();
    let mut bookmarks = Vec::new();
    for node in 1..=3 {
        bookmarks.push(first.moment());
        first.crash(node);
        bookmarks.push(first.moment());
        first.send(STEP);
    }
    for bookmark in bookmarks {
        let mut second = first.beside(&format!("#{bookmark}"));
        assert_eq!(second.moment(), bookmark);
        let Some(Notice::Failed(Failure::EarlierState(id))) = second.page().notice.clone() else {
            panic!("{bookmark}")
        };
        second.send(Effect::Runs(RunsMsg::OpenSaved(id)));
        assert_eq!((second.moment(), store::list(&second.storage).len()), (first.moment(), 1));
    }
}

#[test]
fn another_run_of_the_same_cluster_is_not_called_an_earlier_state() {
    let (own, mut friend) = (with_two_branches(), BrowserTab::sandbox());
    friend.send(STEP);
    assert_eq!(own.beside(friend.address()).page().notice, None);
    friend.crash(3);
    assert_eq!(own.beside(friend.address()).page().notice, None);
}

#[test]
fn back_and_forward_switch_between_two_runs_of_the_user() {
    for is_full in [false, true] {
        let mut tab = BrowserTab::with(Storage { is_full, ..Storage::default() }, "?view=simple");
        let start = tab.address().to_owned();
        tab.crash(5);
        let first = tab.moment();
        tab.enter(&start);
        tab.crash(2);
        let second = tab.moment();
        for (index, moment) in [(0, &first), (1, &second), (0, &first)] {
            tab.go_to_entry(index);
            assert_eq!((&tab.moment(), tab.address()), (moment, &*format!("#{moment}")), "full: {is_full}");
        }
        assert_eq!(store::list(&tab.storage).len(), if is_full { 0 } else { 2 });
    }
}

#[test]
fn a_reload_keeps_the_beat() {
    for url in ["?lesson=tour&chapter=3&beat=2", "?lesson=two-leaders&chapter=1&beat=1"] {
        let mut tab = BrowserTab::open(url);
        tab.app.set_reduced_motion(true);
        tab.is_hurried = true;
        tab.send(AppMsg::Key(Key::Shortcut(Shortcut::Page(true))));
        let (beat, moment) = (tab.page().lesson_player.beat_parameter().unwrap(), tab.moment());
        tab.reload();
        assert_eq!((tab.page().lesson_player.beat_parameter(), tab.moment()), (Some(beat), moment));
    }
}

#[test]
fn a_walkthrough_is_not_mistaken_for_the_stored_run_of_its_first_step() {
    let mut author = with_two_branches();
    author.send(PageMsg::Walkthrough(AuthorMsg::Open));
    author.send(PageMsg::Walkthrough(AuthorMsg::Add));
    let mut walkthrough = author.page().author.draft.clone();
    walkthrough.steps[0].note = "Look".into();
    let link = format!("#{}", walkthrough.link().unwrap());
    for _ in 0..2 {
        let reader = author.beside(&link);
        assert_eq!((reader.page().walkthrough().is_some(), &reader.page().notice), (true, &None));
        author.crash(1);
    }
}
