//! The text of a callout, and its place in the cluster view.

pub(crate) mod commits;
pub mod content;
mod elections;
mod logs;
mod lost_log;
pub mod placement;
pub mod speaker;
#[cfg(test)]
mod tests;
