//! The browser's *Back* returns to a run that another has replaced, however each of them was opened.

use super::tab::{BrowserTab, run_link};
use crate::app::common::model::route::Screen;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::scenario::Run;

fn drop_file(tab: &mut BrowserTab, text: String) {
    tab.send(Effect::Runs(RunsMsg::OpenText(text)));
}

fn scenario(seed: u64) -> String {
    Run::from_link(&run_link(seed)).unwrap().unwrap().to_json()
}

/// Another tab, which has saved a run.
fn save_elsewhere(tab: &BrowserTab, seed: u64) -> BrowserTab {
    let mut other_tab = tab.beside(&format!("#{}", run_link(seed)));
    other_tab.crash(5);
    other_tab
}

/// Opens a run with a seed.
type Opener = fn(&mut BrowserTab, u64);

const WAYS_TO_OPEN: [(&str, Opener); 10] = [
    ("a file", |tab, seed| drop_file(tab, scenario(seed))),
    ("a file dropped on Help", |tab, seed| {
        tab.go(Place::Help);
        drop_file(tab, scenario(seed));
    }),
    ("a pasted link", |tab, seed| tab.send(AppMsg::LinkPasted(format!("#{}", run_link(seed))))),
    ("a pasted link with a view", |tab, seed| {
        tab.send(AppMsg::LinkPasted(format!("?view=protocol#{}", run_link(seed))));
    }),
    ("a pasted link to a saved run", |tab, seed| {
        tab.send(AppMsg::LinkPasted(save_elsewhere(tab, seed).address().into()));
    }),
    ("a followed link", |tab, seed| tab.follow(&format!("#{}", run_link(seed)))),
    ("the address bar", |tab, seed| tab.enter(&format!("#{}", run_link(seed)))),
    ("a new cluster", |tab, seed| tab.send(Effect::Begin(Box::new(Run::newcomer().at_start(seed))))),
    ("the list of saved runs", |tab, seed| {
        let id = save_elsewhere(tab, seed).page().runs.id().unwrap().to_owned();
        tab.send(Effect::Show(Overlay::Screen(Screen::Lessons)));
        tab.send(AppMsg::Lessons(ListMsg::SavedRuns(RunsMsg::OpenSaved(id))));
    }),
    ("a walkthrough", |tab, seed| {
        let steps = vec![Step { note: "Look".into(), link: run_link(seed), ..Step::default() }];
        drop_file(tab, format!("#{}", Walkthrough::new("Lecture".into(), steps).link().unwrap()));
    }),
];

/// Goes back and forward again, and returns whether that showed `old_moment` and then the current one.
fn can_return(tab: &mut BrowserTab, old_moment: &str) -> bool {
    let new_moment = tab.moment();
    assert_ne!(new_moment, old_moment);
    tab.back();
    let has_returned = tab.moment() == old_moment && tab.page().screen().is_none();
    tab.go_to_entry(tab.index + 1);
    has_returned && tab.moment() == new_moment
}

#[test]
fn back_and_forward_lead_between_any_two_runs() {
    let mut failures = Vec::new();
    for (first_name, open_first) in WAYS_TO_OPEN {
        for (second_name, open_second) in WAYS_TO_OPEN {
            for is_edited in [false, true] {
                let mut tab = BrowserTab::sandbox();
                tab.is_hurried = true;
                let mut open = |opener: Opener, seed| {
                    opener(&mut tab, seed);
                    if is_edited && tab.page().lesson_player.course().is_none() {
                        tab.crash(2);
                    }
                    tab.moment()
                };
                let first_moment = open(open_first, 71);
                open(open_second, 72);
                if !can_return(&mut tab, &first_moment) {
                    failures.push(format!("{first_name}, then {second_name}; edited: {is_edited}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn back_returns_to_a_run_that_was_edited_and_replaced_during_playback() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    tab.crash(2);
    assert!(tab.page().is_moving());
    let moment = tab.moment();
    let other_protocol = tab.page().session().unwrap().base().protocol.family().other();
    tab.send(PageMsg::SwitchProtocol(other_protocol));
    assert!(can_return(&mut tab, &moment));
}

#[test]
fn back_returns_to_an_election_or_a_lesson() {
    for url in ["?election", "?lesson=two-leaders"] {
        let mut tab = BrowserTab::open(url);
        let moment = tab.moment();
        drop_file(&mut tab, scenario(71));
        assert!(can_return(&mut tab, &moment), "{url}");
    }
}

#[test]
fn edits_and_rejected_files_add_no_entry() {
    let mut tab = BrowserTab::open(&format!("#{}", run_link(71)));
    tab.crash(2);
    drop_file(&mut tab, r#"{"format":1}"#.into());
    assert_eq!(tab.entry_count(), 1);
}
