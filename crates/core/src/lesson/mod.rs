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
//! `crates/course/` generates `lessons/all.json` from scripts and checks their claims. The text is in one file for each
//! language, such as `lessons/en.json`. [`Lesson`] and [`LessonWording`] hold only part of these files: they are public
//! API, so a new field would break callers. A [`unit::Unit`] holds everything.

#[doc(hidden)]
pub mod beat;
#[doc(hidden)]
pub mod challenge;
mod course;
#[doc(hidden)]
pub mod goal;
#[doc(hidden)]
pub mod journey;
#[doc(hidden)]
pub mod majorities;
#[doc(hidden)]
pub mod movement;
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
pub use course::{Course, Stage, StudentResponse};
#[doc(hidden)]
pub use course::{Ordering, Origin, StoryPlace};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The lesson of a first visit. It is compiled in, so that it needs no download.
const FIRST_LESSON_JSON: &str = include_str!("first.json");

/// A lesson without its text, which is in a [`LessonWording`]: its chapters, and the runs that they show.
///
/// The list of lessons also offers plain runs and walkthroughs. Each is stored as a `Lesson` without chapters, and
/// choosing it opens the link in [`Self::still`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// The id that links use. It never changes.
    pub name: String,
    /// The list of lessons groups them under headings, and this is the index of its group. It is not the lesson's
    /// number on the learning path.
    pub path: usize,
    /// How long it takes, in minutes.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub minutes: u8,
    /// The link fragment of the moment that the thumbnail shows, like a still from a film.
    pub still: String,
    /// The name of the lesson to take next.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub next: String,
    /// Its chapters, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<Chapter>,
    /// The lesson's runs for different seeds. The first variant is the default.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<Variant>,
}

impl Lesson {
    /// The URL fragment that opens an entry without chapters. A walkthrough takes its title and notes from `wording`.
    #[doc(hidden)]
    #[must_use]
    pub fn fragment(&self, wording: &LessonWording) -> String {
        let translated_link =
            walkthrough::Walkthrough::from_link(&self.still).ok().flatten().and_then(|mut walkthrough| {
                walkthrough.title.clone_from(&wording.title);
                for (step, chapter) in walkthrough.steps.iter_mut().zip(&wording.chapters) {
                    step.note.clone_from(&chapter.says);
                }
                walkthrough.link().ok()
            });
        translated_link.unwrap_or_else(|| self.still.clone())
    }
}

/// One screen of a lesson: a moment of a run, and perhaps a question about it. The position of that moment depends on
/// the seed, so it is in [`Variant::places`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chapter {
    /// The index of its run in [`Variant::runs`].
    #[serde(default, skip_serializing_if = "is_zero")]
    pub run: usize,
    /// The nodes to highlight, numbered from 1.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub looks_at: Vec<u8>,
    /// The question or the task, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub asks: Option<Question>,
}

fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}

/// A question or a task. The correct answer is the one whose condition holds at the position that reveals it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Question {
    /// The student selects a node. It is correct if the condition holds with that node's number in place of 0.
    Node(Condition),
    /// The student chooses one of these conditions. If the text has one more choice, that choice means "none of them".
    /// Without conditions, the text specifies the answer.
    Choices(Vec<Condition>),
    /// The student acts on the cluster until all of these conditions hold at once.
    Task(Vec<Condition>),
}

/// The runs of a lesson for one seed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    pub seed: u64,
    /// The link fragments of the runs. Each is replayed from its start.
    pub runs: Vec<String>,
    /// For each chapter, its position in steps and, if it has a question, the position that reveals the answer.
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

/// The options with which a lesson is opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonStart {
    /// The index of the variant.
    pub variant: usize,
    /// The index of the chapter.
    pub chapter: usize,
    /// Whether a class votes first, so that an answer is shown only on request.
    pub has_class: bool,
}

/// The text of a lesson in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonWording {
    /// The question that the lesson answers.
    pub title: String,
    /// Search keywords, in addition to the title.
    pub found_by: String,
    /// The text of each chapter.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<ChapterWording>,
}

impl LessonWording {
    /// Whether the title, keywords and chapters contain every word of `query`, ignoring case. A number must follow the
    /// word before it, as in "figure 2", because most lessons contain most digits.
    #[must_use]
    pub fn matches(&self, query: &str) -> bool {
        let chapter_texts = self.chapters.iter().flat_map(|wording| [&wording.says, &wording.asks, &wording.then]);
        let texts: Vec<_> =
            [&self.title, &self.found_by].into_iter().chain(chapter_texts).map(|text| text.to_lowercase()).collect();
        let query = query.to_lowercase();
        let words: Vec<_> = query.split_whitespace().collect();
        let mut phrases = words.chunk_by(|_, next| next.parse::<u32>().is_ok()).map(|phrase| phrase.join(" "));
        phrases.all(|phrase| texts.iter().any(|text| text.contains(&phrase)))
    }
}

/// The text of a chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterWording {
    /// The text before the question.
    pub says: String,
    /// The question, if one is asked.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub asks: String,
    /// The answer choices.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// The text that follows the answer.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub then: String,
    /// The label of the button that continues the lesson. If it is empty, the label is *Next*.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub button: String,
}

/// Some questions have no conditions, and their right choice is the one whose `wrong` text is empty. A
/// [`LessonWording`] lacks those texts, so this gives such questions conditions that always select that choice.
fn add_fixed_answers(lesson: &mut Lesson, text: &Value) {
    const NEVER: Condition = Condition::Leaders(u32::MAX);
    const ALWAYS: Condition = Condition::Copies { offset: u64::MAX, count: 0 };
    for (index, chapter) in lesson.chapters.iter_mut().enumerate() {
        if let Some(Question::Choices(conditions)) = &mut chapter.asks
            && conditions.is_empty()
            && let Some(corrections) = text["chapters"][index]["wrong"].as_array()
        {
            conditions.extend(corrections.iter().map(|correction| if correction == "" { ALWAYS } else { NEVER }));
        }
    }
}

/// Parses the lessons file and the text file of one language. `None` if a file is damaged or a lesson has no text.
#[must_use]
pub fn all(lessons_json: &str, wording_json: &str) -> Option<Vec<(Lesson, LessonWording)>> {
    let lessons: Vec<Lesson> = serde_json::from_str(lessons_json).ok()?;
    let texts: BTreeMap<String, Value> = serde_json::from_str(wording_json).ok()?;
    let with_wording = |mut lesson: Lesson| {
        let text = texts.get(&lesson.name)?;
        add_fixed_answers(&mut lesson, text);
        Some((lesson, LessonWording::deserialize(text).ok()?))
    };
    lessons.into_iter().map(with_wording).collect()
}

/// The lesson of a first visit, which is embedded in the page. `wording_json` is its text.
#[must_use]
pub fn first(wording_json: &str) -> Option<(Lesson, LessonWording)> {
    Some((serde_json::from_str(FIRST_LESSON_JSON).ok()?, serde_json::from_str(wording_json).ok()?))
}
