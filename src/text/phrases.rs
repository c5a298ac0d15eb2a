//! [`Phrases`] formats all localised text.
//!
//! This file has the ways to get one, and the pieces that many sentences share: lists, the selectable names of nodes,
//! terms and entries, and a few sentences about elections. The other methods are in `catalogue`.

use super::changed_rules::Suffixes;
use super::fluent::{self, Argument, Language, PACKAGE_INDEX};
use super::languages::current_index;
use super::sentence::{Referent, Sentence, selectable};
use super::terminology::Terminology;
use crate::raft::{Family, ReplicaId, ReplicaSet};
use crate::sim::{Sim, TraceEvent, client_number};
use crate::{label, tr};

/// A language, the protocol whose words to use, and the rules that the user has changed, under which some messages have
/// another wording.
///
/// A language's own phrases describe the paper's Raft under its standard rules. Use [`for_run`](Self::for_run) for any
/// text about a run.
#[derive(Clone, Copy, Debug)]
pub struct Phrases {
    /// The index of the language's Fluent bundle.
    bundle_index: u8,
    family: Family,
    /// Selects the wording for the run's changed rules.
    suffixes: Suffixes,
}

/// English with frozen field keys, field values, message names and property names, for output that programs read.
pub const STABLE: Phrases = Phrases::of_bundle(PACKAGE_INDEX);

impl Language {
    pub fn phrases(&self) -> Phrases {
        Phrases::of_bundle(fluent::bundle_index(self.code))
    }
}

/// A value that can be passed to a message. Nodes and clients are named in the message's language.
pub trait IntoArgument {
    fn into_argument(self, phrases: Phrases) -> Argument;
}

impl<T: Into<Argument>> IntoArgument for T {
    fn into_argument(self, _: Phrases) -> Argument {
        self.into()
    }
}

impl IntoArgument for ReplicaId {
    fn into_argument(self, phrases: Phrases) -> Argument {
        phrases.who(self).into()
    }
}

impl IntoArgument for ReplicaSet {
    fn into_argument(self, phrases: Phrases) -> Argument {
        phrases.nodes(self).into()
    }
}

impl Phrases {
    #[expect(clippy::cast_possible_truncation, reason = "there are few languages")]
    const fn of_bundle(index: usize) -> Self {
        Self { bundle_index: index as u8, family: Family::Classic, suffixes: Suffixes::STANDARD }
    }

    /// The phrases of the current language.
    pub fn current() -> Self {
        Self::of_bundle(current_index())
    }

    /// The same language, for the protocol and the rules of a run.
    #[must_use]
    pub fn for_run(self, sim: &Sim) -> Self {
        let protocol = &sim.settings().protocol;
        Self { family: protocol.family(), suffixes: Suffixes::of(protocol), ..self }
    }

    /// Uses the words of this protocol, for text that has no simulated run, such as that about an imported log.
    #[must_use]
    pub const fn for_family(self, family: Family) -> Self {
        Self { family, ..self }
    }

    /// Adapts the wording to the circumstances of the step with this trace, such as a timeout that the user forced.
    #[must_use]
    pub fn in_step(self, trace: &[TraceEvent]) -> Self {
        Self { suffixes: self.suffixes.in_step(trace), ..self }
    }

    /// The code of the language.
    pub fn code(self) -> &'static str {
        fluent::LANGUAGES.get(self.bundle_index()).map_or("en", |language| language.code)
    }

    pub(super) const fn bundle_index(self) -> usize {
        self.bundle_index as usize
    }

    /// The vocabulary of the protocol.
    pub fn terminology(self) -> &'static Terminology {
        self.terminology_of(self.family)
    }

    /// Implements [`tr!`].
    pub fn format(self, id: &str, arguments: &[(&str, Argument)]) -> Sentence {
        fluent::format(self.bundle_index(), self.suffixes, id, arguments)
    }

    /// A message that has no arguments, and the same wording under all rules.
    pub fn label(self, id: &str) -> &'static str {
        fluent::constant(self.bundle_index(), id)
    }

    /// The name of a node or a client: `node 3` or `client 1`.
    pub fn who(self, id: ReplicaId) -> Sentence {
        client_number(id).map_or_else(|| self.node(id), |client| self.client(client))
    }

    pub(super) fn node(self, id: ReplicaId) -> Sentence {
        self.nodes(ReplicaSet::only(id))
    }

    /// Names a set of nodes, as in "nodes 1, 2 and 3".
    pub fn nodes(self, nodes: ReplicaSet) -> Sentence {
        let numbers: Vec<String> = nodes.iter().map(|id| id.to_string()).collect();
        let text = match numbers.as_slice() {
            [] => return tr!(for self, "name-no-node"),
            [number] => label!(for self, "name-node", number = number.as_str()),
            [others @ .., last] => {
                label!(for self, "name-nodes", others = self.list(others.iter().cloned()), last = last.as_str())
            }
        };
        selectable(Referent::Nodes(nodes), text)
    }

    /// `client` counts from 0.
    pub(super) fn client(self, client: u8) -> Sentence {
        selectable(Referent::Client(client), label!(for self, "name-client", number = client + 1))
    }

    pub fn term(self, term: u32) -> Sentence {
        selectable(Referent::Term(term), self.numbered(self.terminology().epoch, term.into()))
    }

    /// Names the entry at an offset. Offset 4 is `entry 5` in Raft, which counts from 1, and `record 4` in KRaft.
    pub fn entry(self, offset: u64) -> Sentence {
        let terminology = self.terminology();
        selectable(Referent::Entry(offset), self.numbered(terminology.entry, terminology.number(offset)))
    }

    /// Names a position in the log. Offset 4 is `index 5` in Raft, and `offset 4` in KRaft.
    pub(super) fn index(self, offset: u64) -> Sentence {
        let terminology = self.terminology();
        selectable(Referent::Entry(offset), self.numbered(terminology.place, terminology.number(offset)))
    }

    pub(super) fn numbered(self, noun: &str, number: u64) -> String {
        label!(for self, "name-numbered", noun, number)
    }

    /// A number of entries: `4 entries`, or `4 records` in KRaft. `pulls` identifies KRaft, whose followers fetch.
    pub(super) fn entries(self, count: impl Into<u64>) -> String {
        let count: u64 = count.into();
        if self.terminology().pulls {
            label!(for self, "name-record-count", count)
        } else {
            label!(for self, "name-entry-count", count)
        }
    }

    pub(super) fn list(self, items: impl IntoIterator<Item = impl Into<Sentence>>) -> Sentence {
        let items = items.into_iter().map(Into::<Sentence>::into);
        items.reduce(|list, next| tr!(for self, "name-list", list, next)).unwrap_or_default()
    }

    /// Joins sentences into a paragraph, and skips empty ones. It cites the first source that any of them cites.
    pub fn join(self, sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
        let sentences = sentences.into_iter().filter(|sentence| !sentence.is_empty());
        sentences.reduce(|first, second| tr!(for self, "name-sentences", first, second)).unwrap_or_default()
    }

    /// Joins two sentences of plain text.
    pub fn join_texts(self, first: &str, second: &str) -> String {
        label!(for self, "name-sentences", first, second)
    }

    /// A message whose only arguments are `$nodes` and their `$count`.
    pub fn about_nodes(self, message_id: &str, nodes: ReplicaSet) -> Sentence {
        tr!(for self, message_id, nodes = self.nodes(nodes), count = nodes.len()).capital()
    }

    /// The clause "node 3 is paused".
    pub(crate) fn pause(self, nodes: ReplicaSet) -> Sentence {
        tr!(for self, "pause-clause", nodes = self.nodes(nodes), count = nodes.len())
    }

    /// A message whose only argument is the [`$pause`](Self::pause) of some nodes. Empty if there are none.
    pub(crate) fn about_pause(self, message_id: &str, nodes: ReplicaSet) -> Sentence {
        if nodes.is_empty() {
            Sentence::default()
        } else {
            tr!(for self, message_id, pause = self.pause(nodes)).capital()
        }
    }

    pub fn split_vote(self, term: u32) -> Sentence {
        tr!(for self, "headline-split-vote", term = self.term(term))
    }

    /// Explains why a node's log is behind those of `nodes_ahead`. Each pair is a log's last term and its length.
    pub fn log_behind(
        self,
        (term, length): (u32, u64),
        nodes_ahead: ReplicaSet,
        (ahead_term, _): (u32, u64),
    ) -> Sentence {
        let message_id = if term < ahead_term { "answer-last-term-lower" } else { "answer-log-shorter" };
        let (nodes, term_word) = (self.nodes(nodes_ahead), self.terminology().epoch);
        tr!(for self, message_id, nodes = nodes, word = term_word, term = term, length = length).by("Raft §5.4.1")
    }

    /// Explains that a KRaft election lacks votes because `wiped_voters` have new disks.
    pub fn disks_replaced(self, wiped_voters: ReplicaSet, votes_needed: u8) -> Sentence {
        self.join([
            tr!(for self, "answer-needs-votes", need = votes_needed),
            self.about_nodes("answer-new-disks", wiped_voters),
        ])
        .by("KIP-853")
    }

    /// Explains that elections fail because a round trip takes longer than the timeout.
    pub fn too_slow(self, round_trip_us: u64, timeout_us: u64) -> Sentence {
        tr!(for self, "answer-too-slow", trip = round_trip_us / 1_000, timeout = timeout_us.div_ceil(1_000))
            .by("Raft §5.6")
    }
}
