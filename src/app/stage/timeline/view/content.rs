//! What the timeline below the cluster shows: who was the leader when, the run's other branches, and the clock.

use super::leader_timeline::{Axis, LeaderTimeline};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Timeline {
    pub leaders: Rc<LeaderTimeline>,
    /// The labels of the axis, if they are not virtual time.
    pub axis: Option<Rc<Axis>>,
    /// The start and the end of each other branch, in microseconds.
    pub branches: Vec<(u64, u64)>,
    /// The text of the clock until the next event; `None` if the clock follows the playhead.
    pub clock: Option<String>,
}
