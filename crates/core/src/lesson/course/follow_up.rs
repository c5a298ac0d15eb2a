//! Adds follow-ups to the chapters of a lesson, and moves the student into them.
//!
//! A follow-up is an extra step after a chapter: a question that asks for the reason behind its answer, or an exercise
//! on a live cluster. It has no number of its own, because links and stored progress count chapters.

use super::step::{Prompt, Step};
use super::{Course, Ordering, Stage, StudentResponse};
use crate::lesson::beat::{Beat, Beats};
use crate::lesson::challenge::Attempt;
use crate::lesson::{ChapterWording, Exercise, FollowUp, Notes};

impl Step {
    /// Adds a question about the moment at which this step ends.
    pub(super) fn add_follow_up(&mut self, FollowUp { wording, order }: FollowUp, chapter_beats: &Beats) {
        let position = self.answer_position.unwrap_or(self.position);
        let prompt = if order.is_empty() { Prompt::authored(&wording.corrections) } else { Prompt::Order(order) };
        let mut follow_up = Self { position, wording, prompt, ..self.clone() };
        // A follow-up with a beat of its own is asked at that event. Any other keeps the marks and the labels of the
        // sentence before it.
        let last_beat = chapter_beats.answer.last().or_else(|| chapter_beats.opening.last());
        let kept_beat = last_beat.filter(|beat| beat.position == position);
        if let Some(beat) = chapter_beats.follow_up.as_ref().or(kept_beat) {
            follow_up.ask_at(beat);
        }
        self.follow_up = Some(Box::new(follow_up));
    }

    /// Asks this follow-up at a beat's event, with its marks. The choices need the room of a speech bubble.
    fn ask_at(&mut self, beat: &Beat) {
        self.position = beat.position;
        self.answer_position = Some(beat.position);
        self.highlighted_nodes.clone_from(&beat.nodes);
        self.beats.follow_up = Some(Beat { is_decision: false, ..beat.clone() });
    }

    pub(super) fn add_exercise(&mut self, Exercise { challenge, wording }: Exercise, variant_index: usize) {
        self.follow_up = Some(Box::new(Self {
            origin: self.origin.clone(),
            wording: wording.as_chapter(),
            notes: Notes { challenge: wording, outline: self.notes.outline.clone(), ..Notes::default() },
            prompt: Prompt::Challenge(Box::new(Attempt::new(challenge, variant_index))),
            ..Self::default()
        }));
    }
}

impl Course {
    pub const fn is_at_follow_up(&self) -> bool {
        self.is_at_follow_up
    }

    /// The beat whose marks go with the follow-up question on display.
    pub fn follow_up_beat(&self) -> Option<&Beat> {
        if self.is_at_follow_up { self.current_step().beats.follow_up.as_ref() } else { None }
    }

    /// Whether a follow-up comes next. In the story, follow-ups are optional, so the result is false.
    pub fn precedes_follow_up(&self) -> bool {
        self.current_step().follow_up.as_ref().is_some_and(|step| step.story.is_none()) && !self.skips_follow_up()
    }

    pub fn precedes_exercise(&self) -> bool {
        self.precedes_follow_up() && self.current_step().follow_up.as_deref().is_some_and(Step::is_challenge)
    }

    /// Moves to the current chapter's follow-up. Returns false if none is ahead.
    pub fn enter_follow_up(&mut self) -> bool {
        let has_follow_up = self.current_step().follow_up.is_some();
        if has_follow_up {
            (self.is_at_follow_up, self.stage) = (true, Stage::Told);
            self.ordering = Ordering::default();
        }
        has_follow_up
    }

    /// The chapter's index, the text and the student's response for each follow-up.
    pub fn follow_ups(&self) -> impl Iterator<Item = (usize, &ChapterWording, Option<StudentResponse>)> {
        self.steps.iter().enumerate().filter_map(|(index, step)| {
            step.follow_up.as_ref().map(|follow_up| (index, &follow_up.wording, follow_up.response))
        })
    }

    /// The chapters' own questions and their follow-ups, in the order in which they are asked.
    pub fn all_questions(&self) -> impl Iterator<Item = (usize, &ChapterWording, Option<StudentResponse>)> {
        (0..self.steps.len()).flat_map(|index| {
            self.questions().chain(self.follow_ups()).filter(move |&(chapter_index, ..)| chapter_index == index)
        })
    }

    /// Whether a chapter's follow-up question was answered wrongly or skipped.
    pub fn is_follow_up_missed(&self, chapter_index: usize) -> bool {
        // The author specifies the answer to a follow-up question, so no session is needed to find it.
        let question_step =
            self.steps[chapter_index].follow_up.as_ref().filter(|step| step.correct_answer(None).is_some());
        question_step.is_some_and(|step| step.response.is_some() && step.response != step.correct_answer(None))
    }

    /// Adopts the stored response to each chapter's follow-up, unless it does not fit the question.
    pub fn restore_follow_ups(&mut self, stored_response: impl Fn(usize) -> Option<StudentResponse>) {
        for (index, step) in self.steps.iter_mut().enumerate() {
            if let Some(step) = &mut step.follow_up {
                step.response = stored_response(index).filter(|&response| step.accepts(response));
            }
        }
    }
}
