//! The scene, narration and timeline of whichever is open: a run or an imported log.

use super::Page;
use crate::lesson::Course;
use crate::view::narration::{Narration, narration};
use crate::view::reigns::{Reigns, reigns};
use crate::view::scene::{Scene, scene};
use std::rc::Rc;

impl Page {
    pub(super) fn project(&mut self) {
        if let Some(traced) = &self.traced {
            self.scene = traced.read.as_ref().ok().map(|replay| crate::view::traced::scene(replay));
            return;
        }
        if self.runs.session().is_some_and(|session| self.school.watch(session)) {
            self.time.stop();
        }
        if let Some(preview) = self.preview.as_ref().filter(|_| self.look.panel.is_new()) {
            self.scene = Some(scene(preview).at_rest());
            return;
        }
        self.scene = self.runs.session().map(scene).map(|scene| scene.without(self.look.hidden));
        if self.school.course().is_some_and(Course::has_question) {
            self.scene = self.scene.take().map(Scene::without_strikes);
        }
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

    /// The text that describes the current moment.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        match &self.traced {
            Some(traced) => traced.read.as_deref().ok().map(crate::view::traced::narration),
            None => Some(narration(self.session()?, self.time.is_single() && !self.time.is_going())),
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
