//! The chapters of an included lesson. The draft holds one reference for all of them, but each is a numbered step when
//! the walkthrough plays, and so also in the editor.

use super::lessons::unit_of;
use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::{Step, Walkthrough};

#[derive(Clone, Copy, Debug)]
pub enum ChapterMsg {
    /// Selects a chapter by the index of its reference in the draft, and by its number in the lesson.
    Select(usize, u16),
    /// Removes the selected chapter from its reference.
    Delete,
}

/// The numbers of the included chapters; none for a moment or an unknown lesson. All chapters that the lesson lacks are
/// represented by a single number.
pub fn numbers(step: &Step, units: &[Unit]) -> Vec<u16> {
    let Some(count) = unit_of(step, units).and_then(|unit| u16::try_from(unit.step_count()).ok()) else {
        return Vec::new();
    };
    let [first, last] = step.chapters.unwrap_or([1, count]);
    (first..=last.min(first.max(count + 1))).collect()
}

/// The number of steps that play for one part of a draft.
pub fn length(step: &Step, units: &[Unit]) -> usize {
    numbers(step, units).len().max(1)
}

/// The number of steps that play for a whole walkthrough.
pub fn step_count(walkthrough: &Walkthrough, units: &[Unit]) -> usize {
    walkthrough.steps.iter().map(|step| length(step, units)).sum()
}

/// A reference to those of a step's chapters that `is_kept` accepts, which must be consecutive. `None` if there are
/// none.
pub fn narrowed(step: &Step, units: &[Unit], is_kept: impl Fn(u16) -> bool) -> Option<Step> {
    let kept: Vec<u16> = numbers(step, units).into_iter().filter(|&number| is_kept(number)).collect();
    Some(Step { chapters: Some([*kept.first()?, *kept.last()?]), ..step.clone() })
}
