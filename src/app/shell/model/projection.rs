//! The scene, narration and timeline of whichever is open: a run or an imported log.

use super::page::Page;
use crate::app::panels::protocol_view::model::panels::{Contents, Widths};
use crate::app::panels::protocol_view::model::url::read_selection;
use crate::app::panels::protocol_view::model::workspace::{Arrangement, arrange_run};
use crate::app::stage::cluster::view::badges::{Badges, badges};
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::app::stage::narration::model::narrate;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::run::model::comparison::Beside;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::Pane;
use crate::app::stage::story::view::events::story_events;
use crate::app::stage::story::view::picture::{simplify_badges, simplify_scene};
use crate::app::stage::timeline::view::events::{TimelineEvent, nearby_events};
use crate::app::stage::timeline::view::reigns::{Reigns, reigns};
use crate::app::stage::viewpoint::view::text::own_narration;
use crate::app::stage::viewpoint::view::timeline::{own_events, own_reigns};
use std::rc::Rc;

impl Page {
    /// Rebuilds the text of the scene after a change of language.
    pub fn refresh_text(&mut self) {
        self.project();
    }

    pub(crate) fn project(&mut self) {
        self.project_cluster();
        self.viewpoint = std::mem::take(&mut self.viewpoint).following(self.context());
        if let Some(view) = &self.viewpoint.main {
            self.scene = Some(view.picture.scene.clone());
        }
        if let Some((vocabulary, session)) =
            self.context().story().map(|it| it.clip.vocabulary).zip(self.runs.session())
        {
            let seen = self.viewpoint.beside.as_mut().map(|view| &mut view.picture.scene);
            for scene in [self.scene.as_mut(), seen, self.beside.as_mut().map(Beside::scene_mut)].into_iter().flatten()
            {
                simplify_scene(scene, session, vocabulary);
            }
        }
    }

    /// The scene of the run that is being compared.
    pub(crate) fn scene_beside(&self) -> Option<&Scene> {
        self.viewpoint.beside.as_ref().map(|view| &view.picture.scene).or(self.beside.as_ref().map(Beside::scene))
    }

    /// By node id.
    pub(crate) fn badges(&self) -> Vec<Badges> {
        if let Some(view) = &self.viewpoint.main {
            return view.picture.badges.clone();
        }
        let keeps_tally = self.context().references().is_some_and(|references| references.has_votes);
        let Some(session) = self.session().filter(|_| !self.look.panel.is_new()) else { return Vec::new() };
        let mut badges = badges(session, keeps_tally);
        if let Some(place) = self.context().story() {
            simplify_badges(&mut badges, session, place.clip.vocabulary);
        }
        badges
    }

    fn project_cluster(&mut self) {
        if let Some(traced) = &self.traced {
            self.scene =
                traced.read.as_ref().ok().map(|replay| crate::app::places::check_logs::view::replay::scene(replay));
            return;
        }
        self.follow_run();
        if let Some(preview) = self.panels.new_cluster.preview.as_ref().filter(|_| self.look.panel.is_new()) {
            self.scene = Some(scene(preview).at_rest());
            return;
        }
        self.scene = self.runs.session().map(scene).map(|scene| scene.without(self.look.hidden));
        // Until a lesson speaks of clients, there are none.
        if let (Some(scene), true, Some(session)) =
            (&mut self.scene, self.school.course().is_some(), self.runs.session())
        {
            scene.client = scene.client.take().filter(|_| !session.sim().clients().is_empty());
        }
        if let (Some(session), Some(beside)) = (self.runs.session(), &mut self.beside) {
            beside.follow(session.playhead_us());
        }
    }

    /// Applies a link's selection and question once its run is open, and lets the features follow the run.
    fn follow_run(&mut self) {
        let Some(session) = self.runs.session_mut().filter(|_| self.school.awaited_step().is_none()) else { return };
        if let Some(text) = self.protocol.requested.take() {
            self.look.update(read_selection(session, &text));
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
        self.executor.follow(self.runs.session().filter(|_| pane == Some(Pane::Modes)), self.runs.generation().0);
        self.control().watch_attempt();
    }

    /// The arrangement of the panels on a screen of this size, in rem.
    pub(crate) fn arrangement(&self, screen: (f64, f64)) -> Arrangement {
        match &self.traced {
            Some(log) => log.arrangement(self.context(), screen),
            None => arrange_run(self.context(), screen),
        }
    }

    pub(crate) fn contents(&self, shows: &dyn Fn(Pane) -> bool, widths: Widths) -> Contents {
        match &self.traced {
            Some(log) => log.contents(self.context(), shows, widths),
            None if let Some(view) = &self.viewpoint.main => Contents::of_node(self.context(), view, widths.table),
            None => Contents::of(self.context(), &self.executor, &self.outcomes, shows, widths),
        }
    }

    /// The explanation, while it is on screen.
    pub(crate) fn explanation(&self) -> Option<&crate::app::panels::why::model::Explanation> {
        self.panels.why.open.as_ref().filter(|_| self.look.overlay() == Overlay::Why)
    }

    pub(crate) fn is_testing_causes(&self) -> bool {
        self.panels.why.is_testing()
    }

    /// The text that describes the current moment.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        match &self.traced {
            Some(traced) => traced.read.as_deref().ok().map(crate::app::places::check_logs::view::replay::narration),
            None if let Some(view) = &self.viewpoint.main => Some(own_narration(self.session()?, &view.seen)),
            None => narrate(self.context()),
        }
    }

    /// The events on the timeline; `None` where it has no row for them. The row is empty during playback.
    pub(crate) fn timeline_events(&self) -> Option<Vec<TimelineEvent>> {
        let run = self.context();
        if let Some((session, place)) = run.session.zip(run.story()) {
            return Some(if run.beside.is_some() { Vec::new() } else { story_events(session, place.clip) });
        }
        let session = run.session.filter(|_| run.is_sandbox() || run.look.is_close)?;
        let has_future = run.is_sandbox() && !run.is_asking();
        Some(match &self.viewpoint.main {
            _ if run.is_moving => Vec::new(),
            Some(view) => own_events(session, &view.seen),
            None => nearby_events(session, run.look.is_close, has_future),
        })
    }

    /// The leaders over time. A lesson shows only the past, so that it does not reveal an answer.
    #[must_use]
    pub fn timeline(&self) -> Option<Rc<Reigns>> {
        if let Some(traced) = &self.traced {
            return Some(traced.reigns.clone());
        }
        let session = self.session()?;
        if let Some(node) = self.context().viewer() {
            return Some(Rc::new(own_reigns(session, node)));
        }
        let all = reigns(session);
        let is_lesson = self.school.course().is_some();
        Some(Rc::new(if is_lesson { all.until_now(session.playhead_us(), session.next_due_us()) } else { all }))
    }
}
