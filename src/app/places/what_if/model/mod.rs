//! State and update logic.

pub mod catalogue;
pub mod find_violation;
pub mod form;
pub mod rule_change;
pub mod state;
mod storage;
#[cfg(test)]
mod tests;
pub mod update;
