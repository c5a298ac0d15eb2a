//! Animates log entries: out of the sender's row of the table, along the arrow, and into the receiver's row.

use super::frames::{STEP_MS, set_attribute, toggle_attribute};
use crate::app::common::ui::browser;
use crate::app::stage::cluster::ui::svg::{rounded_rect, text_line};
use crate::app::stage::cluster::ui::term_colours::term_class;
use crate::app::stage::cluster::view::arrows::{Arrow, ArrowKey, MarkKind};
use crate::app::stage::cluster::view::carried_entries::{CarriedEntries, CarriedEntriesByMessage};
use crate::app::stage::cluster::view::placement::{Point, TEXT_REM, interpolate};
use crate::app::stage::cluster::view::shapes::translation;
use crate::raft::ReplicaId;
use crate::report::rpc::MessageId;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How long an entry takes between the table and an arrow, in milliseconds.
const TRANSFER_MS: f64 = 290.0;
/// How much larger an entry is at the table.
const SCALE_AT_TABLE: f64 = 1.35;
/// The attribute that hides a cell's entry until it lands.
const AWAITED_ATTRIBUTE: &str = "data-awaited";

/// How far the entries have come.
#[derive(Debug)]
enum Phase {
    /// The message is in flight. If `is_new`, the next frame looks up `sender_cell_centre`.
    InFlight { sender_cell_centre: Option<Point>, is_new: bool },
    /// The message is no longer in flight. The entry takes `delay_ms` to reach the end of the arrow, and then moves to
    /// the receiver's `cell`, if it was accepted. The first frame of this phase looks up the cell, and stores its own
    /// time in `since_ms`.
    Landing { delay_ms: f64, since_ms: Option<f64>, cell: Option<(Element, Point)> },
}

/// The entries of one message on screen.
#[derive(Debug)]
struct EntryAnimation {
    /// Distinguishes its element from that of an earlier showing of the same message.
    serial: u64,
    arrow: Rc<Arrow>,
    entries: CarriedEntries,
    element: NodeRef,
    /// The part of the route that the arrow covers.
    progress: f64,
    phase: Phase,
}

/// All entries that are moving on screen.
#[derive(Debug, Default)]
pub struct EntryAnimations {
    animations: Vec<EntryAnimation>,
    next_serial: u64,
    /// The root font size in pixels.
    rem: f64,
}

/// The table cell of a node's entry, and its centre in the coordinates of the cluster view. `None` if it is not
/// visible.
fn table_cell(svg: &NodeRef, node: ReplicaId, offset: u64) -> Option<(Element, Point)> {
    let svg = svg.cast::<Element>()?;
    // The table is in the `.dock` beside the SVG. It is ignored while a drawer is open.
    let selector = format!(":scope:not(.with-drawer) > .dock [data-row='{node}'] > [data-offset='{offset}']");
    let cell = svg.parent_element()?.query_selector(&selector).ok()??;
    let [cell_rect, svg_rect, table_rect] =
        [&cell, &svg, &cell.closest(".node-table").ok()??].map(Element::get_bounding_client_rect);
    let (x, y) = (cell_rect.left() + cell_rect.width() / 2.0, cell_rect.top() + cell_rect.height() / 2.0);
    let is_visible =
        (table_rect.left()..table_rect.right()).contains(&x) && (table_rect.top()..table_rect.bottom()).contains(&y);
    is_visible.then(|| (cell, (x - svg_rect.left(), y - svg_rect.top())))
}

/// Starts and ends slowly.
fn ease_in_out(fraction: f64) -> f64 {
    let fraction = fraction.clamp(0.0, 1.0);
    fraction * fraction * (3.0 - 2.0 * fraction)
}

impl EntryAnimation {
    /// Positions the entry on its arrow, or a `fraction` of the way from there to a table cell.
    fn draw(&self, progress: f64, cell: Option<Point>, fraction: f64) {
        let (at, fraction) = (self.arrow.mark_position(progress), cell.map_or(0.0, |_| ease_in_out(fraction)));
        let scale = 1.0 + (SCALE_AT_TABLE - 1.0) * fraction;
        let at = translation(interpolate(at, cell.unwrap_or(at), fraction));
        set_attribute(&self.element, "transform", &format!("{at} scale({scale:.2})"));
    }
}

impl Drop for EntryAnimation {
    fn drop(&mut self) {
        // The element remains until Yew renders again, so the styles have to hide it.
        toggle_attribute(&self.element, "data-landed", true);
        if let Phase::Landing { cell: Some((cell, _)), .. } = &self.phase {
            let _ = cell.remove_attribute(AWAITED_ATTRIBUTE);
        }
    }
}

impl EntryAnimations {
    /// Updates the entries for the arrows of a new scene. They leave the table and land in it only while time moves
    /// forward.
    pub fn prepare(
        &mut self,
        arrows: &[Rc<Arrow>],
        entries_by_message: &CarriedEntriesByMessage,
        delivered_messages: &[MessageId],
        is_forward: bool,
    ) {
        let mut previous_animations = std::mem::take(&mut self.animations);
        for arrow in arrows.iter().filter(|arrow| arrow.mark.kind == Some(MarkKind::Entries)) {
            let (arrow, entries) =
                (arrow.clone(), entries_by_message.get(&arrow.flight.id()).cloned().unwrap_or_default());
            // If a lesson keeps an arrow after its arrival, the entries land, and a copy of them stays on the arrow.
            let is_same = |old: &Arrow| old.key() == arrow.key() && old.flight.is_kept() == arrow.flight.is_kept();
            let previous_index = previous_animations.iter().position(|animation| is_same(&animation.arrow));
            let animation = match previous_index.map(|index| previous_animations.remove(index)) {
                Some(mut animation) if matches!(animation.phase, Phase::InFlight { .. }) => {
                    (animation.arrow, animation.entries) = (arrow, entries);
                    animation
                }
                _ => {
                    let is_new = is_forward && !arrow.flight.is_kept();
                    let phase = Phase::InFlight { sender_cell_centre: None, is_new };
                    let serial = self.next_serial;
                    self.next_serial += 1;
                    EntryAnimation { serial, arrow, entries, element: NodeRef::default(), progress: 0.0, phase }
                }
            };
            self.animations.push(animation);
        }
        // The remaining animations have lost their arrows. Their entries land, or vanish if the user has gone back.
        for mut animation in previous_animations.into_iter().filter(|old| is_forward && !old.arrow.flight.is_kept()) {
            if matches!(animation.phase, Phase::InFlight { .. }) {
                let delay_ms = if delivered_messages.contains(&animation.arrow.flight.id()) { STEP_MS } else { 0.0 };
                animation.phase = Phase::Landing { delay_ms, since_ms: None, cell: None };
            }
            self.animations.push(animation);
        }
        if !self.animations.is_empty() {
            self.rem = browser::rem_px();
        }
    }

    /// Positions all entries for one frame, and removes those that have landed. `look_up_arrow` gives the progress of
    /// an arrow and the time at which it appeared. Returns true while an entry is between the table and an arrow.
    pub fn draw(
        &mut self,
        svg: &NodeRef,
        look_up_arrow: &dyn Fn(&ArrowKey) -> Option<(f64, f64)>,
        now_ms: f64,
        is_still: bool,
    ) -> bool {
        let mut is_moving = false;
        self.animations.retain_mut(|animation| {
            let flight = &animation.arrow.flight;
            // `fraction` is 1 at the sender's cell, and falls to 0 as the entry reaches the arrow.
            let (cell, fraction) = match &mut animation.phase {
                Phase::InFlight { sender_cell_centre: start, is_new } => {
                    if std::mem::take(is_new) && !is_still {
                        let cell = animation.entries.offset.and_then(|offset| table_cell(svg, flight.from, offset));
                        *start = cell.map(|(_, centre)| centre);
                    }
                    let (progress, since_ms) =
                        look_up_arrow(&animation.arrow.key()).unwrap_or((animation.progress, f64::MIN));
                    animation.progress = progress;
                    (*start, 1.0 - (now_ms - since_ms) / TRANSFER_MS)
                }
                Phase::Landing { .. } if is_still => return false,
                Phase::Landing { delay_ms, since_ms, cell: target_cell } => {
                    if since_ms.is_none() {
                        // The receiver has accepted the entry if its cell now has it.
                        *target_cell = animation.entries.first_new_entry.and_then(|(offset, term)| {
                            let (element, centre) = table_cell(svg, flight.to, offset)?;
                            (element.get_attribute("data-term")? == term.to_string()).then_some((element, centre))
                        });
                        let _ = target_cell.as_ref().map(|(cell, _)| cell.set_attribute(AWAITED_ATTRIBUTE, ""));
                    }
                    let elapsed_ms = now_ms - *since_ms.get_or_insert(now_ms);
                    if elapsed_ms >= *delay_ms + if target_cell.is_some() { TRANSFER_MS } else { 0.0 } {
                        return false;
                    }
                    let (start_progress, fraction) = (animation.progress, (elapsed_ms / delay_ms.max(1.0)).min(1.0));
                    let (target_cell, transfer_fraction) =
                        (target_cell.as_ref().map(|&(_, at)| at), (elapsed_ms - *delay_ms) / TRANSFER_MS);
                    animation.draw(start_progress + (1.0 - start_progress) * fraction, target_cell, transfer_fraction);
                    is_moving = true;
                    return true;
                }
            };
            is_moving |= cell.is_some() && fraction > 0.0;
            animation.draw(animation.progress, cell, fraction);
            true
        });
        is_moving
    }

    pub fn view(&self) -> Html {
        let animation = |animation: &EntryAnimation| {
            let Arrow { mark, flight, .. } = &*animation.arrow;
            let class = classes!("cargo", term_class(flight.entries.first().copied().unwrap_or(flight.term)));
            html! {
                <g key={animation.serial} {class} ref={animation.element.clone()}>
                    { rounded_rect(mark.half_size, 3.0) }
                    { text_line(&mark.text, 0.0, TEXT_REM * self.rem) }
                </g>
            }
        };
        html! { <g aria-hidden="true">{ for self.animations.iter().map(animation) }</g> }
    }
}
