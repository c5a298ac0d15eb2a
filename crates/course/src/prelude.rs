//! The names that the script of a lesson uses.

pub use crate::beats::{ANY, Marks};
pub use crate::chapter::{Chapter, committed, leads};
pub use crate::plan::{Plan, Played, Topic};
pub use crate::script::{Claim, Script, Timeouts, claim, id, initial_state};
pub use crate::steps::CLIENT;
pub use raftwerk::decision::Outcome::*;
pub use raftwerk::lesson::beat::{Beat, TaskMark};
pub use raftwerk::raft::checks::RuleName;
pub use raftwerk::raft::{MemberChange, RoleKind};
pub use raftwerk::session::Condition;
pub use raftwerk::sim::{Property, Writes};
