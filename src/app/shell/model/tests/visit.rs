//! [`Visit`], which drives a [`Page`] as the user would.

use crate::app::common::model::route::{Route, Subject};
use crate::app::common::model::test_storage::{Origin, Storage};
use crate::app::panels::protocol_view::model::contents::{Contents, Widths};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::lessons::lesson_named;
use crate::app::shell::model::worker::work::run_task;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::app::stage::saved_runs::model::store::SavedRun;
use crate::lesson::{Course, LessonStart};
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::session::{BranchView, Session};

/// A page with its storage in memory. Visits with the same [`Origin`] are tabs of one browser.
pub struct Visit {
    pub page: Page,
    pub browser: Storage,
}

/// Every branch of a run.
pub type Branches = Vec<(BranchView, Run)>;

pub fn begin_run(run: Run) -> Effect {
    Effect::Begin(Box::new(run))
}

impl Page {
    /// Opens the run in a URL fragment, or else the last saved run, or else a new one.
    pub fn new(fragment: &str, browser: &mut Storage) -> Self {
        let mut route = Route::default();
        route.set_fragment(fragment);
        let mut page = Self::empty(route, browser);
        page.start(browser);
        page
    }
}

impl Visit {
    /// A first visit.
    pub fn new(fragment: &str) -> Self {
        Self::open(Storage::default(), fragment)
    }

    /// A new tab in a browser with this storage.
    pub fn with(origin: &Origin) -> Self {
        Self::at(origin, "")
    }

    pub fn at(origin: &Origin, fragment: &str) -> Self {
        Self::open(Storage { local: origin.clone(), ..Storage::default() }, fragment)
    }

    pub fn open(mut browser: Storage, fragment: &str) -> Self {
        Self { page: Page::new(fragment, &mut browser), browser }
    }

    pub fn reload(&mut self) {
        self.send(PageMsg::Unload);
        let route = self.page.runs.route.clone();
        self.page = Page::empty(route.clone(), &self.browser);
        self.page.start(&mut self.browser);
        if let Subject::Lesson(link) = route.subject {
            self.start_lesson(&link.name, link.start().unwrap());
        }
        self.settle();
    }

    /// Loads the page in the same tab, from a URL that names nothing.
    pub fn return_without_link(&mut self) {
        self.page = Page::new("", &mut self.browser);
    }

    /// Goes past the sentences that a lesson is telling, to its question or its result.
    pub fn finish_reading(&mut self) {
        self.settle();
        if self.page.lesson_player.unfinished_passage().is_some() {
            self.send(Effect::SkipBeats);
        }
    }

    /// Changes the fragment of the URL.
    pub fn navigate(&mut self, fragment: &str) {
        self.page.runs.route.set_fragment(fragment);
        self.send(Effect::Runs(RunsMsg::Address(fragment.into())));
    }

    pub fn send(&mut self, msg: impl Into<PageMsg>) -> Redraw {
        self.page.handle(msg.into(), 0, &mut self.browser)
    }

    /// Does the worker's task, and delivers its reports.
    pub fn run_worker(&mut self) {
        let task = serde_json::from_str(&self.browser.worker_task.borrow()).unwrap();
        run_task(&task, &mut |report| {
            self.send(PageMsg::WorkerReport(serde_json::to_string(&report).unwrap(), 0.0));
        })
        .unwrap();
    }

    /// The content of every pane of the protocol view.
    pub fn all_panels(&self) -> Contents {
        self.page.source().panel_contents(&|_| true, Widths { diagram_rem: 40.0, ..Widths::default() })
    }

    /// Lets time pass until nothing moves.
    pub fn settle(&mut self) {
        for _ in 0..10_000 {
            if !self.page.is_moving() {
                return;
            }
            self.send(PageMsg::Tick(100.0));
        }
        panic!("the page is still moving");
    }

    pub fn start_run(&mut self, title: &str) {
        let mut run = Run::newcomer();
        run.title = title.into();
        self.send(begin_run(run));
    }

    pub fn start_lesson(&mut self, name: &str, start: LessonStart) {
        self.send(PageMsg::BeginLesson(Box::new(lesson_named(name).clone()), start));
    }

    pub fn paste(&mut self, text: &str) {
        self.send(Effect::Runs(RunsMsg::OpenText(text.into())));
    }

    pub fn open_saved(&mut self, id: &str) {
        self.send(Effect::Runs(RunsMsg::OpenSaved(id.into())));
    }

    pub fn step(&mut self, count: u64) {
        let session = self.page.runs.session_mut().unwrap();
        session.seek(session.position() + count);
    }

    /// Crashes a running node, or restarts a crashed one.
    pub fn toggle(&mut self, node: u8) {
        let id = ReplicaId(node);
        self.send(Effect::Act(if self.session().sim().replica(id).is_some() {
            ClusterAction::Crash(id)
        } else {
            ClusterAction::Restart { node: id, is_wiped: false }
        }));
    }

    pub fn session(&self) -> &Session {
        self.page.session().expect("a run")
    }

    pub fn course(&self) -> &Course {
        self.page.lesson_player.course().expect("a lesson")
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
        self.saved().into_iter().filter_map(|run| Some(run.run?.title)).collect()
    }
}
