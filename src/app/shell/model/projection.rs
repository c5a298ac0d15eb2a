//! Recomputes what is derived from the run after each change: the scenes of the cluster views, the
//! [callout](crate::app::stage::callout) beside a node, the width of the node table, and the state of the panels that
//! depend on the current moment.

use super::narrated::project_narrated_messages;
use super::page::Page;
use super::source::choice::current_source;
use super::source::interface::{Side, Source};
use crate::app::panels::protocol_view::model::url::restore_selection;
use crate::app::places::what_if::model::state::Finding;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::model::hint::{Hint, hint};
use crate::app::stage::playback::model::player::LastPress;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::model::view_state::Tools;
use crate::lesson::Course;

impl Page {
    /// Rebuilds the text that the model keeps, after a change of language.
    pub fn refresh_text(&mut self) {
        if let Some(Finding::Counterexample(counterexample)) = &mut self.what_if.finding {
            counterexample.refresh_text();
        }
        if let Some(counterexample) = &mut self.violation_search.counterexample {
            counterexample.refresh_text();
        }
        self.project();
    }

    /// What the stage shows now, such as a run or an imported log.
    pub(crate) fn source(&self) -> Box<dyn Source + '_> {
        current_source(self)
    }

    /// Brings the features up to date with the run, and then rebuilds the scenes from the [`Source`].
    pub(crate) fn project(&mut self) {
        if self.session().is_some() {
            self.sync_features();
            self.sync_initial_values();
            if let Some((session, compared_run)) = self.runs.session().zip(self.compared_run.as_mut()) {
                compared_run.keep_up_with(session);
            }
        }
        self.viewpoint = std::mem::take(&mut self.viewpoint).updated(self.context());
        let [main_scene, compared_scene] = [Side::Main, Side::Compared].map(|side| self.source().scene(side));
        self.scene = main_scene;
        project_narrated_messages(self);
        self.scene = self.scene.take().map(|scene| self.context().with_lesson_notes(scene));
        let is_simple_sandbox = self.source().controls().is_simple_sandbox;
        self.playback.is_simple_sandbox = is_simple_sandbox;
        self.playback.shows_moves = self.context().has_authors_moves();
        if let Some(session) = self.runs.session() {
            let (generation, _) = self.runs.generation();
            self.table_plan.update(generation, session, self.lesson_player.course());
            if self.context().is_for_reader() {
                self.table_plan
                    .look_for_entries(session, self.view_state.question_ending.map(|ending| ending.position));
            }
            // One delivery by hand can complete a wave, but the user is then following single events.
            let is_single_edit = self.playback.last_press == LastPress::OneAction(session.position());
            self.playback.is_after_wave = self.playback.shows_moves
                && !is_single_edit
                && self
                    .named_moves
                    .of(session, generation)
                    .iter()
                    .any(|named| named.end == session.position() && named.delivers_several());
        }
        let (callout, has_callouts) = (self.source().callout(), self.source().pauses_at_decisions());
        (self.callout, self.playback.callout_pauses.is_enabled) = (callout, has_callouts);
        let mut followed_hints = self.followed_hints;
        followed_hints.update(self.context());
        self.followed_hints = followed_hints;
        if let Some(session) = self.runs.session()
            && self.playback.rests_at_headlines()
            && self.context().shown_question().is_none()
        {
            let headlines = self.source().side_headlines().map(|sides| sides.join(" "));
            self.playback.rest_at_headline(session, headlines);
        }
        self.end_outdated_definition();
        let redraw_us = self.source().next_change_us();
        self.playback.redraw_us = redraw_us;
        if let Some((compared_run, scene)) = self.compared_run.as_mut().zip(compared_scene) {
            compared_run.set_scene(scene);
        }
    }

    fn end_outdated_definition(&mut self) {
        let headline = self.view_state.explained.and_then(|_| Some(self.source().narration()?.headline));
        let previous_headline = self.view_state.explained_headline.take();
        if previous_headline.is_none() || previous_headline == headline {
            self.view_state.explained_headline = headline;
        } else {
            self.view_state.explained = None;
        }
    }

    /// The hint below the narration.
    pub(crate) fn hint(&self) -> Option<Hint> {
        hint(self.context(), self.source().controls(), self.followed_hints)
    }

    /// The scene of the run that is being compared.
    pub(crate) fn compared_scene(&self) -> Option<&Scene> {
        self.compared_run.as_ref().map(ComparedRun::scene)
    }

    /// Applies the selection and the question that a link has requested, once its run is open. Then updates the
    /// features whose state depends on the run's position.
    fn sync_features(&mut self) {
        self.control().go_to_requested_beat();
        self.control().notice_end_of_watching();
        self.control().update_question_ending();
        self.control().notice_leaving_question();
        self.control().sync_linked_panels();
        // A walkthrough that is waiting for its lessons to download does not show the requested run yet.
        let Some(session) = self.runs.session_mut().filter(|_| self.lesson_player.awaited_step().is_none()) else {
            return;
        };
        if self.panels.why.open_requested(session) {
            self.playback.stop();
            self.view_state.show(Overlay::Why);
        }
        // Opening a panel clears the selection, so that comes last.
        if let Some(selection_parameter) = self.protocol_view.requested_selection.take() {
            restore_selection(&mut self.view_state, session, &selection_parameter);
        }
        self.panels.why.close_if_outdated(session, self.view_state.run_panel());
        self.panels.why.update_next_leaders(session, self.view_state.overlay());
        match self.view_state.overlay() {
            Overlay::Why if self.panels.why.explanation.is_none() => self.view_state.close(),
            Overlay::NextLeader if self.panels.why.next_leaders().is_none() => self.view_state.close(),
            _ => {}
        }
        self.control().apply_story_restrictions();
        self.control().update_viewpoint();
        self.sync_tools();
        self.protocol_view.sync_selection(&self.view_state);
        let is_protocol_view = self.view_state.is_protocol_view;
        let lesson_pane = || self.context().references().and_then(|references| references.pane);
        let pane = if is_protocol_view { Some(self.protocol_view.pane) } else { lesson_pane() };
        self.control().update_task_node(pane);
        // The comparison of executor modes is computed only while its pane is shown.
        let (generation, _) = self.runs.generation();
        self.mode_comparison.follow(self.runs.session().filter(|_| pane == Some(Pane::Modes)), generation);
        self.control().check_attempt();
    }

    /// A run can enter a lesson, as a stored attempt does, or leave it for the sandbox.
    fn sync_initial_values(&mut self) {
        let are_meaningful = self.lesson_player.course().is_some_and(Course::refers_to_initial_values);
        if let Some(session) = self.runs.session_mut() {
            session.set_meaningful_initial_values(are_meaningful);
        }
    }

    /// Only the simple view of the whole cluster, on the full page, is arranged for a reader.
    fn sync_tools(&mut self) {
        let is_embedded = self.runs.route.other_parameters.get("embed").is_some();
        if is_embedded || self.preferences.is_presenting || self.lesson_player.course().is_some() {
            self.view_state.tools = Tools::Shown;
        } else if self.view_state.is_protocol_view || self.view_state.viewpoint.is_some() {
            self.view_state.tools = Tools::Requested;
        }
    }

    /// The explanation of the *Why?* panel, while it is on screen.
    pub(crate) fn explanation(&self) -> Option<&crate::app::panels::why::model::Explanation> {
        self.panels.why.explanation.as_ref().filter(|_| self.view_state.overlay() == Overlay::Why)
    }

    /// Whether *Why?* is still replaying the run to test its causes.
    pub(crate) fn is_testing_causes(&self) -> bool {
        self.panels.why.is_testing_causes()
    }
}
