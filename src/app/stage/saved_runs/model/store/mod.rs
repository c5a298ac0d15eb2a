//! Saves, lists, loads and deletes runs in the browser's storage, which several tabs may share. Each run is one
//! *entry*; `docs/reference/storage.md` describes the keys. A run is *blank* if it is the default cluster before its
//! first step.
//!
//! Invariants: a run occupies one entry however often it is saved; a save never overwrites edits that this tab has not
//! seen; a failed save changes nothing; only the user deletes a run that is not blank.

mod entries;
mod snapshot;

use crate::app::common::model::environment::PageEnvironment;
use crate::scenario::Run;
use crate::session::Session;
use entries::{Entries, Entry};
pub(crate) use snapshot::Snapshot;

/// The key, in the browser tab's own storage, of the id of the run to reopen after a reload.
const TAB_RUN: &str = "run";

/// A row in the list of saved runs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[allow(deprecated, clippy::disallowed_fields, reason = "`record` is a released field that derived code uses")]
pub struct SavedRun {
    pub id: String,
    /// The current branch; `None` if this version cannot read the entry, or the run uses a feature that `Record` cannot
    /// hold.
    pub record: Option<crate::scenario::Record>,
    /// The current branch; `None` if this version cannot read the entry.
    pub(crate) run: Option<Run>,
    pub branches: usize,
    /// When it was last saved, in milliseconds since 1970, if that is known.
    pub(crate) saved_ms: Option<u64>,
}

/// Connects a run in memory to its entry. The default is a run that has never been saved.
#[derive(Clone, Debug, Default)]
pub(crate) struct Identity {
    id: Option<String>,
    /// The entry as this tab last read or wrote it. Without it, the entry is never overwritten.
    stored: Option<Snapshot>,
    /// The run as it was last saved or opened. While it is still the same, saving is skipped.
    clean: Option<Snapshot>,
    has_failed: bool,
}

impl Identity {
    pub(crate) fn id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    /// Whether the last save failed.
    pub(crate) const fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// Whether reloading this tab without a link in the URL restores the run.
    pub(crate) fn survives_reload(&self, outside: &dyn PageEnvironment) -> bool {
        !self.has_failed && self.id.is_some() && outside.tab_item(TAB_RUN) == self.id
    }

    /// Records the session that was replayed from the entry. If the replay did not reproduce the saved run, the entry
    /// is protected from being overwritten.
    pub(crate) fn replayed_as(&mut self, session: &Session) {
        self.clean = self.id.as_ref().map(|_| Snapshot::of(session));
        if session.difference().is_some() {
            self.stored = None;
        }
    }

    /// Lets the next save make this the most recent run, even if it is unchanged.
    pub(crate) fn touch(&mut self) {
        if self.stored.is_some() {
            self.clean = None;
        }
    }

    /// Saves the run, and makes it the one that this tab reopens.
    pub(crate) fn save(&mut self, run: Snapshot, outside: &mut dyn PageEnvironment) {
        self.has_failed = self.clean.as_ref() != Some(&run) && !(run.fits() && self.write(run, outside));
        if let Some(id) = &self.id {
            outside.set_tab_item(TAB_RUN, id);
        }
    }

    /// Overwrites the run's entry, unless another tab has edited it; the run then gets a new one. Returns false if the
    /// storage refuses.
    fn write(&mut self, run: Snapshot, outside: &mut dyn PageEnvironment) -> bool {
        let entries = Entries::read(outside);
        let is_unedited = |entry: &&Entry| {
            entry.run.as_ref().ok().zip(self.stored.as_ref()).is_some_and(|(now, seen)| now.has_same_edits(seen))
        };
        let own = self.id().and_then(|id| entries.get(id)).filter(is_unedited);
        // Opening the same scenario again adds no second entry.
        let target = own.or_else(|| entries.all.iter().find(|entry| entry.run.as_ref() == Ok(&run)));
        let id = target.map_or_else(|| entries.new_id(&run), |entry| entry.id.clone());
        if !entries.write(&id, &run, outside) {
            return false;
        }
        if target.is_none() {
            for blank in entries.all.iter().filter(|entry| is_blank(entry)) {
                Entries::remove(blank, outside);
            }
        }
        (self.id, self.stored, self.clean) = (Some(id), Some(run.clone()), Some(run));
        true
    }
}

fn is_blank(entry: &Entry) -> bool {
    entry.run.as_ref().is_ok_and(Snapshot::is_blank)
}

/// The run in an entry, and the state with which it can be saved there again.
fn check_out(entry: &Entry) -> (Snapshot, Identity) {
    let run = entry.run.clone().unwrap_or_else(|text| Snapshot::of_link(&text));
    (run, Identity { id: Some(entry.id.clone()), stored: entry.run.clone().ok(), ..Identity::default() })
}

pub(crate) fn load(id: &str, outside: &dyn PageEnvironment) -> Option<(Snapshot, Identity)> {
    Entries::read(outside).get(id).map(check_out)
}

/// The run of this tab, or else the most recently saved one.
pub(crate) fn load_latest(outside: &dyn PageEnvironment) -> Option<(Snapshot, Identity)> {
    let entries = Entries::read(outside);
    outside.tab_item(TAB_RUN).and_then(|id| entries.get(&id)).or(entries.all.first()).map(check_out)
}

/// Makes a saved run the one that this tab opens. Returns false if the tab cannot store that.
pub(crate) fn select(id: &str, environment: &mut dyn PageEnvironment) -> bool {
    environment.set_tab_item(TAB_RUN, id);
    load_latest(environment).is_some_and(|(_, identity)| identity.id() == Some(id))
}

/// The id of a run that matches: this tab's, or else the most recent.
fn find(environment: &dyn PageEnvironment, matches: &dyn Fn(&Snapshot) -> bool) -> Option<String> {
    let entries = Entries::read(environment);
    let own = environment.tab_item(TAB_RUN).and_then(|id| entries.get(&id));
    own.into_iter()
        .chain(&entries.all)
        .find(|entry| entry.run.as_ref().is_ok_and(matches))
        .map(|entry| entry.id.clone())
}

/// The id of the saved run that is at exactly this moment.
pub(crate) fn find_equal(run: &Run, environment: &dyn PageEnvironment) -> Option<String> {
    let link = run.to_link();
    find(environment, &|saved| saved.link() == link)
}

/// The id of a saved run that has passed through this moment.
pub(crate) fn find_later(run: &Run, environment: &dyn PageEnvironment) -> Option<String> {
    find(environment, &|saved| saved.continues(run) && !saved.is_blank())
}

/// Deletes a saved run. Returns false if the storage refuses.
pub(crate) fn delete(id: &str, outside: &mut dyn PageEnvironment) -> bool {
    Entries::read(outside).get(id).is_none_or(|entry| Entries::remove(entry, outside))
}

/// The saved runs, most recent first.
#[must_use]
pub fn list(outside: &dyn PageEnvironment) -> Vec<SavedRun> {
    let row = |Entry { id, run: snapshot, .. }| {
        let run = snapshot.as_ref().ok().and_then(Snapshot::run);
        SavedRun {
            saved_ms: entries::saved_ms(&id, outside),
            id,
            record: run.clone().and_then(|run| run.try_into().ok()),
            run,
            branches: snapshot.as_ref().map_or(0, Snapshot::branch_count),
        }
    };
    Entries::read(outside).all.into_iter().filter(|entry| !is_blank(entry)).map(row).collect()
}

/// A saved run as a backup file. An entry in an unknown format is returned verbatim.
#[must_use]
pub fn export(id: &str, outside: &dyn PageEnvironment) -> Option<String> {
    Some(Entries::read(outside).get(id)?.run.as_ref().map_or_else(String::clone, Snapshot::to_file))
}

/// The files that hold all of a session: one backup if it has several branches that fit in links, and otherwise one
/// scenario per branch.
#[must_use]
pub fn backup(session: &Session) -> Vec<String> {
    let run = Snapshot::of(session);
    if run.branch_count() > 1 && run.fits() {
        return vec![run.to_file()];
    }
    session.save_branches().iter().map(|branch| branch.run.to_json()).collect()
}

/// Updates a tab that version 1.3 has left in a lesson. That version recorded the lesson's run as the one to reopen,
/// and the user's own run under another key.
pub(crate) fn migrate_tab(outside: &mut dyn PageEnvironment) {
    const TAB_SANDBOX: &str = "sandbox.1";
    let Some(id) = outside.tab_item(TAB_SANDBOX).filter(|id| !id.is_empty()) else { return };
    if outside.has_parameter("lesson") {
        outside.set_tab_item(TAB_RUN, &id);
    }
    outside.set_tab_item(TAB_SANDBOX, "");
}
