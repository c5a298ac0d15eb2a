//! The stage's content while the user sees a run as one node. It comes from that node's state and observations alone,
//! so it shows how little a node knows about the others.

use super::interface::{Side, Source};
use super::run::RunSource;
use crate::app::panels::inspector::model::node_view::node_view_card;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::model::caption::{Caption, CaptionKind};
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::list::ListedStep;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::viewpoint::model::NodeView;
use crate::app::stage::viewpoint::view::table::known_table;
use crate::app::stage::viewpoint::view::text::own_narration;
use crate::app::stage::viewpoint::view::timeline::{own_leadership, own_steps};
use crate::report::narration::summary::Narration;
use crate::session::Session;
use std::rc::Rc;

/// A lesson compares two runs during a silence, which older arrows would seem to contradict.
const ARROW_AGE_MAX_US: u64 = 1_000_000;

pub struct NodeSource<'a> {
    /// The source for the whole cluster. It provides the layout and the chapter's card, and shows the compared run if
    /// that does not have this node.
    pub run_source: RunSource<'a>,
    pub session: &'a Session,
    pub view: &'a NodeView,
    /// The same node's view of the run that is shown side by side.
    pub compared_view: Option<&'a NodeView>,
}

impl NodeSource<'_> {
    const fn view_of(&self, side: Side) -> Option<&NodeView> {
        match side {
            Side::Main => Some(self.view),
            Side::Compared => self.compared_view,
        }
    }
}

impl Source for NodeSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let Some(view) = self.view_of(side) else { return self.run_source.scene(side) };
        let context = self.run_source.context;
        let mut scene = view.scene.clone();
        let trace = view.observations.last_trace(side.session(context)?);
        let is_old = trace.iter().all(|event| event.at_us + ARROW_AGE_MAX_US < self.session.playhead_us());
        if is_old && context.compared_run.is_some() && !context.is_free_run() {
            scene.flights.clear();
        }
        Some(scene)
    }

    fn callout(&self) -> Option<Callout> {
        self.run_source.callout().filter(|callout| callout.node == self.view.observations.node)
    }

    fn arrangement(&self, screen_rem: (f64, f64)) -> Arrangement {
        self.run_source.arrangement(screen_rem)
    }

    fn panel_contents(&self, _is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let context = self.run_source.context;
        let shows_votes = context.lesson_player.course().is_none();
        let table = known_table(self.session, self.view.observations.node, widths.table_space, shows_votes);
        Contents {
            inspection: node_view_card(context, self.view).map(Rc::new),
            table: Some(Rc::new(table)),
            ..Contents::default()
        }
    }

    fn compared_table(&self, width_rem: f64) -> Option<NodeTable> {
        let Some(view) = self.compared_view else { return self.run_source.compared_table(width_rem) };
        let session = self.run_source.context.compared_run?.session();
        let (space, shows_votes) = (LogSpace { width_rem, is_large: false, ..LogSpace::default() }, false);
        Some(known_table(session, view.observations.node, space, shows_votes))
    }

    fn narration(&self) -> Option<Narration> {
        Some(own_narration(self.session, &self.view.observations))
    }

    /// What the author of a link has written does not depend on the point of view.
    fn caption(&self) -> Option<Caption> {
        self.run_source.caption().filter(|caption| caption.kind != CaptionKind::Generated)
    }

    fn chapter_card(&self, narration: &Narration) -> Option<Card> {
        self.run_source.chapter_card(narration)
    }

    fn timeline(&self) -> Option<Timeline> {
        Some(Timeline {
            leaders: Rc::new(own_leadership(self.session, self.view.observations.node)),
            ..Timeline::default()
        })
    }

    fn steps(&self) -> Option<Vec<ListedStep>> {
        self.run_source.context.is_sandbox().then(|| own_steps(self.session, &self.view.observations))
    }

    fn controls(&self) -> Controls {
        Controls {
            // The toolbar is replaced by a switch that reveals the whole cluster.
            reveal_switch: self.run_source.context.view_state.viewpoint,
            // The button that jumps to where two runs first differ needs the whole of the compared run.
            has_first_difference_button: self.compared_view.is_none(),
            has_playback_options: true,
            has_timeline_bar: true,
            ..Controls::default()
        }
    }

    fn playback_controls(&self) -> PlaybackControls {
        self.run_source.playback_controls()
    }
}
