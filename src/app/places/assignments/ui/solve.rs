//! The student's pages: the id, the problems and the result. They show no seed, which would lead to the answer key.

use super::answers::for_student;
use super::copyable::Copyable;
use super::links::link;
use crate::app::common::model::environment::Outside;
use crate::app::common::ui::address;
use crate::app::common::ui::bridge::download;
use crate::app::common::ui::browser::{self, Browser};
use crate::app::common::ui::number_field::typed;
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::challenges::{claim, is_solved};
use crate::app::places::assignments::model::route::{Route, heading};
use crate::app::places::assignments::model::student_id::StudentId;
use crate::app::places::assignments::model::work::Work;
use crate::app::places::lessons::ui::list::All;
use crate::app::places::practice::model::Attempt;
use crate::app::places::practice::ui::action::AnswerMsg;
use crate::app::places::practice::ui::exercise::exercise;
use crate::label;
use gloo_events::EventListener;
use gloo_utils::window;
use std::cell::RefCell;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SolveProps {
    pub assignment: Assignment,
    pub title: String,
    pub units: All,
    pub language: &'static str,
}

pub enum Msg {
    Id(String),
    Start,
    ChangeStudent,
    /// Show a problem, or the result.
    Show(Option<usize>),
    Answer(AnswerMsg),
    StorageChanged,
    /// The student may be about to open a challenge in another tab.
    Claim,
}

/// The work and the problem that were on screen when the user left for another place.
struct Left {
    work: Work,
    index: Option<usize>,
    leave_guard: Option<EventListener>,
}

thread_local! {
    static LEFT: RefCell<Vec<Left>> = const { RefCell::new(Vec::new()) };
}

pub struct Solve {
    id: String,
    shows_error: bool,
    work: Option<Work>,
    /// The problem on screen; `None` for the result.
    index: Option<usize>,
    /// The selector of the element that gets the focus after the next render.
    focus: Option<&'static str>,
    /// Whether solved challenges will reach this work.
    is_claimed: bool,
    /// Present while answers could not be saved.
    leave_guard: Option<EventListener>,
    _storage: EventListener,
}

fn result(work: &Work, units: &All, on: &Callback<Msg>) -> Html {
    let (total, text) = (work.assignment.tasks(), work.result());
    let solved = work.assignment.challenges().iter().zip(&work.runs).filter(|&(&key, run)| is_solved(key, run, units));
    let correct = work.attempts.iter().filter(|attempt| attempt.is_correct()).count() + solved.count();
    // A file name that no system restricts, and that differs between students.
    let name = format!("raftwerk-{}.txt", work.id.key().replace(|letter: char| !letter.is_alphanumeric(), "_"));
    let file = format!("{text}\n");
    html! {
        <main class="assignment" onpointerdown={on.reform(|_| Msg::Claim)} onfocusin={on.reform(|_| Msg::Claim)}>
            <h1 tabindex="-1">{ label!("assignment-your-result") }</h1>
            <p>{ label!("assignment-score", correct = correct, answered = work.answered(), total = total) }</p>
            if let Some(index) = work.unanswered(0) {
                <p class="do">
                    <button type="button" class="button" onclick={on.reform(move |_| Msg::Show(Some(index)))}>{ label!("assignment-continue") }</button>
                </p>
            }
            { for_student(work, units) }
            <p class="note">{ label!("assignment-hand-in") }</p>
            <Copyable name={label!("assignment-result-label")} {text} button={label!("assignment-copy-result")}>
                <button type="button" class="button" onclick={move |_| download(&name, "text/plain", &file)}>{ label!("assignment-download") }</button>
            </Copyable>
        </main>
    }
}

impl Solve {
    /// The browser's normalisation composes accents, which keyboards enter in different ways.
    fn student(&self) -> Result<StudentId, String> {
        StudentId::new(&String::from(js_sys::JsString::from(self.id.as_str()).normalize("NFKC")))
    }

    fn claim(&mut self, SolveProps { assignment, title, .. }: &SolveProps) {
        let url = address::of_assignment(&Route::Solve(*assignment, title.clone()));
        self.is_claimed = self.work.as_ref().is_none_or(|work| claim(assignment, &work.id, &url, &mut Browser));
    }

    fn show(&mut self, index: Option<usize>) {
        (self.index, self.focus) = (index, Some("h1"));
        window().scroll_to_with_x_and_y(0.0, 0.0);
    }

    fn start(&self, SolveProps { assignment, title, .. }: &SolveProps, on: &Callback<Msg>) -> Html {
        let error = self.shows_error.then(|| self.student().err()).flatten();
        let onsubmit = on.reform(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Start
        });
        html! {
            <main class="assignment">
                <h1 tabindex="-1">{ heading(assignment, title) }</h1>
                <p>{ assignment.summary() }</p>
                <p class="note">{ label!("assignment-instructions") }</p>
                <form {onsubmit}>
                    <label class="field">
                        { label!("assignment-id") }
                        <input type="text" autocomplete="off" autocapitalize="none" spellcheck="false" value={self.id.clone()}
                            aria-invalid={error.is_some().to_string()} oninput={on.reform(|event| Msg::Id(typed(&event)))} />
                    </label>
                    if let Some(error) = error {
                        <p class="wrong" role="alert">{ error }</p>
                    }
                    <p class="do"><button type="submit" class="button primary">{ label!("assignment-start") }</button></p>
                </form>
                <p class="note">{ label!("assignment-not-secure") }</p>
                <p class="note">{ link(label!("assignment-for-lecturers"), &Route::Collect(*assignment, title.clone())) }</p>
            </main>
        }
    }

    fn navigation(&self, work: &Work, title: String, on: &Callback<Msg>) -> Html {
        let button = |index: Option<usize>, text: String, name: Option<String>| {
            html! {
                <button type="button" aria-label={name} aria-current={(index == self.index).then_some("step")}
                    onclick={on.reform(move |_| Msg::Show(index))}>{ text }</button>
            }
        };
        let problem = |(index, attempt): (usize, &Attempt)| {
            let number = index + 1;
            let (mark, name) = match attempt.submitted() {
                None => ("", label!("assignment-step-open", number = number)),
                Some(_) if attempt.is_correct() => (" ✓", label!("assignment-step-correct", number = number)),
                Some(_) => (" ✗", label!("assignment-step-wrong", number = number)),
            };
            button(Some(index), format!("{number}{mark}"), Some(name))
        };
        html! {
            <nav class="assignment-steps" aria-label={label!("assignment-steps")}>
                <p>
                    <b>{ title }</b>
                    <span>{ label!("assignment-student", id = work.id.shown()) }</span>
                    <button type="button" class="text-button" onclick={on.reform(|_| Msg::ChangeStudent)}>{ label!("assignment-change-student") }</button>
                </p>
                <div class="buttons">
                    { for work.attempts.iter().enumerate().map(problem) }
                    { button(None, label!("assignment-your-result"), None) }
                </div>
                if !work.is_saved {
                    <p class="wrong" role="alert">{ label!("assignment-answers-not-saved") }</p>
                } else if !self.is_claimed {
                    <p class="wrong" role="alert">{ label!("assignment-challenges-need-storage") }</p>
                }
            </nav>
        }
    }
}

impl Component for Solve {
    type Message = Msg;
    type Properties = SolveProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (assignment, scope) = (ctx.props().assignment, ctx.link().clone());
        let storage = EventListener::new(&window(), "storage", move |_| scope.send_message(Msg::StorageChanged));
        let mut left = LEFT.with_borrow_mut(|all| all.extract_if(.., |it| it.work.assignment == assignment).next());
        let leave_guard = left.as_mut().and_then(|left| left.leave_guard.take());
        let (work, index) = if let Some(Left { mut work, index, .. }) = left {
            work.synchronise(&mut Browser);
            (Some(work), index)
        } else {
            let work = Work::resume(assignment, &mut Browser);
            let index = work.as_ref().and_then(|work| work.unanswered(0));
            (work, index)
        };
        let mut solve = Self {
            id: String::new(),
            shows_error: false,
            work,
            index,
            focus: None,
            is_claimed: true,
            leave_guard,
            _storage: storage,
        };
        solve.claim(ctx.props());
        solve
    }

    fn destroy(&mut self, _: &Context<Self>) {
        let left = self.work.take().map(|work| Left { work, index: self.index, leave_guard: self.leave_guard.take() });
        LEFT.with_borrow_mut(|all| all.extend(left));
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &mut self.work, self.index) {
            (Msg::Id(text), ..) => self.id = text,
            (Msg::Start, ..) => {
                self.work = self.student().ok().map(|id| Work::open(ctx.props().assignment, id, &mut Browser));
                self.shows_error = self.work.is_none();
                self.claim(ctx.props());
                if let Some(work) = &self.work {
                    self.show(work.unanswered(0));
                }
            }
            (Msg::ChangeStudent, ..) => {
                let is_safe = self.work.as_ref().is_some_and(|work| work.is_saved);
                if is_safe || Browser.confirm(&label!("assignment-discard")) {
                    self.work.take().into_iter().for_each(|work| work.close(&mut Browser));
                    (self.id, self.focus) = (String::new(), Some("main input"));
                }
            }
            (Msg::Claim, ..) => {
                self.claim(ctx.props());
                return false;
            }
            (Msg::Show(index), ..) => self.show(index),
            (Msg::StorageChanged, Some(work), _) => work.synchronise(&mut Browser),
            (Msg::Answer(msg), Some(work), Some(index)) => match msg {
                AnswerMsg::Edit(input, text) => work.attempts[index].edit(input, text),
                AnswerMsg::Select(input, value) => work.attempts[index].select(input, value),
                AnswerMsg::Submit => {
                    work.submit(index, &mut Browser);
                    self.focus = Some(".feedback h2, .invalid input");
                }
                AnswerMsg::Next => {
                    let next = work.unanswered(index + 1);
                    self.show(next);
                }
            },
            _ => return false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, on) = (ctx.props(), ctx.link().callback(|msg| msg));
        let Some(work) = &self.work else { return self.start(props, &on) };
        let problem = |index: usize| {
            let caption = label!("assignment-position", number = index + 1, total = work.attempts.len());
            let next = if work.unanswered(index + 1).is_some() {
                label!("practice-next")
            } else {
                label!("assignment-show-result")
            };
            let footer = html! { <p class="note">{ label!("assignment-first-answer") }</p> };
            exercise(&work.attempts[index], caption, next, footer, &on.reform(Msg::Answer))
        };
        html! {
            <>
                { self.navigation(work, heading(&props.assignment, &props.title), &on) }
                { self.index.map_or_else(|| result(work, &props.units, &on), problem) }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.leave_guard = self.work.as_ref().is_some_and(|work| !work.is_saved).then(browser::ask_before_leaving);
        if let Some(selector) = self.focus.take() {
            browser::focus_first(selector);
        }
    }
}
