//! Caches the [view of one node](crate::app::stage::viewpoint), which shows only what that node knows. There is one for
//! the run on screen, and one for a run that is compared with it.

use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::viewpoint::view::observations::Observations;
use crate::session::Session;

/// The events that a node has observed, and the cluster view that is built from them.
#[derive(Clone, Debug)]
pub struct NodeView {
    pub observations: Observations,
    pub scene: Scene,
}

/// Both are `None` while the whole cluster is shown.
#[derive(Clone, Debug, Default)]
pub struct NodeViews {
    pub main: Option<NodeView>,
    pub compared: Option<NodeView>,
}

impl NodeViews {
    /// Brings both views up to the current moment, and reuses the observations that are still valid.
    #[must_use]
    pub fn updated(self, run_context: RunContext<'_>) -> Self {
        let update_view = |view: Option<NodeView>, session: Option<&Session>| {
            let (session, node) =
                session.zip(run_context.viewer()).filter(|(session, node)| node.0 < session.sim().replicas())?;
            let mut observations = view.map_or_else(|| Observations::new(session, node), |view| view.observations);
            observations.catch_up(session, node);
            Some(NodeView { scene: Scene::observed(session, &observations), observations })
        };
        Self {
            main: update_view(self.main, run_context.session),
            compared: update_view(self.compared, run_context.compared_run.map(ComparedRun::session)),
        }
    }
}
