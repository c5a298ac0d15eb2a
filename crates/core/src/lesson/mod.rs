//! Lessons: ordinary runs with chapters and questions.
//!
//! Each choice carries a condition, so the run decides which one is correct. `crates/course/` generates `lessons/all.json` from
//! scripts and checks their claims. The text is in one file for each language, such as `lessons/en.json`. A
//! [`Lesson`] and its [`Words`] ignore the fields that only a `unit::Unit` holds.

#[doc(hidden)]
pub mod beat;
#[doc(hidden)]
pub mod challenge;
mod course;
#[doc(hidden)]
pub mod goal;
#[doc(hidden)]
pub mod majorities;
#[doc(hidden)]
pub mod path;
#[doc(hidden)]
pub mod story;
#[doc(hidden)]
pub mod unit;
#[doc(hidden)]
pub mod walkthrough;

use crate::scenario::Run;
use crate::session::{Condition, Session};
pub use course::{Course, Guess, Stage};
#[doc(hidden)]
pub use course::{Ordering, Origin, StoryPlace};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const FIRST: &str = include_str!("first.json");

/// A lesson without its words, or a run that stands in the list of lessons and has no chapters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// Its name, by which links know it. It never changes.
    pub name: String,
    /// Its path: the place of its heading in the list.
    pub path: usize,
    /// How long it takes, in minutes.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub minutes: u8,
    /// Its best moment, as a link.
    pub still: String,
    /// The name of the lesson to take next.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub next: String,
    /// Its chapters, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<Chapter>,
    /// The same lesson with other chance: whoever opens it without asking for one sees the first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<Variant>,
}

impl Lesson {
    /// The URL fragment of a card that has no chapters. A walkthrough takes its title and notes from `words`.
    #[doc(hidden)]
    #[must_use]
    pub fn fragment(&self, words: &Words) -> String {
        let translated = walkthrough::Walkthrough::from_link(&self.still).ok().flatten().and_then(|mut it| {
            it.title.clone_from(&words.title);
            it.steps.iter_mut().zip(&words.chapters).for_each(|(step, chapter)| step.note.clone_from(&chapter.says));
            it.link().ok()
        });
        translated.unwrap_or_else(|| self.still.clone())
    }
}

/// A moment of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    /// In which of the variant's runs it is.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub run: usize,
    /// The nodes to look at, by their numbers from 1.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub looks_at: Vec<u8>,
    /// What is asked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub asks: Option<Question>,
}

fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}

/// What is asked. The answer is what holds when it is shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Question {
    /// A node is to be pressed: the one for which the condition holds with its number in the place of 0.
    Node(Condition),
    /// One of these is chosen. If there are words for one more, it stands for none of them. Without conditions, the
    /// text decides the answer.
    Choices(Vec<Condition>),
    /// Something is to be brought about by hand: all of this at the same moment.
    Task(Vec<Condition>),
}

/// The runs of a lesson with some chance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    pub seed: u64,
    /// The runs, as fragments of links, from their start.
    pub runs: Vec<String>,
    /// Where each chapter stands, after how many steps; and where its answer is seen, if it asks.
    pub places: Vec<(u64, Option<u64>)>,
}

impl Variant {
    /// The run of a chapter at a position. `None` if the file is damaged.
    #[must_use]
    pub fn at(&self, chapter: &Chapter, position: u64) -> Option<Session> {
        replay(self.runs.get(chapter.run)?, position)
    }
}

/// Plays the run of a link from its start to a position.
fn replay(link: &str, position: u64) -> Option<Session> {
    let mut session = Session::from_run(Run::from_link(link).ok()??.rewound()).ok()?;
    while session.position() < position && session.step() {}
    Some(session)
}

/// Where a lesson begins, and how it is taken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonStart {
    /// Which variant, from 0.
    pub variant: usize,
    /// Which chapter, from 0.
    pub chapter: usize,
    /// Whether a class votes first: then an answer is shown when somebody asks for it.
    pub has_class: bool,
}

/// The words of a lesson in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Words {
    /// The question that the lesson answers.
    pub title: String,
    /// Words by which it is found, beside those of its title.
    pub found_by: String,
    /// For each chapter what is said.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<ChapterWords>,
}

impl Words {
    /// Whether the title, keywords and chapters contain every word of `query`, ignoring case. A number must follow the
    /// word before it, as in "figure 2", because most lessons contain most digits.
    #[must_use]
    pub fn matches(&self, query: &str) -> bool {
        let chapters = self.chapters.iter().flat_map(|it| [&it.says, &it.asks, &it.then]);
        let texts: Vec<_> =
            [&self.title, &self.found_by].into_iter().chain(chapters).map(|it| it.to_lowercase()).collect();
        let query = query.to_lowercase();
        let words: Vec<_> = query.split_whitespace().collect();
        let mut phrases = words.chunk_by(|_, next| next.parse::<u32>().is_ok()).map(|phrase| phrase.join(" "));
        phrases.all(|phrase| texts.iter().any(|text| text.contains(&phrase)))
    }
}

/// The words of a chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterWords {
    /// The text before the question.
    pub says: String,
    /// The question, if one is asked.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub asks: String,
    /// What can be chosen.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// What is said once the answer is seen.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub then: String,
    /// What the button says that goes on; without it *Next*.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub button: String,
}

/// All lessons with their words, as their two files have them. `None` if a file is damaged or lacks a lesson.
#[must_use]
pub fn all(lessons: &str, words: &str) -> Option<Vec<(Lesson, Words)>> {
    let lessons: Vec<Lesson> = serde_json::from_str(lessons).ok()?;
    let mut words: BTreeMap<String, Words> = serde_json::from_str(words).ok()?;
    lessons.into_iter().map(|lesson| words.remove(&lesson.name).map(|words| (lesson, words))).collect()
}

/// The lesson that a first visit opens, which comes with the page. `words` are its texts.
#[must_use]
pub fn first(words: &str) -> Option<(Lesson, Words)> {
    Some((serde_json::from_str(FIRST).ok()?, serde_json::from_str(words).ok()?))
}
