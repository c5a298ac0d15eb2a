//! Listens to the keyboard, the window, the URL, system preferences and the bridge scripts.

use super::keyboard;
use crate::app::Msg;
use crate::app::common::ui::bridge::{Bridge, bytes, payload};
use crate::app::common::ui::{address, browser};
use crate::app::find_violation::model::search::HuntMsg;
use crate::app::import_logs::model::state::TraceMsg;
use crate::app::import_logs::model::worker::Imported;
use crate::app::saved_runs::model::current::RunsMsg;
use crate::app::shell::ui::action::Action;
use crate::text::Notice;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use wasm_bindgen::JsCast;
use yew::prelude::*;

fn imported(event: &Event, msg: fn(Box<Imported>) -> TraceMsg) -> Option<Action> {
    Some(Action::Page(Msg::Trace(Imported::from_bytes(&bytes(event)?).map(Box::new).map_or(TraceMsg::Failed, msg))))
}

/// Makes the browser ask before the page is closed or replaced, until the listener is dropped.
pub fn ask_before_leaving() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "beforeunload", options, Event::prevent_default)
}

/// Listens. Dropping the listeners ends that.
pub fn listen(tell: &Callback<Action>) -> Vec<EventListener> {
    let on = |target: &web_sys::EventTarget, name: &'static str, msg: fn(&Event) -> Option<Action>| {
        let tell = tell.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, name, options, move |event| {
            if let Some(msg) = msg(event) {
                tell.emit(msg);
            }
        })
    };
    let mut all = vec![
        on(&document(), "keydown", |event| {
            let key = keyboard::key(event.dyn_ref::<KeyboardEvent>()?)?;
            event.prevent_default();
            Some(Action::Key(key))
        }),
        on(&document(), "visibilitychange", |_| Some(Action::Page(Msg::Hidden(document().hidden())))),
        on(&document(), Bridge::Open.name(), |event| Some(Action::Page(Msg::Runs(RunsMsg::Given(payload(event)))))),
        on(&document(), Bridge::Failed.name(), |event| {
            Some(Action::Page(Msg::Tell(Notice::Failed(serde_json::from_str(&payload(event)).ok()?))))
        }),
        on(&document(), Bridge::Hunted.name(), |event| {
            Some(Action::Page(Msg::Hunt(HuntMsg::News(payload(event), browser::now_ms()))))
        }),
        on(&document(), Bridge::LogsProgress.name(), |event| {
            Some(Action::Page(Msg::Trace(TraceMsg::Progress(payload(event).parse().ok()?))))
        }),
        on(&document(), Bridge::LogsImported.name(), |event| imported(event, TraceMsg::Imported)),
        on(&document(), Bridge::LogsReread.name(), |event| imported(event, TraceMsg::Reread)),
        on(&document(), Bridge::Filmed.name(), |_| Some(Action::Page(Msg::Recorded))),
        on(&document(), Bridge::Host.name(), |event| Some(Action::Host(payload(event)))),
        // For the test of what is shown when the page breaks down.
        on(&document(), Bridge::TestPanic.name(), |_| Some(Action::Panic)),
        on(&window(), "hashchange", |event| {
            // Removing an overlay's history entry passes through an outdated URL.
            let is_current = event.dyn_ref::<web_sys::HashChangeEvent>()?.new_url() == address::current();
            is_current.then(|| Action::Page(Msg::Runs(RunsMsg::Address(browser::fragment()))))
        }),
        on(&window(), "popstate", |_| (!address::finish_back()).then_some(Action::HistoryBack)),
        on(&window(), "pagehide", |_| Some(Action::Page(Msg::Leave))),
        on(&window(), "beforeprint", |_| Some(Action::Printing(true))),
        on(&window(), "afterprint", |_| Some(Action::Printing(false))),
        on(&window(), "resize", |_| Some(Action::Resized)),
    ];
    for query in ["(prefers-reduced-motion: reduce)", "(prefers-color-scheme: dark)"] {
        let list = window().match_media(query).ok().flatten();
        all.extend(list.map(|list| on(&list, "change", |_| Some(Action::Resized))));
    }
    all
}
