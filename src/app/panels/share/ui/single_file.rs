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
    walkthrough.map(|it| it.title).filter(|text| !text.is_empty()).unwrap_or_else(|| gloo_utils::document().title())
}

#[derive(Clone, Copy, PartialEq)]
enum Download {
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
    let download = use_state_eq(|| Download::Idle);
    let (target, state) = (link.clone(), download.clone());
    let onclick = move |_| {
        if *state == Download::Running {
            return;
        }
        state.set(Download::Running);
        let name = format!("{}.html", file_name(&gloo_utils::document().title()));
        let saved =
            JsFuture::from(save_single_file(&name, &target, &title(&target), sharing_limitation(&target).is_none()));
        let state = state.clone();
        spawn_local(async move { state.set(if saved.await.is_ok() { Download::Idle } else { Download::Failed }) });
    };
    html! {
        <>
            <Button title={label!("single-file-about")} {onclick}>
                { if *download == Download::Running { label!("single-file-running") } else { label!("single-file-download") } }
            </Button>
            if let Some(note) = sharing_limitation(link) {
                <small class="local-link">{ note }{ " " }{ label!("single-file-suggestion") }</small>
            }
            if *download == Download::Failed {
                <p class="wrong" role="alert">{ label!("single-file-failed") }</p>
            }
        </>
    }
}
