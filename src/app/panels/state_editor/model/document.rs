//! The document that the [state editor](crate::app::panels::state_editor) stores as a draft and restores on undo. It
//! holds everything that the user has entered: the [`Table`] of node states, any pasted logs, and the settings.

use super::merge::{COLUMNS, Origins};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::{Document, Draft};
use crate::app::panels::documents::model::typing::Keystroke;
use crate::app::panels::new_cluster::model::settings::Draft as Settings;
use crate::raft::REPLICAS_MAX;
use crate::session::Session;
use crate::setup::paste::{Answer, Reading};
use crate::setup::{Row, Table};
use serde::{Deserialize, Serialize};

/// The per-tab item in which version 1.1 stored the digest of a moment, a space, and the link of the table.
const LEGACY_TABLE_KEY: &str = "table";
/// A [`Keystroke`] identifies its field by row and column. The fields outside the table use rows that no node has.
const PASTE_FIELD_ROW: usize = usize::MAX;
const SETTINGS_FIELD_ROW: usize = usize::MAX - 1;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TableDocument {
    /// The text in *Paste logs*.
    pub pasted: String,
    /// Which of several interpretations of the text the user chose in version 1.2. It is kept only so that those drafts
    /// open unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    reading: Option<usize>,
    /// The user's corrections to how the parser has interpreted the text.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<Answer>,
    /// Whether the parser had to guess to produce the rows, so that the user must confirm them. This stays set if the
    /// text is deleted, because the rows remain.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_inferred: bool,
    /// Whether the user has confirmed the table since the text or the answers changed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_confirmed: bool,
    /// The rows as they were parsed from the text, which tells pasted cells from typed ones.
    origins: Origins,
    pub table: Table,
    /// The fields of *Settings* as typed; empty if they show the table's settings.
    settings: Vec<String>,
    /// Whether the table is an unedited copy of a run's state. It then follows the run whenever the editor opens.
    pub follows_run: bool,
}

impl Document for TableDocument {
    const NAME: &'static str = "table";

    fn is_blank(&self) -> bool {
        let has_cells = self.table.rows.iter().any(|row| !row.starts_like(&Row::default()));
        self.follows_run || !has_cells && self.pasted.is_empty() && self.settings.is_empty()
    }

    fn is_editable(&self) -> bool {
        (1..=REPLICAS_MAX.into()).contains(&self.table.rows.len())
    }
}

impl TableDocument {
    pub fn new(table: Table) -> Self {
        Self {
            pasted: String::new(),
            reading: None,
            answers: Vec::new(),
            is_inferred: false,
            is_confirmed: false,
            origins: Origins::default(),
            table,
            settings: Vec::new(),
            follows_run: false,
        }
    }

    pub fn at_moment(session: &Session) -> Self {
        Self { follows_run: true, ..Self::new(Table::at_moment(session)) }
    }

    /// The table that this tab had before a reload, in this version or in version 1.1.
    pub fn restore(environment: &dyn PageEnvironment) -> Option<Draft<Self>> {
        Draft::restore(environment).or_else(|| {
            let legacy_item = environment.tab_item(LEGACY_TABLE_KEY)?;
            let (_digest, link) = legacy_item.split_once(' ')?;
            Some(Draft::new(Self::new(Table::from_link(link).ok()??)))
        })
    }

    /// The form of the settings, with its error if it has one.
    pub fn settings_form(&self) -> Settings {
        let run = self.table.settings();
        let mut form = Settings::of_run(&run);
        if self.settings.len() == form.texts.len() {
            form.texts.clone_from(&self.settings);
            form.error = form.apply(&run).err();
        }
        form
    }

    /// Keeps the form as typed, and applies it if it is valid. Like the other setters, it returns the keystroke if the
    /// change was one, so that typing can be undone in one step.
    pub fn set_settings(&mut self, form: Settings) -> Option<Keystroke> {
        let old_texts = self.settings_form().texts;
        let fields = old_texts.iter().zip(&form.texts).enumerate();
        let keystroke =
            Keystroke::among(fields.map(|(index, (old, new))| ((SETTINGS_FIELD_ROW, index), &**old, &**new)));
        if let Ok(run) = form.apply(&self.table.settings()) {
            self.table.set_settings(&run);
        }
        self.settings = form.texts;
        keystroke
    }

    pub fn set_table(&mut self, table: Table) -> Option<Keystroke> {
        self.origins.truncate(table.rows.len());
        let old_table = std::mem::replace(&mut self.table, table);
        let row_count = self.table.rows.len();
        // Every input as ((row, column), old text, new text). A row's link delays count as further columns.
        let fields = old_table.rows.iter().zip(&self.table.rows).enumerate().flat_map(|(row_index, (old, new))| {
            let cells = COLUMNS.into_iter().map(|column| (old.get(column), new.get(column)));
            let delays = (0..row_count)
                .map(move |to| [old, new].map(|row| row.delays.get(&to).map_or("", String::as_str)).into());
            cells.chain(delays).enumerate().map(move |(column, (old, new))| ((row_index, column), old, new))
        });
        Keystroke::among(fields).filter(|_| old_table.rows.len() == row_count)
    }

    pub fn was_filled_from(&self, parsed_rows: &[Row]) -> bool {
        self.origins.matches_rows(parsed_rows)
    }

    /// Sets the text in *Paste logs*. The table changes only if parsing the text has produced rows.
    pub fn set_pasted(&mut self, text: String, answers: Vec<Answer>, parse_result: &Reading) -> Option<Keystroke> {
        // Rows that the user has confirmed are no longer a guess, even if the new text fails to parse.
        self.is_inferred &= !self.is_confirmed;
        if let Ok(parsed_rows) = &parse_result.rows {
            let rows = self.origins.merge(&self.table.rows, parsed_rows.clone());
            self.table.use_rows(rows);
            self.is_inferred = !parse_result.is_plain;
        }
        (self.reading, self.answers, self.is_confirmed) = (None, answers, false);
        let old_text = std::mem::replace(&mut self.pasted, text);
        Keystroke::of((PASTE_FIELD_ROW, 0), &old_text, &self.pasted)
    }
}
