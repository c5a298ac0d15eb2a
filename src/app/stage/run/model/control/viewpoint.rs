//! Enters and leaves the [view of one node](crate::app::stage::viewpoint), which shows only what that node knows. The
//! user, a link or a lesson's chapter can select the node.

use super::RunControl;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::look::{Overlay, Viewpoint};
use crate::label;
use crate::lesson::Stage;
use crate::raft::ReplicaId;
use crate::scenario::plain;
use crate::text::{Failure, Notice};

/// The most characters of an invalid `node` parameter that the error message quotes.
const QUOTE_MAX: usize = 30;

impl RunControl<'_> {
    /// Shows the run as one node sees it, or with `None`, the whole cluster. A node's view closes the protocol view.
    pub(crate) fn see_as(&mut self, viewpoint: Option<Viewpoint>) {
        self.look.close();
        self.toolbar.cancel();
        self.look.is_close &= viewpoint.is_none();
        self.look.viewpoint = viewpoint;
    }

    /// Applies a link's `node` parameter. Leaves the node's view if that node does not exist, or if something is open
    /// that shows the whole cluster.
    pub(crate) fn follow_viewpoint(&mut self) {
        let Some(nodes) = self.runs.session().map(|session| session.sim().replicas()) else { return };
        if let Some(text) = self.look.requested_viewer.take() {
            match text.trim().parse::<u8>().ok().filter(|number| (1..=nodes).contains(number)) {
                Some(number) => self.see_as(Some(Viewpoint::of(ReplicaId(number - 1)))),
                None => {
                    *self.notice = Some(Notice::Failed(Failure::UnknownNode(label!(
                        "viewpoint-no-node",
                        value = plain(&text, QUOTE_MAX),
                        nodes = nodes
                    ))));
                }
            }
        }
        let shows_cluster = self.look.is_close || self.look.is_setting_up() || self.look.overlay() == Overlay::Why;
        self.look.viewpoint.take_if(|it| shows_cluster || it.node.0 >= nodes);
        self.time.viewer = self.context().viewer();
        if self.time.viewer.is_some() && !matches!(self.look.chosen, Some(Selected::Node(_))) {
            self.look.select(None);
        }
    }

    /// Sets up the node's view and the second run that the current chapter asks for, if any. The whole cluster is
    /// revealed once the student has answered.
    pub(super) fn show_chapter_viewpoint(&mut self) {
        let references = self.context().references().unwrap_or_default();
        let Some(course) = self.school.course() else { return };
        self.look.viewpoint =
            references.viewer.map(|node| Viewpoint { node, is_revealed: course.stage() != Stage::Told });
        self.look.is_close &= references.viewer.is_none();
        self.beside.take_if(|it| it.is_pair());
        if references.has_pair {
            *self.beside = course.paired_run().map(ComparedRun::pair);
        }
    }
}
