//! A labelled field for a few lines of the user's own text.

use super::number_field::input_value;
use yew::prelude::*;

pub fn text_area(label: String, text: &str, placeholder: Option<String>, on_text: &Callback<String>) -> Html {
    let oninput = on_text.reform(|event| input_value(&event));
    html! {
        <label class="field">
            { label }
            <textarea rows="2" dir="auto" {placeholder} value={text.to_owned()} {oninput} />
        </label>
    }
}
