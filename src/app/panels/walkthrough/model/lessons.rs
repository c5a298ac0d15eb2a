//! Looks up the built-in lessons ([`Unit`]s) that a [walkthrough](crate::app::panels::walkthrough) can include, and
//! estimates how long they take.

use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::{Step, Walkthrough};

/// The units that a walkthrough can include, because they have chapters: the lessons and the paper's figures.
pub fn includable_units(lessons: &[Unit]) -> impl Iterator<Item = &Unit> {
    lessons.iter().filter(|unit| unit.step_count() > 0)
}

pub fn included_lesson<'a>(step: &Step, lessons: &'a [Unit]) -> Option<&'a Unit> {
    includable_units(lessons).find(|unit| unit.lesson.name == step.lesson)
}

/// The lesson that *Add lesson* inserts: the successor of the draft's last lesson, or else the first one.
pub fn suggested_lesson(draft: &Walkthrough, lessons: &[Unit]) -> Option<String> {
    let mut successors = draft.steps.iter().filter_map(|step| Some(&included_lesson(step, lessons)?.lesson.next));
    successors.rfind(|next_name| !next_name.is_empty()).or(lessons.first().map(|unit| &unit.lesson.name)).cloned()
}

/// The numbers of the first and the last included chapter, limited to those that exist. A step without a range includes
/// them all.
pub fn chapter_range(step: &Step, unit: &Unit) -> [usize; 2] {
    step.chapters.unwrap_or([1, u16::MAX]).map(|number| usize::from(number).clamp(1, unit.step_count()))
}

/// The sum of the lessons' stated durations, each in proportion to its included chapters.
pub fn estimated_minutes(draft: &Walkthrough, lessons: &[Unit]) -> usize {
    let step_seconds = |step| {
        let unit = included_lesson(step, lessons)?;
        let [first_chapter, last_chapter] = chapter_range(step, unit);
        Some(usize::from(unit.lesson.minutes) * 60 * (first_chapter..=last_chapter).count() / unit.step_count())
    };
    draft.steps.iter().filter_map(step_seconds).sum::<usize>().div_ceil(60)
}
