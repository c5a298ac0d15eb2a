//! The localised names and values of the fields that the inspector shows for a node, a link or a message. [`Details`]
//! describes each method.

use super::labels::short_names;
use super::locale::Localized;
use crate::raft::{Payload, Value};
use crate::says;
use crate::sim::ReplyStatus;
use crate::text::keys::key_name;
use crate::text::{Details, Field, Labels, PageTexts, Sentence, Terminology};

impl<L: Localized> Details for L {
    fn field(&self, field: Field) -> &'static str {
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
    fn protocol_field(&self, name: &'static str) -> &'static str {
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

    fn value(&self, terminology: &Terminology, value: Value) -> Sentence {
        match value {
            Value::Number(number) => number.into(),
            Value::Signed(number) => number.to_string().into(),
            Value::Node(None) | Value::Records(None) => say!(self, "value-none"),
            Value::Node(Some(id)) => self.locale().node(id),
            Value::Nodes(nodes) => short_names(self.locale(), nodes.iter()),
            Value::Ranked(nodes) => short_names(self.locale(), nodes.into_iter()),
            Value::Yes(true) => say!(self, "value-yes"),
            Value::Yes(false) => say!(self, "value-no"),
            Value::Word(word) => word.into(),
            // The state machine's contents: `x = 1, y = 7`.
            Value::Map(map) => {
                let pairs = self.locale().list(map.iter().map(|(key, value)| self.write(*key, *value)));
                if pairs.is_empty() { say!(self, "value-empty") } else { pairs }
            }
            // The last leader change of which the state machine was notified.
            Value::Told(None) => say!(self, "value-not-notified"),
            Value::Told(Some((epoch, leader))) => self.told(terminology, epoch, leader),
            Value::EpochEnd(end) => {
                let epoch = self.locale().term(terminology, end.epoch);
                say!(self, "value-epoch-end", epoch, offset = end.end_offset)
            }
            // Each entry as position@term and its content: `4@2 x = 1; 5@2 y = 7`.
            Value::Records(Some(records)) => {
                let entries = (records.base()..).zip(records.entries());
                let entries = entries.map(|(offset, entry)| {
                    says!("{}@{} {}", terminology.number(offset), entry.epoch, self.payload(entry.payload))
                });
                entries.reduce(|joined_text, next| says!("{}; {}", joined_text, next)).unwrap_or_default()
            }
        }
    }

    /// Abbreviates an entry for a cell of the log table: `LC` is a leader change, `V` a set of voters, and `kv1` the
    /// upgrade to `kraft.version` 1.
    fn short_payload(&self, payload: Payload) -> String {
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

    fn offset(&self, offset: Option<u64>) -> String {
        offset.map_or_else(|| self.label("value-unknown").into(), |offset| offset.to_string())
    }

    /// How long ago a node was last heard from.
    fn heard(&self, ago_ms: Option<u64>) -> String {
        ago_ms.map_or_else(|| self.label("label-never").into(), |ms| text!(self, "label-ago", ms))
    }

    /// The text that explains that a node is paused.
    fn is_paused(&self) -> &'static str {
        self.label("value-paused")
    }

    fn clock(&self, rate_ppm: u32) -> String {
        text!(self, "value-clock-rate", rate = self.percent(rate_ppm))
    }

    fn link_state(&self, is_blocked: bool, is_partitioned: bool) -> &'static str {
        match (is_blocked, is_partitioned) {
            (true, _) => self.label("link-state-blocked"),
            (false, true) => self.label("link-state-partitioned"),
            (false, false) => self.label("link-state-connected"),
        }
    }

    fn lost(&self) -> &'static str {
        self.label("link-state-lost-in-transit")
    }

    /// Describes a node's response to a client.
    fn reply(&self, terminology: &Terminology, status: ReplyStatus) -> Sentence {
        match status {
            ReplyStatus::Committed { offset } => {
                say!(self, "result-committed", offset = self.locale().index(terminology, offset))
            }
            ReplyStatus::Declined { leader: Some(leader) } => say!(self, "result-redirect", leader),
            ReplyStatus::Declined { leader: None } => say!(self, "result-no-leader"),
            ReplyStatus::Full => say!(self, "result-full"),
            ReplyStatus::OUTCOME_UNKNOWN => say!(self, "result-unknown"),
            ReplyStatus::Answered { value: Some(value), .. } => say!(self, "result-value", value),
            ReplyStatus::Answered { value: None, .. } => say!(self, "result-no-value"),
            ReplyStatus::HandsOver { to } => say!(self, "result-transferring", to),
            ReplyStatus::Expired => say!(self, "result-expired"),
        }
    }
}
