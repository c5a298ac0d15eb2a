//! Draws the node table and its legend.

pub mod legend;
pub mod row;
pub mod table;
