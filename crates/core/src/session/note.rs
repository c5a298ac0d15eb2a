//! The note or question that the user has typed for the readers of a run.
//!
//! It is saved with the session, but is not one of the run's chapters, because its author is not to be quizzed. It
//! belongs to one moment of one branch, its [`NoteAnchor`], and becomes the only chapter of a link or a file that opens
//! there.

use super::Session;
use crate::scenario::{Chapter, Run};
use serde::{Deserialize, Serialize};
use std::fmt;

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

/// The answer to a question, if the author has chosen another than the default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChosenAnswer {
    /// The run plays to this position.
    Until(u64),
    /// The run stays at the question, and the reader is told who can become leader.
    NextLeader,
}

impl ChosenAnswer {
    /// Reads a value of the URL parameter `until`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if text == Self::NextLeader.to_string() { Some(Self::NextLeader) } else { text.parse().ok().map(Self::Until) }
    }
}

impl fmt::Display for ChosenAnswer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Until(position) => write!(formatter, "{position}"),
            Self::NextLeader => formatter.write_str("next-leader"),
        }
    }
}

/// The moment to which a note belongs, and the answer that follows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoteAnchor {
    pub branch: u32,
    pub position: u64,
    pub tasks: u32,
    pub playhead_us: u64,
    /// The [hash of the state](crate::sim::Sim::short_digest) there. After an undo, the same position can have
    /// another state.
    digest: u32,
    pub answer: Option<ChosenAnswer>,
}

impl NoteAnchor {
    /// The present moment of a session.
    #[must_use]
    pub fn at(session: &Session) -> Self {
        Self {
            branch: session.branch(),
            position: session.position(),
            tasks: session.sim().tasks_into(),
            playhead_us: session.playhead_us(),
            digest: session.sim().short_digest(),
            answer: None,
        }
    }

    #[must_use]
    pub const fn with_answer(self, answer: ChosenAnswer) -> Self {
        Self { answer: Some(answer), ..self }
    }
}

impl Session {
    /// `None` until the user types in this run.
    #[must_use]
    pub const fn author_note(&self) -> Option<&AuthorNote> {
        self.author_note.as_ref()
    }

    /// `None` unless the author's note has a text.
    #[must_use]
    pub fn note_anchor(&self) -> Option<NoteAnchor> {
        self.note_anchor.filter(|_| self.author_note.as_ref().is_some_and(|note| !note.is_empty()))
    }

    pub fn set_author_note(&mut self, note: AuthorNote, anchor: NoteAnchor) {
        (self.author_note, self.note_anchor) = (Some(note), Some(anchor));
    }

    /// Whether the cluster is as it was when the note was written. The time since the last event does not matter.
    #[must_use]
    pub fn is_at_note(&self) -> bool {
        self.note_anchor().is_some_and(|anchor| {
            (anchor.branch, anchor.position, anchor.tasks) == (self.branch(), self.position(), self.sim().tasks_into())
                && anchor.digest == self.sim().short_digest()
        })
    }

    /// A copy at the position of an anchor, if its branch reaches that.
    fn at_position_of(&self, anchor: NoteAnchor) -> Option<Self> {
        let mut copy = self.clone();
        copy.switch(anchor.branch);
        if anchor.position > copy.length() {
            return None;
        }
        if !copy.is_at_note() {
            copy.seek_task(anchor.position, anchor.tasks);
        }
        copy.set_playhead(anchor.playhead_us);
        Some(copy)
    }

    /// A copy at the moment of the note. `None` if that moment was undone, or its branch was removed.
    #[must_use]
    pub fn at_note(&self) -> Option<Self> {
        self.at_position_of(self.note_anchor()?).filter(Self::is_at_note)
    }

    /// Keeps the note at its moment after a change that has altered the hash of every state, but no event.
    pub(super) fn rehash_note_anchor(&mut self) {
        self.note_anchor = self.note_anchor.map(|anchor| match self.at_position_of(anchor) {
            Some(copy) => NoteAnchor { digest: copy.sim().short_digest(), ..anchor },
            None => anchor,
        });
    }

    /// The [run](Self::run), with the author's note in place of its chapters if the note belongs to this moment. Once
    /// the author has typed, a note that the run came with is gone.
    #[must_use]
    pub fn run_with_note(&self) -> Run {
        let mut run = self.run();
        match self.author_note.as_ref().map(|note| note.to_chapter(run.position).filter(|_| self.is_at_note())) {
            Some(Some(chapter)) => run.chapters = vec![chapter],
            Some(None) if run.chapters.len() == 1 => run.chapters.clear(),
            _ => {}
        }
        run
    }

    /// The current branch as a file holds it. If the note is in this branch, the run opens there.
    #[must_use]
    pub fn branch_with_note(&self) -> Run {
        let at_note = self.at_note().filter(|at_note| at_note.branch() == self.branch());
        at_note.as_ref().unwrap_or(self).run_with_note()
    }
}
