//! The localised names and values of the fields that the inspector shows for a node, a link or a message.

use super::labels::short_names;
use crate::raft::{Payload, Value};
use crate::sim::ReplyStatus;
use crate::text::keys::key_name;
use crate::text::{Phrases, Sentence};
use crate::{label, tr};

/// A field that the simulation adds to those of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// Whether a node is paused.
    Paused,
    /// The rate of a node's clock.
    Clock,
    /// Whether a link is up.
    State,
    /// The number of messages in flight on a link.
    InFlight,
    /// A link's minimum latency.
    ShortestLatency,
    /// A link's maximum latency.
    LongestLatency,
    /// A link's loss rate.
    Lost,
    /// A link's duplication rate.
    Doubled,
    /// A link's reordering rate.
    Reordered,
    /// The number of the request in a client's message.
    Request,
    /// The attempt number of a client's message.
    Attempt,
    /// The write that a client's message requests.
    Sets,
    /// The result in a response to a client.
    Says,
    /// The delivery status of a message.
    Fate,
    /// The name by which commands refer to a message.
    Name,
}

impl Phrases {
    pub fn field(self, field: Field) -> &'static str {
        match field {
            Field::Paused => self.label("field-paused"),
            Field::Clock => self.label("field-clock-rate"),
            Field::State => self.label("field-state"),
            Field::InFlight => self.label("field-in-flight"),
            Field::ShortestLatency => self.label("field-min-latency"),
            Field::LongestLatency => self.label("field-max-latency"),
            Field::Lost => self.label("field-loss"),
            Field::Doubled => self.label("field-duplication"),
            Field::Reordered => self.label("field-reordering"),
            Field::Request => self.label("field-request"),
            Field::Attempt => self.label("field-attempt"),
            Field::Sets => self.label("field-command"),
            Field::Says => self.label("field-result"),
            Field::Fate => self.label("field-outcome"),
            Field::Name => self.label("field-name"),
        }
    }

    /// Translates the name that the engine gives a field. Identifiers such as `nextIndex` stay as they are.
    pub fn protocol_field(self, name: &'static str) -> &'static str {
        match name {
            "applied to" => self.label("field-applied-up-to"),
            "catching up" => self.label("field-catching-up"),
            "correlation id" => self.label("field-correlation-id"),
            "directory id" => self.label("field-directory-id"),
            "elected by" => self.label("field-elected-by"),
            "epoch start offset" => self.label("field-epoch-start-offset"),
            "flushed to" => self.label("field-flushed-up-to"),
            "granted by" => self.label("field-granted-by"),
            "refused by" => self.label("field-rejected-by"),
            "hands over to" => self.label("field-transfer-target"),
            "has fetched from leader" => self.label("field-has-fetched-from-leader"),
            "heard since CheckQuorum looked" => self.label("field-active-since-last-check-quorum"),
            "hint: index" => self.label("field-hint-index"),
            "hint: term" => self.label("field-hint-term"),
            "leads" => self.label("field-is-leader"),
            "learners" => self.label("field-learners"),
            "lingering records" => self.label("field-lingering-records"),
            "log after" => self.label("field-log-starts-after"),
            "log start offset" => self.label("field-log-start-offset"),
            "matches up to" => self.label("field-matches-up-to"),
            "membership" => self.label("field-membership"),
            "newest snapshot" => self.label("field-latest-snapshot"),
            "not acknowledged by" => self.label("field-not-acknowledged-by"),
            "of offset" => self.label("field-request-offset"),
            "of prevLogIndex" => self.label("field-request-prev-log-index"),
            "old voters" => self.label("field-old-voters"),
            "preferred successors" => self.label("field-preferred-successors"),
            "sessions" => self.label("field-sessions"),
            "snapshot up to" => self.label("field-snapshot-up-to"),
            "state machine" => self.label("field-state-machine"),
            "voters" => self.label("field-voters"),
            "voters by its log" => self.label("field-voters-in-log"),
            "was told" => self.label("field-last-notified-leader"),
            _ => name,
        }
    }

    /// The text for the value of a field.
    pub fn value(self, value: Value) -> Sentence {
        match value {
            Value::Number(number) => number.into(),
            Value::Signed(number) => number.to_string().into(),
            Value::Node(None) | Value::Records(None) => tr!(for self, "value-none"),
            Value::Node(Some(id)) => self.node(id),
            Value::Nodes(nodes) => short_names(self, nodes.iter()),
            Value::Ranked(nodes) => short_names(self, nodes.into_iter()),
            Value::Bool(true) => tr!(for self, "value-yes"),
            Value::Bool(false) => tr!(for self, "value-no"),
            Value::Word(word) => word.into(),
            // The state machine's contents: `x = 1, y = 7`.
            Value::Map(map) => {
                let pairs = self.list(map.iter().map(|(key, value)| self.write(*key, *value)));
                if pairs.is_empty() { tr!(for self, "value-empty") } else { pairs }
            }
            // The last leader change of which the state machine was notified.
            Value::Told(None) => tr!(for self, "value-not-notified"),
            Value::Told(Some((epoch, leader))) => self.notified_leader(epoch, leader),
            Value::EpochEnd(end) => {
                let epoch = self.term(end.epoch);
                tr!(for self, "value-epoch-end", epoch, offset = end.end_offset)
            }
            // Each entry as position@term and its content: `4@2 x = 1; 5@2 y = 7`.
            Value::Records(Some(records)) => {
                let entries = (records.base()..).zip(records.entries());
                let entries = entries.map(|(offset, entry)| {
                    let place = format!("{}@{} ", self.terminology().number(offset), entry.epoch);
                    Sentence::from(place).and(self.payload(entry.payload))
                });
                entries.reduce(|joined_text, next| joined_text.and("; ".into()).and(next)).unwrap_or_default()
            }
        }
    }

    /// Abbreviates an entry for a cell of the log table: `LC` is a leader change, `V` a set of voters, and `kv1` the
    /// upgrade to `kraft.version` 1.
    pub fn short_payload(self, payload: Payload) -> String {
        match payload {
            Payload::LeaderChange { .. } => "LC".to_owned(),
            Payload::NoOp => "nop".to_owned(),
            Payload::Upgraded => "kv1".to_owned(),
            Payload::Voters { .. } | Payload::Members { .. } => "V".to_owned(),
            Payload::Set { key, value } => self.write(key, value).replace(' ', ""),
            Payload::Register => self.label("label-new-session").into(),
            Payload::Read { key } => format!("{}?", key_name(key)),
            Payload::Add { key, by, .. } => format!("{}+{by}", key_name(key)),
        }
    }

    /// The text for an offset, which may be unknown.
    pub fn offset(self, offset: Option<u64>) -> String {
        offset.map_or_else(|| self.label("value-unknown").into(), |offset| offset.to_string())
    }

    /// How long ago a node was last heard from.
    pub fn last_contact(self, ago_ms: Option<u64>) -> String {
        ago_ms.map_or_else(|| self.label("label-never").into(), |ms| label!(for self, "label-ago", ms))
    }

    /// The text that explains that a node is paused.
    pub fn paused_text(self) -> &'static str {
        self.label("value-paused")
    }

    /// Describes the rate of a clock.
    pub fn clock(self, rate_ppm: u32) -> String {
        label!(for self, "value-clock-rate", rate = self.percent(rate_ppm))
    }

    /// Describes the state of a link. `is_blocked` means that this one link has been disconnected, which takes
    /// precedence over a partition.
    pub fn link_state(self, is_blocked: bool, is_partitioned: bool) -> &'static str {
        match (is_blocked, is_partitioned) {
            (true, _) => self.label("link-state-blocked"),
            (false, true) => self.label("link-state-partitioned"),
            (false, false) => self.label("link-state-connected"),
        }
    }

    /// Reports that a message was lost.
    pub fn lost_text(self) -> &'static str {
        self.label("link-state-lost-in-transit")
    }

    /// Describes a node's response to a client.
    pub fn reply(self, status: ReplyStatus) -> Sentence {
        match status {
            ReplyStatus::Committed { offset } => {
                tr!(for self, "result-committed", offset = self.index(offset))
            }
            ReplyStatus::Declined { leader: Some(leader) } => tr!(for self, "result-redirect", leader),
            ReplyStatus::Declined { leader: None } => tr!(for self, "result-no-leader"),
            ReplyStatus::Full => tr!(for self, "result-full"),
            ReplyStatus::OutcomeUnknown => tr!(for self, "result-unknown"),
            ReplyStatus::Answered { value: Some(value), .. } => tr!(for self, "result-value", value),
            ReplyStatus::Answered { value: None, .. } => tr!(for self, "result-no-value"),
            ReplyStatus::Transferring { to } => tr!(for self, "result-transferring", to),
            ReplyStatus::Expired => tr!(for self, "result-expired"),
        }
    }
}
