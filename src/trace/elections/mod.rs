//! The election table: which node became leader when, why, and how long the cluster had no leader.
//!
//! An outage begins when the leader stops, gives up its role or loses its majority, and ends at the next election.
//! A crash leaves no line, and files may be cut or missing, so two questions are answered separately:
//!
//! | question | modules |
//! | --- | --- |
//! | What most likely happened? | `signs` collects what the nodes logged, and `cause` chooses among it |
//! | How long was it for certain? | `bounds`, which uses only what the lines prove |
//!
//! Both look at the events between two `victories`, and ask `history` which nodes' logs cover them.

mod bounds;
mod cause;
mod history;
mod signs;
mod victories;

use super::import::Trace;
use super::line::{Event, Note, What};
use crate::raft::{ReplicaId, ReplicaSet};
use bounds::Outage;
use cause::Explanation;
use history::History;
use signs::{Observer, Signs};
use victories::{Victory, victories};

/// Why an election was needed, as far as the log shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    Unknown,
    /// The cluster started.
    Startup,
    /// A follower timed out; the leader may have crashed, stalled or been partitioned.
    Timeout,
    /// The followers lost their connections to the leader.
    Unreachable,
    Transfer,
    Shutdown,
    ShutdownWithTransfer,
    /// The leader stepped down because it did not hear from a majority.
    QuorumLost,
    /// The leader stepped down because this node had a higher term. It is the leader itself if the peer is unidentified.
    HigherTerm(ReplicaId),
    /// The leader restarted before any follower noticed.
    Restart,
    /// These nodes were down at the same time, and no log shows a voter that kept running.
    ClusterRestart(ReplicaSet),
    /// An operator replaced the configuration on this node.
    ForcedNewCluster(ReplicaId),
}

impl Cause {
    const fn is_of_cluster(self) -> bool {
        matches!(self, Self::ClusterRestart(_) | Self::ForcedNewCluster(_))
    }
}

/// The time between two events, given as indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Interval {
    pub from: usize,
    pub to: usize,
}

impl Interval {
    #[must_use]
    pub fn length_us(self, events: &[Event]) -> u64 {
        events[self.to].at_us.saturating_sub(events[self.from].at_us)
    }
}

/// A row of the election table. Its positions are indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Election {
    /// `None` in a last row for a log that ends without a leader.
    pub leader: Option<ReplicaId>,
    pub term: Option<u32>,
    /// The first event that shows the leader, or the last event of a log that ends without one.
    pub event: usize,
    pub previous: Option<ReplicaId>,
    pub cause: Cause,
    /// The first sign that the previous leadership ended.
    pub cause_event: Option<usize>,
    /// The first event in which a node gave up on the previous leader.
    pub detection_event: Option<usize>,
    /// The unreachable voters, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
    /// The cluster had no leader at any time in this interval.
    pub shortest: Option<Interval>,
    /// The whole outage lies within this interval.
    pub longest: Option<Interval>,
    /// The node of these events had no leader between them. The others may have had one.
    pub on_one_node: Option<Interval>,
    /// Whether a leader that has no row may have been elected since the previous row.
    pub may_follow_unlisted: bool,
    /// The event from which the leader is unknown, if the next row's cause does not mark the end of this leadership.
    pub unknown_from: Option<usize>,
    /// Whether an unlisted leader may have been in office for long after the first sign.
    is_sign_stale: bool,
}

impl Election {
    /// The time from the first sign of the cause to the election. It is not a bound; see `shortest` and `longest`.
    #[must_use]
    pub fn leaderless_us(&self, events: &[Event]) -> Option<u64> {
        self.since(self.cause_event, events)
    }

    /// The time from the first node's giving up on the previous leader to the election.
    #[must_use]
    pub fn since_detection_us(&self, events: &[Event]) -> Option<u64> {
        self.since(self.detection_event, events)
    }

    fn since(&self, event: Option<usize>, events: &[Event]) -> Option<u64> {
        (!self.is_sign_stale).then_some(Interval { from: event?, to: self.event }.length_us(events))
    }
}

fn row(history: &History<'_>, signs: &Signs, explanation: &Explanation, victory: Option<Victory>) -> Election {
    let outage = Outage::new(history, signs, explanation, victory);
    let shortest = outage.shortest();
    // The proven part of an outage is a sign of it, too.
    let cause_event = explanation.first_sign.into_iter().chain(shortest.map(|it| it.from)).min();
    let row = Election {
        leader: victory.map(|it| it.leader),
        term: victory.and_then(|it| it.term),
        event: explanation.event,
        previous: signs.leader,
        cause: explanation.cause,
        cause_event,
        detection_event: explanation.detection,
        missing_quorum: explanation.missing_quorum,
        shortest,
        longest: outage.longest(),
        on_one_node: outage.on_one_node(),
        may_follow_unlisted: outage.may_follow_unlisted(),
        unknown_from: None,
        is_sign_stale: cause_event.is_some_and(|sign| outage.is_stale(sign)),
    };
    if !row.is_sign_stale || !row.may_follow_unlisted || row.cause.is_of_cluster() {
        return row;
    }
    // The signs explain the end of the previous row's leadership, but not this election. Only its own campaign does.
    let campaign = row.on_one_node.map(|it| it.from);
    let is_timeout = |&event: &usize| matches!(history.events[event].what, What::Note(Note::Timeout { .. }));
    Election {
        previous: None,
        cause: campaign.filter(is_timeout).map_or(Cause::Unknown, |_| Cause::Timeout),
        cause_event: campaign,
        detection_event: campaign,
        missing_quorum: None,
        is_sign_stale: campaign.is_some_and(|sign| outage.is_stale(sign)),
        ..row
    }
}

/// The elections of a trace, in order.
#[must_use]
pub fn elections(trace: &Trace) -> Vec<Election> {
    let history = History::new(trace);
    let mut observer = Observer::new(&history);
    let (mut rows, mut previous) = (Vec::<Election>::new(), None::<Victory>);
    for victory in victories(trace).into_iter().map(Some).chain([None]) {
        let signs = observer.collect(previous, victory);
        let explanation = cause::explain(&history, &signs, victory);
        let row = explanation.map(|explanation| row(&history, &signs, &explanation, victory));
        if let Some(last) = rows.last_mut() {
            last.unknown_from = match row {
                _ if signs.is_after_unlisted => signs.listed_end,
                Some(Election { cause: Cause::ClusterRestart(_), .. }) => signs.pause,
                Some(row) if row.may_follow_unlisted => explanation.and_then(|it| it.first_sign),
                Some(_) => None,
                None => signs.abdication.map(|(event, _)| event),
            };
        }
        rows.extend(row);
        previous = victory;
    }
    rows
}
