//! Turns each [`Note`] of KRaft, a node's record of something that it did and why, into a localised sentence.
//!
//! [`Sentence::by`] cites its source. That is a KIP, a Kafka issue or a section of the Raft paper.

use crate::raft::kraft::{Cause, Note, Refusal};
use crate::raft::{LogEnd, ReplicaId, RoleKind, ShutdownOutcome};
use crate::text::catalogue::locale::{Locale, Localized};
use crate::text::catalogue::shared;
use crate::text::{Sentence, Terminology};

/// Describes a change of role. `leader` is the leader that the node knows, if any.
fn describe_role_change(
    locale: Locale,
    node: ReplicaId,
    (from, to): (Option<RoleKind>, RoleKind),
    epoch: Sentence,
    cause: Cause,
    leader: Option<ReplicaId>,
) -> Sentence {
    let leader = leader.map(|id| locale.participant(id)).unwrap_or_default();
    match (to, cause) {
        (RoleKind::Prospective, Cause::FetchTimeout) => {
            say!(locale, "kraft-fetch-timeout", node, leader, epoch).by("KIP-996")
        }
        (RoleKind::Prospective, Cause::NamedSuccessor) => {
            say!(locale, "kraft-named-successor", node, epoch).by("KIP-595 · KIP-996")
        }
        (RoleKind::Prospective, Cause::OnlyVoter) => say!(locale, "kraft-only-voter-starts", node),
        (RoleKind::Prospective, _) if from == Some(RoleKind::Candidate) => {
            say!(locale, "kraft-election-expired", node).by("KIP-996")
        }
        (RoleKind::Prospective, _) => say!(locale, "kraft-pre-vote-starts", node, epoch).by("KIP-996"),
        (RoleKind::Candidate, Cause::Restart) => say!(locale, "kraft-restarts-as-candidate", node, epoch),
        (RoleKind::Candidate, Cause::NoPreVote) => {
            say!(locale, "kraft-no-pre-vote", node, epoch).by("KIP-595 · Raft §5.2")
        }
        (RoleKind::Candidate, Cause::OnlyVoter) => say!(locale, "kraft-only-candidate", node, epoch),
        (RoleKind::Candidate, _) => say!(locale, "raft-pre-vote-won", node, term = epoch).by("KIP-996 · Raft §5.2"),
        (RoleKind::Leader, Cause::OnlyVoter) => say!(locale, "event-only-voter", node, term = epoch),
        (RoleKind::Leader, _) => say!(locale, "kraft-elected", node, epoch).by("KIP-595 · Raft §5.2"),
        (RoleKind::Resigned, Cause::Restart) => say!(locale, "kraft-restarts-resigned", node, epoch).by("KAFKA-10527"),
        (RoleKind::Resigned, Cause::ResignAsked) => say!(locale, "kraft-resigns", node, epoch),
        (RoleKind::Resigned, Cause::ShuttingDown) => say!(locale, "kraft-shutting-down", node, epoch),
        (RoleKind::Resigned, Cause::Removed) => say!(locale, "kraft-removed", node, epoch).by("KIP-853"),
        (RoleKind::Resigned, _) => say!(locale, "kraft-quorum-lost", node, epoch).by("KAFKA-15489"),
        (RoleKind::Follower, Cause::Restart) => say!(locale, "kraft-restarts-as-follower", node, leader, epoch),
        (RoleKind::Follower, Cause::MajorityRefused | Cause::ElectionTimeout) => {
            say!(locale, "kraft-follows-again", node, leader, epoch).by("KIP-996")
        }
        (RoleKind::Follower, _) => say!(locale, "kraft-follows", node, leader, epoch),
        (RoleKind::Unattached, Cause::HigherEpoch) => {
            say!(locale, "kraft-higher-epoch", node, epoch).by("KIP-595 · Raft §5.1")
        }
        (RoleKind::Unattached, Cause::MajorityRefused) => {
            say!(locale, "kraft-pre-vote-lost", node, epoch).by("KIP-996")
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) if from == Some(RoleKind::Resigned) => {
            say!(locale, "kraft-resignation-ends", node, epoch)
        }
        (RoleKind::Unattached, Cause::ElectionTimeout) => {
            say!(locale, "kraft-pre-vote-expired", node, epoch).by("KIP-996")
        }
        (RoleKind::Unattached, _) => say!(locale, "kraft-starts-unattached", node, epoch),
    }
}

/// Describes a note about a Fetch that a node has sent to itself. The usual sentence would name the node as its own
/// peer.
fn describe_own_fetch(locale: Locale, node: ReplicaId, note: &Note) -> Option<Sentence> {
    Some(match *note {
        Note::NotLeader { from, .. } if from == node => say!(locale, "note-fetch-to-self", node),
        Note::RequestTimedOut { peer } if peer == node => say!(locale, "note-own-fetch-abandoned", node),
        Note::BackoffOver { peer } if peer == node => say!(locale, "note-own-backoff-over", node),
        Note::Fenced { from, .. } if from == node => say!(locale, "note-own-fetch-stale", node),
        Note::LateAnswer { from } | Note::OldAnswer { from, .. } if from == node => {
            say!(locale, "note-own-response-ignored", node)
        }
        _ => return None,
    })
}

/// Describes a note of `node`. In a vote, `theirs` is the end of the candidate's log, and `ours` that of the voter's. A
/// sentence without a source of its own cites the protocol's default.
pub fn describe(locale: Locale, terminology: &Terminology, node: ReplicaId, note: &Note) -> Sentence {
    let epoch_name = |epoch| locale.term(terminology, epoch);
    let offset_name = |offset| locale.index(terminology, offset);
    // Describes a log by where it ends.
    let describe_log = |LogEnd { epoch, end }| say!(locale, "kraft-log-end", epoch = epoch_name(epoch), end);
    let sentence = match *note {
        _ if let Some(sentence) = describe_own_fetch(locale, node, note) => sentence,
        Note::Became { from, to, epoch, cause, leader } => {
            describe_role_change(locale, node, (from, to), epoch_name(epoch), cause, leader)
        }
        // This vote and the next break the standard rules, so they occur only if the user has changed those.
        Note::Granted { to, pre_vote, theirs, ours, .. } if theirs.is_behind(ours) => {
            shared::voted_for_older(locale, node, to, pre_vote, describe_log(theirs), describe_log(ours))
                .by("KIP-595 · Raft §5.4.1")
        }
        Note::VotedAgain { to, before, epoch } => shared::voted_again(locale, node, to, before, epoch_name(epoch)),
        Note::Granted { to, epoch, pre_vote: true, theirs, .. } => {
            say!(locale, "kraft-pre-vote-granted", node, to, epoch = epoch_name(epoch), theirs = describe_log(theirs))
                .by("KIP-996")
        }
        Note::Granted { to, epoch: term, theirs, .. } => {
            say!(locale, "event-vote-granted", node, to, term = epoch_name(term), theirs = describe_log(theirs))
                .by("KIP-595 · Raft §5.4.1")
        }
        Note::Refused { to, epoch: term, pre_vote, why: refusal, theirs, ours } => {
            let reason = match refusal {
                Refusal::LogBehind => {
                    say!(locale, "rejection-log-behind", theirs = describe_log(theirs), ours = describe_log(ours))
                        .by("KIP-595 · Raft §5.4.1")
                }
                Refusal::VotedFor(other) if other == node => {
                    say!(locale, "rejection-own-vote", term = epoch_name(term)).by("KIP-595 · Raft §5.2")
                }
                Refusal::VotedFor(other) => {
                    say!(locale, "rejection-voted", other, term = epoch_name(term)).by("KIP-595 · Raft §5.2")
                }
                Refusal::KnowsLeader(leader) => {
                    say!(locale, "rejection-knows-leader", leader, term = epoch_name(term))
                }
                Refusal::Fetched(leader) => {
                    say!(locale, "rejection-fetched", leader, term = epoch_name(term)).by("KAFKA-17641")
                }
                Refusal::OwnCandidate => say!(locale, "rejection-own-vote", term = epoch_name(term)).by("Raft §5.2"),
                Refusal::Leads => say!(locale, "rejection-leads", term = epoch_name(term)),
                Refusal::HasResigned => say!(locale, "rejection-has-resigned", term = epoch_name(term)),
                Refusal::OldEpoch => say!(locale, "rejection-stale", term = epoch_name(term)).by("KIP-595 · Raft §5.1"),
                Refusal::NotMeant => say!(locale, "rejection-wrong-voter").by("KIP-853"),
                Refusal::Invalid => say!(locale, "rejection-invalid"),
            };
            let rejection = shared::vote_rejected(locale, node, to, pre_vote, reason);
            if refusal == Refusal::OldEpoch { shared::timer_kept(locale, rejection) } else { rejection }
        }
        Note::Counted { from, granted, pre_vote, have, need } => {
            let source = if pre_vote { "KIP-996" } else { "KIP-595 · Raft §5.2" };
            shared::vote_counted(locale, node, from, granted, pre_vote, (have, need)).by(source)
        }
        Note::Lost { epoch: term } => {
            say!(locale, "event-election-lost", node, term = epoch_name(term)).by("KAFKA-18345")
        }
        Note::LateAnswer { from } => say!(locale, "event-late-response", node, from).by("KAFKA-10842"),
        Note::OldAnswer { from, epoch } => {
            say!(locale, "kraft-stale-response", node, from, epoch = epoch_name(epoch))
        }
        Note::Fenced { from, epoch } => {
            shared::timer_kept(locale, say!(locale, "kraft-fenced", node, from, epoch = epoch_name(epoch)))
                .by("KIP-595 · Raft §5.1")
        }
        Note::NotLeader { from, leader: Some(leader) } => say!(locale, "kraft-redirect", node, from, leader),
        Note::NotLeader { from, leader: None } => say!(locale, "kraft-not-leader", node, from),
        Note::Served { to, offset, records } => say!(
            locale,
            "kraft-served",
            node,
            records = locale.entries(terminology, records),
            to,
            offset = offset_name(offset)
        ),
        // The leader has no new records, so it holds the Fetch until some arrive or the wait is over.
        Note::Parked { from, offset } => say!(locale, "kraft-parked", from, offset, node),
        Note::ToldDiverging { to, epoch, end_offset } => {
            say!(locale, "kraft-diverging", node, to, epoch = epoch_name(epoch), end_offset)
        }
        Note::WaitOver { to } => say!(locale, "kraft-wait-over", node, to),
        Note::Appended { count: records, end_offset } => {
            say!(locale, "kraft-appended", node, records = locale.entries(terminology, records), end_offset)
        }
        Note::Truncated { end_offset } => say!(locale, "kraft-truncated", node, end_offset).by("KIP-595 · Raft §5.3"),
        Note::UpToDate { end_offset } => say!(locale, "kraft-up-to-date", node, end_offset),
        Note::LeaderChangeAppended { offset } => {
            say!(locale, "kraft-leader-change-appended", node, offset = offset_name(offset)).by("KIP-595 · Raft §5.4.2")
        }
        Note::HighWatermark { to } => say!(locale, "kraft-high-watermark", node, to).by("KIP-595 · Raft §5.3"),
        // A majority has reached the offset `majority`, but not yet stored the first record of the leader's epoch.
        Note::HighWatermarkWaits { majority, epoch_start } => {
            say!(locale, "kraft-high-watermark-waits", majority, node, epoch_start = offset_name(epoch_start))
                .by("KAFKA-12619 · Raft §5.4.2")
        }
        // A follower fetches from a lower offset than before, so it has lost part of its log.
        Note::FellBack { from, before, now } => say!(locale, "kraft-fell-back", from, now, before),
        Note::HighWatermarkStays { at, have, need } => {
            say!(locale, "kraft-high-watermark-stays", node, at, have, need).by("KIP-595 · Raft §5.3")
        }
        Note::RequestTimedOut { peer } => say!(locale, "kraft-request-timed-out", node, peer),
        Note::BackoffOver { peer } => say!(locale, "kraft-backoff-over", node, peer),
        Note::BeginQuorumRound { told: 0 } => say!(locale, "kraft-begin-quorum-skipped", node),
        Note::BeginQuorumRound { told: count } => say!(locale, "kraft-begin-quorum-round", node, count),
        Note::HeardLeader { leader, epoch } => {
            say!(locale, "kraft-heard-leader", node, leader, epoch = epoch_name(epoch))
        }
        Note::Acknowledged { by: voter } => say!(locale, "kraft-acknowledged", node, voter),
        Note::AppendTaken { offset, count: records } => say!(
            locale,
            "kraft-append-accepted",
            node,
            records = locale.entries(terminology, records),
            offset = offset_name(offset)
        ),
        // The leader writes the batch of accepted records to its log.
        Note::Drained { count: records, end_offset } => {
            say!(locale, "kraft-drained", node, records = locale.entries(terminology, records), end_offset)
        }
        Note::VotersChanged { added, removed } if added.is_empty() => {
            say!(locale, "kraft-voters-removed", node, removed).by("KIP-853")
        }
        Note::VotersChanged { added, .. } => say!(locale, "kraft-voters-added", node, added).by("KIP-853"),
        Note::ChangeRefused { why: error } => {
            say!(locale, "kraft-change-rejected", node, reason = shared::change_error(locale, error)).by("KIP-853")
        }
        Note::ChangeUncommitted { .. } => say!(locale, "note-change-uncommitted", node).by("KIP-853"),
        Note::ChangeCommitted { voter } => say!(locale, "kraft-change-committed", node, voter).by("KIP-853"),
        Note::ChangeAnswered { is_done: true, .. } => say!(locale, "kraft-change-succeeded", node).by("KIP-853"),
        Note::ChangeAnswered { .. } => say!(locale, "kraft-change-failed", node).by("KIP-853"),
        Note::SnapshotTaken { end_offset, log_start } => say!(
            locale,
            "kraft-snapshot-taken",
            node,
            end_offset = offset_name(end_offset),
            log_start = offset_name(log_start)
        )
        .by("KIP-630"),
        Note::SnapshotNeeded { end_offset } => {
            say!(locale, "kraft-snapshot-needed", node, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::ToldSnapshot { to, end_offset } => {
            say!(locale, "kraft-snapshot-offered", node, to, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::SnapshotServed { to, end_offset } => {
            say!(locale, "kraft-snapshot-served", node, to, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::SnapshotPiece { have, size } => say!(locale, "kraft-snapshot-chunk", node, have, size).by("KIP-630"),
        Note::SnapshotGone => say!(locale, "kraft-snapshot-gone", node).by("KIP-630"),
        Note::SnapshotLoaded { end_offset } => {
            say!(locale, "kraft-snapshot-loaded", node, end_offset = offset_name(end_offset)).by("KIP-630")
        }
        Note::Told { leader: Some(leader), epoch } => {
            say!(locale, "kraft-listener-notified", node, leader, epoch = epoch_name(epoch)).by("KAFKA-17333")
        }
        Note::Told { leader: None, epoch } => {
            say!(locale, "kraft-listener-no-leader", node, epoch = epoch_name(epoch)).by("KAFKA-17333")
        }
        Note::ResignAsked { epoch, current } if epoch < current => {
            say!(locale, "kraft-resign-ignored", node, epoch = epoch_name(epoch), current = epoch_name(current))
        }
        Note::ResignAsked { epoch, .. } => {
            say!(locale, "kraft-resign-asked", node, epoch = epoch_name(epoch))
        }
        Note::ShutdownAsked { timeout_ms } => say!(locale, "kraft-shutdown-asked", node, timeout_ms),
        Note::ShutdownEnded { ended: ShutdownOutcome::TimedOut, .. } => say!(locale, "kraft-shutdown-expired", node),
        Note::ShutdownEnded { leader: Some(leader), .. } if leader != node => {
            say!(locale, "kraft-shutdown-ended", node, leader)
        }
        Note::ShutdownEnded { .. } => say!(locale, "kraft-shutdown-alone", node),
        Note::SuccessorWait { leader, wait_ms: 0 } => say!(locale, "kraft-first-successor", leader, node),
        Note::SuccessorWait { leader, wait_ms } => say!(locale, "kraft-successor-wait", leader, node, wait_ms),
    };
    if sentence.reference.is_empty() { sentence.by(terminology.source) } else { sentence }
}
