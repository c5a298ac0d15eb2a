//! The open explanation. It belongs to the moment at which the user asked, and stays while they visit its events.

use crate::cause::{Chain, Inquiry, Topic};
use std::rc::Rc;

/// The id of the panel, and the URL parameter that opens it.
pub const NAME: &str = "why";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyMsg {
    /// Asks the most pressing question about the present moment.
    Open,
    /// Asks another question about the same moment.
    Ask(Topic),
    /// Shows all events in the diagram, or only those of the chain.
    ShowAll(bool),
    /// Plays the run without the cause at this index, in a new branch.
    Replay(usize),
}

#[derive(Clone, Debug)]
pub struct Explanation {
    pub inquiry: Rc<Inquiry>,
    pub topics: Vec<Topic>,
    pub chain: Chain,
    pub shows_all: bool,
    /// The branch and its number of actions. The explanation ends when either changes.
    pub(super) origin: (u32, usize),
}

#[derive(Clone, Debug, Default)]
pub struct Why {
    pub open: Option<Explanation>,
    /// The parameter of a link whose run is still being replayed.
    pub requested: Option<String>,
}
