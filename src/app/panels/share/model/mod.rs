//! The state and update logic of the *Share* panel.

pub mod answers;
pub mod export;
pub mod links;
pub mod note;
pub mod run_files;
pub mod targets;
pub mod video;
