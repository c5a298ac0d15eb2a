//! *Check logs*: the report on a real cluster's logs, and their replay.
//!
//! A separate worker, which is loaded on demand and also decodes mail, imports the logs. The `trace` module lists the
//! stages of the check. `shell/model/source/log.rs` puts the replay on the stage.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
pub mod view;
