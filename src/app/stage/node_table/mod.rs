//! The node table: one row per node, with its log, its state machine and its variables.
//!
//! It takes anything that implements `Logs`: a run, a node's view, an imported log or a practice problem. It finds the
//! positions worth a column by bisection, so its cost does not grow with the logs. Exported pictures redraw its HTML as
//! SVG (`www/bridge/boxes.js`).

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
