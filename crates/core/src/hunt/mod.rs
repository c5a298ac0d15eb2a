//! Random runs: a cluster of any kind with faults of every kind, all made from one number.
//!
//! The same number gives the same run, so whatever is found in one can be opened as a link. Nothing here looks at what a run
//! means: the safety properties are checked by the simulation itself, after every event.

mod all;
mod draw;
mod found;
mod play;
mod random;
mod released;
mod search;
mod shrink;

pub use all::{All, Bounds};
pub use draw::{any_command, any_record, any_record_without, small};
#[expect(clippy::disallowed_types, reason = "a released path")]
pub use found::Found;
pub use play::{FoundRun, Shown};
pub use random::RandomRun as Run;
pub use released::{shrink, without};
pub use search::{Hunt, Wanted};
pub use shrink::Shrink;
#[doc(hidden)]
pub use shrink::without_action;
