//! Shares the page's one web worker between four features: *What if?*, *Find a violation* (`Page::violation_search`), the state
//! editor's search for a run that leads to its table, and the sampling of election outcomes.
//!
//! [`PageEnvironment::send_worker_task`] sends the worker a task, which replaces the running one. An empty task stops it.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::common::model::worker::Report;
use crate::app::panels::state_editor::model::state::HistorySearch;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::places::what_if::model::find_violation::FindViolationMsg;
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg, WorkerActivity};
use crate::app::shell::model::page::Page;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;

pub fn update_what_if(page: &mut Page, msg: WhatIfMsg, environment: &mut dyn PageEnvironment) {
    let opens_experiment = matches!(msg, WhatIfMsg::Show(Tab::Experiment));
    let cluster = page.cluster_for_new_run();
    let effect = page.runs.session().and_then(|session| page.what_if.update(msg, session, cluster, environment));
    page.apply_all(effect, environment);
    // The tab opens with a result, which shows what its fields are for.
    if opens_experiment && page.what_if.is_experiment_untouched() && !page.violation_search.is_running() {
        update_what_if(page, WhatIfMsg::Run, environment);
    }
}

/// Handles a message of *Find a violation*. Starting to search or to shrink interrupts the job of *What if?*.
pub fn update_violation_search(page: &mut Page, msg: FindViolationMsg, environment: &mut dyn PageEnvironment) {
    if matches!(msg, FindViolationMsg::Start(..) | FindViolationMsg::Shrink) {
        page.what_if.interrupt();
        page.what_if.tab = Tab::Search;
    }
    if matches!(msg, FindViolationMsg::Shrink) {
        page.view_state.show(Overlay::Screen(Screen::WhatIf));
    }
    let Some(session) = page.runs.session() else { return };
    let run = if matches!(msg, FindViolationMsg::Shrink) { session.run() } else { page.cluster_for_new_run() };
    if let Some(task) = page.violation_search.handle(msg, &run) {
        environment.send_worker_task(&task);
    }
}

/// Starts and stops jobs to suit the screen. An experiment ends by itself, so it continues while the user is elsewhere.
pub fn schedule_jobs(page: &mut Page, environment: &mut dyn PageEnvironment) {
    let screen = page.screen();
    if screen == Some(Screen::WhatIf) {
        page.what_if.resume_experiment(environment);
    } else if matches!(page.state_editor.history_search, HistorySearch::Running(_)) {
        page.what_if.interrupt();
    }
    let is_what_if_busy = page.what_if.activity != WorkerActivity::Idle;
    // The search for a violation ends if *What if?* has taken the worker, or if nobody is watching. In the second case,
    // the worker must be told too; `stop` returns whether a search was running.
    if is_what_if_busy {
        page.violation_search.stop();
    } else if (page.navigation.is_tab_hidden || screen != Some(Screen::WhatIf)) && page.violation_search.stop() {
        environment.send_worker_task("");
    }
    let context = page.context();
    let is_protocol_view = context.view_state.is_protocol_view;
    let shows_outcomes = screen.is_none()
        && is_protocol_view
        && context.protocol_view.pane == Pane::Election
        && !context.hides_predictions();
    let wants_sampling = shows_outcomes && !context.is_moving && !is_what_if_busy;
    page.outcome_sampling.request(page.runs.session().filter(|_| wants_sampling), environment);
}

/// Passes a report to the feature that started the job. A report that cannot be parsed means that the worker has
/// crashed. Returns whether the page must be redrawn.
pub fn receive_report(page: &mut Page, json: &str, now_ms: f64, environment: &mut dyn PageEnvironment) -> bool {
    let is_searching_history = matches!(page.state_editor.history_search, HistorySearch::Running(_));
    match Report::parse(json) {
        Some(Report::Shares(shares)) => page.outcome_sampling.receive(shares),
        Some(Report::Planning { attempts }) if is_searching_history => {
            page.state_editor.history_search = HistorySearch::Running(attempts);
        }
        Some(Report::History(result)) if is_searching_history => {
            page.edit_table(StateEditorMsg::History(result), environment);
        }
        None if is_searching_history => {
            page.edit_table(StateEditorMsg::History(Err(label!("search-failed"))), environment);
        }
        // The worker crashed while sampling. The list of outcomes is still right without their frequencies.
        None if page.outcome_sampling.is_waiting() => {}
        report if page.what_if.activity == WorkerActivity::Idle => page.violation_search.receive(report, now_ms),
        report => {
            page.what_if.receive(report, environment);
            return page.screen() == Some(Screen::WhatIf) || page.what_if.activity == WorkerActivity::Idle;
        }
    }
    true
}

/// Forgets every job, because the browser has refused to start the worker.
pub fn abandon_all(page: &mut Page) {
    page.violation_search.stop();
    page.what_if.stop();
    page.state_editor.history_search = HistorySearch::Idle;
    page.outcome_sampling.is_worker_blocked = true;
}
