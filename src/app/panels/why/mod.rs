//! The *Why?* panel. It answers a question such as "Why is node 2 the leader?" with a chain of causes: the earlier
//! events that led to it. [`crate::cause`] finds the chain, and this feature shows it as numbered sentences and a
//! diagram.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
