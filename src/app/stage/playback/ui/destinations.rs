//! The menu beside *Step*. It advances by one event, runs until a condition holds, or returns to the start.

use crate::app::common::ui::button::ButtonKind;
use crate::app::common::ui::controls::send;
use crate::app::common::ui::dropdown::{Dropdown, item};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::label;
use crate::session::{Condition, Jump};
use yew::prelude::*;

/// Each condition with the Fluent id of its label.
const CONDITIONS: [(Condition, &str); 3] = [
    (Condition::Next(Jump::Election), "navigation-until-the-next-election"),
    (Condition::Leaders(2), "navigation-until-there-are-two-leaders"),
    (Condition::Idle, "navigation-until-only-heartbeats-remain"),
];

/// `can_search` says whether playback can run until a condition holds.
pub fn destinations(can_search: bool, on: &Callback<TimeMsg>) -> Html {
    let caption = html! { <span class="spoken">{ label!("navigation-go-to") }</span> };
    html! {
        <Dropdown kind={ButtonKind::Secondary} class="destinations" title={label!("navigation-go-to")} {caption}>
            { item(label!("page-next-event"), send(TimeMsg::Step { is_event: true }, on)) }
            if can_search {
                { for CONDITIONS.map(|(until, id)| item(label!(id), send(TimeMsg::Until(until), on))) }
            }
            <hr />
            { item(label!("page-go-to-start"), send(TimeMsg::GoToStep(0), on)) }
        </Dropdown>
    }
}
