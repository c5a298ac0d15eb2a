//! Localised answers to the user's questions, such as “why is this entry not committed?”, and the texts of the safety
//! properties.
//!
//! [`Sentence::by`] cites a source: the Raft paper, the dissertation (`D §`), or Kafka's KIPs and issues if the
//! protocol is KRaft ([`Terminology::pulls`]).

use crate::explain::{Question, QuestionAnswer};
use crate::raft::ReplicaSet;
use crate::sim::{Property, Violation};
use crate::text::{Phrases, Sentence, Terminology};
use crate::{label, tr};

impl Phrases {
    /// Puts the answer that `explain` has computed into words. Throughout, `need` is the size of a quorum.
    pub fn because(self, question: Question, answer: &QuestionAnswer) -> Sentence {
        let terminology = self.terminology();
        let offset = match question {
            Question::WhyNotCommitted { offset } => offset,
            // The answers to these questions name no entry.
            Question::WhyNotElected { .. } | Question::WhyNobodyElected | Question::WhyRefused { .. } => 0,
        };
        let cite = |kraft_citation, raft_citation| if terminology.pulls { kraft_citation } else { raft_citation };
        let replication_citation = cite("KIP-595 · Raft §5.3", "Raft §5.3");
        let Terminology { epoch: term_word, entry: entry_word, .. } = *terminology;
        let entry_name = || self.entry(offset);
        let index_name = |offset| self.index(offset);
        match *answer {
            QuestionAnswer::IsCommitted { holders } => {
                tr!(for self, "because-is-committed", entry = entry_name(), holders).by(terminology.source)
            }
            QuestionAnswer::NoSuchEntry => tr!(for self, "because-no-such-entry", entry = entry_name()),
            QuestionAnswer::NoLeader { holders } => {
                tr!(for self, "because-no-leader", entry = entry_name(), holders).by(terminology.source)
            }
            QuestionAnswer::NotInTheLeadersLog { leader } => {
                tr!(for self, "because-not-in-the-leaders-log", leader, entry = entry_name())
                    .by(replication_citation)
            }
            QuestionAnswer::WasCommitted { leader, epoch_start: start } => tr!(
                for self,
                "because-was-committed",
                entry = entry_name(),
                leader,
                entry_word,
                term_word,
                start = index_name(start)
            )
            .by(cite("KAFKA-12619 · Raft §5.4.2", "Raft §5.4.2")),
            QuestionAnswer::OfAnOlderEpoch { leader, epoch_start: start } => tr!(
                for self,
                "because-older-term",
                entry = entry_name(),
                term_word,
                leader,
                entry_word,
                start = index_name(start)
            )
            .by(cite("KAFKA-12619 · Raft §5.4.2", "Raft §5.4.2 · figure 8")),
            QuestionAnswer::TooFewHaveIt { told: holders, need } if terminology.pulls => {
                tr!(for self, "because-too-few-fetched", entry = entry_name(), need, holders)
                    .by(replication_citation)
            }
            QuestionAnswer::TooFewHaveIt { told: holders, need } => {
                tr!(for self, "because-too-few-matched", entry = entry_name(), need, holders)
                    .by(replication_citation)
            }
            QuestionAnswer::Leads => tr!(for self, "because-leads"),
            QuestionAnswer::IsPaused => tr!(for self, "because-is-paused"),
            QuestionAnswer::IsDown => tr!(for self, "because-is-down"),
            // Groups the voters by whether they could win an election, and by what prevents it.
            QuestionAnswer::Standings { leading, free: electable, stopped, apart: cut_off, behind, refused, need } => {
                let outlook = match (electable.is_empty(), leading.is_empty()) {
                    (true, true) => tr!(for self, "because-no-winner", need),
                    (true, false) => tr!(for self, "because-no-other-winner", need),
                    (false, _) => tr!(for self, "because-possible-winners", nodes = electable, need),
                };
                let sentences = [
                    (!leading.is_empty())
                        .then(|| tr!(for self, "because-leaders", nodes = leading, count = leading.len())),
                    Some(outlook),
                    (!cut_off.is_empty()).then(|| tr!(for self, "because-unreachable", nodes = cut_off)),
                    (!behind.is_empty()).then(|| tr!(for self, "because-behind", nodes = behind)),
                    (!refused.is_empty()).then(|| tr!(for self, "because-rejected", nodes = refused)),
                    (!stopped.is_empty())
                        .then(|| tr!(for self, "because-stopped", nodes = stopped, count = stopped.len())),
                ];
                self.join(sentences.into_iter().flatten().map(Sentence::capital)).by("Raft §5.2 · §5.4.1")
            }
            QuestionAnswer::IsObserver => tr!(for self, "because-is-observer").by(cite("KIP-595", "D §4.2.2")),
            // `reach` has the voters that the node can reach. In this case, that is at most the node itself.
            QuestionAnswer::TooFewInReach { reach, need }
                if matches!(question, Question::WhyNotElected { replica } if reach.iter().all(|id| id == replica)) =>
            {
                tr!(for self, "because-reaches-no-voter", need).by("Raft §5.2")
            }
            QuestionAnswer::TooFewInReach { reach, need } => {
                tr!(for self, "because-too-few-in-reach", need, reach).by("Raft §5.2")
            }
            // The voters `ahead` have a more up-to-date log, and only the `rest` would grant their votes.
            QuestionAnswer::LogBehind { ahead, rest, need } => {
                tr!(for self, "because-log-behind", need, ahead, count = ahead.len(), rest).by("Raft §5.4.1")
            }
            QuestionAnswer::OthersFollow { refusing, leader } => {
                let voters = refusing.without(ReplicaSet::only(leader));
                let sentences = [
                    refusing.contains(leader).then(|| tr!(for self, "because-leader-rejects", leader)),
                    (!voters.is_empty()).then(|| tr!(for self, "because-others-follow", voters, leader)),
                ];
                let citation = cite("KIP-996 · KAFKA-17641", "D §9.6");
                self.join(sentences.into_iter().flatten().map(Sentence::capital)).by(citation)
            }
            QuestionAnswer::VotesAreGone { gone: voters, need } => {
                tr!(for self, "because-votes-cast", need, voters, term_word).by("Raft §5.2")
            }
            QuestionAnswer::Refused { by, note } => self.note(by, &note),
            QuestionAnswer::DisksReplaced { wiped, need } => self.disks_replaced(wiped, need),
            QuestionAnswer::LeaseActive { refusing } => {
                self.about_nodes("answer-lease-active", refusing).by("D §4.2.3")
            }
            QuestionAnswer::TooSlow { round_trip_us, timeout_us } => self.too_slow(round_trip_us, timeout_us),
            QuestionAnswer::Unknown => tr!(for self, "answer-unknown"),
            QuestionAnswer::NotRefused => tr!(for self, "because-not-rejected"),
            // The step in question is so old that its trace has been discarded.
            QuestionAnswer::Forgotten => tr!(for self, "because-forgotten"),
            QuestionAnswer::Nothing => tr!(for self, "because-can-win"),
        }
        .capital()
    }

    /// The name of a property and its meaning in one sentence.
    pub fn property(self, property: Property) -> (&'static str, String) {
        let terminology = self.terminology();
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
        let commit_word = terminology.fields.commit;
        let Terminology { epoch: term_word, entry: entry_word, entries: entries_word, place: index_word, .. } =
            *terminology;
        let meaning = match property {
            Property::ElectionSafety => label!(for self, "guarantee-election-safety", term_word),
            Property::LeaderAppendOnly => {
                label!(for self, "guarantee-leader-append-only", entries_word)
            }
            Property::LogMatching => {
                label!(for self, "guarantee-log-matching", term_word, index_word)
            }
            Property::LeaderCompleteness => {
                label!(for self, "guarantee-leader-completeness", entry_word, term_word)
            }
            Property::StateMachineSafety => {
                label!(for self, "guarantee-state-machine-safety", entries_word, index_word)
            }
            Property::MonotonicEpoch => label!(for self, "guarantee-monotonic-epoch", term_word),
            Property::MonotonicCommit => label!(for self, "guarantee-monotonic-commit", commit_word),
            Property::HighWatermarkOnMajority => {
                label!(for self, "guarantee-high-watermark-on-majority", commit_word)
            }
            Property::LeaderHighWatermark => {
                label!(for self, "guarantee-leader-high-watermark", commit_word)
            }
            Property::LinearizableReads => self.label("guarantee-linearizable-reads").into(),
            Property::ExactlyOnce => self.label("guarantee-exactly-once").into(),
        };
        (name, meaning)
    }

    /// Reports which safety property was violated: at which event, by which nodes, and at which entry.
    pub fn violation(self, violation: &Violation) -> Sentence {
        let (property, meaning) = self.property(violation.property);
        let nodes = [violation.replica].into_iter().chain(violation.other).map(|id| self.node(id));
        // The offset of the entry to name. The first three properties are not about a single entry. A high watermark is
        // an exclusive end, so the entry at fault is the one before it.
        let offset = match violation.property {
            Property::MonotonicEpoch | Property::MonotonicCommit | Property::LeaderHighWatermark => None,
            Property::HighWatermarkOnMajority => violation.offset.and_then(|end| end.checked_sub(1)),
            _ => violation.offset,
        };
        let entry = offset.map(|offset| self.entry(offset));
        let details = self.list(nodes.chain([self.term(violation.epoch)]).chain(entry));
        tr!(for self, "guarantee-violated", property, event = violation.step, details, meaning)
    }
}
