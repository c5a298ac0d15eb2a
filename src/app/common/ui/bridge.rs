//! The custom DOM events by which the Rust code talks to the scripts in `www/bridge`, which handle files, workers,
//! video and the embedding page. `protocol.d.ts` there describes their payloads.

use gloo_utils::document;
use wasm_bindgen::{JsCast, JsValue};

/// An event on the document.
#[derive(Clone, Copy, Debug)]
pub enum Bridge {
    // Sent by the scripts.
    /// Opens a link, a scenario or a log.
    Open,
    /// Like `Open`, for a file that is not valid text.
    OpenUndecodable,
    /// Follows a Raftwerk link, given as its query and fragment.
    Link,
    /// An operation, such as reading a file, has failed.
    Failed,
    /// The names of the downloads for which *Try again* is offered.
    FailedDownloads,
    WorkerReport,
    LogsProgress,
    LogsImported,
    LogsReread,
    AssignmentResults,
    VideoSaved,
    /// A new version of Raftwerk is ready to load.
    UpdateReady,
    /// A request from the page that embeds this one.
    HostRequest,
    TestPanic,
    // Sent to the scripts.
    AcceptRetry,
    WithdrawRetry,
    ChooseFile,
    CollectResults,
    StopVideo,
    WorkerTask,
    ImportLogs,
    LoadUpdate,
    RunForCrashScreen,
    Panic,
    SaveFile,
    SaveImage,
    StartVideo,
    HostResponse,
    // Sent by the Rust code to itself, so that separately mounted Yew components render again.
    LanguageChanged,
}

impl Bridge {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Open => "raftwerk:open",
            Self::OpenUndecodable => "raftwerk:open-undecodable",
            Self::Link => "raftwerk:link",
            Self::CollectResults => "raftwerk:collect",
            Self::Failed => "raftwerk:failed",
            Self::FailedDownloads => "raftwerk:failed-downloads",
            Self::AcceptRetry => "raftwerk:accept-retry",
            Self::WithdrawRetry => "raftwerk:withdraw-retry",
            Self::WorkerReport => "raftwerk:hunted",
            Self::LogsProgress => "raftwerk:logs-progress",
            Self::LogsImported => "raftwerk:logs-imported",
            Self::LogsReread => "raftwerk:logs-reread",
            Self::ImportLogs => "raftwerk:logs",
            Self::AssignmentResults => "raftwerk:results",
            Self::VideoSaved => "raftwerk:filmed",
            Self::UpdateReady => "raftwerk:newer",
            Self::HostRequest => "raftwerk:host",
            Self::TestPanic => "raftwerk:test-panic",
            Self::ChooseFile => "raftwerk:choose",
            Self::StopVideo => "raftwerk:film-end",
            Self::WorkerTask => "raftwerk:hunt",
            Self::LoadUpdate => "raftwerk:renew",
            Self::RunForCrashScreen => "raftwerk:record",
            Self::Panic => "raftwerk:panic",
            Self::SaveFile => "raftwerk:save",
            Self::SaveImage => "raftwerk:picture",
            Self::StartVideo => "raftwerk:film",
            Self::HostResponse => "raftwerk:answer",
            Self::LanguageChanged => "raftwerk:language",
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
    Bridge::SaveFile.send(&serde_json::json!({ "name": name, "type": media_type, "text": text }).to_string());
}
