//! A lesson with the parts that the released [`Lesson`] and [`Words`] cannot hold. Both are read from the same files.

use super::challenge::Challenge;
use super::story::Story;
use super::{ChapterWords, Lesson, Words};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unit {
    /// Set for the story, whose chapters have their runs there.
    pub story: Option<Arc<Story>>,
    pub lesson: Lesson,
    pub words: Words,
    pub challenge: Option<Challenge>,
    pub notes: Notes,
    /// For each chapter, why each choice is wrong; empty for the correct one. A question for a node has one text, with
    /// `{node}`.
    pub corrections: Vec<Vec<String>>,
}

/// The text of a lesson that belongs to no chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Notes {
    pub challenge: ChallengeWords,
    /// The name and the URL of the report that the lesson retells.
    pub source: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChallengeWords {
    pub says: String,
    pub asks: String,
    pub then: String,
    pub hints: Vec<String>,
    /// One for each of [`Challenge::failures`].
    pub failures: Vec<String>,
    /// One for each of [`Challenge::runs`], if there are several.
    pub settings: Vec<String>,
}

/// An entry of `lessons/all.json`.
#[derive(Deserialize)]
struct LessonEntry {
    #[serde(flatten)]
    lesson: Lesson,
    challenge: Option<Challenge>,
}

/// An entry of a language's file.
#[derive(Deserialize)]
struct TextEntry {
    title: String,
    found_by: String,
    #[serde(default)]
    chapters: Vec<ChapterEntry>,
    #[serde(flatten)]
    notes: Notes,
}

#[derive(Deserialize)]
struct ChapterEntry {
    #[serde(flatten)]
    words: ChapterWords,
    #[serde(default)]
    wrong: Vec<String>,
}

fn join(LessonEntry { lesson, challenge }: LessonEntry, text: TextEntry) -> Unit {
    let TextEntry { title, found_by, chapters, notes } = text;
    let (chapters, corrections) = chapters.into_iter().map(|it| (it.words, it.wrong)).unzip();
    Unit { story: None, lesson, words: Words { title, found_by, chapters }, challenge, notes, corrections }
}

impl Unit {
    /// The number of chapters, with the challenge.
    pub(crate) fn step_count(&self) -> usize {
        self.words.chapters.len() + usize::from(self.challenge.is_some())
    }
}

impl From<(Lesson, Words)> for Unit {
    fn from((lesson, words): (Lesson, Words)) -> Self {
        Self { story: None, lesson, words, challenge: None, notes: Notes::default(), corrections: Vec::new() }
    }
}

impl From<Story> for Unit {
    fn from(story: Story) -> Self {
        let unit = story.as_lesson().into();
        Self { story: Some(Arc::new(story)), ..unit }
    }
}

/// All lessons. `None` if a file is damaged or lacks a lesson.
#[must_use]
pub fn all(lessons: &str, words: &str) -> Option<Vec<Unit>> {
    let lessons: Vec<LessonEntry> = serde_json::from_str(lessons).ok()?;
    let mut texts: BTreeMap<String, TextEntry> = serde_json::from_str(words).ok()?;
    lessons.into_iter().map(|entry| texts.remove(&entry.lesson.name).map(|text| join(entry, text))).collect()
}

/// The lesson of a first visit, which is part of the page.
#[must_use]
pub fn first(words: &str) -> Option<Unit> {
    Some(join(serde_json::from_str(super::FIRST).ok()?, serde_json::from_str(words).ok()?))
}
