//! Implements [`Language`] and its supertraits once, for all languages.
//!
//! The code chooses a Fluent message, its arguments, and the source that it cites; the wording is in
//! `locales/<language>/*.ftl`. This file forwards what depends on the protocol to `classic` (the paper's Raft) or
//! `kraft`.

/// Formats a message as a [`Sentence`]: `say!(locale, "id", node, count = 3)`. A bare `node` is short for `node =
/// node`, so the variable's name must match the Fluent argument.
macro_rules! say {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($locale:expr, $id:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        let locale = $locale.locale();
        $crate::text::fluent::format_with_rules(locale.code, locale.suffixes, $id, &[
            $((stringify!($name), locale.argument(say!(@value $name $($value)?)))),*
        ])
    }};
}

/// Like `say!`, but returns a `String`.
macro_rules! text {
    ($($message:tt)*) => { say!($($message)*).plain(&[]) };
}

mod answers;
mod classic;
mod commands;
mod details;
mod events;
mod glossary;
mod kraft;
mod labels;
mod legend;
mod locale;
mod narration;
mod notices;
mod page;
mod settings;
mod shared;
mod tables;

pub(super) use events::{describe_step, rejection_reason};
pub(crate) use locale::{Locale, Localized, selectable};

use super::{Language, Sentence, Terminology, fluent};
use crate::raft::{AnyKind, AnyNote, Either, Family, MessageSummary, ReplicaId};
use std::sync::OnceLock;

impl<L: Localized> Language for L {
    fn code(&self) -> &'static str {
        self.locale().code
    }

    /// A protocol's vocabulary, which is built once per language.
    fn words(&self, family: Family) -> &'static Terminology {
        static TERMINOLOGIES: [OnceLock<[Terminology; 2]>; fluent::BUNDLE_COUNT] =
            [const { OnceLock::new() }; fluent::BUNDLE_COUNT];
        let locale = self.locale();
        let [kraft, classic] = TERMINOLOGIES[fluent::bundle_index(locale.code)]
            .get_or_init(|| [kraft::terminology(locale), classic::terminology(locale)]);
        match family {
            Family::KRaft => kraft,
            Family::Classic => classic,
        }
    }

    /// The name of a network message in lists.
    fn message(&self, summary: &MessageSummary<AnyKind>) -> String {
        let MessageSummary { kind, epoch, verdict, entries } = *summary;
        match kind {
            Either::KRaft(kind) => kraft::message_name(
                self.locale(),
                self.words(Family::KRaft),
                &MessageSummary { kind, epoch, verdict, entries },
            ),
            Either::Classic(kind) => classic::message_name(
                self.locale(),
                self.words(Family::Classic),
                &MessageSummary { kind, epoch, verdict, entries },
            ),
        }
    }

    /// The protocol's rule behind something that a node did.
    fn rule_of(&self, note: &AnyNote) -> &'static str {
        match note {
            Either::KRaft(note) => kraft::rules::explain(self.locale(), note),
            Either::Classic(note) => classic::rules::explain(self.locale(), note),
        }
    }
}

/// The label of a network message while it is in flight in the cluster view.
fn message_label(locale: Locale, summary: &MessageSummary<AnyKind>) -> &'static str {
    let MessageSummary { kind, epoch, verdict, entries } = *summary;
    match kind {
        Either::KRaft(kind) => kraft::flight_label(locale, &MessageSummary { kind, epoch, verdict, entries }),
        Either::Classic(kind) => classic::flight_label(locale, &MessageSummary { kind, epoch, verdict, entries }),
    }
}

/// Describes something that a node did, and its reason.
fn describe_note(locale: Locale, node: ReplicaId, note: &AnyNote) -> Sentence {
    match note {
        Either::KRaft(note) => kraft::notes::describe(locale, locale.words(Family::KRaft), node, note),
        Either::Classic(note) => classic::notes::describe(locale, locale.words(Family::Classic), node, note),
    }
    .capital()
}

pub(super) fn summarise_note(locale: Locale, terminology: &Terminology, note: AnyNote) -> Option<Sentence> {
    match note {
        Either::KRaft(note) => kraft::tasks::summarise(locale, terminology, note),
        Either::Classic(note) => classic::tasks::summarise(locale, terminology, note),
    }
}
