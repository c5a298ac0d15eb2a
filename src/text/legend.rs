//! The legend of the page: the symbols that it explains.

/// A symbol on the page that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegendSymbol {
    Follower,
    Candidate,
    Leader,
    Down,
    Paused,
    /// A node's election timer.
    ElectionTimeout,
    Unattached,
    Prospective,
    Resigned,
    Request,
    Response,
    /// A message that carries entries.
    Entries,
    Heartbeat,
    /// A lost message.
    Lost,
    /// A message that waits until the user releases it.
    Held,
    /// A committed entry.
    Committed,
    /// An uncommitted entry.
    Uncommitted,
    /// An entry that the leader has and this node lacks.
    Missing,
    /// A conflicting entry.
    Conflicting,
    Partition,
    /// A slow link.
    Slow,
    /// A link that is blocked in one direction.
    BlockedOneWay,
    Client,
    /// A leader's time in office, on the timeline.
    Leadership,
    /// An election, on the timeline.
    Election,
    /// One of the user's actions, on the timeline.
    Action,
    /// The events after the current position.
    Ahead,
    Violation,
    /// The colours that distinguish terms.
    Terms,
}

/// A section of the legend: its heading, and its symbols, each with its name and meaning.
pub type LegendSection = (&'static str, Vec<(LegendSymbol, &'static str, &'static str)>);
