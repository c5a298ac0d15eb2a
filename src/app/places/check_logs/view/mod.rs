//! Converts imported logs to the plain data of their replay. Their report is in [`crate::report::logs`].

pub mod panels;
pub mod replay;
pub mod table;
pub mod verdict;
