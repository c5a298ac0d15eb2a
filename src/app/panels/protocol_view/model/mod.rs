//! The state and update logic of the *Protocol* view.

pub mod panels;
pub mod url;
pub mod workspace;
