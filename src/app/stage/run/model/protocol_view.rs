//! The state of the protocol view, the detailed alternative to the simple view: its selected tab, called a [`Pane`],
//! and its display options.

use super::view_state::{Overlay, ViewState};
use crate::app::common::view::message_filter::Spacing;
use crate::app::stage::cluster::model::actions::Selected;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, ReplicaId};

/// The width of an event in the sequence diagram at each zoom level, in rem.
const EVENT_WIDTHS_REM: [f64; 5] = [6.0, 3.2, 1.6, 0.8, 0.4];

/// A tab of the protocol view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pane {
    /// The pending events.
    #[default]
    Next,
    /// The table of the nodes' logs and variables.
    State,
    Sequence,
    Rules,
    AllRules,
    /// The state diagram.
    States,
    Election,
    Entries,
    Safety,
    Statistics,
    Executor,
    /// A node's executor, the queue that runs its tasks, in both of its modes side by side.
    Modes,
}

impl Pane {
    /// Whether it says how the run can go on, so that an open question hides it.
    pub const fn is_prediction(self) -> bool {
        matches!(self, Self::Election | Self::Entries)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolMsg {
    Show(Pane),
    Spacing(Spacing),
    /// Shows more events in the sequence diagram if true, and fewer if false.
    Zoom(bool),
    /// Scrolls the logs in the node table to this offset. With `None`, they follow the latest events.
    FirstEntry(Option<u64>),
}

#[derive(Clone, Debug)]
pub struct ProtocolView {
    pub pane: Pane,
    /// The pane that has opened by itself, until the user selects one.
    pub(crate) suggested_pane: Option<Pane>,
    /// Whether the whole view has opened by itself, and the user has selected neither a view nor a tab since.
    pub(crate) has_opened_by_itself: bool,
    pub spacing: Spacing,
    /// An index into `EVENT_WIDTHS_REM`.
    zoom_level: usize,
    pub(crate) first_entry: Option<u64>,
    /// The selected subject, and whether its details are open. It is kept when *Share* opens, so that the link can
    /// include it.
    pub(crate) selection: Option<(Selected, bool)>,
    /// The `select` parameter of a link whose run is still being replayed.
    pub(crate) requested_selection: Option<String>,
    /// The rule that a search has led to, until a tab is selected.
    pub(crate) found_rule: Option<(Family, &'static ProtocolRule)>,
    pub(crate) is_maximised: bool,
    /// The node whose tasks are listed; `None` while the *Executor* panel is closed.
    pub(crate) task_node: Option<ReplicaId>,
    /// The `tasks` parameter of a link whose run is still being replayed.
    pub(crate) requested_task_node: Option<String>,
    /// The node that was last selected or named by a lesson. When it changes, that panel follows.
    pub(crate) discussed_node: Option<ReplicaId>,
}

impl Default for ProtocolView {
    fn default() -> Self {
        Self {
            pane: Pane::default(),
            suggested_pane: None,
            has_opened_by_itself: false,
            spacing: Spacing::default(),
            zoom_level: 1,
            first_entry: None,
            selection: None,
            requested_selection: None,
            found_rule: None,
            is_maximised: false,
            task_node: None,
            requested_task_node: None,
            discussed_node: None,
        }
    }
}

impl ProtocolView {
    pub fn update(&mut self, msg: ProtocolMsg) {
        match msg {
            ProtocolMsg::Show(pane) => {
                (self.pane, self.suggested_pane, self.found_rule) = (pane, None, None);
                self.has_opened_by_itself = false;
            }
            ProtocolMsg::Spacing(spacing) => self.spacing = spacing,
            ProtocolMsg::Zoom(true) => self.zoom_level = (self.zoom_level + 1).min(EVENT_WIDTHS_REM.len() - 1),
            ProtocolMsg::Zoom(false) => self.zoom_level = self.zoom_level.saturating_sub(1),
            ProtocolMsg::FirstEntry(offset) => self.first_entry = offset,
        }
    }

    #[must_use]
    pub fn selected(&self) -> Option<Selected> {
        self.selection.map(|(selected, _)| selected)
    }

    /// Whether the panel of the selected tab is maximised. The three lists of a comparison always need that space.
    #[must_use]
    pub const fn fills_stage(&self) -> bool {
        self.is_maximised || matches!(self.pane, Pane::Modes)
    }

    /// How many events a sequence diagram of this width shows: as many as fit beside a margin of 4 rem, from 3 to 200.
    #[must_use]
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "clamped")]
    pub fn event_count(&self, width_rem: f64) -> usize {
        ((width_rem - 4.0) / EVENT_WIDTHS_REM[self.zoom_level]).clamp(3.0, 200.0) as usize
    }

    /// Clears the state that belongs to the previous run.
    pub(crate) fn reset(&mut self) {
        self.first_entry = None;
        self.found_rule = None;
        self.task_node = None;
    }

    /// Copies the selection from the view state, but keeps the previous one while *Share* is open.
    pub(crate) fn sync_selection(&mut self, view_state: &ViewState) {
        self.selection = match (view_state.selected, view_state.overlay()) {
            (Some(selected), _) => Some((selected, false)),
            (None, Overlay::Details(selected)) => Some((selected, true)),
            (None, Overlay::Share) => self.selection,
            (None, _) => None,
        };
    }
}

/// The names of the panes in URLs and walkthroughs.
pub const PANE_NAMES: [(Pane, &str); 11] = [
    (Pane::State, "state"),
    (Pane::Sequence, "sequence"),
    (Pane::Rules, "rules"),
    (Pane::AllRules, "all-rules"),
    (Pane::States, "states"),
    (Pane::Election, "election"),
    (Pane::Entries, "entries"),
    (Pane::Safety, "safety"),
    (Pane::Statistics, "statistics"),
    (Pane::Executor, "executor"),
    (Pane::Modes, "modes"),
];
