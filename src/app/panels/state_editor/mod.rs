//! The state editor, which starts a run from typed logs and variables.
//!
//! The paste reader only proposes a meaning for each token. The rows are built from those meanings and the user's
//! answers, and `setup/paste/plain.rs` lists the forms that need no confirmation.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
