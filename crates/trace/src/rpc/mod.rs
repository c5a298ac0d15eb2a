//! Checks a Raft implementation from its messages alone, as a [recording](crate#terms) shows them.
//!
//! A message is not a statement of its sender's current state. A request may leave long after it was built, so it
//! proves only an earlier state. A handler acts at some moment between its two lines, and handlers overlap. `node` and
//! `log` therefore keep only bounds that hold in every such order, and `check` reports what no order can explain.

mod check;
mod hints;
mod log;
mod node;
mod observer;
mod progress;
mod strict_voters;
mod term_upper_bound;

pub(super) use check::{CheckSummary, check};
pub(super) use hints::hints;
pub(super) use observer::Observer;
pub(super) use progress::progress_hints;
pub(super) use strict_voters::strict_voters;
