//! The event list, which is divided at the present: the past is above the line, and the next events are below it.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::message_filter::EventFilter;
use crate::app::common::view::table_parts::Withheld;
use crate::app::panels::events::view::history::{EventLine, events};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::{Tab, ViewMsg};
use crate::app::stage::steps::view::list::last_event;
use crate::label;
use crate::report::wording::{self, language};
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

const PAST_ROWS: usize = 60;
const FUTURE_ROWS: usize = 20;

/// The search field and the two drop-down lists. Each emits the whole new filter.
fn filter_controls(session: &Session, filter: &EventFilter, on_effect: &Callback<Effect>) -> Html {
    let current_filter = filter.clone();
    let on_change = on_effect.reform(|filter| Effect::View(ViewMsg::FilterHistory(filter)));
    let on_search = on_change
        .reform(move |event: InputEvent| EventFilter { search: input_value(&event), ..current_filter.clone() });
    let current_filter = filter.clone();
    let on_kind = on_change.reform(move |kind| EventFilter { kind, ..current_filter.clone() });
    let kind_names: Rc<[String]> = language().event_kinds().into_iter().map(str::to_owned).collect();

    let node_options: Vec<_> = [None].into_iter().chain(session.sim().ids().map(Some)).collect();
    let node_names: Rc<[String]> = node_options
        .iter()
        .map(|node| node.map_or_else(|| label!("list-any-node"), |id| wording::node(session, id)))
        .collect();
    let selected = node_options.iter().position(|&node| node == filter.replica).unwrap_or(0);
    let current_filter = filter.clone();
    let on_node =
        on_change.reform(move |index: usize| EventFilter { replica: node_options[index], ..current_filter.clone() });
    html! {
        <p class="event-filter">
            <input
                type="search"
                aria-label={label!("list-find-events")}
                placeholder={label!("list-find-events")}
                value={filter.search.clone()}
                oninput={on_search}
            />
            <Select label={label!("list-event-type")} options={kind_names} selected={filter.kind} on_change={on_kind} />
            <Select label={label!("setting-nodes")} options={node_names} {selected} on_change={on_node} />
        </p>
    }
}

/// A time in seconds, without the unit.
fn time(at_us: u64) -> Html {
    html! { <time>{ language().time(at_us).trim_end_matches(" s").to_owned() }</time> }
}

fn hint(label_id: &str) -> Html {
    html! { <p class="hint">{ label!(label_id) }</p> }
}

/// `lines` has the latest event first. Each row leads to its event.
fn rows(list_label: String, lines: &[EventLine], on_effect: &Callback<Effect>) -> Html {
    let row = |line: &EventLine| {
        html! {
            <li key={line.step} aria-current={line.is_here.then_some("true")}>
                { time(line.at_us) }
                <Button
                    kind={ButtonKind::Row}
                    size={ButtonSize::Small}
                    onclick={click_handler(Effect::Playback(PlaybackMsg::GoToStep(line.step)), on_effect)}
                >
                    { line.text.clone() }
                </Button>
            </li>
        }
    };
    html! { <ol class="events" aria-label={list_label}>{ for lines.iter().rev().map(row) }</ol> }
}

/// Only the last event. Its short name fits one line, so that the next events do not move.
fn collapsed_history(session: &Session) -> Html {
    last_event(session).map_or_else(
        || hint("list-no-past"),
        |(at_us, name)| html! { <p class="last-event">{ time(at_us) }{ name }</p> },
    )
}

/// The list of past events. While a filter is set, a second list has the matching events that were already simulated
/// beyond the current position.
fn expanded_history(run: RunContext<'_>, session: &Session, on_effect: &Callback<Effect>) -> (Html, Option<Html>) {
    let filter = &run.view_state.history_filter;
    let is_filtered = *filter != EventFilter::default();
    let future_row_count =
        if is_filtered && !run.has_open_question() && !run.conceals_future() { FUTURE_ROWS } else { 0 };
    let lines = events(session, filter, PAST_ROWS, future_row_count);
    let (future, past) = lines.split_at(lines.partition_point(|line| line.is_ahead));
    let past_list = html! {
        <div class="past-events scrolls">
            if lines.is_empty() {
                <div data-announce="true">{ hint(if is_filtered { "list-no-match" } else { "list-no-past" }) }</div>
            } else {
                { rows(label!("past-events"), past, on_effect) }
            }
        </div>
    };
    let future_list = html! {
        if !future.is_empty() {
            <div class="future-events scrolls">{ rows(label!("next-events"), future, on_effect) }</div>
        }
    };
    (past_list, is_filtered.then_some(future_list))
}

/// Renders the past events above `pending_list`. While a filter is set, the matching future events replace that list.
pub fn event_list(run: RunContext<'_>, session: &Session, pending_list: Html, on_effect: &Callback<Effect>) -> Html {
    let is_expanded = run.view_state.tab == Tab::Events;
    let (heading, (past, future)) = if run.withheld() == Withheld::Commits {
        // The past events would give away the answer to a lesson's question.
        (hint("lessons-hidden-until-answer"), Default::default())
    } else if is_expanded {
        (filter_controls(session, &run.view_state.history_filter, on_effect), expanded_history(run, session, on_effect))
    } else {
        (collapsed_history(session), Default::default())
    };
    let toggle_history =
        click_handler(Effect::View(ViewMsg::Tab(if is_expanded { Tab::Next } else { Tab::Events })), on_effect);
    html! {
        <div class={classes!("event-list", is_expanded.then_some("with-history"))}>
            <div class="history-bar">
                { heading }
                <Button kind={ButtonKind::Text} expanded={is_expanded} onclick={toggle_history}>
                    { label!("past-events") }
                </Button>
            </div>
            { past }
            <hr class="present" aria-label={label!("list-present")} />
            { future.unwrap_or(pending_list) }
        </div>
    }
}
