//! Formats, state and update logic.

pub mod assignment;
mod checksum;
pub mod collection;
pub mod report;
pub mod route;
mod scan;
pub mod student_id;
mod submission;
pub mod table;
#[cfg(test)]
mod tests;
pub mod work;
