//! A browser tab for tests. Tabs share the storage of their origin.

use raftwerk::lesson::{self, Course, LessonStart};
use raftwerk::page::acts::ClusterAction;
use raftwerk::page::outside::{PageEnvironment, Slot};
use raftwerk::page::runs::RunsMsg;
use raftwerk::page::school::LessonMsg;
use raftwerk::page::store::{self, SavedRun};
use raftwerk::page::{Msg, Page};
use raftwerk::raft::ReplicaId;
use raftwerk::scenario::Run;
use raftwerk::session::{BranchView, Session};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub type Origin = Rc<RefCell<BTreeMap<String, String>>>;

#[derive(Default)]
pub struct Browser {
    pub origin: Origin,
    /// One bit for each coming write, repeating; a set bit makes it fail.
    pub failures: u8,
    pub fragment: String,
    pub lesson: Option<(String, LessonStart)>,
    pub tab_items: BTreeMap<String, String>,
    /// The longest value that the tab's own storage accepts.
    pub tab_item_max: Option<usize>,
    pub date_ms: Option<f64>,
    /// The user's answer to a confirmation, and how many there have been.
    pub consents: bool,
    pub confirmations: usize,
}

fn key(slot: Slot) -> String {
    format!("{slot:?}.1").to_lowercase()
}

impl PageEnvironment for Browser {
    fn read(&self, slot: Slot) -> Option<String> {
        self.item(&key(slot))
    }

    fn write(&mut self, slot: Slot, text: &str) -> bool {
        self.set_item(&key(slot), Some(text))
    }

    fn items(&self) -> Vec<(String, String)> {
        self.origin.borrow().clone().into_iter().collect()
    }

    fn set_item(&mut self, key: &str, value: Option<&str>) -> bool {
        self.failures = self.failures.rotate_left(1);
        match value {
            _ if self.failures & 1 == 1 => return false,
            Some(value) => self.origin.borrow_mut().insert(key.into(), value.into()),
            None => self.origin.borrow_mut().remove(key),
        };
        true
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        self.tab_items.get(key).cloned()
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        if self.tab_item_max.is_none_or(|max| value.len() <= max) {
            self.tab_items.insert(key.into(), value.into());
        }
    }

    fn date_ms(&self) -> Option<f64> {
        self.date_ms
    }

    fn fragment(&self) -> String {
        self.fragment.clone()
    }

    fn confirm(&mut self, _: &str) -> bool {
        self.confirmations += 1;
        self.consents
    }

    fn has_parameter(&self, name: &str) -> bool {
        ["lesson", "chapter"].contains(&name) && self.lesson.is_some()
    }

    fn set_lesson_address(&mut self, lesson: Option<(&str, LessonStart)>) {
        self.lesson = lesson.map(|(name, start)| (name.into(), start));
    }

    fn clear_address(&mut self) {
        (self.fragment, self.lesson) = (String::new(), None);
    }

    fn hunt(&mut self, _: &str) {}

    fn hand_over(&mut self, _: &str) {}
}

pub struct Tab {
    pub page: Page,
    pub browser: Browser,
}

/// Every branch of a run.
pub type Branches = Vec<(BranchView, Run)>;

/// The message that starts a run, which must not use an extension.
pub fn begin_run(run: Run) -> Msg {
    Msg::Runs(RunsMsg::Begin(Box::new(run.try_into().unwrap())))
}

impl Tab {
    pub fn new(origin: &Origin) -> Self {
        Self::at(origin, "")
    }

    pub fn at(origin: &Origin, fragment: &str) -> Self {
        let mut browser = Browser { origin: origin.clone(), fragment: fragment.into(), ..Browser::default() };
        Self { page: Page::new(fragment, &mut browser), browser }
    }

    pub fn reload(&mut self) {
        self.send(Msg::Leave);
        self.page = Page::new(&self.browser.fragment.clone(), &mut self.browser);
        if let Some((name, start)) = self.browser.lesson.clone() {
            self.start_lesson(&name, start);
        }
        self.settle();
    }

    /// Changes the fragment of the URL.
    pub fn navigate(&mut self, fragment: &str) {
        self.browser.fragment = fragment.into();
        self.send(Msg::Runs(RunsMsg::Address(fragment.into())));
    }

    pub fn send(&mut self, msg: Msg) {
        self.page.update(msg, 0, &mut self.browser);
    }

    /// Lets time pass until nothing moves.
    pub fn settle(&mut self) {
        for _ in 0..10_000 {
            if !self.page.is_moving() {
                return;
            }
            self.send(Msg::Tick(100.0));
        }
        panic!("the page is still moving");
    }

    pub fn start_run(&mut self, title: &str) {
        let mut run = Run::newcomer();
        run.title = title.into();
        self.send(begin_run(run));
    }

    pub fn start_lesson(&mut self, name: &str, start: LessonStart) {
        let all =
            lesson::all(include_str!("../../../lessons/all.json"), include_str!("../../../lessons/en.json")).unwrap();
        let files = all.into_iter().find(|(lesson, _)| lesson.name == name).unwrap();
        self.send(Msg::School(LessonMsg::Begin(Box::new(files), start)));
    }

    pub fn paste(&mut self, text: &str) {
        self.send(Msg::Runs(RunsMsg::Given(text.into())));
    }

    pub fn open_saved(&mut self, id: &str) {
        self.send(Msg::Runs(RunsMsg::OpenSaved(id.into())));
    }

    pub fn step(&mut self, count: u64) {
        let session = self.page.runs.session_mut().unwrap();
        session.seek(session.position() + count);
    }

    /// Crashes a running node, or restarts a crashed one.
    pub fn toggle(&mut self, node: u8) {
        let id = ReplicaId(node);
        self.send(Msg::Act(if self.session().sim().replica(id).is_some() {
            ClusterAction::Crash(id)
        } else {
            ClusterAction::Start { node: id, is_wiped: false }
        }));
    }

    pub fn session(&self) -> &Session {
        self.page.session().expect("a run")
    }

    pub fn course(&self) -> &Course {
        self.page.school.course().expect("a lesson")
    }

    pub fn branches(&self) -> Branches {
        let session = self.session();
        let record = |id| session.beside(id).as_ref().unwrap_or(session).run();
        session.branches().into_iter().map(|view| (view.clone(), record(view.id))).collect()
    }

    pub fn saved(&self) -> Vec<SavedRun> {
        store::list(&self.browser)
    }

    pub fn titles(&self) -> Vec<String> {
        self.saved().into_iter().filter_map(|run| Some(Run::from(run.record?).title)).collect()
    }
}
