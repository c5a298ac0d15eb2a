//! A status message that stays in view at the bottom of the sidebar.

use crate::app::common::ui::button::{Button, ButtonSize};
use yew::prelude::*;

pub fn notice(text: String, button_label: Option<&'static str>, on_click: &Callback<()>) -> Html {
    html! {
        <p class="notice" data-announce="true">
            { text }
            if let Some(button_label) = button_label {
                { " " }
                <Button size={ButtonSize::Small} onclick={on_click.reform(|_| ())}>{ button_label }</Button>
            }
        </p>
    }
}
