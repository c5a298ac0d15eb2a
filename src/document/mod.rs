//! Reads the links and files that a user gives to the page or the command, and encodes a run with its branches.

pub mod content;
pub mod encoded_run;
pub mod input;
