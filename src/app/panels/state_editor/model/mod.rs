//! The state and update logic of the state editor.

pub mod cells;
pub mod document;
pub mod form;
pub mod merge;
pub mod paste;
pub mod paste_status;
pub mod state;
pub mod update;
