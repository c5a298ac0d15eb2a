//! The text with which the state editor explains a pasted table.

pub mod paste;
pub mod tokens;
