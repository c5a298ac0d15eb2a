//! Explains a node's current state, for example why it is the leader. The page shows this in the inspector.

use super::answer::QuestionAnswer;
use super::contenders::has_new_disk;
use super::election::{Direction, deposing_voters, has_active_leader, prospect, wiped_voters};
use super::reachability::reach;
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::sim::Sim;

/// The reason for a node's current state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The node is down. Its disk still holds its epoch and its log.
    Down {
        epoch: u32,
        /// How many entries the log has.
        entries: u64,
    },
    /// The node is paused. It runs no tasks, and messages to it are queued.
    Paused,
    /// The node is the leader and can exchange messages with a majority.
    Leads {
        /// The size of a majority.
        need: u32,
        /// The number of voters.
        of: u32,
    },
    /// The node is the leader, but cannot exchange messages with a majority, so it cannot commit.
    LeadsInVain {
        /// The voters with which it can, itself not included.
        with: ReplicaSet,
        /// The number of voters.
        of: u32,
    },
    /// The node is the leader, but cannot exchange messages with any other voter.
    LeadsInIsolation(Direction),
    /// The node is a stale leader that has not learned of a later epoch.
    LeftBehind {
        /// The later epoch.
        epoch: u32,
    },
    /// The node is a candidate.
    Asks {
        /// How many votes it has.
        votes: u32,
        /// How many votes it needs.
        need: u32,
    },
    /// The node follows this leader, and keeps hearing from it.
    Follows(ReplicaId),
    /// The node is an observer. It replicates the log but does not vote.
    Observes {
        /// The voters, according to the leader's log.
        voters: ReplicaSet,
    },
    /// The node has no reachable leader. It will start an election when it times out.
    Waits,
    /// The node has no reachable leader, and would lose an election now.
    WouldLose {
        /// Whether the node can reach too few voters. Otherwise too many of them have a more up-to-date log.
        is_apart: bool,
    },
    /// The node was the leader and has resigned.
    Resigned,
    /// The node is requesting pre-votes.
    AsksPreVotes { votes: u32, need: u32 },
    /// The node cannot win because of the election restriction (§5.4.1). Logs are given as (last term, end offset).
    LogBehind {
        own: (u32, u64),
        /// The voters that reject it.
        ahead: ReplicaSet,
        /// The least up-to-date of their logs.
        theirs: (u32, u64),
    },
    /// The node is an observer because its disk has a new directory id (KIP-853).
    NewDisk,
    /// The node is the leader during a membership change. It needs a majority of these voters, and cannot reach one.
    LacksMajorityOf(ReplicaSet),
}

impl Reason {
    /// The reason for a node that `voters_ahead` reject, because their logs are more up-to-date.
    pub fn log_behind(sim: &Sim, id: ReplicaId, voters_ahead: ReplicaSet) -> Self {
        let log_end = |id| sim.log(id).map_or((0, 0), |log| log.last());
        Self::LogBehind {
            own: log_end(id),
            ahead: voters_ahead,
            theirs: voters_ahead.iter().map(log_end).min().unwrap_or_default(),
        }
    }
}

/// Explains the state of the node `id`, from what is true of the whole cluster and not only from what the node knows.
#[must_use]
pub fn reason(sim: &Sim, id: ReplicaId) -> Reason {
    let Some(replica) = sim.replica(id) else {
        let epoch = sim.status(id).map_or(0, |status| status.epoch);
        return Reason::Down { epoch, entries: sim.disk_log(id).map_or(0, |log| log.end_offset()) };
    };
    if sim.is_paused(id) {
        return Reason::Paused;
    }
    let (status, votes) = (replica.status(), replica.votes());
    let voters = votes.voters;
    let has_standard_log_comparison = !sim.settings().protocol.changes_log_comparison();
    // What would keep this node from winning an election now.
    let election_obstacle = || prospect(sim, sim.now_us(), id).because;
    match status.role {
        RoleKind::Leader => {
            // The same voters, with the quorum size that a commit needs. A run can set another size for elections.
            let voters = sim.settings().protocol.committers(voters);
            // The leader is stale if another node leads a later epoch, or if voters that it needs have reached one.
            let deposing_statuses = deposing_voters(sim, id).unwrap_or_default().iter().filter_map(|id| sim.status(id));
            let latest_epoch = deposing_statuses
                .map(|peer_status| peer_status.epoch)
                .fold(sim.leader().map_or(0, |(_, epoch)| epoch), u32::max);
            let (reachable_voters, voter_count) =
                (reach(sim, id, voters).without(wiped_voters(sim, replica)), voters.all().len());
            let itself = ReplicaSet::only(id);
            match voters.lacking(reachable_voters) {
                _ if latest_epoch > status.epoch => Reason::LeftBehind { epoch: latest_epoch },
                // During a membership change, the voters that count are not obvious, so they are named: there are two
                // sets, or the leader is removing itself.
                Some(unmet_quorum) if unmet_quorum != voters || !voters.contains(id) => {
                    Reason::LacksMajorityOf(unmet_quorum.all())
                }
                Some(_) if reachable_voters.without(itself).is_empty() => {
                    Reason::LeadsInIsolation(Direction::to_any(sim, id, voters.all().without(itself)))
                }
                Some(_) => Reason::LeadsInVain { with: reachable_voters.without(itself), of: voter_count },
                None => Reason::Leads { need: voters.needed_with(ReplicaSet::default()), of: voter_count },
            }
        }
        RoleKind::Candidate | RoleKind::Prospective => {
            let (vote_count, votes_needed) =
                (votes.granted.intersection(voters.all()).len(), voters.needed_with(votes.granted));
            match election_obstacle() {
                QuestionAnswer::LogBehind { ahead, .. } if has_standard_log_comparison => {
                    Reason::log_behind(sim, id, ahead)
                }
                _ if status.role == RoleKind::Prospective => {
                    Reason::AsksPreVotes { votes: vote_count, need: votes_needed }
                }
                _ => Reason::Asks { votes: vote_count, need: votes_needed },
            }
        }
        _ if !sim.voters().contains(id) => Reason::Observes { voters: sim.voters().all() },
        _ if has_new_disk(sim, id) => Reason::NewDisk,
        RoleKind::Resigned => Reason::Resigned,
        RoleKind::Follower | RoleKind::Unattached => {
            if let Some(leader) = status.leader.filter(|_| has_active_leader(sim, id)) {
                return Reason::Follows(leader);
            }
            match election_obstacle() {
                QuestionAnswer::TooFewInReach { .. } | QuestionAnswer::DisksReplaced { .. } => {
                    Reason::WouldLose { is_apart: true }
                }
                QuestionAnswer::LogBehind { ahead, .. } if has_standard_log_comparison => {
                    Reason::log_behind(sim, id, ahead)
                }
                _ => Reason::Waits,
            }
        }
    }
}
