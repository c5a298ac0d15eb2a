//! A headline, with its reason and what the rest of the page needs to know about it.

use crate::cause::{Focus, Topic};
use crate::milestone::Reached;
use crate::text::Sentence;

#[derive(Clone, Debug)]
pub struct Statement {
    /// One result, in one sentence.
    pub text: Sentence,
    /// One sentence on why it has come about. Empty if the run does not establish that.
    pub reason: Sentence,
    /// What *Why?* explains first.
    pub focus: Focus,
    /// The lesson that explains it.
    pub lesson_id: Option<&'static str>,
    /// The position after the event that has brought it about. `None` if it describes the present state.
    pub position: Option<u64>,
}

impl Statement {
    pub(super) fn new(text: Sentence, focus: Focus) -> Self {
        Self { text, reason: Sentence::default(), focus, lesson_id: None, position: None }
    }

    /// For a result that *Why?* explains as a [`ResultQuestion`](crate::cause::ResultQuestion).
    pub(super) fn of_result(text: Sentence, reached: &Reached) -> Self {
        Self::new(text, Focus { step: Some(reached.position), ..Focus::on(Topic::Result) })
    }

    /// For a result about which *Why?* has no question. It then explains the last event.
    pub(super) fn plain(text: Sentence) -> Self {
        Self::new(text, Focus::default())
    }

    pub(super) fn about_entry(text: Sentence, topic: Topic, offset: u64) -> Self {
        Self::new(text, Focus { offset: Some(offset), ..Focus::on(topic) })
    }

    pub(super) fn because(self, reason: impl Into<Option<Sentence>>) -> Self {
        Self { reason: reason.into().unwrap_or_default(), ..self }
    }

    pub(super) fn with_lesson(self, lesson_id: impl Into<Option<&'static str>>) -> Self {
        Self { lesson_id: lesson_id.into(), ..self }
    }
}
