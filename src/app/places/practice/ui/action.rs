//! The messages of the practice page, and links within it.

use crate::app::common::ui::address;
use crate::app::places::practice::model::Request;
use crate::app::shell::ui::header::HeaderMsg;
use yew::prelude::*;

pub enum Action {
    Open(Request),
    AddressChanged,
    Header(HeaderMsg),
    Answer(AnswerMsg),
}

/// The messages of the answer form and its feedback.
pub enum AnswerMsg {
    /// The text of an input changed.
    Edit(usize, String),
    /// An option of an input was selected.
    Select(usize, u64),
    Submit,
    /// Continue with another problem.
    Next,
}

/// A link that is followed without reloading the page.
pub fn link(text: String, request: Request, is_current: bool, on: &Callback<Action>) -> Html {
    let onclick =
        on.filter_reform(move |event: MouseEvent| address::intercept(&event).then_some(Action::Open(request)));
    html! {
        <a href={address::of_practice(Some(request))} aria-current={is_current.then_some("true")}
            onclick={move |event| { onclick.emit(event); }}>{ text }</a>
    }
}
