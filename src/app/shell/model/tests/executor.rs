//! The executor picture in whole visits.

use super::tab::BrowserTab;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::ViewMsg;

fn arrangement(tab: &BrowserTab) -> Arrangement {
    tab.page().source().arrangement((85.0, 40.0))
}

/// The position, the tasks run within the next step, and the clock.
fn moment(tab: &BrowserTab) -> (u64, u32, u64) {
    let session = tab.page().session().unwrap();
    (session.position(), session.sim().tasks_into(), session.playhead_us())
}

#[test]
fn advancing_the_clock_runs_no_task_and_a_link_keeps_each_moment() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::ShowPane(Some(Pane::Executor)));
    assert!(tab.page().protocol_view.fills_stage());
    for _ in 0..20 {
        let ((position, tasks, _), next_us) = (moment(&tab), tab.page().session().unwrap().next_due_us());
        tab.send(Effect::AdvanceClock);
        assert_eq!(moment(&tab), (position, tasks, next_us));
        assert_eq!(moment(&BrowserTab::open(&format!("#{}", tab.moment()))), moment(&tab));
        tab.send(Effect::Playback(TimeMsg::Task));
        assert!(moment(&tab) > (position, tasks, next_us) && moment(&tab).2 == next_us);
        assert_eq!(moment(&BrowserTab::open(&format!("#{}", tab.moment()))), moment(&tab));
    }
}

#[test]
fn a_lesson_shows_its_own_panel_after_the_protocol_view_was_chosen() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::View(ViewMsg::Closer));
    tab.follow("?lesson=event-executor");
    assert_eq!(arrangement(&tab), Arrangement::Simple(Some(Pane::Executor)));
    tab.go(Place::Sandbox);
    assert_eq!(arrangement(&tab), Arrangement::Workspace(Pane::Next));
    tab.send(PageMsg::Navigate(NavigationMsg::ResumeLesson));
    assert_eq!(arrangement(&tab), Arrangement::Simple(Some(Pane::Executor)));
    tab.follow("?lesson=graceful-shutdown&view=protocol");
    assert_eq!(arrangement(&tab), Arrangement::Workspace(Pane::Next));
}
