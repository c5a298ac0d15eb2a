//! The model of assignments: a lecturer creates one, students solve it, and the lecturer collects and grades their
//! results. These modules hold the formats of assignments and results, and the state of each page.

pub mod assignment;
pub mod challenges;
mod checksum;
pub mod collect;
pub mod collection;
pub mod create;
pub mod grade;
pub mod help;
#[cfg(any(all(feature = "page", target_arch = "wasm32"), all(test, not(target_arch = "wasm32"))))]
pub mod mail;
mod markup;
pub mod pages;
pub mod received;
pub mod report;

mod scan;
pub mod solve;
pub mod state;
pub mod student_id;
pub mod submission;
pub mod table;
#[cfg(test)]
mod tests;
pub mod work;
