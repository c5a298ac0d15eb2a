//! Finds out why a cluster makes no progress although a majority can communicate. The cause may be an isolated leader,
//! outdated logs, a client that cannot find the leader, or a node that keeps disrupting the others.
//!
//! A *repair* is a change that would let messages through again, so a link without a repair is one that works.

use super::connectivity::{abandoned_leader, is_connected, link_repair, suggested_repair};
use super::diagnosis::{Cause, Past, Symptom};
use super::symptom::is_election;
use super::timing::{self, has_cancelled_timer, links, running_nodes_where};
use crate::explain::answer::QuestionAnswer;
use crate::explain::durability::committed_end;
use crate::explain::election::{deposing_voters, prospect, unaware_voters};
use crate::explain::reachability::is_running;
use crate::raft::{Family, Log, Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::sim::{MarkKind, Sim, client_id};

/// Detects a client that never reaches the leader. Starting at `first_target`, the client tries the leader that each
/// node names, or else the next node.
fn misdirected_client(sim: &Sim, client: u8, first_target: ReplicaId, leader: ReplicaId) -> Option<Cause> {
    let leader_hint = |id| {
        let endpoint = client_id(client);
        let can_respond = is_running(sim, id) && link_repair(sim, endpoint, id).is_none();
        sim.status(id)?.leader.filter(|&hinted_leader| can_respond && hinted_leader != id)
    };
    let next_attempt = |&id: &ReplicaId| Some(leader_hint(id).unwrap_or(ReplicaId((id.0 + 1) % sim.replicas())));
    // The route must repeat a node within one attempt per node. Its second half therefore consists of the loop in which
    // the client ends up.
    let node_count = usize::from(sim.replicas());
    let attempted_nodes: Vec<_> =
        std::iter::successors(Some(first_target), next_attempt).take(2 * node_count).collect();
    let (redirecting_node, hinted_leader) = attempted_nodes[node_count..]
        .iter()
        .find_map(|&redirecting_node| Some((redirecting_node, leader_hint(redirecting_node)?)))?;
    (!attempted_nodes.contains(&leader)).then_some(Cause::MisdirectedClient {
        client,
        redirecting_node,
        named_leader: hinted_leader,
    })
}

/// A cause that leaves a leader in place, but keeps it from committing.
fn leader_cause(sim: &Sim) -> Option<Cause> {
    let (leader, term) = sim.leader()?;
    let replica = sim.replica(leader)?;
    let has_uncommitted = replica.log().end_offset() > committed_end(sim);
    // A follower has lost entries if its log is shorter than the leader's matchIndex for it.
    let has_lost_entries = |id| {
        let mut peers = replica.peers().unwrap_or_default().into_iter();
        peers.any(|peer| peer.id == id && peer.matched > sim.log(id).map(Log::end_offset))
    };
    let client_cause = (0..).zip(sim.clients()).find_map(|(client, state)| {
        let presumed_leader = state.assumed_leader();
        link_repair(sim, client_id(client), leader)
            .map(|repair| Cause::DisconnectedClient { client, repair })
            .or_else(|| misdirected_client(sim, client, presumed_leader, leader))
    });
    if !is_connected(sim, leader) {
        Some(Cause::IsolatedLeader {
            leader,
            has_check_quorum: sim.settings().protocol.has_check_quorum(),
            repair: suggested_repair(sim),
        })
    } else if has_cancelled_timer(sim, leader) {
        Some(Cause::CancelledTimers(ReplicaSet::only(leader)))
    } else if deposing_voters(sim, leader).is_some() {
        // A busy leader may not know of the later term yet. Neither a client nor a new write would let it commit.
        None
    } else if client_cause.is_some() && !has_uncommitted {
        client_cause
    } else if has_uncommitted && replica.log().last_epoch() < term {
        Some(Cause::OlderEntries)
    } else {
        running_nodes_where(sim, has_lost_entries)
            .filter(|_| sim.settings().protocol.family() == Family::Classic)
            .map(|nodes| Cause::Unrepaired { nodes, leader })
    }
}

/// Why none of the nodes that are connected to a majority can win an election.
pub(super) fn candidate_cause(sim: &Sim, now_us: u64) -> Option<Cause> {
    let mut cause = None;
    for node in running_nodes_where(sim, |id| is_connected(sim, id))?.iter() {
        match prospect(sim, now_us, node).because {
            QuestionAnswer::LogBehind { ahead, .. } => {
                cause = cause.or(Some(Cause::OutdatedLog { node, voters_ahead: ahead, repair: suggested_repair(sim) }));
            }
            // Voters that still trust a leader normally time out. One that does not know that it is a voter never
            // starts an election.
            QuestionAnswer::OthersFollow { refusing, .. } | QuestionAnswer::LeaseActive { refusing } => {
                let unaware_nodes = unaware_voters(sim).intersection(refusing);
                return (!unaware_nodes.is_empty()).then_some(Cause::UnawareVoters(unaware_nodes));
            }
            QuestionAnswer::IsObserver => {}
            _ => return None,
        }
    }
    cause
}

/// A node that keeps starting elections because no leader's messages reach it.
fn disruption_cause(sim: &Sim, past: Past<'_>) -> Option<Cause> {
    let recent_marks = past.marks_in_window(sim);
    let candidacy_count = |node| {
        let is_candidacy = |kind| matches!(kind, MarkKind::Became { role: RoleKind::Candidate, .. });
        recent_marks.iter().filter(|mark| mark.replica == node && is_candidacy(mark.kind)).count()
    };
    let candidates = running_nodes_where(sim, |id| candidacy_count(id) > 0)?;
    let is_removed = |id| sim.replica(id).is_some_and(Replica::may_campaign) && !sim.voters().contains(id);
    if let Some(node) = candidates.iter().find(|&id| is_removed(id) && candidacy_count(id) > 1)
        && recent_marks.iter().any(is_election)
    {
        return Some(Cause::RemovedNode(node));
    }
    let has_pre_vote = sim.settings().protocol.has_pre_vote();
    // Looks for a recent leader whose messages cannot reach some candidate, while that candidate still reaches a voter.
    recent_marks.iter().rev().filter(|mark| is_election(mark)).find_map(|mark| {
        let leader = mark.replica;
        let can_disrupt = |node| links(sim).any(|(from, to)| from == node && link_repair(sim, from, to).is_none());
        candidates.iter().filter(|&node| node != leader && can_disrupt(node)).find_map(|node| {
            Some(Cause::Disruptive { leader, node, has_pre_vote, repair: link_repair(sim, leader, node)? })
        })
    })
}

/// The first cause that applies. Those that can be proven come before those that only make progress unlikely.
pub(super) fn cause(sim: &Sim, past: Past<'_>, symptom: Symptom) -> Option<Cause> {
    // An isolated leader whose followers have left does not block an election, so the question is why they elect no
    // successor.
    if let Some(leader) = abandoned_leader(sim).filter(|_| symptom == Symptom::NoCommits) {
        let obstacle = candidate_cause(sim, past.now_us)
            .or_else(|| timing::most_severe_cause(sim, past.now_us, Symptom::NoLeader));
        return obstacle.or(Some(Cause::NoSuccessor { leader, repair: suggested_repair(sim) }));
    }
    let proven_cause = match symptom {
        Symptom::NoCommits => leader_cause(sim),
        Symptom::NoLeader => candidate_cause(sim, past.now_us),
        Symptom::UnstableLeader | Symptom::CannotCommit => None,
    };
    proven_cause
        .or_else(|| disruption_cause(sim, past))
        .or_else(|| timing::most_severe_cause(sim, past.now_us, symptom))
}
