//! Hides the parts of the [node table](crate::app::stage::node_table) that would give away the answer to a lesson's
//! question, such as which entries are committed or conflict. The entries themselves stay, because the student reasons
//! from them.

use super::columns::SlotState;
use super::table::TableSpec;
use super::variables::StateCell;
use crate::app::common::view::table_parts::Withheld;

/// The variables that show what a node knows to be committed.
const COMMIT_KEYS: [&str; 4] = ["commitIndex", "highWatermark", "lastApplied", "machine"];

impl Withheld {
    /// The state to display instead of an entry's real one.
    pub(super) const fn displayed_state(self, state: SlotState) -> SlotState {
        match (self, state) {
            (Self::Nothing, _) | (_, SlotState::Empty | SlotState::Compacted) => state,
            (_, SlotState::Missing) => SlotState::Empty,
            (Self::Commits, _) => SlotState::Withheld,
            (Self::Conflicts, SlotState::Conflicting | SlotState::Superseded | SlotState::Extra) => {
                SlotState::Uncommitted
            }
            (Self::Conflicts, _) => state,
        }
    }

    pub(super) fn hide_variables(self, spec: &mut TableSpec) {
        for (key, variable) in &mut spec.trailing {
            if self == Self::Commits && COMMIT_KEYS.contains(key) {
                variable.cells.fill(StateCell { value: "?".to_owned(), old: None });
            }
        }
    }
}
