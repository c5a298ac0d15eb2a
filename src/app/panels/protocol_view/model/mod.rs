//! State and update logic.

pub mod panels;
pub mod url;
pub mod workspace;
