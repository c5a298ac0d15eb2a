//! The note or question that the user has typed for the readers of a run.
//!
//! It is saved with the session, but is not one of the run's chapters, because its author is not to be quizzed. It
//! belongs to one moment of one branch, its [`NoteAnchor`], and becomes the only chapter of a link or a file that opens
//! there.

use super::Session;
use crate::scenario::{Chapter, ChosenEnding, Run};
use serde::{Deserialize, Serialize};

/// The most characters of a note, of an answer, and of their counterparts in a walkthrough.
pub const NOTE_CHARS_MAX: usize = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuthorNote {
    pub text: String,
    /// Whether the author wants the answer hidden. `None` until they say so.
    pub hiding_choice: Option<bool>,
    /// The answer in the author's words. It is kept while the text is no question, but is not shared then.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub answer: String,
}

fn exceeds_limit(text: &str) -> bool {
    text.trim().chars().count() > NOTE_CHARS_MAX
}

impl AuthorNote {
    #[must_use]
    pub fn of_chapter(chapter: &Chapter) -> Self {
        Self { text: chapter.text.clone(), hiding_choice: Some(chapter.is_question()), answer: chapter.answer.clone() }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.text.trim().is_empty()
    }

    #[must_use]
    pub fn is_too_long(&self) -> bool {
        exceeds_limit(&self.text)
    }

    #[must_use]
    pub fn has_too_long_answer(&self) -> bool {
        self.hides_answer() && exceeds_limit(&self.answer)
    }

    /// Unless the author has chosen, a question mark suggests it. One inside a word, as in a URL, does not.
    #[must_use]
    pub fn hides_answer(&self) -> bool {
        let ends_word = |rest: &str| !rest.starts_with(|next: char| next.is_ascii_alphanumeric());
        self.hiding_choice.unwrap_or_else(|| self.text.contains('？') || self.text.split('?').skip(1).any(ends_word))
    }

    /// `None` if the note is empty, or too long to be shown whole.
    fn to_chapter(&self, anchor: NoteAnchor) -> Option<Chapter> {
        if self.is_empty() || self.is_too_long() || self.has_too_long_answer() {
            return None;
        }
        // A note has no answer, and so it cannot have one about the next leader.
        let ending = anchor.ending.filter(|&ending| self.hides_answer() || ending != ChosenEnding::NextLeader);
        let mut chapter = Chapter {
            position: anchor.position,
            text: self.text.trim().to_owned(),
            answer: if self.hides_answer() { self.answer.trim().to_owned() } else { String::new() },
            ending,
            ..Chapter::default()
        };
        if chapter.is_question() != self.hides_answer() {
            chapter.hides_answer = Some(self.hides_answer());
        }
        Some(chapter)
    }
}

/// The moment to which a note belongs, and the one at which its answer ends.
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
    #[serde(rename = "answer")]
    pub ending: Option<ChosenEnding>,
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
            ending: None,
        }
    }

    #[must_use]
    pub const fn with_ending(self, ending: Option<ChosenEnding>) -> Self {
        Self { ending, ..self }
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
        if let Some(chapter) = self.note_chapter() {
            self.revise_received_question(chapter);
        }
    }

    /// The author's note as its readers get it. `None` if it is empty or too long.
    #[must_use]
    pub fn note_chapter(&self) -> Option<Chapter> {
        let mut chapter = self.author_note.as_ref()?.to_chapter(self.note_anchor?)?;
        // Only a file can give a question choices. They stay for as long as its text does.
        if let [received] = self.base.chapters.as_slice()
            && (received.position, received.text.trim()) == (chapter.position, &chapter.text)
        {
            (chapter.choices, chapter.right) = (received.choices.clone(), received.right);
        }
        Some(chapter)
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
        if self.is_at_note()
            && let Some(chapter) = self.note_chapter()
        {
            run.chapters = vec![chapter];
        } else if self.author_note.is_some() && run.chapters.len() == 1 {
            run.chapters.clear();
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
