//! Tracks which sentence of a lesson's chapter is on display.
//!
//! A [`Beat`] ties one sentence to one event of the run. A *passage* is a series of beats. A chapter has up to two: its
//! opening, which leads to its question, and its answer, which plays after the student has responded.

use super::lesson_player::LessonPlayer;
use crate::label;
use crate::lesson::beat::Beat;
use crate::lesson::{Stage, StudentResponse};
use crate::session::Session;

/// A series of beats, and the reader's progress through it.
#[derive(Clone, Copy)]
pub struct Passage<'a> {
    pub beats: &'a [Beat],
    /// The text, with one line for each beat.
    text: &'a str,
    /// The index of the current beat.
    pub index: usize,
    /// Whether this is the chapter's answer, rather than its opening.
    pub is_answer: bool,
    /// Whether the last beat stays on display with the question or the result, and so does not wait for the reader.
    pub ends_by_itself: bool,
    /// Whether the chapter has gone on to its question, its result or its end.
    pub is_finished: bool,
    /// Whether the current beat's sentence appears while its event is still playing.
    is_sentence_early: bool,
}

impl<'a> Passage<'a> {
    pub fn beat(self) -> &'a Beat {
        &self.beats[self.index]
    }

    pub const fn is_at_last_beat(self) -> bool {
        self.index + 1 == self.beats.len()
    }

    /// Whether the current beat's sentence may be shown at `position`.
    pub fn shows_beat_at(self, position: u64) -> bool {
        self.is_finished || self.is_sentence_early || position >= self.beat().position
    }

    /// The text of each beat up to the current one. A lesson ends with a summary that starts with "Rule:", which has no
    /// beat and is left out.
    pub fn texts(self) -> Vec<&'a str> {
        let prose = self.text.split_once(&label!("lessons-rule")).map_or(self.text, |(prose, _)| prose);
        prose.trim().lines().take(self.index + 1).collect()
    }
}

/// A place within a chapter, as the URL parameter `beat` names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeatParameter {
    /// The opening beat with this index.
    Index(usize),
    /// The end of the opening, where the question or the task is open.
    Last,
    /// The further question or exercise after the chapter's answer.
    FollowUp,
}

impl BeatParameter {
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "last" => Some(Self::Last),
            "follow-up" => Some(Self::FollowUp),
            number => number.parse::<usize>().ok()?.checked_sub(1).map(Self::Index),
        }
    }
}

impl LessonPlayer {
    /// The value of the URL parameter `beat`; `None` at the chapter's start. Once the student has responded, it stays
    /// `last`, so that a link never gives away the answer.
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

    /// The chapter's opening or its answer, depending on the student's progress. `None` if that has no beats.
    pub(crate) fn passage(&self) -> Option<Passage<'_>> {
        let course = self.course()?;
        let is_answer = match course.stage() {
            // The student has not responded yet.
            Stage::Told => false,
            // The student has responded. In a class, the beats of the answer start only when the lecturer reveals it.
            Stage::Guessed(_) => self.beat_index.is_some(),
            // The student has solved the task, and the beats would describe the lesson's solution instead.
            Stage::Shown(StudentResponse::Did) => return None,
            Stage::Shown(_) => true,
        };
        // `shows` is the text of the answer, and `says` that of the opening.
        let (beats, text) = if is_answer {
            (&course.beats().answer, &course.beat_wording().shows)
        } else {
            (&course.beats().opening, &course.words().says)
        };
        let last_index = beats.len().checked_sub(1)?;
        Some(Passage {
            beats,
            text,
            index: self.beat_index.unwrap_or(last_index).min(last_index),
            is_answer,
            ends_by_itself: !is_answer || course.beat_wording().ends_with_result,
            is_finished: self.beat_index.is_none(),
            is_sentence_early: self.has_movement_begun,
        })
    }

    /// The passage, while it still hides the question or the result.
    pub(crate) fn unfinished_passage(&self) -> Option<Passage<'_>> {
        self.passage().filter(|passage| !passage.is_finished)
    }

    /// Selects the beat for a position that the user has reached with the playback controls.
    pub(crate) fn sync_beat_with_position(&mut self, session: &mut Session) {
        let position = session.position();
        let Some(passage) = self.unfinished_passage().filter(|passage| passage.beat().position != position) else {
            return;
        };
        self.beat_index = passage.beats.iter().position(|beat| beat.position >= position);
        self.has_movement_begun = false;
        self.arrive(session);
    }
}
