//! The questions that the lessons declare for the search.

use super::challenges::lessons;
use raftwerk::internal::lesson::{Answer, Lesson};
use raftwerk::internal::text::LANGUAGES;
use std::collections::BTreeSet;

#[test]
fn every_answer_has_a_chapter_and_a_question_of_its_own() {
    for language in LANGUAGES {
        let mut seen = BTreeSet::new();
        for lesson in lessons(language.code) {
            for Answer { chapter, questions, answer } in lesson.answers {
                assert!((1..=lesson.chapters.len()).contains(&chapter), "{questions:?}");
                assert!(questions[0].ends_with(['?', '？']) && answer.ends_with(['.', '。']), "{questions:?}");
                // A phrasing of the opposite polarity finds the same answer.
                let opening = answer.split([',', '.', '，', '。']).next().unwrap();
                assert!(
                    !["Yes", "No", "是的", "会", "不会", "能", "不能", "不用", "不可以"].contains(&opening),
                    "{answer}"
                );
                assert!(answer.split(' ').count() <= 70, "too long for a result: {answer}");
                for question in questions {
                    assert!(seen.insert(question.to_lowercase()), "asked twice: {question}");
                }
            }
        }
        assert!(!seen.is_empty());
    }
}

#[test]
fn every_answer_has_a_counterpart_in_each_language() {
    let chapters = |lesson: &Lesson| lesson.answers.iter().map(|it| it.chapter).collect::<Vec<_>>();
    for language in LANGUAGES {
        for (own, english) in lessons(language.code).iter().zip(&lessons("en")) {
            assert_eq!(chapters(own), chapters(english), "{}, {}", language.code, own.name);
        }
    }
}
