//! The state of the page on which a lecturer pastes or drops the students' results for an
//! [assignment](crate::app::places::assignments).
//!
//! The page's JavaScript reads the text or the files first, and has any e-mail decoded. Their content then joins the
//! [`Collection`].

use super::assignment::Assignment;
use super::collection::{Collection, Content};
use super::submission::Submission;
use crate::app::common::model::environment::PageEnvironment;
use crate::lesson::Lesson;

#[derive(Clone, Debug)]
pub enum CollectMsg {
    /// The text in the field has changed.
    Text(String),
    /// The field's text was handed to the page's JavaScript, which answers with `Received`.
    Submitted,
    /// A JSON list of the name and the [`Content`] of each file or paste. An empty string means that reading has begun.
    Received(String),
    /// Removes the collected result at this index, or all results if it is `None`.
    Remove(Option<usize>),
    Undo,
    /// Shows the answers in the collected result at this index.
    Open(usize),
    /// Grades for this many milliseconds.
    Grade(f64),
}

pub struct CollectPage {
    pub collection: Collection,
    pub text: String,
    /// The text that was submitted, until its content arrives. If the user edits the field meanwhile, it is not
    /// cleared.
    submitted_text: Option<String>,
    pub is_reading: bool,
    /// The result whose answers are on screen.
    pub shown_submission: Option<Submission>,
    /// How many results the last paste or drop contained, or why nothing was added.
    pub last_addition: Option<Result<usize, String>>,
}

impl CollectPage {
    pub fn new(assignment: Assignment, environment: &dyn PageEnvironment) -> Self {
        let collection = Collection::open(assignment, environment);
        Self {
            collection,
            text: String::new(),
            submitted_text: None,
            is_reading: false,
            shown_submission: None,
            last_addition: None,
        }
    }

    /// Whether the field has text that is not already being read.
    pub fn can_submit(&self) -> bool {
        !self.text.trim().is_empty() && self.submitted_text.as_ref() != Some(&self.text)
    }

    /// Forgets a reading that was under way when the user left the page.
    pub fn reopen(&mut self, environment: &dyn PageEnvironment) {
        (self.is_reading, self.submitted_text) = (false, None);
        self.collection.refresh(environment);
    }

    pub fn update(&mut self, msg: CollectMsg, lessons: &[Lesson], environment: &mut dyn PageEnvironment) {
        match msg {
            CollectMsg::Text(text) => self.text = text,
            CollectMsg::Submitted => self.submitted_text = Some(self.text.clone()),
            CollectMsg::Received(json) if json.is_empty() => self.is_reading = true,
            CollectMsg::Received(json) => {
                self.add(&serde_json::from_str::<Vec<_>>(&json).unwrap_or_default(), environment);
            }
            CollectMsg::Remove(index) => {
                self.collection.remove(index, environment);
                (self.last_addition, self.shown_submission) = (None, None);
            }
            CollectMsg::Undo => {
                self.collection.undo(environment);
                self.last_addition = None;
            }
            CollectMsg::Open(index) => {
                self.shown_submission = self.collection.entries.get(index).and_then(|entry| entry.submission.clone());
            }
            CollectMsg::Grade(budget_ms) => {
                let deadline_ms = environment.date_ms().map(|now_ms| now_ms + budget_ms);
                while self.collection.grade_next(lessons) && environment.date_ms() <= deadline_ms {}
            }
        }
    }

    fn add(&mut self, sources: &[(String, Content)], environment: &mut dyn PageEnvironment) {
        self.is_reading = false;
        let is_added = self.last_addition.insert(self.collection.add(sources, environment)).is_ok();
        // The field is the source without a file name. It is cleared once its results are added, but mail that could
        // not be decoded stays for another try.
        let is_field_read =
            matches!(sources, [(file_name, Content::Text(_) | Content::Mail(_))] if file_name.is_empty());
        if self.submitted_text.take().is_some_and(|text| is_added && is_field_read && text == self.text) {
            self.text.clear();
        }
    }
}
