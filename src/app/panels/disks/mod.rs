//! *Disks*: how long a node's work takes, and the faults of its disk.

pub mod model;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod ui;
