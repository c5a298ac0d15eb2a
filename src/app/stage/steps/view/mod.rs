//! Selects and names the steps in the list.

pub mod facts;
pub mod list;
pub mod move_names;
pub mod moves;
pub mod names;
pub mod recap;
mod round_names;
pub mod shown;
mod writes;
