//! A read-only text with a button that copies it.

use crate::app::common::ui::button::ButtonKind;
use crate::app::common::ui::clipboard::CopyButton;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CopyableProps {
    pub name: String,
    pub text: String,
    pub button: String,
    /// Further buttons.
    pub children: Html,
}

#[component]
pub fn Copyable(CopyableProps { name, text, button, children }: &CopyableProps) -> Html {
    let copied = use_state(String::new);
    html! {
        <>
            <label class="field copyable">
                { name.clone() }
                <textarea readonly=true value={text.clone()} />
            </label>
            <div class="do">
                <CopyButton kind={ButtonKind::Primary} label={button.clone()} text={text.clone()} {copied} />
                { children.clone() }
            </div>
        </>
    }
}
