//! The button of a toolbar action that stands beside the playback buttons.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::label;
use yew::prelude::*;

pub fn action_button(
    run: RunContext<'_>,
    kind: ButtonKind,
    text: String,
    msg: ToolbarMsg,
    on_effect: &Callback<Effect>,
) -> Html {
    let onclick = click_handler(Effect::Toolbar(msg), on_effect);
    let title = (msg == ToolbarMsg::DeliverAll).then(|| label!("bulk-deliver-hint"));
    html! { <Button {kind} {title} unavailable={run.is_unavailable(msg)} {onclick}>{ text }</Button> }
}
