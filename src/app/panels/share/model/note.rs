//! The note or the question in *Share*: how the user edits it, where it is, and whether its answer is in view.

use super::answers::Answers;
use crate::app::common::model::fields::Fields;
use crate::app::stage::narration::view::answer_lines::step_name;
use crate::app::stage::playback::model::moment::ExactMoment;
use crate::app::stage::run::model::comparison::branch_name;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::NoteEdit;
use crate::label;
use crate::scenario::{Chapter, ChosenEnding};
use crate::session::{AuthorNote, NOTE_CHARS_MAX, NoteAnchor, Session};

/// The field that says whether the user has unfolded the answer, or folded it.
pub const SHOWS_ANSWER_FIELD: &str = "shows-answer";

/// A note that the author has moved away from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DistantNote {
    /// Says where it is, and whether the link has it.
    pub text: String,
    /// Whether its moment is still part of the run.
    pub is_reachable: bool,
    /// The moment on screen, if it can be the ending of the question.
    pub offered_ending: Option<ChosenEnding>,
    /// Whether the author has chosen it.
    pub ends_here: bool,
}

/// What the panel shows of the note.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedNote {
    /// The content of the fields. It lacks the answer while that is folded.
    pub fields: AuthorNote,
    /// Says which text is too long. The panel then offers no link.
    pub length_error: Option<String>,
    /// `None` unless the note belongs to another moment than the selected one.
    pub distant: Option<DistantNote>,
    /// Whether there is an answer, which the panel has only once the user unfolds it.
    pub is_answer_folded: bool,
    /// `None` while it is folded, and unless the link has a question or a note that a result follows.
    pub answers: Option<Answers>,
}

impl SharedNote {
    pub fn is_question(&self) -> bool {
        !self.fields.is_empty() && self.fields.hides_answer()
    }
}

fn length_error(note: &AuthorNote) -> Option<String> {
    if note.is_too_long() {
        return Some(label!("share-note-too-long", max = NOTE_CHARS_MAX));
    }
    note.has_too_long_answer().then(|| label!("share-answer-too-long", max = NOTE_CHARS_MAX))
}

/// The note of the run on screen, as the panel's choices present it.
pub struct NoteForm<'a> {
    session: &'a Session,
    /// The moment that the user has selected.
    opening: ExactMoment,
    folds_answer: bool,
}

impl<'a> NoteForm<'a> {
    /// Until the user decides, the answer is folded for a reader who has not asked for it, and wherever a class may be
    /// watching.
    pub fn new(
        run: RunContext<'_>,
        session: &'a Session,
        opening: ExactMoment,
        is_presenting: bool,
        fields: &Fields,
    ) -> Self {
        let is_for_class = is_presenting || run.view_state.has_shown_code || run.lesson_player.course().is_some();
        let folds_answer = match fields.get(SHOWS_ANSWER_FIELD) {
            Some(shows_answer) => shows_answer != "true",
            None => is_for_class || run.hides_predictions() && !run.shows_next_leader_answer(),
        };
        Self { session, opening, folds_answer }
    }

    /// The note after an edit. A new note belongs to the selected moment, and an existing one stays where it is. A user
    /// who edits a question that they have received becomes its author.
    pub fn edited_note(&self, edit: NoteEdit) -> (AuthorNote, NoteAnchor) {
        let Self { session, opening, .. } = *self;
        let (mut note, ending) = match (session.author_note(), session.received_question()) {
            (Some(note), _) => (note.clone(), None),
            (None, Some(question)) if question.position == opening.position => {
                (AuthorNote::of_chapter(&question), question.ending)
            }
            (None, _) => (AuthorNote::default(), None),
        };
        let mut anchor = session.note_anchor().unwrap_or_else(|| opening.anchor(session).with_ending(ending));
        match edit {
            // A new note begins. An answer that the user cannot see must not end up below it.
            NoteEdit::Text(text) if text.is_empty() => {
                let answer = if self.folds_answer { String::new() } else { note.answer };
                note = AuthorNote { answer, ..AuthorNote::default() };
            }
            NoteEdit::Text(text) => note.text = text,
            NoteEdit::HidesAnswer(hides_answer) => note.hiding_choice = Some(hides_answer),
            NoteEdit::Answer(answer) => note.answer = answer,
            NoteEdit::Ending(ending) => anchor.ending = Some(ending),
        }
        (note, anchor)
    }

    /// Says where the note is. `at_note` is the run at that moment.
    pub(super) fn distant_note(&self, at_note: Option<&Session>, is_linked: bool) -> DistantNote {
        let Some(at_note) = at_note else {
            return DistantNote {
                text: label!("share-note-is-gone"),
                is_reachable: false,
                offered_ending: None,
                ends_here: false,
            };
        };
        let mut place = match at_note.begun() {
            0 => label!("share-note-at-start"),
            event => label!("share-note-after", step = step_name(at_note), event = event),
        };
        if at_note.branch() != self.session.branch() {
            place = label!("share-note-branch", place = place, branch = branch_name(at_note, at_note.branch()));
        }
        let text = label!(if is_linked { "share-note-is-linked" } else { "share-note-is-omitted" }, place = place);
        DistantNote { text, is_reachable: true, offered_ending: None, ends_here: false }
    }

    /// The part of the panel for the note in a link. `linked` is the run at the moment at which that link opens.
    pub(super) fn shared_note(
        &self,
        linked: &Session,
        chapter: Option<&Chapter>,
        mut distant: Option<DistantNote>,
    ) -> SharedNote {
        let mut note = linked.author_note().cloned().or(chapter.map(AuthorNote::of_chapter)).unwrap_or_default();
        let length_error = length_error(&note);
        let is_later = |question: &Chapter| {
            question.is_question()
                && linked.branch() == self.session.branch()
                && self.session.position() > question.position
        };
        let shown_position = chapter.is_some_and(is_later).then(|| self.session.begun());
        let find_answers = || Answers::of(linked, chapter?, shown_position);
        let (answers, is_answer_folded) = if self.folds_answer {
            note.answer.clear();
            (None, !note.is_empty() && note.hides_answer() || find_answers().is_some())
        } else {
            (find_answers(), false)
        };
        if let Some((distant, question)) = distant.as_mut().zip(chapter) {
            distant.offered_ending = shown_position.map(ChosenEnding::Until);
            distant.ends_here = question.ending.is_some() && question.ending == distant.offered_ending;
        }
        SharedNote { fields: note, length_error, distant, is_answer_folded, answers }
    }
}
