//! Counts the messages sent, each node's time as leader, and the time without a leader.

use super::wording;
use crate::raft::{ReplicaId, RoleKind, TRAFFIC_CATEGORIES};
use crate::session::Session;
use crate::sim::{Mark, MarkKind};

/// The statistics of a run from a given time to the playhead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Costs {
    /// The start and the end of the interval, in global microseconds.
    pub span_us: (u64, u64),
    /// The name of each traffic category, and the number of messages sent in it. The name is empty if the protocol has
    /// no such category.
    pub sent: [(&'static str, u32); TRAFFIC_CATEGORIES],
    /// Each leader with its total time as leader in microseconds, in the order of their first leadership.
    pub led: Vec<(ReplicaId, u64)>,
    /// The time without a leader, in microseconds.
    pub leaderless_us: u64,
}

/// When the leadership that began with `marks[index]` ends; `None` if it lasts.
pub fn leadership_end_us(marks: &[Mark], index: usize) -> Option<u64> {
    let ends_leadership = |mark: &&Mark| {
        mark.replica == marks[index].replica && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
    };
    marks[index + 1..].iter().find(ends_leadership).map(|mark| mark.at_us)
}

/// Computes the statistics from `from_us`, in global microseconds, to the playhead.
#[must_use]
pub fn costs(session: &Session, from_us: u64) -> Costs {
    let now_us = session.playhead_us();
    let from_us = from_us.min(now_us);
    let mut sent = *session.sim().sent();
    if from_us > 0 {
        let mut session_at_start = session.clone();
        session_at_start.seek_time(from_us);
        for (count, count_at_start) in sent.iter_mut().zip(session_at_start.sim().sent()) {
            *count -= count_at_start;
        }
    }
    let (mut led, mut nobody_us) = (Vec::<(ReplicaId, u64)>::new(), 0);
    // Leadership periods are ordered by their start. All time before `counted_until_us` has been accounted for.
    let mut counted_until_us = from_us;
    for (index, mark) in session.marks().iter().enumerate() {
        let MarkKind::Became { role: RoleKind::Leader, .. } = mark.kind else { continue };
        let (node, begins_us) = (mark.replica, mark.at_us.max(from_us));
        let ends_us = leadership_end_us(session.marks(), index).unwrap_or(now_us).min(now_us);
        if begins_us >= ends_us {
            continue;
        }
        nobody_us += begins_us.saturating_sub(counted_until_us);
        counted_until_us = counted_until_us.max(ends_us);
        match led.iter_mut().find(|(id, _)| *id == node) {
            Some((_, total_us)) => *total_us += ends_us - begins_us,
            None => led.push((node, ends_us - begins_us)),
        }
    }
    nobody_us += now_us - counted_until_us;
    let category_names = wording::words(session).traffic;
    Costs {
        span_us: (from_us, now_us),
        sent: std::array::from_fn(|category| (category_names[category], sent[category])),
        led,
        leaderless_us: nobody_us,
    }
}
