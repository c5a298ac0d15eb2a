//! The page. `README.md` in this folder follows one click through it, and adds a small feature.

pub mod common;
pub mod panels;
pub mod places;
pub mod shell;
pub mod stage;
