//! The report on imported logs: the verdict, elections, checks that could not be made, search and patterns.

use super::controls::{TraceCallback, quote};
use super::verdict::verdict;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::search_field;
use crate::app::common::ui::controls::send;
use crate::app::places::check_logs::model::state::{ImportedLogs, ROWS, SEARCH_RESULTS_MAX, TraceMsg};
use crate::app::places::check_logs::view::ending::LastEvent;
use crate::app::places::check_logs::view::report::{ElectionRow, columns};
use crate::label;
use crate::trace::{ReadError, Replay};
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Shown above the page while the worker reads.
pub fn progress(percent: u8, on: &TraceCallback) -> Html {
    html! {
        <section class="log-progress" aria-label={label!("trace-reading")}>
            <span role="status">{ label!("trace-reading") }</span>
            <progress max="100" value={percent.to_string()} aria-label={label!("trace-reading")} />
            <Button onclick={send(TraceMsg::Cancel, on)}>{ label!("trace-cancel") }</Button>
        </section>
    }
}

/// The menu that selects a test run or Raft group, if the logs have several.
fn sections(traced: &ImportedLogs, on: &TraceCallback) -> Html {
    let (sections, is_complete) = traced.sections();
    let select = on.reform(|event: Event| {
        TraceMsg::Section(event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0))
    });
    let option = |(place, title): &(usize, String)| {
        html! { <option key={format!("{place} {title}")} value={place.to_string()} selected={*place == traced.section()}>{ title.clone() }</option> }
    };
    html! {
        if sections.len() > 1 {
            <label class="field">
                { label!("trace-select-section") }
                <select onchange={select}>{ for sections.iter().map(option) }</select>
            </label>
            if !is_complete {
                <p class="note">{ label!("trace-more-sections", count = sections.len()) }</p>
            }
        }
    }
}

/// One page of the election table. A click on a row opens the replay at that election.
fn elections(traced: &ImportedLogs, replay: &Replay, on: &TraceCallback) -> Html {
    let (first, count) = (traced.first_row, replay.elections.len());
    if count == 0 {
        return html! { <p class="says">{ label!("trace-no-elections") }</p> };
    }
    let row = |row: ElectionRow| {
        let name = label!("trace-show-election", row = format!("{}, {}", row.cells[..3].join(", "), row.at));
        // The button's click bubbles to the row.
        html! {
            <tr onclick={on.reform(move |_| TraceMsg::Go(row.at.event + 1))}>
                { for row.cells.iter().map(|cell| html! { <td>{ cell.clone() }</td> }) }
                <td><Button kind={ButtonKind::Text} onclick={Callback::noop()} label={name}>{ row.at.to_string() }</Button></td>
            </tr>
        }
    };
    let headings = columns(&replay.trace).into_iter().chain([label!("trace-column-line")]);
    html! {
        <>
            <table class="elections" aria-label={label!("trace-elections")}>
                <thead><tr>{ for headings.map(|text| html! { <th scope="col">{ text }</th> }) }</tr></thead>
                <tbody>{ for traced.rows().into_iter().map(row) }</tbody>
            </table>
            if count > ROWS {
                <p class="do">
                    <Button onclick={send(TraceMsg::FirstRow(first.saturating_sub(ROWS)), on)}>{ label!("trace-earlier") }</Button>
                    <span role="status">{ label!("trace-rows", first = first + 1, last = count.min(first + ROWS), count = count) }</span>
                    <Button onclick={send(TraceMsg::FirstRow((first + ROWS).min(count - ROWS)), on)}>{ label!("trace-later") }</Button>
                </p>
            }
        </>
    }
}

/// What each node did last, after a failed test or in a log that ends without a leader.
fn ending(traced: &ImportedLogs, on: &TraceCallback) -> Html {
    let nodes = traced.ending();
    let event = |event: &LastEvent| {
        html! {
            <dd>
                { event.text.clone() }
                if let Some(at) = &event.at {
                    { " " }<Button kind={ButtonKind::Text} onclick={send(TraceMsg::Go(at.event + 1), on)}>{ at.to_string() }</Button>
                }
            </dd>
        }
    };
    html! {
        if !nodes.is_empty() {
            <h2>{ label!("trace-ending") }</h2>
            <dl class="log-ending">
                { for nodes.iter().map(|it| html! { <div><dt>{ it.heading.clone() }</dt>{ for it.events.iter().map(event) }</div> }) }
            </dl>
        }
    }
}

fn list(heading: String, items: Vec<String>) -> Html {
    html! {
        if !items.is_empty() {
            <h2>{ heading }</h2>
            <ul class="note">{ for items.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul>
        }
    }
}

fn search(traced: &ImportedLogs, on: &TraceCallback) -> Html {
    let find = on.reform(|event: InputEvent| TraceMsg::Find(event.target_unchecked_into::<HtmlInputElement>().value()));
    let matches = traced.matches();
    let status = match matches.len() {
        0 if !traced.wanted.is_empty() => label!("trace-no-match"),
        SEARCH_RESULTS_MAX => label!("trace-more-matches", count = SEARCH_RESULTS_MAX),
        _ => String::new(),
    };
    html! {
        <>
            { search_field(label!("trace-search"), traced.wanted.clone(), find) }
            if let Some(line) = traced.first_omitted_line() {
                <p class="note">{ label!("trace-partial-search", line = traced.place(line)) }</p>
            }
            <ul class="log-lines">{ for matches.into_iter().map(|(event, line)| quote(traced, line, event, on)) }</ul>
            <p class="note" role="status">{ status }</p>
        </>
    }
}

/// The editor in which the user describes an unknown log format, below a sample of the lines that were not understood.
fn patterns(traced: &ImportedLogs, on: &TraceCallback) -> Html {
    let edit =
        on.reform(|event: InputEvent| TraceMsg::Patterns(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
    let error = traced.read.as_ref().err().filter(|error| **error != ReadError::Nothing).map(ToString::to_string);
    html! {
        <div class="field">
            <pre>{ traced.sample() }</pre>
            <label>{ label!("trace-patterns") }<textarea rows="4" spellcheck="false" value={traced.patterns.clone()} oninput={edit} /></label>
            <p role="status">{ error.unwrap_or_default() }</p>
            <p class="note">{ label!("trace-patterns-help") }</p>
        </div>
    }
}

pub fn report(traced: &ImportedLogs, notice: Html, on: &TraceCallback) -> Html {
    let replay = traced.read.as_deref().ok();
    let headline = traced.headline().unwrap_or_else(|| label!("trace-unknown-format"));
    html! {
        <section aria-label={label!("trace-title")}>
            <div class="log-heading">
                <h1 class={classes!("headline", traced.proof().map(|_| "alarm"))} tabindex="-1">{ headline }</h1>
                <Button onclick={|_| Bridge::Choose.send("")}>{ label!("trace-choose-other") }</Button>
            </div>
            <div>if traced.needs_patterns { { patterns(traced, on) } }</div>
            <div>
                if let Some(replay) = replay {
                    <div class="log-source">{ sections(traced, on) }<p class="note">{ traced.summary() }</p></div>
                    { verdict(traced, replay, on) }
                    <h2>{ label!("trace-elections") }</h2>
                    { elections(traced, replay, on) }
                    { ending(traced, on) }
                    <p class="do"><Button kind={ButtonKind::primary_if(traced.proof().is_none())} onclick={send(TraceMsg::Go(0), on)}>{ label!("trace-replay") }</Button></p>
                    { list(label!("trace-rejected-lines"), traced.rejections()) }
                    { list(label!("trace-unchecked"), traced.unchecked()) }
                    { search(traced, on) }
                }
            </div>
            <div>
                if !traced.needs_patterns {
                    <details><summary>{ label!("trace-patterns") }</summary>{ patterns(traced, on) }</details>
                }
            </div>
            { notice }
        </section>
    }
}
