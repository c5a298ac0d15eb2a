//! Fills the table of the [state editor](crate::app::panels::state_editor) from the text in *Paste logs*. The text is
//! parsed again whenever it changes, or the user corrects its interpretation with an [`Answer`].

use super::document::TableDocument;
use super::state::StateEditor;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::log_import::embedded_scenario;
use crate::app::panels::documents::model::typing::difference;
use crate::app::panels::state_editor::view::paste::error_text;
use crate::app::stage::saved_runs::model::current;
use crate::document::input;
use crate::setup::paste::{Answer, BYTES_MAX, PasteError};

/// Whether a pasted text is a Raftwerk link or scenario file, even a damaged one, rather than logs.
pub fn is_link_or_file(text: &str) -> bool {
    // A link's payload is one long word in mixed case, which logs do not contain. A scenario file has the key `format`.
    let looks_like_base64 =
        |word: &str| word.len() >= 24 && word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
    text.split(|character: char| !character.is_ascii_alphanumeric() && !"-_".contains(character)).any(looks_like_base64)
        || text.contains("\"format\"")
        || embedded_scenario(text).is_some()
        || current::is_run(text)
        || matches!(input::document(text), Ok(Some(_)))
}

impl StateEditor {
    pub(super) fn paste_logs(&mut self, text: String, environment: &mut dyn PageEnvironment) -> Result<(), String> {
        if text.len() > BYTES_MAX {
            return Err(error_text(PasteError::TooLong));
        }
        let answers = self.draft.as_ref().map(|draft| kept_answers(draft.content(), &text)).unwrap_or_default();
        self.parse_into_table(text, answers, environment);
        Ok(())
    }

    pub(super) fn correct_paste(&mut self, answer: Answer, environment: &mut dyn PageEnvironment) {
        let Some(document) = self.draft.as_ref().map(|draft| draft.content()) else { return };
        let mut answers = document.answers.clone();
        // An `Answer::Mark` gives a meaning to the token at a position, and optionally to others like it. A second one
        // for the same token replaces the first, which may have covered more tokens.
        answers.pop_if(|last_answer| match (*last_answer, answer) {
            (Answer::Mark(old_position, ..), Answer::Mark(new_position, ..)) => old_position == new_position,
            _ => false,
        });
        answers.retain(|earlier_answer| *earlier_answer != answer);
        answers.push(answer);
        self.parse_into_table(document.pasted.clone(), answers, environment);
    }

    pub(super) fn parse_into_table(
        &mut self,
        text: String,
        answers: Vec<Answer>,
        environment: &mut dyn PageEnvironment,
    ) {
        let reading = self.reading_cache.get_or_parse(&text, &answers);
        // Rows that the parser guessed must stay unconfirmed, even if the new text fails to parse. A draft stored by
        // version 1.2 lacks that flag, so it is derived from the current status.
        let had_rows = self.paste_status.reading.as_ref().is_some_and(|previous_reading| previous_reading.rows.is_ok());
        let was_inferred = had_rows && self.paste_status.awaits_confirmation();
        let change = |document: &mut TableDocument| {
            document.is_inferred |= was_inferred;
            document.set_pasted(text, answers, &reading)
        };
        self.change_document(change, environment);
    }

    /// Records whether the user accepts the parsed rows. This is no keystroke, so it is an undo step of its own.
    pub(super) fn confirm_paste(&mut self, is_confirmed: bool, environment: &mut dyn PageEnvironment) {
        let change = |document: &mut TableDocument| {
            document.is_confirmed = is_confirmed;
            None
        };
        self.change_document(change, environment);
    }
}

/// The corrections that still apply once the text has become `text`, with their line numbers adjusted. They survive
/// typing and appending. Any other change counts as a new paste, and drops them.
fn kept_answers(document: &TableDocument, text: &str) -> Vec<Answer> {
    let (edit_start, removed_text, inserted_text) = difference(&document.pasted, text);
    // A keystroke changes at most two characters: it removes one and inserts one.
    let is_keystroke = removed_text.chars().count() + inserted_text.chars().count() <= 2;
    if text.trim().is_empty() || !is_keystroke && edit_start < document.pasted.len() {
        return Vec::new();
    }
    let line_breaks = |text: &str| text.matches('\n').count();
    let (mut answers, lines_above) = (document.answers.clone(), text[..edit_start].lines().count());
    for answer in &mut answers {
        if let Answer::Mark((line, _), ..) = answer
            && *line > lines_above
        {
            *line = line.saturating_add(line_breaks(inserted_text)).saturating_sub(line_breaks(removed_text));
        }
    }
    answers
}
