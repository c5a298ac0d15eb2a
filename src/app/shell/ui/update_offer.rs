//! Offers to reload when a new version of the page is available, and to repeat a failed download. This is a separate
//! Yew application, so it appears on every screen, and other notices do not replace it.

use super::failed_downloads;
use crate::app::common::ui::bridge::{Bridge, payload};
use crate::app::common::ui::button::Button;
use crate::label;
use crate::report::wording::language;
use crate::text::Notice;
use gloo_events::EventListener;
use gloo_utils::document;
use yew::prelude::*;

#[component]
pub fn UpdateOffer() -> Html {
    let (is_offered, redraw) = (use_state_eq(|| false), use_force_update());
    let (offer_setter, dismiss_setter) = (is_offered.setter(), is_offered.setter());
    let failed_names = use_state_eq(String::new);
    let failure_setter = failed_names.setter();
    // The memo keeps the listeners registered for as long as the component exists.
    use_memo((), move |()| {
        [
            EventListener::new(&document(), Bridge::UpdateReady.name(), move |_| offer_setter.set(true)),
            EventListener::new(&document(), Bridge::LanguageChanged.name(), move |_| redraw.force_update()),
            EventListener::new(&document(), Bridge::FailedDownloads.name(), move |event| {
                failure_setter.set(payload(event));
            }),
        ]
    });
    let (text, reload_label) = (language().notice_text(&Notice::Newer), language().notice_button(&Notice::Newer));
    html! {
        <>
            { failed_downloads::notices(&failed_names) }
            if *is_offered {
                <p>
                    { text }
                    <Button onclick={|_| Bridge::LoadUpdate.send("")}>{ reload_label }</Button>
                    <Button onclick={move |_| dismiss_setter.set(false)}>{ label!("notice-later") }</Button>
                </p>
            }
        </>
    }
}
