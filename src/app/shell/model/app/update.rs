//! [`App::update`], through which every change of the model goes. It handles a message, compares the [`Route`] before
//! and after, and updates the browser's history accordingly.

use super::history::Cause;
use super::recognition::StoredRun;
use super::{App, AppMsg, Download, Places, PracticePage, unwritten};
use crate::app::common::model::environment::Units;
use crate::app::common::model::route::Route;
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::shell::model::shortcuts::{adjacent_lesson, key_message, leads_to_previous_lesson};
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::saved_runs::model::content;
use crate::app::stage::saved_runs::model::current::RunsMsg;

impl App {
    /// Handles a message. `narration_words` is the number of words in the narration on screen, which paces playback.
    pub fn update(&mut self, msg: AppMsg, words: usize) -> Redraw {
        let has_moved = matches!(msg, AppMsg::Moved(_));
        if has_moved
            || matches!(msg, AppMsg::Go(_) | AppMsg::Follow(_) | AppMsg::Received(_) | AppMsg::Page(PageMsg::Leave))
        {
            self.prepare_to_leave();
        }
        self.is_address_urgent |= has_moved || matches!(msg, AppMsg::Blurred);
        let draws = self.update_route(msg, words);
        self.is_address_outdated |= draws != Redraw::Nothing || has_moved;
        match self.awaited_key.take_if(|_| self.places.download != Download::Wanted) {
            Some(key) if self.places.download == Download::Complete => {
                self.update(AppMsg::Key(key), words);
                Redraw::All
            }
            _ => draws,
        }
    }

    /// Handles a message, and records the resulting change of the route in the history.
    fn update_route(&mut self, msg: AppMsg, words: usize) -> Redraw {
        // Playback does not change the route.
        if let (&AppMsg::Page(PageMsg::Tick(elapsed_ms)), None) = (&msg, &self.awaited) {
            return self.page.handle(PageMsg::Tick(elapsed_ms), words, &mut self.outside);
        }
        let (from, address, selection) = (self.route(), self.outside.route.clone(), self.page.protocol.selected());
        let (was_arriving, overlay) = (self.awaited.is_some(), self.page.look.overlay());
        let Some(mut cause) = self.dispatch(msg, &from, words) else { return Redraw::Nothing };
        if self.places.download == Download::Complete {
            self.continue_walkthrough();
        }
        if let Some(arrival) = self.finish_arrival().filter(|_| was_arriving && cause == Cause::Other) {
            // The history entry was pushed when the link was selected, so finishing must not push another.
            cause = if arrival == Cause::Load { Cause::Load } else { Cause::History };
        }
        let to = self.route();
        self.history.record(&from, &to, cause);
        // The URL with which the page loaded may lack the chapter, or have a selection.
        if cause != Cause::Load && (address != self.outside.route || selection != self.page.protocol.selected()) {
            self.history.replace(&to);
        }
        if from != to || was_arriving {
            self.remember_place();
        }
        if from != to || overlay != self.page.look.overlay() || self.awaits_lesson() {
            self.request_lessons();
        }
        Redraw::All
    }

    /// Passes a message to its handler. Returns how the history should treat any change of the route, or `None` if
    /// nothing on screen has changed.
    fn dispatch(&mut self, msg: AppMsg, from: &Route, words: usize) -> Option<Cause> {
        let cause = match &msg {
            AppMsg::Moved(_) => Cause::History,
            AppMsg::Follow(_) | AppMsg::Received(_) | AppMsg::Practice(_) | AppMsg::Assignment(_) => Cause::Link,
            AppMsg::Go(_)
            | AppMsg::Page(PageMsg::Navigate(_))
            | AppMsg::Lessons(ListMsg::Continue | ListMsg::Show(_)) => Cause::Navigation,
            _ if msg.is_closing() => Cause::Closing,
            _ => Cause::Other,
        };
        match msg {
            AppMsg::Page(msg) => return self.update_page(msg, cause, words),
            AppMsg::Key(_) if self.awaits_lesson() => return None,
            AppMsg::Key(key)
                if self.places.download != Download::Complete && leads_to_previous_lesson(&self.page, key) =>
            {
                (self.awaited_key, self.places.download) = (Some(key), Download::Wanted);
            }
            AppMsg::Key(key) => {
                let Some(lesson) = adjacent_lesson(&self.page, key) else {
                    return self.update_page(key_message(&self.page, key)?, cause, words);
                };
                self.arrive(Route { view: from.view.clone(), ..lesson.into() }, Cause::Link);
                return Some(Cause::Link);
            }
            AppMsg::Go(Place::Practice) => self.go_to_practice(),
            AppMsg::Go(place) => self.navigate(NavigationMsg::Go(place)),
            AppMsg::Blurred => return None,
            AppMsg::Received(link) if let Some(stored) = StoredRun::at(&Route::parse(&link), &self.outside) => {
                self.open_stored(stored);
            }
            // A link without parameters opens in place, and a damaged one is rejected without a change.
            AppMsg::Received(link)
                if !from.subject.is_practice()
                    && (link.starts_with('#') || link.contains('#') && content::read(&link).is_err()) =>
            {
                return self.update_page(Effect::Runs(RunsMsg::Given(link)).into(), Cause::Other, words);
            }
            AppMsg::Follow(url) | AppMsg::Received(url) => self.arrive(Route::parse(&url), cause),
            AppMsg::Moved(entry) => {
                if !self.history.moved(&entry, from) {
                    return None;
                }
                let latest = unwritten::catch_up(&entry, &self.outside);
                unwritten::leave(&mut self.outside);
                // The browser still has the outdated form of this entry, so the latest form is pending again.
                self.history.propose(latest.clone());
                self.return_to(&latest);
            }
            AppMsg::Lessons(ListMsg::Search(text)) => self.places.search = text,
            AppMsg::Lessons(ListMsg::Show(target)) => self.send(PageMsg::ShowSearchTarget(target)),
            AppMsg::Lessons(ListMsg::Continue) => self.navigate(NavigationMsg::ResumeLesson),
            AppMsg::Lessons(ListMsg::SavedRuns(msg)) => self.send(Effect::Runs(msg)),
            AppMsg::LessonsLoaded(units) => self.receive_lessons(units),
            AppMsg::Practice(msg) => {
                if let Some(request) = self.places.practice.update(msg, &mut self.outside) {
                    self.open_practice(request.into());
                }
            }
            AppMsg::Assignment(msg) => {
                let Places { practice_page: Some(PracticePage::Assignment(page)), assignments, units, .. } =
                    &mut self.places
                else {
                    return None;
                };
                let is_visible = !matches!(msg, AssignmentMsg::Solve(SolveMsg::Claim));
                if let Some(next) = assignments.update(msg, page, units, &mut self.outside) {
                    self.open_practice(next.into());
                }
                return is_visible.then_some(cause);
            }
            AppMsg::Language(code) => self.change_language(code),
        }
        Some(cause)
    }

    /// Passes a message to the simulator. The result is that of [`Self::dispatch`].
    fn update_page(&mut self, msg: PageMsg, mut cause: Cause, words: usize) -> Option<Cause> {
        if self.places.practice_page.is_some() {
            match &msg {
                PageMsg::Host(_) => return None,
                PageMsg::Effect(Effect::Runs(RunsMsg::Given(text))) if is_stray(text) => return None,
                // Dropped files, and their errors, belong to the simulator.
                PageMsg::Effect(_) | PageMsg::CheckLogs(_) => {
                    self.navigate(NavigationMsg::Go(Place::Sandbox));
                    cause = Cause::Navigation;
                }
                _ => {}
            }
        }
        (self.page.handle(msg, words, &mut self.outside) == Redraw::All).then_some(cause)
    }

    fn change_language(&mut self, code: &str) {
        self.outside.route.other.set("lang", Some(code));
        self.page.lessons.units = Units::default();
        self.places.download =
            if self.page.school.open_course().is_some() { Download::Wanted } else { Download::Absent };
        self.request_lessons();
        self.page.refresh_text();
        if self.places.practice_page.is_some() {
            self.open_practice(self.route().subject);
        }
    }
}

/// Whether pasted text is just a few words that have missed their field, which are no reason to leave a problem.
fn is_stray(text: &str) -> bool {
    text.len() < 100 && !text.trim().contains('\n') && content::read(text).is_err()
}
