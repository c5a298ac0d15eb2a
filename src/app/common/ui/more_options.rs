//! The button with which a form shows its less common fields, where those stand among the others.

use super::button::{Button, ButtonSize};
use crate::label;
use yew::prelude::*;

pub fn more_options_button(is_open: bool, size: ButtonSize, on_change: &Callback<bool>) -> Html {
    html! {
        <Button class="more-options" {size} expanded={is_open} onclick={on_change.reform(move |_| !is_open)}>
            { label!("more-options") }
        </Button>
    }
}
