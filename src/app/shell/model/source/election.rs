//! Supplies what the page shows during an [election by hand](crate::app::stage::election): a part of what the sandbox
//! shows, in plain words.

use super::interface::{Side, Source};
use super::run::RunSource;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::election::view::picture::election_scene;
use crate::app::stage::node_table::view::run::longest_log_length;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::list::ListedStep;
use crate::app::stage::story::view::callout::election_callout;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::toolbar::model::{ToolbarContent, election_buttons};
use crate::report::narration::summary::Narration;
use crate::report::rpc::MessageId;
use crate::session::Session;

pub struct ElectionSource<'a> {
    pub run_source: RunSource<'a>,
    pub session: &'a Session,
}

impl Source for ElectionSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        Some(election_scene(self.run_source.scene(side)?, self.session))
    }

    fn client_count(&self) -> u8 {
        self.run_source.client_count()
    }

    fn callout(&self) -> Option<Callout> {
        if self.run_source.context.shows_callout(self.session) { election_callout(self.session) } else { None }
    }

    fn pauses_at_decisions(&self) -> bool {
        self.run_source.pauses_at_decisions()
    }

    fn carried_entries(&self) -> CarriedEntriesByMessage {
        self.run_source.carried_entries()
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.run_source.delivered_since(position)
    }

    /// The table of logs appears once a log has an entry.
    fn arrangement(&self, _screen_rem: (f64, f64)) -> Arrangement {
        Arrangement::Simple((longest_log_length(self.session) > 0).then_some(Pane::State))
    }

    fn panel_contents(&self, is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        self.run_source.panel_contents(is_pane_shown, widths)
    }

    fn narration(&self) -> Option<Narration> {
        None
    }

    fn timeline(&self) -> Option<Timeline> {
        None
    }

    fn steps(&self) -> Option<Vec<ListedStep>> {
        self.run_source.steps()
    }

    fn toolbar_content(&self) -> ToolbarContent {
        ToolbarContent {
            buttons: election_buttons(self.session),
            hint: self.run_source.context.toolbar_hint(),
            offers_election: false,
        }
    }

    fn controls(&self) -> Controls {
        Controls { is_by_hand: true, has_view_switches: true, is_simple_sandbox: true, ..Controls::default() }
    }

    fn playback_controls(&self) -> PlaybackControls {
        self.run_source.playback_controls()
    }
}
