//! Draws a second run beside the current one. It is another branch ([`ComparisonTarget::Future`]), the same cluster
//! under the other protocol, or the second of a pair of runs that are shown together.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::view::wording::language;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::drawing::ClusterView;
use crate::app::stage::cluster::ui::viewport::Viewport;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::raft::ReplicaSet;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The name of a branch, or its default name if it has none.
pub fn branch_name(session: &Session, id: u32) -> String {
    let branch = session.branches().into_iter().find(|branch| branch.id == id);
    branch.map(|branch| branch.name).filter(|name| !name.is_empty()).unwrap_or_else(|| language().future(id))
}

/// The headings of the current run and the compared run, while two are shown side by side.
pub fn headings(run: RunContext<'_>) -> Option<(String, String)> {
    let (compared_run, session) = (run.compared_run?, run.session?);
    let protocol_name = |session: &Session| language().words_of(session.sim()).protocol.to_owned();
    Some(match compared_run.which() {
        _ if compared_run.is_from_lesson() => (label!("viewpoint-left"), label!("viewpoint-right")),
        ComparisonTarget::Future(id) => (branch_name(session, session.branch()), branch_name(session, id)),
        ComparisonTarget::Protocol => (protocol_name(session), protocol_name(compared_run.session())),
    })
}

/// The heading above the current run during a comparison.
pub fn current_heading(run: RunContext<'_>) -> Html {
    let name = headings(run).map(|(current, _)| current);
    html! {
        if let Some(name) = name {
            <p class="comparison-heading">
                <b>{ name }</b>
            </p>
        }
    }
}

/// The compared run's cluster view and node table. The nodes in `pointed` are highlighted.
pub fn compared_run_view(
    run: RunContext<'_>,
    viewport: &Viewport,
    table: Option<NodeTable>,
    controls: Controls,
    pointed: ReplicaSet,
    on_effect: &Callback<Effect>,
) -> Html {
    let (Some(compared_run), Some(session)) = (run.compared_run, run.session) else { return html! {} };
    let heading = headings(run).map_or_else(String::new, |(_, compared)| compared);
    let on_close = on_effect.reform(|_: MouseEvent| Effect::Branches(BranchMsg::Compare(None)));
    // *Go to first difference* is offered only for two branches of one run, which share a beginning.
    let first_differing_step = session.first_difference(compared_run.session()).filter(|_| {
        matches!(compared_run.which(), ComparisonTarget::Future(_))
            && !compared_run.is_from_lesson()
            && controls.has_first_difference_button
    });
    let cluster_view = match &viewport.layout {
        Some(layout) => html! {
            <ClusterView
                arrows={viewport.motion.arrows()}
                scene={Rc::new(compared_run.scene().clone())}
                badges={viewport.badges.clone()}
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
            <p class="comparison-heading">
                <b>{ heading }</b>
                if compared_run.is_behind() {
                    <span class="note" data-announce="true">{ label!("panel-catching-up") }</span>
                }
                if let Some(step) = first_differing_step {
                    <Button
                        size={ButtonSize::Small}
                        onclick={on_effect.reform(move |_: MouseEvent| Effect::Playback(TimeMsg::GoToStep(step + 1)))}
                    >
                        { label!("panel-go-to-first-difference") }
                    </Button>
                }
                if !compared_run.is_from_lesson() {
                    <Button size={ButtonSize::Small} onclick={on_close}>{ label!("panel-close") }</Button>
                }
            </p>
            { cluster_view }
            if let Some(failure) = compared_run.failure_text(session) {
                <p class="note failed-move" data-announce="true">{ failure }</p>
            }
            if let Some(table) = table.map(Rc::new) {
                <div class="panel">
                    <Table table={table.clone()} is_playing={run.is_moving} />
                    { legend(&table) }
                </div>
            }
        </section>
    }
}
