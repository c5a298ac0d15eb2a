//! Looks up the built-in lessons that a [walkthrough](crate::app::panels::walkthrough) can include, and
//! estimates how long they take.

use crate::lesson::Lesson;
use crate::lesson::walkthrough::{Step, Walkthrough};

/// What a walkthrough can include, because it has chapters: the lessons and the paper's figures.
pub fn includable_lessons(lessons: &[Lesson]) -> impl Iterator<Item = &Lesson> {
    lessons.iter().filter(|lesson| lesson.step_count() > 0)
}

pub fn included_lesson<'a>(step: &Step, lessons: &'a [Lesson]) -> Option<&'a Lesson> {
    includable_lessons(lessons).find(|lesson| lesson.name == step.lesson)
}

/// The lesson that *Add lesson* inserts: the successor of the draft's last lesson, or else the first one.
pub fn suggested_lesson(draft: &Walkthrough, lessons: &[Lesson]) -> Option<String> {
    let mut successors = draft.steps.iter().filter_map(|step| Some(&included_lesson(step, lessons)?.next));
    successors.rfind(|next_name| !next_name.is_empty()).or(lessons.first().map(|lesson| &lesson.name)).cloned()
}

/// The numbers of the first and the last included chapter, limited to those that exist. A step without a range includes
/// them all.
pub fn chapter_range(step: &Step, lesson: &Lesson) -> [usize; 2] {
    step.chapters.unwrap_or([1, u16::MAX]).map(|number| usize::from(number).clamp(1, lesson.step_count()))
}

/// The sum of the lessons' stated durations, each in proportion to its included chapters.
pub fn estimated_minutes(draft: &Walkthrough, lessons: &[Lesson]) -> usize {
    let step_seconds = |step| {
        let lesson = included_lesson(step, lessons)?;
        let [first_chapter, last_chapter] = chapter_range(step, lesson);
        Some(usize::from(lesson.minutes) * 60 * (first_chapter..=last_chapter).count() / lesson.step_count())
    };
    draft.steps.iter().filter_map(step_seconds).sum::<usize>().div_ceil(60)
}
