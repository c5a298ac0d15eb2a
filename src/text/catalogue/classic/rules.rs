//! For each [`Note`], a node's record of something that it did, selects the localised paragraph that explains the
//! general rule of the paper's Raft behind it.

use crate::raft::ClientResponse;
use crate::raft::classic::{Cause, Note, Refusal};
use crate::text::catalogue::locale::{Locale, Localized};

pub fn explain(locale: Locale, note: &Note) -> &'static str {
    match note {
        Note::Became { cause, .. } => explain_role_change(locale, *cause),
        Note::Granted { .. } | Note::Refused { why: Refusal::LogBehind, .. } => {
            locale.label("raft-why-election-restriction")
        }
        Note::Refused { why: Refusal::LeaderLives, .. } | Note::Ignored { .. } => {
            locale.label("raft-why-leader-active")
        }
        Note::Late { .. } | Note::Stale { .. } | Note::Refused { why: Refusal::OldTerm, .. } => {
            locale.label("raft-why-stale-term")
        }
        Note::Refused { why: Refusal::VotedFor(_), .. } | Note::VotedAgain { .. } => locale.label("raft-why-one-vote"),
        // A candidate counted a vote, or can no longer win.
        Note::Counted { .. } | Note::Lost { .. } => locale.label("raft-why-majority"),
        // Another node is the leader of the same term.
        Note::Rival { .. } => locale.label("raft-why-election-safety"),
        // A leader appended a client's commands, or its no-op entry.
        Note::Took { .. } | Note::NoOp { .. } => locale.label("raft-why-append-only"),
        // A follower accepted a request, with or without new entries.
        Note::Appended { .. } | Note::InStep { .. } => locale.label("raft-why-consistency-check"),
        // `Back` means that the leader lowered nextIndex.
        Note::Overwrote { .. } | Note::Mismatch { .. } | Note::Back { .. } => locale.label("raft-why-log-matching"),
        Note::Matched { .. } | Note::NothingNew { .. } | Note::Contradicts { .. } => {
            locale.label("raft-why-match-index")
        }
        Note::Committed { .. } => locale.label("raft-why-committed"),
        Note::OlderTerm { .. } => locale.label("raft-why-older-term"),
        Note::Heartbeats { .. } => locale.label("raft-why-heartbeats"),
        Note::QuorumHeard { .. } => locale.label("raft-why-check-quorum"),
        Note::Applied { .. } => locale.label("raft-why-applied"),
        Note::NoVote => locale.label("raft-why-no-vote"),
        Note::CatchingUp { .. } => locale.label("raft-why-catching-up"),
        Note::Members { .. } | Note::ChangeEnded { .. } => locale.label("raft-why-membership"),
        Note::SnapshotTaken { .. } => locale.label("raft-why-snapshot-taken"),
        Note::ChunkSent { .. }
        | Note::ChunkStored { .. }
        | Note::SnapshotKnown { .. }
        | Note::SnapshotInstalled { .. } => locale.label("raft-why-install-snapshot"),
        Note::HandsOver { .. }
        | Note::ToldToStand { .. }
        | Note::KeepsLeading { .. }
        | Note::PassedOn { .. }
        | Note::Answered { answer: ClientResponse::Transferring { .. } } => locale.label("raft-why-transfer"),
        Note::AsksForReadIndex { .. } | Note::ReadWaits => locale.label("raft-why-read-index"),
        // The note does not say which kind of request it answers, so the text covers each of them.
        Note::Answered { answer: ClientResponse::Done { .. } } => locale.label("raft-why-result"),
        Note::Answered { answer: ClientResponse::NotLeader { .. } } => locale.label("raft-why-redirect"),
        Note::Answered { answer: ClientResponse::Unknown | ClientResponse::Expired } => {
            locale.label("raft-why-sessions")
        }
    }
}

/// The rule behind a change of role.
fn explain_role_change(locale: Locale, cause: Cause) -> &'static str {
    match cause {
        Cause::ElectionTimeout => locale.label("raft-why-election-timeout"),
        Cause::MajorityWould => locale.label("raft-why-pre-vote"),
        Cause::MajorityGranted | Cause::OnlyServer => locale.label("raft-why-majority"),
        Cause::MajorityRefused => locale.label("raft-why-majority-refused"),
        Cause::Told => locale.label("raft-why-timeout-now"),
        Cause::Removed => locale.label("raft-why-removed"),
        Cause::HigherTerm => locale.label("raft-why-higher-term"),
        Cause::LeaderSpoke => locale.label("raft-why-leader-found"),
        Cause::QuorumLost => locale.label("raft-why-quorum-lost"),
        Cause::Edited => locale.label("raft-why-edited"),
        Cause::Restart => locale.label("raft-why-restart"),
    }
}
