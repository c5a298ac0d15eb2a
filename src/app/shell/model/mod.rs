//! State and update logic.

pub mod dispatch;
pub mod message;
pub mod projection;
pub mod released;
pub mod shortcuts;
#[cfg(test)]
pub(crate) mod tests;
pub mod view_state;
