//! State and update logic.

pub mod state;
#[cfg(test)]
mod tests;
pub mod update;
