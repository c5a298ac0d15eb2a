//! Localised text that Raft and KRaft share: client messages, votes, and rejected membership changes.

use crate::raft::{ChangeError, ReplicaId, Verdict};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// The name of a message to or from a client.
pub fn client_message(phrases: Phrases, verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Request => phrases.label("message-request"),
        Verdict::Granted => phrases.label("message-committed"),
        Verdict::Refused | Verdict::Acknowledged => phrases.label("message-not-accepted"),
    }
}

/// A node votes for a candidate whose log (`theirs`) is behind its own (`ours`), which only a changed rule allows.
pub fn voted_for_older(
    phrases: Phrases,
    node: ReplicaId,
    candidate: ReplicaId,
    is_pre_vote: bool,
    theirs: Sentence,
    ours: Sentence,
) -> Sentence {
    if is_pre_vote {
        tr!(for phrases, "event-pre-voted-for-older", node, candidate, theirs, ours)
    } else {
        tr!(for phrases, "event-voted-for-older", node, candidate, theirs, ours)
    }
}

/// A node votes for `candidate` although it has voted for `previous` in the same term.
pub fn voted_again(
    phrases: Phrases,
    node: ReplicaId,
    candidate: ReplicaId,
    previous: ReplicaId,
    term: Sentence,
) -> Sentence {
    if previous == node {
        tr!(for phrases, "event-voted-after-own-vote", node, candidate, term)
    } else {
        tr!(for phrases, "event-voted-again", node, candidate, previous, term)
    }
}

pub fn vote_rejected(
    phrases: Phrases,
    node: ReplicaId,
    candidate: ReplicaId,
    is_pre_vote: bool,
    reason: Sentence,
) -> Sentence {
    if is_pre_vote {
        tr!(for phrases, "event-pre-vote-rejected", node, candidate, reason)
    } else {
        tr!(for phrases, "event-vote-rejected", node, candidate, reason)
    }
}

/// Adds to the rejection of a stale request that it does not delay an election.
pub fn timer_kept(phrases: Phrases, rejection: Sentence) -> Sentence {
    tr!(for phrases, "event-timer-kept", rejection)
}

/// The candidate `node` receives a voter's response, and now has `have` of the `need` votes.
pub fn vote_counted(
    phrases: Phrases,
    node: ReplicaId,
    voter: ReplicaId,
    is_granted: bool,
    is_pre_vote: bool,
    (have, need): (u8, u8),
) -> Sentence {
    match (is_granted, is_pre_vote) {
        (true, false) => tr!(for phrases, "event-vote-counted", node, voter, have, need),
        (true, true) => tr!(for phrases, "event-pre-vote-counted", node, voter, have, need),
        (false, false) => tr!(for phrases, "event-rejection-counted", node, voter, have, need),
        (false, true) => tr!(for phrases, "event-pre-vote-rejection-counted", node, voter, have, need),
    }
}

/// Why a membership change was rejected, as a clause.
pub fn change_error(phrases: Phrases, error: ChangeError) -> Sentence {
    match error {
        ChangeError::NotLeader => tr!(for phrases, "change-not-leader"),
        ChangeError::ShuttingDown => tr!(for phrases, "change-shutting-down"),
        ChangeError::Invalid => tr!(for phrases, "change-invalid"),
        ChangeError::Busy => tr!(for phrases, "change-busy"),
        ChangeError::NothingCommitted => tr!(for phrases, "change-nothing-committed"),
        ChangeError::LastNotCommitted => tr!(for phrases, "change-last-not-committed"),
        ChangeError::Configured => tr!(for phrases, "change-configured"),
        ChangeError::IsVoter => tr!(for phrases, "change-is-voter"),
        ChangeError::NoSuchVoter => tr!(for phrases, "change-no-such-voter"),
        ChangeError::Unreachable => tr!(for phrases, "change-unreachable"),
        ChangeError::DoesNotFlush => tr!(for phrases, "change-observer-does-not-flush"),
        ChangeError::Behind => tr!(for phrases, "change-behind"),
        ChangeError::NotSupported => tr!(for phrases, "change-not-supported"),
        ChangeError::TimedOut => tr!(for phrases, "change-timed-out"),
    }
}
