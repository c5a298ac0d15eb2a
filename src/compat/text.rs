//! The names under which earlier releases exported some items of `text`.

pub use crate::text::{
    ChangeContext as Around, GlossaryTerm as Art, LanguageInfo as Tongue, LegendSection as Signs, LegendSymbol as Sign,
    Referent as Thing, Terminology as Words,
};
