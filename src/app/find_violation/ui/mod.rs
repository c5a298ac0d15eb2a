//! Components.

pub mod form;
