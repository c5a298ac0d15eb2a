//! The link from an embedded figure to the full page.

use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::clipboard::ManualCopy;
use crate::label;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct OpenInFullProps {
    pub href: String,
}

/// The link from an embed to the full page. A sandboxed iframe may forbid the new tab, which only `window.open`
/// reports. The link is then shown for copying.
#[component]
pub fn OpenInFull(OpenInFullProps { href }: &OpenInFullProps) -> Html {
    let is_blocked = use_state_eq(|| false);
    let (url, is_blocked_handle) = (href.clone(), is_blocked.clone());
    let open_tab = move |event: MouseEvent| {
        event.prevent_default();
        match gloo_utils::window().open_with_url_and_target(&url, "_blank") {
            Ok(Some(tab)) => drop(tab.set_opener(&JsValue::NULL)),
            // A second click hides the link for copying again.
            _ => is_blocked_handle.set(!*is_blocked_handle),
        }
    };
    html! {
        <>
            <Button
                kind={ButtonKind::Text}
                href={href.clone()}
                target="_blank"
                attribute={("rel", "noopener".to_owned())}
                onclick={open_tab}
            >
                { label!("navigation-open-in-raftwerk") }
            </Button>
            if *is_blocked {
                <ManualCopy text={href.clone()} hint={label!("copy-blocked-link")} attempt_count=0 />
            }
        </>
    }
}

/// Offers an assignment in its own tab, because browsers partition a frame's storage and may not keep it.
pub fn frame_warning() -> Html {
    let mut route = address::current();
    route.other_parameters.take("embed");
    html! {
        <aside class="note frame-warning">
            { label!("frame-storage") }
            { " " }
            <OpenInFull href={address::url(&route)} />
        </aside>
    }
}
