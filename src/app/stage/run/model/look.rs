//! The open panel, the selection, and whether the simple or the protocol view is shown.

use crate::app::common::view::message_filter::Kinds;
use crate::app::panels::events::view::history::Sieve;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::raft::ReplicaId;
use crate::text::Art;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Visibility {
    /// Whether the browser tab is hidden.
    pub is_hidden: bool,
}

/// The content of the sidebar, or a screen that covers the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    /// No panel is open.
    #[default]
    Narration,
    /// *Settings*, or a panel that has no variant of its own.
    Menu,
    Share,
    /// *All details* of a subject.
    Details(Chosen),
    NewCluster,
    /// The state editor.
    Situation,
    /// *Network and clients*.
    Network,
    /// *Branches*.
    Futures,
    Safety,
    /// *Statistics*.
    Costs,
    /// *What if?*, which includes *Find a violation*.
    Hunt,
    /// *Import logs*.
    Trace,
    /// *Help*.
    Marks,
    /// The list of lessons.
    Lessons,
    /// The walkthrough editor.
    Walkthrough,
    Membership,
}

/// The registered ids of the panels that [`Panel`] can name. A new panel needs no entry here.
const RELEASED_PANELS: [(Panel, &str); 15] = [
    (Panel::Narration, "narration"),
    (Panel::Menu, "menu"),
    (Panel::Share, "share"),
    (Panel::NewCluster, "new_cluster"),
    (Panel::Situation, "state_editor"),
    (Panel::Network, "network"),
    (Panel::Futures, "branches"),
    (Panel::Safety, "safety"),
    (Panel::Costs, "statistics"),
    (Panel::Hunt, "what_if"),
    (Panel::Trace, "import_logs"),
    (Panel::Marks, "help"),
    (Panel::Lessons, "lessons"),
    (Panel::Walkthrough, "walkthrough"),
    (Panel::Membership, "membership"),
];

impl Panel {
    /// Whether the panel sets up a new run.
    #[must_use]
    pub const fn is_new(self) -> bool {
        matches!(self, Self::NewCluster | Self::Situation)
    }
}

/// The event list of the protocol view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// *Next events*.
    #[default]
    Next,
    /// *History*.
    Events,
}

/// A change to [`Look`].
#[derive(Clone, Debug)]
pub enum LookMsg {
    /// Selects a subject; selecting it again clears the selection.
    Choose(Option<Chosen>),
    /// Opens a panel, or closes it if it is open.
    Show(Panel),
    /// Switches between the simple and the protocol view.
    Closer,
    Tab(Tab),
    /// Sets the filter of *History*.
    Sieve(Sieve),
    /// Hides or shows a category of messages.
    Kind(usize),
    /// Sets the virtual time from which *Statistics* counts, in microseconds.
    CountFrom(u64),
    /// Shows or hides the definition of a term.
    Explain(Art),
    /// Edits the question in a shared link.
    Ask(Asks),
    /// Explains why no leader can be elected.
    AskWhy,
}

/// The question in a shared link, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Asks {
    pub text: String,
    /// The correct answer, if any.
    pub right: String,
    /// The other choices, one per line.
    pub others: String,
}

/// The view state. It never affects the run.
#[derive(Clone, Debug, Default)]
pub struct Look {
    /// The subject whose pop-up menu is open.
    pub chosen: Option<Chosen>,
    pub panel: Panel,
    /// Whether the protocol view is shown.
    pub is_close: bool,
    pub tab: Tab,
    /// The filter of *History*.
    pub sieve: Sieve,
    /// The hidden categories of messages.
    pub hidden: Kinds,
    /// The virtual time from which *Statistics* counts.
    pub counts_from_us: u64,
    /// The term whose definition is shown.
    pub explained: Option<Art>,
    pub asks: Asks,
    /// Whether the open panel explains why no leader can be elected.
    pub asks_why: bool,
    /// The number of the glossary term that a search has led to.
    pub(crate) found_term: Option<usize>,
    /// The node that *Disks* is about; `None` for all nodes.
    pub(crate) disk: Option<ReplicaId>,
    /// Whether opening a panel has suspended playback.
    holds: bool,
    /// The id of an open panel that [`Panel`] cannot name. `panel` is then [`Panel::Menu`].
    other_panel: Option<&'static str>,
}

impl Look {
    /// The registered id of the open panel.
    pub(crate) fn panel_id(&self) -> &'static str {
        let released = RELEASED_PANELS.iter().find(|(panel, _)| *panel == self.panel).map_or("details", |(_, id)| id);
        self.other_panel.filter(|_| self.panel == Panel::Menu).unwrap_or(released)
    }

    /// Opens a panel by its registered id.
    pub(crate) fn show(&mut self, id: &'static str) {
        let released = RELEASED_PANELS.iter().find(|(_, other)| *other == id).map(|(panel, _)| *panel);
        self.close();
        self.update(LookMsg::Show(released.unwrap_or(Panel::Menu)));
        self.other_panel = released.is_none().then_some(id);
    }

    pub fn update(&mut self, msg: LookMsg) {
        match msg {
            LookMsg::Choose(chosen) => self.chosen = chosen.filter(|_| self.chosen != chosen),
            LookMsg::AskWhy => self.asks_why = true,
            LookMsg::Show(panel) => {
                (self.asks_why, self.found_term) = (false, None);
                self.chosen = None;
                let is_open = self.other_panel.take().is_none_or(|_| panel != Panel::Menu) && self.panel == panel;
                self.panel = if is_open { Panel::Narration } else { panel };
                self.holds = self.panel != Panel::Narration;
            }
            LookMsg::Closer => {
                self.chosen = None;
                self.is_close = !self.is_close;
            }
            LookMsg::Tab(tab) => self.tab = tab,
            LookMsg::Sieve(sieve) => self.sieve = sieve,
            LookMsg::Kind(kind) => self.hidden = self.hidden.toggled(kind),
            LookMsg::Ask(asks) => self.asks = asks,
            LookMsg::CountFrom(us) => self.counts_from_us = us,
            LookMsg::Explain(art) => self.explained = Some(art).filter(|_| self.explained != Some(art)),
        }
    }

    /// Whether an open menu or panel suspends playback.
    #[must_use]
    pub const fn holds_time(&self) -> bool {
        self.chosen.is_some() || self.holds
    }

    /// Resumes playback. Only panels that describe the current moment stay open.
    pub const fn move_on(&mut self) {
        self.chosen = None;
        self.holds = false;
        if !matches!(
            self.panel,
            Panel::Details(_) | Panel::Network | Panel::Membership | Panel::Futures | Panel::Safety | Panel::Costs
        ) {
            self.panel = Panel::Narration;
        }
    }

    /// Closes the panel and the pop-up menu.
    pub const fn close(&mut self) {
        self.chosen = None;
        self.holds = false;
        self.panel = Panel::Narration;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panel_needs_no_variant() {
        let mut look = Look::default();
        look.show("added");
        assert_eq!((look.panel_id(), look.holds_time()), ("added", true));
        look.update(LookMsg::Show(Panel::Menu));
        assert_eq!(look.panel_id(), "menu");
        look.show("added");
        look.move_on();
        assert_eq!(look.panel_id(), "narration");
        look.show("branches");
        assert_eq!((look.panel, look.panel_id()), (Panel::Futures, "branches"));
    }
}
