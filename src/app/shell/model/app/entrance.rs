//! Decides where a visit without a link begins: on the first screen, in the lesson that the user left, or in the
//! sandbox.
//!
//! `www/early.js` makes the first of these decisions again, before the first paint.

use super::App;
use crate::app::common::model::environment::{PageEnvironment, Slot};
use crate::app::common::model::route::{Parameters, Route, Screen, Subject};
use crate::app::shell::model::documents::has_shown_document;
use crate::app::shell::model::places::Place;

/// The storage key for the URL query of the unfinished lesson that the user worked on last.
const LAST_LESSON: &str = "last-lesson.1";
/// A key in the tab's storage that is set once the tab has shown the sandbox. Its URL can be bare, like that of a new
/// visit, but a reload must stay there.
const TAB_SANDBOX: &str = "shown-sandbox.1";
/// The storage key of the progress in the lesson with which a first visit began up to version 1.3.
const FIRST_LESSON_PROGRESS: &str = "lesson.1.who-leads.1";

impl App {
    /// Redirects a URL that names nothing to the user's unfinished lesson, or a new user to the welcome screen. Any
    /// other route is returned unchanged.
    pub(super) fn entrance(&self, route: Route) -> Route {
        let outside = &self.outside;
        let is_bare = route.subject == Subject::Sandbox
            && route.fragment.is_empty()
            && route.screen.is_none()
            && route.experiment.is_none()
            && route.view == Parameters::default()
            && route.other.get("embed").is_none();
        if !is_bare || has_shown_document(outside) || outside.tab_item(TAB_SANDBOX).is_some() {
            return route;
        }
        let is_new = [Slot::Run, Slot::Lessons].into_iter().all(|slot| outside.read(slot).is_none());
        let first = outside.item(FIRST_LESSON_PROGRESS).filter(|_| is_new).map(|_| "?lesson=who-leads".to_owned());
        match outside.item(LAST_LESSON).or(first).map(|query| Route::parse(&query).subject) {
            Some(subject @ Subject::Lesson(_)) => Route { subject, ..route },
            _ => Route { screen: is_new.then_some(Screen::Welcome), ..route },
        }
    }

    /// Stores the lesson that the next visit should resume, once the user is past its first chapter. Finishing it or
    /// going to the sandbox clears that.
    pub(super) fn remember_place(&mut self) {
        if self.awaited.is_some() || self.outside.has_parameter("embed") {
            return;
        }
        let query = match self.page.school.lesson() {
            Some(course) if course.has_only_challenges_left() => None,
            Some(course) if course.chapter_index() > 0 => Some(Route::from(self.subject_on_stage()).to_url("")),
            None if self.page.place() == Place::Sandbox => {
                self.outside.set_tab_item(TAB_SANDBOX, "shown");
                None
            }
            _ => return,
        };
        if self.outside.item(LAST_LESSON) != query {
            self.outside.set_item(LAST_LESSON, query.as_deref());
        }
    }
}
