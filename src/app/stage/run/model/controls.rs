//! The controls that the source of the stage offers, apart from the toolbar's actions.

use super::look::Viewpoint;

/// The default offers nothing.
#[derive(Clone, Copy, Debug, Default)]
pub struct Controls {
    /// Whether the toolbar has the switches for the view and the protocol.
    pub has_view_switches: bool,
    /// The switch between a node's view and the whole cluster, which replaces the toolbar.
    pub reveal_switch: Option<Viewpoint>,
    /// Whether the narration offers to start, explain, undo and replay the run, and to deliver a message.
    pub has_narration_buttons: bool,
    pub has_selectable_entries: bool,
    /// Whether a compared branch offers to go to its first difference.
    pub has_first_difference: bool,
    pub has_timeline_bar: bool,
    /// Whether one step covers a run of identical outcomes.
    pub groups_repeats: bool,
    /// Whether the table takes only the width that the run's logs need.
    pub has_fitted_table: bool,
    /// Whether the card has the playback controls, instead of the footer.
    pub hides_footer: bool,
    /// Whether selecting a node or an arrow acts on it at once. The election's own buttons then replace the toolbar.
    pub is_by_hand: bool,
}

/// The state of the playback controls.
#[derive(Clone, Copy, Debug)]
pub struct Playback {
    pub is_playing: bool,
    /// Whether playing or stepping is the primary action on the page.
    pub is_primary: bool,
    /// Whether playback adapts its speed to the events, and can run until a condition holds.
    pub is_adaptive: bool,
}
