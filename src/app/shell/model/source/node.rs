//! The stage's content while the user sees a run as one node. It comes from that node's state and observations alone,
//! so it shows how little a node knows about the others.

use super::interface::{Side, Source};
use super::run::RunSource;
use crate::app::panels::inspector::model::node_view::known_card;
use crate::app::panels::protocol_view::model::panels::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::controls::{Controls, Playback};
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::steps::view::list::ListedStep;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::viewpoint::model::NodeView;
use crate::app::stage::viewpoint::view::table::known_table;
use crate::app::stage::viewpoint::view::text::own_narration;
use crate::app::stage::viewpoint::view::timeline::{own_leadership, own_steps};
use crate::session::Session;
use std::rc::Rc;

pub struct NodeSource<'a> {
    /// The source for the whole cluster. It provides the layout and the chapter's card, and shows the compared run if
    /// that does not have this node.
    pub cluster: RunSource<'a>,
    pub session: &'a Session,
    pub view: &'a NodeView,
    /// The same node's view of the run that is shown side by side.
    pub compared: Option<&'a NodeView>,
}

impl NodeSource<'_> {
    const fn view_of(&self, side: Side) -> Option<&NodeView> {
        match side {
            Side::Main => Some(self.view),
            Side::Compared => self.compared,
        }
    }
}

impl Source for NodeSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        self.view_of(side).map(|view| view.picture.scene.clone()).or_else(|| self.cluster.scene(side))
    }

    fn badges(&self, side: Side) -> Vec<Badges> {
        self.view_of(side).map_or_else(|| self.cluster.badges(side), |view| view.picture.badges.clone())
    }

    fn callout(&self) -> Option<Callout> {
        self.cluster.callout().filter(|callout| callout.node == self.view.seen.node)
    }

    fn arrangement(&self, screen: (f64, f64)) -> Arrangement {
        self.cluster.arrangement(screen)
    }

    fn contents(&self, _shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        let run = self.cluster.run;
        let has_votes = run.school.course().is_none();
        let table = known_table(self.session, self.view.seen.node, widths.table, has_votes);
        Contents {
            inspection: known_card(run, self.view).map(Rc::new),
            table: Some(Rc::new(table)),
            ..Contents::default()
        }
    }

    fn compared_table(&self, width_rem: f64) -> Option<NodeTable> {
        let Some(view) = self.compared else { return self.cluster.compared_table(width_rem) };
        let session = self.cluster.run.beside?.session();
        Some(known_table(session, view.seen.node, LogSpace { width_rem, is_large: false }, false))
    }

    fn narration(&self) -> Option<Narration> {
        Some(own_narration(self.session, &self.view.seen))
    }

    fn card(&self, narration: &Narration) -> Option<Card> {
        self.cluster.card(narration)
    }

    fn timeline(&self) -> Option<Timeline> {
        Some(Timeline { reigns: Rc::new(own_leadership(self.session, self.view.seen.node)), ..Timeline::default() })
    }

    fn steps(&self) -> Option<Vec<ListedStep>> {
        self.cluster.run.is_sandbox().then(|| own_steps(self.session, &self.view.seen))
    }

    fn controls(&self) -> Controls {
        Controls {
            reveal_switch: self.cluster.run.look.viewpoint,
            has_first_difference: self.compared.is_none(),
            has_timeline_bar: true,
            // Switching between the two views must move nothing.
            has_fitted_table: self.cluster.controls().has_fitted_table,
            ..Controls::default()
        }
    }

    fn playback(&self) -> Playback {
        self.cluster.playback()
    }
}
