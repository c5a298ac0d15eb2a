//! A copy button, with a fallback for browsers that deny access to the clipboard.

use super::button::{Button, ButtonKind};
use super::local_link::local_note;
use crate::label;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The text of a `paste` event.
pub fn pasted_text(event: &Event) -> Option<String> {
    wasm_bindgen::JsCast::dyn_ref::<web_sys::ClipboardEvent>(event)?.clipboard_data()?.get_data("text/plain").ok()
}

#[derive(PartialEq, Properties)]
pub struct ManualCopyProps {
    pub text: String,
    pub hint: String,
    /// Each attempt to copy selects the text again.
    pub attempt: u32,
}

/// A read-only field with the text already selected, so that the user can copy it with the keyboard.
#[component]
pub fn ManualCopy(ManualCopyProps { text, hint, attempt }: &ManualCopyProps) -> Html {
    let field = use_node_ref();
    use_effect_with((field.clone(), *attempt), |(field, _)| {
        if let Some(field) = field.cast::<web_sys::HtmlInputElement>() {
            let _ = field.focus();
            field.select();
        }
    });
    html! {
        <label class="field manual-copy">
            { hint.clone() }
            <input ref={field} readonly=true value={text.clone()} />
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub struct CopyButtonProps {
    pub label: AttrValue,
    pub text: String,
    /// Buttons can share this, so that only the one used last says "Copied".
    pub copied: UseStateHandle<String>,
    #[prop_or_default]
    pub kind: ButtonKind,
}

/// Copies `text`, and then says so. A note warns if the text has a link that other computers cannot open.
#[component]
pub fn CopyButton(CopyButtonProps { label, text, copied, kind }: &CopyButtonProps) -> Html {
    let failures = use_state_eq(|| 0);
    let state = (text.clone(), copied.clone(), failures.clone());
    let copy = move |_| {
        let (text, copied, failures) = state.clone();
        spawn_local(async move {
            // Pages served over plain HTTP have no clipboard.
            let clipboard = gloo_utils::window().navigator().clipboard();
            if !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(&text)).await.is_ok() {
                copied.set(text);
                failures.set(0);
            } else {
                failures.set(*failures + 1);
            }
        });
    };
    html! {
        <>
            <Button kind={*kind} onclick={copy}>
                { if **copied == *text { label!("page-copied").into() } else { label.clone() } }
            </Button>
            { local_note(text) }
            if *failures > 0 {
                <ManualCopy text={text.clone()} hint={label!("copy-manually")} attempt={*failures} />
            }
        </>
    }
}
