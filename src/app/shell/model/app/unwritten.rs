//! Remembers, in the tab's storage, the updates that have not yet been written to the browser's history.
//!
//! The address bar is updated only when the user pauses, so they can reload or leave a history
//! [entry](crate::app::shell::model::app::entry::Entry) whose URL is a few steps behind. When they return to it,
//! [`catch_up`] finds its latest form.

use super::entry::Entry;
use crate::app::common::model::checksum::checksum;
use crate::app::common::model::environment::PageEnvironment;
use serde::{Deserialize, Serialize};

const STORAGE_KEY: &str = "address.1";
/// The limit of each list in [`Unwritten`].
const LIST_MAX: usize = 8;

/// The URL and the `history.state` that a history entry should have.
#[derive(Serialize, Deserialize)]
struct Update {
    /// The [`fingerprint`] of the entry as the browser has it, by which it is recognised later.
    written: u32,
    url: String,
    state: Option<String>,
}

impl Update {
    fn entry(&self) -> Entry {
        Entry::parse(&self.url, self.state.as_deref())
    }
}

#[derive(Default, Serialize, Deserialize)]
struct Unwritten {
    /// The update for the entry at which the browser is.
    current: Option<Update>,
    /// The updates that were still unwritten when the user left their entries, newest first.
    left: Vec<Update>,
    /// The fingerprints of the tab's last addresses without their states, newest first.
    addresses: Vec<u32>,
    /// The latest result of [`next_serial`].
    last_serial: u32,
}

fn fingerprint(entry: &Entry) -> u32 {
    // An entry that comes back from the browser has been parsed, which can change the order of its parameters.
    let entry = Entry::parse(&entry.address.to_url(""), entry.state_json().as_deref());
    checksum(&(entry.address.to_url("") + &entry.state_json().unwrap_or_default()))
}

impl Unwritten {
    fn load(environment: &dyn PageEnvironment) -> Self {
        environment.tab_item(STORAGE_KEY).and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
    }

    fn save(mut self, environment: &mut dyn PageEnvironment) {
        self.left.truncate(LIST_MAX);
        self.addresses.truncate(LIST_MAX);
        environment.set_tab_item(STORAGE_KEY, &serde_json::to_string(&self).unwrap_or_default());
    }
}

/// A number that no other entry of this tab has.
pub fn next_serial(environment: &mut dyn PageEnvironment) -> u32 {
    let unwritten = Unwritten::load(environment);
    let last_serial = unwritten.last_serial.wrapping_add(1);
    Unwritten { last_serial, ..unwritten }.save(environment);
    last_serial
}

/// Notes how the browser has stored the current entry, and what it should be by now.
pub fn record(browser_entry: &Entry, latest_entry: &Entry, environment: &mut dyn PageEnvironment) {
    let mut unwritten = Unwritten::load(environment);
    let update = Update {
        written: fingerprint(browser_entry),
        url: latest_entry.address.to_url(""),
        state: latest_entry.state_json(),
    };
    unwritten.left.retain(|older_update| older_update.written != update.written);
    unwritten.current = Some(update);
    unwritten.addresses.insert(0, fingerprint(&browser_entry.address.clone().into()));
    unwritten.addresses.dedup();
    unwritten.save(environment);
}

/// Notes that the browser has left the current entry. Its update is kept only if the browser never received it.
pub fn leave_current_entry(environment: &mut dyn PageEnvironment) {
    let mut unwritten = Unwritten::load(environment);
    if let Some(update) = unwritten.current.take().filter(|update| update.written != fingerprint(&update.entry())) {
        unwritten.left.insert(0, update);
        unwritten.save(environment);
    }
}

/// The latest form of an entry to which the browser has returned. An entry without `history.state` is returned
/// unchanged, because it is a freshly opened link, even if the tab has had that URL before.
pub fn catch_up(entry: &Entry, environment: &dyn PageEnvironment) -> Entry {
    let (Unwritten { current, left, .. }, entry_fingerprint) = (Unwritten::load(environment), fingerprint(entry));
    let update = current.iter().chain(&left).find(|update| update.written == entry_fingerprint);
    update.filter(|_| entry.state_json().is_some()).map_or_else(|| entry.clone(), Update::entry)
}

/// Like [`catch_up`], but also recognises the tab's recent addresses without their states. Chromium loads such an
/// address if the URL changes while a reload is under way.
pub fn catch_up_after_reload(entry: &Entry, environment: &dyn PageEnvironment) -> Entry {
    let Unwritten { current, addresses, .. } = Unwritten::load(environment);
    let current = current.filter(|_| addresses.contains(&fingerprint(entry)));
    current.map_or_else(|| catch_up(entry, environment), |update| update.entry())
}
