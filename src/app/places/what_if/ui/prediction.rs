//! Renders *Change a rule*, the first tab of *What if?*. The user chooses a
//! [change](crate::app::places::what_if::model::proposal::Proposal) to the protocol and guesses its impact. The
//! verdict then comes with a counterexample, or with an argument and an experiment.

use super::cards::cards;
use super::counterexample::Evidence;
use super::results::experiment_outcome;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{self, segmented_control};
use crate::app::common::ui::select::Select;
use crate::app::panels::rules::view::wording as rule_wording;
use crate::app::places::what_if::model::proposal::{NODES_MAX, Proposal};
use crate::app::places::what_if::model::state::{Finding, Tab, WhatIf, WhatIfMsg, WorkerActivity};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::raft::{Impact, Quorum, RuleChange};
use crate::report::counterexample::counterexample_link;
use crate::report::why::text::rule_change_argument;
use crate::report::wording::language;
use crate::report::wording::rule_change_name;
use std::rc::Rc;
use yew::prelude::*;

fn impact_name(impact: Impact) -> String {
    match impact {
        Impact::Safe => label!("what-if-safe"),
        Impact::Slower => label!("what-if-slower"),
        Impact::NoProgress => label!("what-if-no-progress"),
        Impact::Unsafe => label!("what-if-unsafe"),
    }
}

/// Three drop-down lists: the size of the cluster (index 0), and the two quorum sizes, which cannot exceed it.
fn quorum_fields(proposal: Proposal, send: &Callback<WhatIfMsg>) -> Html {
    let sizes = [proposal.nodes, proposal.quorum.election, proposal.quorum.commit];
    let size_field = |(index, caption): (usize, String)| {
        let size_max = if index == 0 { NODES_MAX } else { proposal.nodes };
        let options: Rc<[String]> = (1..=size_max).map(|size| size.to_string()).collect();
        let on_change = send.reform(move |selected: usize| {
            let mut sizes = sizes;
            sizes[index] = u8::try_from(selected + 1).unwrap_or(1);
            let [nodes, election, commit] = sizes;
            let quorum = Quorum::new(election.min(nodes), commit.min(nodes));
            WhatIfMsg::Choose(Proposal { nodes, quorum, ..proposal })
        });
        html! {
            <label class="field">
                { caption }
                <Select {options} selected={usize::from(sizes[index] - 1)} {on_change} />
            </label>
        }
    };
    let names = [label!("setting-nodes"), label!("what-if-election-quorum"), label!("what-if-commit-quorum")];
    html! { <div class="fields">{ for names.into_iter().enumerate().map(size_field) }</div> }
}

fn safety_argument(proposal: Proposal) -> String {
    let Proposal { nodes, quorum, change } = proposal;
    if change == RuleChange::Quorum {
        let message_id =
            if quorum.intersects(nodes) { "what-if-quorums-intersect" } else { "what-if-quorums-disjoint" };
        label!(message_id, nodes = nodes, election = quorum.election, commit = quorum.commit)
    } else {
        rule_change_argument(change)
    }
}

fn search_progress(events: u64, runs: u64) -> String {
    let million_events = format!("{:.1}", events as f64 / 1e6);
    if runs == 0 {
        label!("what-if-searching")
    } else {
        label!("what-if-searched", millions = million_events, runs = runs)
    }
}

/// The change's impact beside the user's guess. While the worker is busy, it reports how many runs have been searched,
/// or how far the counterexample has been shrunk.
fn verdict(what_if: &WhatIf) -> Html {
    let heading = |impact: Impact| {
        let guess = what_if.guess.map(|guess| label!("what-if-your-guess", guess = impact_name(guess)));
        let class = classes!("headline", "verdict", (impact == Impact::Unsafe).then_some("alarm"));
        html! {
            <>
                <h3 {class}>{ impact_name(impact) }</h3>
                if let Some(guess) = guess {
                    <p class="note">{ guess }</p>
                }
            </>
        }
    };
    match &what_if.finding {
        None => Html::default(),
        Some(Finding::Counterexample(counterexample)) => html! {
            <>
                { heading(Impact::Unsafe) }
                <p class="says">{ counterexample.description.clone() }</p>
                if matches!(what_if.activity, WorkerActivity::Searching(_)) {
                    <p class="note">
                        { language().shrink_progress(counterexample.action_count, counterexample.event_count, false) }
                    </p>
                }
            </>
        },
        Some(Finding::Nothing { event_count: events, run_count: runs }) => html! {
            <>
                if what_if.is_search_complete {
                    { heading(what_if.proposal.impact()) }
                    <p class="says">{ safety_argument(what_if.proposal) }</p>
                }
                <p
                    class="note"
                    data-announce="false"
                >
                    { search_progress(*events, *runs) }
                </p>
            </>
        },
    }
}

/// The counterexample, if there is one, and the buttons that open a run with the change.
fn evidence(what_if: &WhatIf, context: &PanelContext<'_>, send: &Callback<WhatIfMsg>) -> Option<Html> {
    let finding = what_if.finding.as_ref().filter(|_| !matches!(what_if.activity, WorkerActivity::Searching(_)))?;
    let (proposal, protocol) = (what_if.proposal, &context.session.base().protocol);
    let link = match finding {
        Finding::Counterexample(counterexample) => counterexample.link.as_str(),
        // A rule that can be disabled safely has a stored run that shows the cost.
        Finding::Nothing { .. } if proposal.variant().is_none() => {
            counterexample_link(proposal.family(protocol.family()), proposal.change)
        }
        Finding::Nothing { .. } => "",
    };
    let on_open = controls::click_handler(Effect::OpenExample(link.to_owned()), context.on_effect);
    let start_button = |caption: String, keeps_changes| {
        html! {
            <Button onclick={controls::click_handler(WhatIfMsg::Start { keeps_changes }, send)}>{ caption }</Button>
        }
    };
    let buttons = html! {
        <p class="do">
            if !link.is_empty() {
                <Button kind={ButtonKind::Primary} onclick={on_open}>{ label!("what-if-step-through") }</Button>
            }
            { start_button(label!("what-if-start"), false) }
            if !protocol.changes().is_empty() {
                { start_button(label!("what-if-add"), true) }
            }
        </p>
    };
    Some(match finding {
        Finding::Counterexample(_) => html! { <Evidence run_link={link.to_owned()}>{ buttons }</Evidence> },
        Finding::Nothing { .. } => buttons,
    })
}

pub fn tab(what_if: &WhatIf, context: &PanelContext<'_>, send: &Callback<WhatIfMsg>) -> Html {
    let (proposal, protocol) = (what_if.proposal, &context.session.base().protocol);
    let guess_options = [Impact::Safe, Impact::Slower, Impact::NoProgress, Impact::Unsafe]
        .map(|impact| (impact_name(impact), what_if.guess == Some(impact), WhatIfMsg::Guess(impact)));
    let on_choose = send.reform(move |change| WhatIfMsg::Choose(Proposal { change, ..proposal }));
    let has_verdict =
        what_if.finding.is_some() && what_if.is_search_complete && what_if.activity == WorkerActivity::Idle;
    let (caption, msg) = match what_if.activity {
        WorkerActivity::Idle => (label!("what-if-find-out"), WhatIfMsg::FindCounterexample),
        _ => (label!("search-stop"), WhatIfMsg::Cancel),
    };
    html! {
        <div class="columns">
            { cards(protocol.family(), proposal.change, &on_choose) }
            <section class="card prediction" aria-labelledby="change">
                <h2 id="change" tabindex="-1">{ rule_change_name(proposal.change) }</h2>
                if proposal.is_about_quorum() {
                    { quorum_fields(proposal, send) }
                } else if let Some(variant) = proposal.variant() {
                    <dl class="comparison">
                        <dt>{ label!("what-if-standard-rule") }</dt>
                        <dd>{ rule_wording(variant.standard_rule()) }</dd>
                        <dt>{ label!("rules-changed") }</dt>
                        <dd>{ rule_wording(variant.rule()) }</dd>
                    </dl>
                } else if let RuleChange::Disabled(rule) = proposal.change {
                    <dl class="comparison">
                        <dt>{ label!("what-if-standard-rule") }</dt>
                        <dd>{ language().rule_label(rule) }</dd>
                    </dl>
                }
                if !has_verdict {
                    <div class="field">
                        <p>{ label!("what-if-guess") }</p>
                        { segmented_control(label!("what-if-guess"), guess_options, send) }
                    </div>
                    <p class="do">
                        <Button kind={ButtonKind::Primary} onclick={send.reform(move |_| msg.clone())}>
                            { caption }
                        </Button>
                    </p>
                }
                <div class="finding-line" data-announce="true">{ verdict(what_if) }</div>
                { experiment_outcome(what_if, Tab::Rule, send) }
                { evidence(what_if, context, send) }
                if !protocol.changes().is_empty() {
                    <p class="note start">
                        { label!("what-if-run-is-changed") }
                        { " " }
                        <Button
                            size={ButtonSize::Small}
                            onclick={controls::click_handler(WhatIfMsg::StartUnchanged, send)}
                        >
                            { label!("what-if-start-unchanged") }
                        </Button>
                    </p>
                }
            </section>
        </div>
    }
}
