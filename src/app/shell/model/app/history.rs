//! Decides how the browser's history follows the [`Route`]. Opening a screen, a link or another run pushes an
//! [entry](crate::app::shell::model::app::entry::Entry), closing a screen goes back, and anything else replaces the
//! current entry.
//!
//! This file only queues [`HistoryChange`]s, which the root component performs.

use super::entry::Entry;
use crate::app::common::model::route::{Parameters, Route, Screen};

/// Browsers list every URL as a visit, so the address follows the run only after a pause of this many milliseconds.
pub const IDLE_MS: f64 = 2_000.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryChange {
    Push(Entry),
    Replace(Entry),
    Back,
}

/// Why the route has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RouteCause {
    /// The page has loaded, and adds no entry.
    Load,
    /// The browser has moved to another entry.
    History,
    Link,
    /// The user selected a part of the application, such as *Lessons*.
    Navigation,
    /// The user closed a screen.
    Closing,
    Other,
}

/// Whether a route's screen closes by itself when the user opens a run from it, which counts as closing it.
const fn closes_for_run(route: &Route) -> bool {
    matches!(route.screen, Some(Screen::Lessons | Screen::Help | Screen::StateEditor))
}

/// The model's copy of the browser's current entry, and the changes that are yet to be made.
#[derive(Default)]
pub struct BrowserHistory {
    /// The current entry, once all changes are performed.
    written_entry: Entry,
    changes: Vec<HistoryChange>,
    /// Whether the page is in an iframe. That shares the history of its host, so only links add entries.
    is_in_iframe: bool,
    /// Whether the current entry is a screen, such as *Help*, that was opened directly over the run. Going back one
    /// entry then closes it.
    covers_run: bool,
    /// Going back is asynchronous, and other changes wait for it.
    is_going_back: bool,
    /// What the current entry becomes once the user pauses.
    pending_entry: Option<Entry>,
    /// The real time at which that pause ends; `None` until it has begun.
    due_ms: Option<f64>,
}

impl BrowserHistory {
    pub fn new(written_entry: Entry, is_in_iframe: bool) -> Self {
        Self { written_entry, is_in_iframe, ..Self::default() }
    }

    /// Whether the user can see the address.
    pub const fn has_address_bar(&self) -> bool {
        !self.is_in_iframe
    }

    /// The changes that the browser has yet to perform.
    pub fn take_changes(&mut self) -> Vec<HistoryChange> {
        std::mem::take(&mut self.changes)
    }

    /// The current entry as the browser has it.
    pub const fn written_entry(&self) -> &Entry {
        &self.written_entry
    }

    /// The current entry as it is going to be.
    pub fn latest_entry(&self) -> &Entry {
        self.pending_entry.as_ref().unwrap_or(&self.written_entry)
    }

    /// Sets what the current entry should become once the user pauses. A different proposal restarts the wait.
    pub fn propose(&mut self, entry: Entry) {
        if *self.latest_entry() != entry && !self.is_going_back {
            self.pending_entry = (entry != self.written_entry).then_some(entry);
            self.due_ms = None;
        }
    }

    /// Writes the pending entry if it is due, or else returns the milliseconds until then. It waits only if the user
    /// has merely moved within the same run; any other change is written at once.
    pub fn write_when_idle(&mut self, now_ms: f64) -> Option<f64> {
        let pending_entry = self.pending_entry.as_ref()?;
        let is_same_place = (&pending_entry.route, &pending_entry.own_run, pending_entry.serial)
            == (&self.written_entry.route, &self.written_entry.own_run, self.written_entry.serial);
        let delay_ms = *self.due_ms.get_or_insert(now_ms + IDLE_MS) - now_ms;
        if is_same_place && self.changes.is_empty() && delay_ms > 0.0 {
            return Some(delay_ms);
        }
        self.write_pending();
        None
    }

    pub fn write_pending(&mut self) {
        if let Some(entry) = self.pending_entry.take() {
            self.set_entry(entry);
        }
    }

    /// Rewrites the current entry.
    fn set_entry(&mut self, entry: Entry) {
        self.pending_entry = None;
        if self.written_entry == entry {
            return;
        }
        self.written_entry = entry.clone();
        // If a write of this entry is still queued, it is updated instead of adding another.
        match self.changes.last_mut() {
            Some(HistoryChange::Push(queued_entry) | HistoryChange::Replace(queued_entry)) => *queued_entry = entry,
            Some(HistoryChange::Back) | None => self.changes.push(HistoryChange::Replace(entry)),
        }
    }

    /// Rewrites the current entry without waiting, if its route differs.
    pub fn replace(&mut self, route: &Route) {
        if self.written_entry.route != *route && !self.is_going_back {
            self.set_entry(route.clone().into());
        }
    }

    /// Adds an entry for a new screen or place, removes that of a closed screen, or else rewrites the current entry.
    pub fn record_route_change(&mut self, old_route: &Route, new_route: &Route, cause: RouteCause) {
        // After the browser has moved, its entry may need correcting even if the route on screen is unchanged.
        if (old_route == new_route && cause != RouteCause::History) || cause == RouteCause::Load || self.is_going_back {
            return;
        }
        let is_other_content = cause == RouteCause::Navigation
            && (&old_route.subject, &old_route.fragment) != (&new_route.subject, &new_route.fragment);
        let needs_new_entry = cause == RouteCause::Link
            || ((old_route.screen != new_route.screen || is_other_content) && !self.is_in_iframe);
        if !needs_new_entry || cause == RouteCause::History {
            return self.replace(new_route);
        }
        self.write_pending();
        let has_led_to_run = cause == RouteCause::Other && closes_for_run(old_route);
        if self.covers_run && new_route.screen.is_none() && (has_led_to_run || cause == RouteCause::Closing) {
            self.is_going_back = true;
            return self.changes.push(HistoryChange::Back);
        }
        self.replace(old_route);
        self.covers_run = old_route.screen.is_none()
            && (&old_route.subject, &old_route.fragment) == (&new_route.subject, &new_route.fragment);
        self.push(new_route);
    }

    /// Gives a run that has replaced another its own entry, so that *Back* returns to the other one.
    pub fn record_replaced_run(&mut self, old_route: &Route, new_route: &Route) {
        if self.is_going_back {
            return;
        }
        if std::mem::take(&mut self.covers_run) && closes_for_run(old_route) {
            // The previous entry has the old run, so the new one takes the entry of the screen.
            self.set_entry(new_route.clone().into());
        } else {
            self.write_pending();
            self.replace(old_route);
            self.push(new_route);
        }
    }

    fn push(&mut self, route: &Route) {
        self.written_entry = route.clone().into();
        self.changes.push(HistoryChange::Push(self.written_entry.clone()));
    }

    /// Notes that the browser is at `entry` while the page shows `shown_route`. Returns true if the page has to follow.
    pub fn handle_browser_move(&mut self, entry: &Entry, shown_route: &Route) -> bool {
        let previous_entry = std::mem::replace(&mut self.written_entry, entry.clone());
        // Entering the same URL again only clears the entry's state.
        let is_same_entry =
            previous_entry == *entry || (previous_entry.address == entry.address && entry.state_json().is_none());
        self.pending_entry = None;
        if is_same_entry && !self.is_going_back {
            return false;
        }
        self.covers_run = false;
        if !std::mem::take(&mut self.is_going_back) {
            return true;
        }
        // The move is our own `Back`, which closed a screen. If the user has opened another screen in the meantime,
        // that one gets its entry now.
        let route_without_screen =
            Route { screen: None, experiment: None, rule_change: Parameters::default(), ..shown_route.clone() };
        self.replace(&route_without_screen);
        self.record_route_change(&route_without_screen, shown_route, RouteCause::Navigation);
        false
    }
}
