//! A walkthrough: a presentation that a user, such as a teacher, puts together and shares as a link or a file.
//!
//! Most of its steps are *moments*: a run paused at some position, with a note, a question or a goal for the reader.
//! Each moment holds its own run, so steps can come from different branches in any order. A step can instead include
//! chapters of a built-in lesson.
//!
//! These types are the file format; see `docs/guides/walkthroughs.md`.

use super::goal;
use crate::scenario::document::Document;
use crate::scenario::link::{self, LinkError};
use crate::scenario::v1::DocumentKind;
use crate::scenario::{Code, InputError, Run, plain, read_json};
use crate::session::{Condition, NOTE_CHARS_MAX, Session};
use serde::{Deserialize, Serialize};

pub const STEPS_MAX: usize = 50;
pub const CHOICES_MAX: usize = 6;
/// The maximum length of a title or a choice, in characters.
pub const LINE_MAX: usize = 120;
/// A step is replayed without a progress bar, so its run must be short.
pub const EVENTS_MAX: u64 = 100_000;

/// One step of a walkthrough: a moment of a run with the author's text, or a reference to a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Step {
    /// The link to the moment.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub link: String,
    /// `simple`, `protocol` or the name of a tab. Any other value leaves the view as it is.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub view: String,
    /// The note, or the question if there are choices.
    pub note: String,
    /// Blank choices are ignored.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// The correct choice, from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub right: Option<usize>,
    /// Shown after the reader has answered.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub explanation: String,
    /// The name of a goal that the reader must reach from this moment.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub goal: String,
    /// The id of a lesson to include. Such a step has no moment and no text of its own.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub lesson: String,
    /// The first and the last chapter to include, from 1; the challenge follows the last chapter. `None` includes all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chapters: Option<[u16; 2]>,
}

/// A presentation of annotated moments of runs, which a user has put together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Walkthrough {
    /// The version of the format. Its key also identifies a JSON file as a walkthrough.
    raftwerk_walkthrough: u16,
    #[serde(default)]
    pub title: String,
    pub steps: Vec<Step>,
}

/// Why the text of a step cannot be shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StepError {
    #[error("a text has {length} characters, but the limit is {limit}")]
    TooLong { length: usize, limit: usize },
    #[error("a question needs 2 to {CHOICES_MAX} choices")]
    ChoiceCount,
    #[error("the correct answer is not one of the choices")]
    NoSuchChoice,
    #[error("a step cannot have both a goal and choices")]
    GoalWithChoices,
}

fn check_length(text: &str, limit: usize) -> Option<StepError> {
    let length = text.chars().count();
    (length > limit).then_some(StepError::TooLong { length, limit })
}

impl Step {
    /// A step at the current moment of a run. Later commands are not included.
    #[must_use]
    pub fn at(session: &Session) -> Self {
        Self { link: Run { chapters: Vec::new(), ..session.detached().run() }.to_link(), ..Self::default() }
    }

    /// A step that includes a whole lesson.
    #[must_use]
    pub fn of_lesson(name: &str) -> Self {
        Self { lesson: name.to_owned(), ..Self::default() }
    }

    #[must_use]
    pub const fn is_lesson(&self) -> bool {
        !self.lesson.is_empty()
    }

    /// Checks everything except the text. An error holds the name of the field and a message.
    fn check_structure(&self) -> Result<(), (&str, String)> {
        if self.chapters.is_some_and(|[first, last]| !self.is_lesson() || first == 0 || last < first) {
            return Err(("chapters", "expected the first and the last chapter of a lesson, counted from 1".into()));
        }
        if self.is_lesson() {
            // All other fields must have their defaults.
            if *self != (Self { view: self.view.clone(), chapters: self.chapters, ..Self::of_lesson(&self.lesson) }) {
                return Err(("lesson", "a step with a lesson can only have `chapters` and `view`".into()));
            }
            return Ok(());
        }
        let run = self.run().map_err(|error| ("link", error.to_string()))?;
        if !self.goal.is_empty() && self.goal_in(&run).is_none() {
            return Err(("goal", format!("this run has no goal `{}`", plain(&self.goal, LINE_MAX))));
        }
        Ok(())
    }

    pub(super) fn goal_in(&self, run: &Run) -> Option<Condition> {
        goal::named(&self.goal, run.replicas.saturating_add(run.extensions.reserve_nodes))
    }

    /// The choices that are not blank, with their positions.
    pub fn options(&self) -> impl Iterator<Item = (usize, &str)> {
        self.choices.iter().map(|choice| choice.trim()).enumerate().filter(|(_, choice)| !choice.is_empty())
    }

    /// The first problem with the step's text or choices.
    #[must_use]
    pub fn error(&self) -> Option<StepError> {
        if !self.goal.is_empty() && self.options().next().is_some() {
            return Some(StepError::GoalWithChoices);
        }
        if !matches!(self.options().count(), 0 | 2..=CHOICES_MAX) {
            return Some(StepError::ChoiceCount);
        }
        if self.right.is_some_and(|right| self.options().all(|(index, _)| index != right)) {
            return Some(StepError::NoSuchChoice);
        }
        let note_error =
            [&self.note, &self.explanation].into_iter().find_map(|text| check_length(text, NOTE_CHARS_MAX));
        note_error.or_else(|| self.options().find_map(|(_, choice)| check_length(choice, LINE_MAX)))
    }

    /// # Errors
    /// If the link is invalid or its run is too long.
    pub fn run(&self) -> Result<Run, LinkError> {
        let run = Run::from_link(link::fragment_of(&self.link))?.ok_or(LinkError::Damaged)?;
        if run.commands.last().map_or(0, |last| last.step).max(run.position) > EVENTS_MAX {
            let message = format!("the run has more than {EVENTS_MAX} events");
            return Err(InputError::new(Code::TooMuch, "link", message).into());
        }
        Ok(Run { chapters: Vec::new(), ..run })
    }

    /// # Errors
    /// If the run cannot be replayed.
    pub fn open(&self) -> Result<Session, LinkError> {
        Ok(Session::from_run(self.run()?)?)
    }
}

impl Default for Walkthrough {
    fn default() -> Self {
        Self::new(String::new(), Vec::new())
    }
}

impl Document for Walkthrough {
    const KIND: DocumentKind = DocumentKind::Walkthrough;

    fn links(&mut self) -> impl Iterator<Item = &mut String> {
        self.steps.iter_mut().filter(|step| !step.is_lesson()).map(|step| &mut step.link)
    }
}

impl Walkthrough {
    #[must_use]
    pub const fn new(title: String, steps: Vec<Step>) -> Self {
        Self { raftwerk_walkthrough: 1, title, steps }
    }

    /// The first step that has a run of its own.
    #[must_use]
    pub fn first_moment(&self) -> Option<&Step> {
        self.steps.iter().find(|step| !step.is_lesson())
    }

    #[must_use]
    pub fn title_error(&self) -> Option<StepError> {
        check_length(&self.title, LINE_MAX)
    }

    /// Checks everything except the text, which a draft may get wrong.
    pub(crate) fn check_structure(&self) -> Result<(), LinkError> {
        if self.raftwerk_walkthrough != 1 {
            return Err(LinkError::Unknown(self.raftwerk_walkthrough.to_string()));
        }
        if !(1..=STEPS_MAX).contains(&self.steps.len()) {
            return Err(InputError::new(Code::Range, "steps", format!("expected 1 to {STEPS_MAX} steps")).into());
        }
        for (index, step) in self.steps.iter().enumerate() {
            step.check_structure()
                .map_err(|(field, message)| InputError::new(Code::Shape, format!("steps[{index}].{field}"), message))?;
        }
        Ok(())
    }

    pub fn check_text(&self) -> Result<(), LinkError> {
        let mut step_errors =
            self.steps.iter().enumerate().filter_map(|(index, step)| Some((format!("steps[{index}]"), step.error()?)));
        let error = self.title_error().map(|error| ("title".to_owned(), error)).or_else(|| step_errors.next());
        error.map_or(Ok(()), |(path, error)| Err(InputError::new(Code::Range, path, error.to_string()).into()))
    }

    /// The URL fragment.
    ///
    /// # Errors
    /// If the walkthrough exceeds a limit.
    pub fn link(&self) -> Result<String, LinkError> {
        self.check_structure().and_then(|()| self.check_text()).and_then(|()| self.encode())
    }

    /// `None` if the fragment holds something else.
    ///
    /// # Errors
    /// If the link or the walkthrough is invalid.
    pub fn from_link(fragment: &str) -> Result<Option<Self>, LinkError> {
        let Some(walkthrough) = Self::decode(fragment)? else { return Ok(None) };
        walkthrough.check_structure()?;
        walkthrough.check_text()?;
        Ok(Some(walkthrough))
    }

    /// `None` if the text is not a walkthrough file. A downloaded draft opens even if its text exceeds a limit.
    ///
    /// # Errors
    /// If the file is invalid.
    pub fn from_file(text: &str) -> Result<Option<Self>, LinkError> {
        // Some editors begin a file with a byte order mark.
        let text = text.trim_start_matches('\u{feff}').trim();
        let has_version_key =
            text.split("\"raftwerk_walkthrough\"").skip(1).any(|rest| rest.trim_start().starts_with(':'));
        if !text.starts_with('{') || !has_version_key {
            return Ok(None);
        }
        let walkthrough: Self = read_json("walkthrough", text)?;
        walkthrough.check_structure().map(|()| Some(walkthrough))
    }

    /// # Panics
    /// Never: the types are plain data.
    #[must_use]
    pub fn to_file(&self) -> String {
        serde_json::to_string_pretty(self).expect("plain data serializes") + "\n"
    }
}
