//! Renders the progress and the results of an experiment in *What if?*: a chart, and tables with a row for each
//! compared [`Setting`]. Selecting a point or a percentile opens that trial as a run.

use crate::app::common::ui::bridge::download;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::clipboard::CopyButton;
use crate::app::common::ui::select::Select;
use crate::app::common::ui::{address, browser};
use crate::app::places::what_if::model::state::{Experiment, Tab, WhatIf, WhatIfMsg, WorkerActivity};
use crate::app::places::what_if::view::{chart, finding, wording};
use crate::experiment::{Distribution, Ending, Measure, Preset, Report, Setting, Summary, Trial, published, ranked};
use crate::label;
use crate::order::Order;
use crate::scenario::plain_names;
use std::rc::Rc;
use yew::prelude::*;

/// The widths at which the chart is drawn, in pixels.
const NARROW_WIDTH: f64 = 340.0;
const BESIDE_FORM_WIDTH: f64 = 430.0;
const FULL_WIDTH: f64 = 640.0;

#[derive(Properties)]
struct ResultsProps {
    results: Rc<(Experiment, Report)>,
    measure: Measure,
    send: Callback<WhatIfMsg>,
}

/// The results are compared by pointer and the callback is ignored. Otherwise every keystroke in the form would render
/// them again, which sorts all trials.
impl PartialEq for ResultsProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.results, &other.results) && self.measure == other.measure
    }
}

/// Whether an element starts below the upper two thirds of the window, as the results do after a long form.
fn is_low_on_screen(element: &web_sys::Element) -> bool {
    element.get_bounding_client_rect().top() > f64::from(gloo_utils::document_element().client_height()) * 2.0 / 3.0
}

/// The first cell of a setting's row: its line style in the chart and its name. If the experiment sweeps a parameter
/// over a range, it is that parameter's value.
fn row_heading(report: &Report, setting_index: usize, setting: &Setting) -> Html {
    match report.study().design().sweep {
        Some(sweep) => html! { <th scope="row">{ sweep.values()[setting_index].to_string() }</th> },
        None => {
            html! {
                <th scope="row">
                    { Html::from_html_unchecked(chart::swatch(setting_index).into()) }
                    { " " }
                    { wording::setting(setting) }
                </th>
            }
        }
    }
}

fn table(caption: String, headings: Vec<String>, rows: Html) -> Html {
    html! {
        <div class="scrolls" tabindex="0" role="group" aria-label={caption.clone()}>
            <table>
                <caption>{ caption }</caption>
                <thead>
                    <tr>
                        <td />
                        { for headings.into_iter().map(|heading| html! { <th scope="col">{ heading }</th> }) }
                    </tr>
                </thead>
                <tbody>{ rows }</tbody>
            </table>
        </div>
    }
}

/// The percentiles of each setting. Each one opens its trial.
fn percentile_table(report: &Report, measure: Measure, send: &Callback<WhatIfMsg>) -> Html {
    // For some settings, the Raft paper reports the time without a leader.
    let published_result = |setting: &Setting| {
        published(report.study().design().preset, setting).filter(|_| measure == Measure::Leaderless)
    };
    let has_published_results = report.settings().any(|(setting, _)| published_result(setting).is_some());
    let row = |(setting_index, (setting, trials)): (usize, (&Setting, &[Trial]))| {
        let ranked_trials = ranked(trials, measure);
        let cell = |percentile| {
            let Some((trial_number, value)) = Distribution::at(&ranked_trials, percentile) else {
                return html! { <td>{ "–" }</td> };
            };
            let text = value.map_or_else(|| label!("experiment-limit"), wording::number);
            let onclick = send.reform(move |_| WhatIfMsg::OpenTrial { setting_index, trial_number });
            html! {
                <td>
                    <Button kind={ButtonKind::Text} title={label!("experiment-open")} {onclick}>{ text }</Button>
                </td>
            }
        };
        let mean = Distribution::of(trials, measure).and_then(|distribution| distribution.mean);
        html! {
            <tr>
                { row_heading(report, setting_index, setting) }
                <td>{ mean.map_or_else(|| "–".to_owned(), wording::number) }</td>
                { for [50, 90, 99, 100].map(cell) }
                if has_published_results {
                    <td>
                        { published_result(setting).map(|result| format!("▲ {}", wording::published_result(result))) }
                    </td>
                }
            </tr>
        }
    };
    let headings = [
        label!("experiment-mean"),
        label!("experiment-median"),
        "p90".into(),
        "p99".into(),
        label!("experiment-worst"),
    ];
    let headings = headings.into_iter().chain(has_published_results.then(|| label!("experiment-paper"))).collect();
    table(wording::measure(measure), headings, report.settings().enumerate().map(row).collect())
}

/// A number, with the interval or the limit in its parentheses on a second line.
fn outcome_cell(text: &str) -> Html {
    let (number, remark) = text.split_at(text.find(['(', '（']).unwrap_or(text.len()));
    html! {
        <td>
            { number }
            <small>{ remark }</small>
        </td>
    }
}

/// The table of how often each setting's trials reached the time limit, violated safety, split the vote or elected each
/// node.
fn outcome_table(report: &Report, names: &[String]) -> Html {
    let summaries: Vec<_> = report.settings().map(|(setting, trials)| (setting, Summary::of(trials))).collect();
    let mut winners: Vec<u8> =
        summaries.iter().flat_map(|(_, summary)| summary.winners.iter().map(|winner| winner.node)).collect();
    winners.order();
    winners.dedup();
    let has_elections = !winners.is_empty() || summaries.iter().any(|(_, summary)| summary.split_vote.count > 0);
    let has_violations = summaries.iter().any(|(_, summary)| summary.violated.count > 0);
    let row = |(setting_index, (setting, summary)): (usize, &(&Setting, Summary))| {
        let win_share_text = |&node: &u8| {
            let winner = summary.winners.iter().find(|winner| winner.node == node);
            winner.map_or_else(|| "0".to_owned(), |winner| wording::share(winner.share))
        };
        let limit_seconds = report.study().time_limit_us(setting_index) / 1_000_000;
        let limit_text = label!("experiment-limited", count = summary.limited.count, seconds = limit_seconds);
        let cells = [limit_text].into_iter().chain(has_violations.then(|| wording::share(summary.violated)));
        let election_shares = [summary.split_vote, summary.one_candidate].into_iter().filter(|_| has_elections);
        let cells = cells.chain(election_shares.map(wording::share)).chain(winners.iter().map(win_share_text));
        html! { <tr>{ row_heading(report, setting_index, setting) }{ for cells.map(|text| outcome_cell(&text)) }</tr> }
    };
    let headings =
        [label!("experiment-reached-limit")].into_iter().chain(has_violations.then(|| label!("experiment-violated")));
    let headings = headings
        .chain([label!("outcome-split"), label!("experiment-one-candidate")].into_iter().filter(|_| has_elections));
    let headings =
        headings.chain(winners.iter().map(|&node| finding::ending_name(Ending::Winner(node), names))).collect();
    table(label!("experiment-shares"), headings, summaries.iter().enumerate().map(row).collect())
}

/// The message that opens the clicked point of the chart. `data-trial="1 42"` means trial 42 of setting 1.
fn open_trial_msg(event: &MouseEvent) -> Option<WhatIfMsg> {
    let trial_attribute = event.target_dyn_into::<web_sys::Element>()?.get_attribute("data-trial")?;
    let (setting, trial_number) = trial_attribute.split_once(' ')?;
    Some(WhatIfMsg::OpenTrial { setting_index: setting.parse().ok()?, trial_number: trial_number.parse().ok()? })
}

/// The custom names of the nodes, which only the trials of the preset *The current moment* keep.
fn node_names(experiment: &Experiment) -> Vec<String> {
    if experiment.study.design().preset == Preset::CurrentMoment {
        plain_names(&experiment.base_run.names)
    } else {
        Vec::new()
    }
}

fn chart_svg((experiment, report): &(Experiment, Report), measure: Measure, width: f64, is_export: bool) -> String {
    match experiment.study.design().sweep {
        Some(sweep) => chart::sweep_chart(report, sweep, measure, &node_names(experiment), width, is_export),
        None => chart::chart(report, measure, width, is_export),
    }
}

#[component]
fn Results(ResultsProps { results, measure, send }: &ResultsProps) -> Html {
    let (experiment, report) = &**results;
    let measures = Measure::of_preset(experiment.study.design().preset);
    let measure = if measures.contains(measure) { *measure } else { Measure::default() };
    let (design, copied_text, section) = (experiment.study.design(), use_state_eq(String::new), use_node_ref());
    use_effect_with(experiment.tab, {
        let section = section.clone();
        move |&tab| {
            if let Some(section) = section.cast::<web_sys::Element>()
                && tab == Tab::Experiment
                && is_low_on_screen(&section)
            {
                section.scroll_into_view();
            }
        }
    });
    let options: Rc<[String]> = measures.iter().map(|&measure| wording::measure(measure)).collect();
    let selected_index = measures.iter().position(|&other| other == measure).unwrap_or(0);
    let on_change = send.reform(move |index: usize| WhatIfMsg::Measure(measures[index]));
    let on_trial = send.clone();
    let onclick = move |event: MouseEvent| open_trial_msg(&event).into_iter().for_each(|msg| on_trial.emit(msg));
    let width = match experiment.tab {
        _ if browser::matches_media("(max-width: 40rem)") => NARROW_WIDTH,
        Tab::Rule => BESIDE_FORM_WIDTH,
        Tab::Experiment | Tab::Search => FULL_WIDTH,
    };
    let svg = chart_svg(results, measure, width, false);
    let link = address::shared(&experiment.route());
    let (results_for_svg, results_for_csv) = (results.clone(), results.clone());
    let save_svg =
        move |_| download("experiment.svg", "image/svg+xml", &chart_svg(&results_for_svg, measure, FULL_WIDTH, true));
    let save_csv = move |_| download("experiment.csv", "text/csv", &results_for_csv.1.to_csv());
    html! {
        <section class="results" ref={section} aria-label={label!("experiment-results")}>
            <h2 data-announce="true">
                { label!("experiment-heading", preset = wording::preset(design.preset), trials = design.trials) }
            </h2>
            <p class="finding">{ finding::finding(report, measure, &node_names(experiment)) }</p>
            <p class="note">
                if experiment.tab == Tab::Rule {
                    { wording::preset_description(design.preset) }
                    { " " }
                }
                { wording::defaults(design.preset, &experiment.base_run) }
            </p>
            <div class="figure">
                <div>
                    <label class="field">
                        { label!("experiment-measure") }
                        <Select {options} selected={selected_index} {on_change} />
                    </label>
                    <div class="chart" {onclick}>{ Html::from_html_unchecked(svg.into()) }</div>
                    if design.sweep.is_none() {
                        <p class="note">{ label!("experiment-reading") }</p>
                    }
                </div>
                { percentile_table(report, measure, send) }
            </div>
            { outcome_table(report, &node_names(experiment)) }
            <p class="do">
                <CopyButton label={label!("experiment-copy")} text={link} last_copied_text={copied_text} />
                <Button onclick={save_svg}>{ label!("experiment-svg") }</Button>
                <Button onclick={save_csv}>{ label!("experiment-csv") }</Button>
            </p>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ProgressProps {
    played_trials: usize,
    total_trials: usize,
}

/// The progress bar. It scrolls into view when it appears, because a long form can hide it.
#[component]
fn Progress(&ProgressProps { played_trials, total_trials }: &ProgressProps) -> Html {
    let field = use_node_ref();
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<web_sys::Element>() {
            // `false` aligns it with the bottom of the window.
            field.scroll_into_view_with_bool(false);
        }
    });
    html! {
        <label class="field" ref={field}>
            { label!("experiment-progress", played = played_trials, total = total_trials) }
            <progress value={played_trials.to_string()} max={total_trials.to_string()} />
        </label>
    }
}

/// The error, the progress or the results of the experiment that a tab has started.
pub fn experiment_outcome(what_if: &WhatIf, tab: Tab, send: &Callback<WhatIfMsg>) -> Html {
    let progress = match &what_if.activity {
        WorkerActivity::RunningTrials { experiment, finished_trials: trials } if experiment.tab == tab => {
            Some((*trials, experiment.study.total_trials()))
        }
        _ => None,
    };
    let has_results_for_tab = what_if.results.as_deref().is_some_and(|(experiment, _)| experiment.tab == tab);
    html! {
        <>
            if let Some(error) = &what_if.error {
                <p class="wrong" role="alert">{ error.clone() }</p>
            }
            if let Some((played_trials, total_trials)) = progress {
                <Progress {played_trials} {total_trials} />
            }
            if let Some(results) = what_if.results.as_ref().filter(|_| has_results_for_tab) {
                <Results results={results.clone()} measure={what_if.measure} send={send.clone()} />
            }
        </>
    }
}
