//! A copy button, with a fallback for browsers that deny access to the clipboard.

use super::button::{Button, ButtonKind};
use super::local_link::local_link_warning;
use crate::label;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// See `www/bridge/clipboard.js`.
    #[wasm_bindgen(js_name = copyText)]
    fn copy_text(text: &str) -> js_sys::Promise;
}

/// The text of a `paste` event, in NFC like that of a field.
pub fn pasted_text(event: &Event) -> Option<String> {
    let clipboard = wasm_bindgen::JsCast::dyn_ref::<web_sys::ClipboardEvent>(event)?.clipboard_data()?;
    let text = clipboard.get_data("text/plain").ok()?;
    Some(js_sys::JsString::from(text.as_str()).normalize("NFC").into())
}

#[derive(PartialEq, Properties)]
pub struct ManualCopyProps {
    pub text: String,
    pub hint: String,
    /// Each attempt to copy selects the text again.
    pub attempt_count: u32,
}

/// A read-only field with the text already selected, so that the user can copy it with the keyboard.
#[component]
pub fn ManualCopy(ManualCopyProps { text, hint, attempt_count }: &ManualCopyProps) -> Html {
    let input_ref = use_node_ref();
    use_effect_with((input_ref.clone(), *attempt_count), |(input_ref, _)| {
        if let Some(input) = input_ref.cast::<web_sys::HtmlInputElement>() {
            let _ = input.focus();
            input.select();
        }
    });
    html! {
        <label class="field manual-copy">
            { hint.clone() }
            <input ref={input_ref} readonly=true value={text.clone()} />
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub struct CopyButtonProps {
    pub label: AttrValue,
    pub text: String,
    /// Buttons can share this, so that only the one used last says "Copied".
    pub last_copied_text: UseStateHandle<String>,
    #[prop_or_default]
    pub kind: ButtonKind,
}

/// Copies `text`, and then says so. A note warns if the text has a link that other computers cannot open.
#[component]
pub fn CopyButton(CopyButtonProps { label, text, last_copied_text, kind }: &CopyButtonProps) -> Html {
    let failure_count = use_state_eq(|| 0);
    let captured_state = (text.clone(), last_copied_text.clone(), failure_count.clone());
    let on_copy = move |_| {
        let (text, last_copied_text, failure_count) = captured_state.clone();
        spawn_local(async move {
            if JsFuture::from(copy_text(&text)).await.is_ok() {
                last_copied_text.set(text);
                failure_count.set(0);
            } else {
                failure_count.set(*failure_count + 1);
            }
        });
    };
    html! {
        <>
            <Button kind={*kind} onclick={on_copy}>
                if **last_copied_text == *text {
                    <span data-announce="true">{ label!("page-copied") }</span>
                } else {
                    { label.clone() }
                }
            </Button>
            { local_link_warning(text) }
            if *failure_count > 0 {
                <ManualCopy text={text.clone()} hint={label!("copy-manually")} attempt_count={*failure_count} />
            }
        </>
    }
}
