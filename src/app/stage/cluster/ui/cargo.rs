//! Animates log entries: out of the sender's row of the table, along the arrow, and into the receiver's row.

use super::frames::{STEP_MS, mark, set};
use crate::app::common::ui::browser;
use crate::app::common::view::rpc::MessageId;
use crate::app::stage::cluster::ui::svg::px;
use crate::app::stage::cluster::ui::term_colours::hue;
use crate::app::stage::cluster::view::arrows::{Arrow, ENTRY_WIDTH, Key};
use crate::app::stage::cluster::view::cargo::{Cargo, Cargoes};
use crate::app::stage::cluster::view::placement::{Point, along};
use crate::app::stage::cluster::view::shapes::{text_width, translation};
use crate::raft::ReplicaId;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How long an entry takes between the table and an arrow, in milliseconds.
const TRANSFER_MS: f64 = 290.0;
/// The size of an entry's text in rem, and how much larger the entry is at the table.
const TEXT_REM: f64 = 0.75;
const SCALE_AT_TABLE: f64 = 1.35;
/// The attribute that hides a cell's entry until it lands.
const AWAITED: &str = "data-awaited";

/// How far the entries have come.
#[derive(Debug)]
enum Leg {
    /// The message is in flight. `start` is the centre of the sender's cell, which is looked up in the first frame if
    /// `is_new`.
    Outbound { start: Option<Point>, is_new: bool },
    /// The message is no longer in flight. The entry takes `delay_ms` to reach the end of the arrow, and then moves to
    /// the receiver's `cell`, if it was accepted.
    Inbound { delay_ms: f64, since_ms: Option<f64>, cell: Option<(Element, Point)> },
}

/// The entries of one message on screen.
#[derive(Debug)]
struct Shipment {
    /// Distinguishes its element from that of an earlier showing of the same message.
    serial: u64,
    arrow: Rc<Arrow>,
    cargo: Cargo,
    element: NodeRef,
    /// The part of the route that the arrow covers.
    progress: f64,
    leg: Leg,
}

/// All entries that are moving on screen.
#[derive(Debug, Default)]
pub struct Shipments {
    all: Vec<Shipment>,
    next_serial: u64,
    rem: f64,
}

/// The table cell of a node's entry, and its centre in the coordinates of the cluster view. `None` if it is not
/// visible.
fn cell(stage: &NodeRef, node: ReplicaId, offset: u64) -> Option<(Element, Point)> {
    let stage = stage.cast::<Element>()?;
    let selector = format!(":scope:not(.with-drawer) > .dock [data-row='{node}'] > [data-offset='{offset}']");
    let cell = stage.parent_element()?.query_selector(&selector).ok()??;
    let [own, origin, frame] =
        [&cell, &stage, &cell.closest(".node-table").ok()??].map(Element::get_bounding_client_rect);
    let (x, y) = (own.left() + own.width() / 2.0, own.top() + own.height() / 2.0);
    let is_visible = (frame.left()..frame.right()).contains(&x) && (frame.top()..frame.bottom()).contains(&y);
    is_visible.then(|| (cell, (x - origin.left(), y - origin.top())))
}

/// Starts and ends slowly.
fn smooth(part: f64) -> f64 {
    let part = part.clamp(0.0, 1.0);
    part * part * (3.0 - 2.0 * part)
}

impl Shipment {
    /// The text, unless the arrow is too short for it.
    fn text(&self, rem: f64) -> &str {
        let fits = (text_width(&self.cargo.text) * TEXT_REM + 1.75) * rem <= self.arrow.route.length();
        if fits { &self.cargo.text } else { "" }
    }

    fn width(&self, rem: f64) -> f64 {
        (text_width(self.text(rem)) * TEXT_REM + 0.65) * rem
    }

    /// Positions the entry behind the arrowhead, or a `fraction` of the way from there to a table cell.
    fn draw(&self, cell: Option<Point>, part: f64, head_size: f64, rem: f64) {
        let route = &self.arrow.route;
        let (x, y) = route.direction(self.progress);
        // The entry stays upright, so its extent along the arrow depends on the direction.
        let half = (self.width(rem) / 2.0 / x.abs()).min(0.7 * TEXT_REM * rem / y.abs());
        let length = route.length().max(1.0);
        let place = (self.progress - (ENTRY_WIDTH * head_size + half) / length).max(half / length - 0.1);
        let (at, part) = (route.at(place), cell.map_or(0.0, |_| smooth(part)));
        let scale = 1.0 + (SCALE_AT_TABLE - 1.0) * part;
        let at = translation(along(at, cell.unwrap_or(at), part));
        set(&self.element, "transform", &format!("{at} scale({scale:.2})"));
    }
}

impl Drop for Shipment {
    fn drop(&mut self) {
        mark(&self.element, "data-landed", true);
        if let Leg::Inbound { cell: Some((cell, _)), .. } = &self.leg {
            let _ = cell.remove_attribute(AWAITED);
        }
    }
}

impl Shipments {
    /// Updates the entries for the arrows of a new scene. They leave the table and land in it only while time moves
    /// forward.
    pub fn prepare(&mut self, arrows: &[Rc<Arrow>], cargoes: &Cargoes, delivered: &[MessageId], is_forward: bool) {
        let id = |arrow: &Arrow| (arrow.flight.from, arrow.flight.to, arrow.flight.number);
        let mut before = std::mem::take(&mut self.all);
        for arrow in arrows {
            let Some(cargo) = Cargo::of(&arrow.flight) else { continue };
            let (arrow, cargo) = (arrow.clone(), cargoes.get(&id(arrow)).cloned().unwrap_or(cargo));
            let known = before.iter().position(|it| it.arrow.key() == arrow.key()).map(|index| before.remove(index));
            match known.filter(|it| matches!(it.leg, Leg::Outbound { .. })) {
                Some(mut shipment) => {
                    (shipment.arrow, shipment.cargo) = (arrow, cargo);
                    self.all.push(shipment);
                }
                None => {
                    let leg = Leg::Outbound { start: None, is_new: is_forward };
                    let serial = self.next_serial;
                    self.next_serial += 1;
                    self.all.push(Shipment { serial, arrow, cargo, element: NodeRef::default(), progress: 0.0, leg });
                }
            }
        }
        for mut shipment in before.into_iter().filter(|_| is_forward) {
            if matches!(shipment.leg, Leg::Outbound { .. }) {
                let delay_ms = if delivered.contains(&id(&shipment.arrow)) { STEP_MS } else { 0.0 };
                shipment.leg = Leg::Inbound { delay_ms, since_ms: None, cell: None };
            }
            self.all.push(shipment);
        }
        if !self.all.is_empty() {
            self.rem = browser::rem();
        }
    }

    /// Positions all entries for one frame, and removes those that have landed. `arrows` gives the progress of an arrow
    /// and the time at which it appeared. Returns true while an entry is between the table and an arrow.
    pub fn draw(
        &mut self,
        stage: &NodeRef,
        arrows: &dyn Fn(&Key) -> Option<(f64, f64)>,
        head_size: f64,
        now_ms: f64,
        is_still: bool,
    ) -> bool {
        let (mut is_moving, rem) = (false, self.rem);
        self.all.retain_mut(|it| {
            let flight = &it.arrow.flight;
            let (cell, part) = match &mut it.leg {
                Leg::Outbound { start, is_new } => {
                    if std::mem::take(is_new) && !is_still {
                        *start = it.cargo.offset.and_then(|offset| cell(stage, flight.from, offset)).map(|(_, at)| at);
                    }
                    let (progress, since_ms) = arrows(&it.arrow.key()).unwrap_or((it.progress, f64::MIN));
                    it.progress = progress;
                    (*start, 1.0 - (now_ms - since_ms) / TRANSFER_MS)
                }
                Leg::Inbound { .. } if is_still => return false,
                Leg::Inbound { delay_ms, since_ms, cell: target } => {
                    if since_ms.is_none() {
                        // The receiver has accepted the entry if its cell now has it.
                        *target = it.cargo.first_new.and_then(|(offset, term)| {
                            let (element, centre) = cell(stage, flight.to, offset)?;
                            (element.get_attribute("data-term")? == term.to_string()).then_some((element, centre))
                        });
                        let _ = target.as_ref().map(|(cell, _)| cell.set_attribute(AWAITED, ""));
                    }
                    let elapsed_ms = now_ms - *since_ms.get_or_insert(now_ms);
                    if elapsed_ms >= *delay_ms + if target.is_some() { TRANSFER_MS } else { 0.0 } {
                        return false;
                    }
                    let (start, part) = (it.progress, (elapsed_ms / delay_ms.max(1.0)).min(1.0));
                    let (target, transfer) =
                        (target.as_ref().map(|&(_, at)| at), (elapsed_ms - *delay_ms) / TRANSFER_MS);
                    it.progress = start + (1.0 - start) * part;
                    it.draw(target, transfer, head_size, rem);
                    (it.progress, is_moving) = (start, true);
                    return true;
                }
            };
            is_moving |= cell.is_some() && part > 0.0;
            it.draw(cell, part, head_size, rem);
            true
        });
        is_moving
    }

    pub fn view(&self) -> Html {
        let (rem, size) = (self.rem, TEXT_REM * self.rem);
        let shipment = |it: &Shipment| {
            let (text, width) = (it.text(rem), it.width(rem));
            let height = if text.is_empty() { width } else { 1.4 * size };
            let class = classes!("cargo", hue(it.cargo.term));
            html! {
                <g key={it.serial} {class} ref={it.element.clone()}>
                    <rect x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx="3" />
                    <text y={px(0.33 * size)}>{ text.to_owned() }</text>
                </g>
            }
        };
        html! { <g aria-hidden="true">{ for self.all.iter().map(shipment) }</g> }
    }
}
