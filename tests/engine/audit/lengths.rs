//! A headline is one short sentence, and so is its reason. `--nocapture` prints the lengths.

use super::{runs, staging};
use crate::seeds::seeds;
use raftwerk::internal::report::headline;
use raftwerk::session::Session;

const USUAL_WORDS_MAX: usize = 11;

/// A write such as "x = 1" counts as one word.
fn word_count(text: &str) -> usize {
    text.replace(" = ", "=").replace(" + ", "+").split(' ').count()
}

#[test]
fn a_headline_is_one_sentence_and_usually_has_fewer_than_twelve_words() {
    let mut headlines: Vec<String> = Vec::new();
    let scenes = [runs::random, staging::pressed_at_random, staging::rest_of_the_paper];
    for run in seeds(50).flat_map(|seed| scenes.map(|scene| scene(seed))) {
        let end = run.position;
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        while session.position() < end && session.step() {
            let statement = headline(&session);
            let [text, reason] = [statement.text, statement.reason].map(|sentence| sentence.plain(&[]));
            assert!(!text.contains(". ") && !reason.contains(". ") && text != reason, "{text} {reason}");
            headlines.push(text);
        }
    }
    headlines.dedup();
    headlines.sort_by_key(|text| word_count(text));
    let short_count = headlines.iter().filter(|text| word_count(text) <= USUAL_WORDS_MAX).count();
    let (median, longest) = (word_count(&headlines[headlines.len() / 2]), headlines.last().expect("a headline"));
    println!(
        "{short_count} of {} are short; the median is {median} words; the longest is “{longest}”",
        headlines.len()
    );
    assert!(100 * short_count >= 95 * headlines.len(), "{short_count} of {}", headlines.len());
}
