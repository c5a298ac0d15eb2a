//! Links and stored progress name a lesson, a variant, a chapter and a choice, so those keep their meaning.

use super::challenges::lessons;
use raftwerk::internal::lesson::{Course, Lesson, LessonStart, StudentResponse};
use raftwerk_course::files;

/// The name of the lesson, the seed of the variant, and the correct answer of each chapter and of the challenge.
fn line(lesson: &Lesson, variant: usize) -> String {
    let course = Course::new(lesson, LessonStart { variant, ..LessonStart::default() }).unwrap();
    let answer = |chapter| match course.answer(chapter) {
        Some(StudentResponse::Choice(index)) => format!("choice-{}", index + 1),
        Some(StudentResponse::Node(id)) => format!("node-{}", id.0 + 1),
        _ => "-".to_owned(),
    };
    let answers: Vec<_> = (0..lesson.step_count()).map(answer).collect();
    format!("{} {} {}", lesson.name, lesson.variants[variant].seed, answers.join(" "))
}

#[test]
fn every_released_lesson_keeps_its_variants_its_chapters_and_their_answers() {
    let (all, released) = (lessons("en"), files::read("tests/golden/lessons-1.5.txt"));
    let released: Vec<_> = released.lines().map(|line| (line.split(' ').next().unwrap(), line)).collect();
    for variants in released.chunk_by(|(name, _), (next, _)| name == next) {
        for (variant, &(name, expected)) in variants.iter().enumerate() {
            assert_eq!(line(all.iter().find(|lesson| lesson.name == name).unwrap(), variant), expected);
        }
    }
}
