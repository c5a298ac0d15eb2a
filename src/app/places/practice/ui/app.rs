//! The practice page. The URL determines what it shows.

use super::action::{Action, AnswerMsg, link};
use super::exercise::exercise;
use super::feedback::scores;
use super::worksheet::Worksheet;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::preferences::Choices;
use crate::app::common::ui::address;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::view::wording::PRODUCT;
use crate::app::places::assignments::model::route::Route;
use crate::app::places::assignments::ui::{links, screen};
use crate::app::places::practice::model::{Attempt, Progress, Request, name};
use crate::app::shell::model::places::Place;
use crate::app::shell::ui::header::{Header, HeaderMsg, Popup, Shared, focus_target};
use crate::app::shell::ui::settings;
use crate::label;
use crate::practice::{Kind, Problem};
use gloo_events::EventListener;
use gloo_utils::{document, window};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The initial number of problems on a worksheet.
const WORKSHEET_PROBLEMS: u64 = 6;

/// The per-tab item that holds the query of the last practice page.
pub const TAB_QUERY: &str = "practice.1";

thread_local! {
    /// The problem that was on screen when the user left for another place.
    static LEFT_ATTEMPT: Cell<Option<Attempt>> = const { Cell::new(None) };
    /// The answers that could not be saved by then.
    static LEFT_PROGRESS: Cell<Option<Progress>> = const { Cell::new(None) };
}

/// Whether the URL asks for practice or an assignment. A run in the fragment takes precedence.
pub fn is_requested() -> bool {
    ["practice", "assignment"].into_iter().any(|name| browser::query(name).is_some())
        && matches!(crate::scenario::Run::from_link(&browser::fragment()), Ok(None))
}

enum Content {
    Exercise(Attempt),
    Worksheet(Request, Rc<[Problem]>),
    Assignment(Route),
}

fn load(progress: &Progress) -> Result<Content, String> {
    if let Some(route) = Route::parse(browser::query) {
        return route.map(Content::Assignment);
    }
    let mut request = Request::parse(browser::query)?;
    request.seed.get_or_insert_with(|| progress.next_seed(request.kind, browser::fresh_seed(), &Browser));
    address::set_practice(request);
    let mut problems = request.problems()?;
    Ok(match request.worksheet {
        Some(_) => Content::Worksheet(request, problems.into()),
        None => {
            let is_same = |it: &Attempt| (it.problem.kind, Some(it.problem.seed)) == (request.kind, request.seed);
            Content::Exercise(LEFT_ATTEMPT.take().filter(is_same).unwrap_or_else(|| Attempt::new(problems.remove(0))))
        }
    })
}

fn problem(attempt: &Attempt, progress: &Progress, on: &Callback<Action>) -> Html {
    let Problem { kind, seed, .. } = *attempt.problem;
    let worksheet = Request { worksheet: Some(WORKSHEET_PROBLEMS), ..Request::of(kind) };
    let footer = html! {
        <>
            { for attempt.submitted().map(|_| scores(kind, progress)) }
            <p class="do note">
                { link(label!("practice-make-worksheet"), worksheet, false, on) }
                if !browser::is_embedded() {
                    { links::create() }
                }
            </p>
        </>
    };
    exercise(
        attempt,
        label!("practice-number", seed = seed),
        label!("practice-next"),
        footer,
        &on.reform(Action::Answer),
    )
}

#[derive(PartialEq, Properties)]
pub struct PracticeProps {
    /// Whether the user came from another place, so that the heading gets the focus.
    pub takes_focus: bool,
    pub on_go: Callback<Place>,
}

pub struct Practice {
    choices: Choices,
    popup: Option<Popup>,
    content: Result<Content, String>,
    progress: Progress,
    /// The selector of the element that gets the focus after the next render.
    focus: Option<&'static str>,
    _history: EventListener,
}

impl Practice {
    fn reload(&mut self) {
        self.content = load(&self.progress);
        self.focus = Some("h1");
        window().scroll_to_with_x_and_y(0.0, 0.0);
    }

    fn kind(&self) -> Option<Kind> {
        self.content.as_ref().ok().and_then(|content| match content {
            Content::Exercise(attempt) => Some(attempt.problem.kind),
            Content::Worksheet(request, _) => Some(request.kind),
            Content::Assignment(_) => None,
        })
    }

    fn header(&self, on: &Callback<Action>) -> Html {
        let shared = Shared::Link(address::of_shared_practice());
        Header { place: Place::Practice, popup: self.popup, choices: self.choices, shared }
            .view(&on.reform(Action::Header))
    }

    fn press_header(&mut self, ctx: &Context<Self>, msg: HeaderMsg) {
        match msg {
            HeaderMsg::Go(Place::Practice) => {
                self.popup = None;
                if self.kind().is_none() {
                    address::push_practice(Request::of(Kind::ALL[0]));
                    self.reload();
                }
            }
            HeaderMsg::Go(place) => ctx.props().on_go.emit(place),
            HeaderMsg::Open(popup) => self.focus = focus_target(std::mem::replace(&mut self.popup, popup), popup),
            HeaderMsg::ShareRun => {}
            HeaderMsg::Prefer(preference) => {
                self.choices.prefer(preference, &mut Browser);
                settings::apply(self.choices);
            }
            HeaderMsg::Language(code) => {
                settings::set_language(code);
                if self.content.is_err() {
                    self.content = load(&self.progress);
                }
            }
        }
    }
}

impl Component for Practice {
    type Message = Action;
    type Properties = PracticeProps;

    fn create(ctx: &Context<Self>) -> Self {
        let is_projector =
            settings::is_presenting() || !ctx.props().takes_focus && browser::query("projector").is_some();
        let choices = Choices { is_projector, ..Choices::kept(&Browser) };
        settings::apply(choices);
        let (progress, scope) = (LEFT_PROGRESS.take().unwrap_or_default(), ctx.link().clone());
        let history = EventListener::new(&window(), "popstate", move |_| scope.send_message(Action::AddressChanged));
        let focus = ctx.props().takes_focus.then_some("h1");
        Self { choices, popup: None, content: load(&progress), progress, focus, _history: history }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Ok(Content::Exercise(attempt)) = &self.content {
            LEFT_ATTEMPT.set(Some(attempt.clone()));
        }
        LEFT_PROGRESS.set(Some(std::mem::take(&mut self.progress)));
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        match (action, &mut self.content) {
            (Action::Open(request), _) => {
                address::push_practice(request);
                self.reload();
            }
            (Action::AddressChanged, _) if is_requested() => self.reload(),
            (Action::Header(msg), _) => self.press_header(ctx, msg),
            (Action::Answer(msg), Ok(Content::Exercise(attempt))) => match msg {
                AnswerMsg::Edit(input, text) => attempt.edit(input, text),
                AnswerMsg::Select(input, value) => attempt.select(input, value),
                AnswerMsg::Submit => {
                    attempt.submit(&mut self.progress, &mut Browser);
                    self.focus = Some(".feedback h2, .invalid input");
                }
                AnswerMsg::Next => {
                    address::push_practice(Request::of(attempt.problem.kind));
                    self.reload();
                }
            },
            (Action::Answer(_) | Action::AddressChanged, _) => return false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(|action| action);
        let kind = |kind| link(name(kind), Request::of(kind), self.kind() == Some(kind), &on);
        let content = match &self.content {
            Ok(Content::Exercise(attempt)) => problem(attempt, &self.progress, &on),
            Ok(Content::Assignment(route)) => screen::screen(route),
            Ok(Content::Worksheet(request, problems)) => {
                html! { <Worksheet key={address::current()} request={*request} problems={problems.clone()} on={on.clone()} /> }
            }
            Err(error) => html! {
                <main><h1 tabindex="-1">{ label!("practice-bad-link") }</h1><p role="alert">{ error.clone() }</p></main>
            },
        };
        html! {
            <div class="screen">
                if !browser::is_embedded() { { self.header(&on) } }
                <div class="screen-body practice">
                    if !browser::is_embedded() && !matches!(self.content, Ok(Content::Assignment(_))) {
                        <nav class="switch" aria-label={label!("practice-kinds")}>{ for Kind::ALL.map(kind) }</nav>
                    }
                    { content }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let page = match &self.content {
            Ok(Content::Exercise(attempt)) => label!("practice-number", seed = attempt.problem.seed),
            Ok(Content::Worksheet(request, _)) if request.is_key => label!("practice-key"),
            Ok(Content::Worksheet(..)) => label!("practice-worksheet"),
            Ok(Content::Assignment(route)) => route.heading(),
            Err(_) => label!("practice-title"),
        };
        let title: Vec<_> = self.kind().map(name).into_iter().chain([page, PRODUCT.to_owned()]).collect();
        document().set_title(&title.join(" · "));
        if self.content.is_ok() && is_requested() {
            Browser.set_tab_item(TAB_QUERY, &window().location().search().unwrap_or_default());
        }
        if let Some(selector) = self.focus.take() {
            browser::focus_first(selector);
        }
    }
}
