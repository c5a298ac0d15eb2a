//! *Change a rule*: choosing a change, guessing its effect, and the verdict.

use super::results::outcome;
use crate::app::common::ui::browser;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording;
use crate::app::find_violation::ui::form::found;
use crate::app::rules::view::wording as rule_wording;
use crate::app::saved_runs::model::current::RunsMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::panel::PanelContext;
use crate::app::what_if::model::choice::Choice;
use crate::app::what_if::model::state::{Activity, Finding, Tab, WhatIf, WhatIfMsg};
use crate::app::what_if::view::wording::argument;
use crate::label;
use crate::raft::{Family, Impact, ProtocolSettings, QUORUM, Quorum, Variant};
use std::rc::Rc;
use yew::prelude::*;

/// The largest cluster that is offered for separate quorum sizes.
const NODES_MAX: u8 = 9;

fn impact_name(impact: Impact) -> String {
    match impact {
        Impact::Safe => label!("what-if-safe"),
        Impact::Slower => label!("what-if-slower"),
        Impact::NoProgress => label!("what-if-no-progress"),
        _ => label!("what-if-unsafe"),
    }
}

fn change_field(choice: Choice, family: Family, send: &Callback<WhatIfMsg>) -> Html {
    let variants = Variant::ALL.iter().map(|variant| variant.name());
    let names: Vec<&'static str> =
        [QUORUM].into_iter().chain(variants).chain(ProtocolSettings::rules(family)).collect();
    let text = |&name: &&str| if name == QUORUM { label!("what-if-quorum") } else { wording::change(name) };
    let options: Rc<[String]> = names.iter().map(text).collect();
    let selected = names.iter().position(|&name| name == choice.name).unwrap_or(0);
    let on_change = send.reform(move |index: usize| WhatIfMsg::Choose(Choice { name: names[index], ..choice }));
    html! { <label class="field">{ label!("what-if-change") }<Select {options} {selected} {on_change} /></label> }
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

fn verdict(state: &WhatIf, on_open: &Callback<String>) -> Html {
    let heading = |impact: Impact| {
        let guess = state.guess.map(|guess| label!("what-if-your-guess", guess = impact_name(guess)));
        html! { <><h2 class="verdict">{ impact_name(impact) }</h2><p class="note">{ guess }</p></> }
    };
    match &state.finding {
        None => Html::default(),
        Some(Finding::Counterexample(catch)) => {
            html! { <>{ heading(Impact::Unsafe) }{ found(catch, state.activity != Activity::Searching, on_open) }</> }
        }
        Some(Finding::Nothing { events, runs }) => html! {
            <>
                if state.is_search_complete {
                    { heading(state.choice.impact()) }
                    <p>{ safety_argument(state.choice) }</p>
                }
                <p class="note" aria-live="off">
                    { if *runs == 0 { label!("what-if-searching") } else { label!("what-if-searched", millions = format!("{:.1}", *events as f64 / 1e6), runs = *runs) } }
                </p>
            </>
        },
    }
}

/// The buttons that open a run with the change, or without any.
fn run_buttons(context: &PanelContext<'_>, send: &Callback<WhatIfMsg>, on_open: &Callback<String>) -> Html {
    let (choice, protocol) = (context.page.what_if.choice, &context.session.base().protocol);
    let button = |name: String, msg: WhatIfMsg| html! { <button class="button" type="button" onclick={send.reform(move |_| msg.clone())}>{ name }</button> };
    let (family, on_open) = (choice.family(protocol.family()), on_open.clone());
    let open_example = move |_| {
        let on_open = on_open.clone();
        wasm_bindgen_futures::spawn_local(async move { on_open.emit(browser::broken(family, choice.name).await) });
    };
    html! {
        <p class="do">
            { button(label!("what-if-start"), WhatIfMsg::Start { keeps_changes: false }) }
            if !protocol.changes().is_empty() {
                { button(label!("what-if-add"), WhatIfMsg::Start { keeps_changes: true }) }
                { button(label!("what-if-start-unchanged"), WhatIfMsg::StartUnchanged) }
            }
            // For a variant, the button would give the answer away.
            if choice.name != QUORUM && choice.variant().is_none() {
                <button class="button" type="button" onclick={open_example}>{ label!("panel-show-me-what-breaks") }</button>
            }
        </p>
    }
}

pub fn tab(context: &PanelContext<'_>, send: &Callback<WhatIfMsg>) -> Html {
    let (state, family) = (&context.page.what_if, context.session.base().protocol.family());
    let (choice, on_open) = (state.choice, context.send.reform(|link| PageMsg::Runs(RunsMsg::Given(link))));
    let guess = |impact| {
        let is_chosen = state.guess == Some(impact);
        html! {
            <button type="button" aria-pressed={is_chosen.to_string()} onclick={send.reform(move |_| WhatIfMsg::Guess(impact))}>{ impact_name(impact) }</button>
        }
    };
    let (name, msg) = match state.activity {
        Activity::Idle => (label!("what-if-find-out"), WhatIfMsg::FindOut),
        _ => (label!("search-stop"), WhatIfMsg::Cancel),
    };
    html! {
        <div class="columns">
            <section>
                { change_field(choice, family, send) }
                if choice.name == QUORUM {
                    { quorum_fields(choice, send) }
                } else if let Some(variant) = choice.variant() {
                    <dl class="comparison">
                        <dt>{ label!("what-if-standard-rule") }</dt><dd>{ rule_wording(variant.standard_rule()) }</dd>
                        <dt>{ label!("rules-changed") }</dt><dd>{ rule_wording(variant.rule()) }</dd>
                    </dl>
                }
                <fieldset class="field">
                    <legend>{ label!("what-if-guess") }</legend>
                    <div class="switch">{ for [Impact::Safe, Impact::Slower, Impact::NoProgress, Impact::Unsafe].map(guess) }</div>
                </fieldset>
                <p class="do"><button class="button primary" type="button" onclick={send.reform(move |_| msg.clone())}>{ name }</button></p>
                { run_buttons(context, send, &on_open) }
            </section>
            <section>
                <div role="status">{ verdict(state, &on_open) }</div>
                { outcome(state, Tab::Rule, send) }
            </section>
        </div>
    }
}
