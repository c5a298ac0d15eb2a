//! Sentences that consist of plain text and selectable subjects.
//!
//! A sentence can name a subject in the run: a node, an entry, a term or a message. Each subject is a separate part, so
//! that the page can show its name, make it a button, and highlight it in the cluster view. [`Sentence::plain`]
//! converts a sentence to plain text.

use crate::label;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::FlightName;
use std::borrow::Cow;

/// A glossary term, which the page defines when it is selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GlossaryTerm {
    Node,
    Leader,
    Follower,
    Candidate,
    /// Raft's term, which KRaft calls an epoch.
    Term,
    Vote,
    Log,
    Entry,
    Committed,
    Majority,
    ElectionTimeout,
    /// The position of a record in a KRaft log.
    Offset,
    /// The offset up to which a KRaft log is committed.
    HighWatermark,
}

/// A subject that a sentence can name and the user can select.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Referent {
    /// One node or several.
    Nodes(ReplicaSet),
    /// A client of the cluster, counted from 0.
    Client(u8),
    /// An entry, by its offset.
    Entry(u64),
    /// A term or an epoch.
    Term(u32),
    /// A message in flight.
    Message(FlightName),
    GlossaryTerm(GlossaryTerm),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Text(Cow<'static, str>),
    /// A subject, and the text to show if it has no custom name.
    Subject(Referent, Cow<'static, str>),
}

/// One or two sentences, with a reference to their source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// The text and the subjects, in order.
    pub parts: Vec<Part>,
    /// The section of the paper or the KIP that the sentence refers to; empty if there is none.
    pub reference: &'static str,
}

impl Sentence {
    /// Sets the reference: a section of the paper or a KIP.
    #[must_use]
    pub fn by(self, reference: &'static str) -> Self {
        Self { reference, ..self }
    }

    /// Appends another sentence, without a separator. The first non-empty reference is kept.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        if self.reference.is_empty() {
            self.reference = other.reference;
        }
        for part in other.parts {
            match (self.parts.last_mut(), part) {
                (_, Part::Text(text)) if text.is_empty() => {}
                (Some(Part::Text(previous_text)), Part::Text(text)) => previous_text.to_mut().push_str(&text),
                (_, part) => self.parts.push(part),
            }
        }
        self
    }

    /// Capitalises the first letter, as [`capital`] does.
    #[must_use]
    pub fn capital(mut self) -> Self {
        if let Some(Part::Text(text) | Part::Subject(_, text)) = self.parts.first_mut() {
            *text = capital(text).into();
        }
        self
    }

    /// Lowers the first letter, unless the first word is a name.
    fn lowercase(mut self) -> Self {
        if let Some(Part::Text(text) | Part::Subject(_, text)) = self.parts.first_mut() {
            *text = lowercase_first_word(text).into();
        }
        self
    }

    /// The text before the first full stop, and the text after it. `None` if there is only one sentence.
    fn split_at_full_stop(&self) -> Option<(Self, Self)> {
        let full_stop = label!("cause-full-stop");
        let (index, (before, after)) = self.parts.iter().enumerate().find_map(|(index, part)| match part {
            Part::Text(text) => Some((index, text.split_once(&full_stop)?)),
            Part::Subject(..) => None,
        })?;
        let with_parts = |parts: &[Part]| Self { parts: parts.to_vec(), reference: self.reference };
        let first = with_parts(&self.parts[..index]).and(before.to_owned().into());
        let rest = Self::from(after.to_owned()).and(with_parts(&self.parts[index + 1..]));
        (!rest.is_empty()).then_some((first, rest))
    }

    /// Leaves out whatever follows the first full stop.
    pub(crate) fn first_sentence(&self) -> Self {
        let Some((first, _)) = self.split_at_full_stop() else { return self.clone() };
        first.and(label!("cause-full-stop").trim_end().to_owned().into())
    }

    /// Shortens the text to one clause: "It refuses. The term is old. More detail." becomes "it refuses; the term is
    /// old." A description of an event gives the decision and its reason in the first two sentences.
    ///
    /// Any of several hundred messages, and any paragraph of them, can be needed as a clause. A second wording of each
    /// would have to be downloaded and kept in step with the first.
    pub(crate) fn to_clause(&self) -> Self {
        let Some((first, rest)) = self.split_at_full_stop() else { return self.clone().lowercase() };
        first.lowercase().and(label!("cause-semicolon").into()).and(rest.first_sentence().lowercase())
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    /// Returns the sentence as plain text. `names` has each node's custom name by id, or an empty string if it has
    /// none.
    #[must_use]
    pub fn plain(&self, names: &[String]) -> String {
        self.parts.iter().map(|part| part.shown(names)).collect()
    }
}

/// Text that selects `referent` when it is clicked.
pub(super) fn selectable(referent: Referent, text: String) -> Sentence {
    Part::Subject(referent, text.into()).into()
}

/// Capitalises the first letter.
#[must_use]
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// Lowers the first letter, unless the first word is a name such as AppendEntries or Raft.
fn lowercase_first_word(text: &str) -> String {
    let first_word = text.split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
    let is_name =
        first_word.chars().skip(1).any(char::is_uppercase) || matches!(first_word, "Raft" | "Kafka" | "Fetch");
    if is_name { text.to_owned() } else { first_word.to_lowercase() + &text[first_word.len()..] }
}

impl Part {
    /// The text of this part. Nodes appear under their custom names if all of them have one. Anything else appears in
    /// the language's wording.
    #[must_use]
    pub fn shown(&self, names: &[String]) -> Cow<'_, str> {
        match self {
            Self::Subject(Referent::Nodes(ids), text) => {
                let name = |id: ReplicaId| names.get(id.index()).filter(|name| !name.is_empty()).map(String::as_str);
                let custom_names: Option<Vec<&str>> = ids.iter().map(name).collect();
                custom_names
                    .filter(|custom_names| !custom_names.is_empty())
                    .map_or(Cow::Borrowed(text), |custom_names| custom_names.join(", ").into())
            }
            Self::Text(text) | Self::Subject(_, text) => Cow::Borrowed(text),
        }
    }
}

impl From<Part> for Sentence {
    fn from(part: Part) -> Self {
        Self { parts: vec![part], reference: "" }
    }
}

impl From<&'static str> for Sentence {
    fn from(text: &'static str) -> Self {
        if text.is_empty() { Self::default() } else { Part::Text(text.into()).into() }
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        if text.is_empty() { Self::default() } else { Part::Text(text.into()).into() }
    }
}

macro_rules! from_numbers {
    ($($number:ty),*) => {
        $(impl From<$number> for Sentence {
            fn from(number: $number) -> Self {
                number.to_string().into()
            }
        })*
    };
}
from_numbers!(u8, u16, u32, u64, usize);

#[cfg(test)]
mod tests {
    use super::*;

    fn node(id: u8) -> Part {
        Part::Subject(Referent::Nodes(ReplicaSet::only(ReplicaId(id))), format!("node {}", id + 1).into())
    }

    fn text(words: &'static str) -> Sentence {
        words.into()
    }

    #[test]
    fn text_that_follows_other_text_joins_its_part() {
        let sentence = Sentence::from(node(0)).capital().and(text(" votes")).and(text(" for ")).and(node(2).into());
        assert_eq!(sentence.plain(&[]), "Node 1 votes for node 3");
        assert_eq!(sentence.parts.len(), 3, "{sentence:?}");
    }

    #[test]
    fn custom_names_replace_only_node_subjects() {
        let names = ["S1", "", "node 1"].map(str::to_owned);
        let two_nodes = Part::Subject(Referent::Nodes(ReplicaSet(0b101)), "nodes 1 and 3".into());
        let parts = [node(0).into(), text(", "), node(1).into(), text(", "), two_nodes.into(), text(" and “node 1”")];
        let sentence = parts.into_iter().reduce(Sentence::and).unwrap();
        assert_eq!(sentence.plain(&names), "S1, node 2, S1, node 1 and “node 1”");
    }

    #[test]
    fn arguments_stay_text_and_nodes_stay_nodes() {
        let rpc = "{ $to }\u{e001}\u{e100}log:x\u{e100}";
        let sentence = crate::tr!("rpc-from-to", rpc, from = Sentence::from(node(0)), to = u64::MAX);
        assert_eq!(sentence.plain(&["S1".to_owned()]), format!("{rpc}, from S1 to 18446744073709551615"));
    }

    #[test]
    fn capitalisation_is_not_limited_to_ascii() {
        assert_eq!(["élan", "узел", "节点", ""].map(capital), ["Élan", "Узел", "节点", ""]);
    }

    #[test]
    fn a_clause_has_the_first_two_sentences_and_keeps_its_subjects() {
        let subject = Sentence::from(node(0));
        let refusal =
            text("It refuses. ").and(subject.clone().capital()).and(text(" is behind. More detail.")).by("§5.4");
        assert_eq!(refusal.to_clause(), text("it refuses; ").and(subject).and(text(" is behind.")).by("§5.4"));
        assert_eq!(refusal.first_sentence(), text("It refuses.").by("§5.4"));
        assert_eq!(text("AppendEntries fails.").to_clause(), text("AppendEntries fails."));

        crate::text::select_language("zh");
        assert_eq!(text("甲。乙。丙。").to_clause(), text("甲；乙。"));
        assert_eq!(text("甲。").to_clause(), text("甲。"));
    }

    #[test]
    fn joined_sentences_keep_the_first_reference() {
        assert_eq!(text("a").and(text(" b").by("§1")).and(text(" c").by("§2")).reference, "§1");
    }
}
