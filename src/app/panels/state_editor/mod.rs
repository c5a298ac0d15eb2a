//! The state editor, which starts a run from a *state table*: one row for each node, with its log, role, term and vote.
//!
//! The user types the cells, or pastes logs from a slide or an exam. The parser only proposes a meaning for each pasted
//! token. The user can correct those meanings, and confirms the resulting rows; `setup/paste/plain.rs` lists the
//! formats that need no confirmation. The editor can also search for a *history*: a run from empty nodes to the table's
//! state.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
