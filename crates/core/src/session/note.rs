//! The note or question that the user has typed for the readers of a run.
//!
//! It is saved with the session, but is not one of the run's chapters, because its author is not to be quizzed. It
//! becomes the only chapter of each link or file that is made from the session.

use super::Session;
use crate::scenario::{Chapter, Run};
use serde::{Deserialize, Serialize};

/// The most characters that the page shows of a note.
pub const NOTE_CHARS_MAX: usize = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuthorNote {
    pub text: String,
    /// Whether the author wants the answer hidden. `None` until they say so.
    pub hiding_choice: Option<bool>,
}

impl AuthorNote {
    #[must_use]
    pub fn of_chapter(chapter: &Chapter) -> Self {
        Self { text: chapter.text.clone(), hiding_choice: Some(chapter.is_question()) }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.text.trim().is_empty()
    }

    #[must_use]
    pub fn is_too_long(&self) -> bool {
        self.text.trim().chars().count() > NOTE_CHARS_MAX
    }

    /// Unless the author has chosen, a question mark suggests it. One inside a word, as in a URL, does not.
    #[must_use]
    pub fn hides_answer(&self) -> bool {
        let ends_word = |rest: &str| !rest.starts_with(|next: char| next.is_ascii_alphanumeric());
        self.hiding_choice.unwrap_or_else(|| self.text.contains('？') || self.text.split('?').skip(1).any(ends_word))
    }

    /// `None` if the note is empty, or too long to be shown whole.
    #[must_use]
    pub fn to_chapter(&self, position: u64) -> Option<Chapter> {
        if self.is_empty() || self.is_too_long() {
            return None;
        }
        let mut chapter = Chapter { position, text: self.text.trim().to_owned(), ..Chapter::default() };
        if chapter.is_question() != self.hides_answer() {
            chapter.hides_answer = Some(self.hides_answer());
        }
        Some(chapter)
    }
}

impl Session {
    /// `None` until the user types in this run.
    #[must_use]
    pub const fn author_note(&self) -> Option<&AuthorNote> {
        self.author_note.as_ref()
    }

    pub fn set_author_note(&mut self, note: AuthorNote) {
        self.author_note = Some(note);
    }

    /// Attaches the author's note to the moment at which `run` opens, in place of its chapters. An empty note removes a
    /// note that the run came with.
    #[must_use]
    pub fn with_author_note(&self, mut run: Run) -> Run {
        match self.author_note.as_ref().map(|note| note.to_chapter(run.position)) {
            Some(Some(chapter)) => run.chapters = vec![chapter],
            Some(None) if run.chapters.len() == 1 => run.chapters.clear(),
            _ => {}
        }
        run
    }
}
