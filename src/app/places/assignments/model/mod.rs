//! Formats, state and update logic.

pub mod assignment;
pub mod challenges;
mod checksum;
pub mod collection;
#[cfg(any(all(feature = "page", target_arch = "wasm32"), all(test, not(target_arch = "wasm32"))))]
pub mod mail;
pub mod report;
pub mod review;
pub mod route;
mod scan;
pub mod student_id;
pub mod submission;
pub mod table;
#[cfg(test)]
mod tests;
pub mod work;
