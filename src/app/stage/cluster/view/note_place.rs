//! The space that is reserved for a node's [notes](super::notes).
//!
//! Arrows stay inside the ring, so the notes stand outside it, in a margin that the ring leaves free. Their side
//! depends only on the node's position, and therefore never changes during a run.

use super::placement::{Measures, Point};

/// The least width beside a node, which fits "voted for 3" or a tight ballot of five, and the height of a ballot.
pub const NOTES_WIDTH_REM: f64 = 4.1;
pub const BALLOT_HEIGHT_REM: f64 = 2.2;

/// The distance of the notes from a node's centre. They clear its timer, and the halo that marks a speaker.
pub fn notes_distance(measures: &Measures) -> f64 {
    1.08 * measures.outer_radius + 3.0
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NotePlace {
    /// The point nearest to the node.
    pub anchor: Point,
    /// Where the notes extend from there: `(1, 0)` is to the right, and `(1, -1)` to the right and upwards.
    pub direction: Point,
    pub width: f64,
    /// Whether the opposite side of the node is outside the ring too, as it is at the very top.
    pub has_second_side: bool,
}

impl NotePlace {
    pub const fn towards(direction: Point, (x, y): Point, distance: f64, width: f64) -> Self {
        Self {
            anchor: (x + direction.0 * distance, y + direction.1 * distance),
            direction,
            width,
            has_second_side: false,
        }
    }

    /// The space between a node and the nearer side of the picture.
    pub fn beside(centre @ (x, _): Point, distance: f64, picture_width: f64) -> Self {
        let sign = if x < picture_width / 2.0 - 1.0 { -1.0 } else { 1.0 };
        Self::towards((sign, 0.0), centre, distance, x.min(picture_width - x) - distance - 2.0)
    }
}
