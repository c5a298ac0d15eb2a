//! Loads complete [lessons](super), by joining `lessons/all.json` with the text file of one language.
//!
//! The released [`Lesson`] and [`LessonWording`] cannot gain fields. A [`Unit`] therefore wraps them, and adds what
//! else those files hold, such as the final challenge and the explanations of wrong answers.

use super::beat::{BeatWording, Beats};
use super::challenge::Challenge;
use super::majorities::Group;
use super::story::Story;
use super::{ChapterWording, Lesson, LessonWording};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Everything that is needed to play one lesson in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unit {
    /// Set if this lesson is the [story](super::story). It then holds the runs, and `lesson` has only placeholder
    /// chapters.
    pub story: Option<Arc<Story>>,
    pub lesson: Lesson,
    pub wording: LessonWording,
    pub challenge: Option<Challenge>,
    pub notes: Notes,
    /// For each chapter, why each choice is wrong; empty for the correct one. A question that asks for a node has one
    /// text, with the placeholder `{node}`.
    pub corrections: Vec<Vec<String>>,
    /// For each chapter, the question that follows it and asks for a reason.
    pub follow_ups: Vec<Option<FollowUp>>,
    /// For each chapter, the exercise that follows it.
    pub exercises: Vec<Option<Exercise>>,
    /// For each of the first chapters, the [majority](super::majorities) whose nodes the student selects in it.
    pub groups: Vec<Group>,
    /// The common questions for which the search offers this lesson.
    pub answers: Vec<Answer>,
    /// For each [variant](super::Variant) and each chapter, the [events that its sentences describe](super::beat).
    /// Empty if the lesson has none.
    pub beats: Vec<Vec<Beats>>,
    /// For each chapter, the text that goes with its beats.
    pub beat_wordings: Vec<BeatWording>,
}

/// A common question that a lesson answers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// The chapter that demonstrates the answer, from 1.
    pub chapter: usize,
    /// The question to display, followed by other phrasings for the search.
    pub questions: Vec<String>,
    /// The answer. It must be true in general, not only of the chapter's run.
    pub answer: String,
}

/// A second question after a chapter's own, which asks for the reason behind the answer.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct FollowUp {
    #[serde(flatten)]
    pub words: ChapterWording,
    /// Why each choice is wrong; empty for the correct one.
    pub wrong: Vec<String>,
    /// If the student has to put the choices in order, their indexes in the correct order. `wrong` then has the text to
    /// show when a choice is picked too early.
    #[serde(default)]
    pub order: Vec<usize>,
}

/// A line in the outline of a lesson's argument.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OutlineLine {
    /// The first and the last chapter that examine it, from 1.
    pub chapters: [usize; 2],
    /// The text until those chapters are finished.
    pub question: String,
    /// The text that replaces the question afterwards.
    pub result: String,
    /// Whether the line is one branch of a case distinction. It then belongs under the closest earlier line that is
    /// not.
    #[serde(default)]
    pub is_case: bool,
}

/// A small challenge between two chapters, which is not graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub challenge: Challenge,
    pub wording: ChallengeWording,
}

/// The text of a lesson that belongs to no chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Notes {
    pub challenge: ChallengeWording,
    /// The same text with `{1}`, `{2}` and so on for the nodes whose roles vary.
    #[serde(skip)]
    pub template: ChallengeWording,
    /// The name and the URL of the report that the lesson retells.
    pub source: Vec<String>,
    /// The number of a chapter that is shown as a note under the previous answer, from 1.
    pub note_chapter: Option<usize>,
    /// The section of the Raft paper that the lesson follows, such as `5.2`.
    pub section: String,
    /// Set for a lesson that is no longer listed. Its links and results remain valid.
    pub successor: Option<Successor>,
    pub outline: Vec<OutlineLine>,
}

/// The lesson that replaces an unlisted one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Successor {
    pub name: String,
    pub title: String,
}

/// The text of a [`Challenge`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChallengeWording {
    /// The description of the initial situation.
    pub says: String,
    /// The task.
    pub asks: String,
    /// The headline above the closing text, if reaching the goal is not a success, as in "The attack fails."
    pub verdict: String,
    /// The closing text, which is shown once the goal is reached.
    pub then: String,
    pub hints: Vec<String>,
    /// For each check of [`Challenge::goal`], the text to show while that check does not hold.
    pub lacks: Vec<String>,
    /// The explanation for each of [`Challenge::failures`].
    pub failures: Vec<String>,
    /// The label for each of [`Challenge::runs`], if the student can choose among several.
    pub settings: Vec<String>,
    /// Why each of those settings fails by itself; empty for one that can succeed.
    pub wrong_settings: Vec<String>,
}

/// Replaces each role, such as `{2}`, with the name of its node.
fn fill_roles(text: &str, node_name_of: impl Fn(u8) -> String) -> String {
    (1..=9).fold(text.to_owned(), |text, role| text.replace(&format!("{{{role}}}"), &node_name_of(role)))
}

impl ChallengeWording {
    pub fn as_chapter(&self) -> ChapterWording {
        let Self { says, asks, then, .. } = self.clone();
        ChapterWording { says, asks, then, ..ChapterWording::default() }
    }

    /// Fills the placeholders of a template from [`Challenge::roles`]. Without roles, `{2}` is node 2.
    #[must_use]
    pub fn with_roles(&self, roles: &[u8]) -> Self {
        let mut wording = self.clone();
        let list_texts = [&mut wording.hints, &mut wording.lacks, &mut wording.failures].into_iter().flatten();
        for text in list_texts
            .chain([&mut wording.says, &mut wording.asks, &mut wording.then])
            .filter(|text| text.contains('{'))
        {
            *text = fill_roles(text, |role| roles.get(usize::from(role) - 1).unwrap_or(&role).to_string());
        }
        wording
    }

    /// The task of a template, with `N` in place of each node.
    #[must_use]
    pub fn general_task(&self) -> String {
        fill_roles(&self.asks, |_| "N".to_owned())
    }
}

/// An entry of `lessons/all.json`.
#[derive(Deserialize)]
struct LessonEntry {
    #[serde(flatten)]
    lesson: Lesson,
    challenge: Option<Challenge>,
    #[serde(default)]
    beats: Vec<Vec<Beats>>,
    /// By the number of the chapter that they follow.
    #[serde(default)]
    exercises: BTreeMap<String, Challenge>,
    #[serde(default)]
    groups: Vec<Group>,
}

/// An entry of a language's file.
#[derive(Deserialize)]
struct TextEntry {
    title: String,
    /// Keywords for the search.
    found_by: String,
    #[serde(default)]
    chapters: Vec<ChapterEntry>,
    #[serde(default)]
    answers: Vec<Answer>,
    #[serde(flatten)]
    notes: Notes,
}

/// A chapter in a language's file. `wrong` says why each choice is wrong.
#[derive(Deserialize)]
struct ChapterEntry {
    #[serde(flatten)]
    words: ChapterWording,
    #[serde(default)]
    wrong: Vec<String>,
    /// The follow-up question.
    why: Option<FollowUp>,
    exercise: Option<ChallengeWording>,
    #[serde(flatten)]
    beat_words: BeatWording,
}

fn build_unit(LessonEntry { lesson, challenge, beats, mut exercises, groups }: LessonEntry, text: TextEntry) -> Unit {
    let TextEntry { title, found_by, mut chapters, answers, mut notes } = text;
    // The file has the template. Until the student gets a variation of the challenge, `{2}` simply becomes node 2.
    (notes.challenge, notes.template) = (notes.challenge.with_roles(&[]), notes.challenge);
    let follow_ups = chapters.iter_mut().map(|entry| entry.why.take()).collect();
    let take_exercise = |(chapter, number): (&mut ChapterEntry, usize)| {
        Some(Exercise { challenge: exercises.remove(&number.to_string())?, wording: chapter.exercise.take()? })
    };
    let exercises = chapters.iter_mut().zip(1..).map(take_exercise).collect();
    let beat_wordings = chapters.iter().map(|chapter| chapter.beat_words.clone()).collect();
    let (chapters, corrections) = chapters.into_iter().map(|entry| (entry.words, entry.wrong)).unzip();
    let wording = LessonWording { title, found_by, chapters };
    let base = Unit::from((lesson, wording));
    Unit { challenge, notes, corrections, follow_ups, exercises, groups, answers, beats, beat_wordings, ..base }
}

impl Unit {
    pub const fn is_listed(&self) -> bool {
        self.notes.successor.is_none()
    }

    /// The number of chapters, with the challenge.
    pub fn step_count(&self) -> usize {
        self.wording.chapters.len() + usize::from(self.challenge.is_some())
    }
}

impl From<(Lesson, LessonWording)> for Unit {
    fn from((lesson, wording): (Lesson, LessonWording)) -> Self {
        Self {
            story: None,
            lesson,
            wording,
            challenge: None,
            notes: Notes::default(),
            corrections: Vec::new(),
            follow_ups: Vec::new(),
            exercises: Vec::new(),
            groups: Vec::new(),
            answers: Vec::new(),
            beats: Vec::new(),
            beat_wordings: Vec::new(),
        }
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
pub fn all(lessons_json: &str, wording_json: &str) -> Option<Vec<Unit>> {
    let lessons: Vec<LessonEntry> = serde_json::from_str(lessons_json).ok()?;
    let mut texts: BTreeMap<String, TextEntry> = serde_json::from_str(wording_json).ok()?;
    lessons.into_iter().map(|entry| texts.remove(&entry.lesson.name).map(|text| build_unit(entry, text))).collect()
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

/// The lesson in a file of its own. `None` if the file is damaged.
#[doc(hidden)]
#[must_use]
pub fn from_lesson_file(file: &str) -> Option<Unit> {
    let LessonFile { story, runs, text } = serde_json::from_str(file).ok()?;
    match story {
        Some(name) => Story::read(&name, &runs, &text).map(Unit::from),
        None => all(&runs, &text)?.pop(),
    }
}

/// The lesson of a first visit, which is part of the page.
#[must_use]
pub fn first(wording_json: &str) -> Option<Unit> {
    Some(build_unit(serde_json::from_str(super::FIRST_LESSON_JSON).ok()?, serde_json::from_str(wording_json).ok()?))
}
