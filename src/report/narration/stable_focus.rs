//! What *Why?* explains first for the package and the command. Their answers must not change with the page's choice of a
//! headline, so the subject is that of the stable headline, a stall or a lost write.

use super::moment::Moment;
use super::writes;
use crate::cause::{Focus, Topic};
use crate::explain::{ClusterState, cluster_state, unapplied_write};
use crate::session::Session;
use crate::sim::Sim;

/// The entry that a state is about.
fn offset_of(sim: &Sim, state: &ClusterState) -> Option<u64> {
    match *state {
        ClusterState::Done(write) | ClusterState::Waits(write) => Some(write.offset),
        ClusterState::Leads { leader, .. } => unapplied_write(sim, leader),
        _ => None,
    }
}

fn focus_of(state: &ClusterState, offset: Option<u64>) -> Focus {
    let (topic, candidate) = match *state {
        ClusterState::Broken { .. } => (Topic::Violation, None),
        ClusterState::TooFew => (Topic::Stall, None),
        ClusterState::Waits(_) => (Topic::Uncommitted, None),
        ClusterState::Nobody => (Topic::Election, None),
        ClusterState::Asks { candidate } => (Topic::Election, Some(candidate)),
        ClusterState::Rivals { candidates }
        | ClusterState::PreVote { candidates }
        | ClusterState::SplitVote { candidates, .. } => (Topic::Election, candidates.iter().next()),
        _ if offset.is_none() => (Topic::Leader, None),
        ClusterState::Done(_) | ClusterState::Leaders(_) | ClusterState::Leads { .. } => (Topic::Commit, None),
    };
    Focus { offset, node: candidate, ..Focus::on(topic) }
}

pub(crate) fn stable_focus(session: &Session) -> Focus {
    let mut moment = Moment::of(session);
    moment.state = cluster_state(moment.sim, moment.last_change);
    if moment.stall.is_some() {
        return focus_of(&moment.state, None);
    }
    let is_settled =
        matches!(moment.state, ClusterState::Leads { .. } | ClusterState::Leaders(_) | ClusterState::Done(_));
    match writes::doomed(&moment).or_else(|| writes::certain_loss(&moment)) {
        Some(loss) if is_settled => loss.focus,
        _ => focus_of(&moment.state, offset_of(moment.sim, &moment.state)),
    }
}
