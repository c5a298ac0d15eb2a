//! Turns browser events into [`RootMsg`]s: keys, link clicks, changes of the window, the URL and system preferences,
//! and the [`Bridge`] events with which the page's JavaScript reports files and the results of workers.

use super::message::RootMsg;
use super::{history, keyboard};
use crate::app::common::model::log_import::Imported;
use crate::app::common::ui::bridge::{Bridge, bytes, payload};
use crate::app::common::ui::browser;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::state::AssignmentMsg;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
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

fn app_message(msg: impl Into<AppMsg>) -> Option<RootMsg> {
    Some(RootMsg::App(msg.into()))
}

fn import_message(event: &Event, to_msg: fn(Box<Imported>) -> CheckLogsMsg) -> Option<RootMsg> {
    app_message(PageMsg::CheckLogs(
        Imported::from_bytes(&bytes(event)?).map(Box::new).map_or(CheckLogsMsg::Failed, to_msg),
    ))
}

/// Renders the effect of each input event before the next one.
///
/// After a slow render, Yew pauses until a timer fires, and browsers deliver input before timers. The next event would
/// then reach a callback of the previous render, whose copy of a form lacks the latest edit.
fn render_after_input() -> [EventListener; 6] {
    // The first poll does all the work. Two flushes that were awaited would wake each other forever.
    let render = || async { _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop())) };
    ["keydown", "input", "change", "paste", "focusout", "click"]
        .map(|event_name| EventListener::new(&window(), event_name, move |_| spawn_local(render())))
}

/// Registers the page's event listeners. Dropping them unregisters them.
pub fn listen(send: &Callback<RootMsg>) -> Vec<EventListener> {
    let listener = |target: &web_sys::EventTarget, event_name: &'static str, msg: fn(&Event) -> Option<RootMsg>| {
        let send = send.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, event_name, options, move |event| {
            if let Some(msg) = msg(event) {
                send.emit(msg);
            }
        })
    };
    let mut listeners = vec![
        listener(&document(), "keydown", |event| {
            let msg = keyboard::message_for_key(event.dyn_ref::<KeyboardEvent>()?)?;
            event.prevent_default();
            Some(msg)
        }),
        listener(&document(), "visibilitychange", |_| app_message(PageMsg::TabHidden(document().hidden()))),
        listener(&document(), Bridge::Open.name(), |event| {
            app_message(Effect::Runs(RunsMsg::OpenText(payload(event))))
        }),
        listener(&document(), Bridge::OpenUndecodable.name(), |event| {
            app_message(PageMsg::CheckLogs(CheckLogsMsg::OpenUndecodable(payload(event))))
        }),
        listener(&document(), Bridge::Failed.name(), |event| {
            app_message(Effect::Notify(Notice::Failed(serde_json::from_str(&payload(event)).ok()?)))
        }),
        listener(&document(), Bridge::WorkerReport.name(), |event| {
            app_message(PageMsg::WorkerReport(payload(event), browser::now_ms()))
        }),
        listener(&document(), Bridge::LogsProgress.name(), |event| {
            app_message(PageMsg::CheckLogs(payload(event).parse().map_or(CheckLogsMsg::Cancel, CheckLogsMsg::Progress)))
        }),
        listener(&document(), Bridge::LogsImported.name(), |event| import_message(event, CheckLogsMsg::Imported)),
        listener(&document(), Bridge::LogsReread.name(), |event| import_message(event, CheckLogsMsg::Reread)),
        listener(&document(), Bridge::VideoSaved.name(), |_| app_message(PageMsg::RecordingFinished)),
        listener(&document(), Bridge::HostRequest.name(), |event| app_message(PageMsg::HostRequest(payload(event)))),
        // Lets a test trigger the crash screen.
        listener(&document(), Bridge::TestPanic.name(), |_| Some(RootMsg::Panic)),
        listener(&document(), Bridge::Link.name(), |event| app_message(AppMsg::LinkPasted(payload(event)))),
        listener(&document(), Bridge::AssignmentResults.name(), |event| {
            app_message(AppMsg::Assignment(AssignmentMsg::Collect(CollectMsg::Received(payload(event)))))
        }),
        listener(&document(), "click", |event| {
            app_message(AppMsg::FollowLink(history::intercept_link(event.dyn_ref()?)?))
        }),
        listener(&window(), "popstate", |_| Some(RootMsg::HistoryMoved)),
        listener(&window(), "hashchange", |_| Some(RootMsg::HistoryMoved)),
        listener(&window(), "storage", |_| app_message(AppMsg::Assignment(AssignmentMsg::StorageChanged))),
        listener(&window(), "blur", |_| app_message(AppMsg::Blurred)),
        // Chromium no longer updates its address bar once the user has clicked in it.
        listener(&gloo_utils::document_element(), "mouseleave", |_| app_message(AppMsg::Blurred)),
        listener(&window(), "pagehide", |_| app_message(PageMsg::Unload)),
        listener(&window(), "beforeprint", |_| Some(RootMsg::Printing(true))),
        listener(&window(), "afterprint", |_| Some(RootMsg::Printing(false))),
        listener(&window(), "resize", |_| Some(RootMsg::Resized)),
    ];
    for query in ["(prefers-reduced-motion: reduce)", "(prefers-color-scheme: dark)"] {
        let media_query = window().match_media(query).ok().flatten();
        listeners.extend(media_query.map(|media_query| listener(&media_query, "change", |_| Some(RootMsg::Resized))));
    }
    listeners.extend(render_after_input());
    listeners
}
