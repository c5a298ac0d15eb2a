//! Computes the node table as plain data. [`table`] assembles it from any logs, and [`run`] supplies those of a
//! simulation.

pub mod columns;
pub mod entries;
mod priority;
pub mod run;
pub mod table;
pub mod variables;
pub mod width;

#[cfg(test)]
mod tests;
mod withheld;
