//! State and update logic.

pub mod form;
pub mod settings;
