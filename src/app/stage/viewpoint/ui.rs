//! The switch between one node's view and the whole cluster.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::{send, switch};
use crate::app::common::view::wording;
use crate::app::common::view::wording::language;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Viewpoint;
use crate::label;
use yew::prelude::*;

/// The switch between the named node's view and the whole cluster. It emits true for the cluster.
pub fn reveal_switch(node: String, is_revealed: bool, on: &Callback<bool>) -> Html {
    let options =
        [(label!("viewpoint-own", node = node), !is_revealed, false), (label!("viewpoint-cluster"), is_revealed, true)];
    switch(label!("viewpoint"), options, on)
}

/// Takes the place of the toolbar, whose buttons would reveal the state of the cluster.
pub fn viewpoint_bar(run: RunContext<'_>, viewpoint: Viewpoint, on: &Callback<Effect>) -> Option<Html> {
    let (session, Viewpoint { node, is_revealed }) = (run.session?, viewpoint);
    let name = wording::plain(session, &language().who(node));
    let reveal = on.reform(move |is_revealed| Effect::SeeAs(Some(Viewpoint { node, is_revealed })));
    Some(html! {
        <div class="toolbar viewpoint">
            { reveal_switch(name, is_revealed, &reveal) }
            if run.references().is_none_or(|it| it.viewer.is_none()) {
                <Button kind={ButtonKind::Quiet} label={label!("viewpoint-leave")} title={label!("viewpoint-leave")}
                    onclick={send(Effect::SeeAs(None), on)}>{ "✕" }</Button>
            }
        </div>
    })
}
