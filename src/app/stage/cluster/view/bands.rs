//! A *band* is a broad coloured line through a group of nodes. Lessons use two of them to show that majorities overlap.

use super::placement::{Point, distance};
use crate::raft::ReplicaSet;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    pub nodes: ReplicaSet,
    pub name: String,
    /// The name and the nodes, for a screen reader.
    pub description: String,
}

/// Orders points on a ring so that the line through them omits the longest gap.
pub fn order_along_band(mut points: Vec<Point>) -> Vec<Point> {
    let gap_before = |index: usize| distance(points[index], points[(index + points.len() - 1) % points.len()]);
    let start_index = (0..points.len()).max_by(|&left, &right| gap_before(left).total_cmp(&gap_before(right)));
    points.rotate_left(start_index.unwrap_or(0));
    points
}
