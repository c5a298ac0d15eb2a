//! The state and update logic of the walkthrough editor.

pub mod chapters;
pub mod choices;
pub mod editor;
pub mod lessons;
pub mod update;
