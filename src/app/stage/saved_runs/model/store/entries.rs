//! Reads and writes saved runs in the browser's storage.
//!
//! Each run is one *entry* with its own key, so a save is one atomic write, and tabs never rewrite each other's runs.
//!
//! Version 1 kept bare links in two *legacy* items, which a tab of that version may still write. Those links are listed
//! as entries too. Their ids are derived from the links, and a real entry with the same id supersedes them.
//!
//! Version 1.0 kept its latest run in [`LEGACY_RUN_KEY`], the *mirror*, and 1.1 to 1.10 copied each save there. The
//! mirror is therefore either a copy of an entry, or a run that exists nowhere else. The next save removes it: a copy
//! would otherwise appear as a run of its own once its entry has been edited.

use crate::app::common::model::checksum::checksum;
use crate::app::common::model::environment::PageEnvironment;
use crate::document::encoded_run::EncodedRun;
use crate::order::Order;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// The key of an entry is this prefix and the run's id.
const RUN_KEY_PREFIX: &str = "run.2.";
/// The mirror.
const LEGACY_RUN_KEY: &str = "run.1";
/// The links of the other runs of version 1.0, one per line.
const LEGACY_RUNS_KEY: &str = "earlier.1";
/// The time of a save has its own key, because earlier versions reject a run with an unknown field.
const DATE_KEY_PREFIX: &str = "run-date.1.";

/// The JSON under an entry's key.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredValue {
    /// Orders the runs by their last save.
    sequence: u32,
    /// The checksum of the link that was in the mirror before this save. The mirror is changed in a second write, which
    /// can fail or reach another tab late. A mirror with this checksum is thus only stale, and not a run of its own.
    replaces: Option<u32>,
    run: EncodedRun,
}

/// A saved run as it was read. [`StoredValue`] explains the sequence number and the checksum.
pub(super) struct Entry {
    pub(super) id: String,
    /// The run, or the stored text if it is not in a known format.
    pub(super) run: Result<EncodedRun, String>,
    sequence: u32,
    replaced_mirror_checksum: Option<u32>,
}

/// The id of a run that an older version stored as a bare link.
fn legacy_id(link: &str) -> String {
    format!("v1-{:08x}", checksum(link))
}

/// Writes one entry. Returns false if the storage refuses.
fn write_value(id: &str, value: &StoredValue, environment: &mut dyn PageEnvironment) -> bool {
    serde_json::to_string(value).is_ok_and(|text| environment.try_item(&format!("{RUN_KEY_PREFIX}{id}"), Some(&text)))
}

/// Whether any version has saved a run in this browser, even a blank or an unreadable one.
pub fn has_saved_run(environment: &dyn PageEnvironment) -> bool {
    environment.items().iter().any(|(key, _)| key.starts_with(RUN_KEY_PREFIX) || key == LEGACY_RUN_KEY)
}

/// When a run was last saved, in milliseconds since 1970.
pub(super) fn saved_ms(id: &str, environment: &dyn PageEnvironment) -> Option<u64> {
    environment.item(&format!("{DATE_KEY_PREFIX}{id}"))?.parse().ok()
}

impl Entry {
    /// Reads an item of the storage. `None` if its key is not that of a run.
    fn parse((key, text): (String, String)) -> Option<Self> {
        let id = key.strip_prefix(RUN_KEY_PREFIX)?.to_owned();
        Some(match crate::scenario::read_json("saved run", &text) {
            Ok(StoredValue { sequence, replaces: replaced_mirror_checksum, run: encoded_run }) => {
                Self { id, run: Ok(encoded_run), sequence, replaced_mirror_checksum }
            }
            Err(_) => Self { id, run: Err(text), sequence: 0, replaced_mirror_checksum: None },
        })
    }

    fn from_legacy_link(link: &str) -> Self {
        Self { id: legacy_id(link), run: Ok(EncodedRun::of_link(link)), sequence: 0, replaced_mirror_checksum: None }
    }

    /// Whether this is the run of `link`, or a later state of it.
    fn supersedes(&self, link: &str, legacy_id: &str) -> bool {
        self.id == legacy_id || self.run.as_ref().is_ok_and(|encoded_run| encoded_run.link() == link)
    }
}

/// The content of the storage at one instant.
pub(super) struct Entries {
    pub(super) newest_first: Vec<Entry>,
    /// The link in [`LEGACY_RUN_KEY`].
    mirror_link: String,
    /// Whether the mirror is the only copy of a run.
    is_mirror_only_copy: bool,
}

impl Entries {
    /// Reads all entries, and adds the legacy links that none of them supersedes.
    pub(super) fn read(environment: &dyn PageEnvironment) -> Self {
        let mut newest_first: Vec<Entry> = environment.items().into_iter().filter_map(Entry::parse).collect();
        newest_first.order_by_key(|entry| (Reverse(entry.sequence), entry.id.clone()));
        let mirror_link = environment.item(LEGACY_RUN_KEY).unwrap_or_default();
        let (mirror_checksum, mirror_id) = (checksum(&mirror_link), legacy_id(&mirror_link));
        let is_mirror_only_copy = !mirror_link.is_empty()
            && !newest_first.iter().any(|entry| {
                entry.replaced_mirror_checksum == Some(mirror_checksum) || entry.supersedes(&mirror_link, &mirror_id)
            });
        if is_mirror_only_copy {
            newest_first.insert(0, Entry::from_legacy_link(&mirror_link));
        }
        for link in environment.item(LEGACY_RUNS_KEY).unwrap_or_default().lines() {
            let legacy_entry = Entry::from_legacy_link(link);
            if !link.is_empty() && !newest_first.iter().any(|entry| entry.id == legacy_entry.id) {
                newest_first.push(legacy_entry);
            }
        }
        Self { newest_first, mirror_link, is_mirror_only_copy }
    }

    pub(super) fn get(&self, id: &str) -> Option<&Entry> {
        self.newest_first.iter().find(|entry| entry.id == id)
    }

    fn last_sequence(&self) -> u32 {
        self.newest_first.iter().map(|entry| entry.sequence).max().unwrap_or(0)
    }

    /// An unused id. It depends on the content, so two tabs that save different runs at once get different ids.
    pub(super) fn new_id(&self, encoded_run: &EncodedRun) -> String {
        let mut id = format!("{}-{:08x}", self.last_sequence(), checksum(encoded_run.link()));
        while self.get(&id).is_some() {
            id.push('0');
        }
        id
    }

    /// Saves a run as the most recent one. If this returns false, nothing was written.
    pub(super) fn write(&self, id: &str, encoded_run: &EncodedRun, environment: &mut dyn PageEnvironment) -> bool {
        // If the mirror is the only copy of another run, that run gets an entry before the mirror is removed.
        // One sequence number is left free for it.
        let sequence = self.last_sequence().saturating_add(2);
        let displaced_id =
            Some(legacy_id(&self.mirror_link)).filter(|mirror_id| self.is_mirror_only_copy && mirror_id != id);
        let has_mirror = !self.mirror_link.is_empty();
        let replaces = (has_mirror && displaced_id.is_none()).then(|| checksum(&self.mirror_link));
        if !write_value(id, &StoredValue { sequence, replaces, run: encoded_run.clone() }, environment) {
            return false;
        }
        if let Some(now_ms) = environment.date_ms() {
            environment.try_item(&format!("{DATE_KEY_PREFIX}{id}"), Some(&now_ms.to_string()));
        }
        let displaced_value =
            || StoredValue { sequence: sequence - 1, replaces: None, run: EncodedRun::of_link(&self.mirror_link) };
        if has_mirror && displaced_id.is_none_or(|mirror_id| write_value(&mirror_id, &displaced_value(), environment)) {
            environment.try_item(LEGACY_RUN_KEY, None);
        }
        true
    }

    /// Deletes a run. Its legacy copies go first, because they would otherwise reappear in the list. Returns false if
    /// the storage refuses.
    pub(super) fn remove(entry: &Entry, environment: &mut dyn PageEnvironment) -> bool {
        let mirror_link = environment.item(LEGACY_RUN_KEY).unwrap_or_default();
        let is_mirrored = entry.supersedes(&mirror_link, &legacy_id(&mirror_link))
            || entry.replaced_mirror_checksum == Some(checksum(&mirror_link));
        let legacy_links = environment.item(LEGACY_RUNS_KEY).unwrap_or_default();
        let (copies, other_links): (Vec<_>, Vec<_>) =
            legacy_links.lines().partition(|line| legacy_id(line) == entry.id);
        (!is_mirrored || environment.try_item(LEGACY_RUN_KEY, None))
            && (copies.is_empty() || environment.try_item(LEGACY_RUNS_KEY, Some(&other_links.join("\n"))))
            && environment.try_item(&format!("{RUN_KEY_PREFIX}{}", entry.id), None)
            && (saved_ms(&entry.id, environment).is_none()
                || environment.try_item(&format!("{DATE_KEY_PREFIX}{}", entry.id), None))
    }
}
