//! State and update logic.

pub mod dispatch;
pub mod documents;
pub mod embed;
pub mod message;
pub mod navigation;
pub mod opening;
pub mod places;
pub mod projection;
pub mod released;
pub mod shortcuts;
#[cfg(test)]
pub(crate) mod tests;
pub mod worker;
