//! The root component of the practice page. The URL determines what it shows.

use super::action::{Action, AnswerMsg, link};
use super::exercise::exercise;
use super::feedback::scores;
use super::worksheet::Worksheet;
use crate::app::assignments::model::route::Route;
use crate::app::assignments::ui::{links, screen};
use crate::app::common::ui::address;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::view::wording::{PRODUCT, speak, tongue};
use crate::app::menu::model::Choices;
use crate::app::practice::model::{Attempt, Progress, Request, name};
use crate::label;
use crate::practice::{Kind, Problem};
use crate::text::{TONGUES, Tongue};
use gloo_events::EventListener;
use gloo_utils::{document, window};
use std::rc::Rc;
use yew::prelude::*;

/// The initial number of problems on a worksheet.
const WORKSHEET_PROBLEMS: u64 = 6;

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
        None => Content::Exercise(Attempt::new(problems.remove(0))),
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

pub struct Practice {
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
        let kind = |kind| link(name(kind), Request::of(kind), self.kind() == Some(kind), on);
        let language = |other: &'static Tongue| {
            html! { <button type="button" lang={other.code} onclick={on.reform(|_| Action::Language(other.code))}>{ other.name }</button> }
        };
        html! {
            <header>
                <b>{ PRODUCT }{ " · " }{ label!("practice-title") }</b>
                <p>
                    { for TONGUES.iter().filter(|other| other.code != tongue().code).map(language) }
                    <a href={address::of_practice(None)}>{ label!("practice-leave") }</a>
                </p>
                if !matches!(self.content, Ok(Content::Assignment(_))) {
                    <nav aria-label={label!("practice-kinds")}>{ for Kind::ALL.map(kind) }</nav>
                }
            </header>
        }
    }
}

impl Component for Practice {
    type Message = Action;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let view = if browser::query("projector").is_some() { "projector" } else { "" };
        browser::set_root(["", "dark", "light"][Choices::kept(&Browser).is_dark as usize], view);
        let (progress, scope) = (Progress::default(), ctx.link().clone());
        let history = EventListener::new(&window(), "popstate", move |_| scope.send_message(Action::AddressChanged));
        Self { content: load(&progress), progress, focus: None, _history: history }
    }

    fn update(&mut self, _: &Context<Self>, action: Action) -> bool {
        match (action, &mut self.content) {
            (Action::Open(request), _) => {
                address::push_practice(request);
                self.reload();
            }
            (Action::AddressChanged, _) if is_requested() => self.reload(),
            (Action::AddressChanged, _) => drop(window().location().reload()),
            (Action::Language(code), content) => {
                speak(code);
                browser::set_language(code);
                address::set_language(code);
                if content.is_err() {
                    self.reload();
                }
            }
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
            (Action::Answer(_), _) => return false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(|action| action);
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
            <div class="practice">
                if !browser::is_embedded() {
                    { self.header(&on) }
                }
                { content }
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
        if let Some(selector) = self.focus.take() {
            browser::focus_first(selector);
        }
    }
}
