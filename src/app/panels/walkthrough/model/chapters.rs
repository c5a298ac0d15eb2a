//! Counts and selects the chapters of a lesson that a [walkthrough](crate::app::panels::walkthrough) includes.
//!
//! The draft stores them as one [`Step`], such as "chapters 2 to 4". When played they are three numbered steps, and the
//! editor lists them that way too.

use super::lessons::included_lesson;
use crate::lesson::Lesson;
use crate::lesson::walkthrough::{Step, Walkthrough};

#[derive(Clone, Copy, Debug)]
pub enum ChapterMsg {
    /// Selects a chapter by the index of its step in the draft, and by its number in the lesson.
    Select(usize, u16),
    /// Removes the selected chapter from the walkthrough.
    Delete,
}

/// The numbers of the chapters that a step includes; empty unless it names a known lesson. If the range goes beyond the
/// lesson's end, only the first missing number is listed.
pub fn chapter_numbers(step: &Step, lessons: &[Lesson]) -> Vec<u16> {
    let Some(chapter_count) = included_lesson(step, lessons).and_then(|lesson| u16::try_from(lesson.step_count()).ok())
    else {
        return Vec::new();
    };
    let [first, last] = step.chapters.unwrap_or([1, chapter_count]);
    (first..=last.min(first.max(chapter_count + 1))).collect()
}

/// How many steps are played for one step of the draft.
pub fn played_step_count(step: &Step, lessons: &[Lesson]) -> usize {
    chapter_numbers(step, lessons).len().max(1)
}

/// The number of steps that play for a whole walkthrough.
pub fn step_count(walkthrough: &Walkthrough, lessons: &[Lesson]) -> usize {
    walkthrough.steps.iter().map(|step| played_step_count(step, lessons)).sum()
}

/// A copy of `step` with only the chapters that `is_kept` accepts, which must be consecutive. `None` if there are none.
pub fn with_chapters(step: &Step, lessons: &[Lesson], is_kept: impl Fn(u16) -> bool) -> Option<Step> {
    let kept_numbers: Vec<u16> = chapter_numbers(step, lessons).into_iter().filter(|&number| is_kept(number)).collect();
    Some(Step { chapters: Some([*kept_numbers.first()?, *kept_numbers.last()?]), ..step.clone() })
}
