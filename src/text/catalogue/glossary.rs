//! Defines technical terms and finds them in a text.

use super::locale::{Locale, Localized, selectable};
use crate::text::{Art, Sentence, Thing, Words};

pub fn define(locale: Locale, words: &Words, term: Art) -> (&'static str, String) {
    match term {
        Art::Node => (locale.label("glossary-node"), locale.label("glossary-node-meaning").into()),
        Art::Leader => (locale.label("glossary-leader"), locale.label("glossary-leader-meaning").into()),
        Art::Follower => (locale.label("glossary-follower"), locale.label("glossary-follower-meaning").into()),
        Art::Candidate => (locale.label("glossary-candidate"), locale.label("glossary-candidate-meaning").into()),
        Art::Log => (locale.label("glossary-log"), locale.label("glossary-log-meaning").into()),
        Art::Majority => (locale.label("glossary-majority"), locale.label("glossary-majority-meaning").into()),
        Art::Patience => {
            (locale.label("glossary-election-timeout"), locale.label("glossary-election-timeout-meaning").into())
        }
        Art::Committed => (
            locale.label("glossary-committed"),
            text!(locale, "glossary-committed-meaning", entries_word = words.entries, term_word = words.epoch),
        ),
        Art::Vote => (locale.label("glossary-vote"), text!(locale, "glossary-vote-meaning", term_word = words.epoch)),
        Art::Term => (
            if words.pulls { locale.label("glossary-epoch") } else { locale.label("glossary-term") },
            text!(locale, "glossary-term-meaning", term_word = words.epoch),
        ),
        Art::Entry => (
            if words.pulls { locale.label("glossary-record") } else { locale.label("glossary-entry") },
            text!(locale, "glossary-entry-meaning", term_word = words.epoch),
        ),
        Art::Offset => (
            if words.pulls { locale.label("glossary-offset") } else { locale.label("glossary-index") },
            text!(locale, "glossary-index-meaning", first = words.first),
        ),
        Art::HighWatermark => (
            if words.pulls { locale.label("glossary-high-watermark") } else { locale.label("glossary-commit-index") },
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

/// Makes the first use of each term selectable, unless one of the texts in `before` already uses it.
pub fn link_terms(locale: Locale, before: &[&str], text: &str) -> Sentence {
    let terms = [
        (Art::Leader, locale.label("forms-leader")),
        (Art::Follower, locale.label("forms-follower")),
        (Art::Candidate, locale.label("forms-candidate")),
        (Art::Term, locale.label("forms-term")),
        (Art::Vote, locale.label("forms-vote")),
        (Art::Log, locale.label("forms-log")),
        (Art::Entry, locale.label("forms-entry")),
        (Art::Committed, locale.label("forms-committed")),
        (Art::Majority, locale.label("forms-majority")),
        (Art::Patience, locale.label("forms-election-timeout")),
    ];
    let first_use = |(term, forms): (Art, &str)| {
        let find = |text: &str| forms.split(',').filter_map(|form| find_word(text, form.trim())).min();
        find(text).filter(|_| before.iter().all(|text| find(text).is_none())).map(|range| (range, term))
    };
    let mut found: Vec<_> = terms.into_iter().filter_map(first_use).collect();
    found.sort_by_key(|&(range, _)| range);
    let (mut sentence, mut rest) = (Sentence::default(), 0);
    for ((start, end), term) in found {
        if start >= rest {
            sentence = sentence
                .and(text[rest..start].to_owned().into())
                .and(selectable(Thing::Art(term), text[start..end].to_owned()));
            rest = end;
        }
    }
    sentence.and(text[rest..].to_owned().into())
}

/// The byte range of the first whole `word`. Only cased letters extend a word, because Chinese has no spaces.
fn find_word(text: &str, word: &str) -> Option<(usize, usize)> {
    let is_cased = |letter: char| letter.is_lowercase() || letter.is_uppercase();
    let mut ranges = text.match_indices(word).map(|(start, _)| (start, start + word.len()));
    ranges.find(|&(start, end)| !text[..start].ends_with(is_cased) && !text[end..].starts_with(is_cased))
}
