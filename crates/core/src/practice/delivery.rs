//! Turns the delivery of a message into a [practice problem](super): given a node's state and a message, what does the
//! node do?
//!
//! The state and the message are reduced to the variables of the paper's Figure 2. The delivery is then classified as a
//! [`Case`], such as "the candidate's log is shorter", and skipped if no single rule decides it.

use super::case::Case;
use super::random::NoJitter;
use super::run::{PracticeRun, correct_settings};
use crate::raft::classic::{
    AppendEntries, AppendEntriesResponse, AppendOutcome, ClassicMessage, ClassicReplica, ClassicSettings, EntryId,
    RequestVote, RequestVoteResponse,
};
use crate::raft::{Context, Effects, Either, ProtocolSettings, Replica, ReplicaId, RoleKind};
use crate::sim::{EventName, NetworkMessage};
use std::cmp::Ordering;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub id: ReplicaId,
    pub role: RoleKind,
    pub term: u32,
    pub voted_for: Option<ReplicaId>,
    /// The term of each entry.
    pub log: Vec<u32>,
    pub commit_index: u64,
    /// A leader's matchIndex for each node, and its own last index for itself. Empty unless the node is a leader.
    pub match_index: Vec<u64>,
}

impl NodeState {
    pub(super) fn of(id: ReplicaId, replica: &ClassicReplica) -> Self {
        Self {
            id,
            role: replica.role().kind(),
            term: replica.term(),
            voted_for: replica.voted(),
            log: (1..=replica.last_index()).filter_map(|index| replica.term_at(index)).collect(),
            commit_index: replica.commit_index(),
            match_index: replica.peers().iter().flatten().filter_map(|peer| peer.matched).collect(),
        }
    }

    /// The term and the index of the last entry.
    #[must_use]
    pub fn last_entry(&self) -> (u32, u64) {
        (self.last_term(), self.last_index())
    }

    pub(super) fn last_term(&self) -> u32 {
        self.log.last().copied().unwrap_or(0)
    }

    pub(super) const fn last_index(&self) -> u64 {
        self.log.len() as u64
    }

    #[must_use]
    pub fn term_at(&self, index: u64) -> Option<u32> {
        self.log.get(usize::try_from(index).ok()?.checked_sub(1)?).copied()
    }

    /// The highest index that the leader knows a majority to store.
    #[must_use]
    pub fn majority_index(&self) -> u64 {
        let match_indexes = || self.match_index.iter().copied();
        match_indexes()
            .filter(|&index| 2 * match_indexes().filter(|&other| other >= index).count() > match_indexes().count())
            .max()
            .unwrap_or(0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    RequestVote {
        term: u32,
        last_term: u32,
        last_index: u64,
    },
    AppendEntries {
        term: u32,
        prev_term: u32,
        prev_index: u64,
        /// The term of each entry.
        entries: Vec<u32>,
        commit: u64,
    },
    /// A successful AppendEntries response that confirms the log up to `index`.
    Acknowledgement {
        term: u32,
        index: u64,
    },
}

impl Message {
    /// Heartbeats are left out, because Figure 2 does not say what their "last new entry" is.
    fn of(message: &ClassicMessage) -> Option<Self> {
        Some(match *message {
            ClassicMessage::RequestVote(RequestVote {
                term,
                last_log: EntryId { term: last_term, index: last_index },
                ..
            }) => Self::RequestVote { term, last_term, last_index },
            ClassicMessage::AppendEntries(AppendEntries {
                term,
                entries: ref records,
                leader_commit: commit,
                prev_log: EntryId { term: prev_term, index: prev_index },
                ..
            }) => {
                let entries = records.as_ref()?.entries().iter().map(|entry| entry.epoch).collect();
                Self::AppendEntries { term, prev_term, prev_index, entries, commit }
            }
            ClassicMessage::AppendEntriesResponse(AppendEntriesResponse {
                term,
                outcome: AppendOutcome::Matches { index },
                ..
            }) => Self::Acknowledgement { term, index },
            _ => return None,
        })
    }
}

/// The receiver's reply, and its state after the delivery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// voteGranted or success, if the node replies.
    pub reply: Option<bool>,
    pub state: NodeState,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// The position of the run just before the delivery.
    pub position: u64,
    pub from: ReplicaId,
    pub message: Message,
    pub before: NodeState,
    /// The outcome in the run, which may have a rule disabled.
    pub actual: Outcome,
    /// The outcome with every rule enabled.
    pub correct: Outcome,
    pub case: Case,
}

impl Delivery {
    /// The run's next event, if it is a delivery of a wanted case to a node with at least two entries and a term of at
    /// least 2. The run does not advance: copies of the receiver compute the outcomes.
    pub(super) fn peek(run: &PracticeRun, is_wanted: impl Fn(Case) -> bool) -> Option<Self> {
        let sim = &run.sim;
        let EventName::Delivery { from, to, number, .. } = sim.next_event()?.name else { return None };
        let replica = run
            .replica(to)
            .filter(|replica| replica.last_index() >= 2 && replica.term() >= 2 && !sim.is_blocked(to, from))?;
        let (_, flight) = sim.flights().find(|(key, _)| (key.from, key.to, key.number) == (from, to, number))?;
        let NetworkMessage::Peer(Either::Classic(engine_message)) = &flight.message else { return None };
        let (message, before) = (Message::of(engine_message)?, NodeState::of(to, replica));
        let case = classify(&before, from, &message).filter(|&case| is_wanted(case))?;
        let outcome = |settings: &ClassicSettings| {
            let (mut replica_copy, effects, now_us) = (replica.clone(), &mut Effects::default(), sim.next_due_us());
            replica_copy.handle(
                from,
                engine_message.clone(),
                &mut Context { now_us, settings, random: &mut NoJitter, effects },
            );
            let reply = effects.sends.iter().find_map(|(_, reply)| match *reply {
                Either::Classic(ClassicMessage::RequestVoteResponse(RequestVoteResponse {
                    vote_granted: granted,
                    ..
                })) => Some(granted),
                Either::Classic(ClassicMessage::AppendEntriesResponse(AppendEntriesResponse { outcome, .. })) => {
                    Some(matches!(outcome, AppendOutcome::Matches { .. }))
                }
                _ => None,
            });
            effects.fault.is_none().then(|| Outcome { reply, state: NodeState::of(to, &replica_copy) })
        };
        let ProtocolSettings::Classic(settings) = &sim.settings().protocol else { return None };
        let (actual, correct) = (outcome(settings)?, outcome(correct_settings())?);
        Some(Self { position: sim.steps(), from, message, before, actual, correct, case })
    }

    #[must_use]
    pub fn is_violation(&self) -> bool {
        self.actual != self.correct
    }
}

/// `None` if no single rule decides the outcome, or if Figure 2 leaves it open.
fn classify(receiver: &NodeState, from: ReplicaId, message: &Message) -> Option<Case> {
    match *message {
        Message::RequestVote { term, last_term, last_index } => {
            vote_case(receiver, from, term, (last_term, last_index))
        }
        Message::AppendEntries { term, prev_term, prev_index, ref entries, commit } => {
            append_case(receiver, term, (prev_term, prev_index), entries, commit)
        }
        Message::Acknowledgement { term, index } => {
            commit_case(receiver, from, index).filter(|_| term == receiver.term)
        }
    }
}

/// Classifies a RequestVote, whose candidate's last entry is given as (term, index). A rejection must have only one
/// reason. If the last terms differ, the lengths must not favour the same log, or comparing lengths would give the
/// right answer too.
fn vote_case(receiver: &NodeState, from: ReplicaId, term: u32, candidate_last_entry: (u32, u64)) -> Option<Case> {
    let (own_last_entry, has_voted_for_rival) =
        (receiver.last_entry(), receiver.voted_for.is_some_and(|id| id != from));
    let (their_term, their_index) = candidate_last_entry;
    match term.cmp(&receiver.term) {
        _ if their_index == 0 => None,
        Ordering::Less => (candidate_last_entry >= own_last_entry).then_some(Case::StaleCandidate),
        Ordering::Equal if has_voted_for_rival => {
            (candidate_last_entry >= own_last_entry).then_some(Case::AlreadyVoted)
        }
        Ordering::Equal if receiver.voted_for.is_some() => {
            (candidate_last_entry >= own_last_entry).then_some(Case::RepeatedRequest)
        }
        _ if their_term < receiver.last_term() => (their_index >= receiver.last_index()).then_some(Case::OlderLastTerm),
        _ if their_term > receiver.last_term() => (their_index <= receiver.last_index()).then_some(Case::NewerLastTerm),
        _ if their_index < receiver.last_index() => Some(Case::ShorterLog),
        _ if has_voted_for_rival => Some(Case::VoteInNewTerm),
        _ => Some(Case::LongEnoughLog),
    }
}

fn append_case(
    receiver: &NodeState,
    term: u32,
    (prev_term, prev_index): (u32, u64),
    entry_terms: &[u32],
    leader_commit: u64,
) -> Option<Case> {
    let last_new_index = prev_index + entry_terms.len() as u64;
    // Read literally, Figure 2 would lower commitIndex here.
    let lowers_commit = leader_commit > receiver.commit_index && last_new_index < receiver.commit_index;
    if receiver.role != RoleKind::Follower || prev_index == 0 || lowers_commit {
        return None;
    }
    let has_conflict = (prev_index + 1..)
        .zip(entry_terms)
        .any(|(index, &new_term)| receiver.term_at(index).is_some_and(|own_term| own_term != new_term));
    match receiver.term_at(prev_index) {
        // The logs must match, so that the stale term is the only reason for the rejection.
        own_term if term < receiver.term => (own_term == Some(prev_term)).then_some(Case::StaleLeader),
        None => Some(Case::MissingEntry),
        Some(own_term) if own_term != prev_term => Some(Case::TermMismatch),
        _ if has_conflict => Some(Case::Conflict),
        _ if last_new_index < receiver.last_index() => Some(Case::KnownEntries),
        _ if leader_commit > last_new_index && last_new_index > receiver.commit_index => Some(Case::CommitLimited),
        _ => (last_new_index > receiver.last_index()).then_some(Case::NewEntries),
    }
}

/// Classifies a follower's acknowledgement of the log up to `index`. It must tell the leader something new about an
/// uncommitted entry.
fn commit_case(receiver: &NodeState, from: ReplicaId, index: u64) -> Option<Case> {
    if index <= receiver.commit_index.max(*receiver.match_index.get(from.index())?) || index > receiver.last_index() {
        return None;
    }
    let mut updated_state = receiver.clone();
    updated_state.match_index[from.index()] = index;
    let is_of_current_term = |index| receiver.term_at(index) == Some(receiver.term);
    match updated_state.majority_index() {
        majority_index if majority_index <= receiver.commit_index => {
            is_of_current_term(index).then_some(Case::NoMajority)
        }
        majority_index if !is_of_current_term(majority_index) => Some(Case::OldTermEntry),
        majority_index if majority_index < index => Some(Case::MajorityBehind),
        _ if !is_of_current_term(receiver.commit_index + 1) => Some(Case::IndirectCommit),
        _ => Some(Case::MajorityReached),
    }
}
