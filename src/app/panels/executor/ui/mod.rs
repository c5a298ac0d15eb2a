//! The Yew components of the *Executor* panel.

mod drawing;
mod list;
pub mod panel;
mod task;
