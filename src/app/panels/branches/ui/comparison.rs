//! Draws a second run beside the current one. It is another branch ([`ComparisonTarget::Branch`]), the same cluster
//! under the other protocol, or the second of a pair of runs that are shown together.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::drawing::ClusterView;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::ReplicaSet;
use crate::report::wording::language;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The names of the current run and the compared run, while two are shown side by side.
pub fn run_names(run: RunContext<'_>) -> Option<[String; 2]> {
    let names = run.compared_run?.names(run.session?);
    Some(names.unwrap_or_else(|| [label!("viewpoint-left"), label!("viewpoint-right")]))
}

/// A screen reader announces a side's headline with its name.
fn side_headline(name: &str, headline: Option<String>) -> Html {
    html! {
        if let Some(headline) = headline {
            <p class="side-headline" data-announce="true">
                <span class="spoken">{ format!("{name}: ") }</span>
                { headline }
            </p>
        }
    }
}

/// The footer's clock serves both runs, until one of them has waited. Each side then shows its own.
fn side_clock(run: RunContext<'_>, side: Option<&Session>) -> Html {
    let compared_run = run.compared_run.filter(|compared_run| !compared_run.is_from_lesson());
    let has_waited = compared_run
        .zip(run.session)
        .is_some_and(|(compared_run, session)| compared_run.session().playhead_us() > session.playhead_us());
    html! {
        if let Some(side) = side.filter(|_| has_waited) {
            <span class="side-clock">{ language().time(side.playhead_us()) }</span>
        }
    }
}

/// The name and the headline of the current run during a comparison.
pub fn current_heading(run: RunContext<'_>, headline: Option<String>) -> Html {
    let Some([name, _]) = run_names(run) else { return html! {} };
    html! {
        <div class="comparison-heading">
            <b>{ name.clone() }</b>
            { side_headline(&name, headline) }
            { side_clock(run, run.session) }
        </div>
    }
}

/// The compared run's cluster view and node table. The nodes in `pointed` are highlighted.
pub fn compared_run_view(
    run: RunContext<'_>,
    viewport: &Viewport,
    headline: Option<String>,
    table: Option<NodeTable>,
    pointed: ReplicaSet,
    on_effect: &Callback<Effect>,
) -> Html {
    let Some(compared_run) = run.compared_run else { return html! {} };
    let [_, heading] = run_names(run).unwrap_or_default();
    let on_close = on_effect.reform(|_: MouseEvent| Effect::Branches(BranchMsg::Compare(None)));
    let cluster_view = match &viewport.layout {
        Some(layout) => html! {
            <ClusterView
                arrows={viewport.motion.arrows()}
                scene={Rc::new(compared_run.scene().clone())}
                request_receipt={viewport.content.request_receipt.clone()}
                layout={layout.clone()}
                motion={viewport.motion.clone()}
                selected={None::<Selected>}
                {pointed}
                on_press={Callback::noop()}
            />
        },
        None => html! { <svg class="stage" ref={viewport.motion.svg()} /> },
    };
    html! {
        <section class="comparison-stage" aria-label={heading.clone()}>
            <div class="comparison-heading">
                <b>{ heading.clone() }</b>
                if compared_run.is_behind() {
                    <span class="note" data-announce="true">{ label!("panel-catching-up") }</span>
                } else {
                    { side_headline(&heading, headline) }
                }
                { side_clock(run, Some(compared_run.session())) }
                if !compared_run.is_from_lesson() {
                    <Button size={ButtonSize::Small} onclick={on_close}>{ label!("panel-close") }</Button>
                }
            </div>
            { cluster_view }
            if let Some(table) = table.map(Rc::new) {
                <div class="panel">
                    <Table table={table.clone()} is_playing={run.is_moving} />
                    { legend(&table) }
                </div>
            }
        </section>
    }
}
