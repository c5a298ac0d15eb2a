//! The glossary: the localised definitions of terms such as “leader”, and the search that makes them selectable in a
//! text.

use super::locale::{Locale, Localized, selectable};
use crate::text::{GlossaryTerm, Referent, Sentence, Terminology};

/// A term's name and definition. KRaft has other names for some.
pub fn define(locale: Locale, terminology: &Terminology, term: GlossaryTerm) -> (&'static str, String) {
    let Terminology { epoch: term_word, entries: entries_word, pulls: is_kraft, .. } = *terminology;
    match term {
        GlossaryTerm::Node => (locale.label("glossary-node"), locale.label("glossary-node-meaning").into()),
        GlossaryTerm::Leader => (locale.label("glossary-leader"), locale.label("glossary-leader-meaning").into()),
        GlossaryTerm::Follower => (locale.label("glossary-follower"), locale.label("glossary-follower-meaning").into()),
        GlossaryTerm::Candidate => {
            (locale.label("glossary-candidate"), locale.label("glossary-candidate-meaning").into())
        }
        GlossaryTerm::Log => (locale.label("glossary-log"), locale.label("glossary-log-meaning").into()),
        GlossaryTerm::Majority => (locale.label("glossary-majority"), locale.label("glossary-majority-meaning").into()),
        GlossaryTerm::ElectionTimeout => {
            (locale.label("glossary-election-timeout"), locale.label("glossary-election-timeout-meaning").into())
        }
        GlossaryTerm::Committed => {
            (locale.label("glossary-committed"), text!(locale, "glossary-committed-meaning", entries_word, term_word))
        }
        GlossaryTerm::Vote => (locale.label("glossary-vote"), text!(locale, "glossary-vote-meaning", term_word)),
        GlossaryTerm::Term => (
            if is_kraft { locale.label("glossary-epoch") } else { locale.label("glossary-term") },
            text!(locale, "glossary-term-meaning", term_word),
        ),
        GlossaryTerm::Entry => (
            if is_kraft { locale.label("glossary-record") } else { locale.label("glossary-entry") },
            text!(locale, "glossary-entry-meaning", term_word),
        ),
        GlossaryTerm::Offset => (
            if is_kraft { locale.label("glossary-offset") } else { locale.label("glossary-index") },
            text!(locale, "glossary-index-meaning", first = terminology.first),
        ),
        GlossaryTerm::HighWatermark => (
            if is_kraft { locale.label("glossary-high-watermark") } else { locale.label("glossary-commit-index") },
            locale.label("glossary-commit-index-meaning").into(),
        ),
    }
}

/// The remaining terms of the help page, each with its definition.
pub fn further_terms(locale: Locale) -> Vec<(&'static str, &'static str)> {
    vec![
        (locale.label("glossary-state-machine"), locale.label("glossary-state-machine-meaning")),
        (locale.label("glossary-replicate"), locale.label("glossary-replicate-meaning")),
        (locale.label("glossary-request-vote"), locale.label("glossary-request-vote-meaning")),
        (locale.label("glossary-append-entries"), locale.label("glossary-append-entries-meaning")),
        (locale.label("glossary-fetch"), locale.label("glossary-fetch-meaning")),
        (locale.label("glossary-fetch-timeout"), locale.label("glossary-fetch-timeout-meaning")),
        (locale.label("glossary-split-vote"), locale.label("glossary-split-vote-meaning")),
        (locale.label("glossary-step-down"), locale.label("glossary-step-down-meaning")),
        (locale.label("glossary-up-to-date"), locale.label("glossary-up-to-date-meaning")),
        (locale.label("glossary-consistency-check"), locale.label("glossary-consistency-check-meaning")),
        (locale.label("glossary-partition"), locale.label("glossary-partition-meaning")),
        (locale.label("glossary-persist"), locale.label("glossary-persist-meaning")),
        (locale.label("glossary-safety-property"), locale.label("glossary-safety-property-meaning")),
        (locale.label("glossary-configuration"), locale.label("glossary-configuration-meaning")),
        (locale.label("glossary-joint-consensus"), locale.label("glossary-joint-consensus-meaning")),
        (locale.label("glossary-leadership-transfer"), locale.label("glossary-leadership-transfer-meaning")),
        (locale.label("glossary-snapshot"), locale.label("glossary-snapshot-meaning")),
        (locale.label("glossary-linearizable"), locale.label("glossary-linearizable-meaning")),
        ("Raft §, D §, KIP", locale.label("glossary-references")),
    ]
}

/// Makes the first use of each term selectable, unless one of the `earlier_texts` already uses it. Each `forms-`
/// message lists a term's word forms, separated by commas.
pub fn link_terms(locale: Locale, earlier_texts: &[&str], text: &str) -> Sentence {
    let forms_by_term = [
        (GlossaryTerm::Leader, locale.label("forms-leader")),
        (GlossaryTerm::Follower, locale.label("forms-follower")),
        (GlossaryTerm::Candidate, locale.label("forms-candidate")),
        (GlossaryTerm::Term, locale.label("forms-term")),
        (GlossaryTerm::Vote, locale.label("forms-vote")),
        (GlossaryTerm::Log, locale.label("forms-log")),
        (GlossaryTerm::Entry, locale.label("forms-entry")),
        (GlossaryTerm::Committed, locale.label("forms-committed")),
        (GlossaryTerm::Majority, locale.label("forms-majority")),
        (GlossaryTerm::ElectionTimeout, locale.label("forms-election-timeout")),
    ];
    let first_use = |(term, forms): (GlossaryTerm, &str)| {
        let find_any_form = |text: &str| forms.split(',').filter_map(|form| find_word(text, form.trim())).min();
        find_any_form(text)
            .filter(|_| earlier_texts.iter().all(|text| find_any_form(text).is_none()))
            .map(|range| (range, term))
    };
    let mut first_uses: Vec<_> = forms_by_term.into_iter().filter_map(first_use).collect();
    first_uses.sort_by_key(|&(range, _)| range);
    let (mut sentence, mut copied_up_to) = (Sentence::default(), 0);
    for ((start, end), term) in first_uses {
        // Skip a term that overlaps the previous one. `Referent::Art` links to a glossary entry.
        if start >= copied_up_to {
            sentence = sentence
                .and(text[copied_up_to..start].to_owned().into())
                .and(selectable(Referent::Art(term), text[start..end].to_owned()));
            copied_up_to = end;
        }
    }
    sentence.and(text[copied_up_to..].to_owned().into())
}

/// The byte range of the first whole `word`. Only cased letters extend a word, because Chinese has no spaces.
fn find_word(text: &str, word: &str) -> Option<(usize, usize)> {
    let is_cased = |letter: char| letter.is_lowercase() || letter.is_uppercase();
    let mut ranges = text.match_indices(word).map(|(start, _)| (start, start + word.len()));
    ranges.find(|&(start, end)| !text[..start].ends_with(is_cased) && !text[end..].starts_with(is_cased))
}
