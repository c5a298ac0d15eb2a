//! The root component. It owns the model, receives every action, and requests frames while something moves.

pub mod imported_log;
pub mod input;
mod model;
pub mod regions;
pub mod screens;

use super::header::Popup;
use super::listeners::listen;
use super::message::RootMsg;
use super::settings;
use super::sidebar::{has_drawer, sidebar};
use super::sizes::Sizes;
use crate::app::common::model::environment::{Outside, Slot};
use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::address;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::view::wording::{PRODUCT, language};
use crate::app::panels::protocol_view::model::panels::Contents;
use crate::app::panels::protocol_view::model::url::ignored_parameters;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::panels::share::ui::downloads::take;
use crate::app::panels::why;
use crate::app::places::check_logs::ui::{report, start};
use crate::app::places::help::ui::legend::marks;
use crate::app::places::lessons::model::record::Record;
use crate::app::places::lessons::ui::list::{self, All, Lessons};
use crate::app::places::what_if;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::documents::has_shown_document;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place, Screen};
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::cluster::ui::svg::Press;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::cluster::view::badges::{Badges, badges};
use crate::app::stage::cluster::view::cargo::cargoes;
use crate::app::stage::narration::ui::notice::notice;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::playback::model::player::{Pace, TimeMsg};
use crate::app::stage::playback::model::speed::word_count;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::goal;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::timeline;
use crate::app::stage::timeline::view::Reigns;
use crate::app::stage::toolbar::ui::bar::toolbar;
use crate::app::{Draws, Page};
use crate::lesson;
use crate::raft::ReplicaSet;
use crate::scenario::plain;
use crate::text::{Failure, Notice};
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_utils::document;
use model::Model;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// While a large cluster plays, or in fast forward, the panels are refreshed at most once in this many milliseconds for each node.
const PANEL_MS_PER_NODE: f64 = 20.0;

thread_local! {
    /// The page's model, while no [`Root`] is mounted.
    static BEGUN: Cell<Option<Page>> = const { Cell::new(None) };
    /// Keeps asking before an unsaved draft is lost, while no [`Root`] is mounted.
    static LEAVE_GUARD: Cell<Option<EventListener>> = const { Cell::new(None) };
}

/// Creates the model. A first visit starts with a lesson; `www/early.js` makes the same decision before the first paint.
pub fn begin() {
    let fragment = browser::fragment();
    let is_first = [Slot::Run, Slot::Lessons].into_iter().all(|slot| Browser.read(slot).is_none())
        && fragment.is_empty()
        && !has_shown_document(&Browser)
        && browser::query("lesson").is_none()
        && !browser::is_embedded();
    let lesson = lesson::unit::first(language().first_lesson()).filter(|_| is_first);
    BEGUN.set(Some(with_parameters(match lesson {
        Some(unit) => Page::with_unit(unit, &mut Browser),
        None => Page::new(&fragment, &mut Browser),
    })));
}

/// How the user came to the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Load,
    Link,
    History,
    Header(Place),
}

#[derive(PartialEq, Properties)]
pub struct RootProps {
    pub arrival: Arrival,
    /// Leaves for the practice page.
    pub on_go: Callback<Place>,
}

/// Takes the model, and says whether it has just opened the URL's run.
fn take_page(arrival: Arrival) -> (Page, bool) {
    let Some(mut page) = BEGUN.take() else {
        begin();
        return (take_page(Arrival::Load).0, true);
    };
    if arrival != Arrival::Load {
        // The practice page may have changed the settings.
        page.choices = Choices { is_projector: settings::is_presenting(), ..Choices::kept(&Browser) };
        page.refresh_text();
    }
    if arrival == Arrival::Link {
        let (href, fragment) = (address::current(), browser::fragment());
        page.handle(PageMsg::Navigate(NavigationMsg::Show(None)), 0, &mut Browser);
        if !fragment.is_empty() {
            page.handle(PageMsg::Runs(RunsMsg::Address(fragment)), 0, &mut Browser);
        }
        // Leaving a lesson has removed parameters that now belong to the link.
        address::replace(&href);
        page.look.is_close = page.choices.is_close;
        page.restore_view(!browser::fragment().is_empty(), browser::query);
    }
    (page, matches!(arrival, Arrival::Load | Arrival::Link))
}

/// Applies the URL parameters that select the view.
fn with_parameters(mut page: Page) -> Page {
    page.restore_view(!browser::fragment().is_empty(), browser::query);
    page.choices.is_projector = browser::query("projector").is_some();
    let ignored = ignored_parameters(browser::query);
    if !ignored.is_empty() {
        page.notice.get_or_insert(Notice::Failed(Failure::IgnoredParameters(ignored.join(", "))));
    }
    page
}

pub struct Root {
    page: Model,
    main: Viewport,
    /// The cluster view of the run that is being compared.
    beside: Viewport,
    narration: Rc<Narration>,
    timeline: Rc<Reigns>,
    /// The callbacks are created once, because a new callback makes a component render again.
    on_press: Callback<Press>,
    on_action: Callback<RootMsg>,
    on_page: Callback<PageMsg>,
    on_time: Callback<TimeMsg>,
    badges: Rc<[Badges]>,
    arrangement: Arrangement,
    contents: Contents,
    /// When the panels were computed, and whether the run has advanced since.
    panels_ms: f64,
    has_stale_panels: bool,
    /// The position that is on screen.
    position: u64,
    sizes: Sizes,
    /// The nodes whose names are under the pointer.
    pointed: ReplicaSet,
    is_printing: bool,
    frame: Option<AnimationFrame>,
    /// The timestamp of the previous frame.
    frame_ms: Option<f64>,
    /// Whether the last action was an animation frame.
    is_tick: bool,
    /// The selector of the element to focus after the next render.
    wants_focus: Option<&'static str>,
    /// The subject of the pop-up menu that has just closed.
    left: Option<Chosen>,
    /// The panel that was just closed with the keyboard.
    closed: Option<Panel>,
    /// Whether the lesson named in the URL is still loading.
    awaits_lesson: bool,
    /// The screen to show once the run or the lesson below it is open.
    awaited_screen: Option<Screen>,
    /// Whether the current history entry is a screen that was opened directly over the run.
    covers_run: bool,
    /// The URL at the last render.
    href: String,
    popup: Option<Popup>,
    /// Empty until the list of lessons is opened.
    lessons: All,
    /// The experiment in the URL, until its base run has opened.
    experiment: Option<String>,
    /// The goal in the URL, until its run has opened.
    goal: Option<String>,
    /// Present while a draft could not be stored.
    leave_guard: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

impl Component for Root {
    type Message = RootMsg;
    type Properties = RootProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (page, is_new) = take_page(ctx.props().arrival);
        let mut root = Self {
            page: Model::new(page),
            main: Viewport::default(),
            beside: Viewport::default(),
            narration: Rc::default(),
            on_press: ctx.link().callback(RootMsg::Press),
            timeline: Rc::default(),
            on_action: ctx.link().callback(|action| action),
            on_page: ctx.link().callback(RootMsg::Page),
            on_time: ctx.link().callback(|msg| RootMsg::Page(PageMsg::Time(msg))),
            badges: Rc::default(),
            arrangement: Arrangement::Simple(None),
            contents: Contents::default(),
            panels_ms: 0.0,
            has_stale_panels: false,
            position: 0,
            sizes: Sizes::measure(),
            pointed: ReplicaSet::default(),
            is_printing: false,
            frame: None,
            frame_ms: None,
            is_tick: false,
            wants_focus: None,
            left: None,
            closed: None,
            awaits_lesson: false,
            awaited_screen: None,
            covers_run: false,
            href: address::current(),
            popup: None,
            lessons: Rc::default(),
            experiment: None,
            goal: browser::query(goal::PARAMETER).filter(|_| !browser::fragment().is_empty()),
            leave_guard: LEAVE_GUARD.take(),
            _listeners: listen(&ctx.link().callback(|msg: RootMsg| msg)),
        };
        root.arrive(ctx, is_new);
        root.refresh();
        root
    }

    fn changed(&mut self, _: &Context<Self>, _: &RootProps) -> bool {
        false
    }

    fn destroy(&mut self, _: &Context<Self>) {
        BEGUN.set(self.page.leave());
        LEAVE_GUARD.set(self.leave_guard.take());
    }

    fn update(&mut self, ctx: &Context<Self>, msg: RootMsg) -> bool {
        self.is_tick = matches!(msg, RootMsg::Frame(_));
        if let RootMsg::Frame(now_ms) = msg {
            return self.next_frame(ctx, now_ms);
        }
        let (panel, panel_id, departure) = (self.page.look.panel, self.page.look.panel_id(), self.departure());
        let cause = msg.cause();
        let view = (self.page.view_parameters(), self.page.protocol.selected(), self.step_parameter());
        let explained = self.page.why_parameter();
        let is_new_step = matches!(
            msg,
            RootMsg::Page(PageMsg::Author(crate::app::panels::walkthrough::model::editor::AuthorMsg::Add))
        );
        // Whoever goes by keyboard is led on when what has the focus goes away. After a click `Space` plays, wherever that was.
        let chosen = self.page.look.chosen.filter(|_| browser::has(".menu button:focus-visible"));
        let draws = match msg {
            RootMsg::Page(msg) => {
                match &msg {
                    PageMsg::School(_) | PageMsg::BeginLesson(..) => self.awaits_lesson = false,
                    PageMsg::ShowSearchTarget(_) => self.wants_focus = Some(".search-target"),
                    // On a narrow screen, the chosen change is shown below all the cards.
                    PageMsg::WhatIf(WhatIfMsg::Choose(choice)) if choice.name != self.page.what_if.choice.name => {
                        self.wants_focus = Some("#change");
                    }
                    PageMsg::WhatIf(WhatIfMsg::FindOut) => self.wants_focus = Some("#change"),
                    // A reload must not replace the user's version with that of the link.
                    PageMsg::WhatIf(WhatIfMsg::Edit(_)) => {
                        drop(address::take_parameter(what_if::model::state::PARAMETER));
                    }
                    PageMsg::LessonsLoaded(all) => self.lessons = all.clone(),
                    _ => {}
                }
                self.dispatch(msg)
            }
            RootMsg::Key(key) => self.press(key),
            RootMsg::Press(press) => self.press_on_stage(press),
            RootMsg::Frame(_) => Draws::Nothing,
            RootMsg::Printing(is_printing) => {
                self.is_printing = is_printing;
                Draws::All
            }
            RootMsg::Resized => self.redraw(),
            RootMsg::ClosePanel => self.close_panel(),
            RootMsg::FollowNotice => self.follow_notice(),
            RootMsg::Highlight(nodes) => {
                self.pointed = nodes;
                Draws::All
            }
            RootMsg::Export(what, from, to) => {
                let taken = self.page.session().map(|session| take(session, what, &from, &to));
                match taken {
                    Some(Ok(Some((from, to)))) => self.dispatch(PageMsg::Record(from, to)),
                    Some(Err(error)) => self.dispatch(PageMsg::Tell(Notice::Failed(error))),
                    Some(Ok(None)) | None => self.dispatch(PageMsg::Exported),
                }
            }
            RootMsg::Header(msg) => self.press_header(ctx, msg),
            RootMsg::HistoryMoved => self.follow_history(ctx),
            RootMsg::Restore(screen) => self.restore(screen),
            RootMsg::WentBack => self.went_back(),
            RootMsg::FragmentChanged => self.open_fragment(),
            RootMsg::Panic => panic!("a deliberate panic"),
        };
        if crate::app::places::practice::ui::app::is_requested() {
            // The URL now belongs to the practice page, which is about to replace this one.
            return false;
        }
        let step = self.step_parameter();
        if view != (self.page.view_parameters(), self.page.protocol.selected(), step.clone())
            || explained.is_some_and(|it| Some(it) != self.page.why_parameter())
        {
            let mut parameters = self.page.view_parameters();
            parameters.extend(step.as_deref().map(|step| ("step", step)));
            address::set_view(&parameters);
        }
        self.record(&departure, cause);
        if self.page.look.panel == Panel::Lessons && panel != Panel::Lessons && self.lessons.is_empty() {
            Self::load_lessons(ctx);
        }
        if (self.page.look.panel, self.page.look.panel_id()) != (panel, panel_id)
            && self.page.look.panel != Panel::Narration
            && self.page.look.found_term.is_none()
        {
            self.wants_focus = Some(".words [tabindex='-1'], .screen h1");
        }
        if is_new_step {
            self.wants_focus = Some(".step-form textarea");
        }
        self.left = chosen.filter(|_| self.page.look.chosen.is_none()).or(self.left);
        draws == Draws::All
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let progress = |percent| report::progress(percent, &self.on_page.reform(PageMsg::Trace));
        html! { <>{ self.page.import_percent.map(progress).unwrap_or_default() }{ self.content(ctx) }</> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if !self.is_tick {
            self.href = address::current();
        }
        if let Some(selector) = self.wants_focus.take() {
            browser::focus_first(selector);
        }
        if let Some(left) = self.left.take() {
            self.focus_back(left);
        }
        if let Some(panel) = self.closed.take() {
            Self::focus_opener(panel);
        }
        let is_open =
            self.page.session().is_some() && self.page.runs.progress().is_none() && !self.page.runs.is_replaying();
        if let Some(screen) = self.awaited_screen.take_if(|_| !self.awaits_lesson && !self.page.runs.is_replaying()) {
            ctx.link().send_message(RootMsg::Restore(screen));
        }
        if let Some(name) = self.goal.take_if(|_| is_open) {
            ctx.link().send_message(RootMsg::Page(PageMsg::Goal(name)));
        }
        if let Some(design) = self.experiment.take_if(|_| is_open) {
            ctx.link().send_message(RootMsg::Page(PageMsg::WhatIf(WhatIfMsg::Link(design))));
        }
        self.animate(ctx, browser::now_ms());
        // To read sizes now makes the browser lay the page out once more. While only time goes on, the next frame reads them for
        // nothing.
        if !(self.is_tick && self.frame.is_some()) && self.measure() {
            ctx.link().send_message(RootMsg::Resized);
        }
    }
}

impl Root {
    /// The number of the current step of a walkthrough, unless it is the first.
    fn step_parameter(&self) -> Option<String> {
        let (index, _) = self.page.walkthrough().and(self.page.school.course())?.place();
        (index > 0).then(|| (index + 1).to_string())
    }

    fn load_lessons(ctx: &Context<Self>) {
        let link = ctx.link().clone();
        spawn_local(async move {
            let missing = PageMsg::School(SchoolMsg::Missing);
            link.send_message(RootMsg::Page(list::load().await.map_or(missing, PageMsg::LessonsLoaded)));
        });
    }

    /// The screen that covers the run, if there is one.
    fn covering_screen(&self) -> Option<Html> {
        let (page, on, send) = (&*self.page, &self.on_action, &self.on_page);
        let (class, content) = match page.screen()? {
            Screen::LogReport | Screen::LogReplay => return page.traced.as_deref().map(|traced| self.traced(traced)),
            Screen::StateEditor => return None,
            Screen::Help => ("reading marks", marks(page.look.found_term)),
            Screen::ImportLogs => ("reading log-start", start::screen(send)),
            Screen::WhatIf => {
                let context = PanelContext { page, session: page.session()?, narration: &self.narration, on, send };
                ("what-if", what_if::ui::screen::screen(&context))
            }
            Screen::Lessons => {
                let record = Record::load(&Browser);
                let unfinished = page.school.open_course().filter(|course| !course.is_over());
                let open = unfinished.map(|course| (course.title().to_owned(), course.place()));
                let list = html! {
                    <Lessons all={self.lessons.clone()} {record} earlier={Rc::from(page.runs.saved(&Browser))} {open} on={on.clone()} />
                };
                ("reading marks lessons", list)
            }
        };
        Some(html! {
            <main key={language().code()} class={classes!("screen", class)}>
                { self.header() }
                <div class="screen-body" key={class}>{ content }{ for page.notice.as_ref().map(|it| notice(it, on)) }</div>
            </main>
        })
    }

    fn content(&self, ctx: &Context<Self>) -> Html {
        if self.awaits_lesson {
            return html! { <main key={language().code()} class="page">{ self.header() }</main> };
        }
        if let Some(screen) = self.covering_screen() {
            return screen;
        }
        let is_asked =
            self.page.question().is_some() || self.page.school.course().is_some() && !self.page.school.has_task();
        let class = classes!(
            "page",
            self.page.look.chosen.is_some().then_some("acting"),
            self.layout_classes(),
            has_drawer(&self.page).then_some("reading"),
            (self.page.look.panel == Panel::Situation).then_some("setting-up"),
            self.page.school.has_task().then_some("doing"),
            is_asked.then_some("learning"),
            (self.page.beside.is_some() && self.page.explanation().is_none()).then_some("two"),
            self.page.explanation().map(|_| "explaining"),
        );
        // A press beside everything closes an open menu.
        let on_aside = self.page.look.chosen.map(|_| {
            ctx.link().batch_callback(|event: MouseEvent| {
                let pressed = event.target_dyn_into::<web_sys::Element>()?;
                let is_beside = pressed.closest(".stage, .menu, .call, button, a, input").ok()?.is_none();
                is_beside.then_some(RootMsg::Press(Press::Background))
            })
        });
        html! {
            // Components cache their text, so a new language remounts them.
            <main key={language().code()} {class} data-rows={self.rows().to_string()} onclick={on_aside}>
                { self.header() }
                { sidebar(&self.page, &self.narration, &self.on_action, &self.on_page) }
                { toolbar(&self.page, &self.on_page) }
                { self.stage(ctx) }
                { why::ui::picture(&self.page, self.sizes.diagram, self.sizes.rem, &self.on_page) }
                if self.page.session().is_some() && !self.page.look.panel.is_new() {
                    { self.footer() }
                    { self.panels() }
                }
                if let Some(session) = self.page.session().filter(|_| self.is_printing) {
                    { self.sheet(session) }
                }
            </main>
        }
    }

    /// Gives the model a message.
    fn dispatch(&mut self, msg: PageMsg) -> Draws {
        let words = word_count(&self.narration.headline.plain(&[])) + word_count(&self.narration.full.plain(&[]));
        let log_view = |page: &Page| page.traced.as_ref().map(|traced| traced.shows_report);
        let before = log_view(&self.page);
        let draws = self.page.send(msg, words);
        if log_view(&self.page) != before {
            self.wants_focus = Some(".headline[tabindex]");
        }
        if draws == Draws::All {
            self.refresh();
        }
        draws
    }

    fn redraw(&mut self) -> Draws {
        self.refresh();
        Draws::All
    }

    /// Brings the panels up to date, unless a large cluster is playing and they are recent. Returns true if it did.
    fn refresh_panels(&mut self) -> bool {
        let nodes = self.page.session().map_or(0, |session| session.sim().replicas());
        let is_busy = nodes > 9 || self.page.time.pace() == Pace::Fast;
        let is_recent = || is_busy && browser::now_ms() - self.panels_ms < PANEL_MS_PER_NODE * f64::from(nodes);
        if !self.has_stale_panels || self.is_tick && self.page.is_moving() && is_recent() {
            return false;
        }
        self.arrangement = self.page.arrangement(self.sizes.screen_rem());
        self.contents = self.page.contents(self.arrangement, self.sizes.widths());
        (self.panels_ms, self.has_stale_panels) = (browser::now_ms(), false);
        true
    }

    /// Recomputes the data that the components show.
    fn refresh(&mut self) {
        settings::apply(self.page.choices);
        self.leave_guard = self.page.has_unsaved_draft().then(browser::ask_before_leaving);
        self.has_stale_panels = true;
        self.refresh_panels();
        let Some(scene) = &self.page.scene else { return };
        let is_animated = !self.is_tick && !self.is_still();
        let delivered = if is_animated { self.page.delivered_since(self.position) } else { Vec::new() };
        self.position = self.page.session().map_or(0, |session| session.begun());
        let at_us = self.page.playhead_us().unwrap_or(0);
        let run = self.page.session().filter(|_| self.page.time.pace() != Pace::Fast || !self.page.is_moving());
        self.main.motion.load(run.map(cargoes).unwrap_or_default());
        let keeps_tally = self.page.references().is_some_and(|references| references.has_votes);
        let session = self.page.session().filter(|_| !self.page.look.panel.is_new());
        self.badges = session.map(|session| badges(session, keeps_tally)).unwrap_or_default().into();
        let badged =
            (0..).zip(self.badges.iter()).filter(|(_, badges)| badges.clock.is_some() || badges.work.is_some());
        self.main.badged = badged.map(|(id, _)| crate::raft::ReplicaId(id)).collect();
        self.main.motion.load_work(self.badges.iter().map(|badges| badges.work_us).collect());
        self.main.show(scene, at_us, &delivered);
        if let Some(beside) = &self.page.beside {
            self.beside.show(beside.scene(), at_us, &[]);
        }
        let narration = self.page.narration().unwrap_or_default();
        if *self.narration != narration {
            // The names under the pointer are others now.
            self.pointed = ReplicaSet::default();
            self.narration = Rc::new(narration);
        }
        self.timeline = self.page.timeline().unwrap_or_default();
        let Some(session) = self.page.session() else { return };
        let lesson = self.page.school.course().map(|course| course.title().to_owned());
        let title = lesson.unwrap_or_else(|| plain(&session.base().title, 80));
        document().set_title(&if title.is_empty() { PRODUCT.to_owned() } else { format!("{title} · {PRODUCT}") });
    }

    fn is_still(&self) -> bool {
        self.page.choices.is_still.or(browser::matches("(prefers-reduced-motion: reduce)"))
    }

    /// Reads the sizes of what is drawn by size. True if one has changed.
    fn measure(&mut self) -> bool {
        let has_changed = std::mem::replace(&mut self.sizes, Sizes::measure()) != self.sizes;
        let has_main = self.main.measure();
        let has_beside = self.page.beside.is_some() && self.beside.measure();
        has_changed || has_main || has_beside
    }

    fn next_frame(&mut self, ctx: &Context<Self>, now_ms: f64) -> bool {
        self.frame = None;
        // The first frame after a rest has no time behind it.
        let elapsed_ms = self.frame_ms.map_or(0.0, |last_ms| now_ms - last_ms);
        self.frame_ms = Some(now_ms);
        let has_other_size = self.measure();
        let mut draws = if self.page.is_moving() { self.dispatch(PageMsg::Tick(elapsed_ms)) } else { Draws::Motion };
        if has_other_size {
            draws = self.redraw();
        }
        if self.refresh_panels() {
            draws = Draws::All;
        }
        if draws != Draws::All {
            self.animate(ctx, now_ms);
        }
        draws == Draws::All
    }

    /// Moves the arrows, timers and clock, and requests another frame if they are still moving.
    fn animate(&mut self, ctx: &Context<Self>, now_ms: f64) {
        let mut goes_on = self.page.is_moving();
        let is_still = self.is_still();
        if let (Some(at_us), Some(scene), Some(floor)) = (self.page.playhead_us(), &self.page.scene, &self.main.floor) {
            let shown_us = self.main.motion.glide(at_us, now_ms, !is_still && !goes_on);
            goes_on |= self.main.motion.draw(scene, floor, shown_us, now_ms, is_still) || shown_us != at_us;
            let now = self.page.traced.as_ref().map_or_else(|| language().time(at_us), |traced| traced.now());
            self.main
                .motion
                .draw_time(&now, timeline::ui::at(&self.timeline, self.sizes.timeline, self.sizes.rem, shown_us));
        }
        if let (Some(beside), Some(floor)) = (&self.page.beside, &self.beside.floor) {
            goes_on |= self.beside.motion.draw(beside.scene(), floor, beside.session().playhead_us(), now_ms, is_still);
        }
        if !goes_on {
            self.frame_ms = None;
            if self.page.is_recording() {
                self.dispatch(PageMsg::StopRecording);
                Bridge::FilmEnd.send("");
            }
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame = Some(request_animation_frame(move |now_ms| link.send_message(RootMsg::Frame(now_ms))));
        }
    }
}
