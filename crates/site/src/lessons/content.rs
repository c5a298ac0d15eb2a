//! Reads what the static articles are made from, in one language: the lessons, the story *Invent Raft*, the tour, their
//! figures and the page's labels.
//!
//! The types mirror the JSON files in `lessons/`, whose fields `docs/maintaining/lessons.md` describes.

use crate::files::Site;
use anyhow::{Context, Result};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

/// The first section of the lesson list, whose lessons follow the paper and are numbered.
pub(super) const COURSE_SECTION: usize = 0;

#[derive(Deserialize)]
pub(super) struct Lesson {
    pub name: String,
    /// The section of the lesson list; see [`COURSE_SECTION`].
    pub path: usize,
    /// The name of the lesson that follows this one, or empty.
    #[serde(default)]
    pub next: String,
    /// `None` for a scenario, which is a ready-made run rather than a lesson.
    minutes: Option<u32>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct LessonText {
    pub title: String,
    /// The name and the URL of the report that the lesson retells.
    pub source: Option<(String, String)>,
    /// The number of a chapter that is only a rule and a note, without a figure.
    pub note_chapter: Option<usize>,
    /// Set for a lesson that is no longer listed.
    pub successor: Option<Successor>,
    pub chapters: Vec<Chapter>,
    pub outline: Vec<OutlineLine>,
    pub answers: Vec<Answer>,
}

/// One step in the outline of a lesson's argument, or a case of the step before it.
#[derive(Deserialize)]
pub(super) struct OutlineLine {
    /// What this step establishes.
    pub result: String,
    pub is_case: bool,
}

#[derive(Deserialize)]
pub(super) struct Successor {
    pub name: String,
    pub title: String,
}

/// A common question, in several phrasings, with its answer.
#[derive(Deserialize)]
pub(super) struct Answer {
    pub questions: Vec<String>,
    pub answer: String,
}

/// The text of a chapter, of its follow-up question, or of its exercise.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Chapter {
    /// The opening text. The question (`asks`) follows it.
    pub says: String,
    pub asks: String,
    pub choices: Vec<String>,
    /// Why each choice is wrong; empty for the correct one.
    pub wrong: Vec<String>,
    /// The indexes of the choices, if they are to be put in order.
    pub order: Vec<usize>,
    /// What happens in the run after the question.
    pub shows: String,
    /// The explanation of the answer.
    pub then: String,
    /// A follow-up question.
    pub why: Option<Box<Self>>,
    pub exercise: Option<Box<Self>>,
}

/// The text of a chapter of the story, or of one of its `trials`: the options that the student can try. The fields are
/// those of [`Chapter`], but split into sentences.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct StoryChapterText {
    pub title: String,
    /// The label of a trial's option.
    pub choice: String,
    pub says: Vec<String>,
    pub asks: String,
    pub shows: Vec<String>,
    pub rule: String,
    pub trials: Vec<Self>,
}

#[derive(Deserialize)]
pub(super) struct StoryChapter {
    pub id: String,
    pub part: usize,
    /// What the student does, such as `"watch"` or `{"repair": …}`.
    pub activity: Value,
}

#[derive(Deserialize)]
pub(super) struct StoryText {
    pub title: String,
    /// The title of each part.
    pub parts: Vec<String>,
    pub chapters: BTreeMap<String, StoryChapterText>,
    /// The boxes of Figure 2.
    #[serde(default)]
    pub figure: Vec<RuleBox>,
}

#[derive(Deserialize)]
pub(super) struct RuleBox {
    pub title: String,
    pub rules: Vec<Rule>,
}

/// A rule of Raft, the failure that it prevents, and the id of the chapter that shows that failure.
#[derive(Deserialize)]
pub(super) struct Rule {
    pub text: String,
    pub prevents: String,
    pub chapter: String,
}

#[derive(Deserialize)]
pub(super) struct Figure {
    pub width: u32,
    pub height: u32,
    pub description: String,
    /// The part of the chapter that the figure's link plays, such as `opening` or `answer`. With `None`, the link only
    /// opens the chapter.
    pub play: Option<String>,
}

/// The story or the tour.
pub(super) struct Story {
    pub name: &'static str,
    /// The paths of its runs and of its text.
    pub file_paths: [String; 2],
    pub chapters: Vec<StoryChapter>,
    pub text: StoryText,
}

impl Story {
    /// `name` identifies it in URLs, such as `invent-raft`, and `stem` in file names, such as `story`.
    fn read(root: &Path, name: &'static str, stem: &str, language: &str) -> Result<Self> {
        let (runs_path, text_path) = (format!("lessons/{stem}.json"), format!("lessons/{language}-{stem}.json"));
        Ok(Self {
            name,
            chapters: read_json(root, &runs_path)?,
            text: read_json(root, &text_path)?,
            file_paths: [runs_path, text_path],
        })
    }
}

pub(super) struct Content {
    pub language: String,
    /// Without the scenarios.
    pub lessons: Vec<(Lesson, LessonText)>,
    pub story: Story,
    pub tour: Story,
    pub figures: BTreeMap<String, Figure>,
    /// The Fluent messages that fit on one line.
    labels: BTreeMap<String, String>,
}

pub(super) fn read_json<T: DeserializeOwned>(root: &Path, relative_path: &str) -> Result<T> {
    serde_json::from_slice(&fs_err::read(root.join(relative_path))?)
        .with_context(|| format!("cannot read {relative_path}"))
}

impl Content {
    pub(super) fn read(root: &Path, language: &str) -> Result<Self> {
        let lessons: Vec<Lesson> = read_json(root, "lessons/all.json")?;
        let mut texts: BTreeMap<String, LessonText> = read_json(root, &format!("lessons/{language}.json"))?;
        let lessons = lessons.into_iter().filter_map(|lesson| texts.remove(&lesson.name).map(|text| (lesson, text)));
        let mut labels = BTreeMap::new();
        for file in Site::read(&root.join("locales").join(language))?.files.values() {
            let messages = str::from_utf8(file)?.lines().filter_map(|line| line.split_once(" = "));
            labels.extend(messages.map(|(id, text)| (id.to_owned(), text.to_owned())));
        }
        // The figures are drawn from a built site, so a new language has none at first.
        let figures_path = format!("www/figures/{language}.json");
        Ok(Self {
            language: language.into(),
            lessons: lessons.filter(|(lesson, text)| lesson.minutes.is_some() && !text.chapters.is_empty()).collect(),
            story: Story::read(root, "invent-raft", "story", language)?,
            tour: Story::read(root, "tour", "tour", language)?,
            figures: if root.join(&figures_path).exists() { read_json(root, &figures_path)? } else { BTreeMap::new() },
            labels,
        })
    }

    /// Joins beats, which are on separate lines, into a paragraph. Chinese has no space between sentences.
    pub(super) fn paragraph(&self, beats: &str) -> String {
        beats.replace('\n', if self.language == "zh" { "" } else { " " })
    }

    /// A message without arguments. The tests of the locales check that each id exists.
    pub(super) fn label<'a>(&'a self, id: &'a str) -> &'a str {
        self.labels.get(id).map_or(id, String::as_str)
    }
}

/// The content of each language into which the story is translated.
pub(super) fn read_languages(repository_root: &Path) -> Result<Vec<Content>> {
    let lessons = Site::read(&repository_root.join("lessons"))?;
    let language_codes = lessons.files.keys().filter_map(|name| name.strip_suffix("-story.json"));
    language_codes.map(|code| Content::read(repository_root, code)).collect()
}
