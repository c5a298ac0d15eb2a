//! Everything that is typed into the state editor. This is what its history and its drafts hold.

use super::merge::{COLUMNS, Origins};
use crate::app::common::model::environment::Outside;
use crate::app::documents::model::draft::{Document, Draft};
use crate::app::documents::model::typing::Keystroke;
use crate::app::new_cluster::model::Draft as Settings;
use crate::raft::REPLICAS_MAX;
use crate::session::Session;
use crate::setup::{Row, Table};
use serde::{Deserialize, Serialize};

/// The per-tab item in which version 1.1 stored the digest of a moment, a space, and the link of the table.
const RELEASED_TAB_TABLE: &str = "table";
/// The rows that identify the fields outside the table.
const PASTE_FIELD: usize = usize::MAX;
const SETTINGS_FIELDS: usize = usize::MAX - 1;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Sheet {
    /// The text in *Paste logs*.
    pub pasted: String,
    /// The reading of that text that the user chose.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reading: Option<usize>,
    origins: Origins,
    pub table: Table,
    /// The fields of *Settings* as typed; empty if they show the table's settings.
    settings: Vec<String>,
    /// Whether the table is an unedited copy of a run's state. It then follows the run whenever the editor opens.
    pub follows_run: bool,
}

impl Document for Sheet {
    const NAME: &'static str = "table";

    fn is_blank(&self) -> bool {
        let has_cells = self.table.rows.iter().any(|row| *row != Row::default());
        self.follows_run || !has_cells && self.pasted.is_empty() && self.settings.is_empty()
    }

    fn is_editable(&self) -> bool {
        (1..=REPLICAS_MAX.into()).contains(&self.table.rows.len())
    }
}

impl Sheet {
    pub fn new(table: Table) -> Self {
        Self {
            pasted: String::new(),
            reading: None,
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
    pub fn restore(outside: &dyn Outside) -> Option<Draft<Self>> {
        Draft::restore(outside).or_else(|| {
            let stored = outside.tab_item(RELEASED_TAB_TABLE)?;
            Some(Draft::new(Self::new(Table::from_link(stored.split_once(' ')?.1).ok()??)))
        })
    }

    /// The form of the settings, with its error if it has one.
    pub fn settings(&self) -> Settings {
        let record = self.table.settings();
        let mut form = Settings::of_run(&record);
        if self.settings.len() == form.texts.len() {
            form.texts.clone_from(&self.settings);
            form.error = form.apply(&record).err();
        }
        form
    }

    pub fn set_settings(&mut self, form: Settings) -> Option<Keystroke> {
        let before = self.settings().texts;
        let fields = before.iter().zip(&form.texts).enumerate();
        let keystroke = Keystroke::among(fields.map(|(at, (old, new))| ((SETTINGS_FIELDS, at), &**old, &**new)));
        if let Ok(record) = form.apply(&self.table.settings()) {
            self.table.set_settings(&record);
        }
        self.settings = form.texts;
        keystroke
    }

    pub fn set_table(&mut self, table: Table) -> Option<Keystroke> {
        self.origins.truncate(table.rows.len());
        let before = std::mem::replace(&mut self.table, table);
        let count = self.table.rows.len();
        let fields = before.rows.iter().zip(&self.table.rows).enumerate().flat_map(|(at, (old, new))| {
            let cells = COLUMNS.into_iter().map(|column| (old.get(column), new.get(column)));
            let delays =
                (0..count).map(move |to| [old, new].map(|row| row.delays.get(&to).map_or("", String::as_str)).into());
            cells.chain(delays).enumerate().map(move |(column, (old, new))| ((at, column), old, new))
        });
        Keystroke::among(fields).filter(|_| before.rows.len() == count)
    }

    /// Sets the text in *Paste logs*. `read` is the table that the text describes, if it describes one.
    pub fn set_pasted(&mut self, text: String, read: Option<Table>) -> Option<Keystroke> {
        if let Some(mut read) = read {
            read.rows = self.origins.merge(&self.table.rows, read.rows);
            self.table = read;
        }
        let before = std::mem::replace(&mut self.pasted, text);
        Keystroke::of((PASTE_FIELD, 0), &before, &self.pasted)
    }
}
