//! The localised vocabulary of the paper's Raft, and the names of its network messages in lists and in the cluster
//! view.

pub mod notes;
pub mod rules;
pub mod tasks;

use super::locale::{Locale, Localized};
use super::shared;
use crate::raft::classic::MessageKind;
use crate::raft::{MessageSummary, Verdict};
use crate::text::Terminology;

/// The words that shared sentences use for this protocol. [`Terminology`] describes each field.
pub fn terminology(locale: Locale) -> Terminology {
    Terminology {
        protocol: "Raft",
        epoch: locale.label("raft-term"),
        entry: locale.label("raft-entry"),
        entries: locale.label("raft-entries"),
        // The word for a position in the log, and the position of the first entry.
        place: locale.label("raft-index"),
        first: 1,
        // The leader pushes entries; followers do not fetch them.
        pulls: false,
        source: "Raft §5.3",
        fields: [
            locale.label("field-state"),
            "currentTerm",
            locale.label("field-leader"),
            "votedFor",
            locale.label("field-last-index"),
            "commitIndex",
        ],
        committed: ("commitIndex", locale.label("raft-commit")),
        role_names: [
            locale.label("role-unattached"),
            locale.label("role-pre-candidate"),
            locale.label("role-candidate"),
            locale.label("role-leader"),
            locale.label("role-follower"),
            locale.label("role-resigned"),
        ],
        observer: locale.label("raft-spare"),
        // What a leader tracks for each follower.
        peers: ["matchIndex", "nextIndex", locale.label("raft-last-contact"), "CheckQuorum"],
        // The categories of messages. The two empty ones, BeginQuorumEpoch and EndQuorumEpoch, exist only in KRaft.
        traffic: [
            locale.label("traffic-votes"),
            "",
            "",
            locale.label("traffic-entries-and-responses"),
            locale.label("traffic-heartbeats"),
            locale.label("traffic-client-requests"),
        ],
    }
}

/// The name of a message in lists, such as `RequestVote t3` in term 3. `Vote`, `Appended` and `Stored` are the
/// responses to RequestVote, AppendEntries and InstallSnapshot.
pub fn message_name(locale: Locale, terminology: &Terminology, summary: &MessageSummary<MessageKind>) -> String {
    let term = summary.epoch;
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => format!("PreVote t{term}"),
        (MessageKind::RequestVote, _) => format!("RequestVote t{term}"),
        (MessageKind::Vote, Verdict::Granted) => locale.label("message-granted").into(),
        (MessageKind::Vote, _) | (MessageKind::Appended, Verdict::Refused) => locale.label("message-rejected").into(),
        (MessageKind::AppendEntries, _) => {
            text!(locale, "message-append-entries", term, entries = locale.entries(terminology, summary.entries))
        }
        (MessageKind::Heartbeat, _) => text!(locale, "message-heartbeat", term),
        (MessageKind::Appended, _) if summary.entries == 0 => locale.label("message-ack").into(),
        (MessageKind::Appended, _) => locale.label("message-appended").into(),
        (MessageKind::InstallSnapshot, _) => format!("InstallSnapshot t{term}"),
        (MessageKind::Stored, _) => locale.label("message-chunk-stored").into(),
        (MessageKind::TimeoutNow, _) => format!("TimeoutNow t{term}"),
        (MessageKind::Transfer, _) => locale.label("message-transfer").into(),
        (MessageKind::ReadIndex, _) => "ReadIndex".into(),
        (MessageKind::ReadIndexAnswer, Verdict::Refused) => locale.label("message-not-leader").into(),
        (MessageKind::ReadIndexAnswer, _) => locale.label("message-read-index").into(),
        (MessageKind::Client, verdict) => shared::client_message(locale, verdict).into(),
    }
}

/// The label of a message in flight. Heartbeats and their responses have none.
pub fn flight_label(locale: Locale, summary: &MessageSummary<MessageKind>) -> &'static str {
    match (summary.kind, summary.verdict) {
        (MessageKind::PreVote, _) => "PreVote",
        (MessageKind::RequestVote, _) => "RequestVote",
        (MessageKind::Vote, Verdict::Granted) => locale.label("message-granted"),
        (MessageKind::Vote, _) | (MessageKind::Appended, Verdict::Refused) => locale.label("message-rejected"),
        (MessageKind::Appended, _) if summary.entries > 0 => locale.label("message-ack"),
        (MessageKind::InstallSnapshot, _) => "InstallSnapshot",
        (MessageKind::Stored, _) => locale.label("message-ack"),
        (MessageKind::TimeoutNow, _) => "TimeoutNow",
        (MessageKind::Transfer, _) => locale.label("message-transfer"),
        (MessageKind::ReadIndex, _) => "ReadIndex",
        (MessageKind::ReadIndexAnswer, Verdict::Refused) => locale.label("message-not-leader"),
        (MessageKind::ReadIndexAnswer, _) => locale.label("message-read-index"),
        (MessageKind::AppendEntries | MessageKind::Heartbeat | MessageKind::Appended, _) => "",
        (MessageKind::Client, verdict) => shared::client_label(locale, verdict),
    }
}
