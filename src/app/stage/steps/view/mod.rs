//! Selects and names the steps in the list.

pub mod list;
pub mod names;
