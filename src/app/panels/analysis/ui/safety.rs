//! The *Safety* part of *Analysis*: each property and its first violation.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::report::wording;
use crate::session::Session;
use crate::sim::Property;
use yew::prelude::*;

/// `on_shrink` starts a search for a shorter run with the same violation.
pub fn properties(session: &Session, on_effect: &Callback<Effect>, on_shrink: &Callback<()>) -> Html {
    let (phrases, violations) = (wording::phrases(session), session.sim().violations());
    let seek_button = |text: String, step: u64| {
        let onclick = on_effect.reform(move |_| Effect::Playback(PlaybackMsg::GoToStep(step)));
        html! { <Button {onclick}>{ text }</Button> }
    };
    let property_item = |property: Property| {
        let (name, meaning) = phrases.property(property);
        let violation = violations.iter().find(|violation| violation.property == property);
        let status_text = if violation.is_some() { label!("panel-violated") } else { label!("panel-holds") };
        html! {
            <>
                <dt class={violation.map(|_| "alarm")}>{ format!("{name}: {status_text}") }</dt>
                <dd>
                    { meaning }
                    if let Some(violation) = violation {
                        <p class="alarm">{ wording::plain(session, &wording::violation(session, violation)) }</p>
                        <p class="do">
                            { seek_button(label!("panel-go-to-preceding-event"), violation.step.saturating_sub(1)) }
                            { seek_button(label!("page-go-there"), violation.step) }
                        </p>
                    }
                </dd>
            </>
        }
    };
    let on_shrink_click = on_shrink.reform(|_| ());
    html! {
        <section class="analysis scrolls" tabindex="0" aria-label={label!("panel-safety")}>
            if !violations.is_empty() {
                <p class="do">
                    <Button kind={ButtonKind::Primary} onclick={on_shrink_click}>{ label!("search-shrink") }</Button>
                </p>
            }
            <dl
                class="promises"
            >
                { for Property::ALL.map(property_item) }
            </dl>
        </section>
    }
}
