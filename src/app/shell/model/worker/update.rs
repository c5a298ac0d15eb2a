//! Passes each report to the feature that started the worker.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::worker::Report;
use crate::app::panels::state_editor::model::state::HistorySearch;
use crate::app::places::what_if::model::state::Activity;
use crate::label;

impl Page {
    pub(crate) fn receive_report(&mut self, json: &str, now_ms: f64, outside: &mut dyn Outside) {
        let is_searching = matches!(self.state_editor.history, HistorySearch::Running(_));
        match Report::parse(json) {
            Some(Report::Shares(shares)) => self.receive_shares(shares),
            Some(Report::Planning { attempts }) if is_searching => {
                self.state_editor.history = HistorySearch::Running(attempts);
            }
            Some(Report::History(result)) if is_searching => self.receive_history(result, outside),
            None if is_searching => self.receive_history(Err(label!("search-failed")), outside),
            // The outcomes are still right without their shares.
            None if self.awaits_shares() => {}
            report if self.what_if.activity == Activity::Idle => self.hunting.receive(report, now_ms),
            report => self.receive_what_if(report, outside),
        }
    }
}
