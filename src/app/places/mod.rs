//! The places of the page other than the sandbox, such as *Lessons* and *Practice*. The user moves between them with
//! the navigation in the page header.

pub mod assignments;
pub mod check_logs;
pub mod help;
pub mod lessons;
pub mod practice;
pub mod welcome;
pub mod what_if;
