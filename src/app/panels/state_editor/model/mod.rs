//! The state and update logic of the state editor.

pub mod cells;
pub mod draft;
pub mod merge;
pub mod paste;
pub mod pasted;
pub mod sheet;
pub mod state;
pub mod update;
