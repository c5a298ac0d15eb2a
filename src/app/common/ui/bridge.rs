//! The custom DOM events by which the Rust code talks to the scripts in `www/bridge`, which handle files, workers,
//! video and the embedding page. `protocol.d.ts` there describes their payloads.

use gloo_utils::document;
use wasm_bindgen::{JsCast, JsValue};

/// An event on the document.
#[derive(Clone, Copy, Debug)]
pub enum Bridge {
    // Sent by the scripts.
    Open,
    Link,
    Failed,
    Hunted,
    LogsProgress,
    LogsImported,
    LogsReread,
    Results,
    Filmed,
    Newer,
    Host,
    TestPanic,
    // Sent to the scripts.
    Choose,
    Collect,
    FilmEnd,
    Hunt,
    Logs,
    Renew,
    Record,
    Panic,
    Save,
    Picture,
    Film,
    Answer,
    // Sent between the page's roots.
    Language,
}

impl Bridge {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Open => "raftwerk:open",
            Self::Link => "raftwerk:link",
            Self::Collect => "raftwerk:collect",
            Self::Failed => "raftwerk:failed",
            Self::Hunted => "raftwerk:hunted",
            Self::LogsProgress => "raftwerk:logs-progress",
            Self::LogsImported => "raftwerk:logs-imported",
            Self::LogsReread => "raftwerk:logs-reread",
            Self::Logs => "raftwerk:logs",
            Self::Results => "raftwerk:results",
            Self::Filmed => "raftwerk:filmed",
            Self::Newer => "raftwerk:newer",
            Self::Host => "raftwerk:host",
            Self::TestPanic => "raftwerk:test-panic",
            Self::Choose => "raftwerk:choose",
            Self::FilmEnd => "raftwerk:film-end",
            Self::Hunt => "raftwerk:hunt",
            Self::Renew => "raftwerk:renew",
            Self::Record => "raftwerk:record",
            Self::Panic => "raftwerk:panic",
            Self::Save => "raftwerk:save",
            Self::Picture => "raftwerk:picture",
            Self::Film => "raftwerk:film",
            Self::Answer => "raftwerk:answer",
            Self::Language => "raftwerk:language",
        }
    }

    pub fn send(self, payload: &str) {
        let init = web_sys::CustomEventInit::new();
        init.set_detail(&JsValue::from_str(payload));
        if let Ok(event) = web_sys::CustomEvent::new_with_event_init_dict(self.name(), &init) {
            let _ = document().dispatch_event(&event);
        }
    }
}

/// The payload of a received event.
pub fn payload(event: &web_sys::Event) -> String {
    event.dyn_ref::<web_sys::CustomEvent>().and_then(|event| event.detail().as_string()).unwrap_or_default()
}

/// The payload of a received event that carries bytes.
pub fn bytes(event: &web_sys::Event) -> Option<Vec<u8>> {
    Some(event.dyn_ref::<web_sys::CustomEvent>()?.detail().dyn_ref::<js_sys::Uint8Array>()?.to_vec())
}

/// Offers a text file for download.
pub fn download(name: &str, media_type: &str, text: &str) {
    Bridge::Save.send(&serde_json::json!({ "name": name, "type": media_type, "text": text }).to_string());
}
