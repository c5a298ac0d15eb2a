//! Components.

pub mod choices;
pub mod editor;
