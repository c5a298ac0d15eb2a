//! The legend of the page: its symbols and keyboard shortcuts, with their meanings.

/// A symbol on the page that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendSymbol {
    Follower,
    Candidate,
    Leader,
    Down,
    Paused,
    /// A node's election timer.
    Patience,
    Unattached,
    Prospective,
    Resigned,
    /// A request.
    Question,
    /// A response.
    Answer,
    /// A message that carries entries.
    Entries,
    Heartbeat,
    /// A lost message.
    Lost,
    /// A message that waits until the user releases it.
    Held,
    /// A committed entry.
    Done,
    /// An uncommitted entry.
    NotDone,
    /// An entry that the leader has and this node lacks.
    Missing,
    /// A conflicting entry.
    WillBeCut,
    /// A partition.
    Island,
    /// A slow link.
    Slow,
    /// A link that is blocked in one direction.
    CutOneWay,
    Client,
    /// A leader's time in office, on the timeline.
    Reign,
    /// An election, on the timeline.
    Asked,
    /// One of the user's actions, on the timeline.
    Act,
    /// The events after the current position.
    Ahead,
    /// A safety violation.
    Broken,
    /// The colours that distinguish terms.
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

impl super::GlossaryTerm {
    pub const ELECTION_TIMEOUT: Self = Self::Patience;
}

impl LegendSymbol {
    pub const ELECTION_TIMEOUT: Self = Self::Patience;
    pub const REQUEST: Self = Self::Question;
    pub const RESPONSE: Self = Self::Answer;
    pub const COMMITTED: Self = Self::Done;
    pub const UNCOMMITTED: Self = Self::NotDone;
    pub const CONFLICTING: Self = Self::WillBeCut;
    pub const PARTITION: Self = Self::Island;
    pub const BLOCKED_ONE_WAY: Self = Self::CutOneWay;
    pub const LEADERSHIP: Self = Self::Reign;
    pub const ELECTION: Self = Self::Asked;
    pub const ACTION: Self = Self::Act;
    pub const VIOLATION: Self = Self::Broken;
}
