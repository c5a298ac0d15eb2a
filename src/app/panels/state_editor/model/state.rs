//! What the [state editor](crate::app::panels::state_editor) keeps between messages: the open draft, the status of
//! pasted logs, and the search for a run that reaches the entered state.

use super::document::TableDocument;
use super::paste_status::{PasteStatus, ReadingCache};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::Draft;

/// The search for a history: a run that leads from empty nodes to the state in the table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum HistorySearch {
    #[default]
    Idle,
    /// The worker is searching, and this many attempts have failed.
    Running(u32),
    /// Why there is no history.
    Failed(String),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct StateEditor {
    /// The state table of this tab, from the first time that its editor opens.
    pub draft: Option<Draft<TableDocument>>,
    /// Whether the editor opened with an earlier table instead of the current moment.
    pub is_table_resumed: bool,
    /// What the editor has read from pasted logs.
    pub paste_status: PasteStatus,
    pub reading_cache: ReadingCache,
    pub history_search: HistorySearch,
}

impl StateEditor {
    pub fn restore(environment: &dyn PageEnvironment) -> Self {
        Self { draft: TableDocument::restore(environment), ..Self::default() }
    }
}
