//! The root component. It owns the model, passes it every event, and does what the model asks of the browser.

pub mod focus;
mod frames;
mod imported_log;
mod input;
mod practice;
mod regions;
mod screens;

use super::callbacks::Callbacks;
use super::header::Popup;
use super::history;
use super::listeners::listen;
use super::message::RootMsg;
use super::sizes::Sizes;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::panels::protocol_view::model::panels::Contents;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::panels::share::ui::downloads;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::lessons::ui::list;
use crate::app::shell::model::app::address::HistoryWork;
use crate::app::shell::model::app::{App, AppMsg, Download, PracticePage, Surroundings};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::callout::view::placement::Bubble;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::playback::model::speed::word_count;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::look::{Overlay, ViewMsg};
use crate::app::stage::steps::view::list::ListedStep;
use crate::app::stage::timeline::view::content::Timeline;
use crate::lesson::unit::Unit;
use crate::raft::ReplicaSet;
use crate::sim::FlightName;
use crate::text::Notice;
use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use gloo_timers::callback::Timeout;
use gloo_utils::document;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long an assignment's results are graded before the browser gets a turn.
const GRADING_MS: f64 = 30.0;
/// The same for a hidden tab, which may get only one timer per second.
const HIDDEN_GRADING_MS: f64 = 1_000.0;

thread_local! {
    /// The model, between the startup task that creates it and the one that renders it.
    static STARTUP_APP: std::cell::Cell<Option<App>> = const { std::cell::Cell::new(None) };
}

/// Creates the model.
pub fn begin(linked_lesson: Option<Unit>) {
    let surroundings = Surroundings {
        is_framed: history::is_framed(),
        is_reload: history::is_reload(),
        prefers_reduced_motion: browser::matches("(prefers-reduced-motion: reduce)"),
    };
    STARTUP_APP.set(Some(App::new(history::current_entry(), surroundings, linked_lesson, Box::new(Browser))));
}

/// The model, and the state that only rendering needs: cached content, measured sizes, the focus and timers.
pub struct Root {
    app: App,
    on: Callbacks,
    main: Viewport,
    /// The cluster view of the run that is being compared.
    beside: Viewport,
    narration: Rc<Narration>,
    timeline: Timeline,
    steps: Option<Rc<[ListedStep]>>,
    /// When the steps were listed, and whether the run has advanced since.
    steps_ms: f64,
    has_stale_steps: bool,
    /// The place of the callout in the main cluster view.
    bubble: Option<Bubble>,
    arrangement: Arrangement,
    contents: Contents,
    /// When the panels were computed, and whether the run has advanced since.
    panels_ms: f64,
    has_stale_panels: bool,
    /// Whether the next render leaves out the text and the panels, because a large cluster is playing.
    is_cluster_only: bool,
    /// The position that is on screen.
    position: u64,
    sizes: Sizes,
    /// When a frame last read the sizes.
    measured_ms: f64,
    /// The nodes whose names are under the pointer.
    pointed: ReplicaSet,
    /// The message whose arrow or row is under the pointer.
    pointed_message: Option<FlightName>,
    is_printing: bool,
    frame: Option<AnimationFrame>,
    /// The timestamp of the previous frame.
    frame_ms: Option<f64>,
    /// Whether the last event was an animation frame.
    is_tick: bool,
    /// The selector of the element to focus after the next render.
    wants_focus: Option<&'static str>,
    /// The subject of the inspector that has just closed.
    left: Option<Selected>,
    /// The panel that the user has just closed.
    closed: Option<Overlay>,
    /// Whether an arrow had the focus, and may be gone after the next render.
    was_on_arrow: bool,
    popup: Option<Popup>,
    is_loading_lessons: bool,
    /// Starts the next slice of grading an assignment's results.
    grading: Option<Timeout>,
    /// Updates the address once the user has paused.
    address_retry: Option<Timeout>,
    /// Starts the next slice of the replays for *Why?*.
    testing_causes: Option<Timeout>,
    /// Asks for confirmation before the tab closes, while there is work that could not be stored.
    leave_guard: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

impl Component for Root {
    type Message = RootMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let on = Callbacks::new(ctx.link().callback(|msg: RootMsg| msg));
        let mut root = Self {
            app: STARTUP_APP.take().expect("boot.js calls `begin` first"),
            _listeners: listen(&on.root),
            on,
            main: Viewport::default(),
            beside: Viewport::default(),
            narration: Rc::default(),
            timeline: Timeline::default(),
            steps: None,
            steps_ms: 0.0,
            has_stale_steps: false,
            bubble: None,
            arrangement: Arrangement::Simple(None),
            contents: Contents::default(),
            panels_ms: 0.0,
            has_stale_panels: false,
            is_cluster_only: false,
            position: 0,
            sizes: Sizes::measure(),
            measured_ms: 0.0,
            pointed: ReplicaSet::default(),
            pointed_message: None,
            is_printing: false,
            frame: None,
            frame_ms: None,
            is_tick: false,
            wants_focus: None,
            left: None,
            closed: None,
            was_on_arrow: false,
            popup: None,
            is_loading_lessons: false,
            grading: None,
            address_retry: None,
            testing_causes: None,
            leave_guard: None,
        };
        root.serve_model();
        root.refresh();
        root
    }

    fn update(&mut self, ctx: &Context<Self>, msg: RootMsg) -> bool {
        self.is_tick = matches!(msg, RootMsg::Frame(_));
        self.is_cluster_only &= self.is_tick;
        let draws = match msg {
            RootMsg::Frame(now_ms) => return self.next_frame(ctx, now_ms),
            RootMsg::App(msg) => self.send(msg),
            RootMsg::Key(key) => self.press(key),
            RootMsg::Activate(element) => {
                browser::dispatch_click(&element);
                Redraw::Nothing
            }
            RootMsg::Press(press) => self.handle_cluster_click(press),
            RootMsg::Sentence(SentenceMsg::Define(term)) => self.send(Effect::Look(ViewMsg::Explain(term))),
            RootMsg::Sentence(SentenceMsg::Highlight(nodes)) => {
                self.pointed = nodes;
                Redraw::All
            }
            RootMsg::Header(msg) => self.press_header(msg),
            RootMsg::FollowNotice => self.follow_notice(),
            RootMsg::Export(what, from, to) => {
                match self.app.page().session().map(|session| downloads::start_export(session, what, &from, &to)) {
                    Some(Ok(Some((from, to)))) => self.send(PageMsg::Record(from, to)),
                    Some(Err(error)) => self.send(Effect::Notify(Notice::Failed(error))),
                    Some(Ok(None)) | None => self.send(PageMsg::Exported),
                }
            }
            RootMsg::Printing(is_printing) => {
                self.is_printing = is_printing;
                Redraw::All
            }
            RootMsg::Resized => self.redraw(),
            RootMsg::HistoryMoved => self.send(AppMsg::Moved(Box::new(history::current_entry()))),
            RootMsg::AddressDue => {
                self.serve_history();
                Redraw::Nothing
            }
            RootMsg::Panic => panic!("a deliberate panic"),
        };
        draws == Redraw::All
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let progress = |percent| {
            crate::app::places::check_logs::ui::report::progress(percent, &self.on.page.reform(PageMsg::CheckLogs))
        };
        html! { <>{ self.app.page().import_percent.map(progress).unwrap_or_default() }{ self.content() }</> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if let Some(selector) = self.wants_focus.take() {
            browser::focus_first(selector);
        }
        if let Some(left) = self.left.take() {
            self.focus_back(left);
        }
        if std::mem::take(&mut self.was_on_arrow) {
            Self::focus_next_arrow();
        }
        if let Some(panel) = self.closed.take() {
            Self::focus_opener(panel);
        }
        self.animate(ctx, browser::now_ms());
        // Reading sizes now would force a layout. During playback, a later frame reads them.
        if !(self.is_tick && self.frame.is_some()) && self.measure() {
            ctx.link().send_message(RootMsg::Resized);
        }
    }
}

impl Root {
    /// Gives the model a message.
    fn dispatch(&mut self, msg: impl Into<AppMsg>) -> Redraw {
        let msg = msg.into();
        self.is_loading_lessons &= !matches!(msg, AppMsg::LessonsLoaded(_));
        let words = word_count(&self.narration.headline.plain(&[])) + word_count(&self.narration.full.plain(&[]));
        if !self.is_tick {
            self.app.set_reduced_motion(self.prefers_reduced_motion());
        }
        let draws = self.app.update(msg, words);
        self.serve_model();
        if draws == Redraw::All {
            self.refresh();
        }
        draws
    }

    fn serve_history(&mut self) {
        let HistoryWork { changes, retry_ms } = self.app.take_history_work(browser::now_ms());
        changes.into_iter().for_each(history::perform);
        self.address_retry = retry_ms.map(|delay_ms| {
            let send = self.on.root.clone();
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a short, positive delay")]
            Timeout::new(delay_ms.ceil() as u32, move || send.emit(RootMsg::AddressDue))
        });
    }

    /// Performs the browser work that the model is waiting for, such as history changes and downloads.
    fn serve_model(&mut self) {
        self.serve_history();
        let places = self.app.places();
        if places.download == Download::Wanted && !std::mem::replace(&mut self.is_loading_lessons, true) {
            let send = self.on.app.clone();
            spawn_local(async move { send.emit(AppMsg::LessonsLoaded(list::load().await)) });
        }
        self.testing_causes = self.app.page().is_testing_causes().then(|| {
            let send = self.on.page.clone();
            Timeout::new(0, move || send.emit(PageMsg::Why(WhyMsg::Continue)))
        });
        let can_grade = matches!(&places.practice_page, Some(PracticePage::Assignment(page)) if places.assignments.can_grade(page, &places.units));
        self.grading = can_grade.then(|| {
            let (send, slice_ms) =
                (self.on.app.clone(), if document().hidden() { HIDDEN_GRADING_MS } else { GRADING_MS });
            Timeout::new(0, move || send.emit(AppMsg::Assignment(AssignmentMsg::Collect(CollectMsg::Grade(slice_ms)))))
        });
    }
}
