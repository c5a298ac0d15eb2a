//! Turns browser events into [`RootMsg`]s: keys, link clicks, changes of the window, the URL and system preferences,
//! and the [`Bridge`] events with which the page's JavaScript reports files and the results of workers.

use super::message::RootMsg;
use super::{history, keyboard};
use crate::app::common::model::log_import::Imported;
use crate::app::common::ui::bridge::{Bridge, bytes, payload};
use crate::app::common::ui::browser;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::model::state::TraceMsg;
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::text::Notice;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use std::pin::pin;
use std::task::{Context, Waker};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

fn send(msg: impl Into<AppMsg>) -> Option<RootMsg> {
    Some(RootMsg::App(msg.into()))
}

fn imported(event: &Event, msg: fn(Box<Imported>) -> TraceMsg) -> Option<RootMsg> {
    send(PageMsg::CheckLogs(Imported::from_bytes(&bytes(event)?).map(Box::new).map_or(TraceMsg::Failed, msg)))
}

/// Renders the effect of each input event before the next one.
///
/// After a slow render, Yew pauses until a timer fires, and browsers deliver input before timers. The next event would
/// then reach a callback of the previous render, whose copy of a form lacks the latest edit.
fn render_after_input() -> [EventListener; 6] {
    // The first poll does all the work. Two flushes that were awaited would wake each other forever.
    let render = || async { _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop())) };
    ["keydown", "input", "change", "paste", "focusout", "click"]
        .map(|name| EventListener::new(&window(), name, move |_| spawn_local(render())))
}

/// Registers the page's event listeners. Dropping them unregisters them.
pub fn listen(tell: &Callback<RootMsg>) -> Vec<EventListener> {
    let on = |target: &web_sys::EventTarget, name: &'static str, msg: fn(&Event) -> Option<RootMsg>| {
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
            let msg = keyboard::message(event.dyn_ref::<KeyboardEvent>()?)?;
            event.prevent_default();
            Some(msg)
        }),
        on(&document(), "visibilitychange", |_| send(PageMsg::Hidden(document().hidden()))),
        on(&document(), Bridge::Open.name(), |event| send(Effect::Runs(RunsMsg::Given(payload(event))))),
        on(&document(), Bridge::Failed.name(), |event| {
            send(Effect::Notify(Notice::Failed(serde_json::from_str(&payload(event)).ok()?)))
        }),
        on(&document(), Bridge::Hunted.name(), |event| send(PageMsg::Worker(payload(event), browser::now_ms()))),
        on(&document(), Bridge::LogsProgress.name(), |event| {
            send(PageMsg::CheckLogs(TraceMsg::Progress(payload(event).parse().ok()?)))
        }),
        on(&document(), Bridge::LogsImported.name(), |event| imported(event, TraceMsg::Imported)),
        on(&document(), Bridge::LogsReread.name(), |event| imported(event, TraceMsg::Reread)),
        on(&document(), Bridge::Filmed.name(), |_| send(PageMsg::Recorded)),
        on(&document(), Bridge::Host.name(), |event| send(PageMsg::Host(payload(event)))),
        // Lets a test trigger the crash screen.
        on(&document(), Bridge::TestPanic.name(), |_| Some(RootMsg::Panic)),
        on(&document(), Bridge::Link.name(), |event| send(AppMsg::Received(payload(event)))),
        on(&document(), Bridge::Results.name(), |event| {
            send(AppMsg::Assignment(AssignmentMsg::Collect(CollectMsg::Received(payload(event)))))
        }),
        on(&document(), "click", |event| send(AppMsg::Follow(history::intercept(event.dyn_ref()?)?))),
        on(&window(), "popstate", |_| Some(RootMsg::HistoryMoved)),
        on(&window(), "hashchange", |_| Some(RootMsg::HistoryMoved)),
        on(&window(), "storage", |_| send(AppMsg::Assignment(AssignmentMsg::StorageChanged))),
        on(&window(), "blur", |_| send(AppMsg::Blurred)),
        on(&window(), "pagehide", |_| send(PageMsg::Leave)),
        on(&window(), "beforeprint", |_| Some(RootMsg::Printing(true))),
        on(&window(), "afterprint", |_| Some(RootMsg::Printing(false))),
        on(&window(), "resize", |_| Some(RootMsg::Resized)),
    ];
    for query in ["(prefers-reduced-motion: reduce)", "(prefers-color-scheme: dark)"] {
        let list = window().match_media(query).ok().flatten();
        all.extend(list.map(|list| on(&list, "change", |_| Some(RootMsg::Resized))));
    }
    all.extend(render_after_input());
    all
}
