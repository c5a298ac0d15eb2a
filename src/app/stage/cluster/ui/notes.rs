//! Draws a node's [notes](crate::app::stage::cluster::view::notes), including its ballot. A screen reader gets the
//! node's description instead.

use super::marks::{CHECK_PATH, CROSS_PATH};
use super::svg::{px, rounded_rect, text_line};
use super::term_colours::term_class;
use crate::app::stage::cluster::view::ballot::Response;
use crate::app::stage::cluster::view::node_layout::NodeLayout;
use crate::app::stage::cluster::view::notes::{Note, NoteKind};
use crate::app::stage::cluster::view::placement::{Point, Rect};
use crate::app::stage::cluster::view::scene::Node;
use crate::app::stage::cluster::view::shapes::{point, translation};
use yew::prelude::*;

const fn note_class(kind: NoteKind) -> &'static str {
    match kind {
        NoteKind::Voter(Response::Granted) => "vote granted",
        NoteKind::Voter(Response::Rejected) => "vote rejected",
        NoteKind::Voter(Response::NotHeard) => "vote not-heard",
        NoteKind::Tally | NoteKind::Plain => "caption",
        NoteKind::Role => "caption role-name",
        NoteKind::Fact => "caption fact",
        NoteKind::Delay => "caption wait",
        NoteKind::ClockRate => "caption clock-rate",
        NoteKind::OldVoter => "nameplate",
        NoteKind::NewVoter => "nameplate inverse",
        NoteKind::Work => "nameplate busy",
        NoteKind::Answer => "nameplate inverse guess-flag",
    }
}

/// A card with a voter's label above the sign of its response.
fn voter(label: &str, response: Response, (half_width, half_height): Point, font_size: f64) -> Html {
    let sign_scale = (font_size / 13.0).min(half_width / 9.0);
    let transform = format!("{} scale({sign_scale:.2})", translation((0.0, 0.45 * half_height)));
    html! {
        <>
            { rounded_rect((0.86 * half_width, half_height - 1.0), 0.3 * font_size) }
            { text_line(label, -0.38 * half_height, font_size) }
            if response != Response::NotHeard {
                <path {transform} d={if response == Response::Granted { CHECK_PATH } else { CROSS_PATH }} />
            }
        </>
    }
}

/// `work_bar` is the progress bar below the note on the node's work, which the frame loop fills.
pub fn notes(node: &Node, layout: &NodeLayout, work_bar: Option<NodeRef>) -> Html {
    let font_size = layout.sizes.note_font_size();
    let draw_note = |(Note { kind, text, .. }, rect): &(Note, Rect)| {
        html! {
            <g class={note_class(*kind)} transform={translation(rect.centre)}>
                if let NoteKind::Voter(response) = *kind {
                    { voter(text, response, rect.half_size, font_size) }
                } else {
                    { kind.has_frame().then(|| rounded_rect(rect.half_size, 3.0)) }
                    { text_line(text, 0.0, font_size) }
                }
            </g>
        }
    };
    let (ballot, others): (Vec<_>, Vec<_>) = layout.notes.iter().partition(|(note, _)| note.kind.is_on_ballot());
    let work_note = layout.notes.iter().rfind(|(note, _)| note.kind == NoteKind::Work);
    let lower_edge = work_note.map(|&(_, Rect { centre: (x, y), half_size: (half_width, half_height) })| {
        format!("M{}h{}", point((x - half_width, y + half_height)), px(2.0 * half_width))
    });
    html! {
        <g key={node.id.0} class={term_class(node.term)} data-owner={node.id.to_string()}>
            <g>{ for others.into_iter().map(draw_note) }</g>
            if !ballot.is_empty() {
                <g class="tally">{ for ballot.into_iter().map(draw_note) }</g>
            }
            if let Some((work_bar, lower_edge)) = work_bar.zip(lower_edge) {
                <path class="work-bar" ref={work_bar} pathLength="100" d={lower_edge} />
            }
        </g>
    }
}
