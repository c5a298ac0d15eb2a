//! Draws a [callout](crate::app::stage::callout), the speech bubble in which a node explains its decision. The speaking
//! node gets a halo, and the nodes that it counted towards a majority get a paler one and a check mark.

use super::view::content::Callout;
use super::view::placement::{Bubble, LINE_HEIGHT, TAIL_HALF_WIDTH};
use crate::app::stage::cluster::ui::drawing::Annotation;
use crate::app::stage::cluster::ui::marks::mark;
use crate::app::stage::cluster::ui::svg::{px, rounded_rect, text_line};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::MarkKind;
use crate::app::stage::cluster::view::layout::{NodePosition, SceneLayout};
use crate::app::stage::cluster::view::lines::line_width;
use crate::app::stage::cluster::view::notes::NoteKind;
use crate::app::stage::cluster::view::placement::{distance, float};
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{point, translation};
use crate::raft::{ReplicaSet, RoleKind};
use yew::prelude::*;

/// The radius of a halo, as a multiple of the outer radius of the node's timer arc.
const HALO_SCALE: f64 = 1.08;
/// The length of the three lines that a phone reserves for a callout.
const SHORT_BLOCK_EM: f64 = 66.0;

/// The positions of the nodes that the speaker counted towards a majority.
fn counted_positions<'a>(
    callout: &Callout,
    scene: &'a Scene,
    layout: &'a SceneLayout,
) -> impl Iterator<Item = &'a NodePosition> {
    // A candidate's ballot already shows whom it counted.
    let speaker_has_ballot =
        scene.nodes.iter().zip(&layout.nodes).any(|(node, layout)| node.id == callout.node && layout.has_ballot());
    let counted_nodes = if speaker_has_ballot { ReplicaSet::default() } else { callout.reason.counted_nodes };
    let placed_nodes = scene.nodes.iter().zip(&layout.positions);
    placed_nodes.filter(move |(node, _)| counted_nodes.contains(node.id)).map(|(_, position)| position)
}

/// The triangle that points from the bubble to its node.
fn tail(&Bubble { tail: [root, tip], font_size, .. }: &Bubble) -> Html {
    // The base is perpendicular to the tail.
    let scale = TAIL_HALF_WIDTH * font_size / distance(root, tip);
    let corner =
        |signed_scale: f64| point((root.0 + signed_scale * (tip.1 - root.1), root.1 - signed_scale * (tip.0 - root.0)));
    html! { <path class="callout-tail" d={format!("M{}L{}L{}Z", corner(scale), point(tip), corner(-scale))} /> }
}

/// The halos and the tail, which lie below the arrows and the nodes.
fn background(callout: &Callout, bubble: Option<&Bubble>, scene: &Scene, layout: &SceneLayout) -> Html {
    let halo = |class: &'static str, position: &NodePosition| {
        html! {
            <circle
                {class}
                transform={translation(position.centre)}
                r={px(HALO_SCALE * position.measures.outer_radius)}
            />
        }
    };
    let counted_halos = counted_positions(callout, scene, layout).map(|position| halo("counted-halo", position));
    let speaker = scene.nodes.iter().zip(&layout.positions).find(|(node, _)| node.id == callout.node);
    let speaker_halo = speaker.map(|(_, position)| halo("callout-node", position));
    html! { <g>{ for counted_halos }{ speaker_halo }{ bubble.map(tail) }</g> }
}

/// The bubble's rounded box, with the lines of text centred in it.
fn bubble_body(Bubble { rect, font_size, heading: heading_lines, reason: reason_lines, .. }: &Bubble) -> Html {
    let middle_line_index = float(heading_lines.len() + reason_lines.len() - 1) / 2.0;
    let line = |(index, text): (usize, &String)| {
        let y = (float(index) - middle_line_index) * LINE_HEIGHT * font_size;
        html! { <g class={(index < heading_lines.len()).then_some("result")}>{ text_line(text, y, *font_size) }</g> }
    };
    html! {
        <g class="callout" transform={translation(rect.centre)}>
            { rounded_rect(rect.half_size, 0.55 * font_size) }
            { for heading_lines.iter().chain(reason_lines).enumerate().map(line) }
        </g>
    }
}

/// The bubble and the check marks of the counted nodes. A screen reader gets the callout from the text column.
fn foreground(callout: &Callout, bubble: Option<&Bubble>, scene: &Scene, layout: &SceneLayout) -> Html {
    let check_mark = |&NodePosition { centre: (x, y), radius, .. }: &NodePosition| {
        let transform = translation((x + 0.85 * radius, y - 0.6 * radius));
        html! { <g class="counted" {transform}>{ mark(MarkKind::Yes, layout.mark_radius()) }</g> }
    };
    // Beside "your answer", a check mark would say that the answer is right.
    let has_answer = layout.nodes.iter().flat_map(|node| &node.notes).any(|(note, _)| note.kind == NoteKind::Answer);
    html! {
        <g aria-hidden="true">
            if !has_answer {
                { for counted_positions(callout, scene, layout).map(check_mark) }
            }
            { bubble.map(bubble_body) }
        </g>
    }
}

/// The callout as a block of text, for when the cluster view has no free place. It starts with its node's symbol, and
/// has the colour of the halo that marks that node.
pub fn callout_block(callout: &Callout, scene: &Scene) -> Html {
    let speaker = scene.nodes.iter().find(|node| node.id == callout.node);
    let is_leader = speaker.is_some_and(|node| node.role == Some(RoleKind::Leader));
    let symbol_class = classes!("speaker", speaker.map(|node| term_class(node.term)), is_leader.then_some("leads"));
    let is_long = !callout.later_statements.is_empty() || line_width(&callout.quotation()) > SHORT_BLOCK_EM;
    html! {
        <p class={classes!("callout", "block", is_long.then_some("long"))} aria-hidden="true">
            <span class={symbol_class}>{ callout.node.index() + 1 }</span>
            { " " }
            <b>{ callout.heading() }</b>
            { " " }
            { callout.explanation() }
        </p>
    }
}

/// The layers that the callout adds below and above the cluster. `bubble` is `None` if the cluster view has no free
/// place for the text.
pub fn callout_annotation(
    callout: &Callout,
    bubble: Option<&Bubble>,
    scene: &Scene,
    layout: &SceneLayout,
) -> Annotation {
    Annotation {
        background: background(callout, bubble, scene, layout),
        foreground: foreground(callout, bubble, scene, layout),
    }
}
