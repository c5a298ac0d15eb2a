//! Sentences for explanations whose wording is in `locales/*/answers.ftl`.

use super::language::Language;
use super::sentence::{Part, Sentence, Thing};
use super::words::Words;
use crate::raft::ReplicaSet;
use crate::{label, tr};

/// A language together with the vocabulary of a protocol.
#[derive(Clone, Copy)]
pub struct Phrases<'a>(pub &'a dyn Language, pub &'a Words);

impl Phrases<'_> {
    pub fn nodes(self, set: ReplicaSet) -> Sentence {
        let numbers = set.iter().map(|id| id.to_string());
        let list = numbers.reduce(|list, next| label!(in self.0, "answer-list", list = list, next = next));
        let text = label!(in self.0, "answer-nodes", count = set.len(), list = list.unwrap_or_default());
        Part::Thing(Thing::Nodes(set), text.into()).into()
    }

    pub fn term(self, term: u32) -> Sentence {
        Part::Thing(Thing::Term(term), format!("{} {term}", self.1.epoch).into()).into()
    }

    pub fn entry(self, offset: u64) -> Sentence {
        Part::Thing(Thing::Entry(offset), format!("{} {}", self.1.entry, self.1.number(offset)).into()).into()
    }

    /// A message whose only arguments are `$nodes` and their `$count`.
    pub fn about(self, message: &str, nodes: ReplicaSet) -> Sentence {
        tr!(in self.0, message, nodes = self.nodes(nodes), count = nodes.len()).capital()
    }

    pub fn join(self, sentences: impl IntoIterator<Item = Sentence>) -> Sentence {
        let all = sentences.into_iter().filter(|sentence| !sentence.is_empty());
        all.reduce(|first, second| tr!(in self.0, "answer-join", first = first, second = second)).unwrap_or_default()
    }

    pub fn pre_vote(self, candidates: ReplicaSet, votes: u32, need: u32) -> Sentence {
        tr!(in self.0, "headline-pre-vote", nodes = self.nodes(candidates), count = candidates.len(), votes = votes, need = need).capital()
    }

    pub fn split_vote(self, term: u32) -> Sentence {
        tr!(in self.0, "headline-split-vote", term = self.term(term))
    }

    /// Compares logs as voters do: by last term, then by length.
    pub fn log_behind(self, own: (u32, u64), ahead: ReplicaSet, theirs: (u32, u64)) -> Sentence {
        let message = if own.0 < theirs.0 { "answer-last-term-lower" } else { "answer-log-shorter" };
        let (nodes, word) = (self.nodes(ahead), self.1.epoch);
        tr!(in self.0, message, nodes = nodes, word = word, term = own.0, length = own.1).by("Raft §5.4.1")
    }

    pub fn disks_replaced(self, wiped: ReplicaSet, need: u8) -> Sentence {
        self.join([tr!(in self.0, "answer-needs-votes", need = need), self.about("answer-new-disks", wiped)])
            .by("KIP-853")
    }

    pub fn too_slow(self, round_trip_us: u64, timeout_us: u64) -> Sentence {
        tr!(in self.0, "answer-too-slow", trip = round_trip_us / 1_000, timeout = timeout_us.div_ceil(1_000))
            .by("Raft §5.6")
    }
}
