//! The checks of KRaft's own sentences. Those about roles are checked in `inputs`.

use super::Check;
use crate::audit::facts::id;
use raftwerk::raft::{Replica, RoleKind, Rpc, Verdict};
use raftwerk::sim::{InputSource, Sim, TraceEvent, TraceEventKind};

/// As elsewhere, the templates say "term" for "epoch".
pub(super) const KRAFT: &[(&str, Check)] = &[
    ("{nodes} ignores a late response from {nodes}.", |it| it.is_from(1) && it.node != it.other(1)),
    ("{nodes} ignores a response from {nodes} because term {n} is stale.", |it| {
        it.is_from(1) && it.n(2) < it.is().epoch.into()
    }),
    (
        "{nodes} receives an? (?:vote|pre-vote|rejection) from {nodes} \
         and (?:now )?has {n} {*}; {n} (?:is|are) needed.",
        |it| it.is_from(1) && it.counts(2),
    ),
    ("{nodes} receives an acknowledgement from {nodes}.", |it| it.is_from(1)),
    ("{nodes} (?:rejects a stale|ignores the response to a) Fetch that it sent to itself {*}", |it| it.is_from(0)),
    ("{nodes} sent this Fetch {*}", |it| it.is_from(0)),
    ("{nodes}’s exchange with {nodes} fails {*}", |it| it.is_from(1) || it.sends(1, Verdict::Refused)),
    ("{nodes}’s (?:request to|retry backoff for) {nodes} (?:timed out and can be retried|has expired).", |it| {
        (it.source == InputSource::Timer || it.sends(1, Verdict::Request)) && it.node != it.other(1)
    }),
    ("{nodes} learns that {nodes} is the leader of term {n} and starts fetching from it.", |it| {
        it.follows(1) && it.in_term(2) || it.is().role == RoleKind::Candidate
    }),
    ("{nodes} has pre-votes from a majority. It becomes a candidate in term {n}, {*}", |it| {
        it.was().role == RoleKind::Prospective && it.starts_election(1)
    }),
    ("{nodes} notifies its state machine that term {n} has no known leader.", |it| {
        !it.in_term(1) || it.is().leader.is_none() || it.is().role == RoleKind::Resigned
    }),
    ("{nodes} sees a higher term and adopts term {n}.", |it| it.enters_term(1)),
    ("{nodes} sends {n} records? to {nodes}, starting at offset {n}. {*}", |it| {
        it.sends(2, Verdict::Acknowledged) && it.n(3) + it.n(1) <= it.is().end_offset
    }),
    ("{nodes} has no record ready for {nodes} at offset {n}, so it holds the Fetch {*}", |it| {
        let unsynced = it.before.first_unsynced(id(it.node), it.before.now_us());
        it.is_from(1) && (unsynced.unwrap_or(it.was().end_offset)..=it.was().end_offset).contains(&it.n(2))
    }),
    ("No new records arrived in time, so {nodes} sends {nodes} an empty Fetch response.", |it| {
        it.sends(1, Verdict::Acknowledged)
    }),
    ("{nodes} appends {n} records? from the leader. The follower’s log end offset is now {n}.", |it| {
        it.is().end_offset == it.n(2) && it.was().end_offset + it.n(1) == it.n(2)
    }),
    ("{nodes} truncates its log to offset {n} {*}", |it| it.is().end_offset == it.n(1)),
    ("{nodes} finds no records to append in the Fetch response. Its log end offset stays at {n}.", |it| {
        [it.was(), it.is()].map(|status| status.end_offset) == [it.n(1); 2]
    }),
    ("{nodes}’s high watermark advances to {n}. {*}", |it| {
        // A leader that commits its own removal resigns, and then has no high watermark.
        it.has_committed(1) || it.steps_down() && it.after.ever_committed(it.n(1) - 1).is_some()
    }),
    ("{nodes} sets its high watermark to {n}, {*}", |it| {
        it.has("own_epoch") && (it.is().committed >= Some(it.n(1)) || it.is().role == RoleKind::Resigned)
    }),
    (
        "{nodes}’s high watermark stays at {n} because only {n} voters? \\w+ \
         known to have the record at that offset; {n} {*}",
        |it| {
            // The leader may count itself too, and the voters may change in the same event.
            let followers_with_record = |sim: &Sim| {
                let peers = sim.replica(id(it.node)).and_then(Replica::peers).unwrap_or_default();
                peers
                    .iter()
                    .filter(|peer| peer.is_voter && peer.id != id(it.node) && peer.matched > Some(it.n(1)))
                    .count()
            };
            let [before, after] = [it.before, it.after].map(|sim| followers_with_record(sim) as u64);
            (it.was().committed..=it.is().committed).contains(&Some(it.n(1)))
                && it.n(2) < it.n(3)
                && (before.min(after)..=before.max(after) + 1).contains(&it.n(2))
        },
    ),
    ("{nodes} sends no BeginQuorumEpoch this time. {*}", |it| {
        let is_announcement = |event: &TraceEvent| {
            matches!(event.kind, TraceEventKind::Sent { summary, .. }
                if summary.kind.rpc() == Some(Rpc::BeginQuorumEpoch) && summary.verdict == Verdict::Request)
        };
        [it.was().role, it.is().role].contains(&RoleKind::Leader) && !it.trace.iter().any(is_announcement)
    }),
    ("{nodes} accepts {n} records? from a client, up to offset {n}, and waits briefly to fill the batch.", |it| {
        it.was().role == RoleKind::Leader && it.was().end_offset + it.n(1) <= it.n(2) + 1
    }),
    ("{nodes} writes a batch of {n} records?, and its log end offset becomes {n}. {*}", |it| {
        it.was().end_offset + it.n(1) <= it.n(2) && it.n(2) <= it.is().end_offset
    }),
    ("{nodes} notifies its state machine that {nodes} is the leader of term {n}.", |it| {
        !it.in_term(2) || it.follows(1)
    }),
    ("{nodes} already knows that {nodes} is the leader of term {n}.", |it| it.in_term(2) && it.follows(1)),
];
