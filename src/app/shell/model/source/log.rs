//! The stage's content while it replays the logs of a real cluster. They are drawn like a simulated run, but the user
//! cannot act on them.

use super::interface::{Side, Source};
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::check_logs::view::replay;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::timeline::view::content::Timeline;
use crate::report::narration::summary::Narration;

pub struct LogSource<'a> {
    pub log: &'a ImportedLogs,
    /// Says which view and panes the user has chosen. Its `session` is `None` while a log is open.
    pub context: RunContext<'a>,
}

impl Source for LogSource<'_> {
    /// `None` if the logs could not be read. They are never compared with a second run.
    fn scene(&self, side: Side) -> Option<Scene> {
        self.log.replay.as_deref().ok().filter(|_| side == Side::Main).map(replay::scene)
    }

    fn arrangement(&self, screen_rem: (f64, f64)) -> Arrangement {
        self.log.arrangement(self.context, screen_rem)
    }

    fn panel_contents(&self, is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        self.log.contents(self.context, is_pane_shown, widths)
    }

    fn narration(&self) -> Option<Narration> {
        self.log.replay.as_deref().ok().map(replay::narration)
    }

    fn timeline(&self) -> Option<Timeline> {
        Some(Timeline {
            leaders: self.log.timeline.clone(),
            axis: Some(self.log.axis.clone()),

            clock: Some(self.log.now()),
            ..Timeline::default()
        })
    }

    fn controls(&self) -> Controls {
        Controls { has_view_switches: true, has_playback_options: true, has_timeline_bar: true, ..Controls::default() }
    }

    fn playback_controls(&self) -> PlaybackControls {
        PlaybackControls { is_playing: self.log.is_playing(), is_primary: false, is_adaptive: false }
    }
}
