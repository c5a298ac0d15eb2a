//! The names that the script of a lesson uses.

pub use crate::beats::Marks;
pub use crate::chapter::Chapter;
pub use crate::conditions::*;
pub use crate::movements::{Field, Message, Movement, every, one};
pub use crate::nodes::{ANY_NODE, CLIENT, id};
pub use crate::plan::{LessonPlan, PlayedLesson, Topic};
pub use crate::script::{Claim, RUN_START, Script, Timeouts, claim, initial_state};
pub use raftwerk::internal::decision::Outcome::*;
pub use raftwerk::internal::lesson::beat::{Beat, Fact, TaskMark};
pub use raftwerk::raft::checks::RuleName;
pub use raftwerk::raft::{MemberChange, RoleKind};
pub use raftwerk::session::Condition;
pub use raftwerk::sim::{Property, Writes};
