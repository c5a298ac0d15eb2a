//! Decides where a visit without a link begins: on the welcome screen, in the lesson that the user left, or in the
//! sandbox.
//!
//! `www/early.js` repeats the test for the welcome screen, because it needs the result before the first paint.

use super::App;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::{Parameters, Route, Screen, Subject};
use crate::app::shell::model::documents::has_shown_document;
use crate::app::shell::model::places::Place;
use crate::app::stage::run::model::lesson_player::FINISHED_LESSONS_KEY;
use crate::app::stage::saved_runs::model::store::has_saved_run;

/// The storage key for the URL query of the unfinished lesson that the user worked on last.
const LAST_LESSON_KEY: &str = "last-lesson.1";
/// A key in the tab's storage that is set once the tab has shown the sandbox. Its URL can be bare, like that of a new
/// visit, but a reload must stay there.
const SANDBOX_SHOWN_KEY: &str = "shown-sandbox.1";
/// The storage key of the progress in the lesson with which a first visit began up to version 1.3.
const OLD_FIRST_LESSON_KEY: &str = "lesson.1.who-leads.1";

impl App {
    /// Redirects a URL that names nothing to the user's unfinished lesson, or a new user to the welcome screen. Any
    /// other route is returned unchanged.
    pub(super) fn landing_route(&self, route: Route) -> Route {
        let environment = &self.environment;
        let is_bare_url = route.subject == Subject::Sandbox
            && route.fragment.is_empty()
            && route.screen.is_none()
            && route.experiment.is_none()
            && route.view == Parameters::default()
            && route.other_parameters.get("embed").is_none();
        if !is_bare_url || has_shown_document(environment) || environment.tab_item(SANDBOX_SHOWN_KEY).is_some() {
            return route;
        }
        // A new user has neither a saved run nor a finished lesson.
        let is_new_user = !has_saved_run(environment) && environment.item(FINISHED_LESSONS_KEY).is_none();
        let old_lesson_query =
            environment.item(OLD_FIRST_LESSON_KEY).filter(|_| is_new_user).map(|_| "?lesson=who-leads".to_owned());
        match environment.item(LAST_LESSON_KEY).or(old_lesson_query).map(|query| Route::parse(&query).subject) {
            Some(subject @ Subject::Lesson(_)) => Route { subject, ..route },
            _ => Route { screen: is_new_user.then_some(Screen::Welcome), ..route },
        }
    }

    /// Stores the lesson that the next visit should resume, once the user is past its first chapter. Finishing it or
    /// going to the sandbox clears that.
    pub(super) fn remember_lesson_to_resume(&mut self) {
        if self.pending_route.is_some() || self.page.runs.route.has_parameter("embed") {
            return;
        }
        let open_lesson = self.page.lesson_player.lesson();
        let query = match open_lesson {
            Some(course) if course.has_only_challenges_left() => None,
            Some(course) if course.chapter_index() > 0 => Some(Route::from(self.subject_on_stage()).to_url("")),
            None if self.page.current_place() == Place::Sandbox => {
                self.environment.set_tab_item(SANDBOX_SHOWN_KEY, "shown");
                None
            }
            _ => return,
        };
        if self.environment.item(LAST_LESSON_KEY) != query {
            self.environment.try_item(LAST_LESSON_KEY, query.as_deref());
        }
    }
}
