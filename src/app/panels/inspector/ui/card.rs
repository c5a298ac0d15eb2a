//! Draws the inspector, the card that describes the selected message, timer, node, entry, link or client. Each action
//! on the selection is an [`Offer`], which becomes a button and may have a keyboard shortcut.

use super::details::details;
use super::event::{comparison_table, reaction_text};
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::sentence::render_sentence;
use crate::app::common::view::flights::message_of;
use crate::app::panels::inspector::model::card::{Inspection, Pager};
use crate::app::panels::inspector::view::event::EventStatus;
use crate::app::panels::rules::ui::rule_statement;
use crate::app::panels::rules::view::AppliedRule;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::sim::FlightName;
use yew::prelude::*;

fn show_offer(offer: &Offer, kind: ButtonKind, size: ButtonSize, on_effect: &Callback<Effect>) -> Html {
    let key = offer.key.map(String::from);
    html! {
        <Button
            {kind}
            {size}
            title={key.clone().map(|key| label!("inspector-key", key = key))}
            attribute={key.map(|key| ("aria-keyshortcuts", key))}
            onclick={click_handler(offer.effect.clone(), on_effect)}
        >
            { offer.text.clone() }
        </Button>
    }
}

/// The buttons that go to the previous and the next message in flight.
fn pager(pager: Pager, on_effect: &Callback<Effect>) -> Html {
    let page_button = |sign: &'static str, name: String, message: FlightName| {
        html! {
            <Button
                kind={ButtonKind::Quiet}
                size={ButtonSize::Small}
                label={name}
                onclick={click_handler(Effect::Inspect(message.into()), on_effect)}
            >
                { sign }
            </Button>
        }
    };
    html! {
        <p class="pager">
            { page_button("‹", label!("inspector-previous-message"), pager.previous) }
            { format!("{}/{}", pager.number, pager.count) }
            { page_button("›", label!("inspector-next-message"), pager.next) }
        </p>
    }
}

/// Letters select the actions, and A toggles *More*. While that is folded, the up and down arrows go through the
/// messages in flight.
fn on_key_down(card: &Inspection, on_effect: &Callback<Effect>) -> Callback<KeyboardEvent> {
    let letters = card
        .primary
        .iter()
        .chain(&card.actions)
        .filter_map(|offer| Some((offer.key?.to_string(), offer.effect.clone())));
    let arrow_keys = card.pager.iter().flat_map(|pager| [("ArrowUp", pager.previous), ("ArrowDown", pager.next)]);
    let arrow_keys =
        arrow_keys.filter(|_| card.details.is_none()).map(|(key, name)| (key.to_owned(), Effect::Inspect(name.into())));
    let shortcuts: Vec<_> =
        letters.chain(arrow_keys).chain(card.more.clone().map(|more| ("A".to_owned(), more))).collect();
    let on_effect = on_effect.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_typing = event.target_dyn_into::<web_sys::HtmlInputElement>().is_some();
        let is_plain = !(is_typing || event.ctrl_key() || event.meta_key() || event.alt_key());
        if let Some((_, effect)) = shortcuts.iter().find(|(key, _)| is_plain && key.eq_ignore_ascii_case(&event.key()))
        {
            event.prevent_default();
            on_effect.emit(effect.clone());
        }
    })
}

pub fn inspector(card: &Inspection, &PanelContext { run, session, on_effect, on_sentence }: &PanelContext<'_>) -> Html {
    let disabled_rules = session.base().protocol.switched_off();
    let rule_item = |applied: &AppliedRule| {
        let is_disabled = applied.rule.switch.is_some_and(|setting| disabled_rules.contains(&setting));
        html! { <li>{ rule_statement(applied.rule, Some(applied), is_disabled) }</li> }
    };
    let rule_items = card.rules.iter().map(rule_item);
    let action_button = |offer| show_offer(offer, ButtonKind::Secondary, ButtonSize::Medium, on_effect);
    let can_drag = card.primary.is_some()
        && card.event.as_ref().is_some_and(|view| view.when == EventStatus::Pending && message_of(view.name).is_some());
    // While the user steps from message to message, the buttons stay in place.
    let has_fixed_layout =
        card.is_selected && card.event.is_some() && card.rules.is_empty() && card.details.is_none() && run.is_sandbox();
    let class = classes!("inspector", card.is_selected.then_some("selected"), has_fixed_layout.then_some("steady"));
    html! {
        <>
            <section {class} tabindex="0" aria-labelledby="inspector-title" onkeydown={on_key_down(card, on_effect)}>
                <div class="inspector-bar">
                    <h2 id="inspector-title" aria-live={card.is_selected.then_some("polite")}>
                        { card.title.clone() }
                    </h2>
                    if let Some(view) = &card.view {
                        { show_offer(view, ButtonKind::Text, ButtonSize::Small, on_effect) }
                    }
                    if let Some(it) = card.pager {
                        { pager(it, on_effect) }
                    }
                    if card.is_selected {
                        <Button
                            kind={ButtonKind::Quiet}
                            size={ButtonSize::Small}
                            label={label!("panel-close")}
                            onclick={click_handler(Effect::View(ViewMsg::Choose(None)), on_effect)}
                        >
                            { "✕" }
                        </Button>
                    }
                </div>
                { card.event.as_ref().map(comparison_table).unwrap_or_default() }
                if card.is_selected {
                    <p class="effect" aria-live={if run.is_moving { "off" } else { "polite" }}>
                        { card.event.as_ref().map(|event| reaction_text(event, session.names())).unwrap_or_default() }
                        { render_sentence(&card.text, session.names(), on_sentence) }
                        { " " }
                        <cite>{ card.text.reference }</cite>
                        { " " }
                        if let Some(timer) = &card.timer {
                            { show_offer(timer, ButtonKind::Text, ButtonSize::Medium, on_effect) }
                        }
                    </p>
                    <p class="buttons actions">
                        if let Some(primary) = &card.primary {
                            { show_offer(primary, ButtonKind::Primary, ButtonSize::Medium, on_effect) }
                        }
                        <>
                            { for card.actions.iter().map(action_button) }
                        </>
                        if let Some(more) = &card.more {
                            <Button
                                kind={ButtonKind::Quiet}
                                class="more"
                                expanded={card.details.is_some()}
                                onclick={click_handler(more.clone(), on_effect)}
                            >
                                { label!("toolbar-more") }
                            </Button>
                        }
                    </p>
                }
                { card.details.as_ref().map(|it| details(it, on_effect)).unwrap_or_default() }
                if !card.rules.is_empty() {
                    <ol class="rule-list" aria-label={label!("rules-applied")}>{ for rule_items }</ol>
                }
            </section>
            if has_fixed_layout {
                <p class="note drag-hint">{ if can_drag { label!("inspector-drag") } else { String::new() } }</p>
            }
        </>
    }
}
