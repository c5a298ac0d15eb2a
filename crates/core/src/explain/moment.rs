//! Classifies the change that a step made, and selects the [`Headline`]: the one-line summary of the current state.
//!
//! Most steps are routine: heartbeats, empty fetches and responses without an effect. A step makes a [`Change`] if it
//! changes a role, a vote, a term, a log, or which nodes can reach each other. The headline depends only on the state
//! and on the last change, so that returning to a position shows the same headline.
//!
//! An *epoch* is a term, and a *note* is a node's record of something that it did and why.

use super::election::{delivers, has_quorum, is_leader_undisturbed, votes_cast};
use super::entry::{divergence_offset, voting_holders};
use crate::raft::{
    AnyNote, Entry, NoteCategory, Payload, Replica, ReplicaId, ReplicaSet, RequestError, RoleKind, Rule, RuleChange,
    Status, Variant, Votes,
};
use crate::sim::{Command, Property, Sim, TraceEvent, TraceEventKind, Violation};

/// How a step changed the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// A candidate won the votes of a majority and became the leader.
    Elected { leader: ReplicaId, epoch: u32 },
    /// A node started an election or a pre-vote.
    Campaigns(ReplicaId),
    /// A candidate counted a vote response.
    Counted {
        candidate: ReplicaId,
        from: ReplicaId,
        /// Whether the vote was granted.
        is_granted: bool,
    },
    /// A node crashed, failed, shut down or was paused.
    Stopped(ReplicaId),
    /// A node started, or resumed after a pause.
    Started(ReplicaId),
    /// The network was partitioned or healed, or a link was blocked or restored.
    Network,
    /// A leader stepped down.
    Deposed(ReplicaId),
    /// The role or the epoch of a node changed.
    Role(ReplicaId),
    /// A node granted or rejected a vote request.
    Vote {
        by: ReplicaId,
        to: ReplicaId,
        /// Whether the vote was granted.
        is_granted: bool,
    },
    /// Entries were committed for the first time. All entries before the offset `end` are now committed.
    Committed {
        /// The leader that committed them.
        leader: ReplicaId,
        end: u64,
    },
    /// A node's log changed without being truncated.
    Log(ReplicaId),
    /// A node truncated entries that conflict with its leader's log.
    Truncated(ReplicaId),
    /// A step that its note describes: the outcome of a membership change, a snapshot, or the handling of a request.
    Noted { by: ReplicaId, note: AnyNote },
    /// A node rejected a request that the user submitted directly.
    Refused { by: ReplicaId, why: RequestError },
}

/// The most important change that a step made, or `None` if the step was routine. `is_commit` is true if the step
/// committed entries for the first time. A follower that only learns of a commit makes no change.
#[must_use]
pub fn change(trace: &[TraceEvent], is_commit: bool) -> Option<Change> {
    // The start of the run is no change, and most commands that start a node are changes themselves.
    let has_other_start = || {
        trace.iter().any(|event| match event.kind {
            TraceEventKind::Command(command) => !command.concerns_disk(),
            kind => kind == TraceEventKind::Began,
        })
    };
    let change = |event: &TraceEvent| {
        let id = event.replica;
        Some(match event.kind {
            TraceEventKind::Failed(..) | TraceEventKind::Ended(_) => Change::Stopped(id),
            TraceEventKind::Command(Command::Crash { replica, .. } | Command::Pause { replica }) => {
                Change::Stopped(replica)
            }
            TraceEventKind::Command(Command::Restart { replica, .. } | Command::Resume { replica }) => {
                Change::Started(replica)
            }
            TraceEventKind::Command(Command::Partition { .. } | Command::Heal | Command::SetCut { .. }) => {
                Change::Network
            }
            // A restart from a backup or with a damaged log can be impossible, so only the node's note proves it.
            TraceEventKind::Note(note)
                if note.role_change().is_some_and(|change| change.from.is_none()) && !has_other_start() =>
            {
                Change::Started(id)
            }
            TraceEventKind::Note(note) => {
                let role_change = note.role_change().filter(|change| change.from.is_some());
                match (role_change, note.summary().category) {
                    (_, NoteCategory::Request) => Change::Noted { by: id, note },
                    (Some(change), _) if change.to == RoleKind::Leader => {
                        Change::Elected { leader: id, epoch: change.epoch }
                    }
                    (Some(change), _) if matches!(change.to, RoleKind::Candidate | RoleKind::Prospective) => {
                        Change::Campaigns(id)
                    }
                    (Some(change), _) if change.from == Some(RoleKind::Leader) => Change::Deposed(id),
                    (Some(_), _) => Change::Role(id),
                    (None, NoteCategory::Count) => {
                        note.vote().map(|(from, is_granted)| Change::Counted { candidate: id, from, is_granted })?
                    }
                    (None, NoteCategory::Vote | NoteCategory::VoteRefused) => {
                        note.vote().map(|(to, is_granted)| Change::Vote { by: id, to, is_granted })?
                    }
                    (None, NoteCategory::Log | NoteCategory::WriteAccepted) => Change::Log(id),
                    (None, NoteCategory::Truncation) => Change::Truncated(id),
                    (None, NoteCategory::Voters | NoteCategory::Snapshot) => Change::Noted { by: id, note },
                    (None, NoteCategory::Commit) if is_commit => Change::Committed { leader: id, end: note.commit()? },
                    (None, NoteCategory::Commit | NoteCategory::Role | NoteCategory::Refusal | NoteCategory::Other) => {
                        return None;
                    }
                }
            }
            TraceEventKind::Refused(error @ (RequestError::Change(_) | RequestError::NothingNew)) => {
                Change::Refused { by: id, why: error }
            }
            _ => return None,
        })
    };
    // Only the order of these numbers matters.
    let importance = |change: &Change| match change {
        Change::Elected { .. } => 9,
        Change::Campaigns(_) | Change::Truncated(_) => 8,
        Change::Noted { note, .. } if note.role_change().is_some() => 8,
        Change::Stopped(_) | Change::Started(_) | Change::Network | Change::Deposed(_) => 7,
        Change::Counted { .. } => 6,
        Change::Vote { .. } => 5,
        Change::Role(_) | Change::Noted { .. } | Change::Refused { .. } => 4,
        Change::Committed { .. } => 3,
        Change::Log(_) => 2,
    };
    trace.iter().filter_map(change).max_by_key(importance)
}

/// A client write and its offset in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    pub key: u16,
    pub value: u64,
    pub offset: u64,
}

/// The most important fact about the current state, which the page shows first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Headline {
    /// A safety property was violated, in this step or earlier.
    Broken {
        property: Property,
        epoch: u32,
        /// The position after the step that violated it.
        step: u64,
        /// The committed write that a new leader lacks, if there is one.
        lacks: Option<Write>,
    },
    /// The last change committed this write.
    Done(Write),
    /// Several nodes are leaders, each in a different epoch. The leader of the latest epoch comes first.
    Leaders(Vec<(ReplicaId, u32)>),
    /// There is no leader, and too few voters are running to elect one.
    TooFew {
        /// The number of running voters.
        left: u32,
        /// How many votes a leader needs.
        need: u32,
    },
    /// The latest epoch has a candidate but no leader.
    Asks {
        /// The node with the most votes.
        candidate: ReplicaId,
        /// How many votes it has.
        votes: u32,
        /// How many votes it needs.
        need: u32,
    },
    /// Several candidates are tied for the most votes.
    Rivals {
        candidates: ReplicaSet,
        /// How many votes each needs.
        need: u32,
    },
    /// Nodes are requesting pre-votes. No node is a candidate in the latest epoch.
    PreVote {
        candidates: ReplicaSet,
        /// The most pre-votes that one of them has.
        votes: u32,
        /// How many that node needs.
        need: u32,
    },
    /// The votes of the running nodes are divided so that no candidate can reach a majority in this epoch.
    SplitVote { candidates: ReplicaSet, epoch: u32 },
    /// There is no leader and no election in progress.
    Nobody,
    /// There is a leader, and a write is not committed yet.
    Waits {
        /// The write that is being replicated.
        write: Write,
        /// How many voters have it in their logs.
        on: u32,
        /// How many voters must have it.
        need: u32,
        /// Whether the write is from an earlier epoch than the leader's. Replicating it to a majority then does not
        /// commit it (§5.4.2).
        is_old: bool,
    },
    /// There is one leader, and no uncommitted write to report.
    Leads {
        leader: ReplicaId,
        epoch: u32,
        /// Whether the leader is the only voter.
        is_alone: bool,
    },
}

impl Headline {
    /// The name of the lesson that explains the headline, if there is one.
    #[must_use]
    pub const fn lesson(&self) -> Option<&'static str> {
        match self {
            Self::Leaders(_) => Some("two-leaders"),
            Self::TooFew { .. } => Some("how-many-may-fail"),
            Self::Rivals { .. } | Self::SplitVote { .. } => Some("two-ask-at-once"),
            Self::Waits { is_old: true, .. } => Some("old-entry"),
            Self::Waits { .. } => Some("write-done"),
            Self::Broken { .. }
            | Self::Done(_)
            | Self::Asks { .. }
            | Self::PreVote { .. }
            | Self::Nobody
            | Self::Leads { .. } => None,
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
fn uncommitted_write_headline(sim: &Sim, leader: ReplicaId, last_change: Option<Change>) -> Option<Headline> {
    let (status, log) = (sim.status(leader)?, sim.log(leader)?);
    // A new leader does not know yet what earlier leaders committed.
    let (start, end) = (status.committed.unwrap_or(0).max(sim.committed_log().end_offset()), log.end_offset());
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
    let entry = log.get(write.offset)?;
    let holders = voting_holders(sim, write.offset, entry);
    Some(Headline::Waits {
        write,
        on: holders.len(),
        need: sim.committers().needed_with(holders),
        is_old: entry.epoch < status.epoch,
    })
}

/// Whether each candidate lacks a majority in `epoch` only because of the votes that its rivals got. That is never
/// certain under the changed rules that let a node vote twice or a stale vote count.
fn is_split_vote(sim: &Sim, epoch: u32, candidates: ReplicaSet) -> bool {
    let had_leader =
        sim.ids().filter_map(|id| sim.status(id)).any(|status| status.epoch == epoch && status.leader.is_some());
    let running_nodes: ReplicaSet = sim.ids().filter(|&id| sim.replica(id).is_some()).collect();
    // Whether a voter's answer can still arrive. A request that is in flight passes a new partition or block.
    let can_answer = |voter: ReplicaId, candidate: ReplicaId| {
        let is_asked = || sim.flights().any(|(key, _)| key.from == candidate && key.to == voter);
        delivers(sim, voter, candidate) && (delivers(sim, candidate, voter) || is_asked())
    };
    let is_blocked_by_rivals = |id: ReplicaId| {
        let Votes { granted, refused, voters } = sim.votes(id).unwrap_or_default();
        let (own_voters, rival_voters) =
            (votes_cast(sim, epoch, |node| node == id), votes_cast(sim, epoch, |node| node != id));
        let is_blocked_among = |free_nodes: ReplicaSet, rival_voters: ReplicaSet| {
            let possible_voters = free_nodes.without(refused).union(own_voters).union(granted);
            !voters.is_majority(possible_voters) && voters.is_majority(possible_voters.union(rival_voters))
        };
        let linked_nodes: ReplicaSet = sim.ids().filter(|&voter| can_answer(voter, id)).collect();
        let free_nodes = running_nodes.without(rival_voters);
        is_blocked_among(free_nodes, rival_voters)
            || is_blocked_among(free_nodes.intersection(linked_nodes), rival_voters.intersection(linked_nodes))
    };
    candidates.len() > 1
        && !had_leader
        && candidates.iter().all(is_blocked_by_rivals)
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

/// The latest epoch with an election or a pre-vote in progress, and its headline. `None` if there is neither.
fn election_headline(sim: &Sim, running_states: &[(ReplicaId, Status, Votes)]) -> Option<(u32, Headline)> {
    // A later epoch takes precedence, and within one epoch, an election over a pre-vote.
    let phase = |status: &Status| (status.epoch, status.role == RoleKind::Candidate);
    let campaigners = running_states
        .iter()
        .filter(|(_, status, _)| matches!(status.role, RoleKind::Candidate | RoleKind::Prospective));
    let (epoch, is_real_vote) = campaigners.clone().map(|(_, status, _)| phase(status)).max()?;
    let votes_and_needed =
        |votes: &Votes| (votes.granted.intersection(votes.voters.all()).len(), votes.voters.needed_with(votes.granted));
    let tallies: Vec<_> = campaigners
        .filter(|(_, status, _)| phase(status) == (epoch, is_real_vote))
        .map(|(id, _, votes)| (*id, votes_and_needed(votes)))
        .collect();
    let &(candidate, (votes, need)) = tallies.iter().max_by_key(|(_, (votes, _))| votes)?;
    let candidates = tallies.iter().map(|(id, _)| *id).collect();
    let is_tie = tallies.iter().any(|&(id, (rival_count, _))| id != candidate && rival_count == votes);
    let headline = if !is_real_vote {
        Headline::PreVote { candidates, votes, need }
    } else if is_split_vote(sim, epoch, candidates) {
        Headline::SplitVote { candidates, epoch }
    } else if is_tie && tallies.iter().all(|&(_, (_, rival_count))| rival_count == need) {
        Headline::Rivals { candidates, need }
    } else {
        Headline::Asks { candidate, votes, need }
    };
    Some((epoch, headline))
}

/// The headline for the current state. `last_change` is `None` if its trace is no longer retained.
#[must_use]
pub fn headline(sim: &Sim, last_change: Option<Change>) -> Headline {
    select_headline(sim, last_change, /* prefers_leader */ false)
}

/// Like [`headline`], but a leader with a working majority outranks the candidates that cannot reach that majority.
#[must_use]
pub fn majority_headline(sim: &Sim, last_change: Option<Change>) -> Headline {
    select_headline(sim, last_change, is_leader_undisturbed(sim))
}

fn select_headline(sim: &Sim, last_change: Option<Change>, prefers_leader: bool) -> Headline {
    if let Some(violation) = sim.violations().first() {
        let Violation { property, epoch, step, offset, .. } = *violation;
        let missing_write = offset
            .filter(|_| property == Property::LeaderCompleteness)
            .and_then(|offset| write_of_entry(offset, sim.ever_committed(offset)?));
        return Headline::Broken { property, epoch, step, lacks: missing_write };
    }
    // While a client writes periodically, headlines about single writes would change all the time.
    let has_steady_writes = sim.clients().iter().any(|client| client.every_us() > 0);
    if let Some(Change::Committed { leader, end }) = last_change
        && !has_steady_writes
        && let Some(write) = end.checked_sub(1).and_then(|offset| write_at(sim, leader, offset))
    {
        return Headline::Done(write);
    }
    let voters = sim.voters();
    let running_state = |id: ReplicaId| sim.replica(id).map(|replica| (id, replica.status(), replica.votes()));
    let running_states: Vec<_> = sim.ids().filter_map(running_state).collect();
    let mut leaders: Vec<(ReplicaId, u32)> = running_states
        .iter()
        .filter(|(_, status, _)| status.role == RoleKind::Leader)
        .map(|(id, status, _)| (*id, status.epoch))
        .collect();
    leaders.sort_by_key(|&(id, epoch)| (std::cmp::Reverse(epoch), id));
    let election = election_headline(sim, &running_states);
    match leaders[..] {
        [] => {
            let running_nodes: ReplicaSet = running_states.iter().map(|(id, ..)| *id).collect();
            let running_voters: ReplicaSet = running_nodes.iter().filter(|&id| sim.is_voter(id)).collect();
            // During a membership change, a node may still have a majority under its own configuration.
            let has_too_few = !voters.is_majority(running_voters)
                && !running_nodes.iter().any(|id| has_quorum(sim, id, |_| running_nodes));
            match election {
                _ if has_too_few => {
                    Headline::TooFew { left: running_voters.len(), need: voters.needed_with(running_voters) }
                }
                Some((_, headline)) => headline,
                None => Headline::Nobody,
            }
        }
        [(leader, epoch)] => match election {
            // The others are already electing its successor.
            Some((election_epoch, headline)) if election_epoch > epoch && !prefers_leader => headline,
            _ => {
                let write_headline =
                    uncommitted_write_headline(sim, leader, last_change).filter(|_| !has_steady_writes);
                write_headline.unwrap_or(Headline::Leads {
                    leader,
                    epoch,
                    is_alone: voters.all() == ReplicaSet::only(leader),
                })
            }
        },
        _ => Headline::Leaders(leaders),
    }
}
