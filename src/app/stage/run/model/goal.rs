//! The instruction for a goal that a shared link sets its recipient, such as electing a certain node. A goal is played
//! like a lesson's task, but has no solution to show.

use crate::label;
use crate::raft::ReplicaId;
use crate::report::wording::{self, language};
use crate::session::{Condition, Session};

/// A link can set only the conditions in [`crate::lesson::goal`], so the variant identifies the goal. For example,
/// `Role` always asks for a leader, whose number counts from 1, and `Next` for a commit.
pub fn goal_text(goal: Condition, session: &Session) -> String {
    match goal {
        Condition::Role { node, .. } => {
            label!("goal-elect", node = wording::plain(session, &language().who(ReplicaId(node - 1))))
        }
        Condition::Next(_) => label!("goal-commit"),
        Condition::Leaders(_) => label!("goal-two-leaders"),
        Condition::NoMajority => label!("goal-no-majority"),
        Condition::Vanished => label!("goal-lost-write"),
        _ => label!("goal-violation"),
    }
}
