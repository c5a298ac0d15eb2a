//! The names that the challenge of a lesson uses.

pub use super::cases::{CASE_COUNT, concat_steps};
pub use super::clusters::*;
pub use super::spec::{ChallengeSpec, choice_of_settings, defaults_for, leader, not};
pub use crate::conditions::*;
pub use crate::nodes::{ANY_NODE, CLIENT};
pub use crate::script::initial_state;
pub use crate::steps::Step::{self, *};
pub use crate::steps::link_with_latency;
pub use raftwerk::internal::lesson::challenge::Check::{self, *};
pub use raftwerk::internal::lesson::challenge::Tool;
pub use raftwerk::raft::MemberChange::{Add, Learn, Remove, Replace};
pub use raftwerk::raft::RoleKind::{self, Follower, Resigned};
pub use raftwerk::raft::checks::RuleName;
pub use raftwerk::raft::classic::{Backtracking, Reads};
pub use raftwerk::raft::kraft::VoterSource;
pub use raftwerk::scenario::Run;
pub use raftwerk::session::Condition::*;
pub use raftwerk::sim::SyncMode::{Background, Blocking};
pub use raftwerk::sim::Writes;
