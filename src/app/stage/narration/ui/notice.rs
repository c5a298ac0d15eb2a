//! A status message that stays in view at the bottom of the sidebar.

use yew::prelude::*;

pub fn notice(text: String, button: Option<&'static str>, on: &Callback<()>) -> Html {
    html! {
        <p class="notice" role="status">
            { text }
            if let Some(button) = button {
                { " " }
                <button class="text-button" type="button" onclick={on.reform(|_| ())}>{ button }</button>
            }
        </p>
    }
}
