//! The values of each reason, and that the result follows from them.

use super::event::{Claim, Event, LastEntry, number};
use crate::audit::facts::log;
use raftwerk::raft::{ChangeError, Payload, Replica, RequestError, RoleKind, Verdict};
use raftwerk::sim::{TraceEvent, TraceEventKind};

/// The standard comparison of logs, with the word that the reason uses for it.
fn compares(event: &Event<'_>, has_values: impl Fn(LastEntry, LastEntry) -> bool) -> bool {
    let says = |word| event.callout.reason.text.contains(word);
    event.logs(|theirs, own| {
        has_values(theirs, own)
            && event.follows(theirs >= own)
            && (says("behind") || says("shorter"), says("ahead") || says("longer")) == (theirs < own, theirs > own)
    })
}

fn has_voted(event: &Event<'_>, node: u64, term: u64) -> bool {
    let is_repeated = event.callout.peer.map(number) == Some(node);
    event.was().voted.map(number) == Some(node) && event.has_term(term) && event.follows(is_repeated)
}

fn expects(event: &Event<'_>, index: u64, term: u64, own: Option<u64>) -> bool {
    event
        .got(|request| (request.field(&["prevLogIndex"]), request.field(&["prevLogTerm"])) == (Some(index), Some(term)))
        && event.term_at(event.before, index) == own
        && event.follows(own == Some(term))
        && event.frames(index)
}

/// Whether the trace, which is separate from the recorded checks, gives this cause for the change of role.
fn has_cause(event: &Event<'_>, cause: &str) -> bool {
    event
        .after
        .last_step()
        .iter()
        .any(|line| matches!(line.what, TraceEventKind::Note(note) if format!("{note:?}").contains(cause)))
}

fn is_stale(event: &Event<'_>, values: &[u64]) -> bool {
    event.got(|request| u64::from(request.summary.epoch) == values[0])
        && event.has_term(values[1])
        && values[0] < values[1]
        && event.follows(false)
}

fn keeps_timer(event: &Event<'_>) -> bool {
    let [was, is] = [event.before, event.after].map(|sim| {
        let replica = sim.replica(event.callout.node)?;
        Some(replica.timers().deadline_us(replica.campaigns_on()?))
    });
    was.is_some() && was == is
}

pub static ALL: &[(&str, Claim)] = &[
    ("Its log is {*}: it ends in term {n}, and mine in term {n}.", |event, values| {
        compares(event, |theirs, own| [theirs.term, own.term] == values && theirs.term != own.term)
    }),
    ("Its log is {*}: length {n} against my {n}. Both end in term {n}.", |event, values| {
        compares(event, |theirs, own| theirs.term == own.term && [theirs.length, own.length, own.term] == values)
    }),
    ("Its log is behind: it is empty, and mine ends in term {n}.", |event, values| {
        compares(event, |theirs, own| theirs.length == 0 && own.term == values[0])
    }),
    ("Its log is ahead: it ends in term {n}, and mine is empty.", |event, values| {
        compares(event, |theirs, own| own.length == 0 && theirs.term == values[0])
    }),
    ("Its log is as up-to-date as mine: both are empty.", |event, _| {
        compares(event, |theirs, own| theirs.length + own.length == 0)
    }),
    ("Its log is as up-to-date as mine: both end at index {n}, term {n}.", |event, values| {
        compares(event, |_, own| (own.length, own.term) == (event.offset(values[0]) + 1, values[1]))
    }),
    ("Changed rule: only length counts. Its log has length {n}, and mine {n}.", |event, values| {
        event.changes(&["longest_log_wins"])
            && event.follows(values[0] >= values[1])
            && event.logs(|theirs, own| [theirs.length, own.length] == values)
    }),
    ("Changed rule: only the last term counts. It has {n}, and I have {n}.", |event, values| {
        event.changes(&["last_term_only"])
            && event.follows(values[0] >= values[1])
            && event.logs(|theirs, own| [theirs.term, own.term] == values)
    }),
    ("Changed rule: its log must be ahead, but equals mine length {n}.", |event, values| {
        event.changes(&["strictly_newer_log"])
            && event.follows(false)
            && event.logs(|theirs, own| theirs == own && own.length == values[0])
    }),
    ("I already voted for node {n} in term {n}.", |event, values| {
        has_voted(event, values[0], values[1]) && event.was().epoch == event.is().epoch
    }),
    ("I already voted for myself in term {n}.", |event, values| has_voted(event, event.node().into(), values[0])),
    ("Changed rule: my vote for node {n} still counts in term {n}.", |event, values| {
        event.changes(&["keep_vote_across_terms"]) && has_voted(event, values[0], values[1])
    }),
    ("Changed rule: my vote for myself still counts in term {n}.", |event, values| {
        event.changes(&["keep_vote_across_terms"]) && has_voted(event, event.node().into(), values[0])
    }),
    ("In term {n}, I already voted for it under another directory ID.", |event, values| {
        event.has_term(values[0]) && event.was().voted == event.callout.peer && event.follows(false)
    }),
    ("It is addressed to another directory ID than mine.", |event, _| {
        event.after.directory(event.callout.node) > 1 && event.follows(false)
    }),
    ("I am still the leader in term {n}.", |event, values| {
        event.is().role == RoleKind::Leader && event.has_term(values[0]) && event.follows(false)
    }),
    ("I was still the leader in term {n}.", |event, values| {
        event.has_left(RoleKind::Leader) && u64::from(event.was().epoch) == values[0] && event.follows(false)
    }),
    ("I heard from a leader {n} ms ago, within the {n} ms timeout.", |event, values| {
        let raftwerk::raft::ProtocolSettings::Classic(raft) = &event.after.settings().protocol else { return false };
        values[0] < values[1]
            && values[1] == u64::from(raft.election_min_ms)
            && event.has_heard_leader
            && event.follows(false)
    }),
    ("I restarted {n} ms ago, and may still be backing a leader’s lease.", |event, _| {
        event.after.settings().protocol.has_leases() && event.was().leader.is_none() && event.follows(false)
    }),
    ("I need {n} of {n} {*}, but {n} said no.", |event, values| {
        let rejecting = event.voter_sets()[0].intersection(&event.rejecting()).count() as u64;
        matches!(event.tallies(false)[..], [[_, all, need]] if [need, all, rejecting] == values)
            && event.follows(false)
            && event.marks_voters()
    }),
    ("Node {n} needs index {n}, which I have discarded.", |event, values| {
        event.callout.peer.map(number) == Some(values[0])
            && values[1] <= log(event.after, event.node()).start().end_offset
    }),
    ("It covers the log up to index {n}.", |event, values| {
        event
            .after
            .latest_snapshot(event.callout.node)
            .is_some_and(|(end, _)| end.end_offset == event.offset(values[0]) + 1)
    }),
    ("I still follow leader {n}, and have fetched from it.", |event, values| {
        event.is().role == RoleKind::Follower
            && event.is().leader.map(number) == Some(values[0])
            && event.follows(false)
    }),
    ("Node {n} has already won term {n}.", |event, values| {
        event.is().leader.map(number) == Some(values[0]) && event.has_term(values[1])
    }),
    ("I have {n} of {n} {*}, and a majority is {n}.", |event, values| {
        event.tallies(false) == [values] && event.follows(values[0] >= values[2]) && event.marks_voters()
    }),
    ("I need both majorities, and count {n} of {n} old voters, {n} of {n} new.", |event, values| {
        let tallies = event.tallies(false);
        tallies.iter().flat_map(|tally| &tally[..2]).eq(values)
            && event.follows(tallies.iter().all(|[have, _, need]| have >= need))
            && if event.callout.result.contains("commit") { event.marks_replicas() } else { event.marks_voters() }
    }),
    ("The request has term {n}, which is older than my term {n}.", |event, values| {
        is_stale(event, values) && !(keeps_timer(event) && event.agrees() == Some(false))
    }),
    ("Its term {n} is older than my term {n}, so I don’t reset my timer.", |event, values| {
        is_stale(event, values) && keeps_timer(event)
    }),
    ("I received term {n}, which is higher than my old term {n}.", |event, values| {
        event.got(|message| u64::from(message.summary.epoch) == values[0])
            && u64::from(event.was().epoch) == values[1]
            && values[0] > values[1]
    }),
    ("Only {n} of {n} voters stayed in contact, and a majority is {n}.", |event, values| {
        let peers = event.before.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
        let is_heard = |node: &u8| peers.iter().any(|peer| peer.is_counted && peer.id.0 + 1 == *node);
        event.tallies(true).iter().any(|tally| tally == values)
            && values[0] < values[2]
            && event.counted().iter().all(is_heard)
    }),
    ("No majority fetched from me before my {n} ms timer fired.", |event, values| {
        let raftwerk::raft::ProtocolSettings::KRaft(kraft) = &event.after.settings().protocol else { return false };
        values[0] == u64::from(kraft.fetch_timeout_ms) * 3 / 2 && has_cause(event, "QuorumLost")
    }),
    ("The committed configuration no longer has me as a voter.", |event, _| {
        event.after.votes(event.callout.node).is_some_and(|votes| !votes.voters.contains(event.callout.node))
    }),
    ("I was asked to stop leading.", |event, _| {
        ["ResignAsked", "ShuttingDown"].iter().any(|cause| has_cause(event, cause))
    }),
    ("The request starts at index 1, so no previous entry has to match.", |event, _| {
        event.got(|request| request.field(&["prevLogIndex"]) == Some(0))
    }),
    ("The previous entry matches: index {n} has term {n} in both logs.", |event, values| {
        expects(event, values[0], values[1], Some(values[1]))
    }),
    ("It expects term {n} at index {n}, but I have no entry there.", |event, values| {
        expects(event, values[1], values[0], None)
    }),
    ("It expects term {n} at index {n}, but I have term {n} there.", |event, values| {
        values[0] != values[2] && expects(event, values[1], values[0], Some(values[2]))
    }),
    ("The previous entry is in my snapshot, so it needs no check.", |event, _| {
        event.got(|request| {
            request
                .field(&["prevLogIndex"])
                .is_some_and(|index| index < log(event.before, event.node()).start().end_offset)
        })
    }),
    ("The leader’s response starts at index {n}, which is my next one.", |event, values| {
        event.was().end_offset == values[0] && event.frames(values[0])
    }),
    ("Its term {n} reaches index {n}, but mine ends before index {n}.", |event, values| {
        event.got(|fetch| {
            (fetch.field(&["lastFetchedEpoch"]), fetch.field(&["fetchOffset"]))
                == (Some(values[0]), Some(values[1] + 1))
        }) && values[2] <= values[1]
            && event.term_at(event.before, values[2]).is_none_or(|term| term > values[0])
            && (values[2] == 0 || event.term_at(event.before, values[2] - 1) <= Some(values[0]))
    }),
    ("I have no term {n}, so I report term {n}, with end index {n}.", |event, values| {
        let &[missing, reported, end] = values else { return false };
        let term_at = |index| event.term_at(event.before, index);
        event.got(|fetch| fetch.field(&["lastFetchedEpoch"]) == Some(missing))
            && reported < missing
            && end <= event.was().end_offset
            && term_at(end).is_none_or(|term| term > missing)
            && end.checked_sub(1).map_or(Some(0), term_at) == Some(reported)
    }),
    ("Node {n} rejected my request, so its nextIndex goes from {n} to {n}.", |event, values| {
        let peers = event.before.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
        event.got(|response| number(response.from) == values[0] && response.summary.verdict == Verdict::Refused)
            && peers.iter().any(|peer| number(peer.id) == values[0] && peer.next == Some(values[1] - 1))
            && values[2] == event.subject()
    }),
    ("It conflicts there: the leader has term {n}, and I had term {n}.", |event, values| {
        let index = event.subject();
        event.term_at(event.after, index).is_none_or(|term| term == values[0])
            && event.term_at(event.before, index) == Some(values[1])
            && event.frames(index)
    }),
    ("My entry there had term {n}, and the leader’s log lacks it.", |event, values| {
        let leader = event
            .is()
            .leader
            .filter(|&id| event.after.status(id).is_some_and(|status| status.epoch == event.is().epoch));
        let theirs = leader.and_then(|id| log(event.after, id.0 + 1).get(event.subject()));
        event.term_at(event.before, event.subject()) == Some(values[0])
            && theirs.is_none_or(|entry| u64::from(entry.epoch) != values[0])
    }),
    ("Changed rule: I delete everything after the request, even without a conflict.", |event, _| {
        event.changes(&["cut_at_conflict"])
    }),
    ("I count {n} of {n} replicas, a majority, and it is from my term {n}.", |event, values| {
        matches!(event.tallies(true)[..], [[have, all, need]] if [have, all] == values[..2] && have >= need)
            && event.has_term(values[2])
            && event.term_at(event.after, event.subject()) == Some(values[2])
            && event.marks_replicas()
            && event.follows(true)
    }),
    ("I count {n} of {n} replicas so far, and a majority is {n}.", |event, values| {
        event.tallies(true) == [values] && values[0] < values[2] && event.marks_replicas() && event.follows(false)
    }),
    ("It has {n} of {n} replicas, but is from term {n}, not my term {n}.", |event, values| {
        let has_majority = event.tallies(true).iter().all(|[have, _, need]| have >= need);
        let all: crate::audit::facts::Nodes = event.voter_sets().into_iter().flatten().chain(event.counted()).collect();
        (has_majority || event.changes(&["only_voters", "removed_does_not_count"]))
            && [event.counted().len() as u64, all.len() as u64] == values[..2]
            && event.term_at(event.after, event.subject()) == Some(values[2])
            && event.has_term(values[3])
            && values[2] < values[3]
            && event.marks_replicas()
            && event.follows(false)
    }),
    ("It is from term {n}, not my term {n}.", |event, values| {
        event.term_at(event.after, event.subject()) == Some(values[0])
            && event.has_term(values[1])
            && values[0] < values[1]
            && event.follows(false)
    }),
    ("My count of its replicas is only {n}.", |event, values| {
        event.counted().len() as u64 == values[0] && event.marks_replicas() && event.follows(false)
    }),
    ("The previous change is not committed yet.", |event, _| {
        let log = event.after.log(event.callout.node).expect("the leader is running");
        let mut uncommitted =
            (event.is().committed.unwrap_or(0)..log.end_offset()).filter_map(|offset| log.get(offset));
        // A change whose new voter is still catching up has no entry yet.
        let is_pending =
            |line: &TraceEvent| line.what == TraceEventKind::Refused(RequestError::Change(ChangeError::Busy));
        let has_entry =
            uncommitted.any(|entry| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. }));
        (has_entry || event.after.last_step().iter().any(is_pending)) && event.follows(false)
    }),
    ("Changed rule: with non-voters, my count of replicas is {n}. I need {n}.", |event, values| {
        event.changes(&["only_voters", "removed_does_not_count"])
            && [event.counted().len() as u64, event.tallies(true)[0][2]] == values
            && event.follows(values[0] >= values[1])
            && event.marks_replicas()
    }),
    ("The leader reports that it has committed up to index {n}.", |event, values| {
        event.got(|message| message.field(&["leaderCommit", "highWatermark"]) == Some(event.offset(values[0]) + 1))
            && event.subject() <= values[0]
    }),
];
