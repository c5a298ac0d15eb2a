//! The button that downloads one self-contained HTML file. The file holds all of Raftwerk, and opens at the shared
//! link.

use crate::app::common::model::files::file_name;
use crate::app::common::model::route::Route;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::local_link::sharing_limitation;
use crate::app::common::ui::retry::with_retries;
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

async fn download(link: String, running_setter: UseStateSetter<bool>) {
    let title = title(&link);
    let name = format!("{}.html", file_name(&title));
    // A link is public if others can open it, unlike one to localhost or to a file.
    let is_public = sharing_limitation(&link).is_none();
    let attempt = async || {
        running_setter.set(true);
        let result = JsFuture::from(save_single_file(&name, &link, &title, is_public)).await;
        running_setter.set(false);
        result.ok()
    };
    with_retries("single-file", attempt).await;
}

#[derive(PartialEq, Properties)]
pub struct SingleFileProps {
    pub link: String,
}

#[component]
pub fn SingleFile(SingleFileProps { link }: &SingleFileProps) -> Html {
    let is_running = use_state_eq(|| false);
    let caption = label!(if *is_running { "single-file-running" } else { "single-file-download" });
    let link_to_save = link.clone();
    let onclick = move |_| {
        if !*is_running {
            spawn_local(download(link_to_save.clone(), is_running.setter()));
        }
    };
    html! {
        <>
            <Button title={label!("single-file-about")} {onclick}>{ caption }</Button>
            if let Some(note) = sharing_limitation(link) {
                <small class="local-link">{ note }{ " " }{ label!("single-file-suggestion") }</small>
            }
        </>
    }
}
