//! Selects and names the steps in the list.

pub mod facts;
pub mod list;
pub mod names;
pub mod recap;
pub mod shown;
mod writes;
