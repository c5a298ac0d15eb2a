//! Listens to the keyboard, the window, the URL, system preferences and the bridge scripts.

use super::keyboard;
use crate::app::common::model::log_import::Imported;
use crate::app::common::ui::bridge::{Bridge, bytes, payload};
use crate::app::common::ui::{address, browser};
use crate::app::places::check_logs::model::state::TraceMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::text::Notice;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use wasm_bindgen::JsCast;
use yew::prelude::*;

fn imported(event: &Event, msg: fn(Box<Imported>) -> TraceMsg) -> Option<RootMsg> {
    Some(RootMsg::Page(PageMsg::Trace(
        Imported::from_bytes(&bytes(event)?).map(Box::new).map_or(TraceMsg::Failed, msg),
    )))
}

/// Listens. Dropping the listeners ends that.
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
            let key = keyboard::key(event.dyn_ref::<KeyboardEvent>()?)?;
            event.prevent_default();
            Some(RootMsg::Key(key))
        }),
        on(&document(), "visibilitychange", |_| Some(RootMsg::Page(PageMsg::Hidden(document().hidden())))),
        on(&document(), Bridge::Open.name(), |event| {
            Some(RootMsg::Page(PageMsg::Runs(RunsMsg::Given(payload(event)))))
        }),
        on(&document(), Bridge::Failed.name(), |event| {
            Some(RootMsg::Page(PageMsg::Tell(Notice::Failed(serde_json::from_str(&payload(event)).ok()?))))
        }),
        on(&document(), Bridge::Hunted.name(), |event| {
            Some(RootMsg::Page(PageMsg::Worker(payload(event), browser::now_ms())))
        }),
        on(&document(), Bridge::LogsProgress.name(), |event| {
            Some(RootMsg::Page(PageMsg::Trace(TraceMsg::Progress(payload(event).parse().ok()?))))
        }),
        on(&document(), Bridge::LogsImported.name(), |event| imported(event, TraceMsg::Imported)),
        on(&document(), Bridge::LogsReread.name(), |event| imported(event, TraceMsg::Reread)),
        on(&document(), Bridge::Filmed.name(), |_| Some(RootMsg::Page(PageMsg::Recorded))),
        on(&document(), Bridge::Host.name(), |event| Some(RootMsg::Page(PageMsg::Host(payload(event))))),
        // For the test of what is shown when the page breaks down.
        on(&document(), Bridge::TestPanic.name(), |_| Some(RootMsg::Panic)),
        on(&window(), "hashchange", |event| {
            // Removing a screen's history entry passes through an outdated URL.
            let is_current = event.dyn_ref::<web_sys::HashChangeEvent>()?.new_url() == address::current();
            is_current.then_some(RootMsg::FragmentChanged)
        }),
        on(&window(), "popstate", |_| {
            Some(if address::finish_back() { RootMsg::WentBack } else { RootMsg::HistoryMoved })
        }),
        on(&window(), "pagehide", |_| Some(RootMsg::Page(PageMsg::Leave))),
        on(&window(), "beforeprint", |_| Some(RootMsg::Printing(true))),
        on(&window(), "afterprint", |_| Some(RootMsg::Printing(false))),
        on(&window(), "resize", |_| Some(RootMsg::Resized)),
    ];
    for query in ["(prefers-reduced-motion: reduce)", "(prefers-color-scheme: dark)"] {
        let list = window().match_media(query).ok().flatten();
        all.extend(list.map(|list| on(&list, "change", |_| Some(RootMsg::Resized))));
    }
    all
}
