//! Converts a [walkthrough], a presentation that a user has put together, into a playable [`Course`].
//!
//! Each [`walkthrough::Step`] becomes one *part* of the course. An annotated moment of a run gives a part with one
//! [`Step`], and a reference to a lesson gives a step for each included chapter.

use super::step::{Origin, Prompt, Step};
use super::{Course, Source};
use crate::lesson::walkthrough::{self, LINE_MAX, Walkthrough};
use crate::lesson::{ChapterWording, Lesson, LessonStart};
use crate::scenario::{Run, plain, plain_lines};
use crate::session::NOTE_CHARS_MAX;
use std::ops::Range;

impl Course {
    /// Starts a walkthrough, and takes the lessons that it includes from `lessons`. `None` if it is invalid.
    pub fn of_walkthrough(walkthrough: Walkthrough, lessons: &[Lesson]) -> Option<Self> {
        let mut steps = Vec::new();
        for (part, step) in walkthrough.steps.iter().enumerate() {
            let part_steps = if step.is_lesson() { included_steps(step, lessons) } else { vec![authored_step(step)?] };
            steps.extend(part_steps.into_iter().map(|step| Step { walkthrough_step_index: part, ..step }));
        }
        let title = plain(&walkthrough.title, LINE_MAX);
        Self::of_steps(Source::Walkthrough(walkthrough), title, steps, LessonStart::default())
    }

    /// Switches the included lessons to the language of `lessons`. It does nothing if that would change which lessons
    /// or chapters are missing, because the steps would no longer correspond.
    pub fn translate_parts(&mut self, lessons: &[Lesson]) {
        let translated_course =
            self.walkthrough().and_then(|walkthrough| Self::of_walkthrough(walkthrough.clone(), lessons));
        if let Some(translated_course) =
            translated_course.filter(|course| course.missing_references().eq(self.missing_references()))
        {
            self.adopt_text(translated_course);
        }
    }

    /// The index of the current part.
    pub fn part(&self) -> usize {
        self.steps[self.step_index].walkthrough_step_index
    }

    /// The title of the included lesson that is on display, or else of the course.
    pub fn part_title(&self) -> &str {
        self.steps[self.step_index].lesson_title.as_ref().unwrap_or(&self.title)
    }

    /// The table of contents: for each part, the indexes of its steps, and its lesson's title or the author's note.
    /// A note is left out while a question before it is still to be answered, because it may give the answer.
    pub fn agenda(&self) -> impl Iterator<Item = (Range<usize>, &str)> {
        let is_unanswered = |&index: &usize| {
            let Step { lesson_title, prompt, wording, .. } = &self.steps[index];
            let is_asking = *prompt != Prompt::Read && (index > self.step_index || self.is_open());
            lesson_title.is_none() && (is_asking || wording.says.contains(['?', '？']))
        };
        let next_question = (self.step_index..self.steps.len()).find(is_unanswered).unwrap_or(usize::MAX);
        let parts = self.steps.chunk_by(|step, next| step.walkthrough_step_index == next.walkthrough_step_index);
        parts.scan(0, move |end_index, steps| {
            let (Step { lesson_title, wording, .. }, start_index) = (&steps[0], *end_index);
            let text = match lesson_title {
                Some(title) => title,
                None if start_index > next_question => "",
                None if wording.says.is_empty() => &wording.asks,
                None => &wording.says,
            };
            *end_index += steps.len();
            Some((start_index..*end_index, text))
        })
    }

    /// The references that lead to no lesson or no chapter.
    pub fn missing_references(&self) -> impl Iterator<Item = &Origin> {
        self.steps.iter().map(|step| &step.origin).filter(|origin| matches!(origin, Origin::Missing(..)))
    }
}

/// All steps of a lesson, or of a figure of the paper, which is a walkthrough itself.
fn steps_of(lesson: &Lesson) -> Option<Vec<Step>> {
    if lesson.is_scenario() {
        let walkthrough = Walkthrough::from_link(&lesson.scenario_link()).ok()??;
        return walkthrough.steps.iter().map(authored_step).collect();
    }
    Some(Course::new(lesson, LessonStart::default())?.steps)
}

/// The chapters that a reference names. One placeholder step represents all missing chapters.
fn included_steps(reference: &walkthrough::Step, lessons: &[Lesson]) -> Vec<Step> {
    let lesson_name = plain(&reference.lesson, LINE_MAX);
    let placeholder = |chapter| Step {
        origin: Origin::Missing(lesson_name.clone(), chapter),
        run_link: Run::newcomer().to_link(),
        ..Step::default()
    };
    let lesson = lessons.iter().find(|lesson| lesson.name == reference.lesson);
    let Some((lesson, lesson_steps)) = lesson.zip(lesson.and_then(steps_of)) else {
        return vec![Step { lesson_title: Some(lesson_name.clone()), ..placeholder(None) }];
    };
    let chapter_count = lesson_steps.len();
    // The range is inclusive, and counts from 1.
    let [first_chapter, last_chapter] = reference.chapters.map_or([1, chapter_count], |range| range.map(usize::from));
    let mut steps: Vec<Step> =
        lesson_steps.into_iter().take(last_chapter).skip(first_chapter.saturating_sub(1)).collect();
    steps.extend((last_chapter > chapter_count).then(|| placeholder(Some(first_chapter.max(chapter_count + 1)))));
    steps.into_iter().map(|step| Step { lesson_title: Some(lesson.title.clone()), ..step }).collect()
}

/// Converts a moment with the author's note, question or goal. `None` if its link is invalid.
fn authored_step(step: &walkthrough::Step) -> Option<Step> {
    let sanitize = |text: &str| plain_lines(text, NOTE_CHARS_MAX);
    let choices = step.options().map(|(_, choice)| plain(choice, LINE_MAX)).collect();
    // `then` is the text that follows the answer.
    let mut wording = ChapterWording { choices, then: sanitize(&step.explanation), ..ChapterWording::default() };
    let run = step.run().ok()?;
    // The note is narration (`says`), unless choices or an explanation make it a question (`asks`).
    let prompt = if let Some(goal) = step.goal_in(&run) {
        wording.says = sanitize(&step.note);
        Prompt::Task(vec![goal])
    } else if wording.choices.is_empty() && step.explanation.trim().is_empty() {
        wording.says = sanitize(&step.note);
        Prompt::Read
    } else {
        wording.asks = sanitize(&step.note);
        Prompt::Authored { correct_choice: step.options().position(|(index, _)| Some(index) == step.right) }
    };
    let origin = Origin::Moment(Box::new(step.clone()));
    Some(Step { origin, run_link: step.link.clone(), position: run.position, wording, prompt, ..Step::default() })
}
