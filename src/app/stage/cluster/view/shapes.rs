//! The shapes of the cluster view as SVG paths, centred on the origin.
//!
//! Lengths are pixels, and y points down. A factor of `radius` or `size` is a proportion of the shape, which therefore
//! looks the same at any size.

use super::placement::Point;
use crate::raft::RoleKind;
use std::f64::consts::TAU;
use std::fmt::Write;
use unicode_width::UnicodeWidthStr;

/// Rounds a length to a tenth of a pixel, because a smaller difference is invisible.
#[must_use]
pub fn px(value: f64) -> f64 {
    let rounded_value = (value * 10.0).round() / 10.0;
    // Turn -0 into 0, so that the drawing has no sign before a zero.
    if rounded_value == 0.0 { 0.0 } else { rounded_value }
}

/// The point at a distance from the origin and at an angle in turns: 0 is 12 o'clock, and 0.25 is 3 o'clock.
#[must_use]
pub fn polar_point(radius: f64, turn: f64) -> Point {
    let (sine, cosine) = (turn * TAU).sin_cos();
    (radius * sine, -radius * cosine)
}

/// Formats a point for an SVG path.
#[must_use]
pub fn point((x, y): Point) -> String {
    let mut text = String::with_capacity(16);
    write_length(&mut text, x);
    text.push(' ');
    write_length(&mut text, y);
    text
}

/// Writes what [`px`] would display. Every frame has hundreds of lengths, and integers are much faster to format.
#[expect(clippy::cast_possible_truncation, reason = "a length on screen")]
fn write_length(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i32;
    let (whole, fraction) = (tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10);
    text.extend((tenths < 0).then_some('-'));
    let _ = if fraction == 0 { write!(text, "{whole}") } else { write!(text, "{whole}.{fraction}") };
}

/// The SVG transform that moves a group to a point.
#[must_use]
pub fn translation(position: Point) -> String {
    format!("translate({})", point(position))
}

/// The SVG path of a polygon.
#[must_use]
pub fn polygon_path(corners: &[Point]) -> String {
    let points: Vec<String> = corners.iter().map(|&position| point(position)).collect();
    format!("M{}Z", points.join("L"))
}

/// The outline of a role: candidates are hexagons, leaders squares, all others circles. `None` is a node that is down.
#[must_use]
pub fn shape(role: Option<RoleKind>, radius: f64) -> String {
    match role {
        Some(RoleKind::Candidate | RoleKind::Prospective) => {
            let corners: Vec<Point> = (0..6).map(|corner| polar_point(radius * 1.1, f64::from(corner) / 6.0)).collect();
            polygon_path(&corners)
        }
        Some(RoleKind::Leader | RoleKind::Resigned) => square(radius * 0.91, radius * 0.26),
        Some(RoleKind::Follower | RoleKind::Unattached) | None => circle(radius),
    }
}

fn circle(radius: f64) -> String {
    let r = px(radius);
    format!("M0 {}A{r} {r} 0 0 1 0 {r}A{r} {r} 0 0 1 0 {}Z", -r, -r)
}

/// A square with round corners, drawn clockwise from the left end of its top edge.
fn square(half_side: f64, corner_radius: f64) -> String {
    // The edges lie at `min` and `max` on each axis, and are straight between `from` and `to`.
    let (max, to) = (px(half_side), px(half_side - corner_radius));
    let (min, from) = (-max, -to);
    format!(
        "M{from} {min}H{to}Q{max} {min} {max} {from}V{to}Q{max} {max} {to} {max}\
         H{from}Q{min} {max} {min} {to}V{from}Q{min} {min} {from} {min}Z"
    )
}

/// The arc of a node's timer. The arc shrinks clockwise towards 12 o'clock, where it bends into the node. Its length is
/// the remaining fraction of a full circle, from 0 to 1.
#[must_use]
pub fn timer_arc(ring_radius: f64, node_radius: f64, remaining_fraction: f64) -> String {
    let bend_radius = node_radius * 0.12;
    let large_arc_flag = u8::from(remaining_fraction > 0.5);
    let r = px(ring_radius);
    format!(
        "M{}A{r} {r} 0 {large_arc_flag} 1 {} {}Q0 {} 0 {}V{}",
        point(polar_point(ring_radius, 1.0 - remaining_fraction)),
        px(-bend_radius),
        px(-ring_radius * 0.995),
        -r,
        px(-ring_radius + bend_radius),
        px(-node_radius)
    )
}

/// The two bars that mark a paused node. `size` is their height.
#[must_use]
pub fn pause_bars(size: f64) -> String {
    let (offset, height) = (px(size * 0.33), px(size));
    format!("M{} 0v{height}M{offset} 0v{height}", -offset)
}

/// A diagonal cross.
#[must_use]
pub fn cross(half_width: f64) -> String {
    cross_at((0.0, 0.0), half_width)
}

/// A cross around a point.
pub(crate) fn cross_at((x, y): Point, half_width: f64) -> String {
    [half_width, -half_width]
        .map(|y_offset| format!("M{}L{}", point((x - half_width, y - y_offset)), point((x + half_width, y + y_offset))))
        .concat()
}

/// The width of a text in columns. A Latin letter takes one, and a Chinese, Japanese or Korean character takes two.
#[must_use]
pub fn text_columns(text: &str) -> f64 {
    f64::from(u32::try_from(text.width()).unwrap_or(u32::MAX))
}

/// An arrowhead whose tip points in a direction, given as a unit vector.
pub(crate) fn arrowhead(tip: Point, (x, y): Point, size: f64) -> String {
    let corner = |spread: f64| (tip.0 - size * (x + spread * y), tip.1 - size * (y - spread * x));
    polygon_path(&[tip, corner(0.42), corner(-0.42)])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timer_arc_covers_the_remaining_fraction_of_a_circle() {
        // With a quarter remaining, the arc starts at 9 o'clock.
        assert!(timer_arc(100.0, 80.0, 0.25).starts_with("M-100 0A100 100 0 0 1"), "{}", timer_arc(100.0, 80.0, 0.25));
        assert!(timer_arc(100.0, 80.0, 0.75).starts_with("M100 0A100 100 0 1 1"));
    }

    #[test]
    fn lengths_are_written_in_tenths() {
        assert_eq!([(-0.04, -0.26), (12.0, -7.999)].map(point), ["0 -0.3", "12 -8"]);
        assert!((text_columns("yes 好的") - 8.0).abs() < 0.1);
        assert_eq!([0.04, -0.04, 1.25, -7.999].map(px).map(|length| length.to_string()), ["0", "0", "1.3", "-8"]);
    }
}
