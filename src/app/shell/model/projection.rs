//! Recomputes what is derived from the run after each change: the scenes of the cluster views, the
//! [callout](crate::app::stage::callout) beside a node, the width of the node table, and the state of the panels that
//! depend on the current moment.

use super::page::Page;
use super::source::choice::choose;
use super::source::interface::{Side, Source};
use super::table_plan::TablePlan;
use crate::app::panels::protocol_view::model::url::read_selection;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;

impl Page {
    /// Rebuilds the text of the scene after a change of language.
    pub fn refresh_text(&mut self) {
        self.project();
    }

    /// What the stage shows now, such as a run or an imported log.
    pub(crate) fn source(&self) -> Box<dyn Source + '_> {
        choose(self)
    }

    /// Brings the features up to date with the run, and then rebuilds the scenes from the [`Source`].
    pub(crate) fn project(&mut self) {
        if self.session().is_some() {
            self.follow_run();
            if let Some((session, beside)) = self.runs.session().zip(self.beside.as_mut()) {
                beside.advance(session.playhead_us());
            }
        }
        self.viewpoint = std::mem::take(&mut self.viewpoint).following(self.context());
        let [main, compared] = [Side::Main, Side::Compared].map(|side| self.source().scene(side));
        self.scene = main;
        let (callout, has_callouts) = (self.source().callout(), self.source().pauses_at_decisions());
        (self.callout, self.time.callouts.is_enabled) = (callout, has_callouts);
        let Controls { groups_repeats, has_fitted_table, .. } = self.source().controls();
        self.time.groups_repeats = groups_repeats;
        let (generation, _) = self.runs.generation();
        self.node_table = match self.session().filter(|_| has_fitted_table) {
            Some(session) => self.node_table.following(generation, session, self.context()),
            None => TablePlan::default(),
        };
        let redraw_us = self.source().next_change_us();
        self.time.redraw_us = redraw_us;
        if let Some((beside, scene)) = self.beside.as_mut().zip(compared) {
            beside.set_scene(scene);
        }
    }

    /// The scene of the run that is being compared.
    pub(crate) fn scene_beside(&self) -> Option<&Scene> {
        self.beside.as_ref().map(ComparedRun::scene)
    }

    /// Applies the selection and the question that a link has requested, once its run is open. Then updates the
    /// features whose state depends on the run's position.
    fn follow_run(&mut self) {
        self.control().go_to_requested_beat();
        self.control().follow_question();
        let Some(session) = self.runs.session_mut().filter(|_| self.school.awaited_step().is_none()) else { return };
        if let Some(text) = self.protocol.requested.take() {
            read_selection(&mut self.look, session, &text);
        }
        if self.panels.why.open_requested(session) {
            self.time.stop();
            self.look.show(Overlay::Why);
        }
        self.panels.why.follow(session, self.look.run_panel());
        if self.panels.why.open.is_none() && self.look.overlay() == Overlay::Why {
            self.look.close();
        }
        self.control().follow_story();
        self.control().follow_viewpoint();
        self.protocol.follow(&self.look);
        let pane = if self.look.is_close {
            Some(self.protocol.pane)
        } else {
            self.context().references().and_then(|it| it.pane)
        };
        let (generation, _) = self.runs.generation();
        self.executor.follow(self.runs.session().filter(|_| pane == Some(Pane::Modes)), generation);
        self.control().watch_attempt();
    }

    /// The explanation of the *Why?* panel, while it is on screen.
    pub(crate) fn explanation(&self) -> Option<&crate::app::panels::why::model::Explanation> {
        self.panels.why.open.as_ref().filter(|_| self.look.overlay() == Overlay::Why)
    }

    /// Whether *Why?* is still replaying the run to test its causes.
    pub(crate) fn is_testing_causes(&self) -> bool {
        self.panels.why.is_testing()
    }
}
