//! The lecturer's page: the link for students, and the collected results.

use super::answers::for_lecturer;
use super::copyable::Copyable;
use super::links;
use super::tables::tables;
use crate::app::common::ui::address;
use crate::app::common::ui::bridge::{Bridge, payload};
use crate::app::common::ui::browser::{self, Browser};
use crate::app::panels::share::ui::qr::Qr;
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::collection::{Collection, Content};
use crate::app::places::assignments::model::report::Report;
use crate::app::places::assignments::model::route::{Route, heading, remember, untitled};
use crate::app::places::assignments::model::submission::Submission;
use crate::app::places::lessons::ui::list::All;
use crate::label;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use gloo_utils::{document, window};
use std::cell::RefCell;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How long grading continues before the browser gets a turn.
const SLICE_MS: f64 = 30.0;
/// A hidden tab may get only one timer per second.
const HIDDEN_SLICE_MS: f64 = 1_000.0;

#[derive(PartialEq, Properties)]
pub struct CollectProps {
    pub assignment: Assignment,
    pub title: String,
    pub units: All,
    pub language: &'static str,
}

pub enum Msg {
    AddTyped,
    /// The payload of [`Bridge::Results`].
    Received(String),
    /// Remove an entry, or all of them.
    Remove(Option<usize>),
    Undo,
    /// Show the answers of an entry.
    Open(usize),
    StorageChanged,
    Grade,
}

thread_local! {
    /// The collections that were not saved when the user left for another place, each with its leave guard.
    static UNSAVED: RefCell<Vec<(Collection, EventListener)>> = const { RefCell::new(Vec::new()) };
}

pub struct Collect {
    collection: Collection,
    /// Present while results could not be saved.
    leave_guard: Option<EventListener>,
    /// The field's text while the scripts are reading it.
    submitted: Option<String>,
    is_reading: bool,
    /// The result whose answers are on screen.
    open: Option<Submission>,
    field: NodeRef,
    /// The outcome of the last addition.
    added: Option<Result<usize, String>>,
    /// The selector of the element that gets the focus after the next render.
    focus: Option<&'static str>,
    timer: Option<Timeout>,
    _listeners: [EventListener; 2],
}

impl Collect {
    fn add(&mut self, sources: &[(String, Content)]) {
        let is_added = self.added.insert(self.collection.add(sources, &mut Browser)).is_ok();
        // Undecoded mail stays in the field for another try.
        let is_read = matches!(sources, [(name, Content::Text(_) | Content::Mail(_))] if name.is_empty());
        if let Some((field, text)) = self.field.cast::<HtmlTextAreaElement>().zip(self.submitted.take())
            && is_added
            && is_read
            && field.value() == text
        {
            field.set_value("");
        }
    }

    fn report(&self, on: &Callback<Msg>) -> Html {
        let (graded, total) = self.collection.progress();
        if graded < total {
            return html! {
                <label class="field">
                    { label!("assignment-grading", graded = graded, total = total) }
                    <progress value={graded.to_string()} max={total.to_string()} />
                </label>
            };
        }
        let remove = on.reform(|index| Msg::Remove(Some(index)));
        tables(&Report::new(&self.collection), &self.collection.assignment.serial(), &remove, &on.reform(Msg::Open))
    }
}

impl Component for Collect {
    type Message = Msg;
    type Properties = CollectProps;

    fn create(ctx: &Context<Self>) -> Self {
        let CollectProps { assignment, title, .. } = ctx.props();
        remember(assignment, title, &mut Browser);
        let (received, changed) = (ctx.link().callback(Msg::Received), ctx.link().callback(|()| Msg::StorageChanged));
        let listeners = [
            EventListener::new(&document(), Bridge::Results.name(), move |event| received.emit(payload(event))),
            EventListener::new(&window(), "storage", move |_| changed.emit(())),
        ];
        let unsaved = UNSAVED.with_borrow_mut(|all| all.extract_if(.., |it| it.0.assignment == *assignment).next());
        let (collection, leave_guard) = unsaved.unzip();
        Self {
            collection: collection.unwrap_or_else(|| Collection::open(*assignment, &Browser)),
            leave_guard,
            submitted: None,
            is_reading: false,
            open: None,
            field: NodeRef::default(),
            added: None,
            focus: None,
            timer: None,
            _listeners: listeners,
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some(guard) = self.leave_guard.take() {
            let unsaved = std::mem::replace(&mut self.collection, Collection::open(ctx.props().assignment, &Browser));
            UNSAVED.with_borrow_mut(|all| all.push((unsaved, guard)));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::AddTyped => {
                self.submitted = self.field.cast::<HtmlTextAreaElement>().map(|field| field.value());
                Bridge::Collect.send(self.submitted.as_deref().unwrap_or_default());
            }
            Msg::Received(json) => {
                self.is_reading = json.is_empty();
                if !self.is_reading {
                    self.add(&serde_json::from_str::<Vec<_>>(&json).unwrap_or_default());
                }
            }
            Msg::Remove(index) => {
                self.collection.remove(index, &mut Browser);
                (self.added, self.focus) = (None, Some(".undo"));
                self.open = None;
            }
            Msg::Undo => {
                self.collection.undo(&mut Browser);
                (self.added, self.focus) = (None, Some(if self.collection.can_undo() { ".undo" } else { "h1" }));
            }
            Msg::Open(index) => {
                self.open = self.collection.entries.get(index).and_then(|entry| entry.submission.clone());
                self.focus = Some(".assignment-answers h2");
            }
            Msg::StorageChanged => return self.collection.refresh(&Browser),
            Msg::Grade => {
                let end_ms = browser::now_ms() + if document().hidden() { HIDDEN_SLICE_MS } else { SLICE_MS };
                while self.collection.step(&ctx.props().units) && browser::now_ms() < end_ms {}
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (CollectProps { assignment, title, .. }, on) = (ctx.props(), ctx.link().callback(|msg| msg));
        let link = address::of_shared_assignment(&Route::Solve(*assignment, title.clone()));
        let button = |class: &'static str, text: String, onclick: Callback<MouseEvent>| {
            html! { <button type="button" {class} {onclick}>{ text }</button> }
        };
        html! {
            <main class="assignment collect">
                <h1 tabindex="-1">{ heading(assignment, title) }</h1>
                <p>{ (!title.is_empty()).then(|| untitled(assignment) + " · ") }{ assignment.summary() }</p>
                <div class="assignment-halves">
                    <div>
                        <h2>{ label!("assignment-distribute") }</h2>
                        <Copyable name={label!("assignment-link")} text={link.clone()} button={label!("assignment-copy-link")}>
                            <Qr {link} />
                        </Copyable>
                        <p class="note">{ label!("assignment-not-secure") }</p>
                        <p class="note">{ links::create() }</p>
                    </div>
                    <div>
                        <h2>{ label!("assignment-collect") }</h2>
                        <label class="field">{ label!("assignment-paste") }<textarea ref={self.field.clone()} rows="3" spellcheck="false" /></label>
                        <p class="do">
                            { button("button primary", label!("assignment-add"), on.reform(|_| Msg::AddTyped)) }
                            { button("button", label!("assignment-choose"), Callback::from(|_| Bridge::Choose.send(""))) }
                            if !self.collection.entries.is_empty() {
                                { button("button", label!("assignment-remove-all"), on.reform(|_| Msg::Remove(None))) }
                            }
                            if self.collection.can_undo() {
                                { button("button undo", label!("assignment-undo"), on.reform(|_| Msg::Undo)) }
                            }
                        </p>
                        <p role="status" class={if matches!(self.added, Some(Err(_))) { "note wrong" } else { "note" }}>
                            { match &self.added {
                                _ if self.is_reading => label!("assignment-reading"),
                                None => label!("assignment-collect-hint"),
                                Some(Ok(count)) => label!("assignment-found", count = *count),
                                Some(Err(error)) => error.clone(),
                            } }
                        </p>
                        if !self.collection.is_saved {
                            <p class="wrong" role="alert">{ label!("assignment-results-not-saved") }</p>
                        }
                    </div>
                </div>
                { self.report(&on) }
                { for self.open.as_ref().map(|it| for_lecturer(it, &ctx.props().units)) }
            </main>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let ((graded, total), scope) = (self.collection.progress(), ctx.link().clone());
        let has_unsaved = !self.collection.is_saved && !self.collection.entries.is_empty();
        self.leave_guard = has_unsaved.then(browser::ask_before_leaving);
        self.timer = (graded < total).then(|| Timeout::new(0, move || scope.send_message(Msg::Grade)));
        if let Some(selector) = self.focus.take() {
            browser::focus_first(selector);
        }
    }
}
