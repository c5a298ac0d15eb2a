//! The menu that selects the playback speed.

use crate::app::common::ui::dropdown::{Dropdown, radio_item};
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::label;
use yew::prelude::*;

/// The entries of the menu, each with the Fluent id of its label.
const ADAPTIVE_SPEEDS: [(Pace, &str); 3] =
    [(Pace::Flowing, "speed-adaptive"), (Pace::Reading, "page-guided"), (Pace::Fast, "speed-fast")];
/// The entries for an imported log, which plays at a fixed multiple of real time.
const CONSTANT_SPEEDS: [(Pace, &str); 3] =
    [(Pace::Reading, "speed-log-slow"), (Pace::Flowing, "page-real-time"), (Pace::Fast, "speed-log-fast")];

#[derive(Clone, PartialEq, Properties)]
pub struct SpeedMenuProps {
    pub pace: Pace,
    /// Whether playback adapts its speed to the events.
    pub is_adaptive: bool,
    pub send: Callback<PlaybackMsg>,
}

#[component]
pub fn SpeedMenu(SpeedMenuProps { pace, is_adaptive, send }: &SpeedMenuProps) -> Html {
    let on_click = |msg: PlaybackMsg| send.reform(move |_: MouseEvent| msg);
    let speeds = if *is_adaptive { ADAPTIVE_SPEEDS } else { CONSTANT_SPEEDS };
    let current_label =
        speeds.iter().find(|(option_pace, _)| option_pace == pace).map(|(_, label_id)| label!(label_id));
    let speed_items = speeds.map(|(option_pace, label_id)| {
        radio_item(label!(label_id), option_pace == *pace, on_click(PlaybackMsg::Pace(option_pace)))
    });
    html! {
        <Dropdown class="speed" title={label!("page-speed")} caption={Html::from(current_label.unwrap_or_default())}>
            { for speed_items }
        </Dropdown>
    }
}
