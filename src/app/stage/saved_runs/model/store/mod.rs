//! Saves, lists, loads and deletes runs in the browser's storage, which several tabs may share. Each run is one
//! *entry*; `docs/maintaining/stored-data.md` describes the keys. A run is *blank* if it is the default cluster before
//! its first step.
//!
//! Invariants: a run occupies one entry however often it is saved; a save never overwrites edits that this tab has not
//! seen; a failed save changes nothing; only the user deletes a run that is not blank.

mod entries;

use crate::app::common::model::environment::PageEnvironment;
use crate::document::encoded_run::EncodedRun;
use crate::scenario::Run;
use crate::session::Session;
pub use entries::has_saved_run;
use entries::{Entries, Entry};

/// The key, in the browser tab's own storage, of the id of the run to reopen after a reload.
const TAB_RUN_ID_KEY: &str = "run";

/// A row in the list of saved runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    pub id: String,
    /// The current branch; `None` if this version cannot read the entry.
    pub run: Option<Run>,
    pub branches: usize,
    /// When it was last saved, in milliseconds since 1970, if that is known.
    pub saved_ms: Option<u64>,
}

/// Connects a run in memory to its entry. The default is a run that has never been saved.
#[derive(Clone, Debug, Default)]
pub(crate) struct SaveState {
    id: Option<String>,
    /// The entry as this tab last read or wrote it. Without it, the entry is never overwritten.
    last_seen_entry: Option<EncodedRun>,
    /// The run as it was last saved or opened. While it is still the same, saving is skipped.
    last_saved_run: Option<EncodedRun>,
    has_failed: bool,
}

impl SaveState {
    pub(crate) fn id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    /// Whether the last save failed.
    pub(crate) const fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// Whether reloading this tab without a link in the URL restores the run.
    pub(crate) fn survives_reload(&self, environment: &dyn PageEnvironment) -> bool {
        !self.has_failed && self.id.is_some() && environment.tab_item(TAB_RUN_ID_KEY) == self.id
    }

    /// Records the session that was replayed from the entry. If the replay did not reproduce the saved run, the entry
    /// is protected from being overwritten.
    pub(crate) fn record_replay(&mut self, session: &Session) {
        self.last_saved_run = self.id.as_ref().map(|_| EncodedRun::of(session));
        if session.difference().is_some() {
            self.last_seen_entry = None;
        }
    }

    /// Lets the next save make this the most recent run, even if it is unchanged.
    pub(crate) fn touch(&mut self) {
        if self.last_seen_entry.is_some() {
            self.last_saved_run = None;
        }
    }

    /// Saves the run, and makes it the one that this tab reopens.
    pub(crate) fn save(&mut self, encoded_run: EncodedRun, environment: &mut dyn PageEnvironment) {
        let is_unchanged = self.last_saved_run.as_ref() == Some(&encoded_run);
        let is_saved = is_unchanged || (encoded_run.fits_in_links() && self.write(encoded_run, environment));
        self.has_failed = !is_saved;
        if let Some(id) = &self.id {
            environment.set_tab_item(TAB_RUN_ID_KEY, id);
        }
    }

    /// Overwrites the run's entry, unless another tab has edited it; the run then gets a new one. Returns false if the
    /// storage refuses.
    fn write(&mut self, encoded_run: EncodedRun, environment: &mut dyn PageEnvironment) -> bool {
        let entries = Entries::read(environment);
        let is_unedited = |entry: &&Entry| {
            entry
                .run
                .as_ref()
                .ok()
                .zip(self.last_seen_entry.as_ref())
                .is_some_and(|(current_run, last_seen_run)| current_run.has_same_edits(last_seen_run))
        };
        let own_entry = self.id().and_then(|id| entries.get(id)).filter(is_unedited);
        // Opening the same scenario again adds no second entry.
        let entry_to_overwrite =
            own_entry.or_else(|| entries.newest_first.iter().find(|entry| entry.run.as_ref() == Ok(&encoded_run)));
        let id = entry_to_overwrite.map_or_else(|| entries.new_id(&encoded_run), |entry| entry.id.clone());
        if !entries.write(&id, &encoded_run, environment) {
            return false;
        }
        // A new entry replaces the blank ones, so that they do not pile up.
        if entry_to_overwrite.is_none() {
            for blank_entry in entries.newest_first.iter().filter(|entry| is_blank(entry)) {
                Entries::remove(blank_entry, environment);
            }
        }
        (self.id, self.last_seen_entry, self.last_saved_run) = (Some(id), Some(encoded_run.clone()), Some(encoded_run));
        true
    }
}

fn is_blank(entry: &Entry) -> bool {
    entry.run.as_ref().is_ok_and(EncodedRun::is_blank)
}

/// The run in an entry, and the state with which it can be saved there again.
fn load_entry(entry: &Entry) -> (EncodedRun, SaveState) {
    let encoded_run = entry.run.clone().unwrap_or_else(|text| EncodedRun::of_link(&text));
    (
        encoded_run,
        SaveState { id: Some(entry.id.clone()), last_seen_entry: entry.run.clone().ok(), ..SaveState::default() },
    )
}

pub(crate) fn load(id: &str, environment: &dyn PageEnvironment) -> Option<(EncodedRun, SaveState)> {
    Entries::read(environment).get(id).map(load_entry)
}

/// The run of this tab, or else the most recently saved one.
pub(crate) fn load_latest(environment: &dyn PageEnvironment) -> Option<(EncodedRun, SaveState)> {
    let entries = Entries::read(environment);
    environment
        .tab_item(TAB_RUN_ID_KEY)
        .and_then(|id| entries.get(&id))
        .or(entries.newest_first.first())
        .map(load_entry)
}

/// Makes a saved run the one that this tab opens. Returns false if the tab cannot store that.
pub(crate) fn select(id: &str, environment: &mut dyn PageEnvironment) -> bool {
    environment.set_tab_item(TAB_RUN_ID_KEY, id);
    load_latest(environment).is_some_and(|(_, save_state)| save_state.id() == Some(id))
}

/// The id of a run that matches: this tab's, or else the most recent.
fn find_run_id(environment: &dyn PageEnvironment, matches: &dyn Fn(&EncodedRun) -> bool) -> Option<String> {
    let entries = Entries::read(environment);
    let own_entry = environment.tab_item(TAB_RUN_ID_KEY).and_then(|id| entries.get(&id));
    let entry =
        own_entry.into_iter().chain(&entries.newest_first).find(|entry| entry.run.as_ref().is_ok_and(matches))?;
    Some(entry.id.clone())
}

/// The id of the saved run whose current branch has the same settings, actions and position as `run`.
pub(crate) fn find_equal(run: &Run, environment: &dyn PageEnvironment) -> Option<String> {
    let link = run.to_link();
    find_run_id(environment, &|saved_run| saved_run.link() == link)
}

/// The id of a saved run that [continues](EncodedRun::continues) `run`.
pub(crate) fn find_continuation(run: &Run, environment: &dyn PageEnvironment) -> Option<String> {
    find_run_id(environment, &|saved_run| saved_run.continues(run) && !saved_run.is_blank())
}

/// Deletes a saved run. Returns false if the storage refuses.
pub(crate) fn delete(id: &str, environment: &mut dyn PageEnvironment) -> bool {
    Entries::read(environment).get(id).is_none_or(|entry| Entries::remove(entry, environment))
}

/// The saved runs, most recent first.
#[must_use]
pub fn list(environment: &dyn PageEnvironment) -> Vec<SavedRun> {
    let to_saved_run = |Entry { id, run: encoded_run, .. }| {
        let run = encoded_run.as_ref().ok().and_then(EncodedRun::run);
        SavedRun {
            saved_ms: entries::saved_ms(&id, environment),
            id,
            run,
            branches: encoded_run.as_ref().map_or(0, EncodedRun::branch_count),
        }
    };
    Entries::read(environment).newest_first.into_iter().filter(|entry| !is_blank(entry)).map(to_saved_run).collect()
}

/// A saved run as a backup file. An entry in an unknown format is returned verbatim.
#[must_use]
pub fn export(id: &str, environment: &dyn PageEnvironment) -> Option<String> {
    Some(Entries::read(environment).get(id)?.run.as_ref().map_or_else(String::clone, EncodedRun::to_file))
}

/// Whether a scenario file can hold all of a session. It has one branch, and no name for that.
pub fn fits_scenario(session: &Session) -> bool {
    matches!(&session.branches()[..], [branch] if branch.name.is_empty())
}

/// The files that hold all of a session: one backup if it needs that and its branches fit in links, and otherwise one
/// scenario per branch.
#[must_use]
pub fn backup(session: &Session) -> Vec<String> {
    let encoded_run = EncodedRun::of(session);
    if !fits_scenario(session) && encoded_run.fits_in_links() {
        return vec![encoded_run.to_file()];
    }
    let other_branches = session.branches().into_iter().filter_map(|branch| session.beside(branch.id));
    std::iter::once(session.clone()).chain(other_branches).map(|branch| branch.branch_with_note().to_json()).collect()
}

/// Updates a tab that version 1.3 has left in a lesson. That version recorded the lesson's run as the one to reopen,
/// and the user's own run under another key.
pub(crate) fn migrate_tab(is_in_lesson: bool, environment: &mut dyn PageEnvironment) {
    const LEGACY_SANDBOX_KEY: &str = "sandbox.1";
    let Some(id) = environment.tab_item(LEGACY_SANDBOX_KEY).filter(|id| !id.is_empty()) else { return };
    if is_in_lesson {
        environment.set_tab_item(TAB_RUN_ID_KEY, &id);
    }
    environment.set_tab_item(LEGACY_SANDBOX_KEY, "");
}
