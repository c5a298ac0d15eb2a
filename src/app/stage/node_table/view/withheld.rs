//! Hides the parts of the [node table](crate::app::stage::node_table) that would give away the answer to a lesson's
//! question, such as which entries are committed or conflict. The entries themselves stay, because the student reasons
//! from them.

use super::columns::State;
use super::table::Outline;
use super::variables::StateCell;
use crate::app::common::view::table_parts::Withheld;

/// The variables that show what a node knows to be committed.
const COMMIT_KEYS: [&str; 4] = ["commitIndex", "highWatermark", "lastApplied", "machine"];

impl Withheld {
    /// The state to display instead of an entry's real one.
    pub(super) const fn state(self, state: State) -> State {
        match (self, state) {
            (Self::Nothing, _) | (_, State::Empty | State::Compacted) => state,
            (_, State::Missing) => State::Empty,
            (Self::Commits, _) => State::Withheld,
            (Self::Conflicts, State::Conflicting | State::Superseded | State::Extra) => State::Uncommitted,
            (Self::Conflicts, _) => state,
        }
    }

    pub(super) fn hide_variables(self, outline: &mut Outline) {
        for (key, variable) in &mut outline.trailing {
            if self == Self::Commits && COMMIT_KEYS.contains(key) {
                variable.cells.fill(StateCell { value: "?".to_owned(), old: None });
            }
        }
    }
}
