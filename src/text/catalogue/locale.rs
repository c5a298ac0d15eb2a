//! [`Locale`] selects the wording of messages. It also builds the pieces that many sentences share: lists, and the
//! selectable names of nodes, clients, terms and entries.

use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::client_number;
use crate::text::changed_rules::Suffixes;
use crate::text::fluent::{self, Argument};
use crate::text::{Part, Referent, Sentence, Terminology};
use std::fmt::Debug;

/// A language, identified by its folder in `locales/`, and the protocol rules of the run that it describes. Some
/// messages have another wording if the user has changed a rule.
#[derive(Clone, Copy, Debug)]
pub struct Locale {
    pub code: &'static str,
    /// Selects those other wordings, whose message ids end in a suffix such as `--quorum`.
    pub suffixes: Suffixes,
}

/// A type that has a locale, and therefore implements [`Language`](crate::text::Language).
pub trait Localized: Sync + Debug {
    fn locale(&self) -> Locale;

    /// A message without arguments.
    fn label(&self, id: &str) -> &'static str {
        fluent::constant(self.locale().code, id)
    }
}

impl Localized for Locale {
    fn locale(&self) -> Locale {
        *self
    }
}

/// A value that can be passed to a message. Nodes and clients are named in the message's language.
pub trait IntoArgument {
    fn into_argument(self, locale: Locale) -> Argument;
}

impl<T: Into<Argument>> IntoArgument for T {
    fn into_argument(self, _: Locale) -> Argument {
        self.into()
    }
}

impl IntoArgument for ReplicaId {
    fn into_argument(self, locale: Locale) -> Argument {
        locale.participant(self).into()
    }
}

impl IntoArgument for ReplicaSet {
    fn into_argument(self, locale: Locale) -> Argument {
        locale.nodes(self).into()
    }
}

/// Text that selects `referent` when it is clicked.
pub fn selectable(referent: Referent, text: String) -> Sentence {
    Part::Thing(referent, text.into()).into()
}

impl Locale {
    /// The locale for a run under the unchanged rules.
    pub const fn standard(code: &'static str) -> Self {
        Self { code, suffixes: Suffixes::STANDARD }
    }

    pub fn argument(self, value: impl IntoArgument) -> Argument {
        value.into_argument(self)
    }

    pub fn node(self, id: ReplicaId) -> Sentence {
        self.nodes(ReplicaSet::only(id))
    }

    /// `node 3` or `client 1`.
    pub fn participant(self, id: ReplicaId) -> Sentence {
        client_number(id).map_or_else(|| self.node(id), |client| self.client(client))
    }

    pub fn nodes(self, set: ReplicaSet) -> Sentence {
        let numbers: Vec<String> = set.iter().map(|id| id.to_string()).collect();
        let text = match numbers.as_slice() {
            [] => return say!(self, "name-no-node"),
            [number] => text!(self, "name-node", number = number.as_str()),
            [others @ .., last] => {
                text!(self, "name-nodes", others = self.list(others.iter().cloned()), last = last.as_str())
            }
        };
        selectable(Referent::Nodes(set), text)
    }

    /// `client` counts from 0.
    pub fn client(self, client: u8) -> Sentence {
        selectable(Referent::Client(client), text!(self, "name-client", number = client + 1))
    }

    pub fn term(self, terminology: &Terminology, number: u32) -> Sentence {
        selectable(Referent::Term(number), self.numbered(terminology.epoch, number.into()))
    }

    /// Names the entry at an offset. Offset 4 is `entry 5` in Raft, which counts from 1, and `record 4` in KRaft.
    pub fn entry(self, terminology: &Terminology, offset: u64) -> Sentence {
        selectable(Referent::Entry(offset), self.numbered(terminology.entry, terminology.number(offset)))
    }

    /// Names a position in the log. Offset 4 is `index 5` in Raft, and `offset 4` in KRaft.
    pub fn index(self, terminology: &Terminology, offset: u64) -> Sentence {
        selectable(Referent::Entry(offset), self.numbered(terminology.place, terminology.number(offset)))
    }

    pub fn numbered(self, noun: &str, number: u64) -> String {
        text!(self, "name-numbered", noun, number)
    }

    /// A number of entries: `4 entries`, or `4 records` in KRaft. `pulls` identifies KRaft, whose followers fetch.
    pub fn entries(self, terminology: &Terminology, count: impl Into<u64>) -> String {
        let count: u64 = count.into();
        if terminology.pulls { text!(self, "name-record-count", count) } else { text!(self, "name-entry-count", count) }
    }

    pub fn list(self, items: impl IntoIterator<Item = impl Into<Sentence>>) -> Sentence {
        items
            .into_iter()
            .map(Into::<Sentence>::into)
            .reduce(|list, next| say!(self, "name-list", list, next))
            .unwrap_or_default()
    }

    /// Joins sentences. The result cites the first source that any of them cites.
    pub fn paragraph(self, sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
        let sentences = sentences.into_iter().filter(|sentence| !sentence.is_empty());
        sentences.reduce(|first, second| say!(self, "name-sentences", first, second)).unwrap_or_default()
    }
}
