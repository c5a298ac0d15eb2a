//! The speed control. Its menu also runs to a condition, or returns to the start.

use crate::app::common::ui::dropdown::{Dropdown, item, option};
use crate::app::stage::playback::model::player::{Pace, TimeMsg};
use crate::label;
use crate::session::{Condition, Jump};
use yew::prelude::*;

/// The entries of the menu, each with the Fluent id of its label.
const SPEEDS: [(Pace, &str); 3] =
    [(Pace::Flowing, "speed-adaptive"), (Pace::Reading, "page-guided"), (Pace::Fast, "speed-fast")];
const CONSTANT_SPEEDS: [(Pace, &str); 3] =
    [(Pace::Reading, "speed-log-slow"), (Pace::Flowing, "page-real-time"), (Pace::Fast, "speed-log-fast")];
const CONDITIONS: [(Condition, &str); 3] = [
    (Condition::Next(Jump::Election), "navigation-until-the-next-election"),
    (Condition::Leaders(2), "navigation-until-there-are-two-leaders"),
    (Condition::Idle, "navigation-until-only-heartbeats-remain"),
];

#[derive(Clone, PartialEq, Properties)]
pub struct SpeedProps {
    pub pace: Pace,
    /// Whether playback adapts its speed to the events, and can run until a condition holds.
    pub is_adaptive: bool,
    pub on: Callback<TimeMsg>,
}

#[component]
pub fn Speed(SpeedProps { pace, is_adaptive, on }: &SpeedProps) -> Html {
    let send = |msg: TimeMsg| on.reform(move |_: MouseEvent| msg);
    let speeds = if *is_adaptive { SPEEDS } else { CONSTANT_SPEEDS };
    let current = speeds.iter().find(|(other, _)| other == pace).map(|(_, id)| label!(id));
    html! {
        <Dropdown class="speed" title={label!("page-speed")} caption={Html::from(current.unwrap_or_default())}>
            { for speeds.map(|(other, id)| option(label!(id), other == *pace, send(TimeMsg::Pace(other)))) }
            if *is_adaptive {
                <hr />
                { for CONDITIONS.map(|(until, id)| item(label!(id), send(TimeMsg::Until(until)))) }
            }
            <hr />
            { item(label!("page-next-event"), send(TimeMsg::Step { is_event: true })) }
            { item(label!("page-go-to-start"), send(TimeMsg::GoToStep(0))) }
        </Dropdown>
    }
}
