//! Draws the toolbar above the cluster: the action buttons, *Set up*, and the switches for the protocol and the view.
//! Where it is narrow, the styles hide some of them and show their entries in the menu instead.

use super::hint::Hint;
use super::setup::{SwitchOption, setup};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::controls::{send, switch};
use crate::app::common::view::wording::language;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::ViewMsg;
use crate::app::stage::run::model::tools::ToolbarMsg;
use crate::app::stage::toolbar::model::{ToolButton, Tools, contests};
use crate::label;
use crate::raft::Family;
use yew::prelude::*;

fn actions(run: RunContext<'_>, buttons: Vec<ToolButton>, on: &Callback<Effect>) -> Html {
    let button = |ToolButton { name, text, effect }| {
        let is_active = matches!(effect, Effect::Toolbar(ToolbarMsg::Use(tool)) if run.toolbar.tool() == Some(tool));
        // As on the stage, a click leaves no focus behind, so that Space still plays.
        let onmousedown = |event: MouseEvent| browser::clear_focus(&event);
        html! {
            <Button attribute={("data-action", name.to_owned())} pressed={is_active.then_some(true)} {onmousedown}
                onclick={send(effect, on)}>
                if name == "add-node" {
                    <span aria-hidden="true">{ "+" }</span>
                }
                { text }
            </Button>
        }
    };
    html! {
        <div class={classes!("tools", run.attempt().is_none().then_some("foldable"))} role="group" aria-label={label!("details-actions")}>
            { for buttons.into_iter().map(button) }
        </div>
    }
}

/// The options of the switch for the protocol, which only the sandbox has.
fn protocols(run: RunContext<'_>, on: &Callback<Family>) -> Vec<SwitchOption> {
    let Some(session) = run.session.filter(|_| run.is_sandbox()) else { return Vec::new() };
    let option = |family| {
        let is_on = session.base().protocol.family() == family;
        (language().words(family).protocol.to_owned(), is_on, on.reform(move |()| family))
    };
    Family::ALL.map(option).into()
}

/// The options of the switch between the simple and the protocol view.
fn views(run: RunContext<'_>, on: &Callback<Effect>) -> Vec<SwitchOption> {
    let option =
        |text, is_protocol| (text, run.look.is_close == is_protocol, on.reform(|()| Effect::Look(ViewMsg::Closer)));
    vec![option(label!("view-simple"), false), option(label!("view-protocol"), true)]
}

pub fn toolbar(
    run: RunContext<'_>,
    Tools { buttons, hint }: Tools,
    controls: Controls,
    on: &Callback<Effect>,
    on_protocol: &Callback<Family>,
) -> Html {
    let session = run.session.filter(|_| run.offers_actions());
    let has_switches = !browser::is_embedded() && controls.has_view_switches;
    let switches = [(label!("switch-protocol"), protocols(run, on_protocol)), (label!("switch-view"), views(run, on))];
    let switches: Vec<_> = switches.into_iter().filter(|(_, options)| has_switches && !options.is_empty()).collect();
    let select = Callback::from(|option: Callback<()>| option.emit(()));
    let (tool, contests) = (run.toolbar.tool(), contests(run));
    html! {
        <div class={classes!("toolbar", session.map(|_| "with-tools"), hint.is_some().then_some("with-hint"), (!contests.is_empty()).then_some("with-contests"))}>
            if session.is_some() {
                { actions(run, buttons, on) }
                if run.attempt().is_none() {
                    { setup(run, &switches, on) }
                }
                <Hint text={hint} {tool} can_split={run.can_split()} {contests} on={on.reform(Effect::Toolbar)} />
            }
            <div class="views">{ for switches.into_iter().map(|(name, options)| switch(name, options, &select)) }</div>
        </div>
    }
}
