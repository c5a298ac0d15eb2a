//! The goals that the author of a shared link or a [walkthrough](super::walkthrough) can set for its reader, such as
//! `elect-2`: make node 2 the leader. Links store the names of the goals, so those never change.

use crate::raft::{ReplicaId, RoleKind};
use crate::session::{Condition, Jump, Session};

const CLUSTER_GOALS: [(&str, Condition); 5] = [
    ("commit", Condition::Next(Jump::Commit)),
    ("two-leaders", Condition::Leaders(2)),
    ("no-majority", Condition::NoMajority),
    ("lost-write", Condition::Vanished),
    ("violation", Condition::Broken),
];

/// All goals for a cluster of these nodes, with their names.
fn all_goals(ids: impl Iterator<Item = ReplicaId>) -> impl Iterator<Item = (String, Condition)> {
    let election_goal = |node| (format!("elect-{node}"), Condition::Role { node, role: RoleKind::Leader });
    CLUSTER_GOALS
        .into_iter()
        .map(|(name, goal)| (name.to_owned(), goal))
        .chain(ids.map(move |id| election_goal(id.0 + 1)))
}

/// The goal with this name, in a cluster with this many nodes.
pub fn named(name: &str, node_count: u8) -> Option<Condition> {
    all_goals((0..node_count).map(ReplicaId)).find(|(goal_name, _)| goal_name == name).map(|(_, goal)| goal)
}

/// The goals that are not met at the current moment, with their names.
pub fn unmet(session: &Session) -> Vec<(String, Condition)> {
    all_goals(session.sim().ids()).filter(|&(_, goal)| !session.holds(goal, session.position())).collect()
}
