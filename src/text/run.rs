//! The sentences that depend on a run's rules. The released methods of the same names describe the standard rules.

use super::catalogue::Locale;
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
        Locale(self.0.code(), self.2)
    }

    /// For the sentences about the step with this trace.
    #[must_use]
    pub fn in_step(self, trace: &[TraceEvent]) -> Self {
        Self(self.0, self.1, self.2.in_step(trace))
    }

    pub fn note(self, id: ReplicaId, note: &AnyNote) -> Sentence {
        self.locale().note(id, note)
    }

    pub fn step(self, explanation: &Explanation) -> Sentence {
        self.locale().step(self.1, explanation)
    }

    pub fn because(self, question: Question, because: &QuestionAnswer) -> Sentence {
        self.locale().because(self.1, question, because)
    }

    pub fn reason(self, reason: Reason) -> Sentence {
        self.locale().reason(self.1, reason)
    }

    pub fn brief(self, change: Change, around: &ChangeContext) -> Sentence {
        self.locale().brief(self.1, change, around)
    }

    pub fn headline(self, headline: &Headline) -> Sentence {
        self.locale().headline(self.1, headline)
    }

    pub fn violation(self, violation: &Violation) -> Sentence {
        self.locale().violation(self.1, violation)
    }
}
