//! The root component. It owns the model, passes it every event, and does what the model asks of the browser.

pub mod focus;
mod frames;
mod imported_log;
mod input;
mod paint;
mod practice;
mod regions;
mod screens;
mod throttle;

use super::callbacks::Callbacks;
use super::header::Popup;
use super::history;
use super::listeners::listen;
use super::message::RootMsg;
use super::sizes::Sizes;
use super::slide::SlideView;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::intersections::Intersections;
use crate::app::common::ui::retry::offer_retry;
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::panels::share::ui::downloads;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::ui::report;
use crate::app::places::lessons::ui::list;
use crate::app::shell::model::app::address::HistoryWork;
use crate::app::shell::model::app::{App, AppMsg, LessonDownload, LoadConditions, PracticePage};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::picture::PanelContent;
use crate::app::shell::model::rehearsal::Rehearsal;
use crate::app::stage::callout::view::placement::Bubble;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::playback::model::speed::word_count;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::steps::view::list::ListedStep;
use crate::lesson::Lesson;
use crate::raft::ReplicaSet;
use crate::sim::FlightName;
use crate::text::Notice;
use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use gloo_timers::callback::Timeout;
use gloo_utils::document;
use paint::after_paint;
use std::rc::Rc;
use throttle::Throttled;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long an assignment's results are graded before the browser gets a turn.
const GRADING_SLICE_MS: f64 = 30.0;
/// The same for a hidden tab, which may get only one timer per second.
const HIDDEN_GRADING_SLICE_MS: f64 = 1_000.0;
/// How long nothing must have happened before each piece of the rehearsal.
const IDLE_MS: u32 = 20;
/// The selector of the heading of any screen.
const HEADING: &str = "h1, [role=heading]";

thread_local! {
    /// The model, between the startup task that creates it and the one that renders it.
    static STARTUP_APP: std::cell::Cell<Option<App>> = const { std::cell::Cell::new(None) };
}

/// Creates the model.
pub fn create_app(linked_lesson: Option<Lesson>) {
    let conditions = LoadConditions {
        is_framed: history::is_framed(),
        is_reload: history::is_reload(),
        prefers_reduced_motion: browser::prefers_reduced_motion(),
    };
    STARTUP_APP.set(Some(App::new(history::current_entry(), conditions, linked_lesson, Box::new(Browser))));
}

/// Where the focus goes after the next render.
#[derive(Default)]
struct PendingFocus {
    /// The selector of the element to focus.
    selector: Option<&'static str>,
    /// What was selected in the inspector that has just closed. The focus returns to it.
    closed_selection: Option<Selected>,
    /// The panel that the user has just closed. The focus returns to the button that opens it.
    closed_panel: Option<Overlay>,
}

/// The running timers. Dropping one cancels it.
#[derive(Default)]
struct Timers {
    /// Starts the next slice of grading an assignment's results.
    grading: Option<Timeout>,
    /// Updates the address once the user has paused.
    address: Option<Timeout>,
    /// Starts the next slice of the replays for *Why?*.
    cause_test: Option<Timeout>,
    /// Starts the next piece of the rehearsal.
    rehearsal: Option<Timeout>,
}

/// The model, and the state that only rendering needs: cached content, measured sizes, the focus and timers.
pub struct Root {
    app: App,
    callbacks: Callbacks,
    main_viewport: Viewport,
    /// The cluster view of the run that is being compared.
    compared_viewport: Viewport,
    slide: Option<SlideView>,
    panels: Throttled<PanelContent>,
    steps: Throttled<Option<Rc<[ListedStep]>>>,
    /// Where a node's speech bubble is drawn in the main cluster view.
    bubble: Option<Bubble>,
    /// Whether the next render leaves out the text and the panels, because a large cluster is playing.
    is_cluster_only: bool,
    /// The number of the run's steps that had begun at the last refresh.
    refreshed_position: u64,
    sizes: Sizes,
    /// When a frame last read the sizes.
    sizes_measured_ms: f64,
    clock_drawn_ms: f64,
    /// The nodes whose names are under the pointer.
    pointed_nodes: ReplicaSet,
    /// The message whose arrow or row is under the pointer.
    pointed_message: Option<FlightName>,
    is_printing: bool,
    requested_frame: Option<AnimationFrame>,
    /// The timestamp of the previous frame.
    last_frame_ms: Option<f64>,
    /// Whether the last event was an animation frame.
    is_in_frame: bool,
    focus: PendingFocus,
    popup: Option<Popup>,
    is_loading_lessons: bool,
    timers: Timers,
    /// `None` once it is over, and in an embed, because a host page may have many of those.
    rehearsal: Option<Rehearsal>,
    /// Set from the press on *Share* or *Why?* until the panel has been painted. Its larger parts are left out meanwhile.
    opening_panel: Option<Intersections>,
    /// Asks for confirmation before the tab closes, while there is work that could not be stored.
    leave_guard: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

impl Component for Root {
    type Message = RootMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let callbacks = Callbacks::new(ctx.link().callback(|msg: RootMsg| msg));
        let mut root = Self {
            app: STARTUP_APP.take().expect("boot.js calls `begin` first"),
            _listeners: listen(&callbacks.root),
            callbacks,
            main_viewport: Viewport::default(),
            compared_viewport: Viewport::default(),
            slide: None,
            panels: Throttled::default(),
            steps: Throttled::default(),
            bubble: None,
            is_cluster_only: false,
            refreshed_position: 0,
            sizes: Sizes::measure(),
            sizes_measured_ms: 0.0,
            clock_drawn_ms: 0.0,
            pointed_nodes: ReplicaSet::default(),
            pointed_message: None,
            is_printing: false,
            requested_frame: None,
            last_frame_ms: None,
            is_in_frame: false,
            focus: PendingFocus {
                selector: (!history::is_framed() && !browser::is_embedded()).then_some(HEADING),
                ..PendingFocus::default()
            },
            popup: None,
            is_loading_lessons: false,
            timers: Timers::default(),
            rehearsal: (!browser::is_embedded()).then(Rehearsal::default),
            opening_panel: None,
            leave_guard: None,
        };
        root.start_browser_work();
        root.refresh();
        root
    }

    fn update(&mut self, ctx: &Context<Self>, msg: RootMsg) -> bool {
        self.is_in_frame = matches!(msg, RootMsg::Frame(_));
        self.is_cluster_only &= self.is_in_frame;
        let redraw = match msg {
            RootMsg::Frame(now_ms) => return self.next_frame(ctx, now_ms),
            RootMsg::App(msg) => self.send(msg),
            RootMsg::Key(key) => self.handle_key(key),
            RootMsg::Activate(element) => {
                browser::dispatch_click(&element);
                Redraw::Nothing
            }
            RootMsg::Cluster(cluster_input) => self.handle_cluster_input(cluster_input),
            RootMsg::Sentence(SentenceMsg::Define(glossary_term)) => {
                self.send(Effect::View(ViewMsg::Explain(glossary_term)))
            }
            RootMsg::Sentence(SentenceMsg::Highlight(nodes)) => {
                self.pointed_nodes = nodes;
                Redraw::All
            }
            RootMsg::Header(msg) => self.handle_header(msg),
            RootMsg::FollowNotice => self.handle_notice_button(),
            RootMsg::Export(format, first_event, last_event) => {
                match self
                    .app
                    .page()
                    .session()
                    .map(|session| downloads::start_export(session, format, &first_event, &last_event))
                {
                    // A video has to be recorded while these events play. Other formats are already saved.
                    Some(Ok(Some((first_event, last_event)))) => {
                        self.send(PageMsg::StartRecording(first_event, last_event))
                    }
                    Some(Err(error)) => self.send(Effect::Notify(Notice::Failed(error))),
                    Some(Ok(None)) | None => self.send(PageMsg::Exported),
                }
            }
            RootMsg::Printing(is_printing) => {
                self.is_printing = is_printing;
                Redraw::All
            }
            RootMsg::Resized => self.redraw(),
            RootMsg::HistoryMoved => self.send(AppMsg::HistoryMoved(Box::new(history::current_entry()))),
            RootMsg::AddressDue => {
                self.update_history();
                Redraw::Nothing
            }
            RootMsg::Idle => {
                self.rehearsal.take_if(|rehearsal| !rehearsal.advance());
                self.schedule_rehearsal();
                Redraw::Nothing
            }
            RootMsg::PanelOpened => {
                self.opening_panel = None;
                self.redraw()
            }
            RootMsg::Panic => panic!("a deliberate panic"),
        };
        redraw == Redraw::All
    }

    fn view(&self, _: &Context<Self>) -> Html {
        if self.focus.selector.is_some() {
            browser::set_focus_pending(true);
        }
        let show_progress = |percent| report::progress_bar(percent, &self.callbacks.page.reform(PageMsg::CheckLogs));
        html! {
            <>
                { self.app.page().import_percent.map(show_progress).unwrap_or_default() }
                { self.content() }
                { self.slide() }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        // Moving the focus and measuring each force a layout. If everything else has been changed first, they share one.
        self.main_viewport.publish_node_size();
        self.compared_viewport.publish_node_size();
        self.animate(ctx, browser::now_ms());
        if let Some(selector) = self.focus.selector.take() {
            browser::focus_first(selector);
        }
        browser::set_focus_pending(false);
        if let Some(closed_selection) = self.focus.closed_selection.take() {
            self.focus_deselected(closed_selection);
        }
        if let Some(overlay) = self.focus.closed_panel.take() {
            Self::focus_opener(overlay);
        }
        // Reading sizes now would force a layout. During playback, a later frame reads them.
        if !(self.is_in_frame && self.requested_frame.is_some()) && self.measure() {
            ctx.link().send_message(RootMsg::Resized);
        }
    }
}

impl Root {
    /// Gives the model a message.
    fn dispatch(&mut self, msg: impl Into<AppMsg>) -> Redraw {
        let msg = msg.into();
        self.is_loading_lessons &= !matches!(msg, AppMsg::LessonsLoaded(_));
        // Playback leaves time to read the narration, so the model needs its length.
        let narration_word_count = word_count(&self.panels.content.narration.headline.plain(&[]))
            + word_count(&self.panels.content.narration.line().plain(&[]));
        if !self.is_in_frame {
            self.app.set_reduced_motion(self.prefers_reduced_motion());
        }
        // A lesson that is waiting for the download has a screen of its own for this failure.
        if matches!(msg, AppMsg::LessonsLoaded(None)) && !self.app.awaits_lesson() {
            let send = self.callbacks.app.clone();
            spawn_local(async move {
                if offer_retry("lessons").await {
                    send.emit(AppMsg::RetryLessons);
                }
            });
        }
        let overlay_before = self.app.page().view_state.overlay();
        let redraw = self.app.update(msg, narration_word_count);
        let overlay = self.app.page().view_state.overlay();
        // A panel that was open behind another screen returns whole.
        let has_opened = overlay != overlay_before && !matches!(overlay_before, Overlay::Screen(_));
        if has_opened && matches!(overlay, Overlay::Share | Overlay::Why) {
            self.opening_panel = after_paint(self.callbacks.root.reform(|()| RootMsg::PanelOpened));
        }
        self.start_browser_work();
        if redraw == Redraw::All {
            self.refresh();
        }
        redraw
    }

    fn update_history(&mut self) {
        let HistoryWork { changes, retry_ms } = self.app.take_history_work(browser::now_ms());
        changes.into_iter().for_each(history::perform);
        self.timers.address = retry_ms.map(|delay_ms| {
            let send = self.callbacks.root.clone();
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a short, positive delay")]
            Timeout::new(delay_ms.ceil() as u32, move || send.emit(RootMsg::AddressDue))
        });
    }

    /// The rehearsal waits while anything moves, which it would disturb, and on the screens that have no run.
    fn schedule_rehearsal(&mut self) {
        let page = self.app.page();
        let is_at_run = page.screen().is_none() && self.app.place_states().practice_page.is_none();
        self.timers.rehearsal = (self.rehearsal.is_some() && is_at_run && self.requested_frame.is_none()).then(|| {
            let send = self.callbacks.root.clone();
            Timeout::new(IDLE_MS, move || send.emit(RootMsg::Idle))
        });
    }

    /// Performs the browser work that the model is waiting for, such as history changes and downloads.
    fn start_browser_work(&mut self) {
        self.update_history();
        let place_states = self.app.place_states();
        if place_states.download == LessonDownload::Requested && !std::mem::replace(&mut self.is_loading_lessons, true)
        {
            let send = self.callbacks.app.clone();
            Bridge::WithdrawRetry.send("lessons");
            spawn_local(async move { send.emit(AppMsg::LessonsLoaded(list::load().await)) });
        }
        self.timers.cause_test = self.app.page().is_testing_causes().then(|| {
            let send = self.callbacks.page.clone();
            Timeout::new(0, move || send.emit(PageMsg::Why(WhyMsg::Continue)))
        });
        let can_grade = matches!(
            &place_states.practice_page,
            Some(PracticePage::Assignment(page)) if place_states.assignments.can_grade(page, &place_states.lessons)
        );
        self.timers.grading = can_grade.then(|| {
            let send = self.callbacks.app.clone();
            let slice_ms = if document().hidden() { HIDDEN_GRADING_SLICE_MS } else { GRADING_SLICE_MS };
            Timeout::new(0, move || send.emit(AppMsg::Assignment(AssignmentMsg::Collect(CollectMsg::Grade(slice_ms)))))
        });
    }
}
