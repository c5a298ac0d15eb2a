//! What the user types on the *Check logs* screen. Patterns are stored for the next import, and log lines never are.

use crate::app::common::model::environment::PageEnvironment;

const PATTERNS_KEY: &str = "log-patterns.1";

#[derive(Clone, Debug, Default)]
pub struct LogInput {
    /// The text in the field for pasting.
    pub pasted_lines: String,
    /// The latest patterns, if the browser could not store them.
    unsaved_patterns: Option<String>,
}

impl LogInput {
    /// The patterns that were typed last, in any tab.
    pub(crate) fn patterns(&self, environment: &dyn PageEnvironment) -> String {
        self.unsaved_patterns.clone().or_else(|| environment.item(PATTERNS_KEY)).unwrap_or_default()
    }

    pub(crate) fn save_patterns(&mut self, patterns: &str, environment: &mut dyn PageEnvironment) {
        let is_saved = environment.set_item(PATTERNS_KEY, (!patterns.is_empty()).then_some(patterns));
        self.unsaved_patterns = (!is_saved).then(|| patterns.to_owned());
    }
}
