//! Turns each [`Note`] of the paper's Raft, a node's record of something that it did and why, into a localised
//! sentence.
//!
//! [`Sentence::by`] cites its source. `Raft §` is the extended paper, and `D §` the dissertation.

use crate::raft::classic::{Cause, ChangeEnd, Configuration, EntryId, Note, Refusal};
use crate::raft::{ClientResponse, LogEnd, ReplicaId, RoleKind};
use crate::text::catalogue::locale::{Locale, Localized};
use crate::text::catalogue::shared;
use crate::text::{Sentence, Terminology};

/// Names an index, such as `index 5`, as a link to its entry. Index 0 precedes the first entry, so it is plain text.
fn describe_index(locale: Locale, terminology: &Terminology, index: u64) -> Sentence {
    index
        .checked_sub(1)
        .map_or_else(|| locale.numbered(terminology.place, 0).into(), |offset| locale.index(terminology, offset))
}

fn describe_log_end(locale: Locale, terminology: &Terminology, LogEnd { epoch: term, end: index }: LogEnd) -> Sentence {
    if index == 0 {
        say!(locale, "raft-log-empty")
    } else {
        say!(
            locale,
            "raft-log-end",
            term = locale.term(terminology, term),
            index = describe_index(locale, terminology, index)
        )
    }
}

/// Describes a change of role. `leader` is the leader that the node knows, if any.
fn describe_role_change(
    locale: Locale,
    node: ReplicaId,
    (from, to): (Option<RoleKind>, RoleKind),
    term: Sentence,
    cause: Cause,
    leader: Option<ReplicaId>,
) -> Sentence {
    match (to, cause) {
        // The user has set the role in the state editor.
        (RoleKind::Leader, Cause::Edited) => say!(locale, "raft-starts-as-leader", node, term),
        (_, Cause::Edited) => say!(locale, "raft-starts-as-candidate", node, term),
        (RoleKind::Prospective, _) => say!(locale, "raft-pre-vote-starts", node, term).by("D §9.6"),
        (RoleKind::Candidate, Cause::MajorityWould) => {
            say!(locale, "raft-pre-vote-won", node, term).by("D §9.6 · Raft §5.2")
        }
        (RoleKind::Candidate, Cause::Told) => say!(locale, "raft-timeout-now-received", node, term).by("D §3.10"),
        (RoleKind::Candidate, _) if from == Some(RoleKind::Candidate) => {
            say!(locale, "raft-election-restarts", node, term).by("Raft §5.2")
        }
        (RoleKind::Candidate, _) => say!(locale, "raft-election-starts", node, term).by("Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyServer) => say!(locale, "event-only-voter", node, term).by("Raft §5.2"),
        (RoleKind::Leader, _) => say!(locale, "raft-elected", node, term).by("Raft §5.2"),
        (_, Cause::Restart) => say!(locale, "raft-restart", node, term).by("Raft §5.2"),
        (_, Cause::QuorumLost) => say!(locale, "raft-quorum-lost", node, term).by("D §6.2"),
        (_, Cause::Removed) => say!(locale, "raft-removed", node, term).by("D §4.2.2"),
        (_, Cause::MajorityRefused) => say!(locale, "raft-majority-refused", node, term).by("etcd/raft"),
        (_, Cause::HigherTerm) => match (leader, from) {
            (Some(leader), _) => say!(locale, "raft-higher-term-follows", node, term, leader),
            (None, Some(RoleKind::Leader)) => say!(locale, "raft-higher-term-steps-down", node, term),
            (None, Some(RoleKind::Follower)) => say!(locale, "raft-higher-term-adopts", node, term),
            (None, _) => say!(locale, "raft-higher-term-withdraws", node, term),
        }
        .by("Raft §5.1"),
        _ => say!(
            locale,
            "raft-follows",
            node,
            leader = leader.map(|id| locale.participant(id)).unwrap_or_default(),
            term
        )
        .by("Raft §5.2"),
    }
}

fn describe_members(locale: Locale, Configuration { voters, old, learners }: Configuration) -> Sentence {
    let voters = if old.is_empty() {
        say!(locale, "raft-voters", voters)
    } else {
        say!(locale, "raft-joint-voters", old, voters)
    };
    if learners.is_empty() { voters } else { locale.paragraph([voters, say!(locale, "raft-learners", learners)]) }
}

fn describe_client_response(locale: Locale, node: ReplicaId, response: ClientResponse) -> Sentence {
    match response {
        ClientResponse::Done { value: Some(value), .. } => {
            say!(locale, "raft-response-value", node, value).by("D §6.3 · §6.4")
        }
        ClientResponse::Done { value: None, .. } => say!(locale, "raft-response-no-value", node).by("D §6.4"),
        ClientResponse::NotLeader { leader: Some(leader) } => {
            say!(locale, "raft-response-redirect", node, leader).by("D §6.2")
        }
        ClientResponse::NotLeader { leader: None } => say!(locale, "raft-response-no-leader", node).by("D §6.2"),
        ClientResponse::Transferring { to } => say!(locale, "raft-response-transferring", node, to).by("D §3.10"),
        ClientResponse::Unknown => say!(locale, "raft-response-unknown", node).by("D §6.3"),
        ClientResponse::Expired => say!(locale, "raft-response-expired", node).by("D §6.3"),
    }
}

fn describe_change_end(locale: Locale, node: ReplicaId, outcome: ChangeEnd) -> Sentence {
    match outcome {
        ChangeEnd::Committed { .. } => say!(locale, "raft-change-committed", node).by("D §4.1"),
        ChangeEnd::TimedOut => say!(locale, "raft-change-timed-out", node).by("D §4.2.1"),
        ChangeEnd::NotLeader => say!(locale, "raft-change-not-leader", node),
        ChangeEnd::Unknown => say!(locale, "raft-change-unknown", node),
    }
}

/// Describes a note of `node`. In a vote, `theirs` is the end of the candidate's log, and `ours` that of the voter's. A
/// sentence without a source of its own cites the protocol's default.
pub fn describe(locale: Locale, terminology: &Terminology, node: ReplicaId, note: &Note) -> Sentence {
    let term_name = |term| locale.term(terminology, term);
    let index_name = |index| describe_index(locale, terminology, index);
    let describe_log = |end| describe_log_end(locale, terminology, end);
    let sentence = match *note {
        Note::Became { from, to, term, cause, leader } => {
            describe_role_change(locale, node, (from, to), term_name(term), cause, leader)
        }
        // This vote and the next break the standard rules, so they occur only if the user has changed those.
        Note::Granted { to, pre_vote, theirs, ours, .. } if theirs.is_behind(ours) => {
            shared::voted_for_older(locale, node, to, pre_vote, describe_log(theirs), describe_log(ours))
                .by("Raft §5.4.1")
        }
        Note::VotedAgain { to, before, term } => {
            shared::voted_again(locale, node, to, before, term_name(term)).by("Raft §5.2")
        }
        Note::Granted { to, term, pre_vote: true, theirs, .. } => {
            say!(locale, "raft-pre-vote-granted", node, to, term = term_name(term), theirs = describe_log(theirs))
                .by("D §9.6")
        }
        Note::Granted { to, term, theirs, .. } => {
            say!(locale, "event-vote-granted", node, to, term = term_name(term), theirs = describe_log(theirs))
                .by("Raft §5.2 · §5.4.1")
        }
        Note::Refused { to, term, pre_vote, why: refusal, theirs, ours } => {
            let reason = match refusal {
                Refusal::OldTerm => say!(locale, "rejection-stale", term = term_name(term)).by("Raft §5.1"),
                Refusal::VotedFor(other) if other == node => {
                    say!(locale, "rejection-own-vote", term = term_name(term)).by("Raft §5.2")
                }
                Refusal::VotedFor(other) => {
                    say!(locale, "rejection-voted", other, term = term_name(term)).by("Raft §5.2")
                }
                Refusal::LogBehind => {
                    say!(locale, "rejection-log-behind", theirs = describe_log(theirs), ours = describe_log(ours))
                        .by("Raft §5.4.1")
                }
                Refusal::LeaderLives => say!(locale, "rejection-leader-active").by("D §9.6"),
            };
            let rejection = shared::vote_rejected(locale, node, to, pre_vote, reason);
            if refusal == Refusal::OldTerm { shared::timer_kept(locale, rejection) } else { rejection }
        }
        // A RequestVote is ignored because the node has recently heard from a leader.
        Note::Ignored { from, term } => {
            say!(locale, "raft-ignored", node, from, term = term_name(term)).by("D §4.2.3 · Raft §6")
        }
        Note::Counted { from, granted, pre_vote, have, need } => {
            let citation = if pre_vote { "D §9.6" } else { "Raft §5.2" };
            shared::vote_counted(locale, node, from, granted, pre_vote, (have, need)).by(citation)
        }
        Note::Lost { term } => say!(locale, "event-election-lost", node, term = term_name(term)).by("Raft §5.2"),
        Note::Late { from } => say!(locale, "event-late-response", node, from).by("Raft §5.1"),
        Note::Stale { from, term } => say!(locale, "raft-stale", node, from, term = term_name(term)).by("Raft §5.1"),
        // Two leaders of the same term have met.
        Note::Rival { from, term } => say!(locale, "raft-rival", node, from, term = term_name(term)).by("Raft §5.2"),
        Note::Took { index, count: 1 } => {
            say!(locale, "raft-command-appended", node, index = index_name(index))
        }
        Note::Took { index, count } => {
            say!(locale, "raft-commands-appended", node, count, index = index_name(index))
        }
        Note::NoOp { index } => say!(locale, "raft-no-op", index = index_name(index)).by("Raft §8 · §5.4.2"),
        Note::Appended { count, last } => {
            say!(locale, "raft-appended", node, entries = locale.entries(terminology, count), last)
        }
        Note::Overwrote { from, cut: deleted, count: appended } => say!(
            locale,
            "raft-overwrote",
            node,
            from = index_name(from),
            deleted = locale.entries(terminology, deleted),
            appended = locale.entries(terminology, appended)
        ),
        Note::InStep { last } => say!(locale, "raft-up-to-date", node, last).by("Raft §5.2"),
        // `has` is the term of the follower's entry at prevLogIndex, or 0 if it has none.
        Note::Mismatch { prev: EntryId { index, .. }, has: 0 } => {
            say!(locale, "raft-entry-missing", node, index = index_name(index))
        }
        Note::Mismatch { prev: EntryId { term: expected, index }, has: found } => say!(
            locale,
            "raft-mismatch",
            node,
            index = index_name(index),
            found = term_name(found),
            expected = term_name(expected)
        ),
        Note::Matched { by: follower, index } => {
            say!(locale, "raft-matched", node, follower, index = index_name(index))
        }
        Note::Back { by: follower, next } => say!(locale, "raft-backtracks", follower, node, next),
        Note::Contradicts { by: follower, matched } => {
            say!(locale, "raft-acknowledged-entries-missing", follower, node, matched)
        }
        Note::NothingNew { by: follower } => say!(locale, "raft-nothing-new", node, follower),
        // A follower learns the commit index from its leader; only a leader counts replicas.
        Note::Committed { to: index, by_counting: false } => {
            say!(locale, "raft-commit-learned", node, index = index_name(index))
        }
        Note::Committed { to: index, .. } => say!(locale, "raft-committed", node, index).by("Raft §5.3 · §5.4.2"),
        Note::OlderTerm { index, term, current } => say!(
            locale,
            "raft-older-term",
            index = index_name(index),
            term = term_name(term),
            node,
            current = term_name(current)
        )
        .by("Raft §5.4.2"),
        Note::Heartbeats { told: count } => say!(locale, "raft-heartbeats", node, count).by("Raft §5.2"),
        Note::QuorumHeard { have, need } => say!(locale, "raft-check-quorum", node, have, need).by("D §6.2"),
        Note::Applied { to: index } => {
            say!(locale, "raft-applied", node, index = index_name(index))
        }
        Note::NoVote => say!(locale, "raft-no-vote", node).by("D §4.2.2"),
        Note::CatchingUp { whom: nodes, goal: index } => {
            say!(locale, "raft-catching-up", nodes, index = index_name(index)).by("D §4.2.1")
        }
        Note::Members { index, configuration } => say!(
            locale,
            "raft-members",
            node,
            index = index_name(index),
            members = describe_members(locale, configuration)
        )
        .by("D §4.1"),
        Note::ChangeEnded { how: end } => describe_change_end(locale, node, end),
        // The snapshot covers the entries up to `last`, and the log is discarded up to `base`.
        Note::SnapshotTaken { last, base } => {
            say!(locale, "raft-snapshot-taken", node, last = index_name(last), base = index_name(base)).by("Raft §7")
        }
        Note::ChunkSent { to, last, chunk, chunks } => {
            say!(locale, "raft-chunk-sent", node, to, chunk = chunk + 1, chunks, last = index_name(last)).by("Raft §7")
        }
        Note::ChunkStored { last, stored, chunks } => {
            say!(locale, "raft-chunk-stored", node, stored, chunks, last = index_name(last)).by("Raft §7")
        }
        Note::SnapshotKnown { last } => say!(locale, "raft-snapshot-known", node, last = index_name(last)).by("D §5.1"),
        Note::SnapshotInstalled { last } => {
            say!(locale, "raft-snapshot-installed", node, last = index_name(last)).by("Raft §7")
        }
        Note::HandsOver { to, is_behind: true } => say!(locale, "raft-transfer-waits", node, to).by("D §3.10"),
        Note::HandsOver { to, .. } => say!(locale, "raft-transfer-starts", node, to).by("D §3.10"),
        Note::ToldToStand { to } => say!(locale, "raft-timeout-now-sent", to, node).by("D §3.10"),
        Note::KeepsLeading { to } => say!(locale, "raft-transfer-aborted", node, to).by("D §3.10"),
        Note::PassedOn { to } => say!(locale, "raft-forwarded", node, to).by("D §3.10"),
        Note::AsksForReadIndex { to } => say!(locale, "raft-asks-for-read-index", node, to).by("D §6.4"),
        Note::ReadWaits => say!(locale, "raft-read-waits", node).by("D §6.4"),
        Note::Answered { answer: response } => describe_client_response(locale, node, response),
    };
    if sentence.reference.is_empty() { sentence.by(terminology.source) } else { sentence }
}
