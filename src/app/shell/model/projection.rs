//! The scene, narration and timeline of whichever is open: a run or an imported log.

use crate::app::Page;
use crate::app::panels::details::view::causes::MessageId;
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::narration::view::last_event::last_event;
use crate::app::stage::narration::view::summary::{Narration, narration};
use crate::app::stage::timeline::view::{Reigns, reigns};
use crate::sim::What;
use std::rc::Rc;

impl Page {
    /// Rebuilds the text of the scene after a change of language.
    pub fn refresh_text(&mut self) {
        self.project();
    }

    pub(crate) fn project(&mut self) {
        if let Some(traced) = &self.traced {
            self.scene =
                traced.read.as_ref().ok().map(|replay| crate::app::places::check_logs::view::replay::scene(replay));
            return;
        }
        self.restore_selection();
        self.follow_explanation();
        if let Some(session) = self.runs.session() {
            let lesson = self.references().and_then(|references| references.pane);
            self.protocol.follow(session, &self.look, lesson);
        }
        if self.runs.session().is_some_and(|session| self.school.watch(session)) {
            self.time.stop();
        }
        self.watch_challenge();
        if let Some(preview) = self.new_cluster.preview.as_ref().filter(|_| self.look.panel.is_new()) {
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

    /// How many messages in flight the user's filter leaves out of the scene.
    #[must_use]
    pub fn filtered_messages(&self) -> usize {
        let flights = self.session().into_iter().flat_map(|session| session.sim().flights());
        flights.filter(|(_, flight)| self.look.hidden.has(flight.message.summary().traffic() as usize)).count()
    }

    /// The messages that were delivered after a position, up to now.
    #[must_use]
    pub fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        let Some(session) = self.session() else { return Vec::new() };
        let steps = session.recent().filter(|&(step, _)| step > position && step <= session.begun());
        let delivered = steps.flat_map(|(_, trace)| trace).filter_map(|event| match event.what {
            What::Delivered { from, number, .. } => Some((from, event.replica, number)),
            _ => None,
        });
        delivered.collect()
    }

    /// The text that describes the current moment.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        match &self.traced {
            Some(traced) => traced.read.as_deref().ok().map(crate::app::places::check_logs::view::replay::narration),
            None => {
                let session = self.session()?;
                let is_paused = !self.time.is_going();
                let mut narration = if self.look.is_close && is_paused && session.begun() > 0 {
                    Narration { full: last_event(session), ..narration(session, true) }
                } else {
                    narration(session, self.time.is_single() && is_paused)
                };
                let addition = self.addition().filter(|_| narration.broken.is_none());
                if let Some(headline) = addition.and_then(|it| it.headline(session.position())) {
                    (narration.headline, narration.lesson) = (headline, None);
                }
                Some(narration)
            }
        }
    }

    /// The leaders over time. A lesson shows only the past, so that it does not reveal an answer.
    #[must_use]
    pub fn timeline(&self) -> Option<Rc<Reigns>> {
        if let Some(traced) = &self.traced {
            return Some(traced.reigns.clone());
        }
        let session = self.session()?;
        let all = reigns(session);
        let is_lesson = self.school.course().is_some();
        Some(Rc::new(if is_lesson { all.until_now(session.playhead_us(), session.next_due_us()) } else { all }))
    }
}
