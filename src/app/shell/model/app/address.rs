//! Keeps the address bar up to date, so that a copied URL shows the same moment in another browser.
//!
//! After each change, this file builds the history [`Entry`] for what is on screen, and proposes it to the
//! [history](super::history), which writes it once the user pauses.

use super::entry::{Entry, OwnRun};
use super::history::HistoryChange;
use super::{App, unwritten};
use crate::app::common::model::route::{BEAT, Route, Screen, Subject};
use crate::app::panels::protocol_view::model::url::selection_parameter;
use crate::app::stage::election::model::election_fragment;
use crate::lesson::Stage;
use crate::session::Session;

/// Address bars show about this many characters, and copy a longer URL unreliably.
pub const ADDRESS_MAX: usize = 32_000;

/// The pending changes to the browser's history.
pub struct HistoryWork {
    pub changes: Vec<HistoryChange>,
    /// After how many milliseconds to ask again, because the address is not yet up to date.
    pub retry_ms: Option<f64>,
}

/// Whether a session is still at the moment at which it was opened: at the same step, after as many of that
/// step's tasks, and with the playhead no further on.
pub(super) fn is_at_opened_moment(session: &Session) -> bool {
    let opened_run = session.base();
    (session.position(), session.sim().tasks_into()) == (opened_run.position, opened_run.tasks)
        && session.playhead_us() <= opened_run.playhead_us.max(session.sim().now_us())
}

impl App {
    /// Returns the changes that the browser should make to its history now. The address does not follow a run while it
    /// plays. `now_ms` is the real time.
    pub fn take_history_work(&mut self, now_ms: f64) -> HistoryWork {
        let mut retry_ms = None;
        let is_paused = !self.page.is_moving();
        let is_outdated = is_paused && std::mem::take(&mut self.is_address_outdated);
        if is_paused && self.should_update_address() {
            if is_outdated {
                self.propose_entry();
            }
            if std::mem::take(&mut self.is_address_urgent) {
                self.history.write_pending();
            }
            retry_ms = self.history.write_when_idle(now_ms);
        }
        let changes = self.history.take_changes();
        if is_outdated || !changes.is_empty() {
            self.store_unwritten_entry();
        }
        HistoryWork { changes, retry_ms }
    }

    /// Updates the current entry even during playback, so that the user can return to this moment.
    pub(super) fn prepare_to_leave(&mut self) {
        if self.should_update_address() {
            self.page.save_run(&mut self.environment);
            self.propose_entry();
            self.store_unwritten_entry();
        }
    }

    /// Proposes the entry for what is on screen, and gives it a serial number if it needs a history state.
    fn propose_entry(&mut self) {
        let mut entry = Entry { serial: self.history.latest_entry().serial, ..self.current_entry() };
        if entry.serial.is_none() {
            // A URL that needs no history state beside it stays exactly as the user entered it.
            let is_address_sufficient = entry.route == entry.address && entry.own_run.is_none();
            if is_address_sufficient && entry.address == self.history.written_entry().address {
                return self.history.propose(entry.route.into());
            }
            entry.serial = Some(unwritten::next_serial(&mut self.environment));
        }
        self.history.propose(entry);
    }

    /// Stores the entry that has not been written to the address bar yet, so that a reload finds it. An iframe shares
    /// the storage of its tab, so it stores nothing.
    fn store_unwritten_entry(&mut self) {
        if self.history.has_address_bar() {
            unwritten::record(self.history.written_entry(), self.history.latest_entry(), &mut self.environment);
        }
    }

    /// Whether the address should follow the screen. It does not in an embed, while content is loading, or on the
    /// welcome screen, which keeps the site's bare address.
    fn should_update_address(&self) -> bool {
        self.history.has_address_bar()
            && self.page.runs.route.other_parameters.get("embed").is_none()
            && self.pending_route.is_none()
            && !self.awaits_lesson()
            && !self.page.runs.is_replaying()
            && self.page.screen() != Some(Screen::Welcome)
    }

    /// The history entry for what is on screen. A run that is too long for the address bar is left out of the URL.
    ///
    /// Its `route` leads here within this tab, and its `address` does so in any browser.
    fn current_entry(&self) -> Entry {
        let route = self.route();
        let election = self.page.runs.election().filter(|_| route.subject == Subject::Election);
        if let Some(session) = election {
            let fragment = self.watched_link().unwrap_or_else(|| election_fragment(&session.run()));
            let address = Route { fragment, ..route.clone() };
            return Entry { address, route, needs_address: true, ..Entry::default() };
        }
        let own_run = self.own_run().filter(|_| !route.subject.is_practice());
        let Some(mut address) = self.portable_route(&route) else { return Entry { own_run, ..route.into() } };
        let fits_address_bar = address.fragment == route.fragment || address.to_url("").len() <= ADDRESS_MAX;
        if !fits_address_bar {
            return Entry { address: route.to_subject(Subject::Sandbox), route, own_run, ..Entry::default() };
        }
        address.other_parameters = route.other_parameters.clone();
        let lesson_player = &self.page.lesson_player;
        // Whether a reload would lose this moment if it relied on the storage alone.
        let is_unstored = match lesson_player.course() {
            // The storage has the student's answers, and the nodes that they choose in an exercise on majorities. It
            // does not have how far the introduction before an open question (`Stage::Told`) has played.
            Some(course) => {
                let is_before_answer = course.stage() == Stage::Told && !course.is_at_follow_up();
                let is_choosing_majorities =
                    course.majorities().is_some() && lesson_player.unfinished_passage().is_none();
                is_before_answer && !is_choosing_majorities && address.fragment == route.fragment
            }
            None => self.page.runs.is_unsaved() || self.is_run_from_fragment(),
        };
        let needs_address = is_unstored && route.screen.is_none() && self.page.documents.editor.is_none();
        Entry { address, route, needs_address, own_run, serial: None }
    }

    fn own_run(&self) -> Option<OwnRun> {
        let runs = &self.page.runs;
        if runs.is_unsaved() { Some(OwnRun::Unsaved) } else { runs.id().map(|id| OwnRun::Saved(id.to_owned())) }
    }

    /// Whether the run on screen came from the URL's fragment, and is still a
    /// [guest](crate::app::stage::saved_runs::model::current::Runs::is_guest): it is not among the user's saved runs.
    fn is_run_from_fragment(&self) -> bool {
        self.page.runs.is_guest() && self.run_fragment_check.is_run(&self.page.runs.route.fragment)
    }

    /// Whether the run on screen is the one in the URL's fragment, without an edit, and belongs to no lesson.
    fn shows_received_run(&self) -> bool {
        self.is_run_from_fragment() && self.page.lesson_player.latest().is_none()
    }

    /// During *Watch from the start*, the link to the shared moment. The moments on the way must not replace it.
    fn watched_link(&self) -> Option<String> {
        let (moment, session) = self.page.playback.watched_moment().zip(self.page.session())?;
        if self.shows_received_run() {
            return Some(self.page.runs.route.fragment.clone());
        }
        Some(moment.opening(session.run()).to_link())
    }

    /// A route that shows the current screen in a browser that lacks this one's storage: it has the run or the document
    /// in its fragment, and the selection in its query. `None` if `route` is to be used as it is.
    fn portable_route(&self, route: &Route) -> Option<Route> {
        let (page, lesson_player) = (&self.page, &self.page.lesson_player);
        // *Practice* needs no run, and a run that is still being opened is not on screen yet.
        if route.subject.is_practice() || page.runs.progress().is_some() {
            return None;
        }
        // The state editor is open, so the URL holds its table of the nodes' states.
        if let Some(table) = page.shared_table() {
            let link = table.link().ok().filter(|_| !page.state_editor.paste_status.awaits_confirmation());
            return Some(link.map_or_else(
                || Route { screen: Some(Screen::StateEditor), ..Route::default() },
                |fragment| Route { fragment, ..Route::default() },
            ));
        }
        if let Some(screen) = route.screen {
            return self.shared_route().filter(|_| screen == Screen::WhatIf);
        }
        let (session, mut address) = (page.session()?, route.clone());
        address.view.set("select", selection_parameter(page.context()));
        // The beat says how far a lesson's chapter has played.
        address.view.set(BEAT, lesson_player.beat_parameter());
        match lesson_player.course() {
            Some(course) if route.fragment.is_empty() && course.is_standalone_goal() => {
                (address.subject, address.fragment) =
                    (Subject::Goal(page.lesson_tracker.goal_name.clone()), course.run().to_owned());
            }
            Some(course)
                if route.fragment.is_empty()
                    && let Some(walkthrough) = course.walkthrough() =>
            {
                address.fragment = walkthrough.link().unwrap_or_default();
            }
            Some(_) => {}
            // The URL names a lesson that could not be loaded. It stays, because a reload may succeed.
            None if matches!(route.subject, Subject::Lesson(_)) && lesson_player.latest().is_none() => return None,
            None if let Some(link) = self.watched_link() => {
                (address.subject, address.fragment) = (Subject::Sandbox, link);
            }
            // An untouched link keeps its fragment. Encoding the run again could change its format and its checksums.
            None if is_at_opened_moment(session) && self.shows_received_run() => address.subject = Subject::Sandbox,
            None => {
                (address.subject, address.fragment) = (Subject::Sandbox, session.run_with_note().to_link());
            }
        }
        Some(address)
    }
}
