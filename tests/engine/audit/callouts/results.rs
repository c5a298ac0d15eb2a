//! What must have happened for each result to be true.

use super::event::{Claim, Event, number};
use crate::audit::facts::{Nodes, needed};
use raftwerk::raft::{Replica, RoleKind, Rpc, Verdict};
use raftwerk::sim::{Sim, TraceEvent, TraceEventKind, notes_of};

fn is_asked(event: &Event<'_>, is_pre_vote: bool) -> bool {
    event.got(|request| {
        request.summary.verdict == Verdict::Request && (request.summary.kind.rpc() == Some(Rpc::PreVote)) == is_pre_vote
    })
}

/// A node with an active leader may ignore the request.
fn denies(event: &Event<'_>, node: u64) -> bool {
    let is_silent = event.after.last_step().iter().all(|line| !matches!(line.kind, TraceEventKind::Sent { .. }));
    event.responds(node, Verdict::Refused) || is_silent && event.got(|request| number(request.from) == node)
}

fn awaits_commit(event: &Event<'_>, values: &[u64]) -> bool {
    let applied = event.after.replica(event.callout.node).map(|replica| replica.listener().next_offset());
    event.is().role == RoleKind::Leader && event.is().committed.max(applied) <= Some(event.offset(values[0]))
}

/// Whether any leader has committed the entry that this node has at the index.
fn was_committed(event: &Event<'_>, values: &[u64]) -> bool {
    let committed = event.after.ever_committed(event.offset(values[0]));
    committed.is_some_and(|entry| event.term_at(event.after, values[0]) == Some(entry.epoch.into()))
}

fn commits(event: &Event<'_>, values: &[u64]) -> bool {
    event.is().committed == Some(event.offset(values[0]) + 1) && event.was().committed < event.is().committed
}

/// Whether the voters that have not rejected the node are a quorum.
fn can_win(event: &Event<'_>) -> bool {
    let rejecting = event.rejecting();
    let remaining = |set: &Nodes| set.difference(&rejecting).count();
    event.voter_sets().iter().all(|set| remaining(set) >= needed(event.after, set, false))
}

fn has_lost(event: &Event<'_>) -> bool {
    event.is().role != RoleKind::Leader && !can_win(event)
}

fn sends_snapshot(event: &Event<'_>) -> bool {
    event.after.last_step().iter().any(|line| {
        matches!(line.kind, TraceEventKind::Sent { to, summary, .. }
            if Some(to) == event.callout.peer && summary.kind.rpc() == Some(Rpc::InstallSnapshot))
    })
}

pub static ALL: &[(&str, Claim)] = &[
    ("Node {n} gets my vote.", |event, values| event.responds(values[0], Verdict::Granted) && is_asked(event, false)),
    ("Node {n} gets my pre-vote.", |event, values| {
        event.responds(values[0], Verdict::Granted) && is_asked(event, true)
    }),
    ("I won’t vote for node {n}.", |event, values| denies(event, values[0]) && is_asked(event, false)),
    ("Node {n} doesn’t get my pre-vote.", |event, values| denies(event, values[0]) && is_asked(event, true)),
    ("I’m rejecting node {n}’s request.", |event, values| event.responds(values[0], Verdict::Refused)),
    ("Node {n}’s log diverges from mine.", |event, values| event.responds(values[0], Verdict::Refused)),
    ("I’ve won term {n}.", |event, values| {
        event.is().role == RoleKind::Leader
            && event.before.replica(event.callout.node).is_none_or(|was| was.status() != event.is())
            && event.has_term(values[0])
    }),
    ("I’m starting an election.", |event, _| {
        event.is().role == RoleKind::Candidate && event.is().epoch == event.was().epoch + 1
    }),
    ("I haven’t won yet.", |event, _| event.is().role == RoleKind::Candidate && can_win(event)),
    ("I can’t start an election yet.", |event, _| event.is().role == RoleKind::Prospective && can_win(event)),
    ("I’ve lost this election.", |event, _| event.was().role == RoleKind::Candidate && has_lost(event)),
    ("I’ve lost the pre-vote.", |event, _| event.was().role == RoleKind::Prospective && has_lost(event)),
    ("I’ve just stepped down because term {n} has begun.", |event, values| {
        event.has_left(RoleKind::Leader) && event.has_term(values[0]) && event.was().epoch < event.is().epoch
    }),
    ("I’m sending my snapshot.", |event, _| sends_snapshot(event)),
    ("I’m installing the leader’s snapshot.", |event, _| {
        let end = |sim: &Sim| sim.latest_snapshot(event.callout.node).map(|(end, _)| end.end_offset);
        end(event.after) != end(event.before) || event.changes(&["keep_known"])
    }),
    ("I’m dropping out of the election.", |event, _| {
        event.has_left(RoleKind::Candidate) && event.is().role != RoleKind::Leader
    }),
    ("I’ve just dropped out of the election.", |event, _| {
        event.has_left(RoleKind::Candidate) && event.is().role != RoleKind::Leader
    }),
    ("I’m stepping down.", |event, _| event.has_left(RoleKind::Leader)),
    ("I’m resigning.", |event, _| event.has_left(RoleKind::Leader)),
    ("I’ve won, but I have to step down.", |event, _| {
        let has_won = notes_of(event.after.last_step())
            .any(|note| note.role_change().is_some_and(|change| change.to == RoleKind::Leader));
        has_won && event.is().role != RoleKind::Leader
    }),
    ("I’m appending {n} entry.", |event, values| event.is().end_offset == event.was().end_offset + values[0]),
    ("I’ll retry from index {n}.", |event, values| {
        let peers = event.after.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
        peers.iter().any(|peer| Some(peer.id) == event.callout.peer && peer.next == Some(values[0] - 1))
            && !sends_snapshot(event)
    }),
    ("I’m overwriting my log from index {n}.", |event, values| {
        let differs = |index| event.term_at(event.before, index) != event.term_at(event.after, index);
        differs(values[0])
            && (values[0] == 1 || !differs(values[0] - 1) || event.term_at(event.after, values[0] - 1).is_none())
    }),
    ("I’m truncating my log from index {n}.", |event, values| {
        event.is().end_offset == event.offset(values[0]) && event.is().end_offset < event.was().end_offset
    }),
    ("I’m committing index {n}.", |event, values| commits(event, values) && event.is().role == RoleKind::Leader),
    ("I can’t commit index {n} yet.", |event, values| awaits_commit(event, values) && !was_committed(event, values)),
    ("I can’t tell yet whether index {n} is committed.", |event, values| {
        awaits_commit(event, values) && was_committed(event, values)
    }),
    ("I’m ignoring node {n}’s response.", |event, values| {
        event.got(|message| number(message.from) == values[0] && message.summary.verdict != Verdict::Request)
            && event.before.votes(event.callout.node) == event.after.votes(event.callout.node)
    }),
    ("My log stays as it is.", |event, _| event.is().end_offset == event.was().end_offset),
    ("I’m rejecting this membership change.", |event, _| {
        let is_refusal = |line: &TraceEvent| matches!(line.kind, TraceEventKind::Refused(_));
        event.is().role == RoleKind::Leader && event.after.last_step().iter().any(is_refusal)
    }),
    ("I’m marking index {n} as committed.", |event, values| {
        commits(event, values) && event.is().role != RoleKind::Leader
    }),
];
