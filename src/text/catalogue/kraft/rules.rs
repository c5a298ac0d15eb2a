//! For each [`Note`], a node's record of something that it did, selects the localised paragraph that explains the
//! general rule of KRaft behind it.
//!
//! Among the notes about a Fetch, `Parked` means that the leader holds the request until it has something new to send.

use crate::raft::kraft::{Cause, Note, Refusal};
use crate::text::Phrases;

pub fn explain(phrases: Phrases, note: &Note) -> &'static str {
    match note {
        Note::Became { cause, .. } => explain_role_change(phrases, *cause),
        Note::Refused { why: Refusal::LogBehind, .. } | Note::Granted { .. } => {
            phrases.label("kraft-why-election-restriction")
        }
        Note::Refused { why: Refusal::Leads, pre_vote: true, .. } => phrases.label("kraft-why-leader-rejects"),
        Note::Refused { why: Refusal::OldEpoch, .. } => phrases.label("kraft-why-fenced"),
        Note::Refused { why: Refusal::Fetched(_), .. } => phrases.label("kraft-why-leader-active"),
        Note::Refused { .. } | Note::VotedAgain { .. } => phrases.label("kraft-why-one-vote"),
        Note::Counted { .. } | Note::Lost { .. } => phrases.label("kraft-why-majority"),
        Note::LateAnswer { .. } | Note::OldAnswer { .. } => phrases.label("kraft-why-late-response"),
        Note::Fenced { .. } => phrases.label("kraft-why-fenced"),
        Note::NotLeader { .. } => phrases.label("kraft-why-not-leader"),
        Note::Served { .. } | Note::Parked { .. } | Note::WaitOver { .. } | Note::UpToDate { .. } => {
            phrases.label("kraft-why-fetch")
        }
        Note::ToldDiverging { .. } | Note::Truncated { .. } => phrases.label("kraft-why-truncated"),
        Note::Appended { .. } | Note::FellBack { .. } => phrases.label("kraft-why-replication"),
        Note::LeaderChangeAppended { .. } | Note::HighWatermarkWaits { .. } => phrases.label("kraft-why-leader-change"),
        Note::HighWatermark { .. } | Note::HighWatermarkStays { .. } => phrases.label("kraft-why-high-watermark"),
        Note::RequestTimedOut { .. } | Note::BackoffOver { .. } => phrases.label("kraft-why-retry"),
        Note::BeginQuorumRound { .. } | Note::HeardLeader { .. } | Note::Acknowledged { .. } => {
            phrases.label("kraft-why-begin-quorum")
        }
        Note::SuccessorWait { .. }
        | Note::ResignAsked { .. }
        | Note::ShutdownAsked { .. }
        | Note::ShutdownEnded { .. } => phrases.label("kraft-why-resignation"),
        Note::VotersChanged { .. }
        | Note::ChangeRefused { .. }
        | Note::ChangeUncommitted { .. }
        | Note::ChangeCommitted { .. }
        | Note::ChangeAnswered { .. } => phrases.label("kraft-why-membership"),
        Note::SnapshotTaken { .. }
        | Note::SnapshotNeeded { .. }
        | Note::ToldSnapshot { .. }
        | Note::SnapshotServed { .. }
        | Note::SnapshotPiece { .. }
        | Note::SnapshotGone
        | Note::SnapshotLoaded { .. } => phrases.label("kraft-why-snapshot"),
        Note::AppendTaken { .. } | Note::Drained { .. } => phrases.label("kraft-why-batching"),
        Note::Told { .. } => phrases.label("kraft-why-listener"),
    }
}

/// The rule behind a change of role.
fn explain_role_change(phrases: Phrases, cause: Cause) -> &'static str {
    match cause {
        Cause::ElectionTimeout | Cause::FetchTimeout | Cause::NoPreVote => phrases.label("kraft-why-timeout"),
        Cause::Removed => phrases.label("kraft-why-removed"),
        Cause::NamedSuccessor | Cause::ResignAsked | Cause::ShuttingDown => phrases.label("kraft-why-resignation"),
        Cause::HigherEpoch => phrases.label("kraft-why-higher-epoch"),
        Cause::LeaderNamed => phrases.label("kraft-why-leader-named"),
        Cause::MajorityRefused => phrases.label("kraft-why-pre-vote-lost"),
        Cause::MajorityGranted => phrases.label("kraft-why-majority-granted"),
        Cause::QuorumLost => phrases.label("kraft-why-quorum-lost"),
        Cause::Restart => phrases.label("kraft-why-restart"),
        Cause::OnlyVoter => phrases.label("kraft-why-only-voter"),
    }
}
