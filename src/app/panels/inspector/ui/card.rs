//! Draws the inspector, the card that describes the selected message, timer, node, entry, link or client. Each action
//! on the selection is an [`Offer`], which becomes a button and may have a keyboard shortcut.

use super::details::details;
use super::event::{comparison_table, reaction_text};
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::sentence::render_sentence;
use crate::app::panels::inspector::model::card::{Inspection, Pager};
use crate::app::panels::inspector::view::event::EventStatus;
use crate::app::panels::rules::ui::rule_statement;
use crate::app::panels::rules::view::AppliedRule;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::report::flights::message_of;
use crate::sim::FlightName;
use yew::prelude::*;

fn offer_button(offer: &Offer, kind: ButtonKind, size: ButtonSize, on_effect: &Callback<Effect>) -> Html {
    let key = offer.shortcut_key.map(String::from);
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
    let page_button = |arrow: &'static str, accessible_name: String, message: FlightName| {
        html! {
            <Button
                kind={ButtonKind::Quiet}
                size={ButtonSize::Small}
                label={accessible_name}
                onclick={click_handler(Effect::Inspect(message.into()), on_effect)}
            >
                { arrow }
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
fn on_key_down(inspection: &Inspection, on_effect: &Callback<Effect>) -> Callback<KeyboardEvent> {
    let letter_keys = inspection
        .primary_offer
        .iter()
        .chain(&inspection.actions)
        .filter_map(|offer| Some((offer.shortcut_key?.to_string(), offer.effect.clone())));
    let arrow_keys = inspection.pager.iter().flat_map(|pager| [("ArrowUp", pager.previous), ("ArrowDown", pager.next)]);
    let arrow_keys = arrow_keys
        .filter(|_| inspection.details.is_none())
        .map(|(key, flight_name)| (key.to_owned(), Effect::Inspect(flight_name.into())));
    let shortcuts: Vec<_> = letter_keys
        .chain(arrow_keys)
        .chain(inspection.more_effect.clone().map(|toggle_details| ("A".to_owned(), toggle_details)))
        .collect();
    let on_effect = on_effect.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_typing = event.target_dyn_into::<web_sys::HtmlInputElement>().is_some();
        let can_be_shortcut = !(is_typing || event.ctrl_key() || event.meta_key() || event.alt_key());
        if let Some((_, effect)) =
            shortcuts.iter().find(|(key, _)| can_be_shortcut && key.eq_ignore_ascii_case(&event.key()))
        {
            event.prevent_default();
            on_effect.emit(effect.clone());
        }
    })
}

#[derive(PartialEq, Eq, Properties)]
struct ScrollToTopProps {
    subject: String,
}

/// All cards share one element, so a new one would keep the scroll position of the last.
#[component]
fn ScrollToTop(ScrollToTopProps { subject }: &ScrollToTopProps) -> Html {
    use_effect_with(subject.clone(), |_| {
        if let Ok(Some(card)) = gloo_utils::document().query_selector(".inspector.selected") {
            card.set_scroll_top(0);
        }
    });
    Html::default()
}

pub fn inspector(
    inspection: &Inspection,
    &PanelContext { run, session, on_effect, on_sentence }: &PanelContext<'_>,
) -> Html {
    let disabled_rules = session.base().protocol.switched_off();
    let rule_item = |applied_rule: &AppliedRule| {
        let is_disabled = applied_rule.rule.switch.is_some_and(|setting| disabled_rules.contains(&setting));
        html! { <li>{ rule_statement(applied_rule.rule, Some(applied_rule), is_disabled) }</li> }
    };
    let rule_items = inspection.rules.iter().map(rule_item);
    let action_button = |offer| offer_button(offer, ButtonKind::Secondary, ButtonSize::Medium, on_effect);
    let can_drag = inspection.primary_offer.is_some()
        && inspection
            .event
            .as_ref()
            .is_some_and(|view| view.event_status == EventStatus::Pending && message_of(view.name).is_some());
    // While the user steps from message to message, the buttons stay in place.
    let has_fixed_layout = inspection.is_selected
        && inspection.event.is_some()
        && inspection.rules.is_empty()
        && inspection.details.is_none()
        && run.is_sandbox();
    let class =
        classes!("inspector", inspection.is_selected.then_some("selected"), has_fixed_layout.then_some("steady"));
    html! {
        <>
            <section
                {class}
                tabindex="0"
                aria-labelledby="inspector-title"
                onkeydown={on_key_down(inspection, on_effect)}
            >
                <ScrollToTop subject={inspection.title.clone()} />
                <div class="inspector-bar">
                    <h2 id="inspector-title" data-announce={inspection.is_selected.then_some("true")}>
                        { inspection.title.clone() }
                    </h2>
                    if let Some(viewpoint_offer) = &inspection.viewpoint_offer {
                        { offer_button(viewpoint_offer, ButtonKind::Text, ButtonSize::Small, on_effect) }
                    }
                    if let Some(message_pager) = inspection.pager {
                        { pager(message_pager, on_effect) }
                    }
                    if inspection.is_selected {
                        <Button
                            kind={ButtonKind::Quiet}
                            size={ButtonSize::Small}
                            label={label!("panel-close")}
                            onclick={click_handler(Effect::View(ViewMsg::Select(None)), on_effect)}
                        >
                            { "✕" }
                        </Button>
                    }
                </div>
                { inspection.event.as_ref().map(comparison_table).unwrap_or_default() }
                if inspection.is_selected {
                    <p class="effect" data-announce={(!run.is_moving).to_string()}>
                        if let Some(event) = &inspection.event {
                            { reaction_text(event, session.names()) }
                        }
                        { render_sentence(&inspection.text, session.names(), on_sentence) }
                        { " " }
                        <cite>
                            { inspection.text.reference }
                        </cite>
                        { " " }
                        if let Some(timer_offer) = &inspection.timer_offer {
                            { offer_button(timer_offer, ButtonKind::Text, ButtonSize::Medium, on_effect) }
                        }
                    </p>
                    <p class="buttons actions">
                        if let Some(primary_offer) = &inspection.primary_offer {
                            { offer_button(primary_offer, ButtonKind::Primary, ButtonSize::Medium, on_effect) }
                        }
                        <>
                            { for inspection.actions.iter().map(action_button) }
                        </>
                        if let Some(toggle_details) = &inspection.more_effect {
                            <Button
                                kind={ButtonKind::Quiet}
                                class="more"
                                expanded={inspection.details.is_some()}
                                onclick={click_handler(toggle_details.clone(), on_effect)}
                            >
                                { label!("toolbar-more") }
                            </Button>
                        }
                    </p>
                }
                { inspection.details.as_ref().map(|content| details(content, on_effect)).unwrap_or_default() }
                if !inspection.rules.is_empty() {
                    <ol class="rule-list" aria-label={label!("rules-applied")}>{ for rule_items }</ol>
                }
            </section>
            if has_fixed_layout {
                <p class="note drag-hint">{ if can_drag { label!("inspector-drag") } else { String::new() } }</p>
            }
        </>
    }
}
