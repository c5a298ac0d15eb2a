//! The download and the instructions for the recorder: a Go file that makes the MIT 6.5840 Raft lab print its RPCs, so
//! that *Check logs* can check them. `raftwerk recorder` writes the same file.

use crate::app::common::ui::bridge::download;
use crate::app::common::ui::browser::fetch_text;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::retry::with_retries;
use crate::label;
use yew::prelude::*;

/// The site's copy of `cli/recorder/recorder.go`.
const FILE_NAME: &str = "recorder.go";
/// The text to find in the lab's `labrpc.go`, and its replacement. The top of the file has the same edits.
const EDITS: [(&str, &str); 2] =
    [("go rn.processReq(xreq)", "go rn.recordCall(xreq)"), ("server.dispatch(", "rn.record(server).dispatch(")];

/// Fetches the file, because a download link would bypass the offline cache in some browsers.
async fn download_recorder() {
    if let Some(text) = with_retries("recorder", async || fetch_text(FILE_NAME).await).await {
        download(FILE_NAME, "text/x-go", &text);
    }
}

pub(super) fn instructions() -> Html {
    let edit_instruction = |(old_code, new_code): (&'static str, &'static str)| {
        html! {
            <dl>
                <dt>{ label!("trace-recorder-replace") }</dt>
                <dd>
                    <code translate="no">{ old_code }</code>
                </dd>
                <dt>{ label!("trace-recorder-with") }</dt>
                <dd>
                    <code translate="no">{ new_code }</code>
                </dd>
            </dl>
        }
    };
    html! {
        <details class="lab-recorder">
            <summary>{ label!("trace-recorder") }</summary>
            <ol>
                <li>
                    { label!("trace-recorder-file") }
                    { " " }
                    <Button onclick={|_| wasm_bindgen_futures::spawn_local(download_recorder())}>
                        { label!("trace-recorder-download") }
                    </Button>
                </li>
                <li>{ label!("trace-recorder-edits") }{ for EDITS.map(edit_instruction) }</li>
                <li>
                    { label!("trace-recorder-run") }
                    <code translate="no">{ "go test -v > run.log" }</code>
                </li>
            </ol>
        </details>
    }
}
