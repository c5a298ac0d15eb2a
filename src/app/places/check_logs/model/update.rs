//! Opens and closes imported logs, and handles their messages.

use super::state::{TraceMsg, Traced};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::log_import::{Imported, LogRequest};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::label;
use crate::raft::REPLICAS_MAX;
use crate::text::{Failure, Notice};
use crate::trace::{FileProblem, Limit, ReadError};

/// The message for an error that patterns cannot remedy.
fn refusal(error: &ReadError) -> Option<String> {
    let (name, problem) = match error {
        ReadError::Nothing | ReadError::Pattern { .. } | ReadError::Rejected { .. } => return None,
        ReadError::TooManyNodes => return Some(label!("trace-error-nodes", max = REPLICAS_MAX)),
        ReadError::File { name, problem } => (name, problem),
    };
    let file = if name.is_empty() { label!("trace-pasted") } else { name.clone() };
    Some(match problem {
        FileProblem::Empty => label!("trace-error-empty", file = file),
        FileProblem::Binary => label!("trace-error-binary", file = file),
        FileProblem::Archive(kind) => label!("trace-error-archive", file = file, kind = kind.as_str()),
        FileProblem::Unreadable(reason) => label!("trace-error-unreadable", file = file, reason = reason.as_str()),
        FileProblem::TooLarge(limit) => {
            let (id, unit) = match limit {
                Limit::Bytes => ("trace-limit-bytes", 1_000_000),
                Limit::LineLength => ("trace-limit-line-length", 1_000_000),
                Limit::Lines => ("trace-limit-lines", 1),
                Limit::Events => ("trace-limit-events", 1),
                Limit::Sections => ("trace-limit-sections", 1),
            };
            label!("trace-error-limit", file = file, limit = label!(id, max = limit.max() / unit))
        }
    })
}

impl Page {
    pub(crate) fn import_text(&mut self, text: &str, outside: &mut dyn Outside) {
        if let Some(imported) = outside.import_logs(LogRequest::Read { text, patterns: "" }) {
            self.show_logs(imported, Some(text.to_owned()), outside);
        }
    }

    pub(crate) fn cancel_import(&mut self, outside: &mut dyn Outside) {
        if self.import_percent.take().is_some() {
            outside.import_logs(LogRequest::Cancel);
        }
    }

    /// A refused import leaves the page as it is.
    fn show_logs(&mut self, imported: Imported, text: Option<String>, outside: &mut dyn Outside) {
        self.notice = imported.import.as_ref().err().and_then(refusal).map(|why| Notice::Failed(Failure::Import(why)));
        if self.notice.is_none() {
            outside.import_logs(LogRequest::Retain);
            self.make_room_for_log(outside);
            self.reset_view();
            self.traced = Some(Box::new(Traced::from_import(imported, text)));
        }
    }

    fn close_logs(&mut self, outside: &mut dyn Outside) {
        self.cancel_import(outside);
        (self.traced, self.look.is_close) = (None, self.choices.is_close);
    }

    pub(crate) fn trace(&mut self, msg: TraceMsg, outside: &mut dyn Outside) {
        if matches!(msg, TraceMsg::Imported(_) | TraceMsg::Reread(_) | TraceMsg::Failed) {
            self.import_percent = None;
        }
        match (msg, &mut self.traced) {
            (TraceMsg::Progress(percent), _) => self.import_percent = Some(percent),
            (TraceMsg::Cancel, _) => self.cancel_import(outside),
            (TraceMsg::Failed, _) => self.notice = Some(Notice::Failed(Failure::Import(label!("trace-error-worker")))),
            (TraceMsg::Imported(imported), _) => self.show_logs(*imported, None, outside),
            (_, None) => {}
            (TraceMsg::Reread(imported), Some(traced)) => traced.load(*imported),
            (TraceMsg::Patterns(patterns), Some(traced)) => {
                traced.patterns = patterns;
                if let Some(imported) = outside.import_logs(traced.reread_request()) {
                    traced.load(imported);
                }
            }
            (TraceMsg::Go(position), Some(traced)) => {
                traced.move_time(TimeMsg::GoToStep(position as u64));
                self.look.is_close |= position > 0;
            }
            (TraceMsg::Report, Some(traced)) => traced.show_report(),
            (TraceMsg::Section(section), Some(traced)) => traced.select(section),
            (TraceMsg::FirstRow(row), Some(traced)) => traced.first_row = row,
            (TraceMsg::Find(text), Some(traced)) => traced.wanted = text,
            (TraceMsg::TakeOver, Some(traced)) => match traced.take_over() {
                Ok(Some(session)) => {
                    self.cancel_import(outside);
                    self.set_log_aside();
                    self.runs.begin(session, outside);
                    self.notice = self.runs.warning().or(Some(Notice::Replaced));
                }
                Ok(None) => {}
                Err(error) => self.notice = Some(Notice::CannotOpen(error.into())),
            },
            (TraceMsg::Close, Some(_)) => self.close_logs(outside),
        }
    }
}
