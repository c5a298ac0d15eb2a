//! The *Rules* tab. It lists the rules of the protocol, and marks those that the last event applied. Each rule unfolds
//! into buttons that run until it applies, or show what happens if it is disabled or changed.

pub mod states;

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::{click_handler, scroll_into_view, use_effect_before_paint};
use crate::app::panels::rules::view::{AppliedRule, Rules, wording};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, ProtocolSettings, Variant};
use crate::report::counterexample::counterexample_link;
use crate::report::wording::{language, rule_change_name};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RuleListProps {
    pub rules: Rc<Rules>,

    pub is_playing: bool,
    /// The settings of the run, which can change rules.
    pub protocol: Option<ProtocolSettings>,
    /// The rule that a search has led to. The panel then lists its protocol, which may not be the run's.
    pub search_result: Option<(Family, &'static ProtocolRule)>,
    pub on_effect: Callback<Effect>,
    pub on_variant: Callback<Variant>,
}

/// The CSS class, the symbol and the accessible name of a rule's outcome.
fn outcome_badge(applied_rule: &AppliedRule) -> (&'static str, &'static str, String) {
    match applied_rule.passed {
        Some(true) => ("passed", "✓", label!("rules-passed")),
        Some(false) => ("failed", "✗", label!("rules-failed")),
        None => ("taken", "→", label!("rules-action")),
    }
}

/// A rule with its source and, if it was applied, its outcome and the values compared.
pub fn rule_statement(rule: &ProtocolRule, applied_rule: Option<&AppliedRule>, is_disabled: bool) -> Html {
    html! {
        <>
            if let Some((_, sign, outcome_name)) = applied_rule.map(outcome_badge) {
                <span class="verdict" role="img" aria-label={outcome_name}>{ sign }</span>
            }
            // Only a deliberately changed rule has no source to cite.
            if rule.source.is_empty() {
                <b class="alarm">{ label!("rules-changed") }{ ": " }</b>
            }
            { wording(rule) }
            { " " }
            <cite>{ rule.source }</cite>
            { " " }
            if is_disabled {
                <b class="alarm">{ label!("rules-disabled") }</b>
                { " " }
            }
            if let Some(applied_rule) = applied_rule {
                <span class="values">{ applied_rule.values.join("; ") }</span>
            }
        </>
    }
}

fn rule_item(rule: &'static ProtocolRule, applied_rule: Option<&AppliedRule>, props: &RuleListProps) -> Html {
    let RuleListProps { rules, on_effect, search_result, .. } = props;
    let is_search_result = search_result.is_some_and(|(_, search_result)| search_result == rule);
    let class =
        classes!(applied_rule.map(outcome_badge).map(|(class, ..)| class), is_search_result.then_some("search-target"));
    // A rule of the other protocol cannot apply to this run, so it gets no buttons.
    if search_result.is_some_and(|(family, _)| family != rules.family) {
        return html! {
            <li {class} tabindex={is_search_result.then_some("-1")}>{ rule_statement(rule, None, false) }</li>
        };
    }
    // Each rule that can be disabled has a stored run that goes wrong without it.
    let is_disabled = rule.switch.is_some_and(|switch| rules.disabled.contains(&switch));
    let open_counterexample = rule.switch.map(|switch| {
        let family = rules.family;
        on_effect
            .reform(move |_: MouseEvent| Effect::OpenExample(counterexample_link(family, switch.into()).to_owned()))
    });
    let variant = |&variant: &Variant| {
        let button_label = label!("rules-what-if", change = rule_change_name(variant.into()));
        html! { <Button onclick={props.on_variant.reform(move |_| variant)}>{ button_label }</Button> }
    };
    let variant_buttons = Variant::ALL.iter().filter(|variant| variant.standard_rule() == rule).map(variant);
    // The last rule applied counts as the deciding one, and starts unfolded.
    let is_deciding = applied_rule
        .zip(rules.applied.last())
        .is_some_and(|(applied_rule, last_applied)| std::ptr::eq(applied_rule, last_applied));
    html! {
        <li
            {class}
            tabindex={is_search_result.then_some("-1")}
            aria-current={applied_rule.is_some().then_some("true")}
            data-deciding={is_deciding.then_some("")}
        >
            <details open={is_deciding || is_search_result}>
                <summary>{ rule_statement(rule, applied_rule, is_disabled) }</summary>
                <p class="buttons small">
                    <Button
                        size={ButtonSize::Small}
                        onclick={click_handler(Effect::Playback(PlaybackMsg::UntilRule(rule)), on_effect)}
                    >
                        { label!("rules-breakpoint") }
                    </Button>
                    if let Some(onclick) = open_counterexample {
                        <Button size={ButtonSize::Small} {onclick}>{ label!("rules-without") }</Button>
                    }
                    { for variant_buttons }
                </p>
            </details>
        </li>
    }
}

#[component]
pub fn RuleList(props: &RuleListProps) -> Html {
    let (rules, list_ref) = (&props.rules, use_node_ref());
    // Scrolls to the deciding rule after each event, which the caption identifies. During playback the list changes too
    // often to follow, and scrolling it would force a layout each time.
    let is_following = !props.is_playing && props.search_result.is_none();
    use_effect_before_paint(is_following.then(|| rules.caption.clone()), {
        let list_ref = list_ref.clone();
        move || {
            if is_following {
                scroll_into_view(&list_ref, "[data-deciding]");
            }
        }
    });
    let topic = |(topic, topic_rules): &(&str, &[&'static ProtocolRule])| {
        let applied = |rule: &ProtocolRule| rules.applied.iter().rfind(|applied_rule| applied_rule.rule == rule);
        // If the run changes a rule, the changed version follows the standard one.
        let listed_rules = topic_rules.iter().flat_map(|&rule| {
            [rule].into_iter().chain(props.protocol.as_ref().and_then(|settings| settings.changed_rule(rule)))
        });
        html! {
            <>
                <h2>{ label!(&format!("topic-{topic}")) }</h2>
                <ul>{ for listed_rules.map(|rule| rule_item(rule, applied(rule), props)) }</ul>
            </>
        }
    };
    let family = props.search_result.map_or(rules.family, |(family, _)| family);
    let [listed_protocol, running_protocol] =
        [family, rules.family].map(|family| language().terminology_of(family).protocol);
    html! {
        <>
            if family != rules.family {
                <p class="hint">
                    { label!("rules-other-protocol", listed = listed_protocol, running = running_protocol) }
                </p>
            }
            <div
                class="rule-list scrolls"
                ref={list_ref}
            >
                { for family.rulebook().iter().map(topic) }
                <p class="hint">{ label!("rules-sources") }</p>
            </div>
        </>
    }
}
