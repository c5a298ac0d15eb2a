//! What the timeline below the cluster shows: who was the leader when, the run's other branches, and the clock.

use super::leader_timeline::{Axis, LeaderTimeline, other_branches, scaled_timeline};
use super::scale::Scale;
use crate::app::stage::steps::view::moves::NamedMove;
use crate::session::Session;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// Its times, and those of the branches, are places on the `scale`.
    pub leaders: Rc<LeaderTimeline>,
    pub scale: Rc<Scale>,
    /// The labels of the axis, if they are not virtual time.
    pub axis: Option<Rc<Axis>>,
    /// The start and the end of each other branch, in microseconds.
    pub branches: Vec<(u64, u64)>,
    /// The text of the clock until the next event; `None` if the clock follows the playhead.
    pub clock: Option<String>,
}

impl Timeline {
    pub fn of_run(session: &Session, mut moves: Rc<[NamedMove]>, hides_future: bool) -> Self {
        let position = session.position();
        let mut known_us = session.known_us();
        if hides_future {
            moves = moves.iter().filter(|named| named.end <= position).cloned().collect();
            known_us = session.playhead_us();
        }
        let time_only = LeaderTimeline::default().fitted(session.base().protocol.longest_timeout_us(), known_us);
        let scale = Scale::new(moves, time_only.until_us);
        let mut leaders = scaled_timeline(session, &scale, if hides_future { session.begun() } else { u64::MAX });
        if hides_future {
            leaders = leaders.until_now(scale.place(position, known_us), scale.place(position, session.next_due_us()));
        }
        Self {
            leaders: Rc::new(leaders),
            branches: other_branches(session, &scale),
            scale: Rc::new(scale),
            ..Self::default()
        }
    }
}
