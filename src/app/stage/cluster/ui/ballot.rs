//! Draws the [ballot](crate::app::stage::cluster::view::ballot::Ballot) beside each candidate: one mark for each voter,
//! which shows whether it has granted its vote, rejected the candidate, or not been heard. The three differ in fill and
//! outline, so they do not depend on colour.

use super::svg::px;
use super::term_colours::term_class;
use crate::app::stage::cluster::view::ballot::{BallotMark, BallotMarkKind, PlacedBallot, Response};
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::Rect;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::cluster::view::shapes::{point, translation};
use yew::prelude::*;

/// Draws one mark with round ends, or a rejection as a box that is struck through. The font is two thirds of the mark's
/// height, and its baseline is lowered to centre the text.
fn mark_html(
    BallotMark { kind, text, rect: Rect { centre, half_size: (half_width, half_height) } }: &BallotMark,
) -> Html {
    let state_class = match kind {
        BallotMarkKind::Voter(response) | BallotMarkKind::Count(response) => match response {
            Response::Granted => "granted",
            Response::Rejected => "rejected",
            Response::NotHeard => "not-heard",
        },
        BallotMarkKind::SetName => "set-name",
    };
    let is_rejection = matches!(kind, BallotMarkKind::Voter(Response::Rejected));
    let corner_radius = if is_rejection { 0.2 * half_height } else { *half_height };
    html! {
        <g class={classes!("vote", state_class)} transform={translation(*centre)}>
            if *kind != BallotMarkKind::SetName {
                <rect
                    x={px(-half_width)}
                    y={px(-half_height)}
                    width={px(2.0 * half_width)}
                    height={px(2.0 * half_height)}
                    rx={px(corner_radius)}
                />
            }
            if is_rejection {
                <path d={format!("M{}L{}", point((-half_width, *half_height)), point((*half_width, -half_height)))} />
            }
            <text y={px(0.45 * half_height)} font-size={px(4.0 / 3.0 * half_height)}>{ text.clone() }</text>
        </g>
    }
}

/// Draws all ballots. A screen reader gets each ballot from the description of its node.
pub fn ballots(scene: &Scene, layout: &SceneLayout) -> Html {
    let ballots_html = scene.nodes.iter().zip(&layout.ballots).filter_map(|(node, ballot)| {
        let PlacedBallot { rect, marks } = ballot.as_ref()?;
        Some(html! {
            <g key={node.id.0} class={classes!("tally", term_class(node.term))} transform={translation(rect.centre)}>
                { for marks.iter().map(mark_html) }
            </g>
        })
    });
    html! { <g class="ballots" aria-hidden="true">{ for ballots_html }</g> }
}
