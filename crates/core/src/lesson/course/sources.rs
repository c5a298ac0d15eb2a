//! Creates a [`Course`], a list of steps for a student to work through, from a [lesson](crate::lesson) or from the goal
//! that a shared link sets. It also replaces the text of those steps when the language changes.

use super::step::{Origin, Prompt, Step};
use super::{Course, Ordering, Source, Stage};
use crate::lesson::challenge::Attempt;
use crate::lesson::majorities::Majorities;
use crate::lesson::unit::Unit;
use crate::lesson::{Lesson, LessonStart, LessonWording, Question};
use crate::session::{Condition, Session};

impl Course {
    /// Starts a lesson. `None` if its files do not match, or it has no such chapter or variant.
    #[must_use]
    pub fn new(lesson: Lesson, wording: LessonWording, start: LessonStart) -> Option<Self> {
        Self::of_unit((lesson, wording).into(), start)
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

    /// Like [`new`](Self::new), for a complete lesson. Each chapter becomes a step with its follow-up and narration,
    /// and the challenge becomes the last step.
    #[doc(hidden)]
    pub fn of_unit(unit: Unit, start: LessonStart) -> Option<Self> {
        if let Some(story) = &unit.story {
            let source = Source::Lesson { name: unit.lesson.name, next_lesson: unit.lesson.next };
            // The story, in which the student invents Raft, has its own format and only one variant.
            return Self::of_steps(source, unit.wording.title, super::story::steps(story), start)
                .filter(|_| start.variant == 0);
        }
        let Unit {
            lesson: Lesson { name, next, chapters, variants, .. },
            wording,
            challenge,
            notes,
            corrections,
            follow_ups,
            exercises,
            groups,
            beats,
            beat_wordings,
            ..
        } = unit;
        // A variant is the lesson recorded with one seed. Its `places` are the positions at which each chapter starts
        // and is answered.
        let is_consistent = chapters.len() == wording.chapters.len()
            && variants.iter().all(|variant| variant.places.len() == chapters.len() && !variant.runs.is_empty());
        let variant = variants.get(start.variant).filter(|_| is_consistent)?;
        let mut corrections = corrections.into_iter();
        let chapters = chapters.into_iter().zip(wording.chapters).zip(&variant.places);
        let steps = chapters.map(|((chapter, wording), &(position, answer_position))| Step {
            run_link: variant.runs.get(chapter.run).cloned().unwrap_or_default(),
            next_run_link: variant.runs.get(chapter.run + 1).cloned().unwrap_or_default(),
            position,
            answer_position,
            highlighted_nodes: chapter.looks_at,
            wording,
            prompt: match chapter.asks {
                None => Prompt::Read,
                Some(Question::Node(condition)) => Prompt::Node(condition),
                // Without conditions, the chapter's corrections tell which choice is right. They are only peeked at
                // here, and taken below.
                Some(Question::Choices(conditions)) if conditions.is_empty() => {
                    Prompt::authored(corrections.as_slice().first().map_or(&[], Vec::as_slice))
                }
                Some(Question::Choices(conditions)) => Prompt::Choices(conditions),
                Some(Question::Task(conditions)) => Prompt::Task(conditions),
            },
            corrections: corrections.next().unwrap_or_default(),
            ..Step::default()
        });
        let challenge = challenge.map(|challenge| Step {
            wording: notes.challenge.as_chapter(),
            prompt: Prompt::Challenge(Box::new(Attempt::new(challenge, start.variant))),
            ..Step::default()
        });
        let with_origin =
            |(index, step)| Step { origin: Origin::Chapter(name.clone(), index), notes: notes.clone(), ..step };
        let mut steps: Vec<Step> = steps.chain(challenge).enumerate().map(with_origin).collect();
        for (step, follow_up) in steps.iter_mut().zip(follow_ups) {
            if let Some(follow_up) = follow_up {
                step.add_follow_up(follow_up);
            }
        }
        for (step, exercise) in steps.iter_mut().zip(exercises) {
            if let Some(exercise) = exercise {
                step.add_exercise(exercise, start.variant);
            }
        }
        // In the lesson on majorities, the first chapters ask the student to select a group of nodes.
        for (step, group) in steps.iter_mut().zip(groups) {
            step.prompt = Prompt::Group(group);
        }
        // Beats tie each sentence to an event of the run. A follow-up with a beat of its own is asked at that event.
        // Any other keeps the marks and the labels of the sentence before it.
        let beats = beats.into_iter().nth(start.variant).unwrap_or_default();
        for (step, (beats, wording)) in steps.iter_mut().zip(beats.into_iter().zip(beat_wordings)) {
            if let Some(follow_up) = step.follow_up.as_deref_mut().filter(|follow_up| !follow_up.is_challenge()) {
                let last_beat = beats.answer.last().or_else(|| beats.opening.last());
                let kept_beat = last_beat.filter(|beat| beat.position == follow_up.position);
                if let Some(beat) = beats.follow_up.as_ref().or(kept_beat) {
                    follow_up.ask_at(beat);
                }
            }
            (step.beats, step.beat_wording) = (beats, wording);
        }
        steps.iter_mut().for_each(Step::fill_role_placeholders);
        Self::of_steps(Source::Lesson { name, next_lesson: next }, wording.title, steps, start)
    }

    /// A single task that starts at the current moment of a run.
    #[doc(hidden)]
    pub fn of_goal(session: &Session, goal: Condition, title: String) -> Option<Self> {
        let (run, position) = (session.run().to_link(), session.position());
        let step = Step { run_link: run, position, prompt: Prompt::Task(vec![goal]), ..Step::default() };
        Self::of_steps(Source::Goal, title, vec![step], LessonStart::default())
    }

    /// Replaces the text, unless the translation has a different number of chapters.
    pub fn translate(&mut self, wording: &LessonWording) {
        if wording.chapters.len() == self.steps.len() {
            self.title.clone_from(&wording.title);
            self.steps.iter_mut().zip(&wording.chapters).for_each(|(step, wording)| step.wording.clone_from(wording));
        }
    }

    /// Like [`translate`](Self::translate), with the corrections and the text of the challenge.
    #[doc(hidden)]
    pub fn translate_unit(&mut self, unit: &Unit) {
        let Some(translated_course) = Self::of_unit(unit.clone(), self.start()) else { return };
        // The translation must have as many chapters. The challenge is not counted, because a lesson that `new` has
        // started lacks it.
        if unit.story.is_some()
            || unit.wording.chapters.len() == self.steps.iter().filter(|step| !step.is_challenge()).count()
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

impl Step {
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
    use crate::lesson::{StudentResponse, unit};

    #[test]
    fn a_translation_replaces_all_text_and_keeps_the_answers_and_the_attempt() {
        let files = [
            include_str!("../../../../../locales/en/first-lesson.json"),
            include_str!("../../../../../locales/zh/first-lesson.json"),
        ];
        let [english, chinese] = files.map(|text| unit::first(text).unwrap());
        let play_to_challenge = |unit: &Unit| {
            let mut course = Course::of_unit(unit.clone(), LessonStart::default()).unwrap();
            course.guess(StudentResponse::ShowMe);
            while course.go_on() {}
            course.attempt_mut().unwrap().retry();
            course.prepare_challenge();
            course
        };
        assert_ne!(english.corrections, chinese.corrections);
        let mut course = play_to_challenge(&english);
        course.translate_unit(&chinese);
        assert_eq!(course, play_to_challenge(&chinese));
    }
}
