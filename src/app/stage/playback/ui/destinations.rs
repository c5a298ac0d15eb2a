//! The menu beside *Step*. It advances by one event, runs until a condition holds, or returns to the start.

use crate::app::common::ui::button::ButtonKind;
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::dropdown::{Dropdown, menu_item};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::label;
use crate::session::{Condition, Jump};
use yew::prelude::*;

/// Each condition with the Fluent id of its label.
const CONDITIONS: [(Condition, &str); 3] = [
    (Condition::Next(Jump::Election), "navigation-until-the-next-election"),
    (Condition::Leaders(2), "navigation-until-there-are-two-leaders"),
    (Condition::Idle, "navigation-until-only-heartbeats-remain"),
];

/// `can_search` says whether playback can run until a condition holds. `folded_buttons` repeats the footer's
/// *Deliver all* and *Drop all*, which a narrow footer hides.
pub fn destination_menu(
    can_search: bool,
    awaits_commit: bool,
    folded_buttons: Html,
    send: &Callback<PlaybackMsg>,
) -> Html {
    // The class `spoken` marks text that is only for screen readers.
    let caption = html! { <span class="spoken">{ label!("navigation-go-to") }</span> };
    let menu_item = |label_id: &str, msg| menu_item(label!(label_id), click_handler(msg, send));
    html! {
        <Dropdown kind={ButtonKind::Secondary} class="destinations" title={label!("navigation-go-to")} {caption}>
            { folded_buttons }
            // The menu opens upwards, so an entry at its top moves no other.
            if can_search && awaits_commit {
                { menu_item("navigation-until-the-next-commit", PlaybackMsg::Until(Condition::Next(Jump::Commit))) }
            }
            { menu_item("page-next-event", PlaybackMsg::Step { is_event: true }) }
            if can_search {
                { for CONDITIONS.map(|(condition, label_id)| menu_item(label_id, PlaybackMsg::Until(condition))) }
            }
            <hr />
            { menu_item("page-go-to-start", PlaybackMsg::GoToStep(0)) }
        </Dropdown>
    }
}
