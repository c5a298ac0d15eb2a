//! Draws the toolbar above the cluster: the action buttons, *Set up*, and the switches for the protocol and the view.
//! Where it is narrow, the styles hide some of them and show their entries in the menu instead.

use super::hint::Hint;
use super::setup::{SwitchOption, fold_class, setup_menu};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::controls::{click_handler, segmented_control};
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg};
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::toolbar::model::{Fold, ToolButton, ToolbarContent, election_presets};
use crate::label;
use crate::raft::Family;
use crate::report::wording::language;
use yew::prelude::*;

const ELECTION_SIZES: [u8; 3] = [3, 5, 7];

fn action_buttons(run: RunContext<'_>, buttons: &[ToolButton], on_effect: &Callback<Effect>) -> Html {
    let render_button = |ToolButton { name, text, effect, fold }| {
        let is_active = matches!(effect, Effect::Toolbar(ToolbarMsg::Use(tool)) if run.toolbar.tool() == Some(tool));
        let unavailable = matches!(effect, Effect::Toolbar(msg) if run.is_unavailable(msg));
        // A clicked button does not keep the focus, so that Space toggles playback instead of pressing it again.
        let onmousedown = |event: MouseEvent| browser::clear_focus(&event);
        html! {
            <Button
                class={classes!(fold.map(fold_class))}
                attribute={("data-action", name.to_owned())}
                pressed={is_active.then_some(true)}
                {unavailable}
                {onmousedown}
                onclick={click_handler(effect, on_effect)}
            >
                if name == "add-node" {
                    <span aria-hidden="true">{ "+" }</span>
                }
                { text }
            </Button>
        }
    };
    html! {
        <div
            class={classes!("tools", run.challenge_attempt().is_none().then_some("foldable"))}
            role="group"
            aria-label={label!("details-actions")}
        >
            { for buttons.iter().cloned().map(render_button) }
        </div>
    }
}

/// The options of the switch for the protocol, which only the sandbox has.
fn protocol_options(run: RunContext<'_>, on_protocol: &Callback<Family>) -> Vec<SwitchOption> {
    let Some(session) = run.session.filter(|_| run.is_sandbox()) else { return Vec::new() };
    let option = |family| {
        let is_selected = session.base().protocol.family() == family;
        (language().terminology_of(family).protocol.to_owned(), is_selected, on_protocol.reform(move |()| family))
    };
    Family::ALL.map(option).into()
}

/// The options of the switch between the simple and the protocol view.
fn view_options(run: RunContext<'_>, on_effect: &Callback<Effect>) -> Vec<SwitchOption> {
    let is_protocol_view = run.view_state.is_protocol_view;
    let toggle_view = on_effect.reform(|()| Effect::View(ViewMsg::ToggleProtocolView));
    let simple_option = (label!("view-simple"), !is_protocol_view, toggle_view.clone());
    vec![simple_option, (label!("view-protocol"), is_protocol_view, toggle_view)]
}

/// The options of the switch that begins an election by hand with another number of nodes.
fn size_options(run: RunContext<'_>, on_effect: &Callback<Effect>) -> Vec<SwitchOption> {
    let option = |count| {
        let is_selected = run.session.is_some_and(|session| session.sim().replicas() == count);
        let begin = on_effect.reform(move |()| Effect::Election(ElectionMsg::Begin(count)));
        (label!("election-size", count), is_selected, begin)
    };
    ELECTION_SIZES.map(option).into()
}

pub fn toolbar(
    run: RunContext<'_>,
    ToolbarContent { buttons, hint, offers_election }: ToolbarContent,
    controls: Controls,
    on_effect: &Callback<Effect>,
    on_protocol: &Callback<Family>,
) -> Html {
    let has_actions = run.offers_actions();
    let has_switches = !browser::is_embedded() && controls.has_view_switches;
    let switches = if controls.is_by_hand {
        vec![(label!("setting-nodes"), size_options(run, on_effect))]
    } else {
        vec![
            (label!("switch-protocol"), protocol_options(run, on_protocol)),
            (label!("switch-view"), view_options(run, on_effect)),
        ]
    };
    // A narrow toolbar keeps its switches unless a button needs their place.
    let has_fixed_button = buttons.iter().any(|button| button.fold != Some(Fold::OnTablet));
    let switches: Vec<_> = switches.into_iter().filter(|(_, options)| has_switches && !options.is_empty()).collect();
    let on_select = Callback::from(|option_callback: Callback<()>| option_callback.emit(()));
    let (tool, election_presets) = (run.toolbar.tool(), election_presets(run));
    html! {
        <div
            class={classes!(
                "toolbar",
                (has_actions && has_fixed_button).then_some("with-tools"),
                hint.is_some().then_some("with-hint"),
                (hint.is_some() && tool.is_none()).then_some("with-refusal"),
                (!election_presets.is_empty()).then_some("with-contests"),
            )}
        >
            if has_actions {
                { action_buttons(run, &buttons, on_effect) }
                if run.challenge_attempt().is_none() {
                    { setup_menu(run, controls, offers_election, &buttons, &switches, on_effect) }
                }
                <Hint
                    text={hint}
                    pending_tool={tool}
                    can_split={run.can_split()}
                    {election_presets}
                    send={on_effect.reform(Effect::Toolbar)}
                />
            }
            <div
                class="views"
            >
                { for switches.into_iter().map(|(name, options)| segmented_control(name, options, &on_select)) }
            </div>
        </div>
    }
}
