//! Turns each [`Note`] of the paper's Raft, a node's record of something that it did and why, into a localised
//! sentence.
//!
//! [`Sentence::by`] cites its source. `Raft §` is the extended paper, and `D §` the dissertation.

use crate::raft::classic::{Cause, ChangeEnd, Configuration, EntryId, Note, Refusal};
use crate::raft::{ClientResponse, LogEnd, ReplicaId, RoleKind};
use crate::text::catalogue::shared;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Names an index, such as `index 5`, as a link to its entry. Index 0 precedes the first entry, so it is plain text.
fn describe_index(phrases: Phrases, index: u64) -> Sentence {
    index
        .checked_sub(1)
        .map_or_else(|| phrases.numbered(phrases.terminology().place, 0).into(), |offset| phrases.index(offset))
}

fn describe_log_end(phrases: Phrases, LogEnd { epoch: term, end: index }: LogEnd) -> Sentence {
    if index == 0 {
        tr!(for phrases, "raft-log-empty")
    } else {
        tr!(for phrases, "raft-log-end", term = phrases.term(term), index = describe_index(phrases, index))
    }
}

/// Describes a change of role. `leader` is the leader that the node knows, if any.
fn describe_role_change(
    phrases: Phrases,
    node: ReplicaId,
    (from, to): (Option<RoleKind>, RoleKind),
    term: Sentence,
    cause: Cause,
    leader: Option<ReplicaId>,
) -> Sentence {
    match (to, cause) {
        // The user has set the role in the state editor.
        (RoleKind::Leader, Cause::Edited) => tr!(for phrases, "raft-starts-as-leader", node, term),
        (_, Cause::Edited) => tr!(for phrases, "raft-starts-as-candidate", node, term),
        (RoleKind::Prospective, _) => tr!(for phrases, "raft-pre-vote-starts", node, term).by("D §9.6"),
        (RoleKind::Candidate, Cause::MajorityWould) => {
            tr!(for phrases, "raft-pre-vote-won", node, term).by("D §9.6 · Raft §5.2")
        }
        (RoleKind::Candidate, Cause::Told) => tr!(for phrases, "raft-timeout-now-received", node, term).by("D §3.10"),
        (RoleKind::Candidate, _) if from == Some(RoleKind::Candidate) => {
            tr!(for phrases, "raft-election-restarts", node, term).by("Raft §5.2")
        }
        (RoleKind::Candidate, _) => tr!(for phrases, "raft-election-starts", node, term).by("Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyServer) => tr!(for phrases, "event-only-voter", node, term).by("Raft §5.2"),
        (RoleKind::Leader, _) => tr!(for phrases, "raft-elected", node, term).by("Raft §5.2"),
        (_, Cause::Restart) => tr!(for phrases, "raft-restart", node, term).by("Raft §5.2"),
        (_, Cause::QuorumLost) => tr!(for phrases, "raft-quorum-lost", node, term).by("D §6.2"),
        (_, Cause::Removed) => tr!(for phrases, "raft-removed", node, term).by("D §4.2.2"),
        (_, Cause::MajorityRefused) => tr!(for phrases, "raft-majority-refused", node, term).by("etcd/raft"),
        (_, Cause::HigherTerm) => match (leader, from) {
            (Some(leader), _) => tr!(for phrases, "raft-higher-term-follows", node, term, leader),
            (None, Some(RoleKind::Leader)) => tr!(for phrases, "raft-higher-term-steps-down", node, term),
            (None, Some(RoleKind::Follower)) => tr!(for phrases, "raft-higher-term-adopts", node, term),
            (None, _) => tr!(for phrases, "raft-higher-term-withdraws", node, term),
        }
        .by("Raft §5.1"),
        _ => {
            tr!(for phrases, "raft-follows", node, leader = leader.map(|id| phrases.who(id)).unwrap_or_default(), term)
                .by("Raft §5.2")
        }
    }
}

fn describe_members(phrases: Phrases, Configuration { voters, old, learners }: Configuration) -> Sentence {
    let voters = if old.is_empty() {
        tr!(for phrases, "raft-voters", voters)
    } else {
        tr!(for phrases, "raft-joint-voters", old, voters)
    };
    if learners.is_empty() { voters } else { phrases.join([voters, tr!(for phrases, "raft-learners", learners)]) }
}

fn describe_client_response(phrases: Phrases, node: ReplicaId, response: ClientResponse) -> Sentence {
    match response {
        ClientResponse::Done { value: Some(value), .. } => {
            tr!(for phrases, "raft-response-value", node, value).by("D §6.3 · §6.4")
        }
        ClientResponse::Done { value: None, .. } => tr!(for phrases, "raft-response-no-value", node).by("D §6.4"),
        ClientResponse::NotLeader { leader: Some(leader) } => {
            tr!(for phrases, "raft-response-redirect", node, leader).by("D §6.2")
        }
        ClientResponse::NotLeader { leader: None } => tr!(for phrases, "raft-response-no-leader", node).by("D §6.2"),
        ClientResponse::Transferring { to } => tr!(for phrases, "raft-response-transferring", node, to).by("D §3.10"),
        ClientResponse::Unknown => tr!(for phrases, "raft-response-unknown", node).by("D §6.3"),
        ClientResponse::Expired => tr!(for phrases, "raft-response-expired", node).by("D §6.3"),
    }
}

fn describe_change_end(phrases: Phrases, node: ReplicaId, outcome: ChangeEnd) -> Sentence {
    match outcome {
        ChangeEnd::Committed { .. } => tr!(for phrases, "raft-change-committed", node).by("D §4.1"),
        ChangeEnd::TimedOut => tr!(for phrases, "raft-change-timed-out", node).by("D §4.2.1"),
        ChangeEnd::NotLeader => tr!(for phrases, "raft-change-not-leader", node),
        ChangeEnd::Unknown => tr!(for phrases, "raft-change-unknown", node),
    }
}

/// Describes a note of `node`. In a vote, `theirs` is the end of the candidate's log, and `ours` that of the voter's. A
/// sentence without a source of its own cites the protocol's default.
pub fn describe(phrases: Phrases, node: ReplicaId, note: &Note) -> Sentence {
    let term_name = |term| phrases.term(term);
    let index_name = |index| describe_index(phrases, index);
    let describe_log = |end| describe_log_end(phrases, end);
    let sentence = match *note {
        Note::Became { from, to, term, cause, leader } => {
            describe_role_change(phrases, node, (from, to), term_name(term), cause, leader)
        }
        // This vote and the next break the standard rules, so they occur only if the user has changed those.
        Note::Granted { to, pre_vote, theirs, ours, .. } if theirs.is_behind(ours) => {
            shared::voted_for_older(phrases, node, to, pre_vote, describe_log(theirs), describe_log(ours))
                .by("Raft §5.4.1")
        }
        Note::VotedAgain { to, before, term } => {
            shared::voted_again(phrases, node, to, before, term_name(term)).by("Raft §5.2")
        }
        Note::Granted { to, term, pre_vote: true, theirs, .. } => {
            tr!(for phrases, "raft-pre-vote-granted", node, to, term = term_name(term), theirs = describe_log(theirs))
                .by("D §9.6")
        }
        Note::Granted { to, term, theirs, .. } => {
            tr!(for phrases, "event-vote-granted", node, to, term = term_name(term), theirs = describe_log(theirs))
                .by("Raft §5.2 · §5.4.1")
        }
        Note::Refused { to, term, pre_vote, why: refusal, theirs, ours } => {
            let reason = match refusal {
                Refusal::OldTerm => tr!(for phrases, "rejection-stale", term = term_name(term)).by("Raft §5.1"),
                Refusal::VotedFor(other) if other == node => {
                    tr!(for phrases, "rejection-own-vote", term = term_name(term)).by("Raft §5.2")
                }
                Refusal::VotedFor(other) => {
                    tr!(for phrases, "rejection-voted", other, term = term_name(term)).by("Raft §5.2")
                }
                Refusal::LogBehind => {
                    tr!(for phrases, "rejection-log-behind", theirs = describe_log(theirs), ours = describe_log(ours))
                        .by("Raft §5.4.1")
                }
                Refusal::LeaderLives => tr!(for phrases, "rejection-leader-active").by("D §9.6"),
            };
            let rejection = shared::vote_rejected(phrases, node, to, pre_vote, reason);
            if refusal == Refusal::OldTerm { shared::timer_kept(phrases, rejection) } else { rejection }
        }
        // A RequestVote is ignored because the node has recently heard from a leader.
        Note::Ignored { from, term } => {
            tr!(for phrases, "raft-ignored", node, from, term = term_name(term)).by("D §4.2.3 · Raft §6")
        }
        Note::Counted { from, granted, pre_vote, have, need } => {
            let citation = if pre_vote { "D §9.6" } else { "Raft §5.2" };
            shared::vote_counted(phrases, node, from, granted, pre_vote, (have, need)).by(citation)
        }
        Note::Lost { term } => tr!(for phrases, "event-election-lost", node, term = term_name(term)).by("Raft §5.2"),
        Note::Late { from } => tr!(for phrases, "event-late-response", node, from).by("Raft §5.1"),
        Note::Stale { from, term } => {
            tr!(for phrases, "raft-stale", node, from, term = term_name(term)).by("Raft §5.1")
        }
        // Two leaders of the same term have met.
        Note::Rival { from, term } => {
            tr!(for phrases, "raft-rival", node, from, term = term_name(term)).by("Raft §5.2")
        }
        Note::Took { index, count: 1 } => {
            tr!(for phrases, "raft-command-appended", node, index = index_name(index))
        }
        Note::Took { index, count } => {
            tr!(for phrases, "raft-commands-appended", node, count, index = index_name(index))
        }
        Note::NoOp { index } => tr!(for phrases, "raft-no-op", index = index_name(index)).by("Raft §8 · §5.4.2"),
        Note::Appended { count, last } => {
            tr!(for phrases, "raft-appended", node, entries = phrases.entries(count), last)
        }
        Note::Overwrote { from, cut: deleted, count: appended } => {
            tr!(
                for phrases,
                "raft-overwrote",
                node,
                from = index_name(from),
                deleted = phrases.entries(deleted),
                appended = phrases.entries(appended)
            )
        }
        Note::InStep { last } => tr!(for phrases, "raft-up-to-date", node, last).by("Raft §5.2"),
        // `has` is the term of the follower's entry at prevLogIndex, or 0 if it has none.
        Note::Mismatch { prev: EntryId { index, .. }, has: 0 } => {
            tr!(for phrases, "raft-entry-missing", node, index = index_name(index))
        }
        Note::Mismatch { prev: EntryId { term: expected, index }, has: found } => {
            tr!(
                for phrases,
                "raft-mismatch",
                node,
                index = index_name(index),
                found = term_name(found),
                expected = term_name(expected)
            )
        }
        Note::Matched { by: follower, index } => {
            tr!(for phrases, "raft-matched", node, follower, index = index_name(index))
        }
        Note::Back { by: follower, next } => tr!(for phrases, "raft-backtracks", follower, node, next),
        Note::Contradicts { by: follower, matched } => {
            tr!(for phrases, "raft-acknowledged-entries-missing", follower, node, matched)
        }
        Note::NothingNew { by: follower } => tr!(for phrases, "raft-nothing-new", node, follower),
        // A follower learns the commit index from its leader; only a leader counts replicas.
        Note::Committed { to: index, by_counting: false } => {
            tr!(for phrases, "raft-commit-learned", node, index = index_name(index))
        }
        Note::Committed { to: index, .. } => tr!(for phrases, "raft-committed", node, index).by("Raft §5.3 · §5.4.2"),
        Note::OlderTerm { index, term, current } => tr!(
            for phrases,
            "raft-older-term",
            index = index_name(index),
            term = term_name(term),
            node,
            current = term_name(current)
        )
        .by("Raft §5.4.2"),
        Note::Heartbeats { told: count } => tr!(for phrases, "raft-heartbeats", node, count).by("Raft §5.2"),
        Note::QuorumHeard { have, need } => tr!(for phrases, "raft-check-quorum", node, have, need).by("D §6.2"),
        Note::Applied { to: index } => {
            tr!(for phrases, "raft-applied", node, index = index_name(index))
        }
        Note::NoVote => tr!(for phrases, "raft-no-vote", node).by("D §4.2.2"),
        Note::CatchingUp { whom: nodes, goal: index } => {
            tr!(for phrases, "raft-catching-up", nodes, index = index_name(index)).by("D §4.2.1")
        }
        Note::Members { index, configuration } => tr!(
            for phrases,
            "raft-members",
            node,
            index = index_name(index),
            members = describe_members(phrases, configuration)
        )
        .by("D §4.1"),
        Note::ChangeEnded { how: end } => describe_change_end(phrases, node, end),
        // The snapshot covers the entries up to `last`, and the log is discarded up to `base`.
        Note::SnapshotTaken { last, base } => {
            tr!(for phrases, "raft-snapshot-taken", node, last = index_name(last), base = index_name(base))
                .by("Raft §7")
        }
        Note::ChunkSent { to, last, chunk, chunks } => {
            tr!(for phrases, "raft-chunk-sent", node, to, chunk = chunk + 1, chunks, last = index_name(last))
                .by("Raft §7")
        }
        Note::ChunkStored { last, stored, chunks } => {
            tr!(for phrases, "raft-chunk-stored", node, stored, chunks, last = index_name(last)).by("Raft §7")
        }
        Note::SnapshotKnown { last } => {
            tr!(for phrases, "raft-snapshot-known", node, last = index_name(last)).by("D §5.1")
        }
        Note::SnapshotInstalled { last } => {
            tr!(for phrases, "raft-snapshot-installed", node, last = index_name(last)).by("Raft §7")
        }
        Note::HandsOver { to, is_behind: true } => tr!(for phrases, "raft-transfer-waits", node, to).by("D §3.10"),
        Note::HandsOver { to, .. } => tr!(for phrases, "raft-transfer-starts", node, to).by("D §3.10"),
        Note::ToldToStand { to } => tr!(for phrases, "raft-timeout-now-sent", to, node).by("D §3.10"),
        Note::KeepsLeading { to } => tr!(for phrases, "raft-transfer-aborted", node, to).by("D §3.10"),
        Note::PassedOn { to } => tr!(for phrases, "raft-forwarded", node, to).by("D §3.10"),
        Note::AsksForReadIndex { to } => tr!(for phrases, "raft-asks-for-read-index", node, to).by("D §6.4"),
        Note::NoOpOnDemand { index, is_for_read } => {
            let message_id = if is_for_read { "raft-no-op-for-read" } else { "raft-no-op-for-change" };
            tr!(for phrases, message_id, node, index = index_name(index)).by("Raft §8")
        }
        Note::ReadWaits => tr!(for phrases, "raft-read-waits", node).by("D §6.4"),
        Note::Answered { answer: response } => describe_client_response(phrases, node, response),
    };
    if sentence.reference.is_empty() { sentence.by(phrases.terminology().source) } else { sentence }
}
