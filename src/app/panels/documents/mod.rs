//! What the walkthrough editor and the state editor share. Each edits a *document*, which is kept in the browser as a
//! *draft*, has an undo history, and is restored after a reload.
//!
//! Both editors change their content through a generic `Draft`, which records the difference in the undo history and
//! stores both at once. `docs/maintaining/stored-data.md` describes what is stored.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
