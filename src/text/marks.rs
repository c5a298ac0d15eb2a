//! The legend of the page: its symbols and keyboard shortcuts, with their meanings.

/// A symbol on the page that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendSymbol {
    Follower,
    Candidate,
    Leader,
    Down,
    Paused,
    Patience,
    Unattached,
    Prospective,
    Resigned,
    Question,
    Answer,
    Entries,
    Heartbeat,
    Lost,
    Held,
    Done,
    NotDone,
    Missing,
    WillBeCut,
    Island,
    Slow,
    CutOneWay,
    Client,
    Reign,
    Asked,
    Act,
    Ahead,
    Broken,
    Terms,
}

/// A section of the legend: its heading, and its symbols, each with its name and meaning.
pub type LegendSection = (&'static str, &'static [(LegendSymbol, &'static str, &'static str)]);

/// The texts of the legend.
pub trait Marks {
    /// All symbols, grouped under headings.
    fn signs(&self) -> &'static [LegendSection];

    /// A heading, and each keyboard shortcut with its effect.
    fn keys(&self) -> (&'static str, &'static [(&'static str, &'static str)]);

    /// The glossary terms that have no [`GlossaryTerm`](crate::text::GlossaryTerm), each with its definition.
    fn further_terms(&self) -> Vec<(&'static str, &'static str)> {
        Vec::new()
    }
}
