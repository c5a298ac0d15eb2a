//! Describes a run in sentences that respect the protocol rules that the user has disabled or changed.
//!
//! A changed rule selects a [suffix](super::changed_rules) for message ids, such as `--quorum`, under which the
//! catalogue has the adapted wording. Each method forwards to the language trait's method of the same name, through a
//! [`Locale`] that carries these suffixes. Called directly, those traits would describe the standard rules.

use super::catalogue::{Locale, describe_step};
use super::language::{Answers, Events};
use super::page::{ChangeContext, PageTexts};
use super::phrases::Phrases;
use super::sentence::Sentence;
use crate::explain::{Change, Explanation, Headline, Question, QuestionAnswer, Reason};
use crate::raft::{AnyNote, ReplicaId};
use crate::sim::{TraceEvent, Violation};

#[expect(clippy::disallowed_methods, reason = "the locale carries the rules")]
impl Phrases<'_> {
    fn locale(self) -> Locale {
        let Self { language, suffixes, .. } = self;
        Locale { code: language.code(), suffixes }
    }

    /// Adapts the wording to the circumstances of the step with this trace, such as a timeout that the user forced.
    #[must_use]
    pub fn in_step(self, trace: &[TraceEvent]) -> Self {
        Self { suffixes: self.suffixes.in_step(trace), ..self }
    }

    /// One action or decision of a node, with its reason.
    pub fn note(self, id: ReplicaId, note: &AnyNote) -> Sentence {
        self.locale().note(id, note)
    }

    pub fn step(self, explanation: &Explanation) -> Sentence {
        self.locale().step(self.terminology, explanation)
    }

    /// Like [`step`](Self::step), with every change of role in the trace of one input.
    pub(crate) fn input(self, explanation: &Explanation, trace: &[TraceEvent]) -> Sentence {
        describe_step(self.locale(), self.terminology, explanation, trace)
    }

    /// The answer to a question such as “why is this entry not committed?”.
    pub fn because(self, question: Question, answer: &QuestionAnswer) -> Sentence {
        self.locale().because(self.terminology, question, answer)
    }

    /// Why a node is in its current state.
    pub fn reason(self, reason: Reason) -> Sentence {
        self.locale().reason(self.terminology, reason)
    }

    /// One short sentence about the last change.
    pub fn brief(self, change: Change, context: &ChangeContext) -> Sentence {
        self.locale().brief(self.terminology, change, context)
    }

    /// The cluster's state in a few words.
    pub fn headline(self, headline: &Headline) -> Sentence {
        self.locale().headline(self.terminology, headline)
    }

    pub fn violation(self, violation: &Violation) -> Sentence {
        self.locale().violation(self.terminology, violation)
    }
}
