//! The *Check logs* screen. The user imports the logs of a real Raft cluster, reads a report on its elections and rule
//! violations, and can replay the logs in the cluster view.
//!
//! A separate worker, which is loaded on demand and also decodes mail, imports the logs. The `trace` module lists the
//! stages of the check. `shell/model/source/log.rs` puts the replay on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
