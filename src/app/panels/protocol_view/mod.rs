//! The *Protocol* view, the detailed alternative to the simple view. It arranges the node table and the tabs of other
//! features, such as events, rules and the sequence diagram, around the cluster.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
