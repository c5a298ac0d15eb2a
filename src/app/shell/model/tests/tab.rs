//! A browser tab with its history and storage.

use super::lessons::LESSONS;
pub use crate::app::common::model::test_storage::Storage;
use crate::app::shell::model::app::entry::Entry;
use crate::app::shell::model::app::history::HistoryChange;
use crate::app::shell::model::app::{App, AppMsg, LessonDownload, LoadConditions};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::places::Place;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::run::model::effect::Effect;
use crate::lesson::Lesson;
use crate::lesson::story::Story;
use crate::raft::ReplicaId;
use std::sync::LazyLock;

pub static STORY: LazyLock<Lesson> = LazyLock::new(|| {
    let read = |path| std::fs::read_to_string(path).unwrap();
    Story::read("invent-raft", &read("lessons/story.json"), &read("lessons/en-story.json")).unwrap().into()
});

pub static TOUR: LazyLock<Lesson> = LazyLock::new(|| {
    let read = |path| std::fs::read_to_string(path).unwrap();
    Story::read("tour", &read("lessons/tour.json"), &read("lessons/en-tour.json")).unwrap().into()
});

pub struct BrowserTab {
    pub app: App,
    pub storage: Storage,
    entries: Vec<HistoryEntry>,
    pub index: usize,
    /// Whether the user never pauses, so that the address stays behind.
    pub is_hurried: bool,
    /// Whether downloads fail.
    pub is_offline: bool,
    /// How often the page has been loaded again.
    pub load_count: usize,
    /// The real time, which advances only in pauses.
    now_ms: f64,
}

/// What a browser stores of an entry.
struct HistoryEntry {
    address: String,
    /// The tab's own route.
    url: String,
    state: Option<String>,
}

impl From<Entry> for HistoryEntry {
    fn from(entry: Entry) -> Self {
        Self { address: entry.address.to_url(""), url: entry.route.to_url(""), state: entry.state_json() }
    }
}

impl BrowserTab {
    /// A first visit.
    pub fn open(url: &str) -> Self {
        Self::with(Storage::default(), url)
    }

    /// A first visit that has left the first screen for the sandbox.
    pub fn sandbox() -> Self {
        let mut tab = Self::open("");
        tab.go(Place::Sandbox);
        tab
    }

    pub fn with(storage: Storage, url: &str) -> Self {
        Self::with_history_state(storage, url, None)
    }

    pub fn with_history_state(storage: Storage, url: &str, state: Option<&str>) -> Self {
        Self::new(storage, url, state, LoadConditions::default())
    }

    /// A first visit by a user who prefers reduced motion.
    pub fn with_reduced_motion(url: &str) -> Self {
        let conditions = LoadConditions { prefers_reduced_motion: true, ..LoadConditions::default() };
        Self::new(Storage::default(), url, None, conditions)
    }

    fn new(storage: Storage, url: &str, state: Option<&str>, conditions: LoadConditions) -> Self {
        let app = App::new(Entry::parse(url, state), conditions, None, Box::new(storage.clone()));
        let mut tab = Self {
            app,
            storage,
            entries: vec![HistoryEntry { address: url.into(), url: url.into(), state: state.map(Into::into) }],
            index: 0,
            is_hurried: false,
            is_offline: false,
            load_count: 0,
            now_ms: 0.0,
        };
        tab.serve();
        tab
    }

    /// Another tab of the same browser.
    pub fn beside(&self, url: &str) -> Self {
        Self::with(self.storage.for_new_tab(), url)
    }

    /// The content of the address bar.
    pub fn address(&self) -> &str {
        &self.entries[self.index].address
    }

    pub fn entry_count(&self) -> usize {
        self.entries.len()
    }

    fn entry(&self) -> Entry {
        Entry::parse(self.address(), self.entries[self.index].state.as_deref())
    }

    /// The tab's own route in the current history entry.
    pub fn url(&self) -> &str {
        &self.entries[self.index].url
    }

    pub fn page(&self) -> &Page {
        self.app.page()
    }

    /// The link to the moment on the stage.
    pub fn moment(&self) -> String {
        self.page().session().unwrap().run().to_link()
    }

    /// What *Copy link* gives.
    pub fn shared(&self) -> String {
        self.app.shared_route().unwrap_or_else(|| self.page().sharing().unwrap().route).to_url("")
    }

    pub fn send(&mut self, msg: impl Into<AppMsg>) {
        self.app.update(msg.into(), 0);
        self.serve();
    }

    fn serve(&mut self) {
        let work = self.app.take_history_work(self.now_ms);
        for change in work.changes {
            match change {
                HistoryChange::Push(entry) => {
                    self.index += 1;
                    self.entries.splice(self.index.., [entry.into()]);
                }
                HistoryChange::Replace(entry) => self.entries[self.index] = entry.into(),
                HistoryChange::Back => self.back(),
            }
        }
        if let Some(delay_ms) = work.retry_ms.filter(|_| !self.is_hurried) {
            self.now_ms += delay_ms;
            self.serve();
        }
        if self.app.place_states().download == LessonDownload::Requested {
            let lessons = (!self.is_offline).then(|| LESSONS.iter().chain([&*STORY, &*TOUR]).cloned().collect());
            self.send(AppMsg::LessonsLoaded(lessons));
        }
    }

    pub fn go(&mut self, place: Place) {
        self.send(AppMsg::Go(place));
    }

    pub fn follow(&mut self, url: &str) {
        self.send(AppMsg::FollowLink(url.into()));
    }

    pub fn go_to_entry(&mut self, index: usize) {
        self.index = index;
        self.send(AppMsg::HistoryMoved(Box::new(self.entry())));
    }

    pub fn back(&mut self) {
        self.go_to_entry(self.index - 1);
    }

    /// Enters a URL in the address bar. The browser loads the page again unless only the fragment differs.
    pub fn enter(&mut self, url: &str) {
        self.send(AppMsg::Blurred);
        let is_same_page = url.split_once('#').map(|(query, _)| query) == self.address().split('#').next();
        if !is_same_page {
            self.send(PageMsg::Unload);
        }
        self.index += usize::from(url != self.address());
        self.entries.splice(self.index.., [Entry::parse(url, None).into()]);
        if is_same_page { self.go_to_entry(self.index) } else { self.load(LoadConditions::default()) }
    }

    pub fn reload(&mut self) {
        self.reload_during(|_| {});
    }

    /// Reloads while the user is still acting. If that changes the entry, Chromium loads the earlier URL without a state.
    pub fn reload_during(&mut self, act: impl FnOnce(&mut Self)) {
        let requested = self.entry();
        act(self);
        self.send(PageMsg::Unload);
        if self.entry() != requested {
            self.entries[self.index] = Entry::from(requested.address).into();
        }
        self.load(LoadConditions { is_reload: true, ..LoadConditions::default() });
    }

    /// Visits another site, and comes back.
    pub fn leave_and_return(&mut self) {
        self.send(PageMsg::Unload);
        self.load(LoadConditions::default());
    }

    fn load(&mut self, load_conditions: LoadConditions) {
        self.load_count += 1;
        self.storage.refused.take();
        self.app = App::new(self.entry(), load_conditions, None, Box::new(self.storage.clone()));
        self.serve();
    }

    /// Crashes a node, counted from 1.
    pub fn crash(&mut self, node: u8) {
        self.send(Effect::Act(ClusterAction::Crash(ReplicaId(node - 1))));
    }

    /// Sends a message, and plays until the run stops.
    pub fn play(&mut self, msg: impl Into<AppMsg>) {
        self.send(msg);
        for _ in 0..2_000 {
            if !self.page().is_moving() {
                return;
            }
            self.send(PageMsg::Tick(250.0));
        }
        panic!("the run is still playing");
    }
}

/// The link to a run with this seed, after its first election.
pub fn run_link(seed: u64) -> String {
    let mut session = crate::session::Session::from_run(crate::scenario::Run::newcomer().at_start(seed)).unwrap();
    session.seek(40);
    session.run().to_link()
}

/// Seeded choices.
pub struct Random(crate::practice::RandomStream);

impl Random {
    pub fn new(seed: u64) -> Self {
        Self(crate::practice::RandomStream::new(seed, 0))
    }

    pub fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.0.below(u32::try_from(all.len()).unwrap()) as usize].clone()
    }

    /// Up to five pieces, most of which have a meaning in a URL.
    pub fn text(&mut self) -> String {
        (0..self.pick(&[1, 2, 5]))
            .map(|_| self.pick(&["a", "7", " ", "&", "=", "#", "?", "+", "%", "%23", "选", "\""]))
            .collect()
    }
}

pub const PLACES: [Place; 6] =
    [Place::Lessons, Place::Sandbox, Place::Practice, Place::WhatIf, Place::Logs, Place::Help];

/// The link of a scenario in `scenarios/`.
pub fn prepared_link(name: &str) -> String {
    std::fs::read_to_string(format!("scenarios/{name}.link")).unwrap()
}
