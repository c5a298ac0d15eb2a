//! Searches for safety violations in random runs or by exhaustive exploration, and shrinks the runs that it finds.
//!
//! A seed determines a random run's settings and faults, so every result can be reproduced and shared as a link. This
//! module does not check the safety properties. The simulation checks them after every event.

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
