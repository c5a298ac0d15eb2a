//! Localised answers to the user's questions, such as “why is this entry not committed?”, and the texts of the safety
//! properties and the glossary.
//!
//! [`Sentence::by`] cites a source: the Raft paper, the dissertation (`D §`), or Kafka's KIPs and issues if the
//! protocol is KRaft ([`Terminology::pulls`]).

use super::glossary;
use super::locale::Localized;
use crate::explain::{Question, QuestionAnswer};
use crate::raft::ReplicaSet;
use crate::sim::{Property, Violation};
use crate::text::{Answers, Events, GlossaryTerm, Phrases, Sentence, Terminology};

impl<L: Localized> Answers for L {
    /// Puts the answer that `explain` has computed into words. Throughout, `need` is the size of a quorum.
    fn because(&self, terminology: &Terminology, question: Question, answer: &QuestionAnswer) -> Sentence {
        let offset = match question {
            Question::WhyNotCommitted { offset } => offset,
            // The answers to these questions name no entry.
            Question::WhyNotElected { .. } | Question::WhyNobodyElected | Question::WhyRefused { .. } => 0,
        };
        let cite = |kraft_citation, raft_citation| if terminology.pulls { kraft_citation } else { raft_citation };
        let replication_citation = cite("KIP-595 · Raft §5.3", "Raft §5.3");
        let phrases = Phrases { language: self, terminology, suffixes: self.locale().suffixes };
        let Terminology { epoch: term_word, entry: entry_word, .. } = *terminology;
        let entry_name = || self.locale().entry(terminology, offset);
        let index_name = |offset| self.locale().index(terminology, offset);
        match *answer {
            QuestionAnswer::IsCommitted { holders } => {
                say!(self, "because-is-committed", entry = entry_name(), holders).by(terminology.source)
            }
            QuestionAnswer::NoSuchEntry => say!(self, "because-no-such-entry", entry = entry_name()),
            QuestionAnswer::NoLeader { holders } => {
                say!(self, "because-no-leader", entry = entry_name(), holders).by(terminology.source)
            }
            QuestionAnswer::NotInTheLeadersLog { leader } => {
                say!(self, "because-not-in-the-leaders-log", leader, entry = entry_name())
                    .by(replication_citation)
            }
            QuestionAnswer::WasCommitted { leader, epoch_start: start } => say!(
                self,
                "because-was-committed",
                entry = entry_name(),
                leader,
                entry_word,
                term_word,
                start = index_name(start)
            )
            .by(cite("KAFKA-12619 · Raft §5.4.2", "Raft §5.4.2")),
            QuestionAnswer::OfAnOlderEpoch { leader, epoch_start: start } => say!(
                self,
                "because-older-term",
                entry = entry_name(),
                term_word,
                leader,
                entry_word,
                start = index_name(start)
            )
            .by(cite("KAFKA-12619 · Raft §5.4.2", "Raft §5.4.2 · figure 8")),
            QuestionAnswer::TooFewHaveIt { told: holders, need } if terminology.pulls => {
                say!(self, "because-too-few-fetched", entry = entry_name(), need, holders)
                    .by(replication_citation)
            }
            QuestionAnswer::TooFewHaveIt { told: holders, need } => {
                say!(self, "because-too-few-matched", entry = entry_name(), need, holders)
                    .by(replication_citation)
            }
            QuestionAnswer::Leads => say!(self, "because-leads"),
            QuestionAnswer::IsPaused => say!(self, "because-is-paused"),
            QuestionAnswer::IsDown => say!(self, "because-is-down"),
            // Groups the voters by whether they could win an election, and by what prevents it.
            QuestionAnswer::Standings { leading, free: electable, stopped, apart: cut_off, behind, refused, need } => {
                let outlook = match (electable.is_empty(), leading.is_empty()) {
                    (true, true) => say!(self, "because-no-winner", need),
                    (true, false) => say!(self, "because-no-other-winner", need),
                    (false, _) => say!(self, "because-possible-winners", nodes = electable, need),
                };
                let sentences = [
                    (!leading.is_empty())
                        .then(|| say!(self, "because-leaders", nodes = leading, count = leading.len())),
                    Some(outlook),
                    (!cut_off.is_empty()).then(|| say!(self, "because-unreachable", nodes = cut_off)),
                    (!behind.is_empty()).then(|| say!(self, "because-behind", nodes = behind)),
                    (!refused.is_empty()).then(|| say!(self, "because-rejected", nodes = refused)),
                    (!stopped.is_empty())
                        .then(|| say!(self, "because-stopped", nodes = stopped, count = stopped.len())),
                ];
                self.locale().paragraph(sentences.into_iter().flatten().map(Sentence::capital)).by("Raft §5.2 · §5.4.1")
            }
            QuestionAnswer::IsObserver => say!(self, "because-is-observer").by(cite("KIP-595", "D §4.2.2")),
            // `reach` has the voters that the node can reach. In this case, that is at most the node itself.
            QuestionAnswer::TooFewInReach { reach, need }
                if matches!(question, Question::WhyNotElected { replica } if reach.iter().all(|id| id == replica)) =>
            {
                say!(self, "because-reaches-no-voter", need).by("Raft §5.2")
            }
            QuestionAnswer::TooFewInReach { reach, need } => {
                say!(self, "because-too-few-in-reach", need, reach).by("Raft §5.2")
            }
            // The voters `ahead` have a more up-to-date log, and only the `rest` would grant their votes.
            QuestionAnswer::LogBehind { ahead, rest, need } => {
                say!(self, "because-log-behind", need, ahead, count = ahead.len(), rest).by("Raft §5.4.1")
            }
            QuestionAnswer::OthersFollow { refusing, leader } => {
                let voters = refusing.without(ReplicaSet::only(leader));
                let sentences = [
                    refusing.contains(leader).then(|| say!(self, "because-leader-rejects", leader)),
                    (!voters.is_empty()).then(|| say!(self, "because-others-follow", voters, leader)),
                ];
                let citation = cite("KIP-996 · KAFKA-17641", "D §9.6");
                self.locale().paragraph(sentences.into_iter().flatten().map(Sentence::capital)).by(citation)
            }
            QuestionAnswer::VotesAreGone { gone: voters, need } => {
                say!(self, "because-votes-cast", need, voters, term_word).by("Raft §5.2")
            }
            QuestionAnswer::Refused { by, note } => self.note(by, &note),
            QuestionAnswer::DisksReplaced { wiped, need } => phrases.disks_replaced(wiped, need),
            QuestionAnswer::LeaseActive { refusing } => {
                phrases.about_nodes("answer-lease-active", refusing).by("D §4.2.3")
            }
            QuestionAnswer::TooSlow { round_trip_us, timeout_us } => phrases.too_slow(round_trip_us, timeout_us),
            QuestionAnswer::Unknown => say!(self, "answer-unknown"),
            QuestionAnswer::NotRefused => say!(self, "because-not-rejected"),
            // The step in question is so old that its trace has been discarded.
            QuestionAnswer::Forgotten => say!(self, "because-forgotten"),
            QuestionAnswer::Nothing => say!(self, "because-can-win"),
        }
        .capital()
    }

    fn property(&self, terminology: &Terminology, property: Property) -> (&'static str, String) {
        let name = match property {
            Property::ElectionSafety => self.label("property-election-safety"),
            Property::LeaderAppendOnly => self.label("property-leader-append-only"),
            Property::LogMatching => self.label("property-log-matching"),
            Property::LeaderCompleteness => self.label("property-leader-completeness"),
            Property::StateMachineSafety => self.label("property-state-machine-safety"),
            Property::MonotonicEpoch => self.label("property-monotonic-epoch"),
            Property::MonotonicCommit => self.label("property-monotonic-commit"),
            Property::HighWatermarkOnMajority => self.label("property-high-watermark-on-majority"),
            Property::LeaderHighWatermark => self.label("property-leader-high-watermark"),
            Property::LinearizableReads => self.label("property-linearizable-reads"),
            Property::ExactlyOnce => self.label("property-exactly-once"),
        };
        let (commit_word, _) = terminology.committed;
        let Terminology { epoch: term_word, entry: entry_word, entries: entries_word, place: index_word, .. } =
            *terminology;
        let meaning = match property {
            Property::ElectionSafety => text!(self, "guarantee-election-safety", term_word),
            Property::LeaderAppendOnly => {
                text!(self, "guarantee-leader-append-only", entries_word)
            }
            Property::LogMatching => {
                text!(self, "guarantee-log-matching", term_word, index_word)
            }
            Property::LeaderCompleteness => {
                text!(self, "guarantee-leader-completeness", entry_word, term_word)
            }
            Property::StateMachineSafety => {
                text!(self, "guarantee-state-machine-safety", entries_word, index_word)
            }
            Property::MonotonicEpoch => text!(self, "guarantee-monotonic-epoch", term_word),
            Property::MonotonicCommit => text!(self, "guarantee-monotonic-commit", commit_word),
            Property::HighWatermarkOnMajority => {
                text!(self, "guarantee-high-watermark-on-majority", commit_word)
            }
            Property::LeaderHighWatermark => {
                text!(self, "guarantee-leader-high-watermark", commit_word)
            }
            Property::LinearizableReads => self.label("guarantee-linearizable-reads").into(),
            Property::ExactlyOnce => self.label("guarantee-exactly-once").into(),
        };
        (name, meaning)
    }

    /// A term of art from the glossary, and its definition.
    fn art(&self, terminology: &Terminology, term: GlossaryTerm) -> (&'static str, String) {
        glossary::define(self.locale(), terminology, term)
    }

    /// Links the glossary terms in `text`, except those that `earlier_texts` already use.
    fn with_arts(&self, _: &Terminology, earlier_texts: &[&str], text: &str) -> Sentence {
        glossary::link_terms(self.locale(), earlier_texts, text)
    }

    fn violation(&self, terminology: &Terminology, violation: &Violation) -> Sentence {
        let locale = self.locale();
        let (property, meaning) = self.property(terminology, violation.property);
        let nodes = [violation.replica].into_iter().chain(violation.other).map(|id| locale.node(id));
        // The offset of the entry to name. The first three properties are not about a single entry. A high watermark is
        // an exclusive end, so the entry at fault is the one before it.
        let offset = match violation.property {
            Property::MonotonicEpoch | Property::MonotonicCommit | Property::LeaderHighWatermark => None,
            Property::HighWatermarkOnMajority => violation.offset.and_then(|end| end.checked_sub(1)),
            _ => violation.offset,
        };
        let entry = offset.map(|offset| locale.entry(terminology, offset));
        let details = locale.list(nodes.chain([locale.term(terminology, violation.epoch)]).chain(entry));
        say!(self, "guarantee-violated", property, event = violation.step, details, meaning)
    }
}
