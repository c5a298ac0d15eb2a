//! Searches for safety violations in random runs or by exhaustive exploration, and shrinks the runs that it finds.
//!
//! A seed determines a random run's settings and faults, so every result can be reproduced and shared as a link. This
//! module does not check the safety properties. The simulation checks them after every event.

mod draw;
mod exhaustive;
mod random;
mod replay;
mod search;
mod shrink;

pub use draw::{minimal_cluster, random_cluster, random_cluster_with_change, random_command};
pub use exhaustive::{Bounds, ExhaustiveSearch};
pub use random::RandomRun;
pub use replay::{FoundRun, SearchFinding};
pub use search::{RandomSearch, SearchCriteria};
pub use shrink::{RunShrinker, without_command};
