//! *Add node* starts a new node, and asks the leader to make it a voter. The messages of that change then wait for
//! *Step* or *Deliver all*, like any others. *Add spare node* only starts the node.
//!
//! A simulation cannot grow, so the new node is a *reserve* node: one that has been part of it from the beginning, but
//! is hidden until it starts. A run that has no such node is first replayed with one.

use super::membership::Membership;
use crate::explain::stall::{Cause, without_quorum};
use crate::label;
use crate::moves::side_effects::catch_up;
use crate::raft::{MemberChange, REPLICAS_MAX, ReplicaSet};
use crate::report::wording;
use crate::requests::{Request, open_requests};
use crate::session::{ActError, Session};

/// The most events, over all branches, that can be replayed to reserve a node without freezing the page.
const REPLAYED_EVENTS_MAX: u64 = 1_000_000;

/// Why no further node can be started now.
pub(super) fn obstacle_to_start(session: &Session) -> Option<String> {
    let (sim, protocol) = (session.sim(), &session.base().protocol);
    let count_events = || session.branches().iter().map(|branch| branch.length).sum::<u64>();
    let has_fixed_voters = !protocol.changes_voters() || protocol.quorum().is_some();
    let label_id = match sim.replicas() {
        REPLICAS_MAX => return Some(label!("add-node-full", count = REPLICAS_MAX)),
        _ if has_fixed_voters && wording::words(session).pulls => "add-node-static-quorum",
        _ if has_fixed_voters => "add-node-fixed-voters",
        _ if sim.groups().last() > 0 => "add-node-partitioned",
        _ if sim.next_reserve().is_none() && count_events() > REPLAYED_EVENTS_MAX => "add-node-too-long",
        _ => return None,
    };
    Some(label!(label_id))
}

/// Why no voter can be added now.
pub(super) fn obstacle(session: &Session) -> Option<String> {
    if let Some(obstacle) = obstacle_to_start(session) {
        return Some(obstacle);
    }
    let sim = session.sim();
    let lacks_quorum = without_quorum(sim).is_some_and(|stall| matches!(stall.cause, Cause::TooFewRunning { .. }));
    let has_open_change = |leader| {
        open_requests(sim).iter().any(|open| open.node == leader && matches!(open.request, Request::Membership { .. }))
    };
    let label_id = match Membership::of(session) {
        _ if lacks_quorum => "add-node-no-quorum",
        None => "add-node-needs-leader",
        Some(Membership { leader, .. }) if sim.is_paused(leader) => "toolbar-leader-paused",
        Some(Membership { leader, awaited_offset: Some(offset), .. }) => {
            let has_entry = sim.log(leader).is_some_and(|log| log.end_offset() > offset);
            if has_entry { "add-node-awaits-commit" } else { "add-node-needs-write" }
        }
        Some(Membership { leader, .. }) if has_open_change(leader) => "add-node-unfinished",
        Some(_) => return None,
    };
    Some(label!(label_id))
}

/// Starts a node and requests the change, as one edit.
pub(super) fn add_node(session: &mut Session) -> Result<(), ActError> {
    let Some(membership) = Membership::of(session) else { return Ok(()) };
    let node = session.start_new_node()?;
    if wording::words(session).pulls {
        catch_up(session, membership.leader, node)?;
    }
    session.act_without_undo(membership.change_command(MemberChange::Add, ReplicaSet::only(node)))?;
    // Rebuild the state before the last event, so that the view can show what changed.
    session.look_back();
    Ok(())
}

pub(super) fn add_spare_node(session: &mut Session) -> Result<(), ActError> {
    session.start_new_node()?;
    session.look_back();
    Ok(())
}
