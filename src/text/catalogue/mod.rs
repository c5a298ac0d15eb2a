//! The methods of [`Phrases`] for the events of a run and for the page's interface, in one file for each subject.
//!
//! The code chooses a Fluent message, its arguments, and the source that it cites; the wording is in
//! `locales/<language>/*.ftl`. This file forwards what depends on the protocol to `classic` (the paper's Raft) or
//! `kraft`.

mod answers;
mod classic;
mod clients;
mod commands;
mod details;
mod events;
mod glossary;
mod kraft;
mod labels;
mod legend;
mod narration;
mod notices;
mod page;
mod quiz;
mod search;
mod settings;
mod shared;

pub use details::Field;
pub use narration::ChangeContext;

use super::{Phrases, Sentence, Terminology, fluent};
use crate::explain::Explanation;
use crate::raft::{AnyKind, AnyNote, Either, Family, MessageSummary, ReplicaId, RoleKind};
use std::sync::OnceLock;

impl Phrases {
    /// The vocabulary of a protocol, such as “term” or “epoch”. It is built once per language.
    pub fn terminology_of(self, family: Family) -> &'static Terminology {
        static TERMINOLOGIES: [OnceLock<[Terminology; 2]>; fluent::BUNDLE_COUNT] =
            [const { OnceLock::new() }; fluent::BUNDLE_COUNT];
        let [kraft, classic] =
            TERMINOLOGIES[self.bundle_index()].get_or_init(|| [kraft::terminology(self), classic::terminology(self)]);
        match family {
            Family::KRaft => kraft,
            Family::Classic => classic,
        }
    }

    /// The name of a network message in lists.
    pub fn message_name(self, summary: &MessageSummary<AnyKind>) -> String {
        let MessageSummary { kind, epoch, verdict, entries } = *summary;
        match kind {
            Either::KRaft(kind) => {
                kraft::message_name(self.for_family(Family::KRaft), &MessageSummary { kind, epoch, verdict, entries })
            }
            Either::Classic(kind) => classic::message_name(
                self.for_family(Family::Classic),
                &MessageSummary { kind, epoch, verdict, entries },
            ),
        }
    }

    /// Describes one action or decision of a node, and its reason.
    pub fn note(self, node: ReplicaId, note: &AnyNote) -> Sentence {
        match note {
            Either::KRaft(note) => kraft::notes::describe(self.for_family(Family::KRaft), node, note),
            Either::Classic(note) => classic::notes::describe(self.for_family(Family::Classic), node, note),
        }
        .capital()
    }

    /// A few words on a note that is particular to its protocol, such as "Appended up to entry 3."
    pub fn summarise_note(self, note: AnyNote) -> Option<Sentence> {
        match note {
            Either::KRaft(note) => kraft::tasks::summarise(self, note),
            Either::Classic(note) => classic::tasks::summarise(self, note),
        }
    }

    /// The protocol's rule behind something that a node did.
    pub fn rule_of(self, note: &AnyNote) -> &'static str {
        match note {
            Either::KRaft(note) => kraft::rules::explain(self, note),
            Either::Classic(note) => classic::rules::explain(self, note),
        }
    }

    /// The rule that a step followed; `None` if the step decided nothing.
    pub fn rule(self, explanation: &Explanation) -> Option<&'static str> {
        // The effect's rule is preferred, except after an election, which matters more than the new leader's first
        // entry.
        let election = explanation
            .cause
            .filter(|(_, note)| note.role_change().is_some_and(|change| change.to == RoleKind::Leader));
        election.or(explanation.effect).or(explanation.cause).map(|(_, note)| self.rule_of(&note))
    }
}
