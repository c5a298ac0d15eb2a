//! Says what the user can do about a run that is stuck.

use super::leadership::has_working_leader;
use super::moment::current_stall;
use super::stall::{Diagnosis, repair_advice};
use crate::explain::seeks_votes;
use crate::explain::stall::{Repair, without_quorum};
use crate::moves::{is_forced_timeout, is_refusal_for_leader};
use crate::raft::{MemberChange, Replica, ReplicaId, ReplicaSet, RoleKind, Rpc};
use crate::report::wording::{self, language};
use crate::requests::{Block, Obstacle, Obstacles, OpenRequest, Request, latest_of_user, open_requests};
use crate::session::Session;
use crate::sim::{Command, TraceEventKind};
use crate::text::Sentence;
use crate::tr;

/// Says that time must pass, if voters have refused a forced timeout for the sake of a leader that they can no
/// longer hear. While they can, waiting would not help.
fn for_early_timeout(session: &Session) -> Option<Sentence> {
    if has_working_leader(session.sim()) {
        return None;
    }
    let past_traces = session.traces().rev().skip_while(|&(position, _)| position > session.begun());
    let mut was_refused = false;
    for (_, trace) in
        past_traces.take_while(|(_, trace)| trace.first().map(|event| event.at_us) == Some(session.playhead_us()))
    {
        let Some(TraceEventKind::Command(command)) = trace.first().map(|event| event.kind) else { break };
        match command {
            _ if is_forced_timeout(command) => return was_refused.then(|| tr!("advice-let-time-pass")),
            Command::RunNow { .. } => was_refused |= is_refusal_for_leader(trace),
            _ => break,
        }
    }
    None
}

/// What brings the awaited peers back within reach. The network comes first.
fn repair(obstacles: &Obstacles) -> Repair {
    let [down, paused] = [Obstacle::Down, Obstacle::Paused].map(|obstacle| obstacles.peers_with(obstacle));
    if !obstacles.peers_with(Obstacle::Partitioned).is_empty() {
        Repair::HealPartition
    } else if !obstacles.peers_with(Obstacle::Blocked).is_empty() {
        Repair::RestoreLinks
    } else if down.union(paused).is_empty() {
        Repair::ReduceLoss
    } else {
        Repair::Start { down, paused }
    }
}

/// What removes a request's main obstacle. A lost message has no remedy.
fn remedy(session: &Session, obstacles: &Obstacles) -> Option<Sentence> {
    let phrases = wording::phrases(session);
    match obstacles.block? {
        Block::Paused(node) => Some(tr!("stall-resume", nodes = phrases.nodes(ReplicaSet::only(node)))),
        Block::StalledDisks(_) => Some(tr!("slow-end-stall")),
        Block::NoMajority(_) | Block::OutOfReach(_) | Block::Unheard(_) => {
            Some(repair_advice(phrases, repair(obstacles)))
        }
        Block::Held(_) => Some(tr!("advice-release")),
        Block::Lost(_) => None,
    }
}

/// What the user's latest open request needs, if it is blocked.
fn for_open_request(session: &Session, requests: &[OpenRequest]) -> Option<Sentence> {
    let (sim, phrases, (open, _)) = (session.sim(), wording::phrases(session), latest_of_user(session, requests)?);
    // A write on the wrong side of a partition is often the point of a scene.
    if matches!(open.request, Request::Write(_)) || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    let (obstacles, is_read) = (open.obstacles(sim), matches!(open.request, Request::Read(_)));
    let remedy = remedy(session, &obstacles);
    if obstacles.is_lost {
        // A leader gives up the other requests by itself.
        return is_read.then(|| phrases.join(remedy.into_iter().chain([tr!("advice-read-again")])));
    }
    remedy.or_else(|| (is_read && obstacles.lacks_own_entry).then(|| tr!("advice-commit-write")))
}

/// The node that the last requested change was to make a voter, if it is running and is not one yet.
fn awaited_voter(session: &Session) -> Option<ReplicaId> {
    let (change, nodes) = session.past_commands().iter().rev().find_map(|action| match action.command {
        Command::ChangeMembers { change, nodes, .. } => Some((change, nodes)),
        _ => None,
    })?;
    let sim = session.sim();
    nodes.iter().find(|&id| change == MemberChange::Add && sim.replica(id).is_some() && !sim.voters().contains(id))
}

/// Says how to add a node again, if the change has ended without it. Whatever would stop it again comes first.
fn for_abandoned_addition(session: &Session, requests: &[OpenRequest]) -> Option<Sentence> {
    let is_pending = requests.iter().any(|open| matches!(open.request, Request::Membership { .. }));
    let (sim, node) = (session.sim(), awaited_voter(session).filter(|_| !is_pending)?);
    if let Some(stall) = without_quorum(sim) {
        return Some(Diagnosis::of(session, stall).advice);
    }
    let name = language().who(node);
    let Some((leader, _)) = sim.leader().filter(|_| has_working_leader(sim)) else {
        return Some(tr!("add-node-after-election", node = name).capital());
    };
    Some(match remedy(session, &OpenRequest::addition(sim, leader, node).obstacles(sim)) {
        Some(remedy) => wording::phrases(session).join([remedy, tr!("add-node-after-repair", node = name)]),
        None => tr!("add-node-abandoned", node = name).capital(),
    })
}

/// Says why no election has begun, after a round in which a KRaft leader has named its successors.
fn for_resignation(session: &Session) -> Option<Sentence> {
    let sim = session.sim();
    let roles: Vec<_> = sim.ids().filter_map(|id| sim.replica(id)).map(|replica| replica.status().role).collect();
    let is_waiting = roles.contains(&RoleKind::Resigned)
        && roles.contains(&RoleKind::Follower)
        && sim.leader().is_none()
        && !sim.ids().any(|id| seeks_votes(sim, id));
    let is_announced =
        !sim.flights().any(|(_, flight)| flight.message.summary().kind.rpc() == Some(Rpc::EndQuorumEpoch));
    let is_clock_still = session.past_commands().last()?.at_us == session.playhead_us();
    (is_waiting && is_announced && is_clock_still).then(|| tr!("advice-successors-wait"))
}

#[must_use]
pub fn advice(session: &Session) -> Option<Sentence> {
    if !session.sim().violations().is_empty() {
        return None;
    }
    if let Some(stall) = current_stall(session) {
        return Some(Diagnosis::of(session, stall).advice);
    }
    let requests = open_requests(session.sim());
    for_early_timeout(session)
        .or_else(|| for_resignation(session))
        .or_else(|| for_open_request(session, &requests))
        .or_else(|| for_abandoned_addition(session, &requests))
}
