//! A status message that stays in view at the bottom of the sidebar.

use crate::app::common::ui::button::{Button, ButtonSize};
use yew::prelude::*;

pub fn notice(text: String, button: Option<&'static str>, send: &Callback<()>) -> Html {
    html! {
        <p class="notice" role="status">
            { text }
            if let Some(button) = button {
                { " " }
                <Button size={ButtonSize::Small} onclick={send.reform(|_| ())}>{ button }</Button>
            }
        </p>
    }
}
