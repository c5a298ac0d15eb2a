//! The list of saved runs, and the progress of opening one.

pub mod list;
pub mod opening;
