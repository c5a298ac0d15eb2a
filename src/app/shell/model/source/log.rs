//! The stage's content while it replays the logs of a real cluster. They are drawn like a simulated run, but the user
//! cannot act on them.

use super::interface::{Side, Source};
use crate::app::panels::protocol_view::model::panels::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::check_logs::view::replay;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, Playback};
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::timeline::view::content::Timeline;

pub struct LogSource<'a> {
    pub log: &'a ImportedLogs,
    /// The user's choice of view. It has no session.
    pub run: RunContext<'a>,
}

impl Source for LogSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        self.log.read.as_deref().ok().filter(|_| side == Side::Main).map(replay::scene)
    }

    fn arrangement(&self, screen: (f64, f64)) -> Arrangement {
        self.log.arrangement(self.run, screen)
    }

    fn contents(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        self.log.contents(self.run, shows, widths)
    }

    fn narration(&self) -> Option<Narration> {
        self.log.read.as_deref().ok().map(replay::narration)
    }

    fn timeline(&self) -> Option<Timeline> {
        Some(Timeline {
            reigns: self.log.reigns.clone(),
            axis: Some(self.log.axis.clone()),
            branches: Vec::new(),
            clock: Some(self.log.now()),
        })
    }

    fn controls(&self) -> Controls {
        Controls { has_view_switches: true, has_timeline_bar: true, ..Controls::default() }
    }

    fn playback(&self) -> Playback {
        Playback { is_playing: self.log.is_going(), is_primary: false, is_adaptive: false }
    }
}
