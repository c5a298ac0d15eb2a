//! Draws one node. Its shape shows its role, the arc around it is its election timer, and the tag below it has its
//! term. Its [notes](super::notes) are drawn separately, so that a click on them does not select it.
//!
//! The origin is the node's centre, and y points down. Offsets and sizes are multiples of the node's radius or of
//! `rem`, the root font size, so that the drawing scales with both.

use super::animation::NodeRefs;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::svg::{ClusterInput, px, role_class, rounded_rect, text_line};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::captions::Caption;
use crate::app::stage::cluster::view::layout::NodePosition;
use crate::app::stage::cluster::view::node_layout::{NodeLayout, Tag};
use crate::app::stage::cluster::view::placement::TEXT_REM;
use crate::app::stage::cluster::view::scene;
use crate::app::stage::cluster::view::shapes::{pause_bars, shape, text_columns, translation};
use crate::label;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct NodeProps {
    pub node: Rc<scene::Node>,
    /// The label of the node for which it has voted.
    pub vote: Option<String>,
    pub position: NodePosition,
    pub layout: NodeLayout,
    /// The letter of its side of a partition.
    pub partition_letter: Option<char>,
    pub refs: NodeRefs,
    pub is_selected: bool,
    pub is_disabled: bool,
    /// Whether the text of a lesson is about it.
    pub is_referenced: bool,
    pub on_press: Callback<ClusterInput>,
}

#[component]
pub fn Node(props: &NodeProps) -> Html {
    let NodeProps { node, vote, position, layout, refs, on_press, .. } = props;
    let badges = &node.badges;
    let (radius, rem, measures) = (position.radius, layout.sizes.rem, &position.measures);
    let (role_word, has_timer, timer_radius) = (node.state_word, node.timer.is_some(), measures.timer_radius);
    let has_words = layout.sizes.has_words();
    let selection = Selected::Node(node.id);
    let onclick = on_press.reform(move |event: MouseEvent| {
        event.stop_propagation();
        ClusterInput::Select(selection)
    });
    let outline = shape(node.role, if has_timer { timer_radius + radius * 0.14 } else { radius * 1.13 });
    let class = classes!(
        "node",
        role_class(node.role),
        term_class(node.term),
        node.is_observer.then_some("observes"),
        props.is_selected.then_some("chosen"),
        props.is_referenced.then_some("referenced"),
        node.is_in_violation.then_some("broken"),
        badges.last_heard.as_ref().map(|_| "remote"),
    );
    let vote_text = vote.clone().map(|name| label!("node-voted-for", node = name));
    let caption_text = badges.caption.map(Caption::text);
    let reserve_text = badges.reserve.as_ref().map(|(name, value)| format!("{name} {value}"));
    let description_parts = [
        vote_text.as_ref(),
        Some(&node.hint),
        Some(&badges.tally_text),
        Some(&badges.rejections_text),
        caption_text.as_ref(),
        badges.clock_rate_text.as_ref(),
        badges.work_text.as_ref(),
        badges.value.as_ref(),
        badges.note.as_ref(),
        reserve_text.as_ref(),
    ];
    let description =
        description_parts.into_iter().flatten().filter(|text| !text.is_empty()).cloned().collect::<Vec<_>>().join(", ");
    // A word that is slightly too wide is condensed.
    let condensed_width = layout.role_width.filter(|&width| width > 1.62 * radius).map(|_| px(1.62 * radius));
    let side_tag =
        props.partition_letter.map(|letter| Tag::new(letter.into(), TEXT_REM * rem, (-0.95 * radius, -0.7 * radius)));
    let pause_bars_at = if has_words { (0.0, radius * 0.25) } else { (radius * 0.6, -radius * 0.2) };
    // The font shrinks for each character of the label after the second.
    let label_font_size = (radius * (0.76 - 0.13 * (text_columns(&node.label) - 2.0).max(0.0))).max(TEXT_REM * rem);
    html! {
        <g
            {class}
            ref={refs.node.clone()}
            transform={translation(position.centre)}
            role="button"
            tabindex="0"
            aria-disabled={props.is_disabled.then_some("true")}
            aria-label={node.name.clone()}
            aria-description={description}
            data-node={node.id.to_string()}
            {onclick}
        >
            <circle class="target" r={px(measures.outer_radius.max(22.0))} />
            if has_timer {
                <path class="fuse" ref={refs.timer_arc.clone()} />
            }
            <path
                class="outline"
                d={outline}
            />
            // A new shape is a new element, so that its entry animation plays.
            <path key={role_word} class="body" d={shape(node.role, radius)} />
            <text
                class="id"
                font-size={px(label_font_size)}
                y={px(if has_words { (radius * 0.02).min(layout.sizes.role_y() - 0.8 * rem) } else { label_font_size * 0.28 })}
            >
                { node.label.clone() }
            </text>
            if node.is_paused {
                <path class="pause-bars" transform={translation(pause_bars_at)} d={pause_bars(radius * 0.3)} />
            } else if layout.role_width.is_some() {
                <text
                    class="role-caption"
                    font-size={px((radius * 0.3).clamp(TEXT_REM * rem, (0.8125 * rem).max(0.22 * radius)))}
                    y={px(layout.sizes.role_y())}
                    textLength={condensed_width}
                    lengthAdjust="spacingAndGlyphs"
                >
                    { role_word }
                </text>
            }
            { layout.value.as_ref().map(|value| tag("stored-value", value, 0.4)) }
            { badges.reserve.as_ref().map(|(name, value)| reserve_box(name, value, radius, rem)) }
            { layout.term.as_ref().map(|term| tag("term-tag", term, 0.7)) }
            { side_tag.map(|side| tag("partition-side", &side, 0.25)) }
        </g>
    }
}

/// `corner_radius` is in units of the font size.
fn tag(class: &'static str, Tag { text, font_size, rect }: &Tag, corner_radius: f64) -> Html {
    html! {
        <g {class} transform={translation(rect.centre)}>
            { rounded_rect(rect.half_size, corner_radius * font_size) }
            { text_line(text, 0.0, *font_size) }
        </g>
    }
}

/// A box to the right of a node for its backup, which is a spare machine or an archive, with the value stored there.
fn reserve_box(name: &str, value: &str, radius: f64, rem: f64) -> Html {
    let font_size = (0.28 * radius).max(0.8125 * rem);
    let half_width = 2.5 * font_size;
    html! {
        <g
            class="reserve"
            transform={translation((1.5 * radius + half_width, 0.6 * radius))}
            font-size={px(font_size)}
        >
            { rounded_rect((half_width, 0.7 * half_width), 0.4 * font_size) }
            <text y={px(-0.3 * font_size)}>{ name.to_owned() }</text>
            <text class="content" y={px(font_size)}>{ value.to_owned() }</text>
        </g>
    }
}
