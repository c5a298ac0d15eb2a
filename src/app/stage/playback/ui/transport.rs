//! The *Back*, *Play* and *Step* buttons of runs, imported logs and practice answers.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::label;
use yew::prelude::*;

/// The icon of a button, as a path in a 16 by 16 box.
pub fn button_icon(path_data: &'static str) -> Html {
    html! {
        <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={path_data} />
        </svg>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct TransportProps {
    pub is_playing: bool,
    /// Whether *Play* is the primary button.
    #[prop_or_default]
    pub is_play_primary: bool,
    /// Whether *Step* is the primary button.
    #[prop_or_default]
    pub is_step_primary: bool,
    /// For a recording of fixed length: the current frame and the last one.
    #[prop_or_default]
    pub frame_progress: Option<(usize, usize)>,
    /// Whether there is nothing to go back to.
    #[prop_or_default]
    pub is_at_start: bool,
    /// Whether the bar has another *Back*, from which this one must be told apart.
    #[prop_or_default]
    pub follows_paging: bool,
    pub send: Callback<PlaybackMsg>,
    /// A menu that is attached to *Step*.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Transport(
    TransportProps {
        is_playing,
        is_play_primary,
        is_step_primary,
        frame_progress,
        is_at_start,
        follows_paging,
        send,
        children,
    }: &TransportProps,
) -> Html {
    // With `is_event: false`, *Back* and *Step* move by one notable change instead of one event.
    let send_on_click = |msg: PlaybackMsg| send.reform(move |_: MouseEvent| msg);
    let (is_first_frame, is_last_frame) =
        frame_progress.map_or((false, false), |(current, last)| (current == 0, current == last));
    // The icons are two bars for *Pause*, and a triangle for *Play*.
    let (play_label, play_icon) = if *is_playing {
        (label!("page-pause"), "M3.5 2H6.5V14H3.5ZM9.5 2H12.5V14H9.5Z")
    } else {
        (if is_last_frame { label!("practice-replay") } else { label!("page-play") }, "M4.5 1.5L14 8L4.5 14.5Z")
    };
    let (back_label, back_caption) = if *follows_paging {
        (label!("control-step-run-back"), label!("control-step-run-back"))
    } else {
        (label!("page-step-back"), label!("control-back"))
    };
    html! {
        <div class="transport">
            <Button
                label={back_label}
                unavailable={is_first_frame || *is_at_start}
                onclick={send_on_click(PlaybackMsg::Back { is_event: false })}
            >
                { button_icon("M12 2V14L5 8ZM3 2H5V14H3Z") }
                <span class="caption">{ back_caption }</span>
            </Button>
            <Button
                kind={ButtonKind::primary_if(*is_play_primary)}
                class={classes!("play", is_play_primary.then_some("next"))}
                label={play_label.clone()}
                onclick={send_on_click(PlaybackMsg::PlayPause)}
            >
                { button_icon(play_icon) }
                <span class="caption">{ play_label }</span>
            </Button>
            <Button
                kind={ButtonKind::primary_if(*is_step_primary)}
                class={classes!(is_step_primary.then_some("next"))}
                label={label!("page-step")}
                unavailable={is_last_frame}
                onclick={send_on_click(PlaybackMsg::Step { is_event: false })}
            >
                <span class="caption">{ label!("page-step") }</span>
                { button_icon("M4 2V14L11 8ZM11 2H13V14H11Z") }
            </Button>
            { children.clone() }
        </div>
    }
}
