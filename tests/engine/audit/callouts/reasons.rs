//! The values of each reason, and that the result follows from them.

use super::event::{Claim, Event, LastEntry, number};
use crate::audit::facts::log;
use raftwerk::raft::{ChangeError, Payload, Replica, RequestError, RoleKind, Verdict};
use raftwerk::sim::{Sim, TraceEvent, TraceEventKind};

/// The standard comparison of logs, with the word that the reason uses for it.
fn compares(event: &Event<'_>, has_values: impl Fn(LastEntry, LastEntry) -> bool) -> bool {
    let says = |word| event.callout.reason.text.contains(word);
    event.logs(|theirs, own| {
        has_values(theirs, own)
            && event.follows(theirs >= own)
            && (says("less up-to-date") || says("shorter"), says("more up-to-date") || says("longer"))
                == (theirs < own, theirs > own)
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
        .any(|line| matches!(line.kind, TraceEventKind::Note(note) if format!("{note:?}").contains(cause)))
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

/// Whether the values are the count and the quorum of the only voter set, or what is missing in the named one.
fn falls_short(event: &Event<'_>, tallies: &[[u64; 3]], values: &[u64]) -> bool {
    let named =
        ["old configuration", "new configuration"].iter().position(|name| event.callout.reason.text.contains(name));
    let Some(&[have, _, need]) = tallies.get(named.unwrap_or(0)) else { return false };
    tallies.len() == 1 + usize::from(named.is_some())
        && have < need
        && (if named.is_some() { [need - have] == values } else { [have, need] == values })
        && event.follows(false)
}

fn has_both_majorities(event: &Event<'_>) -> bool {
    let tallies = event.tallies(false);
    tallies.len() == 2 && tallies.iter().all(|[have, _, need]| have >= need) && event.follows(true)
}

fn is_from_earlier_term(event: &Event<'_>, term: u64) -> bool {
    event.term_at(event.after, event.subject()) == Some(term) && term < event.is().epoch.into() && event.follows(false)
}

fn has_lost_contact(event: &Event<'_>, values: &[u64]) -> bool {
    let peers = event.before.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
    let is_heard = |node: &u8| peers.iter().any(|peer| peer.is_counted && peer.id.0 + 1 == *node);
    event.tallies(true).iter().any(|&[have, _, need]| [have, need] == values && have < need)
        && event.counted().iter().all(is_heard)
}

pub static ALL: &[(&str, Claim)] = &[
    ("Its log is {*}: it ends in term {n}, mine in term {n}.", |event, values| {
        compares(event, |theirs, own| [theirs.term, own.term] == values && theirs.term != own.term)
    }),
    ("Its log is {n} entry {*} than mine, and both end in term {n}.", |event, values| {
        compares(event, |theirs, own| {
            theirs.term == own.term && [theirs.length.abs_diff(own.length), own.term] == values
        })
    }),
    ("Its log is empty, so it’s less up-to-date than mine.", |event, _| {
        compares(event, |theirs, _| theirs.length == 0)
    }),
    ("Its log is more up-to-date than mine, which is empty.", |event, _| compares(event, |_, own| own.length == 0)),
    ("Its log is as up-to-date as mine: both are empty.", |event, _| {
        compares(event, |theirs, own| theirs.length + own.length == 0)
    }),
    ("Its log is as up-to-date as mine: both end at index {n} in term {n}.", |event, values| {
        compares(event, |_, own| (own.length, own.term) == (event.offset(values[0]) + 1, values[1]))
    }),
    ("Under the changed rule, only length matters: it has {n} entry; I have {n}.", |event, values| {
        event.changes(&["longest_log_wins"])
            && event.follows(values[0] >= values[1])
            && event.logs(|theirs, own| [theirs.length, own.length] == values)
    }),
    ("Under the changed rule, length doesn’t matter, and both our logs end in term {n}.", |event, values| {
        event.changes(&["last_term_only"])
            && event.follows(true)
            && event.logs(|theirs, own| [theirs.term, own.term] == [values[0]; 2])
    }),
    ("Under the changed rule, a log that’s only as up-to-date as mine isn’t enough.", |event, _| {
        event.changes(&["strictly_newer_log"]) && event.follows(false) && event.logs(|theirs, own| theirs == own)
    }),
    ("I already voted for node {n} in term {n}.", |event, values| {
        has_voted(event, values[0], values[1]) && event.was().epoch == event.is().epoch
    }),
    ("I voted for it earlier in term {n}, so my answer is the same.", |event, values| {
        event.callout.peer.is_some_and(|peer| has_voted(event, number(peer), values[0]))
            && event.was().epoch == event.is().epoch
    }),
    ("I already voted for myself in term {n}.", |event, values| has_voted(event, event.node().into(), values[0])),
    ("Under the changed rule, my vote for node {n} still stands in term {n}.", |event, values| {
        event.changes(&["keep_vote_across_terms"]) && has_voted(event, values[0], values[1])
    }),
    ("Under the changed rule, my vote for myself still stands in term {n}.", |event, values| {
        event.changes(&["keep_vote_across_terms"]) && has_voted(event, event.node().into(), values[0])
    }),
    ("I voted for it in term {n}, when it had a different directory ID.", |event, values| {
        event.has_term(values[0]) && event.was().voted == event.callout.peer && event.follows(false)
    }),
    ("It’s meant for a voter with a different directory ID.", |event, _| {
        event.after.directory(event.callout.node) > 1 && event.follows(false)
    }),
    ("I’m still the leader in term {n}.", |event, values| {
        event.is().role == RoleKind::Leader && event.has_term(values[0]) && event.follows(false)
    }),
    ("I was still the leader in term {n}.", |event, values| {
        event.has_left(RoleKind::Leader) && u64::from(event.was().epoch) == values[0] && event.follows(false)
    }),
    ("I heard from a leader {n} ms ago, within the {n} ms election timeout.", |event, values| {
        let raftwerk::raft::ProtocolSettings::Classic(raft) = &event.after.settings().protocol else { return false };
        values[0] < values[1]
            && values[1] == u64::from(raft.election_min_ms)
            && event.has_heard_leader
            && event.follows(false)
    }),
    ("I restarted only {n} ms ago, so a leader may still hold a lease.", |event, _| {
        event.after.settings().protocol.has_leases() && event.was().leader.is_none() && event.follows(false)
    }),
    ("I needed {n} {*}, but {n} of the {n} voters said no.", |event, values| {
        let rejecting = event.voter_sets()[0].intersection(&event.rejecting()).count() as u64;
        matches!(event.tallies(false)[..], [[_, all, need]] if [need, rejecting, all] == values)
            && event.follows(false)
            && event.marks_voters()
    }),
    ("I needed 1 (?:pre-)?vote, but the only voter said no.", |event, _| {
        matches!(&event.voter_sets()[..], [set] if set.len() == 1 && set.is_subset(&event.rejecting()))
            && event.follows(false)
            && event.marks_voters()
    }),
    ("Node {n} needs index {n}, which I’ve already discarded.", |event, values| {
        event.callout.peer.map(number) == Some(values[0])
            && values[1] <= log(event.after, event.node()).start().end_offset
    }),
    ("It covers the log up to index {n}.", |event, values| {
        event
            .after
            .latest_snapshot(event.callout.node)
            .is_some_and(|(end, _)| end.end_offset == event.offset(values[0]) + 1)
    }),
    ("I’m still fetching from my leader, node {n}.", |event, values| {
        event.is().role == RoleKind::Follower
            && event.is().leader.map(number) == Some(values[0])
            && event.follows(false)
    }),
    ("Node {n} has already won term {n}.", |event, values| {
        event.is().leader.map(number) == Some(values[0]) && event.has_term(values[1])
    }),
    ("I need {n} (?:pre-)?votes? and have none.", |event, values| {
        falls_short(event, &event.tallies(false), &[0, values[0]]) && event.marks_voters()
    }),
    ("I have {n} (?:pre-)?votes? but need {n}.", |event, values| {
        falls_short(event, &event.tallies(false), values) && event.marks_voters()
    }),
    ("I’m still {n} (?:pre-)?votes? short in the (?:old|new) configuration.", |event, values| {
        falls_short(event, &event.tallies(false), values) && event.marks_voters()
    }),
    ("I already have node {n}’s vote, and it counts only once.", |event, values| {
        let counted = |sim: &Sim| sim.votes(event.callout.node).unwrap_or_default().granted;
        event.callout.peer.map(number) == Some(values[0])
            && counted(event.before).iter().any(|voter| number(voter) == values[0])
            && counted(event.before) == counted(event.after)
    }),
    ("I needed only 1 (?:pre-)?vote.", |event, _| {
        matches!(event.tallies(false)[..], [[1, _, 1]]) && event.follows(true) && event.marks_voters()
    }),
    ("A majority granted me pre-votes. Now I need real votes.", |event, _| {
        matches!(event.tallies(false)[..], [[have, _, need]] if have >= need)
            && event.is().role == RoleKind::Candidate
            && event.follows(true)
            && event.marks_voters()
    }),
    ("I have {n} votes?, which is a majority.", |event, values| {
        matches!(event.tallies(false)[..], [[have, _, need]] if have == values[0] && have >= need)
            && event.follows(true)
            && event.marks_voters()
    }),
    ("I have a majority of both the old and the new voters.", |event, _| {
        has_both_majorities(event) && event.marks_voters()
    }),
    ("(?:It’s|I assume it’s) on a majority of both the old and the new voters.", |event, _| {
        has_both_majorities(event) && event.marks_replicas()
    }),
    // The check of the result counts the rejections.
    ("I need majorities of the old and the new voters, but too many said no.", |event, _| {
        event.voter_sets().len() == 2 && event.callout.result.starts_with("I’ve lost") && event.marks_voters()
    }),
    ("I’m still {n} copy short in the (?:old|new) configuration.", |event, values| {
        falls_short(event, &event.tallies(true), values) && event.marks_replicas()
    }),
    ("The message is from term {n}, but I’m already in term {n}.", |event, values| {
        is_stale(event, values) && !(keeps_timer(event) && event.agrees() == Some(false))
    }),
    ("Messages from term {n} don’t count in term {n}, and they don’t reset my timer.", |event, values| {
        is_stale(event, values) && keeps_timer(event)
    }),
    ("It’s from term {n}, but I’m already in term {n}.", |event, values| {
        event.got(|response| u64::from(response.summary.epoch) == values[0])
            && event.has_term(values[1])
            && values[0] < values[1]
    }),
    ("I’m no longer waiting for it.", |event, _| {
        event.got(|response| response.summary.verdict != Verdict::Request)
            && event.is().end_offset == event.was().end_offset
    }),
    ("I’m no longer the leader.", |event, _| event.was().role != RoleKind::Leader),
    ("I already know that its log matches mine up to index {n}.", |event, values| {
        let peers = event.before.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
        let matched = peers.iter().find(|peer| Some(peer.id) == event.callout.peer).and_then(|peer| peer.matched);
        matched == Some(values[0])
    }),
    // A voter that has moved on rejects the request in its own term.
    ("It’s about the election for term {n}, but I’m already in term {n}.", |event, values| {
        event.got(|vote| u64::from(vote.summary.epoch) == values[0] || vote.summary.verdict == Verdict::Refused)
            && event.has_term(values[1])
            && values[0] < values[1]
    }),
    ("I already have these entry, and only a conflict would delete later ones.", |event, _| {
        event.got(|request| {
            let last_sent_index =
                request.field(&["prevLogIndex"]).map(|index| index + u64::from(request.summary.entries));
            request.summary.entries > 0 && last_sent_index.is_some_and(|index| index < event.was().end_offset)
        })
    }),
    ("I was in term {n}, but term {n} has begun.", |event, values| {
        event.got(|message| u64::from(message.summary.epoch) == values[1])
            && u64::from(event.was().epoch) == values[0]
            && values[0] < values[1]
    }),
    ("I’m in contact with only {n} voters? but need {n}.", has_lost_contact),
    ("I’ve lost touch with the voters and need {n}.", |event, values| has_lost_contact(event, &[0, values[0]])),
    ("Too few voters fetched from me before my {n} ms timer fired.", |event, values| {
        let raftwerk::raft::ProtocolSettings::KRaft(kraft) = &event.after.settings().protocol else { return false };
        values[0] == u64::from(kraft.fetch_timeout_ms) * 3 / 2 && has_cause(event, "QuorumLost")
    }),
    ("The new configuration is committed, and I’m no longer a voter.", |event, _| {
        event.after.votes(event.callout.node).is_some_and(|votes| !votes.voters.contains(event.callout.node))
    }),
    ("I was asked to give up leadership.", |event, _| {
        ["ResignAsked", "ShuttingDown"].iter().any(|cause| has_cause(event, cause))
    }),
    ("The request starts at index 1, so there’s no previous entry to check.", |event, _| {
        event.got(|request| request.field(&["prevLogIndex"]) == Some(0))
    }),
    ("The previous entry matches: both logs have a term {n} entry at index {n}.", |event, values| {
        expects(event, values[1], values[0], Some(values[0]))
    }),
    ("The previous entry is missing: I have no term {n} entry at index {n}.", |event, values| {
        expects(event, values[1], values[0], None)
    }),
    ("Our logs differ: the leader has term {n} at index {n}; I have term {n}.", |event, values| {
        values[0] != values[2] && expects(event, values[1], values[0], Some(values[2]))
    }),
    ("The previous entry is in my snapshot, so I don’t need to check it.", |event, _| {
        event.got(|request| {
            request
                .field(&["prevLogIndex"])
                .is_some_and(|index| index < log(event.before, event.node()).start().end_offset)
        })
    }),
    ("The Fetch response starts at index {n}, right where my log ends.", |event, values| {
        event.was().end_offset == values[0] && event.frames(values[0])
    }),
    ("Its entry from term {n} reach index {n}, but mine end before index {n}.", |event, values| {
        event.got(|fetch| {
            (fetch.field(&["lastFetchedEpoch"]), fetch.field(&["fetchOffset"]))
                == (Some(values[0]), Some(values[1] + 1))
        }) && values[2] <= values[1]
            && event.term_at(event.before, values[2]).is_none_or(|term| term > values[0])
            && (values[2] == 0 || event.term_at(event.before, values[2] - 1) <= Some(values[0]))
    }),
    ("Its last entry is from term {n}, and I have nothing that old.", |event, values| {
        event.got(|fetch| fetch.field(&["lastFetchedEpoch"]) == Some(values[0]))
            && event.term_at(event.before, 0).is_none_or(|term| term > values[0])
    }),
    ("I have nothing from term {n}; my term {n} entry end before index {n}.", |event, values| {
        let &[missing, reported, end] = values else { return false };
        let term_at = |index| event.term_at(event.before, index);
        event.got(|fetch| fetch.field(&["lastFetchedEpoch"]) == Some(missing))
            && reported < missing
            && end <= event.was().end_offset
            && term_at(end).is_none_or(|term| term > missing)
            && end.checked_sub(1).map_or(Some(0), term_at) == Some(reported)
    }),
    ("Node {n} rejected my request, so I’ve moved its nextIndex from {n} to {n}.", |event, values| {
        let peers = event.before.replica(event.callout.node).and_then(Replica::peers).unwrap_or_default();
        event.got(|response| number(response.from) == values[0] && response.summary.verdict == Verdict::Refused)
            && peers.iter().any(|peer| number(peer.id) == values[0] && peer.next == Some(values[1] - 1))
            && values[2] == event.subject()
    }),
    ("The leader’s entry there is from term {n}; mine was from term {n}.", |event, values| {
        let index = event.subject();
        event.term_at(event.after, index).is_none_or(|term| term == values[0])
            && event.term_at(event.before, index) == Some(values[1])
            && event.frames(index)
    }),
    ("That entry is from term {n}, and the leader doesn’t have it.", |event, values| {
        let leader = event
            .is()
            .leader
            .filter(|&id| event.after.status(id).is_some_and(|status| status.epoch == event.is().epoch));
        let theirs = leader.and_then(|id| log(event.after, id.0 + 1).get(event.subject()));
        event.term_at(event.before, event.subject()) == Some(values[0])
            && theirs.is_none_or(|entry| u64::from(entry.epoch) != values[0])
    }),
    ("Under the changed rule, everything after the request’s entry goes, conflict or not.", |event, _| {
        event.changes(&["cut_at_conflict"])
    }),
    ("(?:A majority has|I assume enough nodes have) it, and it’s from my current term.", |event, _| {
        matches!(event.tallies(true)[..], [[have, _, need]] if have >= need)
            && event.term_at(event.after, event.subject()).is_some_and(|term| event.has_term(term))
            && event.marks_replicas()
            && event.follows(true)
    }),
    ("As far as I know, no voter has it.", |event, _| {
        event.counted().is_empty() && event.marks_replicas() && event.follows(false)
    }),
    ("I know of {n} copy but need {n}.", |event, values| {
        falls_short(event, &event.tallies(true), values) && event.marks_replicas()
    }),
    (
        "(?:A majority has it|Enough nodes have it|I assume it’s replicated), \
         but it’s from term {n}, not my current term.",
        |event, values| {
            let counts_non_voters = event.changes(&["only_voters", "removed_does_not_count"])
                && event.callout.reason.text.starts_with("Enough");
            (counts_non_voters || event.tallies(true).iter().all(|[have, _, need]| have >= need))
                && is_from_earlier_term(event, values[0])
                && event.marks_replicas()
        },
    ),
    ("It’s from term {n}, so counting replicas proves nothing.", |event, values| {
        is_from_earlier_term(event, values[0])
    }),
    ("I know of only {n} copy.", |event, values| {
        event.counted().len() as u64 == values[0] && event.marks_replicas() && event.follows(false)
    }),
    ("The previous change isn’t committed yet.", |event, _| {
        let log = event.after.log(event.callout.node).expect("the leader is running");
        let mut uncommitted =
            (event.is().committed.unwrap_or(0)..log.end_offset()).filter_map(|offset| log.get(offset));
        // A change whose new voter is still catching up has no entry yet.
        let is_pending =
            |line: &TraceEvent| line.kind == TraceEventKind::Refused(RequestError::Change(ChangeError::Busy));
        let has_entry =
            uncommitted.any(|entry| matches!(entry.payload, Payload::Members { .. } | Payload::Voters { .. }));
        (has_entry || event.after.last_step().iter().any(is_pending)) && event.follows(false)
    }),
    ("Under the changed rule, non-voters count, so I have {n} copy and need {n}.", |event, values| {
        event.changes(&["only_voters", "removed_does_not_count"])
            && [event.counted().len() as u64, event.tallies(true)[0][2]] == values
            && event.follows(values[0] >= values[1])
            && event.marks_replicas()
    }),
    ("The leader says it has committed up to index {n}.", |event, values| {
        event.got(|message| message.field(&["leaderCommit", "highWatermark"]) == Some(event.offset(values[0]) + 1))
            && event.subject() <= values[0]
    }),
];
