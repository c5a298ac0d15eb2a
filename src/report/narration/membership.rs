//! The headlines about a membership change.

use super::moment::Moment;
use super::requests;
use super::statement::Statement;
use crate::milestone::{Milestone, Reached, Reconfiguration, StepDownReason, has_uncommitted_configuration};
use crate::raft::Voters;
use crate::requests::Request;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Says who has joined or left, or else who the voters are now. A change that is not committed is still under way.
fn describe_change(phrases: Phrases, change: Reconfiguration, is_committed: bool) -> Sentence {
    let changes = [
        (["headline-becoming-voter", "headline-now-voter"], change.added_voters),
        (["headline-removing-voter", "headline-no-longer-voter"], change.removed_voters.without(change.added_learners)),
        (["headline-becoming-learner", "headline-now-learner"], change.added_learners),
        (["headline-removing-learner", "headline-learner-left"], change.removed_learners),
    ];
    let changes: Vec<_> = changes.into_iter().filter(|(_, nodes)| !nodes.is_empty()).collect();
    let ([under_way_id, done_id], nodes) = match changes[..] {
        [only_change] => only_change,
        _ => (["headline-changing-voters", "headline-new-voters"], change.voters.all()),
    };
    phrases.about_nodes(if is_committed { done_id } else { under_way_id }, nodes)
}

fn describe(moment: &Moment<'_>, reached: &Reached, change: Reconfiguration, is_committed: bool) -> Statement {
    if let Some([old, new]) = change.voters.both() {
        let [old_need, new_need] = [old, new].map(|set| Voters::new(set).majority());
        let reason = tr!(
            "because-joint",
            old_need = old_need,
            old_count = old.len(),
            new_need = new_need,
            new_count = new.len()
        );
        return Statement::of_result(tr!("headline-joint"), reached).because(reason);
    }
    let reason = if is_committed {
        tr!("because-change-committed", need = change.voters.majority(), count = change.voters.all().len())
    } else {
        tr!("because-change-in-effect")
    };
    Statement::of_result(describe_change(moment.phrases, change, is_committed), reached).because(reason)
}

/// The configuration that has taken effect or been committed, while it is in use.
pub(super) fn new_configuration(moment: &Moment<'_>) -> Option<Statement> {
    let sim = moment.sim;
    let is_removal = |later: &Reached| {
        matches!(later.milestone, Milestone::SteppedDown { reason: StepDownReason::Removed { .. }, .. })
    };
    moment.latest(|reached| match reached.milestone {
        // That the leader has stepped down says more.
        _ if moment.news.iter().rev().take_while(|later| later.position >= reached.position).any(is_removal) => None,
        Milestone::ConfigurationInEffect { leader, change }
            if sim.leader().is_some_and(|(node, _)| node == leader)
                && sim.voters() == change.voters
                && has_uncommitted_configuration(sim, leader) =>
        {
            let mut requests = moment.requests.iter().copied();
            let open = requests.find(|open| open.node == leader && matches!(open.request, Request::Membership { .. }));
            Some(requests::unless_blocked(moment, open, describe(moment, reached, change, /* is_committed */ false)))
        }
        Milestone::ConfigurationCommitted { change } if sim.voters() == change.voters => {
            Some(describe(moment, reached, change, /* is_committed */ true))
        }
        _ => None,
    })
}
