//! [`Phrases`] formats localised text about one run. It combines a language, the vocabulary of the run's protocol, and
//! the rules that the user has changed, for which some messages have another wording.
//!
//! This file has the selectable names of nodes, terms and entries, and a few shared sentences about elections.

use super::catalogue::{Locale, rejection_reason, selectable, summarise_note};
use super::changed_rules::Suffixes;
use super::fluent::{Argument, format_with_rules};
use super::language::Language;
use super::sentence::{Referent, Sentence};
use super::terminology::Terminology;
use crate::raft::{AnyNote, ReplicaSet};
use crate::sim::Sim;
use crate::{label, tr};

#[derive(Clone, Copy)]
pub struct Phrases<'a> {
    pub language: &'a dyn Language,
    pub terminology: &'a Terminology,
    /// Selects the wording for the run's changed rules.
    pub(super) suffixes: Suffixes,
}

impl<'a> Phrases<'a> {
    pub fn of(language: &'a dyn Language, sim: &Sim) -> Self {
        Self { language, terminology: language.words_of(sim), suffixes: Suffixes::of(&sim.settings().protocol) }
    }

    /// For text about the unchanged protocol, such as an imported log.
    pub const fn standard(language: &'a dyn Language, terminology: &'a Terminology) -> Self {
        Self { language, terminology, suffixes: Suffixes::STANDARD }
    }

    /// Implements `tr!(for phrases, ...)`.
    pub fn format(self, id: &str, arguments: &[(&str, Argument)]) -> Sentence {
        format_with_rules(self.language.code(), self.suffixes, id, arguments)
    }

    /// A few words on a note that is particular to its protocol, such as "Appended up to entry 3."
    pub(crate) fn summarise_note(self, note: AnyNote) -> Option<Sentence> {
        summarise_note(Locale { code: self.language.code(), suffixes: self.suffixes }, self.terminology, note)
    }

    /// The clause that says why a node rejected a request, such as "it is not the leader of term 2".
    pub(crate) fn rejection_reason(self, error: crate::raft::RequestError) -> Sentence {
        rejection_reason(Locale { code: self.language.code(), suffixes: self.suffixes }, self.terminology, error)
    }

    /// Names a set of nodes, as in "nodes 1, 2 and 3".
    pub fn nodes(self, nodes: ReplicaSet) -> Sentence {
        let mut numbers: Vec<String> = nodes.iter().map(|id| id.to_string()).collect();
        let last_number = numbers.pop();
        let other_numbers =
            numbers.into_iter().reduce(|list, next| label!(for self, "name-list", list = list, next = next));
        let text = match (other_numbers, last_number) {
            (_, None) => label!(for self, "name-no-node"),
            (None, Some(number)) => label!(for self, "name-node", number = number),
            (Some(others), Some(last)) => label!(for self, "name-nodes", others = others, last = last),
        };
        selectable(Referent::Nodes(nodes), text)
    }

    pub fn term(self, term: u32) -> Sentence {
        selectable(Referent::Term(term), format!("{} {term}", self.terminology.epoch))
    }

    /// Names the entry at an offset. Offset 4 is `entry 5` in Raft, and `record 4` in KRaft.
    pub fn entry(self, offset: u64) -> Sentence {
        let name = format!("{} {}", self.terminology.entry, self.terminology.number(offset));
        selectable(Referent::Entry(offset), name)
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

    /// Joins sentences into a paragraph, and skips empty ones.
    pub fn join(self, sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
        let non_empty_sentences = sentences.into_iter().filter(|sentence| !sentence.is_empty());
        non_empty_sentences
            .reduce(|first, second| tr!(for self, "answer-join", first = first, second = second))
            .unwrap_or_default()
    }

    /// The headline during a pre-vote, in which the leading candidate has `votes`.
    pub fn pre_vote(self, candidates: ReplicaSet, votes: u32, _votes_needed: u32) -> Sentence {
        if candidates.len() > 1 {
            return self.about_nodes("headline-pre-votes", candidates);
        }
        tr!(for self, "headline-pre-vote", node = self.nodes(candidates), votes = votes).capital()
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
        let (nodes, term_word) = (self.nodes(nodes_ahead), self.terminology.epoch);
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
