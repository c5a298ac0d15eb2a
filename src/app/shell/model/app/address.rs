//! Keeps the address bar at what is on screen, so that copying it shares that.

use super::App;
use super::entry::Entry;
use super::history::HistoryChange;
use crate::app::common::model::route::{BEAT, Route, Screen, Subject};
use crate::app::panels::protocol_view::model::url::selection_parameter;
use crate::app::stage::saved_runs::model::input::decode_fragment;
use crate::session::Session;

/// Address bars show about this many characters, and copy a longer URL unreliably.
pub const ADDRESS_MAX: usize = 32_000;

/// The pending changes to the browser's history.
pub struct HistoryWork {
    pub changes: Vec<HistoryChange>,
    /// After how many milliseconds to ask again, because the address is not yet up to date.
    pub retry_ms: Option<f64>,
}

/// Whether a session is still at the moment at which it was opened.
fn is_unmoved(session: &Session) -> bool {
    let opened = session.base();
    (session.position(), session.sim().tasks_into()) == (opened.position, opened.tasks)
        && session.playhead_us() <= opened.playhead_us.max(session.sim().now_us())
}

impl App {
    /// `now_ms` is the real time.
    pub fn take_history_work(&mut self, now_ms: f64) -> HistoryWork {
        let is_due = self.is_address_outdated && self.has_stable_address();
        let retry_ms = self.history.address_delay_ms(now_ms).filter(|_| is_due);
        if is_due && retry_ms.is_none() {
            self.is_address_outdated = false;
            self.history.set_entry(self.entry());
        }
        HistoryWork { changes: self.history.take_changes(now_ms), retry_ms }
    }

    /// The first screen keeps the site's bare address.
    fn has_stable_address(&self) -> bool {
        self.history.has_address_bar()
            && self.outside.route.other.get("embed").is_none()
            && self.awaited.is_none()
            && !self.awaits_lesson()
            && !self.page.is_moving()
            && self.page.screen() != Some(Screen::Welcome)
    }

    fn entry(&self) -> Entry {
        let route = self.route();
        let Some(mut address) = self.address(&route) else { return route.into() };
        let fits = address.fragment == route.fragment || address.to_url("").len() <= ADDRESS_MAX;
        if !fits {
            return Entry { address: route.to(Subject::Sandbox), route, needs_address: false };
        }
        address.other = route.other.clone();
        let shows_run = route.screen.is_none() && self.page.school.course().is_none();
        let is_unstored = self.page.runs.is_unsaved() || self.shows_received_run();
        Entry { address, route, needs_address: shows_run && is_unstored && self.page.documents.editor.is_none() }
    }

    /// Whether the run on screen is the one in the tab's fragment, without an edit.
    fn shows_received_run(&self) -> bool {
        self.page.runs.is_guest()
            && self.page.school.latest().is_none()
            && matches!(decode_fragment(&self.outside.route.fragment), Ok(Some(_)))
    }

    /// The route that shows the same in another browser; `None` if the tab's `route` does.
    fn address(&self, route: &Route) -> Option<Route> {
        let page = &self.page;
        if route.subject.is_practice() || page.runs.progress().is_some() {
            return None;
        }
        if let Some(table) = page.shared_table() {
            let link = table.link().ok().filter(|_| !page.state_editor.pasted.is_pending());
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
        address.view.set(BEAT, page.school.beat_parameter());
        match page.school.course() {
            Some(course) if route.fragment.is_empty() && course.is_goal() => {
                (address.subject, address.fragment) =
                    (Subject::Goal(page.lessons.goal.clone()), course.run().to_owned());
            }
            Some(course)
                if route.fragment.is_empty()
                    && let Some(walkthrough) = course.walkthrough() =>
            {
                address.fragment = walkthrough.link().unwrap_or_default();
            }
            Some(_) => {}
            // The lesson is missing, and a reload may find it.
            None if matches!(route.subject, Subject::Lesson(_)) && page.school.latest().is_none() => return None,
            // The link stays as it was sent, with its digests and in its format.
            None if is_unmoved(session) && self.shows_received_run() => address.subject = Subject::Sandbox,
            None => (address.subject, address.fragment) = (Subject::Sandbox, session.run().to_link()),
        }
        Some(address)
    }

    /// The route to show for an entry to which the browser has moved. A received run that is still open stays as it is.
    pub(super) fn route_of(&self, entry: &Entry) -> Route {
        let open = [&self.outside.route.fragment, &self.page.navigation.sandbox.fragment];
        let is_open = open.iter().any(|fragment| fragment.trim_start_matches('#') == entry.route.fragment);
        if is_open { &entry.route } else { entry.restored() }.clone()
    }
}
