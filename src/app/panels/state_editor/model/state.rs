//! The private state of the state editor.

use super::pasted::{LastRead, Pasted};
use super::sheet::Sheet;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::Draft;

/// The search for a history of the table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum HistorySearch {
    #[default]
    Idle,
    /// This many plans have failed.
    Running(u32),
    /// Why there is no history.
    Failed(String),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct StateEditor {
    /// The state table of this tab, from the first time that its editor opens.
    pub sheet: Option<Draft<Sheet>>,
    /// Whether the editor opened with an earlier table instead of the current moment.
    pub is_table_resumed: bool,
    /// What the editor has read from pasted logs.
    pub pasted: Pasted,
    pub last_read: LastRead,
    pub history: HistorySearch,
}

impl StateEditor {
    pub fn restore(outside: &dyn PageEnvironment) -> Self {
        Self { sheet: Sheet::restore(outside), ..Self::default() }
    }
}
