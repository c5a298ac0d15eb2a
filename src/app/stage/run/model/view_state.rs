//! [`ViewState`] holds what the user is looking at: the open panel, the selection, and whether the simple or the
//! protocol view is shown.

use super::ending::Ending;
use super::live_question::LiveQuestion;
use crate::app::common::model::route::Screen;
use crate::app::common::view::message_filter::{EventFilter, TrafficKinds};
use crate::app::stage::cluster::model::actions::Selected;
use crate::raft::{ReplicaId, Traffic};
use crate::report::flights::message_of;
use crate::sim::EventName;
use crate::text::{GlossaryTerm, Sentence};

/// What is open besides the run: a panel in the sidebar, such as *Share*, or a whole screen, such as *Help*.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Overlay {
    #[default]
    None,
    Share,
    Details(Selected),
    NewCluster,
    Network,
    Disks,
    Membership,
    Branches,
    Walkthrough,
    Agenda,
    Why,
    /// The question *Who can become leader?* of *Why?*.
    NextLeader,
    Screen(Screen),
}

impl Overlay {
    pub const STATE_EDITOR: Self = Self::Screen(Screen::StateEditor);

    /// Whether it is a screen that the page header opens: *What if?*, *Import logs*, *Help* or *Lessons*. The panel in
    /// the sidebar is remembered while such a screen covers it.
    const fn is_header_screen(self) -> bool {
        matches!(self, Self::Screen(Screen::WhatIf | Screen::CheckLogs | Screen::Help | Screen::Lessons))
    }
}

/// How much of the past the event list shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// Only the last event.
    #[default]
    Next,
    /// *History*, with its filter.
    Events,
}

/// A change to [`ViewState`].
#[derive(Clone, Debug)]
pub enum ViewMsg {
    /// Selects a subject; selecting it again clears the selection.
    Select(Option<Selected>),
    /// Switches between the simple and the protocol view.
    ToggleProtocolView,
    Tab(Tab),
    /// Sets the filter of *History*.
    FilterHistory(EventFilter),
    /// Hides or shows a category of messages, such as heartbeats.
    ToggleTraffic(Traffic),
    /// Sets the virtual time from which *Statistics* counts, in microseconds.
    CountFrom(u64),
    /// Shows or hides the definition of a word from the glossary.
    Explain(GlossaryTerm),
    /// Explains why no leader can be elected.
    AskWhy,
    /// Gives the reader of a link the tools of the sandbox.
    OpenTools,
}

/// The state of *See as this node*, which limits the screen to what one node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewpoint {
    pub node: ReplicaId,
    /// The view of a node has a switch with the options *What node N knows* and *The whole cluster*. This is true while
    /// the second is selected.
    pub is_revealed: bool,
}

impl Viewpoint {
    pub const fn of(node: ReplicaId) -> Self {
        Self { node, is_revealed: false }
    }
}

/// Whether a run from a link has the sandbox's tools, which its [reader](super::reader) does not need.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tools {
    #[default]
    Shown,
    /// They are hidden if the link has a note or a question.
    Hidden,
    /// The reader has asked for them. The URL then names the view, so that a reload keeps them.
    Requested,
}

/// The view state. It never affects the run.
#[derive(Clone, Debug, Default)]
pub struct ViewState {
    /// The selected node, message or other subject, which the inspector shows.
    pub selected: Option<Selected>,
    /// Whether the protocol view is shown.
    pub is_protocol_view: bool,
    pub tab: Tab,
    /// The filter of *History*.
    pub history_filter: EventFilter,
    /// The hidden categories of messages.
    pub hidden_traffic: TrafficKinds,
    /// The virtual time from which *Statistics* counts.
    pub counts_from_us: u64,
    /// The word from the glossary whose definition is shown.
    pub explained: Option<GlossaryTerm>,
    /// The headline under which that definition has opened. It ends with that headline, or with the next press.
    pub(crate) explained_headline: Option<Sentence>,
    /// Whether the open panel explains why no leader can be elected.
    pub asks_why: bool,
    /// The timer or task in the inspector, which [`Selected`] cannot name.
    selected_timer: Option<EventName>,
    /// The number of the glossary term that a search has led to.
    pub(crate) searched_term_index: Option<usize>,
    /// Whether presentation mode hides the prose of a chapter.
    pub(crate) hides_prose: bool,
    /// Whether the user prefers reduced motion. A lesson then jumps from sentence to sentence without animation.
    pub(crate) has_reduced_motion: bool,
    pub(crate) viewpoint: Option<Viewpoint>,
    /// The URL parameter `node`, which asks for that node's view. It waits here until the run has opened.
    pub(crate) requested_viewer: Option<String>,
    /// The URL parameter `beat`, which names a sentence of a chapter. It waits here until the lesson has loaded.
    pub(crate) requested_beat: Option<String>,
    /// The URL parameters `panel`, `compare`, `left` and `right`. They wait here until the run has opened.
    pub(crate) requested_panel: Option<String>,
    pub(crate) requested_comparison: Option<String>,
    pub(crate) requested_side_names: [Option<String>; 2],
    /// The panel that a link opens: the open one, or the one that *Share* has replaced.
    pub(super) linked_overlay: Overlay,
    /// A shared link can ask a question about its run. This is where playback stops after the user has answered.
    pub(crate) question_ending: Option<Ending>,
    pub(crate) live_question: Option<LiveQuestion>,
    /// Whether the QR code of a question has been shown in this visit, so that a class may be watching.
    pub(crate) has_shown_code: bool,
    pub(crate) tools: Tools,
    /// The node that *Disks* is about; `None` for all nodes.
    pub(crate) disk_node: Option<ReplicaId>,
    overlay: Overlay,
    /// Whether opening a panel has suspended playback.
    suspends_playback: bool,
    /// The panel that a screen is covering.
    covered_overlay: Overlay,
}

impl ViewState {
    pub const fn overlay(&self) -> Overlay {
        self.overlay
    }

    /// Whether the user is setting up a new run, in *New cluster* or in the state editor.
    pub(crate) const fn is_setting_up(&self) -> bool {
        matches!(self.overlay, Overlay::NewCluster | Overlay::STATE_EDITOR)
    }

    /// The subject of the inspector, whether or not *More* is unfolded.
    pub(crate) const fn subject(&self) -> Option<Selected> {
        match (self.selected, self.overlay) {
            (Some(subject), _) | (None, Overlay::Details(subject)) => Some(subject),
            _ => None,
        }
    }

    /// The delivery, timer or task in the inspector.
    pub(crate) fn inspected_event(&self) -> Option<EventName> {
        match self.subject() {
            Some(Selected::Message(flight_name)) => Some(flight_name.into()),
            Some(_) => None,
            None => self.selected_timer,
        }
    }

    pub(crate) const fn has_selection(&self) -> bool {
        self.subject().is_some() || self.selected_timer.is_some()
    }

    pub(crate) fn select(&mut self, subject: Option<Selected>) {
        if matches!(self.overlay, Overlay::Details(_)) {
            self.close();
        }
        (self.selected, self.selected_timer) = (subject, None);
    }

    /// Shows an event in the inspector. A delivery selects its message, and any other event is the `selected_timer`.
    pub(crate) fn select_event(&mut self, event: EventName) {
        self.select(message_of(event).map(Selected::Message));
        self.selected_timer = self.selected.is_none().then_some(event);
    }

    /// Clears the selection. That closes the inspector, unless it is open as [`Overlay::Details`].
    pub(crate) const fn deselect(&mut self) {
        (self.selected, self.selected_timer) = (None, None);
    }

    /// The panel in the run's sidebar, even while a screen covers it. For example, if the user opens *Branches* and
    /// then *Help*, this is still *Branches*.
    pub(crate) fn run_panel(&self) -> Overlay {
        let is_lesson_screen = matches!(self.overlay, Overlay::Screen(Screen::Welcome | Screen::PathEnd));
        // Even if nothing is open, `cover` may have hidden a panel.
        if self.overlay.is_header_screen() || self.overlay == Overlay::None || is_lesson_screen {
            self.covered_overlay
        } else {
            self.overlay
        }
    }

    /// Opens an overlay, clears the selection, and remembers the panel that a screen covers.
    pub(crate) fn show(&mut self, overlay: Overlay) {
        self.covered_overlay = if overlay.is_header_screen() { self.run_panel() } else { Overlay::None };
        (self.asks_why, self.searched_term_index) = (false, None);
        self.deselect();
        self.overlay = overlay;
        self.suspends_playback = overlay != Overlay::None;
    }

    /// Opens an overlay, or closes it if it is open.
    pub(crate) fn toggle(&mut self, overlay: Overlay) {
        if overlay == self.overlay { self.dismiss() } else { self.show(overlay) }
    }

    /// Closes the open overlay. Closing a screen uncovers the run's panel.
    fn dismiss(&mut self) {
        if self.overlay.is_header_screen() { self.uncover() } else { self.show(Overlay::None) }
    }

    /// Hides the run's panel until [`uncover`](Self::uncover), for a screen that is not an overlay.
    pub(crate) fn cover(&mut self) {
        let covered_overlay = self.run_panel();
        self.close();
        self.covered_overlay = covered_overlay;
    }

    pub(crate) fn uncover(&mut self) {
        self.show(self.run_panel());
    }

    pub fn update(&mut self, msg: ViewMsg) {
        match msg {
            ViewMsg::Select(selected) => self.select(if self.selected == selected { None } else { selected }),
            ViewMsg::AskWhy => self.asks_why = true,
            ViewMsg::OpenTools => {
                self.tools = Tools::Requested;
                if let Some(ending) = &mut self.question_ending {
                    ending.is_exploring = true;
                }
            }
            ViewMsg::ToggleProtocolView => {
                self.deselect();
                self.is_protocol_view = !self.is_protocol_view;
            }
            ViewMsg::Tab(tab) => self.tab = tab,
            ViewMsg::FilterHistory(filter) => self.history_filter = filter,
            ViewMsg::ToggleTraffic(traffic) => self.hidden_traffic = self.hidden_traffic.toggled(traffic),
            ViewMsg::CountFrom(start_us) => self.counts_from_us = start_us,
            ViewMsg::Explain(term) => self.explained = if self.explained == Some(term) { None } else { Some(term) },
        }
    }

    /// Whether the inspector or an open panel suspends playback.
    #[must_use]
    pub const fn suspends_playback(&self) -> bool {
        self.selected.is_some() || self.selected_timer.is_some() || self.suspends_playback
    }

    /// Lets playback resume: clears the selection and closes the panel. Panels that are useful while the run plays,
    /// such as *Network and clients* and *Branches*, stay open.
    pub const fn release_playback(&mut self) {
        self.deselect();
        self.suspends_playback = false;
        self.covered_overlay = Overlay::None;
        if !matches!(self.overlay, Overlay::Details(_) | Overlay::Network | Overlay::Membership | Overlay::Branches) {
            self.overlay = Overlay::None;
        }
    }

    /// Closes the panel and the inspector.
    pub const fn close(&mut self) {
        self.release_playback();
        self.overlay = Overlay::None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_overlay_suspends_playback_until_it_closes() {
        let mut view_state = ViewState::default();
        view_state.show(Overlay::Disks);
        assert_eq!((view_state.overlay(), view_state.suspends_playback()), (Overlay::Disks, true));
        view_state.toggle(Overlay::Disks);
        assert_eq!(view_state.overlay(), Overlay::None);
        view_state.show(Overlay::Disks);
        view_state.release_playback();
        assert_eq!(view_state.overlay(), Overlay::None);
        view_state.show(Overlay::Branches);
        view_state.release_playback();
        assert_eq!((view_state.overlay(), view_state.suspends_playback()), (Overlay::Branches, false));
    }
}
