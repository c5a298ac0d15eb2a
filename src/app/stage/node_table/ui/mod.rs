//! Components.

pub mod legend;
pub mod row;
pub mod table;
