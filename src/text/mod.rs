//! Turns what happens in a run into localised text, for the page, the tests and exports.
//!
//! The engine reports events and their reasons as enums. A [`Language`] chooses a Fluent message from `locales/` for
//! each, and returns a [`Sentence`], in which nodes and entries are selectable. [`Terminology`] has the words that
//! differ between Raft and KRaft. [`TONGUES`] lists the available languages.

#[expect(clippy::disallowed_methods, reason = "a `Locale` carries the rules")]
mod catalogue;
mod changed_rules;
mod disks;
#[cfg_attr(not(all(feature = "page", target_arch = "wasm32")), allow(dead_code, reason = "the components use it"))]
mod extended;
mod failure;
#[doc(hidden)]
pub mod fluent;
mod keys;
mod language;
mod languages;
mod legend;
pub(crate) mod log_event;
mod notice;
mod page;
mod phrases;
mod released_labels;
mod run;
mod sentence;
mod stable;
mod terminology;
mod traces;

pub use self::page::{ChangeContext, PageTexts};
pub use failure::Failure;
pub(crate) use keys::key_name;
pub use language::{Answers, Details, Events, Field, Labels, Language, Traces};
#[doc(hidden)]
pub use languages::current_language;
pub(crate) use languages::select_language;
pub use languages::{Chinese, English, LanguageInfo, STABLE, TONGUES};
pub use legend::{LegendSection, LegendSymbol, Marks};
pub use notice::Notice;
pub(crate) use phrases::Phrases;
pub use released_labels::{
    ActLabel, ActLabels, CostLabels, DetailLabels, HuntLabels, PageLabels, PanelLabels, SchoolLabels, TraceLabels,
};
pub use sentence::{GlossaryTerm, Part, Referent, Sentence, capital, holes};
#[doc(hidden)]
pub use stable::stable_section_title;
pub use terminology::Terminology;
