//! The top of the report on imported logs: the first violation with a diagram of its proof, then the hints and the
//! later violations.

use super::controls::{TraceCallback, quoted_line};
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, FINDINGS_MAX, ImportedLogs};
use crate::app::places::check_logs::view::verdict::Proof;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::{Highlights, Table};
use crate::label;
use crate::raft::ReplicaSet;
use crate::report::logs::citation::Citation;
use crate::report::logs::findings::{Compared, Finding};
use crate::report::logs::hints::HintRow;
use crate::report::logs::proof::ProofStep;
use crate::report::wording;
use crate::trace::Replay;
use std::cmp::Ordering;
use yew::prelude::*;

fn evidence_lines(imported_logs: &ImportedLogs, replay: &Replay, evidence: &[Citation], send: &TraceCallback) -> Html {
    let quote_citation = |citation: &Citation| {
        quoted_line(imported_logs, replay.trace.events[citation.event].line, Some(citation.event), send)
    };
    html! {
        <ul class="log-lines" aria-label={label!("trace-evidence")}>{ for evidence.iter().map(quote_citation) }</ul>
    }
}

/// One row of the proof diagram: the vertical lifelines, and an arrow between two of them, or a dot on one.
fn arrow_row(lifeline_count: usize, [from, to]: [usize; 2], is_response: bool) -> Html {
    // The centre of a column, (column + ½) / lifeline_count, as a percentage of the width.
    let column_centre = |column: usize| format!("{}%", (200 * column + 100) / (2 * lifeline_count));
    let lifeline = |column| {
        html! { <line class="lifeline" x1={column_centre(column)} x2={column_centre(column)} y1="0" y2="100%" /> }
    };
    // A triangle of 10 by 10 pixels that points right or left.
    let arrowhead = if from < to { "M1 0l-10-5v10z" } else { "M-1 0l10-5v10z" };
    html! {
        <svg aria-hidden="true">
            { for (0..lifeline_count).map(lifeline) }
            <g class="shaft">
                <line
                    class={is_response.then_some("response")}
                    x1={column_centre(from)}
                    x2={column_centre(to)}
                    y1="100%"
                    y2="100%"
                />
                <svg x={column_centre(to)} y="100%">
                    if from == to {
                        <circle r="5" />
                    } else {
                        <path d={arrowhead} />
                    }
                </svg>
            </g>
        </svg>
    }
}

/// A sequence diagram with one row for each log line of the proof.
fn proof_diagram(proof: &Proof, finding: &Finding, send: &TraceCallback) -> Html {
    let lifeline_count = proof.lifelines.len();
    let step = |(step, citation): (&ProofStep, &Citation)| {
        let [from, to] = step.endpoints.map(|id| proof.lifelines.iter().position(|&(node, _)| node == id).unwrap_or(0));
        // The text goes on the side of the diagram in which the middle of the arrow lies.
        let side = match (from + to + 1).cmp(&lifeline_count) {
            Ordering::Less => "left",
            Ordering::Equal => "middle",
            Ordering::Greater => "right",
        };
        html! {
            <li class={classes!(side, (*citation == finding.at).then_some("alarm"))}>
                <Button
                    kind={ButtonKind::Text}
                    onclick={click_handler(CheckLogsMsg::Seek(step.event_index + 1), send)}
                >
                    { citation.to_string() }
                </Button>
                <div>
                    { arrow_row(lifeline_count, [from, to], step.is_response) }
                    <p>
                        <span class="spoken">{ step.sentence.clone() }</span>
                        <b aria-hidden="true">{ step.title.clone() }</b>
                        { " " }
                        { step.fields.clone() }
                    </p>
                </div>
            </li>
        }
    };
    html! {
        <div class="proof-arrows">
            <div aria-hidden="true">
                { for proof.lifelines.iter().map(|(_, name)| html! { <b>{ name.clone() }</b> }) }
            </div>
            <ol aria-label={label!("trace-evidence")}>{ for proof.steps.iter().zip(&finding.evidence).map(step) }</ol>
        </div>
    }
}

fn first_violation(
    imported_logs: &ImportedLogs,
    replay: &Replay,
    finding: &Finding,
    proof: &Proof,
    send: &TraceCallback,
) -> Html {
    // Highlight the log entry that the violation is about. Its index counts from 1, and the table's offsets from 0.
    let offsets = proof.log_index.and_then(|index| index.checked_sub(1)).into_iter().collect();
    let highlights = Highlights { cells: Vec::new(), nodes: ReplicaSet::default(), offsets, variables: Vec::new() };
    let value_row = |compared_value: &Compared| {
        html! {
            <>
                <dt>{ compared_value.name.clone() }</dt>
                <dd>
                    <b>{ compared_value.value.clone() }</b>
                </dd>
            </>
        }
    };
    let heading_id = if proof.is_before_violation { "trace-state-before" } else { "trace-state-at" };
    let print_mistakes = imported_logs.suspected_print_mistakes();
    html! {
        <div class="first-violation">
            <div>
                <p class="says">{ finding.text.clone() }</p>
                { for print_mistakes.into_iter().map(|text| html! { <p class="suspicion">{ text }</p> }) }
                <dl>
                    { for finding.values.iter().map(value_row) }
                    <dt>{ label!("trace-name-rule") }</dt>
                    <dd>{ finding.rule }</dd>
                    <dt>{ label!("trace-name-handler") }</dt>
                    <dd>{ finding.handler }</dd>
                </dl>
                <p class="do">
                    if let Some((rule_change, link)) = &proof.counterexample {
                        <Button
                            kind={ButtonKind::Primary}
                            href={address::of_run(link, /* is_protocol_view */ false)}
                            target="_blank"
                            title={wording::rule_change_name(*rule_change)}
                        >
                            { label!("trace-counterexample") }
                        </Button>
                    }
                    <Button
                        onclick={click_handler(CheckLogsMsg::Seek(finding.at.event + 1), send)}
                    >
                        { label!("trace-replay-violation") }
                    </Button>
                </p>
            </div>
            <div>
                { proof_diagram(proof, finding, send) }
                <h2>{ label!(heading_id, line = finding.at.to_string()) }</h2>
                <div class="proof-table">
                    <Table table={proof.table.clone()} {highlights} />
                </div>
                { legend(&proof.table) }
                <details>
                    <summary>{ label!("trace-cited-lines") }</summary>
                    { evidence_lines(imported_logs, replay, &finding.evidence, send) }
                </details>
            </div>
        </div>
    }
}

/// The violations after the first, with those of one check folded together.
fn later_violations(imported_logs: &ImportedLogs, replay: &Replay, send: &TraceCallback) -> Html {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    for finding in imported_logs.findings.iter().skip(1) {
        match groups.iter_mut().find(|group| group[0].code == finding.code) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    let finding_item = |finding: &&Finding| {
        html! {
            <li>
                <p>{ finding.text.clone() }</p>
                { evidence_lines(imported_logs, replay, &finding.evidence, send) }
            </li>
        }
    };
    let group = |group: &Vec<&Finding>| {
        html! {
            <details>
                <summary>{ label!("trace-violation-group", count = group.len(), rule = group[0].rule) }</summary>
                <ol class="spaced-list">{ for group.iter().map(finding_item) }</ol>
            </details>
        }
    };
    html! {
        if !groups.is_empty() {
            <h2>{ label!("trace-later-violations") }</h2>
            <p class="note">{ label!("trace-later-violations-note") }</p>
            { for groups.iter().map(group) }
            if imported_logs.violation_count() > FINDINGS_MAX {
                <p class="note">{ label!("trace-more-violations", count = FINDINGS_MAX) }</p>
            }
        }
    }
}

fn hints(imported_logs: &ImportedLogs, send: &TraceCallback) -> Html {
    let hints = imported_logs.hints();
    let hint = |hint: &HintRow| {
        html! {
            <>
                <p class="says">{ hint.text.clone() }</p>
                <p>{ hint.advice.clone() }</p>
                <ul class="log-lines" aria-label={label!("trace-evidence")}>
                    { for hint.lines.iter().map(|&(line, event)| quoted_line(imported_logs, line, event, send)) }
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

pub fn verdict(imported_logs: &ImportedLogs, replay: &Replay, send: &TraceCallback) -> Html {
    html! {
        <>
            { for imported_logs.test_failure().into_iter().map(|text| html! { <p>{ text }</p> }) }
            if let Some((finding, proof)) = imported_logs.findings.first().zip(imported_logs.proof()) {
                { first_violation(imported_logs, replay, finding, proof, send) }
            }
            if imported_logs.findings.is_empty() && !imported_logs.unchecked().is_empty() {
                <p class="note">{ label!("trace-verdict-partial") }</p>
            }
            { hints(imported_logs, send) }
            { later_violations(imported_logs, replay, send) }
        </>
    }
}
