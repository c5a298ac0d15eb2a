//! Creates a [`Course`], a list of steps for a student to work through, from a [lesson](crate::lesson) or from the goal
//! that a shared link sets. It also replaces the text of those steps when the language changes.

use super::step::{Origin, Prompt, Step};
use super::{Course, Ordering, Source, Stage};
use crate::lesson::challenge::Attempt;
use crate::lesson::majorities::Majorities;
use crate::lesson::{Chapter, Lesson, LessonStart, Question, Timing, Variant};
use crate::session::{Condition, Session};

impl Course {
    /// Starts a lesson. Each chapter becomes a step, and the challenge becomes the last one. `None` if the lesson has
    /// no such chapter or variant.
    #[must_use]
    pub fn new(lesson: &Lesson, start: LessonStart) -> Option<Self> {
        let steps = match &lesson.story {
            // The story, in which the student invents Raft, has its own format and only one variant.
            Some(story) if start.variant == 0 => super::story::steps(story),
            Some(_) => return None,
            None => lesson_steps(lesson, start.variant)?,
        };
        let source = Source::Lesson { name: lesson.name.clone(), next_lesson: lesson.next.clone() };
        Self::of_steps(source, lesson.title.clone(), steps, start)
    }

    pub(super) fn of_steps(source: Source, title: String, steps: Vec<Step>, start: LessonStart) -> Option<Self> {
        let LessonStart { variant, chapter: index, has_class } = start;
        (index < steps.len()).then_some(Self {
            source,
            title,
            steps,
            variant,
            step_index: index,
            is_at_follow_up: false,
            stage: Stage::Told,
            correct_answer: None,
            was_correct: false,
            has_other_answers: false,
            has_class,
            majorities: Majorities::default(),
            demonstration: None,
            ordering: Ordering::default(),
            skips_repeats: false,
            skipped_chapters: 0,
        })
    }

    /// A single task that starts at the current moment of a run.
    pub fn of_goal(session: &Session, goal: Condition, title: String) -> Option<Self> {
        let (run, position) = (session.run().to_link(), session.position());
        let step = Step { run_link: run, position, prompt: Prompt::Task(vec![goal]), ..Step::default() };
        Self::of_steps(Source::Goal, title, vec![step], LessonStart::default())
    }

    /// Takes the text from the same lesson in another language, unless that has a different number of chapters.
    pub fn translate(&mut self, lesson: &Lesson) {
        if let Some(translated_course) = Self::new(lesson, self.start())
            && translated_course.steps.len() == self.steps.len()
        {
            self.adopt_text(translated_course);
        }
    }

    pub(super) fn adopt_text(&mut self, translated_course: Self) {
        self.title = translated_course.title;
        for (step, translated_step) in self.steps.iter_mut().zip(translated_course.steps) {
            step.adopt_text(translated_step);
        }
    }
}

/// The steps of one variant of a lesson. `None` if there is no such variant.
fn lesson_steps(lesson: &Lesson, variant_index: usize) -> Option<Vec<Step>> {
    let variant = lesson.variants.get(variant_index)?;
    let blank_step = |index| Step {
        origin: Origin::Chapter(lesson.name.clone(), index),
        notes: lesson.notes.clone(),
        ..Step::default()
    };
    let mut steps = Vec::new();
    for (index, chapter) in lesson.chapters.iter().enumerate() {
        steps.push(blank_step(index).with_chapter(chapter, variant, variant_index));
    }
    if let Some(challenge) = &lesson.challenge {
        let mut step = Step {
            wording: lesson.notes.challenge.as_chapter(),
            prompt: Prompt::Challenge(Box::new(Attempt::new(challenge.clone(), variant_index))),
            ..blank_step(steps.len())
        };
        step.fill_role_placeholders();
        steps.push(step);
    }
    Some(steps)
}

impl Step {
    /// Fills in a chapter, with its narration and its follow-up question or exercise.
    fn with_chapter(self, chapter: &Chapter, variant: &Variant, variant_index: usize) -> Self {
        let Timing { position, answer_position, beats } = chapter.timings[variant_index].clone();
        let prompt = match chapter.question.clone() {
            None => Prompt::Read,
            Some(Question::Node(condition)) => Prompt::Node(condition),
            Some(Question::Choices(conditions)) if conditions.is_empty() => {
                Prompt::authored(&chapter.wording.corrections)
            }
            Some(Question::Choices(conditions)) => Prompt::Choices(conditions),
            Some(Question::Task(conditions)) => Prompt::Task(conditions),
            Some(Question::Majority(group)) => Prompt::Group(group),
        };
        let mut step = Self {
            run_link: variant.runs.get(chapter.run).cloned().unwrap_or_default(),
            next_run_link: variant.runs.get(chapter.run + 1).cloned().unwrap_or_default(),
            position,
            answer_position,
            highlighted_nodes: chapter.highlighted_nodes.clone(),
            wording: chapter.wording.clone(),
            prompt,
            ..self
        };
        if let Some(follow_up) = &chapter.follow_up {
            step.add_follow_up(follow_up.clone(), &beats);
        }
        if let Some(exercise) = &chapter.exercise {
            step.add_exercise(exercise.clone(), variant_index);
        }
        // The follow-up is a copy of the step that must not repeat its narration, so the beats are added last.
        Self { beats, beat_wording: chapter.beat_wording.clone(), ..step }
    }

    /// Takes the text from the same step in another language, and keeps the student's progress.
    fn adopt_text(&mut self, mut translated_step: Self) {
        let mut follow_up = self.follow_up.take();
        if let Some((current_follow_up, translated_step)) = follow_up.as_mut().zip(translated_step.follow_up.take()) {
            current_follow_up.adopt_text(*translated_step);
        }
        *self =
            Self { prompt: std::mem::take(&mut self.prompt), response: self.response, follow_up, ..translated_step };
        self.fill_role_placeholders();
    }

    /// Fills the node numbers into the text of a challenge. They differ between its
    /// [cases](crate::lesson::challenge::Challenge::cases).
    pub(super) fn fill_role_placeholders(&mut self) {
        if let Prompt::Challenge(attempt) = &self.prompt
            && attempt.has_cases()
        {
            self.notes.challenge = self.notes.template.with_roles(&attempt.challenge.roles);
            self.wording = self.notes.challenge.as_chapter();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::StudentResponse;

    #[test]
    fn a_translation_replaces_all_text_and_keeps_the_answers_and_the_attempt() {
        let read = |stem| {
            std::fs::read_to_string(format!("{}/../../lessons/{stem}.json", env!("CARGO_MANIFEST_DIR"))).unwrap()
        };
        let [english, chinese] = ["en", "zh"].map(|code| {
            let lessons = Lesson::read_all(&read("all"), &read(code)).unwrap();
            lessons.into_iter().find(|lesson| lesson.name == "who-leads").unwrap()
        });
        let play_to_challenge = |lesson: &Lesson| {
            let mut course = Course::new(lesson, LessonStart::default()).unwrap();
            course.guess(StudentResponse::ShowMe);
            while course.go_on() {}
            course.attempt_mut().unwrap().retry();
            course.prepare_challenge();
            course
        };
        assert_ne!(english.chapters[0].wording.corrections, chinese.chapters[0].wording.corrections);
        let mut course = play_to_challenge(&english);
        course.translate(&chinese);
        assert_eq!(course, play_to_challenge(&chinese));
    }
}
