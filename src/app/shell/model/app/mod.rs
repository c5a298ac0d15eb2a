//! The whole page without a browser: the simulator, *Practice*, and the route that says which of them shows what.
//!
//! The model changes only through [`App::update`]; the demo on the welcome screen is not part of it. The model has no
//! clock, storage or URL: time arrives as a message, storage is behind [`PageEnvironment`], and changes of the history
//! are returned as data. Native tests therefore drive whole visits, with Back and reloads (`tests/tab.rs`).
//!
//! A [`Route`] is what a URL says: which run or lesson is open, which screen covers it, and how it is viewed. A
//! [`Place`] is a tab of the header, such as *Lessons*.
//!
//! - `location.rs` derives the route and the link of *Share* from the state, and `arrival.rs` navigates to a route.
//! - `history.rs` decides whether to push a history entry, replace one or go back.
//! - `address.rs` adds to the URL what another browser needs to show the same page, such as the run itself.
//! - `unwritten.rs` and `recognition.rs` find the user's own run again from such a URL.
//! - `www/bridge/links.js` recognises a pasted link of any kind.

pub mod address;
mod arrival;
pub mod entry;
pub mod history;
mod landing;
mod location;
mod recognition;
mod run_fragment;
mod title;
mod unwritten;
mod update;

use self::run_fragment::RunFragmentCheck;
use super::message::PageMsg;
use super::page::Page;
use super::places::Place;
use super::shortcuts::{Key, Shortcut};
use crate::app::common::model::environment::{LoadedLessons, PageEnvironment};
use crate::app::common::model::route::{Route, Subject};
use crate::app::common::model::storage_gate::StorageGate;
use crate::app::places::assignments::model::pages::AssignmentPage;
use crate::app::places::assignments::model::state::{AssignmentMsg, Assignments};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::practice::model::Request;
use crate::app::places::practice::model::state::{Practice, PracticeMsg};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::Lesson;
use entry::{Entry, OwnRun};
use history::{BrowserHistory, RouteCause};

#[derive(Clone, Debug)]
pub enum AppMsg {
    Page(PageMsg),
    Key(Key),
    /// The user selected a place in the header.
    Go(Place),
    /// The user selected a link with this URL.
    FollowLink(String),
    /// The user pasted or dropped a link with this query and fragment.
    LinkPasted(String),
    /// The browser has moved to this entry.
    HistoryMoved(Box<Entry>),
    /// The focus or the pointer has left the page, perhaps for the address bar.
    Blurred,
    Lessons(ListMsg),
    /// The lessons in the current language; `None` if the download failed.
    LessonsLoaded(Option<LoadedLessons>),
    /// Repeats the download of the lessons, which has failed.
    RetryLessons,
    /// Plays a walkthrough's own steps, although its lessons could not be downloaded.
    SkipLessons,
    Practice(PracticeMsg),
    Assignment(AssignmentMsg),
    /// The language has changed to the one with this code.
    Language(&'static str),
}

impl AppMsg {
    /// Whether the user asks to close the open panel or screen.
    pub const fn is_closing(&self) -> bool {
        matches!(
            self,
            Self::Key(Key::Shortcut(Shortcut::Escape)) | Self::Page(PageMsg::Effect(Effect::Show(Overlay::None)))
        )
    }
}

impl<T: Into<PageMsg>> From<T> for AppMsg {
    fn from(msg: T) -> Self {
        Self::Page(msg.into())
    }
}

/// The content of the place *Practice*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PracticePage {
    Problems(Request),
    Assignment(AssignmentPage),
    /// The subject of an invalid link, and what is wrong with it.
    Invalid(Subject, String),
}

/// The download of the lessons in the current language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonDownload {
    NotRequested,
    Requested,
    Failed,
    Complete,
}

/// The facts about the browser that the model needs before it opens a link.
#[derive(Clone, Copy, Debug, Default)]
pub struct LoadConditions {
    /// Whether the page is in a frame of another page.
    pub is_framed: bool,
    pub prefers_reduced_motion: bool,
    pub is_reload: bool,
}

/// The model of the whole page. Components can read it, but can change it only with a message.
pub struct App {
    page: Page,
    place_states: PlaceStates,
    environment: StorageGate,
    history: BrowserHistory,
    /// The route whose lesson or run is still loading, and how the user came to it.
    pending_route: Option<(Route, RouteCause)>,
    /// Whether the simulator has opened a run. A visit to *Practice* alone never touches the user's runs.
    has_started_simulator: bool,
    /// Whether the screen may have changed since the address was derived from it.
    is_address_outdated: bool,
    /// Whether the next address is written without waiting for a pause.
    is_address_urgent: bool,
    /// Whether the run in the first address is the user's own, which the storage has rejected.
    is_restoring_unsaved_run: bool,
    /// The lesson that the first URL names, which is downloaded together with the wasm file. It is `None` once opened.
    linked_lesson: Option<Lesson>,
    /// A key press that leads to another lesson, and is repeated once the lessons have loaded.
    pending_key: Option<Key>,
    run_fragment_check: RunFragmentCheck,
}

/// The state of the places that need no run.
pub struct PlaceStates {
    /// All lessons; empty until they are downloaded.
    pub lessons: LoadedLessons,
    pub download: LessonDownload,
    /// The text in the search field of *Lessons*.
    pub search_text: String,
    /// Whether *Lessons* is to open at the lessons on KRaft, once they are downloaded.
    pub awaits_kraft_lessons: bool,
    pub practice: Practice,
    pub assignments: Assignments,
    /// `None` while the user is elsewhere.
    pub practice_page: Option<PracticePage>,
}

impl App {
    /// Opens the history entry with which the page has loaded.
    pub fn new(
        entry: Entry,
        conditions: LoadConditions,
        linked_lesson: Option<Lesson>,
        mut environment: Box<dyn PageEnvironment>,
    ) -> Self {
        // The address bar is written with a delay, so the tab's storage may have a newer form of this entry.
        let latest_entry = if conditions.is_reload && !conditions.is_framed {
            unwritten::catch_up_after_reload(&entry, &*environment)
        } else {
            unwritten::catch_up(&entry, &*environment)
        };
        unwritten::leave_current_entry(&mut *environment);
        let route = Self::first_route(&latest_entry, &mut *environment);
        // The simulator sees only this route, and *Practice* is not part of the simulator.
        let simulator_route =
            if route.subject.is_practice() { route.to_subject(Subject::Sandbox) } else { route.clone() };
        let place_states = PlaceStates {
            awaits_kraft_lessons: false,
            lessons: LoadedLessons::default(),
            download: LessonDownload::NotRequested,
            search_text: String::new(),
            practice: Practice::default(),
            assignments: Assignments::default(),
            practice_page: None,
        };
        let mut history = BrowserHistory::new(entry, conditions.is_framed);
        history.propose(latest_entry.clone());
        let mut app = Self {
            page: Page::empty(simulator_route, &*environment),
            place_states,
            environment: StorageGate::new(environment),
            history,
            pending_route: None,
            has_started_simulator: false,
            is_address_outdated: true,
            is_address_urgent: true,
            is_restoring_unsaved_run: latest_entry.own_run == Some(OwnRun::Unsaved),
            linked_lesson,
            pending_key: None,
            run_fragment_check: RunFragmentCheck::default(),
        };
        // The user's stored preference for reduced motion overrides the system's setting.
        app.set_reduced_motion(app.page.preferences.reduces_motion.or(conditions.prefers_reduced_motion));
        app.load(app.landing_route(route));
        app.remember_lesson_to_resume();
        app
    }

    pub const fn page(&self) -> &Page {
        &self.page
    }

    pub const fn place_states(&self) -> &PlaceStates {
        &self.place_states
    }

    /// Turns animations off or on. The root component calls this, because only it knows the system's preference.
    pub const fn set_reduced_motion(&mut self, is_reduced: bool) {
        self.page.view_state.has_reduced_motion = is_reduced;
    }

    /// Whether closing the tab would lose work, because the storage rejected it.
    pub fn has_unsaved_work(&self) -> bool {
        // An embed must not keep the reader from leaving the page around it.
        let has_unsaved_run = self.history.has_address_bar() && self.page.runs.has_unsaved_work();
        has_unsaved_run
            || self.page.has_unsaved_draft()
            || self.environment.has_unsaved_work()
            || self.place_states.assignments.has_unsaved_work()
    }

    fn send_to_page(&mut self, msg: impl Into<PageMsg>) {
        // The 0 is the number of words in the narration, which only paces playback.
        self.page.handle(msg.into(), 0, &mut self.environment);
    }
}
