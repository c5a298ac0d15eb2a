//! The localised vocabulary of KRaft, and the names of its network messages.

pub mod notes;
pub mod rules;
pub mod tasks;

use super::shared;
use crate::raft::kraft::{ChangeKind, MessageKind};
use crate::raft::{MessageSummary, Verdict};
use crate::text::terminology::{FieldNames, PeerFieldNames};
use crate::text::{Phrases, Terminology};

/// The words that shared sentences use for this protocol. [`Terminology`] describes each field.
pub fn terminology(phrases: Phrases) -> Terminology {
    Terminology {
        protocol: "KRaft",
        epoch: phrases.label("kraft-epoch"),
        entry: phrases.label("kraft-record"),
        entries: phrases.label("kraft-records"),
        // The word for a position in the log, and the position of the first entry.
        place: phrases.label("kraft-offset"),
        first: 0,
        // Followers fetch entries from the leader.
        pulls: true,
        source: "KIP-595",
        fields: FieldNames {
            role: phrases.label("field-role"),
            term: phrases.label("field-epoch"),
            leader: phrases.label("field-leader"),
            vote: phrases.label("field-voted-for"),
            log_end: phrases.label("field-end-offset"),
            commit: phrases.label("field-high-watermark"),
        },
        role_names: [
            phrases.label("role-unattached"),
            phrases.label("role-prospective"),
            phrases.label("role-candidate"),
            phrases.label("role-leader"),
            phrases.label("role-follower"),
            phrases.label("role-resigned"),
        ],
        observer: phrases.label("kraft-observer"),
        peers: PeerFieldNames {
            match_index: phrases.label("kraft-fetch-offset"),
            next_index: "",
            last_contact: phrases.label("kraft-last-fetch"),
        },
        // The categories of messages.
        traffic: [
            phrases.label("traffic-votes"),
            "BeginQuorumEpoch",
            "EndQuorumEpoch",
            phrases.label("traffic-records"),
            phrases.label("traffic-fetches-without-records"),
            phrases.label("traffic-client-requests"),
        ],
    }
}

/// The name of a message in lists, such as `Fetch e3` for a fetch in epoch 3.
pub fn message_name(phrases: Phrases, summary: &MessageSummary<MessageKind>) -> String {
    let with_epoch = |rpc: &str| format!("{rpc} e{}", summary.epoch);
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => with_epoch("PreVote"),
        (MessageKind::Vote, _) => with_epoch("Vote"),
        (MessageKind::BeginQuorumEpoch, _) => with_epoch("BeginQuorumEpoch"),
        (MessageKind::EndQuorumEpoch, _) => with_epoch("EndQuorumEpoch"),
        (MessageKind::Fetch, _) => with_epoch("Fetch"),
        (MessageKind::FetchSnapshot, _) => with_epoch("FetchSnapshot"),
        (MessageKind::VoteResponse, Verdict::Granted) => phrases.label("message-granted").into(),
        (MessageKind::VoteResponse, _) => phrases.label("message-rejected").into(),
        (MessageKind::FetchResponse, Verdict::Refused) => phrases.label("message-fetch-rejected").into(),
        (MessageKind::FetchResponse, _) if summary.entries == 0 => phrases.label("message-no-records").into(),
        (MessageKind::FetchResponse, _) => phrases.entries(summary.entries),
        (MessageKind::BeginQuorumEpochResponse | MessageKind::EndQuorumEpochResponse, Verdict::Refused) => {
            phrases.label("message-rejected").into()
        }
        (MessageKind::BeginQuorumEpochResponse | MessageKind::EndQuorumEpochResponse, _) => {
            phrases.label("message-acknowledged").into()
        }
        (MessageKind::Client, verdict) => shared::client_message(phrases, verdict).into(),
        (MessageKind::FetchSnapshotResponse, Verdict::Refused) => phrases.label("message-no-such-snapshot").into(),
        (MessageKind::FetchSnapshotResponse, _) => phrases.label("message-snapshot-chunk").into(),
        (MessageKind::ChangeVoters(ChangeKind::Add), _) => "AddVoter".into(),
        (MessageKind::ChangeVoters(ChangeKind::Remove), _) => "RemoveVoter".into(),
        (MessageKind::ChangeVoters(ChangeKind::Update), _) => "UpdateVoter".into(),
        (MessageKind::ChangeVotersResponse(_), Verdict::Refused) => phrases.label("message-not-changed").into(),
        (MessageKind::ChangeVotersResponse(_), _) => phrases.label("message-changed").into(),
        (MessageKind::ApiVersions, _) => "ApiVersions".into(),
        (MessageKind::ApiVersionsResponse, _) => phrases.label("message-versions").into(),
    }
}
