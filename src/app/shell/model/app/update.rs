//! [`App::update`], through which every change of the model goes. It handles a message, compares the [`Route`] before
//! and after, and updates the browser's history accordingly.
//!
//! `self.page` is the simulator.

use super::history::RouteCause;
use super::recognition::StoredRun;
use super::{App, AppMsg, LessonDownload, PlaceStates, PracticePage, unwritten};
use crate::app::common::model::environment::LoadedLessons;
use crate::app::common::model::route::{Route, Screen};
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::shell::model::shortcuts::{adjacent_lesson, key_message, leads_to_previous_lesson};
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::document::content;

impl App {
    /// Handles a message. `narration_words` is the number of words in the narration on screen, which paces playback.
    pub fn update(&mut self, msg: AppMsg, narration_words: usize) -> Redraw {
        let has_history_moved = matches!(msg, AppMsg::HistoryMoved(_));
        let is_leaving = has_history_moved
            || matches!(
                msg,
                AppMsg::Go(_) | AppMsg::FollowLink(_) | AppMsg::LinkPasted(_) | AppMsg::Page(PageMsg::Unload)
            );
        let is_hiding = matches!(msg, AppMsg::Page(PageMsg::TabHidden(true)));
        if (is_leaving || is_hiding) && self.page.control().settle_challenge() {
            self.page.synchronise(&mut self.environment);
        }
        // The address does not follow playback, and many controls can replace the run while it plays.
        let may_replace_playing_run =
            self.page.is_moving() && !matches!(msg, AppMsg::Page(PageMsg::Tick(_) | PageMsg::WorkerReport(..)));
        if is_leaving || may_replace_playing_run {
            self.prepare_to_leave();
        }
        self.is_address_urgent |= has_history_moved || matches!(msg, AppMsg::Blurred);
        let redraw = self.dispatch_and_record(msg, narration_words);
        self.is_address_outdated |= redraw != Redraw::Nothing || has_history_moved;
        // A key that had to wait for the lessons to download is handled now, or dropped if the download has failed.
        match self.pending_key.take_if(|_| self.place_states.download != LessonDownload::Requested) {
            Some(key) if self.place_states.download == LessonDownload::Complete => {
                self.update(AppMsg::Key(key), narration_words);
                Redraw::All
            }
            _ => redraw,
        }
    }

    /// Handles a message, and records the resulting change of the route in the history.
    fn dispatch_and_record(&mut self, msg: AppMsg, narration_words: usize) -> Redraw {
        // Playback does not change the route.
        if let (&AppMsg::Page(PageMsg::Tick(elapsed_ms)), None) = (&msg, &self.pending_route) {
            return self.page.handle(PageMsg::Tick(elapsed_ms), narration_words, &mut self.environment);
        }
        // `old_route` describes the whole page. That of `Runs` is the part that the simulator edits itself.
        let (old_route, old_simulator_route) = (self.route(), self.page.runs.route.clone());
        let selection_before = self.page.protocol_view.selected();
        let (was_loading_link, overlay_before) = (self.pending_route.is_some(), self.page.view_state.overlay());
        let was_awaiting_lesson = self.awaits_lesson();
        let replacements_before = self.page.runs.replacement_count();
        let Some(mut cause) = self.dispatch(msg, &old_route, narration_words) else { return Redraw::Nothing };
        if self.place_states.download == LessonDownload::Complete {
            self.continue_walkthrough();
        }
        if let Some(arrival_cause) = self.finish_arrival().filter(|_| was_loading_link && cause == RouteCause::Other) {
            // The history entry was pushed when the link was selected, so finishing must not push another.
            cause = if arrival_cause == RouteCause::Load { RouteCause::Load } else { RouteCause::History };
        }
        let new_route = self.route();
        let has_replaced_run = self.page.runs.replacement_count() != replacements_before;
        if has_replaced_run
            && !matches!(cause, RouteCause::Load | RouteCause::History)
            && self.history.has_address_bar()
        {
            self.history.record_replaced_run(&old_route, &new_route);
        } else {
            self.history.record_route_change(&old_route, &new_route, cause);
        }
        // A new chapter or selection rewrites the current entry. Loading also sets both, but keeps the URL as given.
        if cause != RouteCause::Load
            && (old_simulator_route != self.page.runs.route || selection_before != self.page.protocol_view.selected())
        {
            self.history.replace(&new_route);
        }
        if old_route != new_route || was_loading_link {
            self.remember_lesson_to_resume();
        }
        let has_begun_to_wait = self.awaits_lesson() && !was_awaiting_lesson;
        if old_route != new_route || overlay_before != self.page.view_state.overlay() || has_begun_to_wait {
            self.request_lessons();
        }
        Redraw::All
    }

    /// Passes a message to its handler. Returns how the history should treat any change of the route, or `None` if
    /// nothing on screen has changed.
    fn dispatch(&mut self, msg: AppMsg, old_route: &Route, narration_words: usize) -> Option<RouteCause> {
        let cause = match &msg {
            AppMsg::HistoryMoved(_) => RouteCause::History,
            AppMsg::FollowLink(_) | AppMsg::LinkPasted(_) | AppMsg::Practice(_) | AppMsg::Assignment(_) => {
                RouteCause::Link
            }
            AppMsg::Go(_)
            | AppMsg::Page(PageMsg::Navigate(_))
            | AppMsg::Lessons(ListMsg::Continue | ListMsg::Show(_) | ListMsg::ShowKraft) => RouteCause::Navigation,
            _ if msg.is_closing() => RouteCause::Closing,
            _ => RouteCause::Other,
        };
        match msg {
            AppMsg::Page(msg) => return self.update_page(msg, cause, narration_words),
            AppMsg::Key(_) if self.awaits_lesson() => return None,
            AppMsg::Key(key)
                if self.place_states.download != LessonDownload::Complete
                    && leads_to_previous_lesson(&self.page, key) =>
            {
                (self.pending_key, self.place_states.download) = (Some(key), LessonDownload::Requested);
            }
            AppMsg::Key(key) => {
                let Some(lesson) = adjacent_lesson(&self.page, key) else {
                    return self.update_page(key_message(&self.page, key)?, cause, narration_words);
                };
                self.arrive(Route { view: old_route.view.clone(), ..lesson.into() }, RouteCause::Link);
                return Some(RouteCause::Link);
            }
            AppMsg::Go(Place::Practice) => self.go_to_practice(),
            AppMsg::Go(place) => self.navigate(NavigationMsg::Go(place)),
            AppMsg::Blurred => return None,
            AppMsg::LinkPasted(link)
                if let Some(stored_run) = StoredRun::matching_link(&Route::of_link(&link), &self.environment) =>
            {
                self.open_stored(stored_run);
            }
            // A link without parameters opens in place, and a damaged one is rejected without a change.
            AppMsg::LinkPasted(link)
                if !old_route.subject.is_practice()
                    && (link.starts_with('#') || link.contains('#') && content::read(&link).is_err()) =>
            {
                return self.update_page(
                    Effect::Runs(RunsMsg::OpenText(link)).into(),
                    RouteCause::Other,
                    narration_words,
                );
            }
            AppMsg::FollowLink(url) | AppMsg::LinkPasted(url) => self.arrive(Route::of_link(&url), cause),
            AppMsg::HistoryMoved(entry) => {
                if !self.history.handle_browser_move(&entry, old_route) {
                    return None;
                }
                // The address bar is updated lazily, so the tab's storage may have a later form of this entry.
                let latest_entry = unwritten::catch_up(&entry, &self.environment);
                unwritten::leave_current_entry(&mut self.environment);
                // The browser still has the outdated form of this entry, so the latest form is pending again.
                self.history.propose(latest_entry.clone());
                self.return_to(&latest_entry);
            }
            AppMsg::Lessons(ListMsg::Search(text)) => self.place_states.search_text = text,
            AppMsg::Lessons(ListMsg::Show(target)) => self.send_to_page(PageMsg::ShowSearchTarget(target)),
            AppMsg::Lessons(ListMsg::ShowKraft) => {
                self.navigate(NavigationMsg::Show(Some(Screen::Lessons)));
                self.place_states.awaits_kraft_lessons = self.place_states.lessons.is_empty();
            }
            AppMsg::Lessons(ListMsg::Continue) => self.navigate(NavigationMsg::ResumeLesson),
            AppMsg::Lessons(ListMsg::SavedRuns(msg)) => self.send_to_page(Effect::Runs(msg)),
            AppMsg::LessonsLoaded(lessons) => self.receive_lessons(lessons),
            AppMsg::RetryLessons => self.place_states.download = LessonDownload::Requested,
            AppMsg::SkipLessons => self.continue_walkthrough(),
            AppMsg::Practice(msg) => {
                if let Some(request) = self.place_states.practice.update(msg, &mut self.environment) {
                    self.open_practice(request.into());
                }
            }
            AppMsg::Assignment(msg) => {
                let PlaceStates { practice_page: Some(PracticePage::Assignment(page)), assignments, lessons, .. } =
                    &mut self.place_states
                else {
                    return None;
                };
                // A claim only stores which student is working on the assignment, so it needs no redraw.
                let needs_redraw = !matches!(msg, AssignmentMsg::Solve(SolveMsg::ClaimChallenges));
                if let Some(next_page) = assignments.update(msg, page, lessons, &mut self.environment) {
                    self.open_practice(next_page.into());
                }
                return needs_redraw.then_some(cause);
            }
            AppMsg::Language(language_code) => self.change_language(language_code),
        }
        Some(cause)
    }

    /// Passes a message to the simulator. The result is that of [`Self::dispatch`].
    fn update_page(&mut self, msg: PageMsg, mut cause: RouteCause, narration_words: usize) -> Option<RouteCause> {
        if self.place_states.practice_page.is_some() {
            match &msg {
                PageMsg::HostRequest(_) => return None,
                PageMsg::Effect(Effect::Runs(RunsMsg::OpenText(text))) if is_accidental_paste(text) => return None,
                // Dropped files, and their errors, belong to the simulator.
                PageMsg::Effect(_) | PageMsg::CheckLogs(_) => {
                    self.navigate(NavigationMsg::Go(Place::Sandbox));
                    cause = RouteCause::Navigation;
                }
                _ => {}
            }
        } else if self.awaits_lesson() && matches!(msg, PageMsg::Effect(Effect::Runs(_)) | PageMsg::CheckLogs(_)) {
            // A dropped file must not open behind a lesson that may never arrive.
            self.navigate(NavigationMsg::Go(Place::Sandbox));
            cause = RouteCause::Navigation;
        }
        (self.page.handle(msg, narration_words, &mut self.environment) == Redraw::All).then_some(cause)
    }

    /// Discards the downloaded lessons, which are in the old language, and rebuilds the text on screen.
    fn change_language(&mut self, language_code: &str) {
        self.page.runs.route.other_parameters.set("lang", Some(language_code));
        self.page.lesson_tracker.lessons = LoadedLessons::default();
        self.place_states.download = if self.page.lesson_player.open_course().is_some() {
            LessonDownload::Requested
        } else {
            LessonDownload::NotRequested
        };
        self.request_lessons();
        self.page.refresh_text();
        if self.place_states.practice_page.is_some() {
            self.open_practice(self.route().subject);
        }
    }
}

/// Whether pasted text is just a few words that have missed their field, which are no reason to leave a problem.
fn is_accidental_paste(text: &str) -> bool {
    text.len() < 100 && !text.trim().contains('\n') && content::read(text).is_err()
}
