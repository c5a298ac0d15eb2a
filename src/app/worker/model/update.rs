//! Passes each report to the feature that started the worker.

use super::protocol::Report;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::what_if::model::state::Activity;

impl Page {
    pub(crate) fn receive_report(&mut self, json: &str, now_ms: f64, outside: &mut dyn Outside) {
        let report = Report::parse(json);
        if self.what_if.activity == Activity::Idle {
            self.hunting.receive(report, now_ms);
        } else {
            self.receive_what_if(report, outside);
        }
    }
}
