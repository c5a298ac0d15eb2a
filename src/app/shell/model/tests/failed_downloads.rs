//! A lesson that fails to download is not mistaken for one that does not exist.

use super::tab::{BrowserTab, PLACES, run_link};
use crate::app::shell::model::app::{AppMsg, LessonDownload};
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::text::Notice;

fn follow_offline(url: &str) -> BrowserTab {
    let mut tab = BrowserTab::open("");
    tab.is_offline = true;
    tab.follow(url);
    assert!(tab.app.awaits_lesson());
    assert_eq!(tab.app.place_states().download, LessonDownload::Failed);
    assert_eq!(tab.page().notice, None);
    tab
}

fn links_that_need_lessons() -> [String; 2] {
    let lecture = Walkthrough::new("Lecture".into(), vec![Step::of_lesson("timing")]);
    ["?lesson=tour".to_owned(), format!("#{}", lecture.link().unwrap())]
}

#[test]
fn the_address_is_kept_until_another_attempt_or_a_reload_succeeds() {
    for url in links_that_need_lessons() {
        for try_again in [BrowserTab::reload, |tab: &mut BrowserTab| tab.send(AppMsg::RetryLessons)] {
            let mut tab = follow_offline(&url);
            try_again(&mut tab);
            assert!(tab.app.awaits_lesson());
            assert_eq!(tab.address(), url);

            tab.is_offline = false;
            try_again(&mut tab);
            assert!(!tab.app.awaits_lesson() && tab.page().lesson_player.course().is_some(), "{url}");
            assert_eq!(tab.page().notice, None);
        }
    }
}

#[test]
fn a_lesson_is_called_unknown_only_after_the_download() {
    let mut tab = follow_offline("?lesson=paxos");
    tab.is_offline = false;
    tab.send(AppMsg::RetryLessons);
    assert_eq!(tab.page().notice, Some(Notice::NoLesson));
}

#[test]
fn the_rest_of_the_page_stays_within_reach() {
    for url in links_that_need_lessons() {
        for msg in PLACES.map(AppMsg::Go).into_iter().chain([AppMsg::LinkPasted(format!("#{}", run_link(7)))]) {
            let mut tab = follow_offline(&url);
            tab.send(msg.clone());
            assert!(!tab.app.awaits_lesson(), "{msg:?} at {url}");
        }
    }
}
