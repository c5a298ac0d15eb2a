//! Lays out the [*Executor* panel](crate::app::panels::executor). Each node has a horizontal lane with a card for each
//! task. A vertical line, the clock, divides the tasks that have run from those that wait. All lengths are in rem.
//!
//! The x axis shows order, not duration: a card that ran later, or is due later, is further right.

use super::lanes::{Card, Lane, Message, TaskState};
use crate::app::common::view::rpc::MessageId;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::cluster::view::shapes::text_width;

pub const FONT_SIZE: f64 = 0.875;
pub const CARD_HEIGHT: f64 = 2.625;
/// A cancelled task is one line below its lane, so that it never displaces a waiting one.
const CANCELLED_HEIGHT: f64 = 1.25;
/// The room for the button that cancels a task.
pub const BUTTON_WIDTH: f64 = 1.5;
/// The room for the captions below the lanes.
pub const AXIS_HEIGHT: f64 = 1.625;
/// Below this width, the panel shows lists instead of a drawing.
pub const WIDTH_MIN: f64 = 46.0;
/// The least height of a lane among the other nodes, and of a lane with its own heading and arrows.
const LANE_HEIGHT_MIN: f64 = 4.0;
const SINGLE_NODE_LANE_HEIGHT_MIN: f64 = 6.75;
const GAP: f64 = 0.375;
/// The least distance between consecutive cards of different lanes.
const CARD_STAGGER: f64 = 1.25;
/// The room for the number of cards that do not fit.
const OMITTED_COUNT_WIDTH: f64 = 2.0;
const FLIGHTS_MAX: usize = 12;
/// The share of a lane that lies before the clock: usually, and at least.
const PAST_SHARE: f64 = 0.48;
const PAST_SHARE_MIN: f64 = 0.2;
/// The width that the queues of a lesson need on a presentation slide.
const SLIDE_WIDTH: f64 = 56.0;
/// The smallest scale on a slide, in pixels per rem. It keeps the text 16 px high.
const SLIDE_UNIT_MIN_PX: f64 = 16.0 / FONT_SIZE;

#[derive(Clone, Copy, Debug)]
pub struct PlacedCard<'a> {
    pub card: &'a Card,
    pub lane_index: usize,
    pub centre: Point,
    pub width: f64,
}

impl PlacedCard<'_> {
    pub fn height(&self) -> f64 {
        if self.card.state == TaskState::Cancelled { CANCELLED_HEIGHT } else { CARD_HEIGHT }
    }
}

#[derive(Clone, Debug)]
pub struct Arrow<'a> {
    pub message: &'a Message,
    pub from: Point,
    pub to: Point,
    /// A text and its centre.
    pub label: Option<(String, Point)>,
}

#[derive(Clone, Debug)]
pub struct Layout<'a> {
    lanes: &'a [Lane],
    pub size: Point,
    pub lanes_start_x: f64,
    pub clock_x: f64,
    pub lane_ys: Vec<f64>,
    pub cards: Vec<PlacedCard<'a>>,
    /// For each lane, the number of waiting cards that do not fit.
    pub omitted_counts: Vec<usize>,
    pub arrows: Vec<Arrow<'a>>,
    has_buttons: bool,
}

fn count_to_f64(count: usize) -> f64 {
    f64::from(u8::try_from(count).unwrap_or(u8::MAX))
}

fn label_width(text: &str) -> f64 {
    // The estimate is in em. Add 2% as a margin, and take off 0.25 em for each space, which is narrower than a letter.
    FONT_SIZE * (1.02 * text_width(text) - 0.25 * count_to_f64(text.matches(' ').count()))
}

/// Whether a picture of this size has room for a lane for each node.
pub fn fits(node_count: usize, (width, height): Point) -> bool {
    width >= WIDTH_MIN && count_to_f64(node_count) * LANE_HEIGHT_MIN + AXIS_HEIGHT <= height
}

/// The unit of a picture on a slide, in pixels. It is smaller than the slide's rem if the lanes need that.
pub fn slide_unit(width_px: f64, rem_px: f64) -> f64 {
    (width_px / SLIDE_WIDTH).max(SLIDE_UNIT_MIN_PX).min(rem_px)
}

impl<'a> Layout<'a> {
    fn empty(lanes: &'a [Lane], size: Point, lanes_start_x: f64, has_buttons: bool) -> Self {
        let lane_height = (size.1 - AXIS_HEIGHT) / count_to_f64(lanes.len());
        let lane_ys = (0..lanes.len()).map(|index| (count_to_f64(index) + 0.5) * lane_height).collect();
        let omitted_counts = vec![0; lanes.len()];
        let layout = Self {
            lanes,
            size,
            lanes_start_x,
            clock_x: lanes_start_x,
            lane_ys,
            cards: Vec::new(),
            omitted_counts,
            arrows: Vec::new(),
            has_buttons,
        };
        Self { clock_x: layout.clock_position(), ..layout }
    }

    const fn width(&self) -> f64 {
        self.size.0
    }

    /// The x of the clock. It moves left if the longest queue needs the space, and right to keep a highlighted card in
    /// view.
    fn clock_position(&self) -> f64 {
        let queue_width = |lane_index: usize| {
            self.lanes[lane_index].waiting_cards().map(|card| self.card_width(lane_index, card) + GAP).sum::<f64>()
        };
        let widest_queue = (0..self.lanes.len()).map(queue_width).fold(0.0, f64::max);
        let x_at_share = |share: f64| self.lanes_start_x + share * (self.width() - self.lanes_start_x);
        let width_from_marked_card = |lane_index: usize| {
            let cards = self.lanes[lane_index].past_cards.iter().skip_while(|card| !card.is_marked);
            cards.map(|card| self.card_width(lane_index, card) + GAP).sum::<f64>()
        };
        let clock_x_min =
            self.lanes_start_x + (0..self.lanes.len()).map(width_from_marked_card).fold(0.0, f64::max) + GAP;
        (self.width() - widest_queue - GAP).min(x_at_share(PAST_SHARE)).max(x_at_share(PAST_SHARE_MIN)).max(clock_x_min)
    }

    /// The lanes of all nodes, with the arrows between them.
    pub fn of_cluster(lanes: &'a [Lane], flights: &'a [(u64, Message)], size: Point, has_buttons: bool) -> Self {
        // The left margin fits the longest name, within 5 to 10 rem.
        let name_widths = lanes.iter().flat_map(|lane| [&lane.name, &lane.subtitle]).map(|text| label_width(text));
        let mut layout = Self::empty(lanes, size, name_widths.fold(5.0, f64::max).min(10.0) + GAP, has_buttons);
        let flights = &flights[..flights.len().min(FLIGHTS_MAX)];
        layout.place_past(0..lanes.len());
        let arrivals = layout.place_future(0..lanes.len(), flights);
        for placed_card in layout.cards.clone() {
            if let Some(message) = &placed_card.card.received {
                layout.add_arrow(message, placed_card.centre, Some(placed_card.card));
            }
        }
        for (message, arrival_point) in arrivals {
            layout.add_arrow(message, arrival_point, None);
        }
        layout
    }

    /// The lanes of one node, one for each executor design that is compared. Each has a heading, and short arrows that
    /// name the node at their other end.
    pub fn of_single_node(lanes: &'a [Lane], (width, height): Point, has_buttons: bool) -> Self {
        let height = height.max(count_to_f64(lanes.len()) * SINGLE_NODE_LANE_HEIGHT_MIN + AXIS_HEIGHT);
        let mut layout = Self::empty(lanes, (width, height), 0.0, has_buttons);
        for lane_index in 0..lanes.len() {
            // The lane moves down, because its heading is drawn above it.
            layout.lane_ys[lane_index] += 0.5;
            layout.place_past(lane_index..lane_index + 1);
            layout.place_future(lane_index..lane_index + 1, &[]);
        }
        for PlacedCard { card, centre: (x, y), .. } in layout.cards.clone() {
            let bottom = y + CARD_HEIGHT / 2.0;
            if let Some(message) = &card.received {
                layout.add_short_arrow(message, (x, y - CARD_HEIGHT / 2.0));
            }
            if let Some(message) = card.sent.first() {
                let count_suffix =
                    if card.sent.len() > 1 { format!(" +{}", card.sent.len() - 1) } else { String::new() };
                let text = format!("{}{count_suffix}", message.caption);
                let half_width = label_width(&text) / 2.0;
                // The arrow slants 1 rem to the right and 1.2 down. Its label goes on the left, unless the edge of the
                // picture would cut it off.
                let label_x =
                    if x > 2.0 * half_width + GAP { x - GAP - half_width } else { x + 1.0 + GAP + half_width };
                let label = Some((text, (label_x, bottom + 0.7)));
                layout.arrows.push(Arrow { message, from: (x, bottom), to: (x + 1.0, bottom + 1.2), label });
            }
        }
        layout
    }

    pub fn has_button(&self, lane_index: usize, card: &Card) -> bool {
        self.has_buttons && self.lanes[lane_index].can_cancel && card.task_number.is_some()
    }

    fn card_width(&self, lane_index: usize, card: &Card) -> f64 {
        let button_width = if self.has_button(lane_index, card) { BUTTON_WIDTH - GAP } else { 0.0 };
        label_width(&card.name).max(label_width(&card.detail)) + 2.0 * GAP + button_width
    }

    /// Places the tasks that have run, from the clock leftwards and latest first, until a card does not fit.
    fn place_past(&mut self, lane_indexes: std::ops::Range<usize>) {
        let lanes = self.lanes;
        let mut cards: Vec<_> = lane_indexes
            .flat_map(|lane_index| lanes[lane_index].past_cards.iter().map(move |card| (lane_index, card)))
            .collect();
        cards.sort_by_key(|(_, card)| card.sort_key);
        // `next_x` is the centre of the task that ran next.
        let (mut free_right_edges, mut next_x) = (vec![self.clock_x - GAP; lanes.len()], f64::MAX);
        for (lane_index, card) in cards.into_iter().rev() {
            let width = self.card_width(lane_index, card);
            let x = (free_right_edges[lane_index] - width / 2.0).min(next_x - CARD_STAGGER);
            if x - width / 2.0 < self.lanes_start_x {
                break;
            }
            free_right_edges[lane_index] = x - width / 2.0 - GAP;
            if card.state != TaskState::Running {
                next_x = x;
            }
            self.cards.push(PlacedCard { card, lane_index, centre: (x, self.lane_ys[lane_index]), width });
        }
    }

    fn place_cancelled(&mut self, lane_index: usize) {
        let y = self.lane_ys[lane_index] + (CARD_HEIGHT + CANCELLED_HEIGHT) / 2.0 + 0.125;
        let mut left_edge = self.clock_x + GAP;
        for card in self.lanes[lane_index].future_cards.iter().filter(|card| card.state == TaskState::Cancelled) {
            let width = label_width(&card.name) + label_width(&card.detail) + 3.0 * GAP;
            if left_edge + width <= self.width() {
                self.cards.push(PlacedCard { card, lane_index, centre: (left_edge + width / 2.0, y), width });
                left_edge += width + GAP;
            }
        }
    }

    /// Places the waiting tasks and the arriving messages from the clock rightwards, in order of time. Returns the
    /// points at which the messages arrive.
    fn place_future(
        &mut self,
        lane_indexes: std::ops::Range<usize>,
        flights: &'a [(u64, Message)],
    ) -> Vec<(&'a Message, Point)> {
        let lanes = self.lanes;
        lane_indexes.clone().for_each(|lane_index| self.place_cancelled(lane_index));
        // Each item is a time, a lane, and either a waiting card (`Ok`) or an arriving message (`Err`).
        let cards = lane_indexes.flat_map(|lane_index| {
            lanes[lane_index].waiting_cards().map(move |card| (card.sort_key, lane_index, Ok(card)))
        });
        let flights = flights.iter().map(|(at_us, message)| (*at_us, message.receiver().index(), Err(message)));
        let mut items: Vec<_> = cards.chain(flights).filter(|&(_, lane_index, _)| lane_index < lanes.len()).collect();
        items.sort_by_key(|&(at_us, ..)| at_us);
        let widths: Vec<f64> = items
            .iter()
            .map(|&(_, lane_index, item)| item.map_or(CARD_STAGGER, |card| self.card_width(lane_index, card)))
            .collect();
        // `previous_x` is the rightmost centre so far.
        let (mut free_left_edges, mut previous_x, mut arrivals) =
            (vec![self.clock_x + GAP; lanes.len()], self.clock_x, Vec::new());
        for (index, &(_, lane_index, item)) in items.iter().enumerate() {
            let remaining_items =
                items.iter().zip(&widths).skip(index).filter(|((_, other_lane, _), _)| *other_lane == lane_index);
            let (width, remaining_width) = (widths[index], remaining_items.map(|(_, width)| width + GAP).sum::<f64>());
            // A crowded lane gives up its alignment with the others before it omits a card.
            let left_edge = (previous_x + CARD_STAGGER - width / 2.0)
                .min(self.width() - remaining_width)
                .max(free_left_edges[lane_index]);
            let is_crowded = left_edge + remaining_width > self.width() + GAP
                && left_edge + width > self.width() - OMITTED_COUNT_WIDTH;
            let centre = (left_edge + width / 2.0, self.lane_ys[lane_index]);
            match item {
                Ok(_) if is_crowded || self.omitted_counts[lane_index] > 0 => {
                    self.omitted_counts[lane_index] += 1;
                    continue;
                }
                Ok(card) => self.cards.push(PlacedCard { card, lane_index, centre, width }),
                Err(message) => arrivals.push((message, (centre.0.min(self.width() - GAP), centre.1))),
            }
            (free_left_edges[lane_index], previous_x) = (left_edge + width + GAP, previous_x.max(centre.0));
        }
        arrivals
    }

    /// The centre of the card whose task sent a message, if that card is in view.
    fn sending_card_centre(&self, id: MessageId) -> Option<Point> {
        self.cards.iter().find(|card| card.card.sent.iter().any(|sent| sent.id == id)).map(|card| card.centre)
    }

    /// The first of these positions at which a label covers no card and no other label.
    fn place_label(&self, text: &str, candidates: impl IntoIterator<Item = Point>) -> Option<(String, Point)> {
        let labels = self.arrows.iter().filter_map(|arrow| arrow.label.as_ref());
        let labels = labels.map(|(other_text, centre)| (*centre, (label_width(other_text), FONT_SIZE)));
        let occupied_boxes = labels.chain(self.cards.iter().map(|card| (card.centre, (card.width, card.height()))));
        let is_free = |&(x, y): &Point| {
            occupied_boxes.clone().all(|(centre, size)| {
                2.0 * (x - centre.0).abs() > label_width(text) + size.0
                    || 2.0 * (y - centre.1).abs() > FONT_SIZE + size.1
            })
        };
        Some((text.to_owned(), candidates.into_iter().find(is_free)?))
    }

    /// Adds an arrow that reaches `(x, y)` from about 1 rem above and to the left. Its label names the sender, and goes
    /// on its right or else on its left.
    fn add_short_arrow(&mut self, message: &'a Message, (x, y): Point) {
        let half_width = label_width(&message.caption) / 2.0;
        let candidates =
            [x + GAP + half_width, x - 1.0 - GAP - half_width].map(|x| (x.min(self.width() - half_width), y - 0.7));
        let label = self.place_label(&message.caption, candidates);
        self.arrows.push(Arrow { message, from: (x - 1.0, y - 1.1), to: (x, y), label });
    }

    /// Adds the arrow of a message that ends at a card or, while it is in flight, on a lane.
    fn add_arrow(&mut self, message: &'a Message, end: Point, card: Option<&Card>) {
        // The arrow stops at the edge of the row of cards if it ends at a card, or could cross a waiting one.
        let mut lane_cards =
            self.cards.iter().filter(|placed_card| placed_card.lane_index == message.receiver().index());
        let is_behind_card =
            lane_cards.any(|placed_card| placed_card.card.task_number.is_some() && placed_card.centre.0 < end.0);
        let end_gap = if card.is_some() || is_behind_card { CARD_HEIGHT / 2.0 } else { 0.0 };
        // If the task that sent it is out of view, it comes from the start of the sender's lane.
        let lane_start = || Some((self.lanes_start_x + GAP, *self.lane_ys.get(message.sender().index())?));
        let Some(sender_point) = self.sending_card_centre(message.id).or_else(lane_start) else {
            return self.add_short_arrow(message, (end.0, end.1 - end_gap));
        };
        let direction = (end.1 - sender_point.1).signum();
        let (from, to) =
            ((sender_point.0, sender_point.1 + direction * CARD_HEIGHT / 2.0), (end.0, end.1 - direction * end_gap));
        // The label is placed in the gap beside the receiver's lane, unless the card has the message's name.
        let lane_height = (self.size.1 - AXIS_HEIGHT) / count_to_f64(self.lane_ys.len());
        // Try the point at which the arrow crosses the middle of that gap, then one line of text lower or higher.
        let candidates = [0.0, 1.125, -1.125]
            .into_iter()
            .filter(|offset: &f64| 2.0 * offset.abs() + CARD_HEIGHT + FONT_SIZE < lane_height)
            .map(|offset| {
                let y = end.1 - direction * lane_height / 2.0 + offset;
                (from.0 + (to.0 - from.0) * (y - from.1) / (to.1 - from.1), y)
            });
        let label =
            self.place_label(&message.name, candidates).filter(|_| card.is_none_or(|card| card.name != message.name));
        self.arrows.push(Arrow { message, from, to, label });
    }
}
