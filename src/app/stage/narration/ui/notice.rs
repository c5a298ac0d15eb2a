//! A status message that stays in view at the bottom of the sidebar.

use crate::app::common::view::wording::language;
use crate::text::Notice;
use yew::prelude::*;

pub fn notice(notice: &Notice, on: &Callback<()>) -> Html {
    let (says, offers) = language().notice(notice);
    html! {
        <p class="notice" role="status">
            { says }
            if let Some(offers) = offers {
                { " " }
                <button class="text-button" type="button" onclick={on.reform(|_| ())}>{ offers }</button>
            }
        </p>
    }
}
