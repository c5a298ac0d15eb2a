//! Shows a run as one node sees it: its own state, and the messages that it has sent and received.
//!
//! The scene, table, narration and timeline are built from one replica and its `Observations`, instead of hiding parts
//! of the usual ones. `common/view/observation.rs` defines what a node can observe, and `shell/model/source/node.rs`
//! puts the view on the stage. *Practice* uses the same picture.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
