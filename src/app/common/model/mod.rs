//! The state and update logic of several features.

pub mod checksum;
pub mod environment;
pub mod fields;
pub mod files;
pub mod log_import;
pub mod loopback;
pub mod next_step;
pub mod preferences;
pub mod route;
pub mod storage_gate;
#[cfg(test)]
pub mod test_storage;
pub mod worker;
