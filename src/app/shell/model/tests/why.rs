//! *Why?* on a page without a browser.

use super::Browser;
use crate::app::panels::why::model::WhyMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::cause::Topic;
use crate::session::Session;

/// Node 1 loses its disk, and is then elected without a committed write.
const LOST_WRITE: &str =
    "1.AAEDAQAAAwECBQYeARQBAQEGwI23AQDAhD0AAAAGAAIADAMAAQEAAwAAAQABAQEBAgAAAAAGwmVhC3YjCEcA5PKNAwGA2on-AgzI2q0A";

fn open(why: Option<&str>) -> Page {
    let mut page = Page::new(LOST_WRITE, &mut Browser::default());
    page.restore_view(true, |name| why.filter(|_| name == "why").map(str::to_owned));
    send(&mut page, Effect::Time(TimeMsg::GoToStep(71)));
    page
}

fn send(page: &mut Page, msg: impl Into<PageMsg>) {
    page.handle(msg.into(), 0, &mut Browser::default());
}

fn session(page: &Page) -> &Session {
    page.session().expect("a run is open")
}

#[test]
fn an_explanation_stays_while_its_events_are_visited_and_its_link_restores_it() {
    let mut page = open(None);
    send(&mut page, PageMsg::Why(WhyMsg::Open));
    send(&mut page, PageMsg::Why(WhyMsg::Ask(Topic::Commit)));
    let chain = page.explanation().unwrap().chain.clone();
    send(&mut page, Effect::Time(TimeMsg::GoToStep(chain.links[0].step)));
    assert_eq!((session(&page).position(), &page.explanation().unwrap().chain), (chain.links[0].step, &chain));
    assert_eq!(page.panels.why.parameter().as_deref(), Some("commit-71"));
    assert_eq!(open(Some("commit-71")).explanation().unwrap().chain, chain);
    for text in ["", "commit", "nonsense-71", "commit--1"] {
        assert!(open(Some(text)).explanation().is_none(), "{text}");
    }
}

#[test]
fn the_replay_without_a_cause_is_a_safe_branch() {
    let mut page = open(None);
    let original = session(&page).branch();
    send(&mut page, PageMsg::Why(WhyMsg::Open));
    send(&mut page, PageMsg::Why(WhyMsg::Replay(0)));
    assert!(page.explanation().is_none() && session(&page).branch() != original);
    let mut replay = session(&page).clone();
    while replay.has_future() && replay.step() {}
    assert!(replay.position() > 71 && replay.sim().violations().is_empty() && !replay.sim().has_lost_a_disk());
}
