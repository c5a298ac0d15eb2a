//! The page. Each group imports only the groups before it: `common`, `stage`, `panels`, `places` and `shell`.
//!
//! A feature has up to three layers: `ui` (Yew components) may import `model` (state and update logic), which may
//! import `view` (projections of a run). Real time arrives as a message, so everything except `ui` runs in native tests.

pub mod common;
pub mod panels;
pub mod places;
pub mod shell;
pub mod stage;
