//! Links and stored progress name a lesson, a variant, a chapter and a choice, so those keep their meaning.

use super::challenges::units;
use raftwerk::lesson::unit::Unit;
use raftwerk::lesson::{Course, LessonStart, StudentResponse};
use raftwerk_course::files;

/// The name of the lesson, the seed of the variant, and the correct answer of each chapter and of the challenge.
fn line(unit: &Unit, variant: usize) -> String {
    let course = Course::of_unit(unit.clone(), LessonStart { variant, ..LessonStart::default() }).unwrap();
    let answer = |chapter| match course.answer(chapter) {
        Some(StudentResponse::Choice(index)) => format!("choice-{}", index + 1),
        Some(StudentResponse::Node(id)) => format!("node-{}", id.0 + 1),
        _ => "-".to_owned(),
    };
    let answers: Vec<_> = (0..unit.step_count()).map(answer).collect();
    format!("{} {} {}", unit.lesson.name, unit.lesson.variants[variant].seed, answers.join(" "))
}

#[test]
fn every_released_lesson_keeps_its_variants_its_chapters_and_their_answers() {
    let (all, released) = (units("en"), files::read("tests/golden/lessons-1.5.txt"));
    let released: Vec<_> = released.lines().map(|line| (line.split(' ').next().unwrap(), line)).collect();
    for variants in released.chunk_by(|(name, _), (next, _)| name == next) {
        for (variant, &(name, expected)) in variants.iter().enumerate() {
            assert_eq!(line(all.iter().find(|unit| unit.lesson.name == name).unwrap(), variant), expected);
        }
    }
}

#[test]
fn a_course_without_corrections_has_the_same_right_choices() {
    let lessons = raftwerk::lesson::all(&files::read("lessons/all.json"), &files::read("lessons/en.json")).unwrap();
    for ((lesson, wording), unit) in lessons.into_iter().zip(units("en")) {
        let (name, chapter_count) = (lesson.name.clone(), lesson.chapters.len());
        let courses =
            [Course::new(lesson, wording, LessonStart::default()), Course::of_unit(unit, LessonStart::default())];
        for chapter in 0..chapter_count {
            let [plain, complete] = courses.each_ref().map(|course| course.as_ref().unwrap().answer(chapter));
            assert_eq!(plain, complete, "{name} {chapter}");
        }
    }
}
