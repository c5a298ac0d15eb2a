//! Renders the *Find a violation* tab of *What if?*: the options, the progress and the result of a search through
//! random runs. A run that is found is then shrunk to the actions that matter.

use crate::app::common::model::worker::Counterexample;
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::panels::why::ui::Causes;
use crate::app::places::what_if::model::find_violation::{FindViolationMsg, Progress, SearchOptions, ViolationSearch};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::raft::ProtocolSettings;
use crate::report::search_target::SearchTarget;
use crate::report::wording::{language, rule_change_name};
use yew::prelude::*;

/// A drop-down list whose options are identified by index.
fn select_field(label: String, options: &[String], selected: usize, is_disabled: bool, send: &Callback<usize>) -> Html {
    let onchange = send.reform(|event: Event| {
        let chosen_index = event.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index();
        usize::try_from(chosen_index).unwrap_or(0)
    });
    let option =
        |(index, text): (usize, &String)| html! { <option selected={index == selected}>{ text.clone() }</option> };
    html! {
        <label class="field">
            { label }
            <select disabled={is_disabled} {onchange}>{ for options.iter().enumerate().map(option) }</select>
        </label>
    }
}

/// The run that was found, and the chain of events that produces its result. `is_done` means that it is no longer
/// being shrunk.
pub fn found_run(counterexample: &Counterexample, is_done: bool, on_open: &Callback<String>) -> Html {
    let Counterexample { link, target, description, action_count, event_count: events } = counterexample;
    let size_after_shrinking = language().shrink_progress(*action_count, *events, is_done);
    let onclick = click_handler(link.clone(), on_open);
    html! {
        <>
            <h2>{ description.clone() }</h2>
            <p class="says">{ size_after_shrinking }</p>
            if is_done {
                <p class="do">
                    <Button kind={ButtonKind::Primary} {onclick}>{ label!("search-show-me") }</Button>
                </p>
                <Causes link={link.clone()} target={*target} />
            }
        </>
    }
}

/// The form and the result.
pub fn panel(
    search: &ViolationSearch,
    &PanelContext { session, on_effect, .. }: &PanelContext<'_>,
    on_search: Callback<FindViolationMsg>,
) -> Html {
    let family = session.base().protocol.family();
    let on_open = &on_effect.reform(Effect::OpenExample);
    let target_names = SearchTarget::ALL.map(SearchTarget::name);
    let scope_labels = [label!("search-random-clusters"), label!("search-this-cluster")];
    let (options, is_running) = (search.options, search.is_running());
    let SearchOptions { target, rule_change, uses_current_cluster: is_this_cluster } = options;
    let selected_target = SearchTarget::ALL.iter().position(|&other| other == target).unwrap_or(0);
    let possible_changes = ProtocolSettings::possible_changes(family);
    let change_names: Vec<String> = std::iter::once(label!("search-none"))
        .chain(possible_changes.iter().map(|&change| rule_change_name(change)))
        .collect();
    let selected_change = rule_change
        .and_then(|selected| possible_changes.iter().position(|&change| change == selected))
        .map_or(0, |index| index + 1);
    let on_options = on_search.reform(FindViolationMsg::SetOptions);
    let on_target =
        on_options.reform(move |index: usize| SearchOptions { target: SearchTarget::ALL[index], ..options });
    let on_change = on_options.reform(move |index: usize| SearchOptions {
        rule_change: index.checked_sub(1).and_then(|index| possible_changes.get(index).copied()),
        ..options
    });
    let on_scope = on_options.reform(move |index| SearchOptions { uses_current_cluster: index == 1, ..options });
    let start_or_stop = on_search.reform(move |_: MouseEvent| {
        if is_running {
            FindViolationMsg::Stop
        } else {
            FindViolationMsg::Start(browser::fresh_seed(), browser::now_ms())
        }
    });
    // There is a status while the worker searches (`Looks`) and after it has crashed (`Broke`), but none while it is
    // idle (`Rests`) or shrinks a run.
    let status_text = match search.progress {
        Progress::Searching { events, runs, events_per_second } => {
            language().search_progress(events, runs, events_per_second)
        }
        Progress::Crashed => label!("search-failed"),
        Progress::Idle | Progress::Shrinking => String::new(),
    };
    html! {
        <section aria-label={label!("search-find-a-violation")}>
            // The result comes first, so that it is visible without scrolling.
            <div data-announce="true">
                if let Some(counterexample) = &search.counterexample {
                    { found_run(counterexample, !is_running, on_open) }
                }
            </div>
            { select_field(label!("search-until"), &target_names, selected_target, is_running, &on_target) }
            { select_field(label!("what-if-change"), &change_names, selected_change, is_running, &on_change) }
            { select_field(label!("search-scope"), &scope_labels, usize::from(is_this_cluster), is_running, &on_scope) }
            <p class="do">
                <Button kind={ButtonKind::primary_if(search.counterexample.is_none())} onclick={start_or_stop}>
                    { if is_running { label!("search-stop") } else { label!("search-start") } }
                </Button>
            </p>
            <p class="note">{ if status_text.is_empty() { label!("search-help") } else { status_text } }</p>
        </section>
    }
}
