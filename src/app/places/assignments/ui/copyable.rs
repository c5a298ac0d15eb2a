//! A read-only text with a button that copies it.

use crate::app::common::ui::button::ButtonKind;
use crate::app::common::ui::clipboard::CopyButton;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CopyableProps {
    pub field_label: String,
    pub text: String,
    pub button_label: String,
    /// Further buttons.
    pub children: Html,
}

#[component]
pub fn Copyable(CopyableProps { field_label, text, button_label, children }: &CopyableProps) -> Html {
    let last_copied_text = use_state(String::new);
    html! {
        <>
            <label class="field copyable">
                { field_label.clone() }
                <textarea readonly=true value={text.clone()} />
            </label>
            <div class="do">
                <CopyButton
                    kind={ButtonKind::Primary}
                    label={button_label.clone()}
                    text={text.clone()}
                    {last_copied_text}
                />
                { children.clone() }
            </div>
        </>
    }
}
