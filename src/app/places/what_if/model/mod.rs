//! State and update logic.

pub mod catalogue;
pub mod choice;
pub mod find_violation;
pub mod form;
pub mod state;
mod storage;
#[cfg(test)]
mod tests;
pub mod update;
