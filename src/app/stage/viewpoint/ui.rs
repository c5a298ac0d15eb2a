//! The switch between one node's view and the whole cluster.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{click_handler, segmented_control};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Viewpoint;
use crate::label;
use crate::report::wording::{self, language};
use yew::prelude::*;

/// The switch between the named node's view and the whole cluster. It emits true for the cluster.
pub fn reveal_switch(node_name: String, is_revealed: bool, send: &Callback<bool>) -> Html {
    // Each option has its text, whether it is selected, and the value that it emits.
    let options = [
        (label!("viewpoint-own", node = node_name), !is_revealed, false),
        (label!("viewpoint-cluster"), is_revealed, true),
    ];
    segmented_control(label!("viewpoint"), options, send)
}

/// Takes the place of the toolbar, whose buttons would reveal the state of the cluster.
pub fn viewpoint_bar(run: RunContext<'_>, viewpoint: Viewpoint, on_effect: &Callback<Effect>) -> Option<Html> {
    let (session, Viewpoint { node, is_revealed }) = (run.session?, viewpoint);
    let node_name = wording::plain(session, &language().who(node));
    let on_reveal = on_effect.reform(move |is_revealed| Effect::SetViewpoint(Some(Viewpoint { node, is_revealed })));
    Some(html! {
        <div class="toolbar viewpoint">
            if run.required_viewer().is_some() {
                <b>{ label!("viewpoint-own", node = node_name) }</b>
            } else {
                { reveal_switch(node_name, is_revealed, &on_reveal) }
            }
            if !run.chapter_selects_node() {
                <Button
                    kind={ButtonKind::Quiet}
                    label={label!("viewpoint-leave")}
                    title={label!("viewpoint-leave")}
                    onclick={click_handler(Effect::SetViewpoint(None), on_effect)}
                >
                    { "✕" }
                </Button>
            }
        </div>
    })
}
