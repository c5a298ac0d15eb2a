//! Selects and names the steps in the list.

pub mod deliveries;
pub mod list;
pub mod move_names;
pub mod moves;
pub mod names;
pub mod recap;
pub mod result_names;
pub mod settings;
pub mod shown;
mod writes;
