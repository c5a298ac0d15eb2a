//! The keys under which the [editors' documents](crate::app::panels::documents) are kept in browser storage;
//! `docs/maintaining/stored-data.md` lists them. Drafts are shared by all tabs. Undo histories and deleted drafts
//! belong to one tab.

use crate::app::common::model::environment::PageEnvironment;
use crate::order::Order;

/// How many deleted drafts of each kind a tab can restore.
const DELETED_MAX: usize = 10;

/// The keys for one kind of document, which start with this name. The `.1` in each is the version of its format.
#[derive(Clone, Copy)]
pub(super) struct StorageKeys(pub &'static str);

impl StorageKeys {
    pub fn draft_key(self, id: u64) -> String {
        format!("{}.1.{id}", self.0)
    }

    /// The per-tab item with the open draft and its history.
    pub fn open_draft_key(self) -> String {
        format!("{}-open.1", self.0)
    }

    /// The per-tab item with the history of a draft that was open earlier.
    pub fn history_key(self, id: u64) -> String {
        format!("{}-history.1.{id}", self.0)
    }

    fn deleted_key(self) -> String {
        format!("{}-deleted.1", self.0)
    }

    /// The stored drafts by id, newest first.
    pub fn drafts(self, environment: &dyn PageEnvironment) -> Vec<(u64, String)> {
        let prefix = format!("{}.1.", self.0);
        let parse_draft = |(key, text): (String, String)| Some((key.strip_prefix(&prefix)?.parse().ok()?, text));
        let mut drafts: Vec<(u64, String)> = environment.items().into_iter().filter_map(parse_draft).collect();
        drafts.order_by_key(|(id, _)| std::cmp::Reverse(*id));
        drafts
    }

    /// Ids follow the clock, so that a new draft does not get the id of a deleted one that another tab still shows.
    pub fn new_id(self, environment: &dyn PageEnvironment) -> u64 {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a date in whole milliseconds")]
        let now_ms = environment.date_ms().unwrap_or(0.0) as u64;
        self.drafts(environment).first().map_or(0, |(id, _)| *id).saturating_add(1).max(now_ms)
    }

    /// The drafts that were deleted in this tab, latest first.
    pub fn deleted_drafts(self, environment: &dyn PageEnvironment) -> Vec<String> {
        environment.tab_item(&self.deleted_key()).unwrap_or_default().lines().map(str::to_owned).collect()
    }

    /// Adds a draft to the deleted ones, or takes it out.
    pub fn set_deleted(self, text: &str, is_deleted: bool, environment: &mut dyn PageEnvironment) {
        let other_drafts = self.deleted_drafts(environment).into_iter().filter(|other| other != text);
        let mut deleted_drafts: Vec<_> =
            is_deleted.then(|| text.to_owned()).into_iter().chain(other_drafts).take(DELETED_MAX).collect();
        // If the list does not fit, drop the oldest drafts until it does.
        while !environment.try_tab_item(&self.deleted_key(), &deleted_drafts.join("\n"))
            && deleted_drafts.pop().is_some()
        {}
    }
}
