//! The goal that a link to a run can carry. It is played as a lesson with one task, and has no solution to show.

use crate::app::Page;
use crate::app::common::view::wording::{self, language};
use crate::label;
use crate::lesson::Course;
use crate::raft::RoleKind;
use crate::session::{Condition, Jump, Session};
use crate::text::{Failure, Notice};

/// The URL parameter.
pub const PARAMETER: &str = "goal";

pub struct Goal {
    /// The value of the URL parameter.
    pub name: String,
    pub text: String,
    condition: Condition,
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

/// Adds a goal to the link to a run.
pub fn with_goal(link: &str, goal: &str) -> String {
    let separator = if link.contains('?') { '&' } else { '?' };
    link.replacen('#', &format!("{separator}{PARAMETER}={goal}#"), 1)
}

impl Page {
    pub(crate) fn set_goal(&mut self, name: &str) {
        let Some(session) = self.runs.session_mut() else { return };
        let Some(goal) = goals(session).into_iter().find(|goal| goal.name == name) else {
            return self.notice = Some(Notice::Failed(Failure::IgnoredParameters(PARAMETER.into())));
        };
        // The sender's own solution may follow this moment.
        session.forget_ahead();
        if let Some(course) = Course::of_goal(session, goal.condition, label!("goal"), goal.text) {
            self.school.start(course);
        }
    }
}
