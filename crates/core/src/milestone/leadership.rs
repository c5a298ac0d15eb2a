//! Finds the elections and pre-votes that an event has decided, and the leaders that have stepped down.

use super::kinds::{DefeatCause, Milestone, StepDownReason};
use super::observation::{Event, NodeState};
use crate::raft::{NoteCategory, ReplicaId, ReplicaSet, RoleCause, RoleKind};
use crate::sim::{InputSource, inputs_of, notes_of};

pub(super) const fn is_removal(milestone: &Milestone) -> bool {
    matches!(milestone, Milestone::SteppedDown { reason: StepDownReason::Removed { .. }, .. })
}

/// Why a node has left a role in this event.
fn cause_of_leaving(event: &Event<'_>, node: ReplicaId, role: RoleKind) -> Option<RoleCause> {
    event.notes_of(node).find(|note| note.role_change().is_some_and(|change| change.from == Some(role)))?.role_cause()
}

/// The node whose message has made a leader step down.
fn deposer(event: &Event<'_>) -> Option<ReplicaId> {
    let input = inputs_of(event.trace).into_iter().find(|input| {
        notes_of(&input.events)
            .filter_map(|note| note.role_change())
            .any(|change| change.from == Some(RoleKind::Leader))
    })?;
    if let InputSource::Message(sender) = input.source { Some(sender) } else { None }
}

fn step_down_reason(event: &Event<'_>, old: &NodeState, new: &NodeState) -> StepDownReason {
    match cause_of_leaving(event, new.id, RoleKind::Leader) {
        Some(RoleCause::NoQuorum) => StepDownReason::NoQuorum,
        Some(RoleCause::Removed) => StepDownReason::Removed { voters: new.voters },
        Some(RoleCause::AskedToResign) => StepDownReason::AskedToResign,
        Some(RoleCause::Shutdown) => StepDownReason::Shutdown,
        _ if new.status.epoch > old.status.epoch => match deposer(event) {
            Some(to) if old.transfer_target == Some(to) && new.status.voted == Some(to) => {
                StepDownReason::Transfer { to }
            }
            from => StepDownReason::LaterTerm { term: new.status.epoch, from },
        },
        _ => StepDownReason::Unknown,
    }
}

/// The term that a node has won in this event. It may have resigned at once, for example because it is shutting down.
fn won_term(event: &Event<'_>, old: &NodeState, new: &NodeState) -> Option<u32> {
    let mut role_changes = event.notes_of(new.id).filter_map(|note| note.role_change());
    new.led_term()
        .filter(|&term| old.led_term() != Some(term))
        .or_else(|| role_changes.find(|change| change.to == RoleKind::Leader).map(|change| change.epoch))
}

/// Whether a pre-vote has just been rejected, and every voter that has rejected it has a leader and nothing else against it.
fn is_rejected_for_leader(event: &Event<'_>, asker: &NodeState) -> bool {
    let rejections = event.notes_of(asker.id).filter_map(|note| note.vote()).filter(|&(_, is_granted)| !is_granted);
    let last_rejecters: ReplicaSet = rejections.map(|(voter, _)| voter).collect();
    let is_counted = event.notes_of(asker.id).any(|note| note.summary().category == NoteCategory::Count);
    let has_only_leader = |voter: &NodeState| {
        voter.status.leader.is_some()
            && voter.status.epoch == asker.status.epoch
            && voter.log.last() <= asker.log.last()
    };
    let mut rejecters = event.after.nodes.iter().filter(|node| asker.rejecters.union(last_rejecters).contains(node.id));
    is_counted && !last_rejecters.is_empty() && rejecters.all(has_only_leader)
}

/// What has become of the campaign that a node was running, unless it has won the election.
fn campaign_result(event: &Event<'_>, old: &NodeState, new: &NodeState) -> Option<Milestone> {
    let campaign = old.campaign.filter(|_| new.is_running)?;
    let nodes = ReplicaSet::only(new.id);
    let cause = cause_of_leaving(event, new.id, old.status.role);
    // A pre-vote that starts again after a timeout has the same term.
    if new.campaign == Some(campaign) && cause != Some(RoleCause::Timeout) {
        return (old.awaits_votes && !new.awaits_votes).then_some(Milestone::TooFewVotes { nodes, campaign });
    }
    let has_begun_election = new.status.role == RoleKind::Candidate && new.status.epoch > campaign.term;
    if campaign.is_pre_vote && has_begun_election && cause.is_none_or(|cause| cause == RoleCause::Majority) {
        return Some(Milestone::PreVoteWon { node: new.id, term: new.status.epoch });
    }
    let has_rival = event.after.nodes.iter().any(|other| other.id != new.id && other.campaign.is_some());
    Some(Milestone::Defeated {
        nodes,
        campaign,
        cause: match cause {
            Some(RoleCause::Timeout) => DefeatCause::Timeout,
            _ if campaign.is_pre_vote && is_rejected_for_leader(event, old) => DefeatCause::LeaderAlive,
            _ => DefeatCause::Message,
        },
        settles_election: !has_rival || new.campaign.is_some() && !campaign.is_pre_vote,
    })
}

pub(super) fn detect(event: &Event<'_>, milestones: &mut Vec<Milestone>) {
    for (old, new) in event.nodes() {
        let node = new.id;
        // A leader that crashes does not step down, but one that shuts down can resign and stop in the same event.
        if let Some(term) = old.led_term()
            && new.led_term() != Some(term)
            && (new.is_running || cause_of_leaving(event, node, RoleKind::Leader).is_some())
        {
            milestones.push(Milestone::SteppedDown { node, term, reason: step_down_reason(event, old, new) });
        }
        match won_term(event, old, new) {
            Some(term) => milestones.push(Milestone::Won { node, term, voters: old.voters }),
            None => milestones.extend(campaign_result(event, old, new)),
        }
    }
}
