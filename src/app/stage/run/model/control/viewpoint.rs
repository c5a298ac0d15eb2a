//! Enters and leaves the [view of one node](crate::app::stage::viewpoint), which shows only what that node knows. The
//! user, a link or a lesson's chapter can select the node.

use super::RunControl;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::view_state::{Overlay, Viewpoint};
use crate::label;
use crate::lesson::Stage;
use crate::raft::ReplicaId;
use crate::scenario::plain;
use crate::text::{Failure, Notice};

/// The most characters of an invalid `node` parameter that the error message quotes.
const QUOTED_CHARS_MAX: usize = 30;

impl RunControl<'_> {
    /// Shows the run as one node sees it, or with `None`, the whole cluster. A node's view turns off the protocol view,
    /// which would show the state of all nodes.
    pub(crate) fn set_viewpoint(&mut self, viewpoint: Option<Viewpoint>) {
        self.view_state.close();
        self.toolbar.cancel();
        self.view_state.is_protocol_view &= viewpoint.is_none();
        self.view_state.viewpoint = viewpoint;
    }

    /// Applies a link's `node` parameter, unless an open question requires another view. Leaves the node's view if that
    /// node does not exist, or if something is open that shows the whole cluster.
    pub(crate) fn update_viewpoint(&mut self) {
        let Some(node_count) = self.runs.session().map(|session| session.sim().replicas()) else { return };
        if let Some(node_parameter) = self.view_state.requested_viewer.take() {
            match node_parameter.trim().parse::<u8>().ok().filter(|number| (1..=node_count).contains(number)) {
                Some(number) => self.set_viewpoint(Some(Viewpoint::of(ReplicaId(number - 1)))),
                None => {
                    let reason = label!(
                        "viewpoint-no-node",
                        value = plain(&node_parameter, QUOTED_CHARS_MAX),
                        nodes = node_count
                    );
                    *self.notice = Some(Notice::Failed(Failure::UnknownNode(reason)));
                }
            }
        }
        if let Some(node) = self.context().required_viewer() {
            (self.view_state.viewpoint, self.view_state.is_protocol_view) = (Some(Viewpoint::of(node)), false);
        }
        let shows_cluster = self.view_state.is_protocol_view
            || self.view_state.is_setting_up()
            || self.view_state.overlay() == Overlay::Why;
        self.view_state.viewpoint.take_if(|viewpoint| shows_cluster || viewpoint.node.0 >= node_count);
        self.playback.viewer = self.context().viewer();
        // In a node's view, only nodes can be selected.
        if self.playback.viewer.is_some() && !matches!(self.view_state.selected, Some(Selected::Node(_))) {
            self.view_state.select(None);
        }
    }

    /// Sets up the node's view and the second run that the current chapter asks for, if any. The whole cluster is
    /// revealed once the student has answered, which ends [`Stage::Told`].
    pub(super) fn show_chapter_viewpoint(&mut self) {
        let references = self.context().references().unwrap_or_default();
        let Some(course) = self.lesson_player.course() else { return };
        self.view_state.viewpoint =
            references.viewer.map(|node| Viewpoint { node, is_revealed: course.stage() != Stage::Told });
        self.view_state.is_protocol_view &= references.viewer.is_none();
        self.compared_run.take_if(|compared_run| compared_run.is_from_lesson());
        if references.has_compared_run {
            *self.compared_run = course.paired_run().map(ComparedRun::from_lesson);
        }
    }
}
