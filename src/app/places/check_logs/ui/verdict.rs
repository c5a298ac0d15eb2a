//! The top of the report on imported logs: the first violation with a diagram of its proof, then the hints and the
//! later violations.

use super::controls::{TraceCallback, quote};
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::send;
use crate::app::common::view::wording;
use crate::app::places::check_logs::model::state::{FINDINGS_MAX, ImportedLogs, TraceMsg};
use crate::app::places::check_logs::view::citation::Citation;
use crate::app::places::check_logs::view::findings::Finding;
use crate::app::places::check_logs::view::hints::HintRow;
use crate::app::places::check_logs::view::proof::Step;
use crate::app::places::check_logs::view::verdict::Proof;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::{Highlights, Table};
use crate::label;
use crate::raft::ReplicaSet;
use crate::trace::Replay;
use std::cmp::Ordering;
use yew::prelude::*;

fn lines(traced: &ImportedLogs, replay: &Replay, evidence: &[Citation], on: &TraceCallback) -> Html {
    let line = |at: &Citation| quote(traced, replay.trace.events[at.event].line, Some(at.event), on);
    html! { <ul class="log-lines" aria-label={label!("trace-evidence")}>{ for evidence.iter().map(line) }</ul> }
}

/// One row of the proof diagram: `count` vertical lifelines, and an arrow between two of them, or a dot on one.
fn lane(count: usize, [from, to]: [usize; 2], is_response: bool) -> Html {
    let x = |column: usize| format!("{}%", (200 * column + 100) / (2 * count));
    html! {
        <svg aria-hidden="true">
            { for (0..count).map(|column| html! { <line class="lifeline" x1={x(column)} x2={x(column)} y1="0" y2="100%" /> }) }
            <g class="shaft">
                <line class={is_response.then_some("response")} x1={x(from)} x2={x(to)} y1="100%" y2="100%" />
                <svg x={x(to)} y="100%">
                    if from == to {
                        <circle r="5" />
                    } else {
                        <path d={if from < to { "M1 0l-10-5v10z" } else { "M-1 0l10-5v10z" }} />
                    }
                </svg>
            </g>
        </svg>
    }
}

/// A sequence diagram with one row for each log line of the proof.
fn arrows(proof: &Proof, finding: &Finding, on: &TraceCallback) -> Html {
    let count = proof.lifelines.len();
    let step = |(step, at): (&Step, &Citation)| {
        let [from, to] = step.ends.map(|id| proof.lifelines.iter().position(|&(node, _)| node == id).unwrap_or(0));
        let side = match (from + to + 1).cmp(&count) {
            Ordering::Less => "left",
            Ordering::Equal => "middle",
            Ordering::Greater => "right",
        };
        html! {
            <li class={classes!(side, (*at == finding.at).then_some("alarm"))}>
                <Button kind={ButtonKind::Text} onclick={send(TraceMsg::Go(step.event + 1), on)}>{ at.to_string() }</Button>
                <div>
                    { lane(count, [from, to], step.is_response) }
                    <p>
                        <span class="spoken">{ step.sentence.clone() }</span>
                        <b aria-hidden="true">{ step.title.clone() }</b>{ " " }{ step.fields.clone() }
                    </p>
                </div>
            </li>
        }
    };
    html! {
        <div class="proof-arrows">
            <div aria-hidden="true">{ for proof.lifelines.iter().map(|(_, name)| html! { <b>{ name.clone() }</b> }) }</div>
            <ol aria-label={label!("trace-evidence")}>{ for proof.steps.iter().zip(&finding.evidence).map(step) }</ol>
        </div>
    }
}

fn first(traced: &ImportedLogs, replay: &Replay, finding: &Finding, proof: &Proof, on: &TraceCallback) -> Html {
    let offsets = proof.index.and_then(|index| index.checked_sub(1)).into_iter().collect();
    let highlights = Highlights { cells: Vec::new(), nodes: ReplicaSet::default(), offsets, variables: Vec::new() };
    html! {
        <div class="first-violation">
            <div>
                <p class="says">{ finding.text.clone() }</p>
                { for traced.suspicions().into_iter().map(|text| html! { <p class="suspicion">{ text }</p> }) }
                <dl>
                    { for finding.values.iter().map(|it| html! { <><dt>{ it.name.clone() }</dt><dd><b>{ it.value.clone() }</b></dd></> }) }
                    <dt>{ label!("trace-name-rule") }</dt><dd>{ finding.rule }</dd>
                    <dt>{ label!("trace-name-handler") }</dt><dd>{ finding.handler }</dd>
                </dl>
                <p class="do">
                    if let Some((change, link)) = &proof.counterexample {
                        <Button kind={ButtonKind::Primary} href={address::of_run(link, false)} target="_blank" title={wording::change(change)}>{ label!("trace-counterexample") }</Button>
                    }
                    <Button onclick={send(TraceMsg::Go(finding.at.event + 1), on)}>{ label!("trace-replay-violation") }</Button>
                </p>
            </div>
            <div>
                { arrows(proof, finding, on) }
                <h2>{ label!(if proof.is_before { "trace-state-before" } else { "trace-state-at" }, line = finding.at.to_string()) }</h2>
                <div class="proof-table"><Table table={proof.table.clone()} {highlights} /></div>
                { legend(&proof.table) }
                <details>
                    <summary>{ label!("trace-cited-lines") }</summary>
                    { lines(traced, replay, &finding.evidence, on) }
                </details>
            </div>
        </div>
    }
}

/// The violations after the first, with those of one check folded together.
fn others(traced: &ImportedLogs, replay: &Replay, on: &TraceCallback) -> Html {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    for finding in traced.findings.iter().skip(1) {
        match groups.iter_mut().find(|group| group[0].code == finding.code) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    let item = |finding: &&Finding| {
        html! { <li><p>{ finding.text.clone() }</p>{ lines(traced, replay, &finding.evidence, on) }</li> }
    };
    let group = |group: &Vec<&Finding>| {
        html! {
            <details>
                <summary>{ label!("trace-violation-group", count = group.len(), rule = group[0].rule) }</summary>
                <ol class="spaced-list">{ for group.iter().map(item) }</ol>
            </details>
        }
    };
    html! {
        if !groups.is_empty() {
            <h2>{ label!("trace-later-violations") }</h2>
            <p class="note">{ label!("trace-later-violations-note") }</p>
            { for groups.iter().map(group) }
            if traced.violation_count() > FINDINGS_MAX {
                <p class="note">{ label!("trace-more-violations", count = FINDINGS_MAX) }</p>
            }
        }
    }
}

fn hints(traced: &ImportedLogs, on: &TraceCallback) -> Html {
    let hints = traced.hints();
    let hint = |hint: &HintRow| {
        html! {
            <>
                <p class="says">{ hint.text.clone() }</p>
                <p>{ hint.advice.clone() }</p>
                <ul class="log-lines" aria-label={label!("trace-evidence")}>
                    { for hint.lines.iter().map(|&(line, event)| quote(traced, line, event, on)) }
                </ul>
            </>
        }
    };
    html! {
        if !hints.is_empty() {
            <h2>{ label!("trace-hints") }</h2>
            { for hints.iter().map(hint) }
        }
    }
}

pub fn verdict(traced: &ImportedLogs, replay: &Replay, on: &TraceCallback) -> Html {
    html! {
        <>
            { for traced.test_failure().into_iter().map(|text| html! { <p>{ text }</p> }) }
            if let Some((finding, proof)) = traced.findings.first().zip(traced.proof()) {
                { first(traced, replay, finding, proof, on) }
            }
            if traced.findings.is_empty() && !traced.unchecked().is_empty() {
                <p class="note">{ label!("trace-verdict-partial") }</p>
            }
            { hints(traced, on) }
            { others(traced, replay, on) }
        </>
    }
}
