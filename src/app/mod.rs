//! The page. Each group imports only the groups before it: `common`, `stage`, `panels`, `places` and `shell`.
//!
//! A feature has up to three layers: `ui` (Yew components) may import `model` (state and update logic), which may
//! import `view` (projections of a run). Real time arrives as a message, so everything except `ui` runs in native tests.
//!
//! A feature is named as on screen, and its styles are in `www/styles/<feature>.css`. Features form no cycle. The
//! sandbox is the stage with its panels.
//!
//! A feature reads the run through a `RunContext`, and changes it by returning an `Effect`, which the shell applies
//! with `RunControl`. Places and panels own their state and their messages, but the state that constrains the run is
//! together in `stage/run`. Components keep nothing that the user would miss: the small fields of a panel go through
//! `common/ui/form.rs`.
//!
//! All features use the controls of `controls.css` and the sizes of `common.css`. No region in `layout.css` is sized by
//! its content, so nothing moves when the text changes. On a phone, the text takes its room from the table.
//!
//! This module is private. `compat` re-exports its released items, and converts to and from the superseded ones.

pub mod common;
pub mod panels;
pub mod places;
pub mod shell;
pub mod stage;
