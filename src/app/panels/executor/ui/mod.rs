//! The Yew components of the *Executor* panel.

mod list;
pub mod panel;
mod test_lines;
