//! A user's browser with one or two tabs, and what the checks have to remember of the visit.

use super::super::tab::{BrowserTab, Storage};
use super::observation::{Observation, Shown, Work};
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::worker::work::run_task;
use std::collections::BTreeMap;

/// The longest description of a press. A message may contain a whole run.
const DESCRIPTION_CHARS_MAX: usize = 200;

#[derive(Clone, Debug)]
pub enum Press {
    Send(AppMsg),
    /// Lets this many animation frames pass, unless playback stops earlier.
    Watch(usize),
    /// Lets the worker finish its task.
    AwaitWorker,
    Reload,
    /// Reloads while one more press is under way.
    LateReload(AppMsg),
    /// Visits another site, and comes back.
    LeaveAndReturn,
    GoToEntry(usize),
    Bookmark,
    OpenBookmark(usize),
    /// Sets whether the user never pauses, so that the address bar stays behind.
    Hurry(bool),
    SwitchTab,
    /// Fills the storage, or frees it.
    FillStorage(bool),
    /// Starts the visit again, in a browser that refuses every other pair of writes.
    UseUnreliableStorage,
}

impl Press {
    pub fn send(msg: impl Into<AppMsg>) -> Self {
        Self::Send(msg.into())
    }

    pub const fn message(&self) -> Option<&AppMsg> {
        if let Self::Send(msg) | Self::LateReload(msg) = self { Some(msg) } else { None }
    }

    pub fn description(&self) -> String {
        let text = match self {
            Self::Send(AppMsg::Page(PageMsg::Effect(effect))) => format!("{effect:?}"),
            Self::Send(AppMsg::Page(msg)) => format!("{msg:?}"),
            Self::Send(msg) => format!("{msg:?}"),
            _ => format!("{self:?}"),
        };
        text.chars().take(DESCRIPTION_CHARS_MAX).collect()
    }
}

/// What an entry of the browser's history has to open.
#[derive(Clone, Debug)]
pub enum Entry {
    /// The latest state of the user's run with this id.
    OwnRun(String),
    Election(Shown),
    /// A received run, which several entries can share, or a blank one.
    Unedited,
    /// Any other screen.
    Other,
}

pub struct Tab {
    pub browser_tab: BrowserTab,
    pub entries: Vec<Entry>,
    /// The user's runs that this tab has shown since it was loaded and that the storage lacks, as they were left.
    pub unsaved_work: Vec<Work>,
}

impl Tab {
    fn new(browser_tab: BrowserTab) -> Self {
        Self { entries: vec![Entry::Other; browser_tab.entry_count()], browser_tab, unsaved_work: Vec::new() }
    }
}

pub struct Visitor {
    pub tab: Tab,
    other_tab: Option<Tab>,
    /// The addresses, and what the tab showed there.
    pub bookmarks: Vec<(String, Option<Shown>)>,
    /// The latest state of each of the user's saved runs.
    pub own_runs: BTreeMap<String, Shown>,
    /// What the tab showed when it last reloaded during a press.
    pub shown_at_unload: Option<Shown>,
    tab_switch_count: usize,
    /// Whether the storage has worked so far, and only one tab has used it.
    pub is_undisturbed: bool,
    pub is_new: bool,
    /// Whether the user has pasted or imported a log.
    pub has_seen_log: bool,
}

impl Visitor {
    pub fn new() -> Self {
        Self::with(Storage::default())
    }

    fn with(storage: Storage) -> Self {
        Self {
            is_undisturbed: storage.failures == 0,
            tab: Tab::new(BrowserTab::with(storage, "?view=simple")),
            other_tab: None,
            bookmarks: Vec::new(),
            own_runs: BTreeMap::new(),
            shown_at_unload: None,
            tab_switch_count: 0,
            is_new: true,
            has_seen_log: false,
        }
    }

    pub const fn browser_tab(&self) -> &BrowserTab {
        &self.tab.browser_tab
    }

    pub fn page(&self) -> &Page {
        self.browser_tab().page()
    }

    pub fn observe(&self) -> Observation {
        Observation::of(self.browser_tab(), self.tab_switch_count)
    }

    pub fn perform(&mut self, press: &Press) {
        self.is_new = false;
        let tab = &mut self.tab.browser_tab;
        match press.clone() {
            Press::Send(msg) => tab.send(msg),
            Press::Watch(frames) => {
                for _ in 0..frames {
                    if tab.page().is_moving() {
                        tab.send(PageMsg::Tick(250.0));
                    }
                }
            }
            Press::AwaitWorker => {
                let task = serde_json::from_str(&tab.storage.worker_task.take()).unwrap();
                let mut report = |report| tab.send(PageMsg::WorkerReport(serde_json::to_string(&report).unwrap(), 0.0));
                run_task(&task, &mut report).unwrap();
            }
            Press::Reload => tab.reload(),
            Press::LateReload(msg) => tab.reload_during(|tab| {
                tab.send(msg);
                self.shown_at_unload = Shown::after_reload(tab.page());
            }),
            Press::LeaveAndReturn => tab.leave_and_return(),
            Press::GoToEntry(index) => tab.go_to_entry(index),
            Press::Bookmark => {
                tab.send(AppMsg::Blurred);
                self.bookmarks.push((tab.address().to_owned(), Shown::in_address(tab.page())));
            }
            Press::OpenBookmark(index) => tab.enter(&self.bookmarks[index].0),
            Press::Hurry(is_hurried) => tab.is_hurried = is_hurried,
            Press::SwitchTab => {
                tab.send(PageMsg::TabHidden(true));
                let next_tab = self.other_tab.take().unwrap_or_else(|| Tab::new(tab.beside("?view=simple")));
                self.other_tab = Some(std::mem::replace(&mut self.tab, next_tab));
                self.tab.browser_tab.send(PageMsg::TabHidden(false));
                (self.is_undisturbed, self.tab_switch_count) = (false, self.tab_switch_count + 1);
            }
            Press::FillStorage(is_full) => {
                tab.storage.set_filled(is_full);
                self.is_undisturbed = false;
            }
            Press::UseUnreliableStorage => *self = Self::with(Storage { failures: 0b1100_0011, ..Storage::default() }),
        }
    }

    /// Notes the state after a press.
    pub fn remember(&mut self, observation: &Observation) {
        self.has_seen_log |= self.page().imported_logs.is_some() || !self.page().log_input.pasted_lines.is_empty();
        let Tab { browser_tab, entries, unsaved_work } = &mut self.tab;
        entries.resize(browser_tab.entry_count(), Entry::Other);
        entries[browser_tab.index] = match (&observation.shown, &observation.saved_id) {
            (Some(shown), _) if shown.is_election => Entry::Election(shown.clone()),
            (Some(_), Some(id)) => Entry::OwnRun(id.clone()),
            (Some(_), None) => Entry::Unedited,
            (None, _) => Entry::Other,
        };
        if let Some((id, session)) = observation.saved_id.clone().zip(browser_tab.page().runs.session()) {
            self.own_runs.insert(id, Shown::of_session(session, /* is_election */ false));
        }
        *unsaved_work = browser_tab.page().runs.unsaved().map(Work::of).filter(Work::has_edits).collect();
    }
}
