//! The catalogue turns codes into sentences. Each language is a folder of its own, behind the trait [`Language`].
//!
//! Every sentence and name that the page, the tests and exports show for something in a run comes from here.

mod answers;
mod en;
mod failure;
#[doc(hidden)]
pub mod fluent;
mod keys;
mod language;
pub(crate) mod log_event;
mod marks;
mod notice;
mod page;
mod sentence;
mod traces;
mod words;
mod zh;

pub use self::page::{
    ActLabel, ActLabels, Around, CostLabels, DetailLabels, HuntLabels, PageLabels, PageTexts, PanelLabels,
    SchoolLabels, TraceLabels,
};
pub(crate) use answers::Phrases;
pub use en::English;
pub use failure::Failure;
pub use language::{Answers, Details, Events, Field, Labels, Language, Traces};
pub use marks::{Marks, Sign, Signs};
pub use notice::Notice;
pub use sentence::{Art, Part, Sentence, Thing, capital, holes};
pub use words::Words;
pub use zh::Chinese;

/// A language of the page.
#[derive(Debug)]
pub struct Tongue {
    /// Its code, by which browsers and links ask for it, and which names the file with the words of its lessons.
    pub code: &'static str,
    /// What it calls itself.
    pub name: &'static str,
    pub catalogue: &'static dyn Language,
}

/// All languages of the page. The first one stands in for those that are missing.
pub static TONGUES: [Tongue; 2] = [
    Tongue { code: "en", name: "English", catalogue: &English },
    Tongue { code: "zh", name: "中文", catalogue: &Chinese },
];
