//! The page. `README.md` in this folder follows one click through it, and adds a small feature.
//!
//! This module is private. `compat` re-exports its released items, and converts to and from the superseded ones.

pub mod common;
pub mod panels;
pub mod places;
pub mod shell;
pub mod stage;
