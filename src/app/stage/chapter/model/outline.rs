//! The outline beside a lesson that builds up a proof. Each line covers some chapters. It is worded as a question until
//! the student has finished them, and as their result afterwards.

use crate::app::stage::run::model::context::RunContext;
use crate::lesson::OutlineLine;
use crate::lesson::{Course, Stage};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineState {
    Established,
    Current,
    Ahead,
}

#[derive(Debug)]
pub struct Line<'a> {
    pub text: &'a str,
    pub state: LineState,
    /// Whether the line is one case of a case distinction.
    pub is_case: bool,
}

/// The first open question of the current chapter, or else the last result.
pub fn current_text<'a>(lines: &[Line<'a>]) -> Option<&'a str> {
    let last_result = || lines.iter().rfind(|line| line.state == LineState::Established);
    lines.iter().find(|line| line.state == LineState::Current).or_else(last_result).map(|line| line.text)
}

/// Whether the student has seen the result of the chapter and of its exercise, with no text or playback left.
fn is_chapter_finished(run: RunContext<'_>, course: &Course) -> bool {
    // The question is still open, or the student has answered and the run has yet to show the correct answer.
    let awaits_result = course.is_open() || matches!(course.stage(), Stage::Guessed(_));
    !awaits_result
        && !course.precedes_exercise()
        && run.lesson_player.unfinished_passage().is_none()
        && !run.playback.is_active()
}

/// The lines of the outline; `None` if the lesson has none. In the exercise in which the student puts the steps of the
/// proof in order, they are the steps placed so far.
pub fn outline(run: RunContext<'_>) -> Option<Vec<Line<'_>>> {
    let course = run.lesson_player.course().filter(|course| !course.notes().outline.is_empty())?;
    if let Some(ordering) = course.ordering().filter(|_| course.is_open()) {
        let line =
            |index: usize| Line { text: &course.words().choices[index], state: LineState::Established, is_case: false };
        return Some(ordering.placed.into_iter().map(line).collect());
    }
    // The outline numbers chapters from 1.
    let current_chapter = course.chapter().map(|(_lesson, index)| index + 1)?;
    let finished_chapters = if is_chapter_finished(run, course) { current_chapter } else { current_chapter - 1 };
    let lines = course.notes().outline.iter().map(
        |OutlineLine { chapters: [first_chapter, last_chapter], question, result, is_case }| {
            let (text, state) = if *last_chapter <= finished_chapters {
                (result, LineState::Established)
            } else {
                (question, if *first_chapter <= current_chapter { LineState::Current } else { LineState::Ahead })
            };
            Line { text, state, is_case: *is_case }
        },
    );
    Some(lines.collect())
}
