//! Starts a run in a state that the user describes, such as one from an exam question or a figure of the paper.
//!
//! The description is a *state table*, a [`Table`] with one row for each node, and columns for its log, term, vote,
//! commit index and so on. Its cells are text. [`evaluate`] parses them, checks them against Raft's invariants, and
//! builds the run from initial disks and ordinary commands, so that it can be shared like any other run.
//!
//! [`paste`] fills a table from copied text, and [`history`] searches for events that lead to a table's state.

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
