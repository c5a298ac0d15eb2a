//! Projections of the run.

pub mod columns;
pub mod entries;
pub mod run;
pub mod table;
pub mod variables;
pub mod width;

#[cfg(test)]
mod tests;
mod withheld;
