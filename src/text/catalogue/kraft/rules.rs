//! For each [`Note`], a node's record of something that it did, selects the localised paragraph that explains the
//! general rule of KRaft behind it.
//!
//! Among the notes about a Fetch, `Parked` means that the leader holds the request until it has something new to send.

use crate::raft::kraft::{Cause, Note, Refusal};
use crate::text::catalogue::locale::{Locale, Localized};

pub fn explain(locale: Locale, note: &Note) -> &'static str {
    match note {
        Note::Became { cause, .. } => explain_role_change(locale, *cause),
        Note::Refused { why: Refusal::LogBehind, .. } | Note::Granted { .. } => {
            locale.label("kraft-why-election-restriction")
        }
        Note::Refused { why: Refusal::Leads, pre_vote: true, .. } => locale.label("kraft-why-leader-rejects"),
        Note::Refused { why: Refusal::OldEpoch, .. } => locale.label("kraft-why-fenced"),
        Note::Refused { why: Refusal::Fetched(_), .. } => locale.label("kraft-why-leader-active"),
        Note::Refused { .. } | Note::VotedAgain { .. } => locale.label("kraft-why-one-vote"),
        Note::Counted { .. } | Note::Lost { .. } => locale.label("kraft-why-majority"),
        Note::LateAnswer { .. } | Note::OldAnswer { .. } => locale.label("kraft-why-late-response"),
        Note::Fenced { .. } => locale.label("kraft-why-fenced"),
        Note::NotLeader { .. } => locale.label("kraft-why-not-leader"),
        Note::Served { .. } | Note::Parked { .. } | Note::WaitOver { .. } | Note::UpToDate { .. } => {
            locale.label("kraft-why-fetch")
        }
        Note::ToldDiverging { .. } | Note::Truncated { .. } => locale.label("kraft-why-truncated"),
        Note::Appended { .. } | Note::FellBack { .. } => locale.label("kraft-why-replication"),
        Note::LeaderChangeAppended { .. } | Note::HighWatermarkWaits { .. } => locale.label("kraft-why-leader-change"),
        Note::HighWatermark { .. } | Note::HighWatermarkStays { .. } => locale.label("kraft-why-high-watermark"),
        Note::RequestTimedOut { .. } | Note::BackoffOver { .. } => locale.label("kraft-why-retry"),
        Note::BeginQuorumRound { .. } | Note::HeardLeader { .. } | Note::Acknowledged { .. } => {
            locale.label("kraft-why-begin-quorum")
        }
        Note::SuccessorWait { .. }
        | Note::ResignAsked { .. }
        | Note::ShutdownAsked { .. }
        | Note::ShutdownEnded { .. } => locale.label("kraft-why-resignation"),
        Note::VotersChanged { .. }
        | Note::ChangeRefused { .. }
        | Note::ChangeUncommitted { .. }
        | Note::ChangeCommitted { .. }
        | Note::ChangeAnswered { .. } => locale.label("kraft-why-membership"),
        Note::SnapshotTaken { .. }
        | Note::SnapshotNeeded { .. }
        | Note::ToldSnapshot { .. }
        | Note::SnapshotServed { .. }
        | Note::SnapshotPiece { .. }
        | Note::SnapshotGone
        | Note::SnapshotLoaded { .. } => locale.label("kraft-why-snapshot"),
        Note::AppendTaken { .. } | Note::Drained { .. } => locale.label("kraft-why-batching"),
        Note::Told { .. } => locale.label("kraft-why-listener"),
    }
}

/// The rule behind a change of role.
fn explain_role_change(locale: Locale, cause: Cause) -> &'static str {
    match cause {
        Cause::ElectionTimeout | Cause::FetchTimeout | Cause::NoPreVote => locale.label("kraft-why-timeout"),
        Cause::Removed => locale.label("kraft-why-removed"),
        Cause::NamedSuccessor | Cause::ResignAsked | Cause::ShuttingDown => locale.label("kraft-why-resignation"),
        Cause::HigherEpoch => locale.label("kraft-why-higher-epoch"),
        Cause::LeaderNamed => locale.label("kraft-why-leader-named"),
        Cause::MajorityRefused => locale.label("kraft-why-pre-vote-lost"),
        Cause::MajorityGranted => locale.label("kraft-why-majority-granted"),
        Cause::QuorumLost => locale.label("kraft-why-quorum-lost"),
        Cause::Restart => locale.label("kraft-why-restart"),
        Cause::OnlyVoter => locale.label("kraft-why-only-voter"),
    }
}
