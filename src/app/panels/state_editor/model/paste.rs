//! Fills the table of the [state editor](crate::app::panels::state_editor) from the text in *Paste logs*. The text is
//! parsed again whenever it changes, or the user corrects its interpretation with an [`Answer`].

use super::sheet::Sheet;
use super::state::StateEditor;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::log_import::embedded_scenario;
use crate::app::panels::documents::model::typing::difference;
use crate::app::panels::state_editor::view::paste::error_text;
use crate::app::stage::saved_runs::model::{current, input};
use crate::setup::paste::{Answer, BYTES_MAX, PasteError};

/// Whether a pasted text is a Raftwerk link or scenario file, even a damaged one, rather than logs.
pub fn is_link_or_file(text: &str) -> bool {
    let is_payload =
        |word: &str| word.len() >= 24 && word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
    text.split(|it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it)).any(is_payload)
        || text.contains("\"format\"")
        || embedded_scenario(text).is_some()
        || current::is_run(text)
        || matches!(input::document(text), Ok(Some(_)))
}

impl StateEditor {
    pub(super) fn paste_logs(&mut self, text: String, outside: &mut dyn PageEnvironment) -> Result<(), String> {
        if text.len() > BYTES_MAX {
            return Err(error_text(PasteError::TooLong));
        }
        let answers = self.sheet.as_ref().map(|draft| kept_answers(draft.content(), &text)).unwrap_or_default();
        self.read_paste(text, answers, outside);
        Ok(())
    }

    pub(super) fn answer_paste(&mut self, answer: Answer, outside: &mut dyn PageEnvironment) {
        let Some(sheet) = self.sheet.as_ref().map(|draft| draft.content()) else { return };
        let mut answers = sheet.answers.clone();
        // Another answer about the same token replaces the last one, which may have covered more tokens.
        answers.pop_if(|last| matches!((*last, answer), (Answer::Mark(old, ..), Answer::Mark(new, ..)) if old == new));
        answers.retain(|it| *it != answer);
        answers.push(answer);
        self.read_paste(sheet.pasted.clone(), answers, outside);
    }

    pub(super) fn read_paste(&mut self, text: String, answers: Vec<Answer>, outside: &mut dyn PageEnvironment) {
        let reading = self.last_read.of(&text, &answers);
        // A draft of version 1.2 does not record that its rows were inferred.
        let pasted = &self.pasted;
        let was_inferred = pasted.is_pending() && pasted.reading.as_ref().is_some_and(|it| it.rows.is_ok());
        let change = |sheet: &mut Sheet| {
            sheet.is_inferred |= was_inferred;
            sheet.set_pasted(text, answers, &reading)
        };
        self.change_sheet(change, outside);
    }

    pub(super) fn confirm_paste(&mut self, is_confirmed: bool, outside: &mut dyn PageEnvironment) {
        let change = |sheet: &mut Sheet| {
            sheet.is_confirmed = is_confirmed;
            None
        };
        self.change_sheet(change, outside);
    }
}

/// The corrections that still apply once the text has become `text`, with their line numbers adjusted. They survive
/// typing and appending. Any other change counts as a new paste, and drops them.
fn kept_answers(sheet: &Sheet, text: &str) -> Vec<Answer> {
    let (start, removed, inserted) = difference(&sheet.pasted, text);
    let is_typed = removed.chars().count() + inserted.chars().count() <= 2;
    if text.trim().is_empty() || !is_typed && start < sheet.pasted.len() {
        return Vec::new();
    }
    let breaks = |text: &str| text.matches('\n').count();
    let (mut answers, lines_above) = (sheet.answers.clone(), text[..start].lines().count());
    for answer in &mut answers {
        if let Answer::Mark((line, _), ..) = answer
            && *line > lines_above
        {
            *line = line.saturating_add(breaks(inserted)).saturating_sub(breaks(removed));
        }
    }
    answers
}
