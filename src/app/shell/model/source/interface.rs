//! [`Source`], through which the regions of the [stage](crate::app::stage) (cluster view, table, narration, timeline
//! and toolbar) get their content, without knowing whether it comes from a run, the story or an imported log.

use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::cluster::view::bands::Band;
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::cluster::view::request_receipt::RequestReceipt;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::model::caption::Caption;
use crate::app::stage::narration::model::differences::Differences;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::{Controls, PlaybackControls};
use crate::app::stage::run::model::offer::Menu;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::steps::view::list::ListedStep;
use crate::app::stage::timeline::view::content::Timeline;
use crate::app::stage::toolbar::model::ToolbarContent;
use crate::report::narration::summary::Narration;
use crate::report::rpc::MessageId;
use crate::session::Session;

/// One of the two runs that the stage can show side by side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Main,
    Compared,
}

impl Side {
    pub fn session(self, context: RunContext<'_>) -> Option<&Session> {
        match self {
            Self::Main => context.session,
            Self::Compared => Some(context.compared_run?.session()),
        }
    }
}

/// The content of the stage at the current moment. Every default is empty.
pub trait Source {
    /// Builds the content of a cluster view. The page keeps it until the next change.
    fn scene(&self, side: Side) -> Option<Scene>;

    /// The clients that are drawn with their names and the results of their requests.
    fn clients(&self) -> Vec<NamedClient> {
        Vec::new()
    }

    /// How many figures stand for the scene's client.
    fn client_count(&self) -> u8 {
        1
    }

    /// What a client of the sandbox knows about the user's last request.
    fn request_receipt(&self) -> Option<RequestReceipt> {
        None
    }

    /// The same for the run that is being compared.
    fn compared_receipt(&self) -> Option<RequestReceipt> {
        None
    }

    /// The coloured bands that mark groups of nodes, such as two majorities.
    fn bands(&self) -> Vec<Band> {
        Vec::new()
    }

    /// The pop-up menu of actions beside what the user has selected, such as a node.
    fn menu(&self) -> Option<Menu> {
        None
    }

    /// The next virtual time at which the scene changes without an event.
    fn next_change_us(&self) -> Option<u64> {
        None
    }

    /// What a node says about the decision that it has just made.
    fn callout(&self) -> Option<Callout> {
        None
    }

    /// Whether a lesson's script chooses the messages that stand out.
    fn is_narrated(&self) -> bool {
        false
    }

    /// Whether playback pauses at a notable decision, so that its callout can be read.
    fn pauses_at_decisions(&self) -> bool {
        false
    }

    /// The entries that travel with the messages in flight.
    fn carried_entries(&self) -> CarriedEntriesByMessage {
        CarriedEntriesByMessage::new()
    }

    /// The messages that were delivered after a position, whose arrival is to be animated.
    fn delivered_since(&self, _position: u64) -> Vec<MessageId> {
        Vec::new()
    }

    /// The arrangement of the panels on a screen of this size, in rem.
    fn arrangement(&self, screen_rem: (f64, f64)) -> Arrangement;

    /// The node table, the inspector and the other visible panels.
    fn panel_contents(&self, is_pane_shown: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents;

    /// The node table of the compared run.
    fn compared_table(&self, _width_rem: f64) -> Option<NodeTable> {
        None
    }

    fn narration(&self) -> Option<Narration>;

    /// The text that takes the place of the headline.
    fn caption(&self) -> Option<Caption> {
        None
    }

    /// The headline of each run in a comparison.
    fn side_headlines(&self) -> Option<[String; 2]> {
        None
    }

    /// The results of a compared or repeated run, beside those of the current one.
    fn differences(&self) -> Differences {
        Differences::default()
    }

    /// The card with a lesson's current chapter. It is shown instead of the narration, and may quote it.
    fn chapter_card(&self, _narration: &Narration) -> Option<Card> {
        None
    }

    fn timeline(&self) -> Option<Timeline>;

    /// The steps below the narration, oldest first; `None` if the screen has no such list.
    fn steps(&self) -> Option<Vec<ListedStep>> {
        None
    }

    /// The actions of the toolbar.
    fn toolbar_content(&self) -> ToolbarContent {
        ToolbarContent::default()
    }

    /// Which controls the stage offers.
    fn controls(&self) -> Controls;

    /// The state of the playback buttons.
    fn playback_controls(&self) -> PlaybackControls;
}
