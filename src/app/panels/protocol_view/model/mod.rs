//! The state and update logic of the *Protocol* view.

pub mod contents;
pub mod url;
pub mod workspace;
