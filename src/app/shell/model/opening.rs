//! Opens links, files and saved runs, and saves the current run.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::log_import;
use crate::app::panels::state_editor::model::draft::EditorMsg;
use crate::app::stage::playback::model::player::Time;
use crate::app::stage::run::model::tools::Toolbar;
use crate::app::stage::saved_runs::model::current::{self, RunsMsg, Source};
use crate::scenario::Run;
use crate::text::Notice;

impl Page {
    pub(crate) fn open(&mut self, mut msg: RunsMsg, outside: &mut dyn Outside) {
        if let RunsMsg::Given(text) = &mut msg
            && self.is_for_state_editor(text)
        {
            return self.update_editor(EditorMsg::Paste(std::mem::take(text)), outside);
        }
        if let RunsMsg::Address(text) | RunsMsg::Given(text) = &msg {
            let source = if matches!(msg, RunsMsg::Address(_)) { Source::Address } else { Source::Given };
            match self.open_document(text, source, outside) {
                Ok(true) => return,
                Ok(false) => {}
                Err(error) => return self.notice = self.runs.fail(source, error),
            }
        }
        // What is neither a run nor a link may be what a real cluster has printed.
        if let RunsMsg::Given(text) = &mut msg
            && !current::is_run(text)
        {
            match log_import::embedded_scenario(text) {
                Some(scenario) => *text = scenario.to_owned(),
                None if log_import::may_be_log(text) => return self.import_text(text, outside),
                None => {}
            }
        }
        let (generation, is_navigation) = (self.runs.generation(), matches!(msg, RunsMsg::Address(_)));
        self.notice = self.runs.update(msg, outside);
        // Rejected input leaves the lesson, the log and the open panel as they are.
        if is_navigation || self.runs.generation() != generation {
            self.leave_previous_run(outside);
        }
    }

    pub(crate) fn begin_run(&mut self, run: Run, outside: &mut dyn Outside) {
        let generation = self.runs.generation();
        self.notice = Some(self.runs.start(run, outside));
        if self.runs.generation() != generation {
            self.leave_previous_run(outside);
        }
    }

    fn leave_previous_run(&mut self, outside: &mut dyn Outside) {
        self.reset_view();
        self.cancel_import(outside);
        self.set_log_aside();
    }

    /// Forgets everything that belongs to the previous run.
    pub(crate) fn reset_view(&mut self) {
        self.time = Time::default();
        self.look.close();
        self.beside = None;
        self.later_us = None;
        self.toolbar = Toolbar::default();
        self.protocol.reset();
        self.new_cluster.preview = None;
        self.school.go_away();
    }

    /// Saves an edit that is not a command. It makes a shared run the visitor's own, but does not end a lesson.
    pub(crate) fn keep_edit(&mut self, outside: &mut dyn Outside) {
        if self.school.course().is_some() {
            self.keep(outside);
        } else if !self.runs.acted(outside) {
            self.notice = Some(Notice::NotKept);
        }
    }

    /// Keeps the run for the next visit.
    pub(crate) fn keep(&mut self, outside: &mut dyn Outside) {
        if !self.runs.keep(outside) {
            self.notice = Some(Notice::NotKept);
        }
    }
}
