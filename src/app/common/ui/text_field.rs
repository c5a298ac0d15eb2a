//! A single-line text field that reports its value on blur or `Enter`.

use super::number_field::input_value;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct TextProps {
    #[prop_or_default]
    pub id: Option<&'static str>,
    /// The accessible name, if no label provides it.
    #[prop_or_default]
    pub label: Option<String>,
    /// The maximum length, as in the `maxlength` attribute.
    pub max_length: u32,
    pub text: String,
    /// Receives the new text on blur or `Enter`.
    pub on_change: Callback<String>,
}

/// The field keeps uncommitted text when its parent renders again.
#[component]
pub fn Text(props: &TextProps) -> Html {
    let TextProps { id, label, max_length, text, on_change } = props;
    let draft = use_state_eq(|| text.clone());
    use_effect_with(text.clone(), {
        let draft = draft.setter();
        move |text| draft.set(text.clone())
    });
    let on_input = {
        let draft = draft.setter();
        Callback::from(move |event: InputEvent| draft.set(input_value(&event)))
    };
    let on_commit = on_change.reform(|event: Event| event.target_unchecked_into::<web_sys::HtmlInputElement>().value());
    html! {
        <input
            id={*id}
            type="text"
            maxlength={max_length.to_string()}
            autocomplete="off"
            aria-label={label.clone()}
            value={(*draft).clone()}
            oninput={on_input}
            onchange={on_commit}
        />
    }
}
