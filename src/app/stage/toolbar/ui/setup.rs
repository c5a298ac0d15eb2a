//! The *Set up* menu. In a narrow toolbar it is called *More*, and also holds the controls that do not fit.

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::dropdown::{Dropdown, checkbox_item, menu_item, radio_item};
use crate::app::common::view::options::RunOption;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::app::stage::run::model::effect::{Effect, ElectionMsg};
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::toolbar::model::{Fold, ToolButton};
use crate::label;
use crate::report::wording::language;
use yew::prelude::*;

/// The text of an option, whether it is selected, and what selecting it does.
pub type SwitchOption = (String, bool, Callback<()>);
/// The name and the options of a switch: a group of toolbar buttons of which one is selected.
type Switch = (String, Vec<SwitchOption>);

/// The menu items that open a panel of settings.
fn panel_items(on_effect: &Callback<Effect>) -> Html {
    let panel_item = |text, overlay| menu_item(text, click_handler(Effect::Show(overlay), on_effect));
    html! {
        <>
            { panel_item(label!("page-new-cluster"), Overlay::NewCluster) }
            { panel_item(label!("panel-network-and-clients"), Overlay::Network) }
            { menu_item(label!("disks"), click_handler(Effect::ShowDisk(None), on_effect)) }
            { panel_item(label!("members"), Overlay::Membership) }
        </>
    }
}

/// The menu items that repeat the run with one option changed, or beside itself under the other protocol.
fn option_items(run: RunContext<'_>, on_effect: &Callback<Effect>) -> Option<Html> {
    let protocol = &run.session?.base().protocol;
    let item = |&option: &RunOption| {
        checkbox_item(
            option.menu_text(),
            option.is_on(protocol),
            click_handler(Effect::ToggleOption(option), on_effect),
        )
    };
    let other_protocol = language().terminology_of(protocol.family().other()).protocol;
    let on_compare = click_handler(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Protocol))), on_effect);
    Some(html! {
        <div class="options" role="group" aria-label={label!("options-repeat")}>
            <p aria-hidden="true">{ label!("options-repeat") }</p>
            { for RunOption::all_of(protocol.family()).iter().map(item) }
            { menu_item(label!("menu-compare-with", protocol = other_protocol), on_compare) }
            <hr />
        </div>
    })
}

/// The class that shows a button either in the bar or in the menu.
pub const fn fold_class(fold: Fold) -> &'static str {
    match fold {
        Fold::OnTablet => "folds-on-tablet",
        Fold::OnPhone => "folds-on-phone",
    }
}

pub fn setup_menu(
    run: RunContext<'_>,
    controls: Controls,
    offers_election: bool,
    buttons: &[ToolButton],
    switches: &[Switch],
    on_effect: &Callback<Effect>,
) -> Html {
    let has_panels = run.is_sandbox() && !controls.is_by_hand && !browser::is_embedded();
    let folded_button = |ToolButton { text, effect, fold, .. }: &ToolButton| {
        let unavailable = matches!(*effect, Effect::Toolbar(msg) if run.is_unavailable(msg));
        let onclick = click_handler(effect.clone(), on_effect);
        Some(html! {
            <div class={fold_class((*fold)?)}>
                <Button kind={ButtonKind::MenuItem} {unavailable} {onclick}>{ text.clone() }</Button>
            </div>
        })
    };
    let switch_group = |(name, options): &Switch| {
        let option_item = |(text, is_selected, on_select): &SwitchOption| {
            radio_item(
                text.clone(),
                *is_selected,
                if *is_selected { Callback::noop() } else { on_select.reform(|_| ()) },
            )
        };
        html! {
            <div class="folded-switch" role="group" aria-label={name.clone()}>
                <hr />
                { for options.iter().map(option_item) }
            </div>
        }
    };
    let caption = html! {
        <>
            <span class="full">{ label!("toolbar-set-up") }</span>
            <span class="folded">{ label!("toolbar-more") }</span>
        </>
    };
    html! {
        <Dropdown class={classes!("set-up", (!has_panels).then_some("only-folded"))} {caption}>
            <div class="folded" role="group">{ for buttons.iter().filter_map(folded_button) }</div>
            { for switches.iter().map(switch_group) }
            if has_panels {
                <hr class="folded" />
                { option_items(run, on_effect) }
                { panel_items(on_effect) }
                if offers_election {
                    <hr />
                    { menu_item(label!("election-enter"), click_handler(Effect::Election(ElectionMsg::Enter), on_effect)) }
                }
            }
        </Dropdown>
    }
}
