//! Turns a typed state table into a run. The table is text; it is parsed, checked against Raft's invariants, and built
//! from initial disks and ordinary commands, so that the result can be shared like any other run.

mod build;
mod capture;
mod finding;
pub mod history;
mod invariants;
mod log_cell;
mod parse;
pub mod paste;
mod table;

pub use build::{Outcome, evaluate};
pub use finding::{Cell, Finding, Problem};
pub use parse::ENTRIES_MAX;
pub use table::{Column, Role, Row, Table};
