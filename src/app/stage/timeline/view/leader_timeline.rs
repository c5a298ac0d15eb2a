//! The data of the timeline: periods of leadership, elections and manual actions.

use super::scale::Scale;
use crate::executor::NEVER;
use crate::raft::{ReplicaId, RoleKind};
use crate::report::costs::leadership_end_us;
use crate::report::wording;
use crate::session::Session;
use crate::sim::{Mark, MarkKind};
use std::borrow::Cow;

/// The number of intervals between the tick marks of the timeline.
const TICK_INTERVALS: u64 = 6;
/// The initial length of a lesson's timeline.
const LESSON_SHORTEST_US: u64 = 500_000;
/// The most rows of bars.
const ROWS_MAX: usize = 3;

/// A period during which a node was the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderPeriod {
    pub node: ReplicaId,
    /// The texts for its bar, the longest first.
    pub texts: [String; 3],
    pub term: u32,
    /// When it begins and ends, in global microseconds.
    pub span_us: (u64, u64),
    /// The row of its bar. Leaders whose periods overlap are in different rows.
    pub row: usize,
}

/// An election that a candidate started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Campaign {
    /// When it began, in global microseconds.
    pub at_us: u64,
    pub term: u32,
    /// The row in which it is drawn.
    pub row: usize,
}

/// The content of the timeline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderTimeline {
    /// The periods of leadership, in the order in which they began.
    pub periods: Vec<LeaderPeriod>,
    pub campaigns: Vec<Campaign>,
    /// The times of the manual actions, in global microseconds.
    pub actions_us: Vec<u64>,
    /// When a safety property was first violated, in global microseconds.
    pub violation_us: Option<u64>,
    /// The time up to which the run has been simulated, in global microseconds.
    pub known_us: u64,
    /// The end of the timeline, in global microseconds. It grows in steps, so that the scale rarely changes under the
    /// pointer.
    pub until_us: u64,
    /// The interval between tick marks, in global microseconds.
    pub tick_interval_us: u64,
}

impl LeaderTimeline {
    /// Collects the leaders and the elections from a run's [notable events](crate::sim::Mark). A current leader's bar
    /// reaches to `end_us`.
    pub(crate) fn of_marks(session: &Session, marks: &[Mark], end_us: u64) -> Self {
        let (phrases, mut timeline) = (wording::phrases(session), Self::default());
        for (index, mark) in marks.iter().enumerate() {
            match mark.kind {
                MarkKind::Became { role: RoleKind::Leader, epoch } => {
                    let (node, row) = (mark.replica, timeline.free_row(mark.at_us));
                    let span_us = (mark.at_us, leadership_end_us(marks, index).unwrap_or(end_us));
                    let texts = phrases.leadership_labels(node, epoch).map(|text| wording::plain(session, &text));
                    timeline.periods.push(LeaderPeriod { node, texts, term: epoch, span_us, row });
                }
                MarkKind::Became { role: RoleKind::Candidate, epoch } => {
                    let row = timeline.free_row(mark.at_us);
                    timeline.campaigns.push(Campaign { at_us: mark.at_us, term: epoch, row });
                }
                MarkKind::Violation => timeline.violation_us = timeline.violation_us.or(Some(mark.at_us)),
                MarkKind::Became { .. } | MarkKind::Stopped | MarkKind::Committed { .. } | MarkKind::Fault => {}
            }
        }
        timeline
    }

    /// Scales the timeline so that a run that ends at `end_us` fills at least four fifths of it, unless the run is
    /// shorter than `length_min_us`.
    pub(crate) fn fitted(mut self, length_min_us: u64, end_us: u64) -> Self {
        self.until_us = length_min_us.max(1_000);
        while self.until_us < end_us {
            self.until_us = self.until_us.saturating_add(self.until_us / 4);
        }
        self.tick_interval_us = self.until_us / TICK_INTERVALS;
        self
    }

    /// The first row that is free from a time on, or the last row if none is.
    pub(crate) fn free_row(&self, from_us: u64) -> usize {
        let is_free = |row: &usize| self.periods.iter().all(|period| period.row != *row || period.span_us.1 <= from_us);
        (0..ROWS_MAX).find(is_free).unwrap_or(ROWS_MAX - 1)
    }

    /// Removes everything after `now_us`, which would reveal the answer of a lesson.
    #[must_use]
    pub fn until_now(mut self, now_us: u64, next_event_us: u64) -> Self {
        self.periods.retain(|period| period.span_us.0 <= now_us);
        self.periods.iter_mut().for_each(|period| period.span_us.1 = period.span_us.1.min(next_event_us));
        self.campaigns.retain(|campaign| campaign.at_us <= now_us);
        self.actions_us.retain(|&at_us| at_us <= now_us);
        self.violation_us = self.violation_us.filter(|&at_us| at_us <= now_us);
        self.known_us = self.known_us.min(now_us);
        let length_min_us = self.until_us.min(LESSON_SHORTEST_US);
        // The scale must not betray the length of the run either, so it is fitted to a quarter more than has passed.
        self.fitted(length_min_us, now_us.saturating_add(now_us / 4))
    }
}

/// The timeline of a run, as far as it has been simulated.
#[cfg(test)]
pub fn leadership_timeline(session: &Session) -> LeaderTimeline {
    scaled_timeline(session, &Scale::default(), u64::MAX)
}

/// The same with places on a scale for times, and without the elections after `last_position`.
pub(super) fn scaled_timeline(session: &Session, scale: &Scale, last_position: u64) -> LeaderTimeline {
    let known_us = scale.place(u64::MAX, session.known_us());
    // A current leader remains the leader at least until the next event, so its bar extends to that event. The page
    // draws the part after the playhead in a paler colour.
    let next_event_us = scale.place(u64::MAX, session.next_due_us());
    let is_clock_stopped = scale.moves.last().is_some_and(|last| last.at_us == session.known_us());
    let end_us = if is_clock_stopped {
        // The next event may never come, but a leader of the last round needs room for its label.
        known_us + scale.room_us()
    } else if next_event_us == NEVER {
        known_us
    } else {
        known_us.max(next_event_us)
    };
    let mut marks = Cow::from(&session.marks()[..session.marks().partition_point(|mark| mark.step <= last_position)]);
    let mut acts_us = Vec::new();
    if scale.moves.is_empty() {
        acts_us.extend(session.commands().iter().map(|action| action.at_us).filter(|&at_us| at_us <= known_us));
    } else {
        for mark in marks.to_mut() {
            mark.at_us = scale.place(mark.step, mark.at_us);
        }
    }
    LeaderTimeline { known_us, actions_us: acts_us, ..LeaderTimeline::of_marks(session, &marks, end_us) }
        .fitted(session.base().protocol.longest_timeout_us(), end_us)
}

/// A branch and its ancestors, each with the time up to which the branch shares that ancestor's history.
fn ancestry(session: &Session, scale: &Scale, branch_id: u32) -> Vec<(u32, u64)> {
    let parent = |&(branch_id, shared_until_us): &(u32, u64)| {
        session
            .fork_of(branch_id)
            .filter(|fork| fork.from < branch_id)
            .map(|fork| (fork.from, scale.place(fork.step, fork.at_us).min(shared_until_us)))
    };
    std::iter::successors(Some((branch_id, NEVER)), parent).collect()
}

/// For each other branch, the time at which it diverges from the current one, and the time up to which it has been
/// simulated.
pub(crate) fn other_branches(session: &Session, scale: &Scale) -> Vec<(u64, u64)> {
    let current_ancestry = ancestry(session, scale, session.branch());
    let span = |(branch_id, end_us): (u32, u64)| {
        let end_us = scale.place(u64::MAX, end_us);
        // Two branches diverge when the first of them leaves their nearest common ancestor.
        let diverges_us = ancestry(session, scale, branch_id).into_iter().find_map(|(ancestor, other_fork_us)| {
            current_ancestry
                .iter()
                .find(|(current_ancestor, _)| *current_ancestor == ancestor)
                .map(|&(_, current_fork_us)| current_fork_us.min(other_fork_us))
        });
        (diverges_us.unwrap_or(0).min(end_us), end_us)
    };
    session.branch_ends_us().map(span).collect()
}

/// The labels of a log's timeline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Axis {
    /// One for each mark of the scale; none if the log has no times.
    pub ticks: Vec<String>,
    /// The long periods without a leader, each with a long and a short label.
    pub outages: Vec<((u64, u64), [String; 2])>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Command;

    fn play_until(session: &mut Session, at_us: u64) {
        while session.next_due_us() <= at_us {
            session.step();
        }
        session.set_playhead(at_us);
    }

    #[test]
    fn a_run_fills_its_timeline() {
        let mut session = Session::newcomer();
        for second in 3..120 {
            play_until(&mut session, second * 1_000_000);
            let timeline = leadership_timeline(&session);
            assert!(
                (timeline.known_us..=session.next_due_us() * 5 / 4).contains(&timeline.until_us),
                "after {second} s"
            );
        }
    }

    #[test]
    fn other_branches_start_where_they_part_from_the_current_one() {
        let mut session = Session::newcomer();
        play_until(&mut session, 9_000_000);
        let end_us = session.known_us();
        for at_us in [6_000_000, 4_000_000] {
            session.seek_time(at_us);
            session.act(Command::Pause { replica: ReplicaId(0) }).unwrap();
        }
        let start_times_us = |session: &Session| {
            other_branches(session, &Scale::default()).iter().map(|span| span.0).collect::<Vec<_>>()
        };
        assert_eq!(start_times_us(&session), [4_000_000, 4_000_000]);
        assert!((8_000_000..=end_us).contains(&other_branches(&session, &Scale::default())[0].1));
        session.switch(0);
        assert_eq!(start_times_us(&session), [6_000_000, 4_000_000]);
    }
}
