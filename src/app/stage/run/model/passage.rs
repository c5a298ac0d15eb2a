//! The beats on display: those that open a chapter, or those that lead from its question to the answer.

use super::course::LessonPlayer;
use crate::label;
use crate::lesson::beat::{Beat, sentences};
use crate::lesson::{Stage, StudentResponse};
use crate::session::Session;

#[derive(Clone, Copy)]
pub struct Passage<'a> {
    pub beats: &'a [Beat],
    text: &'a str,
    /// The index of the current beat.
    pub index: usize,
    pub is_answer: bool,
    /// Whether the last beat stays on display with the question or the result, and so does not wait for the reader.
    pub ends_by_itself: bool,
    /// Whether the chapter has gone on to its question, its result or its end.
    pub is_finished: bool,
}

impl<'a> Passage<'a> {
    pub fn beat(self) -> &'a Beat {
        &self.beats[self.index]
    }

    pub const fn is_at_last_beat(self) -> bool {
        self.index + 1 == self.beats.len()
    }

    /// The passage as far as it has happened at a position. While the run plays towards a beat, that is the beat
    /// before.
    pub fn told_at(self, position: u64) -> Option<Self> {
        if self.is_finished || position >= self.beat().position {
            return Some(self);
        }
        Some(Self { index: self.index.checked_sub(1)?, ..self })
    }

    /// The sentences up to the current one. The rule that ends a lesson is not a beat.
    pub fn sentences(self) -> Vec<&'a str> {
        let prose = self.text.split_once(&label!("lessons-rule")).map_or(self.text, |(prose, _)| prose);
        sentences(prose).into_iter().take(self.index + 1).collect()
    }
}

/// A place within a chapter, as the parameter `beat` names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeatLink {
    /// The opening beat with this index.
    Index(usize),
    /// The end of the opening, where the question or the task is open.
    Last,
    FollowUp,
}

impl BeatLink {
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "last" => Some(Self::Last),
            "follow-up" => Some(Self::FollowUp),
            number => number.parse::<usize>().ok()?.checked_sub(1).map(Self::Index),
        }
    }
}

impl LessonPlayer {
    /// The value of the parameter `beat`, unless the chapter is at its start. A link never leads past a question.
    pub(crate) fn beat_parameter(&self) -> Option<String> {
        let course = self.course()?;
        if course.is_at_follow_up() {
            return Some("follow-up".to_owned());
        }
        match self.unfinished_passage().filter(|passage| !passage.is_answer) {
            Some(passage) => (passage.index > 0).then(|| (passage.index + 1).to_string()),
            None => (course.stage() != Stage::Told || self.passage().is_some()).then(|| "last".to_owned()),
        }
    }

    /// `None` if the chapter has no beats here.
    pub(crate) fn passage(&self) -> Option<Passage<'_>> {
        let course = self.course()?;
        let is_answer = match course.stage() {
            Stage::Told => false,
            // A class votes before the answer starts to play.
            Stage::Guessed(_) => self.beat.is_some(),
            // The beats tell another solution than the student's.
            Stage::Shown(StudentResponse::Did) => return None,
            Stage::Shown(_) => true,
        };
        let (beats, text) = if is_answer {
            (&course.beats().answer, &course.beat_words().shows)
        } else {
            (&course.beats().opening, &course.words().says)
        };
        let last = beats.len().checked_sub(1)?;
        Some(Passage {
            beats,
            text,
            index: self.beat.unwrap_or(last).min(last),
            is_answer,
            ends_by_itself: !is_answer || course.beat_words().ends_with_result,
            is_finished: self.beat.is_none(),
        })
    }

    /// The passage, while it still hides the question or the result.
    pub(crate) fn unfinished_passage(&self) -> Option<Passage<'_>> {
        self.passage().filter(|passage| !passage.is_finished)
    }

    /// Selects the beat for a position that the user has reached with the playback controls.
    pub(crate) fn follow_position(&mut self, session: &mut Session) {
        let position = session.position();
        let Some(passage) = self.unfinished_passage().filter(|passage| passage.beat().position != position) else {
            return;
        };
        self.beat = passage.beats.iter().position(|beat| beat.position >= position);
        self.arrive(session);
    }
}
