//! Supplies what the page shows during an [election by hand](crate::app::stage::election), in which the user delivers
//! each message: only the cluster, the votes and the list of steps.
//!
//! It reuses the simplified drawing of the [story](crate::lesson::story), the introduction for beginners. *Badges* are
//! the small labels on a node, and the *callout* is the bubble that explains a node's decision. A [`Side`] selects one
//! of two runs that are shown side by side.

use super::interface::{Side, Source};
use super::run::RunSource;
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::badges::vote_in_term;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::election::view::picture::{election_scene, latest_term, vocabulary};
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::list::{ListedStep, every_step};
use crate::app::stage::story::view::badges::with_story_badges;
use crate::app::stage::story::view::callout::story_callout;
use crate::app::stage::timeline::view::content::Timeline;
use crate::report::narration::summary::Narration;
use crate::report::rpc::MessageId;
use crate::session::Session;

pub struct ElectionSource<'a> {
    pub run_source: RunSource<'a>,
    pub session: &'a Session,
}

impl Source for ElectionSource<'_> {
    fn scene(&self, side: Side) -> Option<Scene> {
        let session = side.session(self.run_source.context)?;
        let mut scene =
            with_story_badges(election_scene(session), session, vocabulary(session), /* keeps_tally */ true);
        // The clock never moves here, so the votes of the latest term always stay.
        let term = latest_term(session.sim());
        for node in scene.nodes_mut() {
            // A rival stays a candidate, because no heartbeat is delivered. It loses its ballot only in a crash.
            node.badges.voted_for =
                vote_in_term(session.sim(), node.id, term).filter(|&candidate| candidate != node.id);
        }
        Some(scene)
    }

    fn callout(&self) -> Option<Callout> {
        story_callout(self.session, vocabulary(self.session))
    }

    fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.run_source.delivered_since(position)
    }

    /// The simple view, with no pane beside the cluster.
    fn arrangement(&self, _screen_rem: (f64, f64)) -> Arrangement {
        Arrangement::Simple(None)
    }

    fn panel_contents(&self, _is_pane_shown: &dyn Fn(Pane) -> bool, _widths: Widths) -> Contents {
        Contents::default()
    }

    fn narration(&self) -> Option<Narration> {
        None
    }

    fn timeline(&self) -> Option<Timeline> {
        None
    }

    fn steps(&self) -> Option<Vec<ListedStep>> {
        Some(every_step(self.session))
    }

    fn controls(&self) -> Controls {
        Controls { is_by_hand: true, ..Controls::default() }
    }

    fn playback_controls(&self) -> PlaybackControls {
        self.run_source.playback_controls()
    }
}
