//! State and update logic.

pub mod catalogue;
pub mod find_violation;
pub mod form;
pub mod proposal;
pub mod state;
mod storage;
#[cfg(test)]
mod tests;
pub mod update;
