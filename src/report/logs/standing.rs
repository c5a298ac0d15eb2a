//! Words an outage in an imported log according to its [`Standing`], so that no sentence claims more than the lines
//! prove.

use super::duration::{Bound, format_bound};
use super::names::{node_name, plain};
use crate::raft::ReplicaSet;
use crate::text::{Sentence, log_event};
use crate::trace::{Clock, Election, Interval, Standing, Trace};
use crate::{label, tr};

pub(super) const fn standing_code(standing: Standing) -> &'static str {
    match standing {
        Standing::OwnView => "own_view",
        Standing::Established => "established",
        Standing::Open { .. } => "open",
    }
}

/// "n1, n2 and n3"
pub(crate) fn listed_names(trace: &Trace, nodes: ReplicaSet) -> String {
    let mut names: Vec<_> = nodes.iter().map(|id| node_name(trace, id)).collect();
    let last = names.pop().unwrap_or_default();
    match names.into_iter().reduce(|list, next| label!("name-list", list = list, next = next)) {
        Some(list) => label!("trace-names-and", list = list, last = last),
        None => last,
    }
}

/// Both readings of an open outage, as a clause.
pub(super) fn open_readings(trace: &Trace, leaderless: ReplicaSet, others: ReplicaSet) -> String {
    if leaderless.is_empty() || others.is_empty() {
        return label!("trace-open-successor");
    }
    label!("trace-open-cut-off", nodes = listed_names(trace, leaderless), others = listed_names(trace, others))
}

/// What one node logged between two of its lines.
pub(super) fn own_view(trace: &Trace, clock: Option<Clock>, interval: Interval) -> Sentence {
    let node = log_event::node(trace.events[interval.from].node);
    match clock.and_then(|clock| format_bound(trace, clock, interval, Bound::Lower)) {
        Some(duration) => tr!("trace-own-view", node = node, duration = duration),
        None => tr!("trace-own-view-untimed", node = node),
    }
}

pub(super) fn standing_text(trace: &Trace, clock: Option<Clock>, election: &Election) -> Option<String> {
    let view = election.on_one_node.map(|interval| plain(trace, &own_view(trace, clock, interval)));
    match election.standing? {
        Standing::OwnView => view,
        Standing::Established => {
            let length = clock.zip(election.shortest);
            Some(match length.and_then(|(clock, interval)| format_bound(trace, clock, interval, Bound::Lower)) {
                Some(duration) => label!("trace-established", duration = duration),
                None => label!("trace-established-untimed"),
            })
        }
        Standing::Open { leaderless, others } => {
            let readings = label!("trace-two-readings", readings = open_readings(trace, leaderless, others));
            Some(match view {
                Some(view) => label!("name-sentences", first = view, second = readings),
                None => readings,
            })
        }
    }
}
