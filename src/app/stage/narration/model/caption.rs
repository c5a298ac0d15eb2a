//! A *caption* takes the place of the headline: the sender's note or answer, the summary of a routine write in a replay,
//! or the names of two runs side by side.

use crate::app::stage::run::model::context::RunContext;
use crate::label;
use crate::scenario::{Chapter, plain};
use crate::session::NOTE_CHARS_MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionKind {
    Note,
    /// The answer to a question, in its author's words.
    Answer,
    /// The page has written it.
    Generated,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub text: String,
    pub kind: CaptionKind,
    /// Whether the headline stands below it. In a comparison, each run has its headline beside its own picture.
    pub has_headline: bool,
}

pub fn note_text(note: &Chapter) -> String {
    plain(&note.text, NOTE_CHARS_MAX)
}

pub fn caption(run: RunContext<'_>) -> Option<Caption> {
    let run_names = run.compared_run.zip(run.session).and_then(|(compared_run, session)| compared_run.names(session));
    if let Some(note) = run.shown_note() {
        return Some(Caption { text: note_text(note), kind: CaptionKind::Note, has_headline: run_names.is_none() });
    }
    if let Some(text) = run.written_answer() {
        return Some(Caption { text, kind: CaptionKind::Answer, has_headline: false });
    }
    if let Some(text) = run.playback.write_caption() {
        return Some(Caption { text: text.to_owned(), kind: CaptionKind::Generated, has_headline: false });
    }
    // The answer to a question keeps its headline.
    let [first, second] = run_names.filter(|_| !run.is_at_question_ending())?;
    Some(Caption {
        text: label!("comparison-title", first = first, second = second),
        kind: CaptionKind::Generated,
        has_headline: false,
    })
}
