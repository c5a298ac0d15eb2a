//! The Yew components of the *New cluster* panel.

pub mod form;
pub mod settings;
