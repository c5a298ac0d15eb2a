//! Lessons: recorded runs that are narrated to a student, with questions on the way.
//!
//! - A [`Lesson`] answers one question about Raft or KRaft, such as how a leader is elected.
//! - A [`Chapter`] is one screen of a lesson. It plays a run up to some position, and may then ask a [`Question`]. A
//!   choice usually carries a condition, so the run itself decides which one is correct.
//! - A [beat](beat::Beat) is one sentence of a chapter, together with the event that it describes.
//! - A [challenge] ends a lesson: the student has to reach a goal on a live cluster.
//! - The [story] is the introductory lesson, in which the student invents Raft.
//! - A [walkthrough] is a presentation that a user puts together from their own runs.
//! - A [`Course`] tracks one student's progress through a lesson, the story or a walkthrough.
//!
//! `crates/course/` generates the lessons from scripts and checks their claims, and [`mod@file`] reads the result.

pub mod beat;
pub mod challenge;
mod content;
mod course;
pub mod file;
pub mod goal;
pub mod journey;
pub mod majorities;
pub mod movement;
pub mod path;
pub mod story;
pub mod walkthrough;
mod wording;

use crate::scenario::Run;
use crate::session::Session;
pub use content::{Chapter, Exercise, Lesson, LessonStart, Question, Timing, Variant};
pub use course::{Course, Stage, StudentResponse};
pub use course::{Ordering, Origin, StoryPlace};
pub use wording::{Answer, ChallengeWording, ChapterWording, FollowUp, Notes, OutlineLine, Successor};

/// Plays the run of a link from its start to a position. `None` if the link is invalid.
pub fn replay(link: &str, position: u64) -> Option<Session> {
    let mut session = Session::from_run(Run::from_link(link).ok()??.rewound()).ok()?;
    while session.position() < position && session.step() {}
    Some(session)
}
