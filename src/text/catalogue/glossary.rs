//! The glossary: the localised definitions of terms such as “leader”, and the search that makes them selectable in a
//! text.

use crate::label;
use crate::order::Order;
use crate::text::{GlossaryTerm, Phrases, Referent, Sentence, Terminology, selectable};

/// The byte range of the first whole `word`. Only cased letters extend a word, because Chinese has no spaces.
fn find_word(text: &str, word: &str) -> Option<(usize, usize)> {
    let is_cased = |letter: char| letter.is_lowercase() || letter.is_uppercase();
    let mut ranges = text.match_indices(word).map(|(start, _)| (start, start + word.len()));
    ranges.find(|&(start, end)| !text[..start].ends_with(is_cased) && !text[end..].starts_with(is_cased))
}

impl Phrases {
    /// A term's name and definition. KRaft has other names for some.
    pub fn definition(self, term: GlossaryTerm) -> (&'static str, String) {
        let terminology = self.terminology();
        let Terminology { epoch: term_word, entries: entries_word, pulls: is_kraft, .. } = *terminology;
        match term {
            GlossaryTerm::Node => (self.label("glossary-node"), self.label("glossary-node-meaning").into()),
            GlossaryTerm::Leader => (self.label("glossary-leader"), self.label("glossary-leader-meaning").into()),
            GlossaryTerm::Follower => (self.label("glossary-follower"), self.label("glossary-follower-meaning").into()),
            GlossaryTerm::Candidate => {
                (self.label("glossary-candidate"), self.label("glossary-candidate-meaning").into())
            }
            GlossaryTerm::Log => (self.label("glossary-log"), self.label("glossary-log-meaning").into()),
            GlossaryTerm::Majority => (self.label("glossary-majority"), self.label("glossary-majority-meaning").into()),
            GlossaryTerm::ElectionTimeout => {
                (self.label("glossary-election-timeout"), self.label("glossary-election-timeout-meaning").into())
            }
            GlossaryTerm::Committed => (
                self.label("glossary-committed"),
                label!(for self, "glossary-committed-meaning", entries_word, term_word),
            ),
            GlossaryTerm::Vote => (self.label("glossary-vote"), label!(for self, "glossary-vote-meaning", term_word)),
            GlossaryTerm::Term => (
                if is_kraft { self.label("glossary-epoch") } else { self.label("glossary-term") },
                label!(for self, "glossary-term-meaning", term_word),
            ),
            GlossaryTerm::Entry => (
                if is_kraft { self.label("glossary-record") } else { self.label("glossary-entry") },
                label!(for self, "glossary-entry-meaning", term_word),
            ),
            GlossaryTerm::Offset => (
                if is_kraft { self.label("glossary-offset") } else { self.label("glossary-index") },
                label!(for self, "glossary-index-meaning", first = terminology.first),
            ),
            GlossaryTerm::HighWatermark => (
                if is_kraft { self.label("glossary-high-watermark") } else { self.label("glossary-commit-index") },
                self.label("glossary-commit-index-meaning").into(),
            ),
        }
    }

    /// The remaining terms of the help page, each with its definition.
    pub fn further_terms(self) -> Vec<(&'static str, &'static str)> {
        vec![
            (self.label("glossary-state-machine"), self.label("glossary-state-machine-meaning")),
            (self.label("glossary-replicate"), self.label("glossary-replicate-meaning")),
            (self.label("glossary-request-vote"), self.label("glossary-request-vote-meaning")),
            (self.label("glossary-append-entries"), self.label("glossary-append-entries-meaning")),
            (self.label("glossary-fetch"), self.label("glossary-fetch-meaning")),
            (self.label("glossary-fetch-timeout"), self.label("glossary-fetch-timeout-meaning")),
            (self.label("glossary-split-vote"), self.label("glossary-split-vote-meaning")),
            (self.label("glossary-step-down"), self.label("glossary-step-down-meaning")),
            (self.label("glossary-up-to-date"), self.label("glossary-up-to-date-meaning")),
            (self.label("glossary-consistency-check"), self.label("glossary-consistency-check-meaning")),
            (self.label("glossary-partition"), self.label("glossary-partition-meaning")),
            (self.label("glossary-persist"), self.label("glossary-persist-meaning")),
            (self.label("glossary-safety-property"), self.label("glossary-safety-property-meaning")),
            (self.label("glossary-configuration"), self.label("glossary-configuration-meaning")),
            (self.label("glossary-joint-consensus"), self.label("glossary-joint-consensus-meaning")),
            (self.label("glossary-leadership-transfer"), self.label("glossary-leadership-transfer-meaning")),
            (self.label("glossary-snapshot"), self.label("glossary-snapshot-meaning")),
            (self.label("glossary-linearizable"), self.label("glossary-linearizable-meaning")),
            ("Raft §, D §, KIP", self.label("glossary-references")),
        ]
    }

    /// Makes the first use of each term selectable, unless one of the `earlier_texts` already uses it. Each `forms-`
    /// message lists a term's word forms, separated by commas.
    pub fn link_glossary_terms(self, earlier_texts: &[&str], text: &str) -> Sentence {
        let forms_by_term = [
            (GlossaryTerm::Leader, self.label("forms-leader")),
            (GlossaryTerm::Follower, self.label("forms-follower")),
            (GlossaryTerm::Candidate, self.label("forms-candidate")),
            (GlossaryTerm::Term, self.label("forms-term")),
            (GlossaryTerm::Vote, self.label("forms-vote")),
            (GlossaryTerm::Log, self.label("forms-log")),
            (GlossaryTerm::Entry, self.label("forms-entry")),
            (GlossaryTerm::Committed, self.label("forms-committed")),
            (GlossaryTerm::Majority, self.label("forms-majority")),
            (GlossaryTerm::ElectionTimeout, self.label("forms-election-timeout")),
        ];
        let first_use = |(term, forms): (GlossaryTerm, &str)| {
            let find_any_form = |text: &str| forms.split(',').filter_map(|form| find_word(text, form.trim())).min();
            find_any_form(text)
                .filter(|_| earlier_texts.iter().all(|text| find_any_form(text).is_none()))
                .map(|range| (range, term))
        };
        let mut first_uses: Vec<_> = forms_by_term.into_iter().filter_map(first_use).collect();
        first_uses.order_by_key(|&(range, _)| range);
        let (mut sentence, mut copied_up_to) = (Sentence::default(), 0);
        for ((start, end), term) in first_uses {
            // Skip a term that overlaps the previous one.
            if start >= copied_up_to {
                sentence = sentence
                    .and(text[copied_up_to..start].to_owned().into())
                    .and(selectable(Referent::GlossaryTerm(term), text[start..end].to_owned()));
                copied_up_to = end;
            }
        }
        sentence.and(text[copied_up_to..].to_owned().into())
    }
}
