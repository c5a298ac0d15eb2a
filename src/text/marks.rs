//! The legend of the page: its marks and keys, and what each of them means.

/// A mark on the page that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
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

/// A heading of the legend, and the marks below it, each with its name and its meaning.
pub type Signs = (&'static str, &'static [(Sign, &'static str, &'static str)]);

/// The texts of the legend.
pub trait Marks {
    /// All marks, under their headings.
    fn signs(&self) -> &'static [Signs];

    /// A heading, and each key with what it does.
    fn keys(&self) -> (&'static str, &'static [(&'static str, &'static str)]);

    /// The glossary terms that have no [`Art`](crate::text::Art), each with its definition.
    fn further_terms(&self) -> Vec<(&'static str, &'static str)> {
        Vec::new()
    }
}
