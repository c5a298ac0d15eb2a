//! Every lesson has a fair challenge, and every wrong answer has an explanation, in every language.

use raftwerk::lesson::challenge::Outcome;
use raftwerk::lesson::unit::{self, Unit};
use raftwerk::lesson::{Course, LessonStart, StudentResponse};
use raftwerk::text::TONGUES;
use raftwerk_course::files;

pub fn units(code: &str) -> Vec<Unit> {
    let mut all = unit::all(&files::read("lessons/all.json"), &files::read(format!("lessons/{code}.json"))).unwrap();
    all.retain(|unit| !unit.lesson.chapters.is_empty());
    all
}

/// Whether a lesson has its own text in a language. A new one may still have only its English text.
pub fn is_written_in(code: &str, lesson: &str) -> bool {
    files::exists(format!("crates/course/src/lessons/{}/{code}.toml", lesson.replace('-', "_")))
}

#[test]
fn with_every_seed_the_solution_succeeds_and_waiting_does_not() {
    for Unit { lesson, challenge, .. } in units("en") {
        let challenge = challenge.expect(&lesson.name);
        assert!(challenge.seeds.len() > 1, "{}", lesson.name);
        let cases = challenge.cases.iter().flat_map(|case| case.cases_and_seeds(true));
        for (challenge, seed) in challenge.cases_and_seeds(true).into_iter().chain(cases) {
            let context = format!("{}, seed {seed}", lesson.name);
            let mut untouched = challenge.start(0, seed).unwrap();
            assert_eq!(challenge.evaluate(&untouched), None, "{context}");
            assert_ne!(challenge.play_to_end(&mut untouched), Outcome::Solved, "{context}");
            assert_eq!(challenge.solve(seed).unwrap().1, Outcome::Solved, "{context}");
        }
    }
}

#[test]
fn every_challenge_has_its_text() {
    for Unit { lesson, challenge, notes, .. } in TONGUES.iter().flat_map(|language| units(language.code)) {
        let (challenge, words) = (challenge.unwrap(), notes.challenge);
        let settings = if challenge.runs.len() > 1 { challenge.runs.len() } else { 0 };
        assert!(
            challenge.cases.iter().chain([&challenge]).all(|it| it.goal.len() == words.lacks.len()),
            "{}",
            lesson.name
        );
        let counts = (words.hints.len(), words.failures.len(), words.settings.len());
        assert_eq!(counts, (2, challenge.failures.len(), settings), "{}", lesson.name);
        assert!([words.says, words.asks, words.then].iter().all(|text| !text.is_empty()), "{}", lesson.name);
    }
}

#[test]
fn every_exercise_has_its_text_and_a_reason_for_each_way_to_fail() {
    for unit in TONGUES.iter().flat_map(|language| units(language.code)) {
        for (exercise, follow_up) in unit.exercises.iter().zip(&unit.follow_ups) {
            let Some(unit::Exercise { challenge, wording: words }) = exercise else { continue };
            let counts = (words.hints.len(), words.failures.len(), words.lacks.len());
            assert_eq!(counts, (2, challenge.failures.len(), challenge.goal.len()), "{}", words.asks);
            assert!(follow_up.is_none() && !words.says.is_empty() && !words.then.is_empty(), "{}", words.asks);
            assert!(words.then.split(' ').count() <= super::WORDS_MAX, "{}", words.then);
        }
    }
}

#[test]
fn every_outage_links_to_its_source_and_says_what_is_simplified() {
    for (code, marker) in [("en", "simplified"), ("zh", "简化")] {
        let mut outages = units(code);
        outages.retain(|unit| unit.lesson.path == 5 && is_written_in(code, &unit.lesson.name));
        assert!(outages.len() >= 8);
        for Unit { lesson, wording, notes, .. } in outages {
            assert!(matches!(&notes.source[..], [_, url] if url.starts_with("https://")), "{}", lesson.name);
            assert!(wording.chapters.iter().any(|chapter| chapter.says.contains(marker)), "{}", lesson.name);
            if notes.successor.is_none() {
                assert_eq!(notes.note_chapter, Some(wording.chapters.len()), "{}", lesson.name);
                let [answer, note] = wording.chapters.last_chunk().unwrap();
                let last_screen = format!("{} {}", answer.then, note.says);
                assert!(last_screen.split(' ').count() <= super::WORDS_MAX, "{last_screen}");
            }
        }
    }
}

#[test]
fn exactly_the_wrong_answers_have_an_explanation_in_every_variant() {
    let languages = TONGUES.iter().map(|language| units(language.code)).collect::<Vec<_>>();
    for (index, Unit { lesson, wording, corrections, .. }) in units("en").into_iter().enumerate() {
        for variant in 0..lesson.variants.len() {
            let course =
                Course::new(lesson.clone(), wording.clone(), LessonStart { variant, ..LessonStart::default() })
                    .unwrap();
            for (chapter, text) in wording.chapters.iter().enumerate() {
                let expected: Vec<bool> = match course.answer(chapter) {
                    Some(StudentResponse::Choice(correct)) => {
                        (0..text.choices.len()).map(|choice| choice != correct).collect()
                    }
                    Some(_) => vec![true],
                    // An authored answer is the one choice without a correction.
                    None => {
                        let correct = corrections[chapter].iter().position(String::is_empty);
                        (0..text.choices.len()).map(|choice| choice != correct.unwrap()).collect()
                    }
                };
                for units in &languages {
                    let found: Vec<_> = units[index].corrections[chapter].iter().map(|it| !it.is_empty()).collect();
                    assert_eq!(found, expected, "{}, chapter {}, variant {}", lesson.name, chapter + 1, variant + 1);
                }
            }
        }
    }
}
