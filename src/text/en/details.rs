//! English: the fields of a node, a link and a message, and their values.

use super::{English, epoch, mark, node, place};
use crate::raft::{Payload, ReplicaId, Value};
use crate::says;
use crate::sim::Says;
use crate::text::keys::key_name;
use crate::text::{Details, Field, Labels, PageTexts, Sentence, Words};

/// The short names of nodes, with commas between them.
pub(super) fn marks(ids: impl Iterator<Item = ReplicaId>) -> Sentence {
    ids.map(mark).reduce(|before, next| says!("{}, {}", before, next)).unwrap_or_else(|| "nobody".into())
}

impl Details for English {
    fn field(&self, field: Field) -> &'static str {
        match field {
            Field::Paused => "paused",
            Field::Clock => "clock",
            Field::State => "state",
            Field::InFlight => "in flight",
            Field::ShortestLatency => "shortest latency",
            Field::LongestLatency => "longest latency",
            Field::Lost => "lost",
            Field::Doubled => "delivered twice",
            Field::Reordered => "may overtake",
            Field::Request => "request",
            Field::Attempt => "attempt",
            Field::Sets => "sets",
            Field::Says => "says",
            Field::Fate => "fate",
            Field::Name => "name",
        }
    }

    fn value(&self, words: &Words, value: Value) -> Sentence {
        match value {
            Value::Number(number) => number.into(),
            Value::Signed(number) => number.to_string().into(),
            Value::Node(None) => "none".into(),
            Value::Node(Some(id)) => node(id),
            Value::Nodes(nodes) => marks(nodes.iter()),
            Value::Ranked(nodes) => marks(nodes.into_iter()),
            Value::Yes(is_so) => (if is_so { "yes" } else { "no" }).into(),
            Value::Word(word) => word.into(),
            Value::Map(map) => {
                let pairs = map.iter().map(|(key, value)| -> Sentence { self.write(*key, *value).into() });
                pairs.reduce(|before, next| says!("{}, {}", before, next)).unwrap_or_else(|| "empty".into())
            }
            Value::Told(None) => "nothing".into(),
            Value::Told(Some((epoch, leader))) => self.told(words, epoch, leader),
            Value::EpochEnd(known) => says!("{}, ends at {}", epoch(words, known.epoch), known.end_offset),
            Value::Records(None) => "none".into(),
            Value::Records(Some(records)) => {
                let lines = (records.base()..).zip(records.entries());
                let lines = lines.map(|(offset, entry)| {
                    says!("{}@{} {}", words.number(offset), entry.epoch, self.payload(entry.payload))
                });
                lines.reduce(|before, next| says!("{}; {}", before, next)).unwrap_or_default()
            }
        }
    }

    fn short_payload(&self, payload: Payload) -> String {
        match payload {
            Payload::LeaderChange { .. } => "LC".to_owned(),
            Payload::NoOp => "nop".to_owned(),
            Payload::Upgraded => "kv1".to_owned(),
            Payload::Voters { .. } => "V".to_owned(),
            Payload::Set { key, value } => self.write(key, value).replace(' ', ""),
            Payload::Members { .. } => "V".to_owned(),
            Payload::Register => "new".to_owned(),
            Payload::Read { key } => format!("{}?", key_name(key)),
            Payload::Add { key, by, .. } => format!("{}+{by}", key_name(key)),
        }
    }

    fn offset(&self, offset: Option<u64>) -> String {
        offset.map_or_else(|| "unknown".to_owned(), |offset| offset.to_string())
    }

    fn heard(&self, ago_ms: Option<u64>) -> String {
        ago_ms.map_or_else(|| "never".to_owned(), |ago_ms| format!("{ago_ms} ms ago"))
    }

    fn is_paused(&self) -> &'static str {
        "it does nothing, and messages wait"
    }

    fn clock(&self, rate_ppm: u32) -> String {
        format!("goes at {} %", self.percent(rate_ppm))
    }

    fn link_state(&self, is_cut: bool, is_blocked: bool) -> &'static str {
        match (is_cut, is_blocked) {
            (true, _) => "cut: what is sent is lost",
            (false, true) => "parted: what is sent is lost",
            (false, false) => "works",
        }
    }

    fn lost(&self) -> &'static str {
        "lost on its way"
    }

    fn reply(&self, words: &Words, says: Says) -> Sentence {
        match says {
            Says::Committed { offset } => says!("committed at {}", place(words, offset)),
            Says::Declined { leader: Some(leader) } => says!("does not lead; {} does", node(leader)),
            Says::Declined { leader: None } => says!("does not lead and knows nobody who does"),
            Says::Full => says!("has no room for it"),
            Says::NoLonger => says!("leads no more; what becomes of it is open"),
            Says::Answered { value: Some(value), .. } => says!("done; the value is {}", value),
            Says::Answered { value: None, .. } => says!("done; there is no value"),
            Says::HandsOver { to } => says!("hands over to {}; ask there", node(to)),
            Says::Expired => says!("the session has ended"),
        }
    }
}
