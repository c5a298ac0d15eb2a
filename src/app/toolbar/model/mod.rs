//! State and update logic.

mod offers;
pub mod state;
#[cfg(test)]
mod tests;
pub mod update;
