//! The places of the header other than the sandbox.

pub mod assignments;
pub mod check_logs;
pub mod help;
pub mod lessons;
pub mod practice;
pub mod welcome;
pub mod what_if;
