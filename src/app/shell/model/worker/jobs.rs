//! Shares the page's one web worker between four features: *What if?*, *Find a violation* (`Page::hunting`), the state
//! editor's search for a run that leads to its table, and the sampling of election outcomes.
//!
//! [`PageEnvironment::hunt`] sends the worker a task, which replaces the running one. An empty task stops it.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::common::model::worker::Report;
use crate::app::panels::state_editor::model::state::HistorySearch;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::places::what_if::model::find_violation::HuntMsg;
use crate::app::places::what_if::model::state::{Activity, Tab, WhatIfMsg};
use crate::app::shell::model::page::Page;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;
use crate::label;

pub fn update_what_if(page: &mut Page, msg: WhatIfMsg, outside: &mut dyn PageEnvironment) {
    let effect = page.runs.session().and_then(|session| page.what_if.update(msg, session, outside));
    page.apply_all(effect, outside);
}

/// Handles a message of *Find a violation*. Starting to search (`Go`) or to shrink (`Small`) interrupts the job of
/// *What if?*.
pub fn update_search(page: &mut Page, msg: HuntMsg, outside: &mut dyn PageEnvironment) {
    if matches!(msg, HuntMsg::Go(..) | HuntMsg::Small) {
        page.what_if.interrupt();
        page.what_if.tab = Tab::Search;
    }
    if matches!(msg, HuntMsg::Small) {
        page.look.show(Overlay::Screen(Screen::WhatIf));
    }
    if let Some(task) = page.runs.session().and_then(|session| page.hunting.handle(msg, &session.run())) {
        outside.hunt(&task);
    }
}

/// Starts and stops jobs to suit the screen. An experiment ends by itself, so it continues while the user is elsewhere.
pub fn schedule(page: &mut Page, outside: &mut dyn PageEnvironment) {
    let screen = page.screen();
    if screen == Some(Screen::WhatIf) {
        page.what_if.resume_experiment(outside);
    } else if matches!(page.state_editor.history, HistorySearch::Running(_)) {
        page.what_if.interrupt();
    }
    let is_taken = page.what_if.activity != Activity::Idle;
    if is_taken {
        page.hunting.stop();
    } else if (page.navigation.is_hidden || screen != Some(Screen::WhatIf)) && page.hunting.stop() {
        outside.hunt("");
    }
    let run = page.context();
    let shows_outcomes =
        screen.is_none() && run.look.is_close && run.protocol.pane == Pane::Election && !run.is_asking();
    let wants_shares = shows_outcomes && !run.is_moving && !is_taken;
    page.outcomes.request(page.runs.session().filter(|_| wants_shares), outside);
}

/// Passes a report to the feature that started the job. Returns false if it is progress that is not on screen.
pub fn receive(page: &mut Page, json: &str, now_ms: f64, outside: &mut dyn PageEnvironment) -> bool {
    let is_searching = matches!(page.state_editor.history, HistorySearch::Running(_));
    match Report::parse(json) {
        Some(Report::Shares(shares)) => page.outcomes.receive(shares),
        Some(Report::Planning { attempts }) if is_searching => {
            page.state_editor.history = HistorySearch::Running(attempts);
        }
        Some(Report::History(result)) if is_searching => page.edit_table(StateEditorMsg::History(result), outside),
        None if is_searching => page.edit_table(StateEditorMsg::History(Err(label!("search-failed"))), outside),
        // The worker crashed while sampling. The list of outcomes is still right without their frequencies.
        None if page.outcomes.is_waiting() => {}
        report if page.what_if.activity == Activity::Idle => page.hunting.receive(report, now_ms),
        report => {
            page.what_if.receive(report, outside);
            return page.screen() == Some(Screen::WhatIf) || page.what_if.activity == Activity::Idle;
        }
    }
    true
}

/// Forgets every job, because the browser has refused to start the worker.
pub fn abandon(page: &mut Page) {
    page.hunting.stop();
    page.what_if.stop();
    page.state_editor.history = HistorySearch::Idle;
    page.outcomes.is_blocked = true;
}
