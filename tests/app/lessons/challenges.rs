//! Every lesson has a fair challenge, and every wrong answer has an explanation, in every language.

use raftwerk::internal::lesson::challenge::Outcome;
use raftwerk::internal::lesson::{Chapter, Course, Exercise, Lesson, LessonStart, StudentResponse};
use raftwerk::internal::text::LANGUAGES;
use raftwerk_course::files;

pub fn lessons(code: &str) -> Vec<Lesson> {
    let mut all = super::all_lessons(code);
    all.retain(|lesson| !lesson.is_scenario());
    all
}

/// Whether a lesson has its own text in a language. A new one may still have only its English text.
pub fn is_written_in(code: &str, lesson: &str) -> bool {
    files::exists(format!("crates/course/src/lessons/{}/{code}.toml", lesson.replace('-', "_")))
}

#[test]
fn with_every_seed_the_solution_succeeds_and_waiting_does_not() {
    for lesson in lessons("en") {
        let challenge = lesson.challenge.expect(&lesson.name);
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
    for lesson in LANGUAGES.iter().flat_map(|language| lessons(language.code)) {
        let (challenge, words) = (lesson.challenge.unwrap(), lesson.notes.challenge);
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
    for lesson in LANGUAGES.iter().flat_map(|language| lessons(language.code)) {
        for Chapter { exercise, follow_up, .. } in &lesson.chapters {
            let Some(Exercise { challenge, wording: words }) = exercise else { continue };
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
        let mut outages = lessons(code);
        outages.retain(|lesson| lesson.topic == 5 && is_written_in(code, &lesson.name));
        assert!(outages.len() >= 8);
        for lesson @ Lesson { chapters, notes, .. } in &outages {
            assert!(matches!(&notes.source[..], [_, url] if url.starts_with("https://")), "{}", lesson.name);
            assert!(chapters.iter().any(|chapter| chapter.wording.says.contains(marker)), "{}", lesson.name);
            if notes.successor.is_none() {
                assert_eq!(notes.note_chapter, Some(chapters.len()), "{}", lesson.name);
                let [answer, note] = chapters.last_chunk().unwrap();
                let last_screen = format!("{} {}", answer.wording.then, note.wording.says);
                assert!(last_screen.split(' ').count() <= super::WORDS_MAX, "{last_screen}");
            }
        }
    }
}

#[test]
fn exactly_the_wrong_answers_have_an_explanation_in_every_variant() {
    let languages = LANGUAGES.iter().map(|language| lessons(language.code)).collect::<Vec<_>>();
    for (index, lesson) in lessons("en").into_iter().enumerate() {
        for variant in 0..lesson.variants.len() {
            let course = Course::new(&lesson, LessonStart { variant, ..LessonStart::default() }).unwrap();
            for (chapter, Chapter { wording: text, .. }) in lesson.chapters.iter().enumerate() {
                let expected: Vec<bool> = match course.answer(chapter) {
                    Some(StudentResponse::Choice(correct)) => {
                        (0..text.choices.len()).map(|choice| choice != correct).collect()
                    }
                    Some(_) => vec![true],
                    // An authored answer is the one choice without a correction.
                    None => {
                        let correct = text.corrections.iter().position(String::is_empty);
                        (0..text.choices.len()).map(|choice| choice != correct.unwrap()).collect()
                    }
                };
                for lessons in &languages {
                    let found: Vec<_> =
                        lessons[index].chapters[chapter].wording.corrections.iter().map(|it| !it.is_empty()).collect();
                    assert_eq!(found, expected, "{}, chapter {}, variant {}", lesson.name, chapter + 1, variant + 1);
                }
            }
        }
    }
}
