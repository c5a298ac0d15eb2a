//! The help page: a legend of all symbols, the keyboard shortcuts and the glossary.

use crate::app::common::ui::manual;
use crate::app::stage::cluster::ui::marks::mark;
use crate::app::stage::cluster::ui::svg::role_class;
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::{MarkKind, Route};
use crate::app::stage::cluster::view::shapes::{cross, pause_bars, shape, timer_arc};
use crate::app::stage::node_table::ui::legend::appearance;
use crate::app::stage::node_table::view::columns::SlotState;
use crate::label;
use crate::raft::RoleKind;
use crate::report::wording::language;
use crate::text::{LegendSection, LegendSymbol};
use yew::prelude::*;

/// The radius of the nodes on this page.
const RADIUS: f64 = 30.0;

/// A sample node: number 2, in term 1. Without a role it is drawn as crashed. `decoration` is drawn on top of it.
fn sample_node(role: Option<RoleKind>, decoration: Html) -> Html {
    html! {
        <g class={classes!("node", role_class(role), term_class(1))}>
            <path class="body" d={shape(role, RADIUS)} />
            <text class="id" font-size="22" y="8">{ "2" }</text>
            { decoration }
        </g>
    }
}

/// Log entries as the node table draws them, each with its state and term.
fn sample_entries(slots: &[(SlotState, u32)]) -> Html {
    let entry = |&(state, term): &(SlotState, u32)| {
        let (state_class, _) = appearance(state);
        html! {
            <span class={classes!("entry", state_class, term_class(term))}>
                if state != SlotState::Missing {
                    { format!("t{term}") }
                }
            </span>
        }
    };
    html! { <p class="entries" aria-hidden="true">{ for slots.iter().map(entry) }</p> }
}

/// A message that has travelled 70% of its way, as a labelled arrow. The CSS
/// classes select its style: `ask` for a request, and `answer` for a response.
fn sample_message(classes: &'static str, text: &str, mark_kind: MarkKind) -> Html {
    let route = Route::straight((-55.0, 8.0), (55.0, 8.0));
    html! {
        <g class={classes!(classes, term_class(1))} font-size="12">
            <path class="route" d={route.path(1.0)} />
            <path class="trail" d={route.path(0.7)} />
            <path class="arrowhead" d={route.arrowhead_path(0.7, 11.0)} />
            <g transform="translate(1 8)">{ mark(mark_kind, 10.0) }</g>
            <text y="-9">{ text.to_owned() }</text>
        </g>
    }
}

/// Draws a symbol of the legend, centred in a picture of 120 by 80 units. The CSS classes are those of the cluster view
/// and the timeline, so that each symbol looks as it does there.
fn draw_symbol(symbol: LegendSymbol) -> Html {
    use SlotState::{Committed, Conflicting, Missing, Unannounced, Uncommitted};
    let timeline_bar = |class: Classes| html! { <rect {class} x="-50" y="-8" width="100" height="16" rx="4" /> };
    let drawing = match symbol {
        LegendSymbol::Follower => sample_node(Some(RoleKind::Follower), html! {}),
        LegendSymbol::Candidate => sample_node(Some(RoleKind::Candidate), html! {}),
        LegendSymbol::Leader => sample_node(Some(RoleKind::Leader), html! {}),
        LegendSymbol::Down => sample_node(None, html! {}),
        LegendSymbol::Paused => sample_node(
            Some(RoleKind::Follower),
            html! { <path class="pause-bars" transform="translate(0 12)" d={pause_bars(9.0)} /> },
        ),
        // A timer ring (CSS class `fuse`) of radius 38, with 30% of its time left.
        LegendSymbol::ElectionTimeout => sample_node(
            Some(RoleKind::Follower),
            html! { <path class="fuse" data-soon="" d={timer_arc(38.0, RADIUS, 0.3)} /> },
        ),
        LegendSymbol::Unattached => sample_node(Some(RoleKind::Unattached), html! {}),
        LegendSymbol::Prospective => sample_node(Some(RoleKind::Prospective), html! {}),
        LegendSymbol::Resigned => sample_node(Some(RoleKind::Resigned), html! {}),
        LegendSymbol::Request => sample_message("ask", "RequestVote", MarkKind::Request),
        LegendSymbol::Response => sample_message("answer", &label!("inspector-granted"), MarkKind::Yes),
        LegendSymbol::Entries => sample_message("ask", "AppendEntries", MarkKind::Entries),
        LegendSymbol::Heartbeat => sample_message("heartbeat", &label!("arrow-heartbeat"), MarkKind::Heartbeat),
        LegendSymbol::Lost => {
            html! {
                <>
                    <path class={classes!("trail", term_class(1))} d="M-50 0H0" />
                    <path class="lost" d={cross(6.0)} />
                </>
            }
        }
        LegendSymbol::Held => {
            sample_message("ask yours", &format!("Fetch · {}", label!("arrow-held")), MarkKind::Request)
        }
        LegendSymbol::Committed => return sample_entries(&[(Committed, 1), (Committed, 1), (Unannounced, 2)]),
        LegendSymbol::Uncommitted => return sample_entries(&[(Committed, 1), (Uncommitted, 1), (Uncommitted, 2)]),
        LegendSymbol::Missing => return sample_entries(&[(Committed, 1), (Missing, 0), (Missing, 0)]),
        LegendSymbol::Conflicting => return sample_entries(&[(Committed, 1), (Conflicting, 1), (Conflicting, 1)]),
        LegendSymbol::Partition => {
            let line_path = "M-50 -30Q-20 20 50 30";
            html! {
                <>
                    <path class="partition-band" d={line_path} stroke-width="13" />
                    <path class="partition-line" d={line_path} />
                </>
            }
        }
        LegendSymbol::Slow => {
            html! {
                <>
                    <path class="link-line" d="M-50 0H20" />
                    <text font-size="13" x="38" y="4.5">{ "3 s" }</text>
                </>
            }
        }
        LegendSymbol::BlockedOneWay => {
            html! {
                <>
                    <path class="link-line" d="M-50 0H0" />
                    <path class="lost" d={cross(6.0)} />
                </>
            }
        }
        LegendSymbol::Client => {
            html! {
                <g class="figure" transform="translate(0 20)">
                    <circle cy="-31" r="8.5" />
                    <path d="M-16 -3A16 16 0 0 1 16 -3Z" />
                </g>
            }
        }
        LegendSymbol::Leadership => timeline_bar(classes!("leadership", term_class(1))),
        LegendSymbol::Election => {
            html! { <path class={classes!("asked", term_class(2))} d={shape(Some(RoleKind::Candidate), 8.0)} /> }
        }
        LegendSymbol::Action => html! { <path class="action-flag" d="M0 8v-16h10l-3 4l3 4h-10" /> },
        LegendSymbol::Ahead => timeline_bar(classes!("leadership", "ahead", term_class(2))),
        LegendSymbol::Violation => html! { <path class="alarm" d="M0 -14V14" /> },
        LegendSymbol::Terms => return sample_entries(&[1, 2, 3, 4, 5].map(|term| (Committed, term))),
    };
    html! { <svg class="stage" viewBox="-60 -40 120 80" aria-hidden="true">{ drawing }</svg> }
}

/// The help page. `found_term` is the number of the glossary term that a search has led to.
pub fn help_page(found_term: Option<usize>) -> Html {
    let symbol = |(symbol, name, description): &(LegendSymbol, &'static str, &'static str)| {
        html! {
            <li>
                { draw_symbol(*symbol) }
                <b>{ *name }</b>
                <span>{ *description }</span>
            </li>
        }
    };
    let symbol_group = |(heading, symbols): &LegendSection| {
        html! {
            <section>
                <h2>{ *heading }</h2>
                <ul class="legend-symbols">{ for symbols.iter().map(symbol) }</ul>
            </section>
        }
    };
    let key = |(key, description): &(&'static str, &'static str)| {
        html! {
            <>
                <dt>
                    <kbd>{ *key }</kbd>
                </dt>
                <dd>{ *description }</dd>
            </>
        }
    };
    let shortcuts = language().shortcuts();
    html! {
        <>
            <h1 class="headline" tabindex="-1">{ label!("navigation-help") }</h1>
            <p class="note version">{ label!("manual-version", version = env!("CARGO_PKG_VERSION")) }</p>
            { manual::links(&[manual::CONTENTS, manual::SANDBOX]) }
            { for language().legend().iter().map(symbol_group) }
            <section>
                <h2>{ label!("key-heading") }</h2>
                <dl class="keys">{ for shortcuts.iter().map(key) }</dl>
            </section>
            { super::glossary::glossary(found_term) }
        </>
    }
}
