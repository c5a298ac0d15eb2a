//! State and update logic.

pub mod app;
pub mod dispatch;
pub mod documents;
pub mod effects;
mod election;
pub mod embed;
pub mod front;
pub mod lessons;
pub mod message;
pub mod navigation;
pub mod opening;
pub mod page;
pub mod places;
pub mod projection;
pub mod shortcuts;
pub mod source;
mod table_plan;
#[cfg(test)]
pub(crate) mod tests;
pub mod worker;
