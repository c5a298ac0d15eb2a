//! Applies the text in *Paste logs* to the table. If the text has several plausible readings, the table waits for the
//! user's choice.

use super::sheet::Sheet;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::documents::model::typing::difference;
use crate::app::import_logs::model::worker::embedded_scenario;
use crate::app::saved_runs::model::{current, input};
use crate::app::state_editor::view::paste::error_text;
use crate::setup::paste::{BYTES_MAX, PasteError};

/// Whether a text is, or was before it got damaged, a link or a file of this page.
fn is_link_or_file(text: &str) -> bool {
    let is_payload =
        |word: &str| word.len() >= 24 && word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
    text.split(|it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it)).any(is_payload)
        || text.contains("\"format\"")
        || embedded_scenario(text).is_some()
        || current::is_run(text)
        || matches!(input::document(text), Ok(Some(_)))
}

impl Page {
    /// Whether a text that was pasted or dropped outside the fields is meant for the state editor.
    pub(crate) fn is_for_state_editor(&self, text: &str) -> bool {
        self.editor.is_some() && self.session().is_some() && !is_link_or_file(text)
    }

    pub(super) fn paste_logs(&mut self, text: String, outside: &mut dyn Outside) {
        if text.len() > BYTES_MAX {
            return self.reject_edit(error_text(PasteError::TooLong));
        }
        self.notice = None;
        // A choice holds while the text is corrected, as long as the question stays the same.
        let sheet =
            self.state_editor.sheet.as_ref().map(|draft| draft.content()).filter(|it| is_correction(&it.pasted, &text));
        let earlier = sheet.and_then(|sheet| {
            Some(
                (*self.state_editor.last_read.of(&sheet.pasted))
                    .as_ref()
                    .ok()?
                    .all
                    .get(sheet.reading?)?
                    .choices
                    .clone(),
            )
        });
        let result = self.state_editor.last_read.of(&text);
        let choice = (*result)
            .as_ref()
            .ok()
            .zip(earlier)
            .and_then(|(it, earlier)| it.all.iter().position(|it| it.choices == earlier));
        self.use_reading(text, choice, outside);
    }

    pub(super) fn choose_reading(&mut self, choice: usize, outside: &mut dyn Outside) {
        if let Some(text) = self.state_editor.sheet.as_ref().map(|draft| draft.content().pasted.clone()) {
            self.use_reading(text, Some(choice), outside);
        }
    }

    fn use_reading(&mut self, text: String, choice: Option<usize>, outside: &mut dyn Outside) {
        let result = self.state_editor.last_read.of(&text);
        let reading = (*result).as_ref().ok().and_then(|it| it.all.get(choice.or(it.chosen)?));
        let change = |sheet: &mut Sheet| {
            let table = reading.map(|reading| {
                let mut table = sheet.table.clone();
                table.use_reading(reading);
                table
            });
            sheet.reading = choice;
            sheet.set_pasted(text, table)
        };
        self.change_sheet(change, outside);
    }
}

/// Whether a text differs from the earlier one in at most a few characters.
fn is_correction(before: &str, after: &str) -> bool {
    let (_, removed, inserted) = difference(before, after);
    removed.chars().count() + inserted.chars().count() <= 2
}
