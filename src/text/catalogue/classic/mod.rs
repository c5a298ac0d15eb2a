//! The localised vocabulary of the paper's Raft, and the names of its network messages.

pub mod notes;
pub mod rules;
pub mod tasks;

use super::shared;
use crate::label;
use crate::raft::classic::MessageKind;
use crate::raft::{MessageSummary, Verdict};
use crate::text::terminology::{FieldNames, PeerFieldNames};
use crate::text::{Phrases, Terminology};

/// The words that shared sentences use for this protocol. [`Terminology`] describes each field.
pub fn terminology(phrases: Phrases) -> Terminology {
    Terminology {
        protocol: "Raft",
        epoch: phrases.label("raft-term"),
        entry: phrases.label("raft-entry"),
        entries: phrases.label("raft-entries"),
        // The word for a position in the log, and the position of the first entry.
        place: phrases.label("raft-index"),
        first: 1,
        // The leader pushes entries; followers do not fetch them.
        pulls: false,
        source: "Raft §5.3",
        fields: FieldNames {
            role: phrases.label("field-state"),
            term: "currentTerm",
            leader: phrases.label("field-leader"),
            vote: "votedFor",
            log_end: phrases.label("field-last-index"),
            commit: "commitIndex",
        },
        role_names: [
            phrases.label("role-unattached"),
            phrases.label("role-pre-candidate"),
            phrases.label("role-candidate"),
            phrases.label("role-leader"),
            phrases.label("role-follower"),
            phrases.label("role-resigned"),
        ],
        observer: phrases.label("raft-spare"),
        peers: PeerFieldNames {
            match_index: "matchIndex",
            next_index: "nextIndex",
            last_contact: phrases.label("raft-last-contact"),
        },
        // The categories of messages. The two empty ones, BeginQuorumEpoch and EndQuorumEpoch, exist only in KRaft.
        traffic: [
            phrases.label("traffic-votes"),
            "",
            "",
            phrases.label("traffic-entries-and-responses"),
            phrases.label("traffic-heartbeats"),
            phrases.label("traffic-client-requests"),
        ],
    }
}

/// The name of a message in lists, such as `RequestVote t3` in term 3. `Vote`, `Appended` and `Stored` are the
/// responses to RequestVote, AppendEntries and InstallSnapshot.
pub fn message_name(phrases: Phrases, summary: &MessageSummary<MessageKind>) -> String {
    let term = summary.epoch;
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => format!("PreVote t{term}"),
        (MessageKind::RequestVote, _) => format!("RequestVote t{term}"),
        (MessageKind::RequestVoteResponse, Verdict::Granted) => phrases.label("message-granted").into(),
        (MessageKind::RequestVoteResponse, _) | (MessageKind::AppendEntriesResponse, Verdict::Refused) => {
            phrases.label("message-rejected").into()
        }
        (MessageKind::AppendEntries, _) => {
            label!(for phrases, "message-append-entries", term, entries = phrases.entries(summary.entries))
        }
        (MessageKind::Heartbeat, _) => label!(for phrases, "message-heartbeat", term),
        (MessageKind::AppendEntriesResponse, _) if summary.entries == 0 => phrases.label("message-ack").into(),
        (MessageKind::AppendEntriesResponse, _) => phrases.label("message-appended").into(),
        (MessageKind::InstallSnapshot, _) => format!("InstallSnapshot t{term}"),
        (MessageKind::InstallSnapshotResponse, _) => phrases.label("message-chunk-stored").into(),
        (MessageKind::TimeoutNow, _) => format!("TimeoutNow t{term}"),
        (MessageKind::Transfer, _) => phrases.label("message-transfer").into(),
        (MessageKind::ReadIndex, _) => "ReadIndex".into(),
        (MessageKind::ReadIndexResponse, Verdict::Refused) => phrases.label("message-not-leader").into(),
        (MessageKind::ReadIndexResponse, _) => phrases.label("message-read-index").into(),
        (MessageKind::Client, verdict) => shared::client_message(phrases, verdict).into(),
    }
}
