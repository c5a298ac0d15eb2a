//! For each [`Note`], a node's record of something that it did, selects the localised paragraph that explains the
//! general rule of the paper's Raft behind it.

use crate::raft::ClientResponse;
use crate::raft::classic::{Cause, Note, Refusal};
use crate::text::Phrases;

pub fn explain(phrases: Phrases, note: &Note) -> &'static str {
    match note {
        Note::Became { cause, .. } => explain_role_change(phrases, *cause),
        Note::Granted { .. } | Note::Refused { why: Refusal::LogBehind, .. } => {
            phrases.label("raft-why-election-restriction")
        }
        Note::Refused { why: Refusal::LeaderLives, .. } | Note::Ignored { .. } => {
            phrases.label("raft-why-leader-active")
        }
        Note::Late { .. } | Note::Stale { .. } | Note::Refused { why: Refusal::OldTerm, .. } => {
            phrases.label("raft-why-stale-term")
        }
        Note::Refused { why: Refusal::VotedFor(_), .. } | Note::VotedAgain { .. } => phrases.label("raft-why-one-vote"),
        // A candidate counted a vote, or can no longer win.
        Note::Counted { .. } | Note::Lost { .. } => phrases.label("raft-why-majority"),
        // Another node is the leader of the same term.
        Note::Rival { .. } => phrases.label("raft-why-election-safety"),
        // A leader appended a client's commands, or its no-op entry.
        Note::NoOpOnDemand { .. } => phrases.label("raft-why-no-op"),
        Note::Took { .. } | Note::NoOp { .. } => phrases.label("raft-why-append-only"),
        // A follower accepted a request, with or without new entries.
        Note::Appended { .. } | Note::InStep { .. } => phrases.label("raft-why-consistency-check"),
        // `Back` means that the leader lowered nextIndex.
        Note::Overwrote { .. } | Note::Mismatch { .. } | Note::Back { .. } => phrases.label("raft-why-log-matching"),
        Note::Matched { .. } | Note::NothingNew { .. } | Note::Contradicts { .. } => {
            phrases.label("raft-why-match-index")
        }
        Note::Committed { .. } => phrases.label("raft-why-committed"),
        Note::OlderTerm { .. } => phrases.label("raft-why-older-term"),
        Note::Heartbeats { .. } => phrases.label("raft-why-heartbeats"),
        Note::QuorumHeard { .. } => phrases.label("raft-why-check-quorum"),
        Note::Applied { .. } => phrases.label("raft-why-applied"),
        Note::NoVote => phrases.label("raft-why-no-vote"),
        Note::CatchingUp { .. } => phrases.label("raft-why-catching-up"),
        Note::Members { .. } | Note::ChangeEnded { .. } => phrases.label("raft-why-membership"),
        Note::SnapshotTaken { .. } => phrases.label("raft-why-snapshot-taken"),
        Note::ChunkSent { .. }
        | Note::ChunkStored { .. }
        | Note::SnapshotKnown { .. }
        | Note::SnapshotInstalled { .. } => phrases.label("raft-why-install-snapshot"),
        Note::HandsOver { .. }
        | Note::ToldToStand { .. }
        | Note::KeepsLeading { .. }
        | Note::PassedOn { .. }
        | Note::Answered { answer: ClientResponse::Transferring { .. } } => phrases.label("raft-why-transfer"),
        Note::AsksForReadIndex { .. } | Note::ReadWaits => phrases.label("raft-why-read-index"),
        // The note does not say which kind of request it answers, so the text covers each of them.
        Note::Answered { answer: ClientResponse::Done { .. } } => phrases.label("raft-why-result"),
        Note::Answered { answer: ClientResponse::NotLeader { .. } } => phrases.label("raft-why-redirect"),
        Note::Answered { answer: ClientResponse::Unknown | ClientResponse::Expired } => {
            phrases.label("raft-why-sessions")
        }
    }
}

/// The rule behind a change of role.
fn explain_role_change(phrases: Phrases, cause: Cause) -> &'static str {
    match cause {
        Cause::ElectionTimeout => phrases.label("raft-why-election-timeout"),
        Cause::MajorityWould => phrases.label("raft-why-pre-vote"),
        Cause::MajorityGranted | Cause::OnlyServer => phrases.label("raft-why-majority"),
        Cause::MajorityRefused => phrases.label("raft-why-majority-refused"),
        Cause::Told => phrases.label("raft-why-timeout-now"),
        Cause::Removed => phrases.label("raft-why-removed"),
        Cause::HigherTerm => phrases.label("raft-why-higher-term"),
        Cause::LeaderSpoke => phrases.label("raft-why-leader-found"),
        Cause::QuorumLost => phrases.label("raft-why-quorum-lost"),
        Cause::Edited => phrases.label("raft-why-edited"),
        Cause::Restart => phrases.label("raft-why-restart"),
    }
}
