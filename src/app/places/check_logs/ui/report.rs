//! The report on imported logs: the verdict, elections, checks that could not be made, search and patterns.

use super::controls::{TraceCallback, paste_field, quoted_line};
use super::verdict::verdict;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, search_field};
use crate::app::common::ui::number_field::input_value;
use crate::app::places::check_logs::model::state::{CheckLogsMsg, ImportedLogs, ROWS, SEARCH_RESULTS_MAX};
use crate::app::places::check_logs::model::update::pattern_form_message;
use crate::label;
use crate::report::logs::ending::{LastEvent, NodeEnding};
use crate::report::logs::report::{ElectionRow, columns};
use crate::trace::Replay;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Shown above the page while the worker reads.
pub fn progress_bar(percent: u8, send: &TraceCallback) -> Html {
    html! {
        <section class="log-progress" aria-label={label!("trace-reading")}>
            <span data-announce="true">{ label!("trace-reading") }</span>
            <progress max="100" value={percent.to_string()} aria-label={label!("trace-reading")} />
            <Button onclick={click_handler(CheckLogsMsg::Cancel, send)}>{ label!("trace-cancel") }</Button>
        </section>
    }
}

/// The menu that selects a test run or Raft group, if the logs have several.
fn section_menu(imported_logs: &ImportedLogs, send: &TraceCallback) -> Html {
    let (sections, is_complete) = imported_logs.sections();
    let on_select = send.reform(|event: Event| {
        CheckLogsMsg::Section(event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0))
    });
    let option = |(index, title): &(usize, String)| {
        html! {
            <option
                key={format!("{index} {title}")}
                value={index.to_string()}
                selected={*index == imported_logs.section()}
            >
                { title.clone() }
            </option>
        }
    };
    html! {
        if sections.len() > 1 {
            <label class="field">
                { label!("trace-select-section") }
                <select onchange={on_select}>{ for sections.iter().map(option) }</select>
            </label>
            if !is_complete {
                <p class="note">{ label!("trace-more-sections", count = sections.len()) }</p>
            }
        }
    }
}

/// One page of the election table. A click on a row opens the replay at that election.
fn election_table(imported_logs: &ImportedLogs, replay: &Replay, send: &TraceCallback) -> Html {
    let (first_row, election_count) = (imported_logs.first_row, replay.elections.len());
    if election_count == 0 {
        return html! { <p class="says">{ label!("trace-no-elections") }</p> };
    }
    let table_row = |row: ElectionRow| {
        // A screen reader hears the first three cells (the term, the leader and the time) and the cited line.
        let button_label = label!("trace-show-election", row = format!("{}, {}", row.cells[..3].join(", "), row.at));
        // The button's click bubbles to the row.
        html! {
            <tr onclick={send.reform(move |_| CheckLogsMsg::Seek(row.at.event + 1))}>
                { for row.cells.iter().map(|cell| html! { <td>{ cell.clone() }</td> }) }
                <td>
                    <Button kind={ButtonKind::Text} onclick={Callback::noop()} label={button_label}>
                        { row.at.to_string() }
                    </Button>
                </td>
            </tr>
        }
    };
    let headings = columns(&replay.trace).into_iter().chain([label!("trace-column-line")]);
    let end_row = election_count.min(first_row + ROWS);
    html! {
        <>
            <table class="elections" aria-label={label!("trace-elections")}>
                <thead>
                    <tr>{ for headings.map(|text| html! { <th scope="col">{ text }</th> }) }</tr>
                </thead>
                <tbody>{ for imported_logs.rows().into_iter().map(table_row) }</tbody>
            </table>
            if election_count > ROWS {
                <p class="do">
                    <Button onclick={click_handler(CheckLogsMsg::FirstRow(first_row.saturating_sub(ROWS)), send)}>
                        { label!("trace-earlier") }
                    </Button>
                    <span data-announce="true">
                        { label!("trace-rows", first = first_row + 1, last = end_row, count = election_count) }
                    </span>
                    <Button
                        onclick={click_handler(CheckLogsMsg::FirstRow((first_row + ROWS).min(election_count - ROWS)), send)}
                    >
                        { label!("trace-later") }
                    </Button>
                </p>
            }
        </>
    }
}

/// What each node did last, after a failed test or in a log that ends without a leader.
fn node_endings(imported_logs: &ImportedLogs, send: &TraceCallback) -> Html {
    let endings = imported_logs.node_endings();
    let event_item = |event: &LastEvent| {
        html! {
            <dd>
                { event.text.clone() }
                if let Some(citation) = &event.at {
                    { " " }
                    <Button
                        kind={ButtonKind::Text}
                        onclick={click_handler(CheckLogsMsg::Seek(citation.event + 1), send)}
                    >
                        { citation.to_string() }
                    </Button>
                }
            </dd>
        }
    };
    let ending_item = |ending: &NodeEnding| {
        html! {
            <div>
                <dt>{ ending.heading.clone() }</dt>
                { for ending.events.iter().map(event_item) }
            </div>
        }
    };
    html! {
        if !endings.is_empty() {
            <h2>{ label!("trace-ending") }</h2>
            <dl class="log-ending">{ for endings.iter().map(ending_item) }</dl>
        }
    }
}

fn titled_list(heading: String, items: Vec<String>) -> Html {
    html! {
        if !items.is_empty() {
            <h2>{ heading }</h2>
            <ul class="note">{ for items.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul>
        }
    }
}

/// The search field, whose text is `imported_logs.wanted`, and the lines that match it.
fn search_section(imported_logs: &ImportedLogs, send: &TraceCallback) -> Html {
    let on_search = send.reform(|event| CheckLogsMsg::Find(input_value(&event)));
    let matches = imported_logs.matches();
    let status = match matches.len() {
        0 if !imported_logs.search_text.is_empty() => label!("trace-no-match"),
        SEARCH_RESULTS_MAX => label!("trace-more-matches", count = SEARCH_RESULTS_MAX),
        _ => String::new(),
    };
    let matching_lines =
        matches.into_iter().map(|(event, line_number)| quoted_line(imported_logs, line_number, event, send));
    html! {
        <>
            { search_field(label!("trace-search"), imported_logs.search_text.clone(), on_search) }
            if let Some(line_number) = imported_logs.first_omitted_line() {
                <p class="note">{ label!("trace-partial-search", line = imported_logs.place(line_number)) }</p>
            }
            <ul
                class="log-lines"
            >
                { for matching_lines }
            </ul>
            <p class="note" data-announce="true">{ status }</p>
        </>
    }
}

/// The editor in which the user describes an unknown log format, below a sample of the lines that were not understood.
fn pattern_editor(imported_logs: &ImportedLogs, send: &TraceCallback) -> Html {
    let on_edit = send.reform(|event: InputEvent| {
        CheckLogsMsg::Patterns(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let error = imported_logs.replay.as_ref().err().and_then(pattern_form_message);
    html! {
        <div class="field">
            <pre>{ imported_logs.sample() }</pre>
            <label>
                { label!("trace-patterns") }
                <textarea rows="4" spellcheck="false" value={imported_logs.patterns.clone()} oninput={on_edit} />
            </label>
            if imported_logs.are_patterns_unused {
                <p class="do">
                    <Button onclick={click_handler(CheckLogsMsg::Patterns(imported_logs.patterns.clone()), send)}>
                        { label!("trace-apply-patterns") }
                    </Button>
                </p>
            }
            <p
                data-announce="true"
            >
                { error.unwrap_or_default() }
            </p>
            <p class="note">{ label!("trace-patterns-help") }</p>
        </div>
    }
}

/// The whole report.
pub fn report(imported_logs: &ImportedLogs, pasted_lines: &str, notice: Html, send: &TraceCallback) -> Html {
    let replay = imported_logs.replay.as_deref().ok();
    let headline = imported_logs.headline().unwrap_or_else(|| label!("trace-unknown-format"));
    html! {
        <section aria-label={label!("trace-title")}>
            <div class="log-heading">
                <h1 class={classes!("headline", imported_logs.proof().map(|_| "alarm"))} tabindex="-1">{ headline }</h1>
                <Button onclick={|_| Bridge::ChooseFile.send("")}>{ label!("trace-choose-other") }</Button>
            </div>
            <div>
                if imported_logs.needs_patterns {
                    { pattern_editor(imported_logs, send) }
                }
            </div>
            <div>
                if let Some(replay) = replay {
                    <div class="log-source">
                        { section_menu(imported_logs, send) }
                        <p class="note">{ imported_logs.summary() }</p>
                    </div>
                    { verdict(imported_logs, replay, send) }
                    <h2>{ label!("trace-elections") }</h2>
                    { election_table(imported_logs, replay, send) }
                    { node_endings(imported_logs, send) }
                    <p class="do">
                        <Button
                            kind={ButtonKind::primary_if(imported_logs.proof().is_none())}
                            onclick={click_handler(CheckLogsMsg::Seek(0), send)}
                        >
                            { label!("trace-replay") }
                        </Button>
                    </p>
                    { titled_list(label!("trace-rejected-lines"), imported_logs.rejections()) }
                    { titled_list(label!("trace-unchecked"), imported_logs.unchecked()) }
                    { search_section(imported_logs, send) }
                }
            </div>
            <div>
                if !imported_logs.needs_patterns {
                    <details>
                        <summary>{ label!("trace-patterns") }</summary>
                        { pattern_editor(imported_logs, send) }
                    </details>
                }
            </div>
            <details>
                <summary>{ label!("trace-paste-other") }</summary>
                { paste_field(pasted_lines, send) }
            </details>
            { notice }
        </section>
    }
}
