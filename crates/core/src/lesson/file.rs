//! Reads [`Lesson`]s from the files that `crates/course` generates.
//!
//! `lessons/all.json` has a [`LessonEntry`] for each lesson, with its runs and questions. The text is in one file for
//! each language, such as `lessons/en.json`, so that a page downloads only its own. The site builder and the browser
//! tests read these files too.

use super::beat::{BeatWording, Beats};
use super::challenge::Challenge;
use super::story::Story;
use super::{
    Answer, ChallengeWording, Chapter, ChapterWording, Exercise, FollowUp, Lesson, Notes, Question, Timing, Variant,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A [`Lesson`] without its text.
#[derive(Default, Serialize, Deserialize)]
pub struct LessonEntry {
    pub name: String,
    #[serde(rename = "path")]
    pub topic: usize,
    #[serde(default, skip_serializing_if = "is_zero")]
    pub minutes: u8,
    #[serde(rename = "still")]
    pub thumbnail_link: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub next: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<ChapterEntry>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<VariantEntry>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub challenge: Option<Challenge>,
    /// For each variant, the beats of each chapter. Empty if the lesson has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub beats: Vec<Vec<Beats>>,
}

/// The part of a [`Chapter`] that is the same in every variant and language.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChapterEntry {
    #[serde(default, skip_serializing_if = "is_zero")]
    pub run: usize,
    #[serde(rename = "looks_at", default, skip_serializing_if = "Vec::is_empty")]
    pub highlighted_nodes: Vec<u8>,
    #[serde(rename = "asks", skip_serializing_if = "Option::is_none")]
    pub question: Option<Question>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exercise: Option<Challenge>,
}

/// A [`Variant`], with the positions of the chapters in its runs.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VariantEntry {
    pub seed: u64,
    pub runs: Vec<String>,
    /// [`Timing::position`] and [`Timing::answer_position`] of each chapter.
    #[serde(rename = "places")]
    pub positions: Vec<(u64, Option<u64>)>,
}

fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}

/// An entry of a language's file.
#[derive(Deserialize)]
struct LessonText {
    title: String,
    #[serde(rename = "found_by")]
    keywords: String,
    #[serde(default)]
    chapters: Vec<ChapterText>,
    #[serde(default)]
    answers: Vec<Answer>,
    #[serde(flatten)]
    notes: Notes,
}

#[derive(Deserialize)]
struct ChapterText {
    #[serde(flatten)]
    wording: ChapterWording,
    #[serde(flatten)]
    beat_wording: BeatWording,
    #[serde(rename = "why")]
    follow_up: Option<FollowUp>,
    exercise: Option<ChallengeWording>,
}

/// Joins a lesson with its text. `None` if they do not match.
fn join(entry: LessonEntry, text: LessonText) -> Option<Lesson> {
    let LessonEntry { name, topic, minutes, thumbnail_link, next, chapters, variants, challenge, beats } = entry;
    let LessonText { title, keywords, chapters: chapter_texts, answers, mut notes } = text;
    // A scenario has no variants, and its chapters are only text.
    let fits = |variant: &VariantEntry| {
        chapters.len() == chapter_texts.len() && variant.positions.len() == chapters.len() && !variant.runs.is_empty()
    };
    if !variants.iter().all(fits) {
        return None;
    }
    let mut chapter_entries = chapters.into_iter();
    let mut chapters = Vec::new();
    for ChapterText { wording, beat_wording, follow_up, exercise: exercise_wording } in chapter_texts {
        let ChapterEntry { run, highlighted_nodes, question, exercise } = chapter_entries.next().unwrap_or_default();
        let exercise = exercise.zip(exercise_wording).map(|(challenge, wording)| Exercise { challenge, wording });
        let timings = Vec::new();
        chapters.push(Chapter {
            run,
            highlighted_nodes,
            question,
            wording,
            beat_wording,
            follow_up,
            exercise,
            timings,
        });
    }
    let mut beats = beats.into_iter();
    for variant in &variants {
        let mut variant_beats = beats.next().unwrap_or_default().into_iter();
        for (chapter, &(position, answer_position)) in chapters.iter_mut().zip(&variant.positions) {
            chapter.timings.push(Timing { position, answer_position, beats: variant_beats.next().unwrap_or_default() });
        }
    }
    let variants = variants.into_iter().map(|VariantEntry { seed, runs, .. }| Variant { seed, runs }).collect();
    // The file has the template. Until the student gets a variation of the challenge, `{2}` simply becomes node 2.
    (notes.challenge, notes.template) = (notes.challenge.with_roles(&[]), notes.challenge);
    Some(Lesson {
        name,
        title,
        keywords,
        topic,
        minutes,
        thumbnail_link,
        next,
        variants,
        chapters,
        challenge,
        notes,
        answers,
        story: None,
    })
}

/// The file that holds one lesson in one language, as the site builder writes it.
#[derive(Deserialize)]
struct LessonFile {
    /// The id of the story or the tour.
    story: Option<String>,
    /// The lesson's part of the shared files, as JSON.
    runs: String,
    text: String,
}

impl Lesson {
    /// Parses `lessons/all.json` and the text of one language. `None` if a file is damaged, or the two do not match.
    #[must_use]
    pub fn read_all(lessons_json: &str, text_json: &str) -> Option<Vec<Self>> {
        let entries: Vec<LessonEntry> = serde_json::from_str(lessons_json).ok()?;
        let mut texts: BTreeMap<String, LessonText> = serde_json::from_str(text_json).ok()?;
        entries.into_iter().map(|entry| texts.remove(&entry.name).and_then(|text| join(entry, text))).collect()
    }

    /// Parses the file that a link to a single lesson downloads. `None` if it is damaged.
    #[must_use]
    pub fn read_linked(json: &str) -> Option<Self> {
        let LessonFile { story, runs, text } = serde_json::from_str(json).ok()?;
        match story {
            Some(name) => Story::read(&name, &runs, &text).map(Self::from),
            None => Self::read_all(&runs, &text)?.pop(),
        }
    }
}
