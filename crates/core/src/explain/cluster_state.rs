//! Classifies a moment of a run as one [`ClusterState`], such as a split vote or a pending write.
//!
//! The headline, the diagnosis of a stall and the default topic of *Why?* all start from it. It depends only on the
//! nodes and on the last change, so that returning to a position gives the same result.

use super::change::Change;
use super::contenders::{Contenders, candidates, front_runners};
use super::durability::committed_end;
use super::election::{has_quorum, is_leader_undisturbed, votes_cast};
use super::entry::divergence_offset;
use super::reachability::delivers;
use crate::raft::{Entry, Log, Payload, ReplicaId, ReplicaSet, Rule, RuleChange, Variant, Votes};
use crate::sim::{Property, Sim, Violation};

/// A client write and its offset in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    pub key: u16,
    pub value: u64,
    pub offset: u64,
}

/// What matters most about the cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterState {
    /// A safety property was violated, in this step or earlier.
    Broken {
        /// The committed write that a new leader lacks, if there is one.
        lacks: Option<Write>,
    },
    /// The last change committed this write.
    Done(Write),
    /// Several nodes are leaders, each in a different epoch. The leader of the latest epoch comes first.
    Leaders(Vec<(ReplicaId, u32)>),
    /// There is no leader, and too few voters are running to elect one.
    TooFew,
    /// The latest epoch has a candidate but no leader.
    Asks {
        /// The node with the most votes.
        candidate: ReplicaId,
    },
    /// Several candidates are tied for the most votes.
    Rivals { candidates: ReplicaSet },
    /// Nodes are requesting pre-votes. No node is a candidate in the latest epoch.
    PreVote { candidates: ReplicaSet },
    /// The votes of the running nodes are divided so that no candidate can reach a majority in this epoch.
    SplitVote { candidates: ReplicaSet, epoch: u32 },
    /// There is no leader and no election in progress.
    Nobody,
    /// There is a leader, and this write is not committed yet.
    Waits(Write),
    /// There is one leader, and no uncommitted write to report.
    Leads { leader: ReplicaId, epoch: u32 },
}

impl ClusterState {
    /// The name of the lesson that explains this state, if the headline offers one for it.
    #[must_use]
    pub const fn lesson(&self) -> Option<&'static str> {
        match self {
            Self::Leaders(_) => Some("two-leaders"),
            Self::SplitVote { .. } => Some("two-ask-at-once"),
            _ => None,
        }
    }
}

fn write_at(sim: &Sim, node: ReplicaId, offset: u64) -> Option<Write> {
    write_of_entry(offset, sim.log(node)?.get(offset)?)
}

/// The client write in an entry, if it contains one.
const fn write_of_entry(offset: u64, entry: Entry) -> Option<Write> {
    match entry.payload {
        Payload::Set { key, value } => Some(Write { key, value, offset }),
        _ => None,
    }
}

/// The uncommitted write to report. That is usually the first one, but entries of earlier terms stay uncommitted while
/// logs are repaired: then it is the one that was replicated last, or else the next one to be replicated.
fn uncommitted_write(sim: &Sim, leader: ReplicaId, last_change: Option<Change>) -> Option<Write> {
    let (status, log) = (sim.status(leader)?, sim.log(leader)?);
    // A new leader does not know yet what earlier leaders committed.
    let (start, end) = (committed_end(sim), log.end_offset());
    let first_write_from = |from| (from..end).find_map(|offset| write_at(sim, leader, offset));
    let mut write = first_write_from(start)?;
    if log.get(write.offset)?.epoch < status.epoch {
        let matching_end = |id| divergence_offset(sim, leader, id, (start, end));
        let offset = match last_change {
            Some(Change::Log(id) | Change::Truncated(id)) if id != leader => matching_end(id).saturating_sub(1),
            _ => sim
                .ids()
                .filter(|&id| sim.replica(id).is_some() && sim.is_voter(id))
                .map(matching_end)
                .min()
                .unwrap_or(start),
        };
        let offset = offset.clamp(start, end - 1);
        write = first_write_from(offset)
            .or_else(|| (start..offset).rev().find_map(|earlier_offset| write_at(sim, leader, earlier_offset)))?;
    }
    Some(write)
}

/// Whether no candidate of `epoch` can get a majority, although one could without its rivals. That is never certain
/// under the changed rules that let a node vote twice or a stale vote count.
#[must_use]
pub fn is_split_vote(sim: &Sim, epoch: u32) -> bool {
    let candidates = candidates(sim, epoch);
    let had_leader =
        sim.ids().filter_map(|id| sim.status(id)).any(|status| status.epoch == epoch && status.leader.is_some());
    let running_nodes: ReplicaSet = sim.ids().filter(|&id| sim.replica(id).is_some()).collect();
    // Whether a voter's answer can still arrive. A request that is in flight passes a new partition or block.
    let can_answer = |voter: ReplicaId, candidate: ReplicaId| {
        let is_asked = || sim.flights().any(|(key, _)| key.from == candidate && key.to == voter);
        delivers(sim, voter, candidate) && (delivers(sim, candidate, voter) || is_asked())
    };
    let rival_voters = |id| votes_cast(sim, epoch, |node| node != id);
    let can_win = |id: ReplicaId| {
        let Votes { granted, refused, voters } = sim.votes(id).unwrap_or_default();
        let free_nodes = running_nodes.without(rival_voters(id)).without(refused);
        let linked_nodes: ReplicaSet = free_nodes.iter().filter(|&voter| can_answer(voter, id)).collect();
        voters.is_majority(linked_nodes.union(votes_cast(sim, epoch, |node| node == id)).union(granted))
    };
    // A voter with a more up-to-date log would refuse even a lone candidate.
    let wins_alone = |id: ReplicaId| {
        let Votes { granted, voters, .. } = sim.votes(id).unwrap_or_default();
        let is_willing = |&voter: &ReplicaId| {
            can_answer(voter, id)
                && sim.log(voter).map(Log::last) <= sim.log(id).map(Log::last)
                && sim.status(voter).is_some_and(|status| status.epoch <= epoch)
        };
        let willing_voters: ReplicaSet = running_nodes.union(rival_voters(id)).iter().filter(is_willing).collect();
        voters.is_majority(willing_voters.union(granted))
    };
    // Under this variant, the votes of earlier terms could defeat a lone candidate too.
    let has_old_votes = epoch > 1 && sim.settings().protocol.has(Variant::KeepVoteAcrossTerms);
    candidates.len() > 1
        && !has_old_votes
        && !had_leader
        && !candidates.iter().any(can_win)
        && candidates.iter().any(wins_alone)
        && !sim.settings().protocol.changes().into_iter().any(can_count_a_voter_twice)
}

/// Whether a node's vote for one candidate may still leave it counted by another.
const fn can_count_a_voter_twice(change: RuleChange) -> bool {
    match change {
        RuleChange::Disabled(rule) => matches!(rule, Rule::OneVote),
        RuleChange::Quorum => false,
        RuleChange::Variant(variant) => match variant {
            Variant::VolatileVote | Variant::VolatileTerm | Variant::ClearVoteOnAppend | Variant::CountStaleVotes => {
                true
            }
            Variant::VolatileLog
            | Variant::PersistentCommit
            | Variant::LongestLogWins
            | Variant::LastTermOnly
            | Variant::StrictlyNewerLog
            | Variant::ResetOnAnyVoteRequest
            | Variant::NoResetOnVote
            | Variant::ResetOnHigherTerm
            | Variant::KeepVoteAcrossTerms
            | Variant::CommitToLogEnd
            | Variant::CommitBeforeCheck
            | Variant::CommitIfOnAll
            | Variant::MatchFromLogEnd
            | Variant::MatchCanDecrease
            | Variant::NextIndexFromStart
            | Variant::UseStaleResponses
            | Variant::NoResetOnAppend
            | Variant::NoResetOnRejectedAppend => false,
        },
    }
}

/// The latest epoch with an election or a pre-vote in progress, and its state. `None` if there is neither.
fn election_state(sim: &Sim, campaigners: ReplicaSet) -> Option<(u32, ClusterState)> {
    let (campaign, candidates) = front_runners(sim, campaigners)?;
    let epoch = campaign.term;
    let votes_and_needed =
        |votes: Votes| (votes.granted.intersection(votes.voters.all()).len(), votes.voters.needed_with(votes.granted));
    let tallies: Vec<_> = candidates.iter().filter_map(|id| Some((id, votes_and_needed(sim.votes(id)?)))).collect();
    let &(candidate, (votes, need)) = tallies.iter().max_by_key(|(_, (votes, _))| votes)?;
    let is_tie = tallies.iter().any(|&(id, (rival_count, _))| id != candidate && rival_count == votes);
    let state = if campaign.is_pre_vote {
        ClusterState::PreVote { candidates }
    } else if is_split_vote(sim, epoch) {
        ClusterState::SplitVote { candidates, epoch }
    } else if is_tie && tallies.iter().all(|&(_, (_, rival_count))| rival_count == need) {
        ClusterState::Rivals { candidates }
    } else {
        ClusterState::Asks { candidate }
    };
    Some((epoch, state))
}

/// The state of the cluster. `last_change` is `None` if its trace is no longer retained.
#[must_use]
pub fn cluster_state(sim: &Sim, last_change: Option<Change>) -> ClusterState {
    classify(sim, last_change, /* prefers_leader */ false)
}

/// Like [`cluster_state`], but a leader with a working majority outranks the candidates that cannot reach that majority.
#[must_use]
pub fn majority_state(sim: &Sim, last_change: Option<Change>) -> ClusterState {
    classify(sim, last_change, is_leader_undisturbed(sim))
}

fn classify(sim: &Sim, last_change: Option<Change>, prefers_leader: bool) -> ClusterState {
    if let Some(violation) = sim.violations().first() {
        let Violation { property, offset, .. } = *violation;
        let missing_write = offset
            .filter(|_| property == Property::LeaderCompleteness)
            .and_then(|offset| write_of_entry(offset, sim.ever_committed(offset)?));
        return ClusterState::Broken { lacks: missing_write };
    }
    // While a client writes periodically, a state about single writes would change all the time.
    let has_steady_writes = sim.clients().iter().any(|client| client.every_us() > 0);
    if let Some(Change::Committed { leader, end }) = last_change
        && !has_steady_writes
        && let Some(write) = end.checked_sub(1).and_then(|offset| write_at(sim, leader, offset))
    {
        return ClusterState::Done(write);
    }
    let voters = sim.voters();
    let Contenders { leaders, campaigners } = Contenders::of(sim);
    let election = election_state(sim, campaigners);
    match leaders[..] {
        [] => {
            let running_nodes: ReplicaSet = sim.ids().filter(|&id| sim.replica(id).is_some()).collect();
            let running_voters: ReplicaSet = running_nodes.iter().filter(|&id| sim.is_voter(id)).collect();
            // During a membership change, a node may still have a majority under its own configuration.
            let has_too_few = !voters.is_majority(running_voters)
                && !running_nodes.iter().any(|id| has_quorum(sim, id, |_| running_nodes));
            match election {
                _ if has_too_few => ClusterState::TooFew,
                Some((_, state)) => state,
                None => ClusterState::Nobody,
            }
        }
        [(leader, epoch)] => match election {
            // The others are already electing its successor.
            Some((election_epoch, state)) if election_epoch > epoch && !prefers_leader => state,
            _ => uncommitted_write(sim, leader, last_change)
                .filter(|_| !has_steady_writes)
                .map_or(ClusterState::Leads { leader, epoch }, ClusterState::Waits),
        },
        _ => ClusterState::Leaders(leaders),
    }
}
