//! Decides how the browser's history follows the route.

use super::entry::Entry;
use crate::app::common::model::route::{Parameters, Route, Screen};

/// Browsers reject frequent changes of the history. The strictest limit is 100 in 30 seconds, so the address follows
/// the run at once for this many changes, and then only at this interval, in milliseconds.
const BURST: f64 = 30.0;
const INTERVAL_MS: f64 = 500.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryChange {
    Push(Entry),
    Replace(Entry),
    Back,
}

/// Why the route has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The page has loaded, and adds no entry.
    Load,
    /// The browser has moved to another entry.
    History,
    Link,
    /// The user selected a place.
    Navigation,
    /// The user closed a screen.
    Closing,
    Other,
}

#[derive(Default)]
pub struct BrowserHistory {
    /// The current entry, once all changes are performed.
    entry: Entry,
    changes: Vec<HistoryChange>,
    /// A frame shares the history of its host, so only links add entries.
    is_framed: bool,
    /// Whether the current entry is a screen that was opened directly over the run.
    covers_run: bool,
    /// Going back is asynchronous, and other changes wait for it.
    is_going_back: bool,
    /// The real time at which the changes so far would have ended, had they kept to [`INTERVAL_MS`].
    busy_until_ms: f64,
}

impl BrowserHistory {
    pub fn new(entry: Entry, is_framed: bool) -> Self {
        Self { entry, is_framed, ..Self::default() }
    }

    /// Whether the user can see the address.
    pub const fn has_address_bar(&self) -> bool {
        !self.is_framed
    }

    /// The changes that the browser has yet to perform.
    pub fn take_changes(&mut self, now_ms: f64) -> Vec<HistoryChange> {
        for _ in &self.changes {
            self.busy_until_ms = self.busy_until_ms.max(now_ms) + INTERVAL_MS;
        }
        std::mem::take(&mut self.changes)
    }

    /// How long a new address has to wait, in milliseconds. It need not wait if it can join a change of the route.
    pub fn address_delay_ms(&self, now_ms: f64) -> Option<f64> {
        let delay_ms = self.busy_until_ms - now_ms - BURST * INTERVAL_MS;
        if self.is_going_back {
            return Some(INTERVAL_MS);
        }
        (delay_ms > 0.0 && self.changes.is_empty()).then_some(delay_ms.max(1.0))
    }

    /// Rewrites the current entry.
    pub fn set_entry(&mut self, entry: Entry) {
        if self.entry == entry {
            return;
        }
        self.entry = entry.clone();
        match self.changes.last_mut() {
            Some(HistoryChange::Push(last) | HistoryChange::Replace(last)) => *last = entry,
            Some(HistoryChange::Back) | None => self.changes.push(HistoryChange::Replace(entry)),
        }
    }

    pub fn replace(&mut self, route: &Route) {
        if self.entry.route != *route && !self.is_going_back {
            self.set_entry(route.clone().into());
        }
    }

    /// Adds an entry for a new screen or place, removes that of a closed screen, or else rewrites the current entry.
    pub fn record(&mut self, from: &Route, to: &Route, cause: Cause) {
        if from == to && cause != Cause::History || cause == Cause::Load || self.is_going_back {
            return;
        }
        let is_elsewhere = cause == Cause::Navigation && (&from.subject, &from.fragment) != (&to.subject, &to.fragment);
        let is_new = cause == Cause::Link || (from.screen != to.screen || is_elsewhere) && !self.is_framed;
        if !is_new || cause == Cause::History {
            return self.replace(to);
        }
        // These screens lead to a run, and have then served their purpose.
        let has_led_to_run =
            cause == Cause::Other && matches!(from.screen, Some(Screen::Lessons | Screen::Help | Screen::StateEditor));
        if self.covers_run && to.screen.is_none() && (has_led_to_run || cause == Cause::Closing) {
            self.is_going_back = true;
            return self.changes.push(HistoryChange::Back);
        }
        self.replace(from);
        self.covers_run = from.screen.is_none() && (&from.subject, &from.fragment) == (&to.subject, &to.fragment);
        self.entry = to.clone().into();
        self.changes.push(HistoryChange::Push(self.entry.clone()));
    }

    /// Notes that the browser is at `entry` while the page shows `shown`. Returns true if the page has to follow.
    pub fn moved(&mut self, entry: &Entry, shown: &Route) -> bool {
        let is_same = std::mem::replace(&mut self.entry, entry.clone()).address == entry.address;
        if is_same && !self.is_going_back {
            return false;
        }
        self.covers_run = false;
        if !std::mem::take(&mut self.is_going_back) {
            return true;
        }
        // Another screen may have opened in the meantime.
        let run = Route { screen: None, experiment: None, change: Parameters::default(), ..shown.clone() };
        self.replace(&run);
        self.record(&run, shown, Cause::Navigation);
        false
    }
}
