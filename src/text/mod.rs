//! Turns what happens in a run into localised text, for the page, the tests and exports.
//!
//! The engine reports events and their reasons as enums. A method of [`Phrases`] chooses a Fluent message from
//! `locales/` for each, and returns a [`Sentence`], in which nodes and entries are selectable. A feature of the page
//! formats its own messages with `tr!` and `label!`. [`Terminology`] has the words that differ between Raft and KRaft,
//! and [`LANGUAGES`] lists the available languages.

mod catalogue;
mod changed_rules;
mod disks;
mod failure;
pub mod fluent;
mod keys;
mod languages;
mod legend;
pub(crate) mod log_event;
mod notice;
mod phrases;
mod sentence;
mod stable;
mod terminology;
mod traces;

pub use catalogue::{ChangeContext, Field};
pub use failure::Failure;
pub use fluent::{LANGUAGES, Language};
pub(crate) use keys::key_name;
pub use languages::current_language;
pub(crate) use languages::select_language;
pub use legend::{LegendSection, LegendSymbol};
pub use notice::Notice;
pub use phrases::{IntoArgument, Phrases, STABLE};
use sentence::selectable;
pub use sentence::{GlossaryTerm, Part, Referent, Sentence, capital};
pub use stable::stable_section_title;
pub use terminology::Terminology;
