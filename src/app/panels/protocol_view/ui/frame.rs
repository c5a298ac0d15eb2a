//! The frame of a panel in the workspace, with the buttons that collapse and maximise it.

use super::splitter::{Edge, Splitter};
use crate::app::stage::playback::ui::transport::sign;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::frames::{Frame, FrameMsg, Frames};
use crate::label;
use yew::prelude::*;

/// A frame's CSS class, the Fluent id of its name, the custom property that holds its size, and the edge that resizes it.
const fn describe(frame: Frame) -> (&'static str, &'static str, &'static str, Edge) {
    match frame {
        Frame::Events => ("pending", "next-events", "--left", Edge::Right),
        Frame::Table => ("dock", "table", "--dock", Edge::Top),
        Frame::Inspector => ("inspector", "frame-inspector", "--right", Edge::Left),
        Frame::Sequence => ("sequence", "sequence", "--sequence", Edge::Top),
    }
}

/// `bar` stands beside the buttons, above `body`.
pub fn framed(
    frame: Frame,
    frames: &Frames,
    bar: Html,
    body: Html,
    on: &Callback<Effect>,
    on_resize: &Callback<()>,
) -> Html {
    let (class, name, property, edge) = describe(frame);
    let (name, is_collapsed) = (label!(name), frames.collapsed.contains(&frame));
    let is_maximised = frames.maximised == Some(frame);
    let button = |text: String, shape: &'static str, msg: FrameMsg| {
        html! {
            <button type="button" aria-label={format!("{text}: {name}")} title={text.clone()}
                onclick={on.reform(move |_| Effect::Frames(msg))}>{ sign(shape) }</button>
        }
    };
    let (fold, fold_shape) =
        if is_collapsed { (label!("frame-expand"), "M3 8H13M8 3V13") } else { (label!("frame-collapse"), "M3 8H13") };
    let (grow, grow_shape) = if is_maximised {
        (label!("frame-restore"), "M14 7H9V2M2 9H7V14")
    } else {
        (label!("frame-maximise"), "M9 3H13V7M7 13H3V9")
    };
    html! {
        <section class={classes!("panel", class, is_collapsed.then_some("collapsed"), is_maximised.then_some("maximised"))} aria-label={name.clone()}>
            <div class="panel-bar">
                if is_collapsed { <p class="panel-name">{ name.clone() }</p> } else { { bar } }
                <p class="panel-controls">
                    { button(fold, fold_shape, FrameMsg::Collapse(frame)) }
                    { button(grow, grow_shape, FrameMsg::Maximise(frame)) }
                </p>
            </div>
            if !is_collapsed {
                <div class="panel-body">{ body }</div>
                if !is_maximised {
                    <Splitter name={label!("frame-resize", panel = name.clone())} {property} {edge} on_resize={on_resize.clone()} />
                }
            }
        </section>
    }
}
