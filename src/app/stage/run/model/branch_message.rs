//! The messages for undo, redo and the *Branches* panel. A branch is an alternative history of the run, which begins
//! when the user goes back in time and acts differently.

use super::comparison::ComparisonTarget;

/// Undo, redo, and the actions on branches. Each number is a branch id.
#[derive(Clone, Debug)]
pub enum BranchMsg {
    Undo,
    Redo,
    Switch(u32),
    /// Renames a branch.
    Name(u32, String),
    Remove(u32),
    /// Shows a second run side by side, or closes it.
    Compare(Option<ComparisonTarget>),
}
