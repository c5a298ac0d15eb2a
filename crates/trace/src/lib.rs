//! Imports the logs of real Raft clusters and checks them.
//!
//! An [`Importer`] streams files through the stages below and produces an [`Import`], with one [`Trace`] per test run
//! and Raft group. A value that the log does not state stays unknown, and an unknown value never leads to a finding.
//! The checker uses no simulation. Import this crate as `raftwerk::trace`.
//!
//! # Terms
//!
//! - A *known system* is one whose log messages are built in: etcd, Kafka, hashicorp/raft or raft-rs. A *statement* is
//!   one such message, such as `became leader at term 3`.
//! - A *trace line* is a line in the JSON format that any program can print. `schema` describes it.
//! - The *recorder* is a Go file that prints every RPC of the MIT 6.5840 Raft lab as trace lines. Its output is a
//!   *recording*, which shows the messages but not the nodes' state. The *tester* is the lab's test harness.
//! - A [section](Section) is the part of the input that is checked together, such as one test run.
//! - The *position* of an event is its index in a list of events. A node's *sequence* lists the positions of its own
//!   events, in order.
//!
//! # Stages
//!
//! | stage | modules |
//! | --- | --- |
//! | bytes to lines | `decode` |
//! | remove the log collector's envelope | `unwrap` |
//! | read the time | `timestamp`, `clock` |
//! | read the statement | `readers`, which produce a `parsed_line` |
//! | use the times of unrelated lines | `process`, `silence` |
//! | separate test runs and Raft groups | `split`, with `test_outcome` and `recording` |
//! | count problems that cause no election | `problem_reports`, which collects each `problem` |
//! | attribute lines to nodes | `authors`, with `sources`, `servers` and `timeline`; `nodes` |
//! | merge files | `merge`, with `rotation`, `infer` and `order` |
//! | separate clusters, and the histories of one cluster | `clusters`, `cluster_ids`, `histories` |
//! | link the lines of each RPC; correct print mistakes | `calls`, with `numbering`; `print_mistakes` |
//! | check | `verdict`, with `state_checker` for printed state and `rpc` for messages; `evidence`, `coverage` |
//! | explain | `activity` and `leaderless` for the end of the log; `elections`, `replay` |

mod activity;
mod assumed_voters;
mod authors;
mod calls;
mod clock;
mod cluster_ids;
mod clusters;
mod coverage;
mod decode;
mod detail;
mod disjoint_sets;
mod elections;
mod error;
mod evidence;
mod format;
#[cfg(test)]
#[path = "../../course/src/files.rs"]
pub mod generated_files;
mod histories;
mod import;
mod infer;
mod inferred_node;
mod lazy_regex;
mod leaderless;
mod line;
mod merge;
mod nodes;
mod numbering;
mod order;
mod parsed_line;
mod print_mistakes;
mod problem;
mod problem_reports;
mod process;
mod read;
mod readers;
mod recording;
mod replay;
mod rotation;
mod rpc;
#[cfg(test)]
mod schema;
mod servers;
mod silence;
mod sources;
mod split;
mod state_checker;
mod test_outcome;
mod timeline;
mod timestamp;
mod tracker;
mod unwrap;
mod verdict;
mod violation;
mod wire;

pub use activity::{Activity, Campaign, Contact, Reply};
pub use calls::Calls;
pub use clock::Clock;
pub use coverage::{Check, Coverage};
pub use detail::{ActualContent, Detail, Entry};
pub use elections::{Cause, Election, Interval, Standing, listed_elections};
pub use error::{FileProblem, Limit, ReadError};
pub use format::Format;
pub use import::{Excerpts, FileCopy, Import, Location, Restart, Section, Trace, UnreadLine};
pub use inferred_node::InferredNode;
pub use line::{Event, EventKind, Kind, Message, Note, ReportedState};
pub use print_mistakes::PrintMistake;
pub use problem::{Problem, ProblemReport, SlowWrite};
pub use read::Importer;
pub use replay::{MessageInFlight, Replay, RoleTransition};
pub use silence::Silences;
pub use sources::UNNAMED_SOURCE;
pub use state_checker::{Fault, FaultKind};
pub use test_outcome::Ending;
pub use verdict::{Verdict, main_section};
pub use violation::{Hint, Stall, Suspect, Violation};
