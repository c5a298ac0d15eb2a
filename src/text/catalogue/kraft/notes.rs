//! Turns each [`Note`] of KRaft, a node's record of something that it did and why, into a localised sentence.
//!
//! [`Sentence::by`] cites its source. That is a KIP, a Kafka issue or a section of the Raft paper.

use crate::raft::kraft::{Cause, Note, Refusal};
use crate::raft::{LogEnd, ReplicaId, RoleKind, ShutdownOutcome};
use crate::text::catalogue::shared;
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Describes a change of role. `leader` is the leader that the node knows, if any.
fn describe_role_change(
    phrases: Phrases,
    node: ReplicaId,
    (from, to): (Option<RoleKind>, RoleKind),
    epoch: Sentence,
    cause: Cause,
    leader: Option<ReplicaId>,
) -> Sentence {
    let leader = leader.map(|id| phrases.who(id)).unwrap_or_default();
    match (to, cause) {
        (RoleKind::Prospective, Cause::FetchTimeout) => {
            tr!(for phrases, "kraft-fetch-timeout", node, leader, epoch).by("KIP-996")
        }
        (RoleKind::Prospective, Cause::NamedSuccessor) => {
            tr!(for phrases, "kraft-named-successor", node, epoch).by("KIP-595 · KIP-996")
        }
        (RoleKind::Prospective, Cause::OnlyVoter) => tr!(for phrases, "kraft-only-voter-starts", node),
        (RoleKind::Prospective, _) if from == Some(RoleKind::Candidate) => {
            tr!(for phrases, "kraft-election-expired", node).by("KIP-996")
        }
        (RoleKind::Prospective, _) => tr!(for phrases, "kraft-pre-vote-starts", node, epoch).by("KIP-996"),
        (RoleKind::Candidate, Cause::Restart) => tr!(for phrases, "kraft-restarts-as-candidate", node, epoch),
        (RoleKind::Candidate, Cause::NoPreVote) => {
            tr!(for phrases, "kraft-no-pre-vote", node, epoch).by("KIP-595 · Raft §5.2")
        }
        (RoleKind::Candidate, Cause::OnlyVoter) => tr!(for phrases, "kraft-only-candidate", node, epoch),
        (RoleKind::Candidate, _) => tr!(for phrases, "raft-pre-vote-won", node, term = epoch).by("KIP-996 · Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyVoter) => tr!(for phrases, "event-only-voter", node, term = epoch),
        (RoleKind::Leader, _) => tr!(for phrases, "kraft-elected", node, epoch).by("KIP-595 · Raft §5.2"),
        (RoleKind::Resigned, Cause::Restart) => {
            tr!(for phrases, "kraft-restarts-resigned", node, epoch).by("KAFKA-10527")
        }
        (RoleKind::Resigned, Cause::ResignAsked) => tr!(for phrases, "kraft-resigns", node, epoch),
        (RoleKind::Resigned, Cause::ShuttingDown) => tr!(for phrases, "kraft-shutting-down", node, epoch),
        (RoleKind::Resigned, Cause::Removed) => tr!(for phrases, "kraft-removed", node, epoch).by("KIP-853"),
        (RoleKind::Resigned, _) => tr!(for phrases, "kraft-quorum-lost", node, epoch).by("KAFKA-15489"),
        (RoleKind::Follower, Cause::Restart) => tr!(for phrases, "kraft-restarts-as-follower", node, leader, epoch),
        (RoleKind::Follower, Cause::MajorityRefused | Cause::ElectionTimeout) => {
            tr!(for phrases, "kraft-follows-again", node, leader, epoch).by("KIP-996")
        }
        (RoleKind::Follower, _) => tr!(for phrases, "kraft-follows", node, leader, epoch),
        (RoleKind::Unattached, Cause::HigherEpoch) => {
            tr!(for phrases, "kraft-higher-epoch", node, epoch).by("KIP-595 · Raft §5.1")
        }
        (RoleKind::Unattached, Cause::MajorityRefused) => {
            tr!(for phrases, "kraft-pre-vote-lost", node, epoch).by("KIP-996")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) if from == Some(RoleKind::Resigned) => {
            tr!(for phrases, "kraft-resignation-ends", node, epoch)
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) => {
            tr!(for phrases, "kraft-pre-vote-expired", node, epoch).by("KIP-996")
        }
        (RoleKind::Unattached, _) => tr!(for phrases, "kraft-starts-unattached", node, epoch),
    }
}

/// Describes a note about a Fetch that a node has sent to itself. The usual sentence would name the node as its own
/// peer.
fn describe_own_fetch(phrases: Phrases, node: ReplicaId, note: &Note) -> Option<Sentence> {
    Some(match *note {
        Note::NotLeader { from, .. } if from == node => tr!(for phrases, "note-fetch-to-self", node),
        Note::RequestTimedOut { peer } if peer == node => tr!(for phrases, "note-own-fetch-abandoned", node),
        Note::BackoffOver { peer } if peer == node => tr!(for phrases, "note-own-backoff-over", node),
        Note::Fenced { from, .. } if from == node => tr!(for phrases, "note-own-fetch-stale", node),
        Note::LateAnswer { from } | Note::OldAnswer { from, .. } if from == node => {
            tr!(for phrases, "note-own-response-ignored", node)
        }
        _ => return None,
    })
}

/// Describes a note of `node`. In a vote, `theirs` is the end of the candidate's log, and `ours` that of the voter's. A
/// sentence without a source of its own cites the protocol's default.
pub fn describe(phrases: Phrases, node: ReplicaId, note: &Note) -> Sentence {
    let epoch_name = |epoch| phrases.term(epoch);
    let offset_name = |offset| phrases.index(offset);
    // Describes a log by where it ends.
    let describe_log = |LogEnd { epoch, end }| tr!(for phrases, "kraft-log-end", epoch = epoch_name(epoch), end);
    let sentence = match *note {
        _ if let Some(sentence) = describe_own_fetch(phrases, node, note) => sentence,
        Note::Became { from, to, epoch, cause, leader } => {
            describe_role_change(phrases, node, (from, to), epoch_name(epoch), cause, leader)
        }
        // This vote and the next break the standard rules, so they occur only if the user has changed those.
        Note::Granted { to, pre_vote, theirs, ours, .. } if theirs.is_behind(ours) => {
            shared::voted_for_older(phrases, node, to, pre_vote, describe_log(theirs), describe_log(ours))
                .by("KIP-595 · Raft §5.4.1")
        }
        Note::VotedAgain { to, before, epoch } => shared::voted_again(phrases, node, to, before, epoch_name(epoch)),
        Note::Granted { to, epoch, pre_vote: true, theirs, .. } => tr!(
            for phrases,
            "kraft-pre-vote-granted",
            node,
            to,
            epoch = epoch_name(epoch),
            theirs = describe_log(theirs)
        )
        .by("KIP-996"),
        Note::Granted { to, epoch: term, theirs, .. } => {
            tr!(for phrases, "event-vote-granted", node, to, term = epoch_name(term), theirs = describe_log(theirs))
                .by("KIP-595 · Raft §5.4.1")
        }
        Note::Refused { to, epoch: term, pre_vote, why: refusal, theirs, ours } => {
            let reason = match refusal {
                Refusal::LogBehind => {
                    tr!(for phrases, "rejection-log-behind", theirs = describe_log(theirs), ours = describe_log(ours))
                        .by("KIP-595 · Raft §5.4.1")
                }
                Refusal::VotedFor(other) if other == node => {
                    tr!(for phrases, "rejection-own-vote", term = epoch_name(term)).by("KIP-595 · Raft §5.2")
                }
                Refusal::VotedFor(other) => {
                    tr!(for phrases, "rejection-voted", other, term = epoch_name(term)).by("KIP-595 · Raft §5.2")
                }
                Refusal::KnowsLeader(leader) => {
                    tr!(for phrases, "rejection-knows-leader", leader, term = epoch_name(term))
                }
                Refusal::Fetched(leader) => {
                    tr!(for phrases, "rejection-fetched", leader, term = epoch_name(term)).by("KAFKA-17641")
                }
                Refusal::OwnCandidate => {
                    tr!(for phrases, "rejection-own-vote", term = epoch_name(term)).by("Raft §5.2")
                }
                Refusal::Leads => tr!(for phrases, "rejection-leads", term = epoch_name(term)),
                Refusal::HasResigned => tr!(for phrases, "rejection-has-resigned", term = epoch_name(term)),
                Refusal::OldEpoch => {
                    tr!(for phrases, "rejection-stale", term = epoch_name(term)).by("KIP-595 · Raft §5.1")
                }
                Refusal::NotMeant => tr!(for phrases, "rejection-wrong-voter").by("KIP-853"),
                Refusal::Invalid => tr!(for phrases, "rejection-invalid"),
            };
            let rejection = shared::vote_rejected(phrases, node, to, pre_vote, reason);
            if refusal == Refusal::OldEpoch { shared::timer_kept(phrases, rejection) } else { rejection }
        }
        Note::Counted { from, granted, pre_vote, have, need } => {
            let source = if pre_vote { "KIP-996" } else { "KIP-595 · Raft §5.2" };
            shared::vote_counted(phrases, node, from, granted, pre_vote, (have, need)).by(source)
        }
        Note::Lost { epoch: term } => {
            tr!(for phrases, "event-election-lost", node, term = epoch_name(term)).by("KAFKA-18345")
        }
        Note::LateAnswer { from } => tr!(for phrases, "event-late-response", node, from).by("KAFKA-10842"),
        Note::OldAnswer { from, epoch } => {
            tr!(for phrases, "kraft-stale-response", node, from, epoch = epoch_name(epoch))
        }
        Note::Fenced { from, epoch } => {
            shared::timer_kept(phrases, tr!(for phrases, "kraft-fenced", node, from, epoch = epoch_name(epoch)))
                .by("KIP-595 · Raft §5.1")
        }
        Note::NotLeader { from, leader: Some(leader) } => tr!(for phrases, "kraft-redirect", node, from, leader),
        Note::NotLeader { from, leader: None } => tr!(for phrases, "kraft-not-leader", node, from),
        Note::Served { to, offset, records } => {
            tr!(for phrases, "kraft-served", node, records = phrases.entries(records), to, offset = offset_name(offset))
        }
        // The leader has no new records, so it holds the Fetch until some arrive or the wait is over.
        Note::Parked { from, offset } => tr!(for phrases, "kraft-parked", from, offset, node),
        Note::ToldDiverging { to, epoch, end_offset } => {
            tr!(for phrases, "kraft-diverging", node, to, epoch = epoch_name(epoch), end_offset)
        }
        Note::WaitOver { to } => tr!(for phrases, "kraft-wait-over", node, to),
        Note::Appended { count: records, end_offset } => {
            tr!(for phrases, "kraft-appended", node, records = phrases.entries(records), end_offset)
        }
        Note::Truncated { end_offset } => {
            tr!(for phrases, "kraft-truncated", node, end_offset).by("KIP-595 · Raft §5.3")
        }
        Note::UpToDate { end_offset } => tr!(for phrases, "kraft-up-to-date", node, end_offset),
        Note::LeaderChangeAppended { offset } => {
            tr!(for phrases, "kraft-leader-change-appended", node, offset = offset_name(offset))
                .by("KIP-595 · Raft §5.4.2")
        }
        Note::HighWatermark { to } => tr!(for phrases, "kraft-high-watermark", node, to).by("KIP-595 · Raft §5.3"),
        // A majority has reached the offset `majority`, but not yet stored the first record of the leader's epoch.
        Note::HighWatermarkWaits { majority, epoch_start } => {
            tr!(for phrases, "kraft-high-watermark-waits", majority, node, epoch_start = offset_name(epoch_start))
                .by("KAFKA-12619 · Raft §5.4.2")
        }
        // A follower fetches from a lower offset than before, so it has lost part of its log.
        Note::FellBack { from, before, now } => tr!(for phrases, "kraft-fell-back", from, now, before),
        Note::HighWatermarkStays { at, have, need } => {
            tr!(for phrases, "kraft-high-watermark-stays", node, at, have, need).by("KIP-595 · Raft §5.3")
        }
        Note::RequestTimedOut { peer } => tr!(for phrases, "kraft-request-timed-out", node, peer),
        Note::BackoffOver { peer } => tr!(for phrases, "kraft-backoff-over", node, peer),
        Note::BeginQuorumRound { told: 0 } => tr!(for phrases, "kraft-begin-quorum-skipped", node),
        Note::BeginQuorumRound { told: count } => tr!(for phrases, "kraft-begin-quorum-round", node, count),
        Note::HeardLeader { leader, epoch } => {
            tr!(for phrases, "kraft-heard-leader", node, leader, epoch = epoch_name(epoch))
        }
        Note::Acknowledged { by: voter } => tr!(for phrases, "kraft-acknowledged", node, voter),
        Note::AppendTaken { offset, count: records } => {
            tr!(
                for phrases,
                "kraft-append-accepted",
                node,
                records = phrases.entries(records),
                offset = offset_name(offset)
            )
        }
        // The leader writes the batch of accepted records to its log.
        Note::Drained { count: records, end_offset } => {
            tr!(for phrases, "kraft-drained", node, records = phrases.entries(records), end_offset)
        }
        Note::VotersChanged { added, removed } if added.is_empty() => {
            tr!(for phrases, "kraft-voters-removed", node, removed).by("KIP-853")
        }
        Note::VotersChanged { added, .. } => tr!(for phrases, "kraft-voters-added", node, added).by("KIP-853"),
        Note::ChangeRefused { why: error } => {
            tr!(for phrases, "kraft-change-rejected", node, reason = shared::change_error(phrases, error)).by("KIP-853")
        }
        Note::ChangeUncommitted { .. } => tr!(for phrases, "note-change-uncommitted", node).by("KIP-853"),
        Note::ChangeCommitted { voter } => tr!(for phrases, "kraft-change-committed", node, voter).by("KIP-853"),
        Note::ChangeAnswered { is_done: true, .. } => tr!(for phrases, "kraft-change-succeeded", node).by("KIP-853"),
        Note::ChangeAnswered { .. } => tr!(for phrases, "kraft-change-failed", node).by("KIP-853"),
        Note::SnapshotTaken { end_offset, log_start } => tr!(
            for phrases,
            "kraft-snapshot-taken",
            node,
            end_offset = offset_name(end_offset),
            log_start = offset_name(log_start)
        )
        .by("KIP-630"),
        Note::SnapshotNeeded { end_offset } => {
            tr!(for phrases, "kraft-snapshot-needed", node, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::ToldSnapshot { to, end_offset } => {
            tr!(for phrases, "kraft-snapshot-offered", node, to, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::SnapshotServed { to, end_offset } => {
            tr!(for phrases, "kraft-snapshot-served", node, to, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::SnapshotPiece { have, size } => tr!(for phrases, "kraft-snapshot-chunk", node, have, size).by("KIP-630"),
        Note::SnapshotGone => tr!(for phrases, "kraft-snapshot-gone", node).by("KIP-630"),
        Note::SnapshotLoaded { end_offset } => {
            tr!(for phrases, "kraft-snapshot-loaded", node, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::Told { leader: Some(leader), epoch } => {
            tr!(for phrases, "kraft-listener-notified", node, leader, epoch = epoch_name(epoch)).by("KAFKA-17333")
        }
        Note::Told { leader: None, epoch } => {
            tr!(for phrases, "kraft-listener-no-leader", node, epoch = epoch_name(epoch)).by("KAFKA-17333")
        }
        Note::ResignAsked { epoch, current } if epoch < current => {
            tr!(for phrases, "kraft-resign-ignored", node, epoch = epoch_name(epoch), current = epoch_name(current))
        }
        Note::ResignAsked { epoch, .. } => {
            tr!(for phrases, "kraft-resign-asked", node, epoch = epoch_name(epoch))
        }
        Note::ShutdownAsked { timeout_ms } => tr!(for phrases, "kraft-shutdown-asked", node, timeout_ms),
        Note::ShutdownEnded { ended: ShutdownOutcome::TimedOut, .. } => {
            tr!(for phrases, "kraft-shutdown-expired", node)
        }
        Note::ShutdownEnded { leader: Some(leader), .. } if leader != node => {
            tr!(for phrases, "kraft-shutdown-ended", node, leader)
        }
        Note::ShutdownEnded { .. } => tr!(for phrases, "kraft-shutdown-alone", node),
        Note::SuccessorWait { leader, wait_ms: 0 } => tr!(for phrases, "kraft-first-successor", leader, node),
        Note::SuccessorWait { leader, wait_ms } => tr!(for phrases, "kraft-successor-wait", leader, node, wait_ms),
    };
    if sentence.reference.is_empty() { sentence.by(phrases.terminology().source) } else { sentence }
}
