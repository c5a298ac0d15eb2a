//! The localised vocabulary of KRaft, and the names of its network messages in lists and in the cluster view.

pub mod notes;
pub mod rules;
pub mod tasks;

use super::locale::{Locale, Localized};
use super::shared;
use crate::raft::kraft::{ChangeKind, MessageKind};
use crate::raft::{MessageSummary, Verdict};
use crate::text::Terminology;

/// The words that shared sentences use for this protocol. [`Terminology`] describes each field.
pub fn terminology(locale: Locale) -> Terminology {
    Terminology {
        protocol: "KRaft",
        epoch: locale.label("kraft-epoch"),
        entry: locale.label("kraft-record"),
        entries: locale.label("kraft-records"),
        // The word for a position in the log, and the position of the first entry.
        place: locale.label("kraft-offset"),
        first: 0,
        // Followers fetch entries from the leader.
        pulls: true,
        source: "KIP-595",
        fields: [
            locale.label("field-role"),
            locale.label("field-epoch"),
            locale.label("field-leader"),
            locale.label("field-voted-for"),
            locale.label("field-end-offset"),
            locale.label("field-high-watermark"),
        ],
        committed: (locale.label("field-high-watermark"), "HW"),
        role_names: [
            locale.label("role-unattached"),
            locale.label("role-prospective"),
            locale.label("role-candidate"),
            locale.label("role-leader"),
            locale.label("role-follower"),
            locale.label("role-resigned"),
        ],
        observer: locale.label("kraft-observer"),
        // What a leader tracks for each follower. KRaft has no next index, so that name is empty.
        peers: [locale.label("kraft-fetch-offset"), "", locale.label("kraft-last-fetch"), "check-quorum"],
        // The categories of messages.
        traffic: [
            locale.label("traffic-votes"),
            "BeginQuorumEpoch",
            "EndQuorumEpoch",
            locale.label("traffic-records"),
            locale.label("traffic-fetches-without-records"),
            locale.label("traffic-client-requests"),
        ],
    }
}

/// The name of a message in lists, such as `Fetch e3` for a fetch in epoch 3.
pub fn message_name(locale: Locale, terminology: &Terminology, summary: &MessageSummary<MessageKind>) -> String {
    match (summary.kind, summary.verdict) {
        (
            MessageKind::PreVote
            | MessageKind::Vote
            | MessageKind::BeginQuorumEpoch
            | MessageKind::EndQuorumEpoch
            | MessageKind::Fetch
            | MessageKind::FetchSnapshot,
            _,
        ) => format!("{} e{}", flight_label(locale, summary), summary.epoch),
        (MessageKind::FetchAnswer, Verdict::Refused) => locale.label("message-fetch-rejected").into(),
        (MessageKind::FetchAnswer, _) if summary.entries == 0 => locale.label("message-no-records").into(),
        (MessageKind::FetchAnswer, _) => locale.entries(terminology, summary.entries),
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, Verdict::Refused) => {
            locale.label("message-rejected").into()
        }
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer, _) => {
            locale.label("message-acknowledged").into()
        }
        (MessageKind::Client, verdict) => shared::client_message(locale, verdict).into(),
        _ => flight_label(locale, summary).into(),
    }
}

/// The label of a message in flight.
pub fn flight_label(locale: Locale, summary: &MessageSummary<MessageKind>) -> &'static str {
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => "PreVote",
        (MessageKind::Vote, _) => "Vote",
        (MessageKind::VoteAnswer, Verdict::Granted) => locale.label("message-granted"),
        (MessageKind::VoteAnswer, _) | (MessageKind::FetchAnswer, Verdict::Refused) => locale.label("message-rejected"),
        (MessageKind::BeginQuorumEpoch, _) => "BeginQuorumEpoch",
        (MessageKind::EndQuorumEpoch, _) => "EndQuorumEpoch",
        (MessageKind::BeginQuorumEpochAnswer | MessageKind::EndQuorumEpochAnswer | MessageKind::FetchAnswer, _) => "",
        (MessageKind::Fetch, _) => "Fetch",
        (MessageKind::FetchSnapshot, _) => "FetchSnapshot",
        (MessageKind::FetchSnapshotAnswer, Verdict::Refused) => locale.label("message-no-such-snapshot"),
        (MessageKind::FetchSnapshotAnswer, _) => locale.label("message-snapshot-chunk"),
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "AddVoter",
        (MessageKind::ChangeVoters(ChangeKind::Remove), _) => "RemoveVoter",
        (MessageKind::ChangeVoters(ChangeKind::Update), _) => "UpdateVoter",
        (MessageKind::ChangeVotersAnswer(_), Verdict::Refused) => locale.label("message-not-changed"),
        (MessageKind::ChangeVotersAnswer(_), _) => locale.label("message-changed"),
        (MessageKind::ApiVersions, _) => "ApiVersions",
        (MessageKind::ApiVersionsAnswer, _) => locale.label("message-versions"),
        (MessageKind::Client, verdict) => shared::client_label(locale, verdict),
    }
}
