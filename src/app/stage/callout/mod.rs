//! A *callout* is the speech bubble in which a node says what it has decided in the last event, and why: for example,
//! that it rejects a candidate because its own log is newer. The text comes from the checks that the node really
//! evaluated, which a [decision](crate::decision::Decision) records.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
