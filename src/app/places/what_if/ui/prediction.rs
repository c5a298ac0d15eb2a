//! Renders *Change a rule*, the first tab of *What if?*. The user chooses a
//! [change](crate::app::places::what_if::model::rule_change::RuleChange) to the protocol and guesses its impact. The
//! verdict then comes with a counterexample, or with an argument and an experiment.

use super::cards::{cards, title};
use super::counterexample::Evidence;
use super::results::outcome;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{self, switch};
use crate::app::common::ui::select::Select;
use crate::app::common::view::counterexample::example;
use crate::app::common::view::wording::language;
use crate::app::panels::rules::view::wording as rule_wording;
use crate::app::panels::why::view::text::argument;
use crate::app::places::what_if::model::choice::{Choice, NODES_MAX};
use crate::app::places::what_if::model::state::{Activity, Finding, Tab, WhatIf, WhatIfMsg};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::label;
use crate::raft::{Impact, QUORUM, Quorum};
use std::rc::Rc;
use yew::prelude::*;

fn impact_name(impact: Impact) -> String {
    match impact {
        Impact::Safe => label!("what-if-safe"),
        Impact::Slower => label!("what-if-slower"),
        Impact::NoProgress => label!("what-if-no-progress"),
        _ => label!("what-if-unsafe"),
    }
}

fn quorum_fields(choice: Choice, send: &Callback<WhatIfMsg>) -> Html {
    let values = [choice.nodes, choice.quorum.election, choice.quorum.commit];
    let field = |(index, name): (usize, String)| {
        let options: Rc<[String]> =
            (1..=if index == 0 { NODES_MAX } else { choice.nodes }).map(|it| it.to_string()).collect();
        let on_change = send.reform(move |selected: usize| {
            let mut values = values;
            values[index] = u8::try_from(selected + 1).unwrap_or(1);
            let [nodes, election, commit] = values;
            WhatIfMsg::Choose(Choice { nodes, quorum: Quorum::new(election.min(nodes), commit.min(nodes)), ..choice })
        });
        html! { <label class="field">{ name }<Select {options} selected={usize::from(values[index] - 1)} {on_change} /></label> }
    };
    let names = [label!("setting-nodes"), label!("what-if-election-quorum"), label!("what-if-commit-quorum")];
    html! { <div class="fields">{ for names.into_iter().enumerate().map(field) }</div> }
}

fn safety_argument(choice: Choice) -> String {
    let Choice { nodes, quorum, name } = choice;
    if name == QUORUM {
        let message = if quorum.intersects(nodes) { "what-if-quorums-intersect" } else { "what-if-quorums-disjoint" };
        label!(message, nodes = nodes, election = quorum.election, commit = quorum.commit)
    } else {
        argument(name)
    }
}

fn verdict(state: &WhatIf) -> Html {
    let heading = |impact: Impact| {
        let guess = state.guess.map(|guess| label!("what-if-your-guess", guess = impact_name(guess)));
        let class = classes!("headline", "verdict", (impact == Impact::Unsafe).then_some("alarm"));
        html! { <><h3 {class}>{ impact_name(impact) }</h3>if let Some(guess) = guess { <p class="note">{ guess }</p> }</> }
    };
    match &state.finding {
        None => Html::default(),
        Some(Finding::Counterexample(catch)) => html! {
            <>
                { heading(Impact::Unsafe) }
                <p class="says">{ catch.says.clone() }</p>
                if matches!(state.activity, Activity::Searching(_)) {
                    <p class="note">{ language().made_small(catch.acts, catch.events, false) }</p>
                }
            </>
        },
        Some(Finding::Nothing { events, runs }) => html! {
            <>
                if state.is_search_complete {
                    { heading(state.choice.impact()) }
                    <p class="says">{ safety_argument(state.choice) }</p>
                }
                <p class="note" aria-live="off">
                    { if *runs == 0 { label!("what-if-searching") } else { label!("what-if-searched", millions = format!("{:.1}", *events as f64 / 1e6), runs = *runs) } }
                </p>
            </>
        },
    }
}

/// The counterexample, if there is one, and the buttons that open a run with the change.
fn evidence(state: &WhatIf, context: &PanelContext<'_>, send: &Callback<WhatIfMsg>) -> Option<Html> {
    let finding = state.finding.as_ref().filter(|_| !matches!(state.activity, Activity::Searching(_)))?;
    let (choice, protocol) = (state.choice, &context.session.base().protocol);
    let link = match finding {
        Finding::Counterexample(catch) => catch.run.as_str(),
        // A rule that can be disabled safely has a stored run that shows the cost.
        Finding::Nothing { .. } if choice.variant().is_none() => example(choice.family(protocol.family()), choice.name),
        Finding::Nothing { .. } => "",
    };
    let open = controls::send(Effect::Runs(RunsMsg::Given(link.to_owned())), context.send);
    let start = |name: String, keeps_changes| {
        html! { <Button onclick={controls::send(WhatIfMsg::Start { keeps_changes }, send)}>{ name }</Button> }
    };
    let buttons = html! {
        <p class="do">
            if !link.is_empty() {
                <Button kind={ButtonKind::Primary} onclick={open}>{ label!("what-if-step-through") }</Button>
            }
            { start(label!("what-if-start"), false) }
            if !protocol.changes().is_empty() { { start(label!("what-if-add"), true) } }
        </p>
    };
    Some(match finding {
        Finding::Counterexample(_) => html! { <Evidence link={link.to_owned()}>{ buttons }</Evidence> },
        Finding::Nothing { .. } => buttons,
    })
}

pub fn tab(state: &WhatIf, context: &PanelContext<'_>, send: &Callback<WhatIfMsg>) -> Html {
    let (choice, protocol) = (state.choice, &context.session.base().protocol);
    let guesses = [Impact::Safe, Impact::Slower, Impact::NoProgress, Impact::Unsafe]
        .map(|impact| (impact_name(impact), state.guess == Some(impact), WhatIfMsg::Guess(impact)));
    let on_choose = send.reform(move |name| WhatIfMsg::Choose(Choice { name, ..choice }));
    let has_verdict = state.finding.is_some() && state.is_search_complete && state.activity == Activity::Idle;
    let (name, msg) = match state.activity {
        Activity::Idle => (label!("what-if-find-out"), WhatIfMsg::FindOut),
        _ => (label!("search-stop"), WhatIfMsg::Cancel),
    };
    html! {
        <div class="columns">
            { cards(protocol.family(), choice.name, &on_choose) }
            <section class="card prediction" aria-labelledby="change">
                <h2 id="change" tabindex="-1">{ title(choice.name) }</h2>
                if choice.name == QUORUM {
                    { quorum_fields(choice, send) }
                } else if let Some(variant) = choice.variant() {
                    <dl class="comparison">
                        <dt>{ label!("what-if-standard-rule") }</dt><dd>{ rule_wording(variant.standard_rule()) }</dd>
                        <dt>{ label!("rules-changed") }</dt><dd>{ rule_wording(variant.rule()) }</dd>
                    </dl>
                } else {
                    <dl class="comparison"><dt>{ label!("what-if-standard-rule") }</dt><dd>{ language().switch(choice.name) }</dd></dl>
                }
                if !has_verdict {
                    <div class="field"><p>{ label!("what-if-guess") }</p>{ switch(label!("what-if-guess"), guesses, send) }</div>
                    <p class="do"><Button kind={ButtonKind::Primary} onclick={send.reform(move |_| msg.clone())}>{ name }</Button></p>
                }
                <div class="finding-line" role="status">{ verdict(state) }</div>
                { outcome(state, Tab::Rule, send) }
                { evidence(state, context, send) }
                if !protocol.changes().is_empty() {
                    <p class="note start">
                        { label!("what-if-run-is-changed") }{ " " }
                        <Button size={ButtonSize::Small} onclick={controls::send(WhatIfMsg::StartUnchanged, send)}>{ label!("what-if-start-unchanged") }</Button>
                    </p>
                }
            </section>
        </div>
    }
}
