//! Localised text that Raft and KRaft share: client messages, votes, and rejected membership changes.

use super::locale::{Locale, Localized};
use crate::raft::{ChangeError, ReplicaId, Verdict};
use crate::text::Sentence;

/// The label of a message to or from a client while it is in flight. A request has none, because it shows its command.
pub fn client_label(locale: Locale, verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::REQUEST => "",
        Verdict::Granted => locale.label("message-ok"),
        Verdict::Refused | Verdict::ACKNOWLEDGED => locale.label("message-not-leader"),
    }
}

/// The name of such a message in lists.
pub fn client_message(locale: Locale, verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::REQUEST => locale.label("message-request"),
        Verdict::Granted => locale.label("message-committed"),
        Verdict::Refused | Verdict::ACKNOWLEDGED => locale.label("message-not-accepted"),
    }
}

/// A node votes for a candidate whose log (`theirs`) is behind its own (`ours`), which only a changed rule allows.
pub fn voted_for_older(
    locale: Locale,
    node: ReplicaId,
    candidate: ReplicaId,
    is_pre_vote: bool,
    theirs: Sentence,
    ours: Sentence,
) -> Sentence {
    if is_pre_vote {
        say!(locale, "event-pre-voted-for-older", node, candidate, theirs, ours)
    } else {
        say!(locale, "event-voted-for-older", node, candidate, theirs, ours)
    }
}

/// A node votes for `candidate` although it has voted for `previous` in the same term.
pub fn voted_again(
    locale: Locale,
    node: ReplicaId,
    candidate: ReplicaId,
    previous: ReplicaId,
    term: Sentence,
) -> Sentence {
    if previous == node {
        say!(locale, "event-voted-after-own-vote", node, candidate, term)
    } else {
        say!(locale, "event-voted-again", node, candidate, previous, term)
    }
}

pub fn vote_rejected(
    locale: Locale,
    node: ReplicaId,
    candidate: ReplicaId,
    is_pre_vote: bool,
    reason: Sentence,
) -> Sentence {
    if is_pre_vote {
        say!(locale, "event-pre-vote-rejected", node, candidate, reason)
    } else {
        say!(locale, "event-vote-rejected", node, candidate, reason)
    }
}

/// Adds to the rejection of a stale request that it does not delay an election.
pub fn timer_kept(locale: Locale, rejection: Sentence) -> Sentence {
    say!(locale, "event-timer-kept", rejection)
}

/// The candidate `node` receives a voter's response, and now has `have` of the `need` votes.
pub fn vote_counted(
    locale: Locale,
    node: ReplicaId,
    voter: ReplicaId,
    is_granted: bool,
    is_pre_vote: bool,
    (have, need): (u8, u8),
) -> Sentence {
    match (is_granted, is_pre_vote) {
        (true, false) => say!(locale, "event-vote-counted", node, voter, have, need),
        (true, true) => say!(locale, "event-pre-vote-counted", node, voter, have, need),
        (false, false) => say!(locale, "event-rejection-counted", node, voter, have, need),
        (false, true) => say!(locale, "event-pre-vote-rejection-counted", node, voter, have, need),
    }
}

/// Why a membership change was rejected, as a clause.
pub fn change_error(locale: Locale, error: ChangeError) -> Sentence {
    match error {
        ChangeError::NotLeader => say!(locale, "change-not-leader"),
        ChangeError::ShuttingDown => say!(locale, "change-shutting-down"),
        ChangeError::Invalid => say!(locale, "change-invalid"),
        ChangeError::Busy => say!(locale, "change-busy"),
        ChangeError::NothingCommitted => say!(locale, "change-nothing-committed"),
        ChangeError::LastNotCommitted => say!(locale, "change-last-not-committed"),
        ChangeError::Configured => say!(locale, "change-configured"),
        ChangeError::IsVoter => say!(locale, "change-is-voter"),
        ChangeError::NoSuchVoter => say!(locale, "change-no-such-voter"),
        ChangeError::Unreachable => say!(locale, "change-unreachable"),
        ChangeError::DoesNotFlush => say!(locale, "change-observer-does-not-flush"),
        ChangeError::Behind => say!(locale, "change-behind"),
        ChangeError::NotSupported => say!(locale, "change-not-supported"),
        ChangeError::TimedOut => say!(locale, "change-timed-out"),
    }
}
