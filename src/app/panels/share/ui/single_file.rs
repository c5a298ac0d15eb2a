//! The button that downloads one self-contained HTML file. The file holds all of Raftwerk, and opens at the shared
//! link.

use crate::app::common::model::files::file_name;
use crate::app::common::model::route::Route;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::local_link::sharing_limitation;
use crate::label;
use crate::lesson::walkthrough::Walkthrough;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// See `www/bridge/download.js`.
    #[wasm_bindgen(js_name = saveSingleFile)]
    fn save_single_file(name: &str, link: &str, title: &str, is_public: bool) -> js_sys::Promise;
}

/// The title of the walkthrough in the link, or else that of the browser tab. The tab does not have a walkthrough's
/// title while it is being edited.
fn title(link: &str) -> String {
    let walkthrough = Walkthrough::from_link(&Route::parse(link).fragment).ok().flatten();
    let title = walkthrough.map(|walkthrough| walkthrough.title).filter(|text| !text.is_empty());
    title.unwrap_or_else(|| gloo_utils::document().title())
}

#[derive(Clone, Copy, PartialEq)]
enum DownloadState {
    Idle,
    Running,
    Failed,
}

#[derive(PartialEq, Properties)]
pub struct SingleFileProps {
    pub link: String,
}

#[component]
pub fn SingleFile(SingleFileProps { link }: &SingleFileProps) -> Html {
    let download = use_state_eq(|| DownloadState::Idle);
    let (link_to_save, state) = (link.clone(), download.clone());
    let onclick = move |_| {
        if *state == DownloadState::Running {
            return;
        }
        state.set(DownloadState::Running);
        let name = format!("{}.html", file_name(&gloo_utils::document().title()));
        // A link is public if others can open it, unlike one to localhost or to a file.
        let is_public = sharing_limitation(&link_to_save).is_none();
        let save_future = JsFuture::from(save_single_file(&name, &link_to_save, &title(&link_to_save), is_public));
        let state = state.clone();
        spawn_local(async move {
            state.set(if save_future.await.is_ok() { DownloadState::Idle } else { DownloadState::Failed });
        });
    };
    let caption =
        label!(if *download == DownloadState::Running { "single-file-running" } else { "single-file-download" });
    html! {
        <>
            <Button title={label!("single-file-about")} {onclick}>{ caption }</Button>
            if let Some(note) = sharing_limitation(link) {
                <small class="local-link">{ note }{ " " }{ label!("single-file-suggestion") }</small>
            }
            if *download == DownloadState::Failed {
                <p class="wrong" role="alert">{ label!("single-file-failed") }</p>
            }
        </>
    }
}
