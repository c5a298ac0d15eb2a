//! The goal that a link to a run can carry. It is played as a lesson with one task, and has no solution to show.

use crate::app::common::view::wording::{self, language};
use crate::label;
use crate::raft::RoleKind;
use crate::session::{Condition, Jump, Session};

pub struct Goal {
    /// The value of the URL parameter.
    pub name: String,
    pub text: String,
    pub(super) condition: Condition,
}

/// The goals that are not met at the current moment.
pub fn goals(session: &Session) -> Vec<Goal> {
    let mut all = Vec::new();
    for (name, id, condition) in [
        ("commit", "goal-commit", Condition::Next(Jump::Commit)),
        ("two-leaders", "goal-two-leaders", Condition::Leaders(2)),
        ("no-majority", "goal-no-majority", Condition::NoMajority),
        ("lost-write", "goal-lost-write", Condition::Vanished),
        ("violation", "goal-violation", Condition::Broken),
    ] {
        all.push(Goal { name: name.into(), text: label!(id), condition });
    }
    for id in session.sim().ids() {
        let (node, name) = (id.0 + 1, wording::plain(session, &language().who(id)));
        let condition = Condition::Role { node, role: RoleKind::Leader };
        all.push(Goal { name: format!("elect-{node}"), text: label!("goal-elect", node = name), condition });
    }
    all.retain(|goal| !session.holds(goal.condition, session.position()));
    all
}
