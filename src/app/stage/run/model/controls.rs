//! Says which controls the [stage](crate::app::stage) offers, apart from the toolbar's actions. That depends on what it
//! shows: a simulated run has more controls than an imported log, for example.

use super::view_state::Viewpoint;

/// The optional controls. By default, all are off.
#[derive(Clone, Copy, Debug, Default)]
pub struct Controls {
    /// Whether the toolbar has the switches for the view and the protocol.
    pub has_view_switches: bool,
    /// The switch between a node's view and the whole cluster, which replaces the toolbar.
    pub reveal_switch: Option<Viewpoint>,
    /// Whether the footer has the speed, the clock, the branches and the menu beside *Step*.
    pub has_playback_options: bool,
    /// Whether the narration offers to start, explain, undo and replay the run, and to deliver a message.
    pub has_narration_buttons: bool,
    /// Whether the footer has *Deliver all* and *Drop all*.
    pub has_round_buttons: bool,
    /// Whether playback offers to skip to the next commit while a write is waiting.
    pub has_commit_skip: bool,
    pub has_selectable_entries: bool,
    /// Whether there is a button that goes to the first event in which two compared branches differ.
    pub has_first_difference_button: bool,
    pub has_timeline_bar: bool,
    /// Whether steps pass over repetition, such as several rejected votes, and over the search for a leader.
    pub is_simple_sandbox: bool,
    /// Whether the lesson's [card](crate::app::stage::chapter::model::content::Card) supplies all of the footer's
    /// buttons, so that it has no *Step* and no timeline.
    pub hides_transport: bool,
    /// Whether this is an [election by hand](crate::app::stage::election), in which selecting a node or an arrow acts
    /// on it at once. It has a switch for the number of nodes, and fewer playback controls.
    pub is_by_hand: bool,
}

/// The state of the playback controls.
#[derive(Clone, Copy, Debug)]
pub struct PlaybackControls {
    pub is_playing: bool,
    /// Whether playing or stepping is the primary action on the page.
    pub is_primary: bool,
    /// Whether playback adapts its speed to the events, and can run until a condition holds.
    pub is_adaptive: bool,
}
