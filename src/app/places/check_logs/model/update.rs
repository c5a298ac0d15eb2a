//! Applies the user's actions on the *Check logs* screen to the imported logs, and words the errors of an import.

use super::state::{CheckLogsMsg, ImportedLogs};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::label;
use crate::raft::REPLICAS_MAX;
use crate::trace::{FileProblem, Limit, ReadError};

fn file_label(file_name: &str) -> String {
    if file_name.is_empty() { label!("trace-pasted") } else { file_name.to_owned() }
}

/// The message that is shown beside the patterns. `None` if the only problem is that they are missing.
pub fn pattern_form_message(error: &ReadError) -> Option<String> {
    match error {
        ReadError::Nothing => None,
        ReadError::NothingReadable { file } => Some(label!("trace-error-undecodable", file = file_label(file))),
        _ => fatal_error_message(error).or_else(|| Some(error.to_string())),
    }
}

/// The message for an error that ends the import. `None` if the user can remedy it with patterns for the log's lines.
pub fn fatal_error_message(error: &ReadError) -> Option<String> {
    let (file_name, problem) = match error {
        ReadError::Nothing
        | ReadError::NothingReadable { .. }
        | ReadError::Pattern { .. }
        | ReadError::Rejected { .. } => return None,
        ReadError::TooManyNodes => return Some(label!("trace-error-nodes", max = REPLICAS_MAX)),
        ReadError::MixedServers { file, line } => {
            return Some(label!("trace-error-mixed", file = file_label(file), line = *line));
        }
        ReadError::File { name: file_name, problem } => (file_name, problem),
    };
    let file_label = file_label(file_name);
    Some(match problem {
        FileProblem::Empty => label!("trace-error-empty", file = file_label),
        FileProblem::Unreadable(reason) => {
            label!("trace-error-unreadable", file = file_label, reason = reason.as_str())
        }
        FileProblem::TooLarge(limit) => {
            // Sizes are stated in megabytes.
            let (message_id, divisor) = match limit {
                Limit::Bytes => ("trace-limit-bytes", 1_000_000),
                Limit::LineLength => ("trace-limit-line-length", 1_000_000),
                Limit::Lines => ("trace-limit-lines", 1),
                Limit::Events => ("trace-limit-events", 1),
                Limit::Sections => ("trace-limit-sections", 1),
            };
            label!("trace-error-limit", file = file_label, limit = label!(message_id, max = limit.max() / divisor))
        }
    })
}

impl ImportedLogs {
    /// Fills in the patterns of an earlier import. They are applied at once only if the logs cannot be read without
    /// them, because patterns change how a known format is read.
    pub(crate) fn offer_patterns(&mut self, patterns: String, environment: &mut dyn PageEnvironment) {
        if patterns.is_empty() {
            return;
        }
        if self.needs_patterns {
            self.update(CheckLogsMsg::Patterns(patterns), environment);
        } else {
            (self.patterns, self.are_patterns_unused) = (patterns, true);
        }
    }

    /// Applies a message. Those that open or close the logs are ignored here, because the shell handles them.
    pub(crate) fn update(&mut self, msg: CheckLogsMsg, environment: &mut dyn PageEnvironment) {
        match msg {
            CheckLogsMsg::Reread(imported) => self.load(*imported),
            CheckLogsMsg::Patterns(patterns) => {
                (self.patterns, self.are_patterns_unused) = (patterns, false);
                if let Some(imported) = environment.import_logs(self.reread_request()) {
                    self.load(imported);
                }
            }
            CheckLogsMsg::Seek(position) => self.move_time(PlaybackMsg::GoToStep(position as u64)),
            CheckLogsMsg::Report => self.show_report(),
            CheckLogsMsg::Section(section) => self.select_section(section),
            CheckLogsMsg::FirstRow(row) => self.first_row = row,
            CheckLogsMsg::Find(text) => self.search_text = text,
            CheckLogsMsg::Progress(_)
            | CheckLogsMsg::Paste(_)
            | CheckLogsMsg::CheckPasted
            | CheckLogsMsg::Cancel
            | CheckLogsMsg::Failed
            | CheckLogsMsg::OpenUndecodable(_)
            | CheckLogsMsg::Imported(_)
            | CheckLogsMsg::TakeOver
            | CheckLogsMsg::Close => {}
        }
    }
}
