//! What can be selected in the cluster view, how it is described, and what the user can do to it.

pub mod actions;
pub mod description;
