//! The state and update logic of the *New cluster* panel.

pub mod form;
pub mod settings;
