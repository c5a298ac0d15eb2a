//! Components.

pub mod form;
pub mod settings;
