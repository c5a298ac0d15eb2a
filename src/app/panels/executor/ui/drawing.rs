//! Draws the [*Executor* panel](crate::app::panels::executor) as SVG: a horizontal lane for each node, a card for each
//! task, an arrow for each message, and a vertical line for the clock. [`Layout`] supplies the positions, in rem.
//! The small literal offsets here are in rem too. They pad text, or put it above or below the centre line of a lane.

use super::task::{TaskButtons, card_classes};
use crate::app::panels::executor::view::geometry::{
    AXIS_HEIGHT, Arrow, BUTTON_WIDTH, CARD_HEIGHT, FONT_SIZE, Layout, PlacedCard,
};
use crate::app::panels::executor::view::lanes::{Lane, TaskState};
use crate::app::panels::sequence::ui::{arrow_shape, lifeline_segment};
use crate::app::stage::cluster::ui::svg::px;
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::Route;
use crate::app::stage::cluster::view::placement::Point;
use crate::raft::ReplicaSet;
use yew::prelude::*;

pub struct Drawing<'a> {
    pub lanes: &'a [Lane],
    pub layout: Layout<'a>,
    /// The captions of the past, the clock and the future.
    pub axis_captions: [String; 3],
    /// The nodes whose names are highlighted.
    pub marked_nodes: ReplicaSet,
    pub px_per_rem: f64,
    pub buttons: Option<TaskButtons<'a>>,
}

impl Drawing<'_> {
    /// The class also sets the alignment: for example, an `aside` ends at `x`.
    fn text(&self, class: &'static str, (x, y): Point, text: &str) -> Html {
        html! { <text {class} x={px(x * self.px_per_rem)} y={px(y * self.px_per_rem)}>{ text.to_owned() }</text> }
    }

    /// A rectangle centred on `(x, y)`.
    fn rect(&self, class: &'static str, (x, y): Point, (width, height): Point) -> Html {
        let [x, y, width, height] =
            [x - width / 2.0, y - height / 2.0, width, height].map(|rems| px(rems * self.px_per_rem));
        html! { <rect {class} {x} {y} {width} {height} /> }
    }

    /// A lane's line, its name, its notes, and the number of cards that do not fit.
    fn lane(&self, index: usize) -> Html {
        let (lane, Layout { lanes_start_x: left, size: (width, _), .. }) = (&self.lanes[index], &self.layout);
        let (y, omitted_count) = (self.layout.lane_ys[index], self.layout.omitted_counts[index]);
        // With all nodes shown, the name is in the left margin. A single node has no margin, so it goes above the lane.
        let name_and_subtitle = if *left > 0.0 {
            [self.text("lifeline", (0.0, y - 0.5), &lane.name), self.text("role", (0.0, y + 0.6), &lane.subtitle)]
        } else {
            [self.text("lifeline", (0.0, y - 3.1), &lane.name), self.text("aside", (*width, y - 3.1), &lane.subtitle)]
        };
        let start_px = (left * self.px_per_rem, y * self.px_per_rem);
        let has_marked_card = self.layout.cards.iter().any(|placed_card| placed_card.card.is_marked);
        html! {
            <>
                { lifeline_segment(lane.role_and_term, start_px, width * self.px_per_rem) }
                if self.marked_nodes.contains(lane.id) && !has_marked_card {
                    { self.rect("marked-lane", (left / 2.0 - 0.125, y), (left - 0.25, CARD_HEIGHT)) }
                }
                { for name_and_subtitle }
                { self.text("aside", (*width, y - CARD_HEIGHT / 2.0 - 0.6), &lane.notes.join(" · ")) }
                if omitted_count > 0 {
                    { self.text("aside", (*width, y - 0.6), &format!("+{omitted_count}")) }
                }
            </>
        }
    }

    fn card(&self, placed_card: &PlacedCard<'_>) -> Html {
        let PlacedCard { card, lane_index: lane, centre: (x, y), width } = *placed_card;
        let text_x = if self.layout.has_button(lane, card) { x - BUTTON_WIDTH / 2.0 + 0.2 } else { x };
        html! {
            <g class={card_classes(card)}>
                { self.rect("", (x, y), (width, placed_card.height())) }
                if card.state == TaskState::Cancelled {
                    { self.text("name", (x - width / 2.0 + 0.375, y), &card.name) }
                    { self.text("aside", (x + width / 2.0 - 0.375, y), &card.detail) }
                } else {
                    { self.text("name", (text_x, y - 0.55), &card.name) }
                    { self.text("", (text_x, y + 0.55), &card.detail) }
                }
            </g>
        }
    }

    /// The button at the right end of a waiting card, which cancels the task or makes it fail.
    fn button(&self, placed_card: &PlacedCard<'_>) -> Option<Html> {
        let buttons = self.buttons?;
        let (accessible_name, onclick) =
            buttons.label_and_callback(&self.lanes[placed_card.lane_index], placed_card.card)?;
        let centre = (placed_card.centre.0 + (placed_card.width - BUTTON_WIDTH) / 2.0, placed_card.centre.1);
        Some(html! {
            <g
                class={classes!("cancel", (placed_card.card.state == TaskState::Due).then_some("due"))}
                role="button"
                tabindex="0"
                aria-label={accessible_name}
                {onclick}
            >
                { self.rect("", centre, (BUTTON_WIDTH, CARD_HEIGHT)) }
                <g aria-hidden="true">{ self.text("", centre, buttons.symbol()) }</g>
            </g>
        })
    }

    fn arrow(&self, arrow: &Arrow<'_>) -> Html {
        let [from, to] = [arrow.from, arrow.to].map(|(x, y)| (x * self.px_per_rem, y * self.px_per_rem));
        let class = classes!("call", term_class(arrow.message.term), arrow.message.is_response.then_some("answer"));
        html! { <g {class}>{ arrow_shape(&Route::straight(from, to), false, self.px_per_rem) }</g> }
    }

    pub fn view(&self) -> Html {
        let Layout { lanes_start_x: left, clock_x, size: (width, height), .. } = self.layout;
        let (bottom, [past_caption, clock_caption, future_caption]) = (height - AXIS_HEIGHT, &self.axis_captions);
        let (captions_y, arrow_labels) =
            (height - AXIS_HEIGHT / 2.0, self.layout.arrows.iter().filter_map(|arrow| arrow.label.as_ref()));
        html! {
            <svg height={px((height * self.px_per_rem).floor())} font-size={px(FONT_SIZE * self.px_per_rem)}>
                <g aria-hidden="true">
                    { self.rect("elapsed", (left.midpoint(clock_x), bottom / 2.0), (clock_x - left, bottom)) }
                    { self.rect("clock-line", (clock_x, bottom / 2.0), (0.125, bottom)) }
                    { for (0..self.lanes.len()).map(|index| self.lane(index)) }
                    { for self.layout.arrows.iter().map(|arrow| self.arrow(arrow)) }
                    { for self.layout.cards.iter().map(|card| self.card(card)) }
                    { for arrow_labels.map(|(text, position)| self.text("", *position, text)) }
                    { self.text("role", (left, captions_y), past_caption) }
                    { self.text("mock-clock", (clock_x, captions_y), clock_caption) }
                    { self.text("aside", (width, captions_y), future_caption) }
                </g>
                { for self.layout.cards.iter().filter_map(|card| self.button(card)) }
            </svg>
        }
    }
}
