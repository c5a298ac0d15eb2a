//! Each sentence about a decision of a Raft node is true under the run's rules, whichever of them are changed.
//!
//! A Raft sentence without a template is a fault. KRaft's rarer sentences have none, and are counted as skipped.

mod kraft;

use super::facts::{Nodes, Template, id, log, named_nodes, nodes, numbers, status, suffices, term, those, voter_sets};
use super::replicas::Replicas;
use super::report::{Exemption, Report};
use crate::audit::facts::has_change;
use kraft::KRAFT;
use raftwerk::internal::explain::{Explanation, Trigger};
use raftwerk::raft::{Family, Payload, PeerView, Replica, RoleKind, Status, Timer, TimerKind, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{HandledInput, InputSource, Sim, TraceEvent, TraceEventKind};
use std::sync::LazyLock;

/// A sentence that fits a template, about a node that is running after the event.
struct Claim<'a> {
    before: &'a Sim,
    after: &'a Sim,
    trace: &'a [TraceEvent],
    replicas: &'a Replicas,
    source: InputSource,
    /// Whether a message of this event waits for a disk.
    is_withheld: bool,
    node: u8,
    parts: Vec<String>,
}

/// The term and the index of a log's last entry.
type Last = (u64, u64);

impl Claim<'_> {
    fn n(&self, part: usize) -> u64 {
        self.parts[part].parse().expect("a number")
    }

    fn other(&self, part: usize) -> u8 {
        *named_nodes(&self.parts[part]).first().expect("a node")
    }

    fn was(&self) -> Status {
        self.before.status(id(self.node)).expect("the node exists")
    }

    fn is(&self) -> Status {
        self.after.status(id(self.node)).expect("the node exists")
    }

    fn has(&self, change: &str) -> bool {
        has_change(self.after, change)
    }

    fn in_term(&self, part: usize) -> bool {
        u64::from(self.is().epoch) == self.n(part)
    }

    fn becomes(&self, role: RoleKind, part: usize) -> bool {
        self.is().role == role && self.in_term(part)
    }

    fn enters_term(&self, part: usize) -> bool {
        self.in_term(part) && self.is().epoch > self.was().epoch
    }

    fn starts_election(&self, part: usize) -> bool {
        self.enters_term(part) && self.is().voted == Some(id(self.node))
    }

    fn steps_down(&self) -> bool {
        self.was().role == RoleKind::Leader && self.is().role != RoleKind::Leader
    }

    fn follows(&self, part: usize) -> bool {
        self.is().leader == Some(id(self.other(part)))
    }

    fn is_from(&self, part: usize) -> bool {
        self.source == InputSource::Message(id(self.other(part)))
    }

    fn sends(&self, part: usize, verdict: Verdict) -> bool {
        self.is_withheld || self.has_sent(part, verdict)
    }

    fn keeps_timer(&self) -> bool {
        self.before.campaign(id(self.node)) == self.after.campaign(id(self.node))
    }

    fn has_sent(&self, part: usize, verdict: Verdict) -> bool {
        self.trace.iter().any(|event| {
            matches!(event.kind, TraceEventKind::Sent { to, summary, .. } if (to, summary.verdict) == (id(self.other(part)), verdict))
        })
    }

    fn sends_nothing_to(&self, part: usize) -> bool {
        ![Verdict::Granted, Verdict::Refused].into_iter().any(|verdict| self.has_sent(part, verdict))
    }

    /// Whether some nodes are a quorum of the node's voters before or after the event.
    fn is_quorum(&self, some: &Nodes, to_commit: bool) -> bool {
        let running = [self.before, self.after].into_iter().filter(|sim| status(sim, self.node).is_some());
        running.into_iter().any(|sim| suffices(sim, some, &voter_sets(sim, self.node), to_commit))
    }

    /// Whether a quorum has reached the winner's term, as it must have to vote in it.
    fn is_elected(&self, part: usize) -> bool {
        let has_reached = |node| u64::from(term(self.after, node)) >= self.n(part);
        let can_forget = self.after.has_lost_a_disk() || self.has("volatile_term");
        // A leader that is no voter can commit its own removal, and step down, in the event that elects it.
        let has_left =
            self.in_term(part) && self.has("removed_does_not_count") && self.is().committed > self.was().committed;
        (self.becomes(RoleKind::Leader, part) || has_left)
            && (can_forget || self.is_quorum(&those(self.after, has_reached), false))
    }

    fn last(&self, part: usize) -> Last {
        match numbers(&self.parts[part])[..] {
            [term, index] => (term as u64, index as u64),
            _ => (0, 0),
        }
    }

    /// The candidate's log as a part describes it, and the voter's own.
    fn logs(&self, part: usize) -> (Last, Last) {
        let (term, index) = log(self.after, self.node).last();
        (self.last(part), (term.into(), index))
    }

    fn compares(&self, part: usize, holds: fn(Last, Last) -> bool) -> bool {
        let (theirs, own) = self.logs(part);
        holds(theirs, own) && (self.parts.len() <= part + 1 || self.last(part + 1) == own)
    }

    fn had_voted(&self, voted: u8, part: usize) -> bool {
        self.was().voted == Some(id(voted)) && self.in_term(part) && self.was().epoch == self.is().epoch
    }

    /// Whether the node has this many votes, or has left the election in the same event.
    fn counts(&self, part: usize) -> bool {
        let tally = self.after.votes(id(self.node)).expect("it is running");
        (self.was().role, self.was().epoch) != (self.is().role, self.is().epoch)
            || u64::from(tally.granted.intersection(tally.voters.all()).len()) == self.n(part)
    }

    fn stored_on(&self, part: usize) -> Nodes {
        self.replicas.of(self.after, self.node, self.n(part) - 1)
    }

    fn has_committed(&self, part: usize) -> bool {
        self.is().committed >= Some(self.n(part))
            && status(self.before, self.node).and_then(|was| was.committed) < Some(self.n(part))
    }

    fn commits(&self, part: usize) -> bool {
        self.has_committed(part) && self.is_quorum(&self.stored_on(part), true)
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        let log = log(self.after, self.node);
        let start = (index == log.start().end_offset).then_some(log.start().epoch);
        start.or_else(|| Some(log.get(index.checked_sub(1)?)?.epoch)).map(u64::from)
    }

    /// Whether an index is from the stated earlier term, unless the same event has compacted it.
    fn is_older(&self, index: usize, term: usize) -> bool {
        self.term_at(self.n(index)).is_none_or(|it| it == self.n(term)) && self.n(term) < self.is().epoch.into()
    }

    fn appended(&self, part: usize, test: fn(Payload) -> bool) -> bool {
        let entry = log(self.after, self.node).get(self.n(part) - 1);
        (self.was().end_offset + 1..=self.is().end_offset).contains(&self.n(part))
            && entry.is_none_or(|it| test(it.payload))
    }

    /// Tests the leader's record of a follower, if it still has one.
    fn peer(&self, part: usize, test: impl Fn(PeerView) -> bool) -> bool {
        let peers = self.after.replica(id(self.node)).and_then(Replica::peers).unwrap_or_default();
        peers.into_iter().find(|peer| peer.id == id(self.other(part))).is_none_or(test)
    }

    fn has_snapshot(&self, part: usize) -> bool {
        self.after.latest_snapshot(id(self.node)).is_some_and(|(end, _)| end.end_offset >= self.n(part))
    }

    fn is_leader(&self) -> bool {
        [self.was(), self.is()].iter().any(|it| it.role == RoleKind::Leader)
    }

    fn is_in_force(&self) -> bool {
        let replica = self.after.replica(id(self.node)).and_then(|it| it.classic()).expect("a Raft node");
        nodes(replica.members().latest().1.with_a_vote()) == nodes(replica.votes().voters.all())
    }

    fn is_armed(&self, kind: TimerKind) -> bool {
        self.after.timers(id(self.node)).is_some_and(|(timers, _)| timers.armed().any(|it| it.0 == Timer::new(kind)))
    }
}

type Check = fn(&Claim<'_>) -> bool;

/// The first part of most templates is the node itself.
const ELECTIONS: &[(&str, Check)] = &[
    ("{nodes} rejects a request from {nodes}. Both nodes are leaders of term {n}, {*}", |it| {
        it.becomes(RoleKind::Leader, 2) && !it.after.violations().is_empty()
    }),
    ("{nodes} starts as the leader in term {n}.", |it| it.becomes(RoleKind::Leader, 1)),
    ("{nodes} starts as a candidate in term {n} and requests votes.", |it| it.becomes(RoleKind::Candidate, 1)),
    ("{nodes} starts as a follower in term {n} and waits to hear from a leader.", |it| it.in_term(1)),
    ("{nodes}’s election timeout expired. The node becomes a pre-candidate {*} in term {n}.", |it| {
        it.becomes(RoleKind::Prospective, 2)
    }),
    ("{nodes}’s election timeout expired. The node becomes a candidate in term {n}, {*}", |it| it.starts_election(1)),
    ("{nodes}’s election timeout expires, but {*} because it is not a voter.", |it| {
        it.after.replica(id(it.node)).is_some_and(|it| !it.may_campaign())
    }),
    ("{nodes} was not elected within its election timeout. It starts a new election in term {n}, {*}", |it| {
        it.was().role == RoleKind::Candidate && it.starts_election(1)
    }),
    ("{nodes} receives TimeoutNow from the leader, so it immediately becomes a candidate in term {n}, {*}", |it| {
        it.starts_election(1)
    }),
    ("{nodes} has pre-votes from (?:a majority|an election quorum). It becomes a candidate in term {n}, {*}", |it| {
        it.was().role == RoleKind::Prospective && it.starts_election(1)
    }),
    ("{nodes} has votes from (?:a majority|an election quorum). It becomes the leader of term {n} {*}", |it| {
        it.is_elected(1)
    }),
    ("{nodes} has counted enough votes, which can include {*} It becomes the leader of term {n} {*}", |it| {
        it.has("count_stale_votes") && it.becomes(RoleKind::Leader, 2)
    }),
    ("{nodes} is the only voter, so it immediately becomes the leader of term {n}.", |it| {
        it.in_term(1) && it.after.votes(id(it.node)).is_some_and(|tally| tally.voters.all().len() == 1)
    }),
    ("{nodes}’s own vote is an election quorum, so {*} of term {n}.", |it| {
        it.in_term(2) && it.is_quorum(&[it.node].into(), false)
    }),
    ("{nodes} has received too many rejections to be elected. It becomes a follower again in term {n}.", |it| {
        it.becomes(RoleKind::Follower, 1)
    }),
    ("{nodes} has received too many rejections to win the election for term {n}. {*}", |it| {
        let rejecting = nodes(it.after.votes(id(it.node)).expect("it is running").refused);
        it.in_term(1) && !it.is_quorum(&those(it.after, |node| !rejecting.contains(&node)), false)
    }),
    (
        "{nodes} receives an? (?:vote|pre-vote|rejection) from {nodes} \
         and (?:now )?has {n} {*}; {n} (?:is|are) needed.",
        |it| it.counts(2),
    ),
    ("{nodes} sees a higher term. It adopts term {n} and follows {nodes}.", |it| it.enters_term(1) && it.follows(2)),
    ("{nodes} sees a higher term. It steps down and becomes a follower in term {n}.", |it| {
        it.enters_term(1) && it.steps_down()
    }),
    // TimeoutNow from a higher term starts another one in the same event.
    ("{nodes} sees a higher term(?: and adopts|. It adopts) term {n}(?: and becomes a follower)?.", |it| {
        (u64::from(it.was().epoch) + 1..=it.is().epoch.into()).contains(&it.n(1))
    }),
    ("{nodes} hears from {nodes}, the leader of term {n}, and follows it.", |it| it.follows(1) && it.in_term(2)),
    ("{nodes} has not heard from a (?:majority|commit quorum) within {*} stays in term {n}.", |it| {
        it.steps_down() && it.in_term(2)
    }),
    ("{nodes} runs CheckQuorum and counts {n} active {*} It needs {n} to remain the leader.", |it| {
        it.is_leader() && it.n(1) >= it.n(3)
    }),
    ("{nodes} ignores a late response from {nodes}.", |it| {
        it.is().voted == it.was().voted || it.is().epoch > it.was().epoch
    }),
];

const VOTES: &[(&str, Check)] = &[
    (
        r"{nodes} grants its vote to {nodes} in term {n}. The candidate’s log \({*}\) is at least as up-to-date as the voter’s.",
        |it| it.sends(1, Verdict::Granted) && it.in_term(2) && it.compares(3, |theirs, own| theirs >= own),
    ),
    (
        r"{nodes} grants {nodes} a non-binding pre-vote (?:for|in) term {n}. The requester’s log \({*}\) is at least as {*}",
        |it| it.sends(1, Verdict::Granted) && it.logs(3).0 >= it.logs(3).1,
    ),
    (
        r"{nodes} (?:votes for|grants a pre-vote to) {nodes}, whose log \({*}\) is less up-to-date than the voter’s \({*}\). The election restriction is disabled.",
        |it| it.has("compare_logs") && it.compares(2, |theirs, own| theirs < own),
    ),
    (
        r"{nodes} (?:votes for|grants a pre-vote to) {nodes}, whose log \({*}\) is less up-to-date than the voter’s \({*}\). Voters compare only the lengths.",
        |it| it.compares(2, |theirs, own| theirs < own && theirs.1 >= own.1),
    ),
    (
        r"{nodes} (?:votes for|grants a pre-vote to) {nodes}, whose log \({*}\) is less up-to-date than the voter’s \({*}\). Voters compare only the last terms.",
        |it| it.compares(2, |theirs, own| theirs < own && theirs.0 == own.0),
    ),
    ("{nodes} has already voted for {nodes}, so it repeats its vote without comparing the logs.", |it| {
        it.sends(1, Verdict::Granted) && it.was().voted == Some(id(it.other(1))) && it.was().epoch == it.is().epoch
    }),
    (
        "{nodes} votes for {nodes}, although it already voted for (itself|node [0-9]+) in term {n}. The one-vote rule is disabled.",
        |it| {
            let other = named_nodes(&it.parts[2]).pop_first();
            it.has("one_vote")
                && other != Some(it.node)
                && it.was().voted == Some(id(other.unwrap_or(it.node)))
                && it.in_term(3)
        },
    ),
    ("{nodes} rejects {nodes}’s (?:vote|PreVote) request because it has already advanced to term {n}.", |it| {
        it.sends(1, Verdict::Refused) && it.in_term(2) && it.has("reset_on_any_vote_request")
    }),
    (
        "{nodes} rejects {nodes}’s {*} request because it has already advanced to term {n}. A stale request does not reset the timer.",
        |it| it.sends(1, Verdict::Refused) && it.in_term(3) && it.keeps_timer(),
    ),
    ("{nodes} rejects {nodes}’s request because term {n} is stale{*} does not reset the timer.", |it| {
        // A former leader rejects a Fetch that it was holding when another input changes its role, and so its timer.
        it.sends(1, Verdict::Refused)
            && it.n(2) < it.is().epoch.into()
            && (it.keeps_timer() || it.was().role != it.is().role)
    }),
    ("{nodes} rejects {nodes}’s (?:vote|PreVote) request because it already voted for itself in term {n}.", |it| {
        it.had_voted(it.node, 2)
    }),
    ("{nodes} rejects {nodes}’s (?:vote|PreVote) request because it already voted for {nodes} in term {n}.", |it| {
        it.other(2) != it.node && it.had_voted(it.other(2), 3)
    }),
    (
        "{nodes} rejects {nodes}’s (?:vote|PreVote) request because it once voted for {*}, \
         and a new term does not clear votedFor.",
        |it| {
            let voted = named_nodes(&it.parts[2]).first().copied().unwrap_or(it.node);
            it.has("keep_vote_across_terms") && it.is().voted == Some(id(voted))
        },
    ),
    (
        r"{nodes} rejects {nodes}’s (?:vote|PreVote) request because the candidate’s log \({*}\) is less up-to-date than the voter’s \({*}\).",
        |it| it.compares(2, |theirs, own| theirs < own),
    ),
    (
        r"{nodes} rejects {nodes}’s (?:vote|PreVote) request because the candidate’s log \({*}\) is shorter than the voter’s \({*}\).",
        |it| it.compares(2, |theirs, own| theirs.1 < own.1),
    ),
    (
        r"{nodes} rejects {nodes}’s (?:vote|PreVote) request because the candidate’s log \({*}\) is not more up-to-date than the voter’s \({*}\).",
        |it| it.compares(2, |theirs, own| theirs <= own),
    ),
    ("{nodes} rejects {nodes}’s PreVote request because a leader was active{*}", |it| it.sends(1, Verdict::Refused)),
    ("{nodes} ignores {nodes}’s RequestVote message for term {n} because a leader was active{*}", |it| {
        it.sends_nothing_to(1) && u64::from(it.is().epoch) < it.n(2)
    }),
];

const REPLICATION: &[(&str, Check)] = &[
    ("{nodes} appends the client’s command to its log at index {n} {*}", |it| it.appended(1, |_| true)),
    ("{nodes} appends {n} client commands to its log, up to index {n}, {*}", |it| {
        it.appended(2, |it| matches!(it, Payload::Set { .. }))
    }),
    ("{nodes} appends a no-op entry at index {n}, because it needs a committed entry from its own term {*}", |it| {
        it.appended(1, |it| it == Payload::NoOp)
            && it.term_at(it.was().committed.unwrap_or(0)) != Some(it.is().epoch.into())
    }),
    ("The leader appends a no-op entry at index {n} {*}", |it| it.appended(0, |it| it == Payload::NoOp)),
    ("{nodes} sends a heartbeat to {n} nodes? to prevent a new election.", |it| {
        it.is_leader() && !it.has("no_reset_on_append")
    }),
    ("{nodes} sends a heartbeat to {n} nodes?. Heartbeats do not reset election timers.", |it| {
        it.has("no_reset_on_append")
    }),
    ("{nodes} rejects the AppendEntries request. {*} has no entry at index {n}.", |it| it.is().end_offset < it.n(2)),
    ("{nodes} rejects the AppendEntries request. {*} entry at index {n} is from term {n}, not term {n}.", |it| {
        it.term_at(it.n(2)).is_none_or(|term| term == it.n(3)) && it.n(3) != it.n(4)
    }),
    ("{nodes} appends {n} entr(?:y|ies). Its last index is now {n}.", |it| {
        it.is().end_offset == it.n(2) && it.was().end_offset + it.n(1) == it.n(2)
    }),
    (
        "{nodes}’s log conflicts with the leader’s at index {n}. The follower deletes {n} entr(?:y|ies), then appends {n} {*}",
        |it| it.was().end_offset + 1 == it.n(1) + it.n(2) && it.is().end_offset + 1 == it.n(1) + it.n(3),
    ),
    ("{nodes} hears from the leader and has nothing to append. Its last index is {n}.", |it| {
        [it.was(), it.is()].map(|it| it.end_offset) == [it.n(1); 2]
    }),
    (
        "{nodes} has nothing to append and drops any uncommitted entries beyond the request. Its last index is {n}.",
        |it| it.has("cut_at_conflict") && it.is().end_offset == it.n(1),
    ),
    ("{nodes} learns that {nodes}’s log matches its own up to index {n} and updates matchIndex.", |it| {
        it.n(2) == 0 || it.stored_on(2).contains(&it.other(1))
    }),
    ("{nodes} assumes that {nodes}’s log matches its own up to index {n} and updates matchIndex.", |it| {
        it.peer(1, |peer| peer.matched == Some(it.n(2)))
    }),
    (
        "{nodes} rejected an AppendEntries request, so {nodes} lowers that follower’s nextIndex to {n} and retries.",
        |it| it.sends(0, Verdict::Request) && it.peer(0, |peer| peer.next == Some(it.n(2) - 1)),
    ),
    (
        "{nodes} reports that it lacks entries it previously acknowledged, but {nodes} keeps matchIndex at {n}. {*}",
        |it| it.peer(0, |peer| peer.matched == Some(it.n(2))),
    ),
    ("{nodes} receives a response from {nodes} and leaves matchIndex unchanged.", |it| {
        let earlier = it.before.replica(id(it.node)).and_then(Replica::peers).unwrap_or_default();
        it.peer(1, |peer| earlier.iter().all(|was| was.id != peer.id || was.matched == peer.matched))
    }),
    (
        "{nodes} advances its commitIndex to {n} because a (?:majority|commit quorum) has replicated the entry at that index.",
        |it| it.commits(1),
    ),
    ("{nodes} advances its commitIndex to {n} because enough matchIndex values have reached that index.", |it| {
        it.has_committed(1)
    }),
    ("{nodes} advances its commitIndex to {n} because enough nodes have the entry {*}", |it| {
        it.has("removed_does_not_count") && it.has_committed(1)
    }),
    (
        "A (?:majority|commit quorum) has the entry at index {n}, but that entry is from term {n}. To commit it, {*}",
        |it| {
            it.is_older(0, 1)
                && it.is_quorum(&it.stored_on(0), true)
                && !it.has("commit_if_on_all")
                && !it.has("count_own_term")
        },
    ),
    ("Enough matchIndex values have reached index {n}, but that entry is from term {n}. {*}", |it| it.is_older(0, 1)),
    ("The entry at index {n} is on enough nodes but is from term {n}. {*}", |it| {
        it.is_older(0, 1) && it.is_quorum(&it.stored_on(0), true)
    }),
    ("{nodes} learns that all entries up to index {n} are committed and advances its commitIndex.", |it| {
        let committed = it.after.ever_committed(it.n(1) - 1).map(|entry| u64::from(entry.epoch));
        it.has_committed(1) && committed.zip(it.term_at(it.n(1))).is_none_or(|(committed, own)| committed == own)
    }),
    ("{nodes} advances its commitIndex to index {n} without knowing that its log matches the leader’s.", |it| {
        it.has_committed(1)
    }),
    ("{nodes} applies entries up to index {n} to its state machine.", |it| it.is().committed >= Some(it.n(1))),
];

const EXTENSIONS: &[(&str, Check)] = &[
    ("{nodes} takes a snapshot of its state machine at index {n} and discards log entries up to index {n}.", |it| {
        it.has_snapshot(1) && log(it.after, it.node).start().end_offset >= it.n(2)
    }),
    ("{nodes} has discarded the entries that {nodes} needs, so it sends its snapshot ending at index {n} {*}", |it| {
        it.sends(1, Verdict::Request) && it.has_snapshot(2)
    }),
    ("{nodes} has received {n} of {n} chunks of the snapshot ending at index {n}.", |it| it.n(1) < it.n(2)),
    ("{nodes} already has all entries up to index {n}, so it keeps its log.", |it| {
        it.is().end_offset == it.was().end_offset && it.is().end_offset >= it.n(1)
    }),
    ("{nodes} replaces its entire log with the snapshot ending at index {n}.", |it| {
        it.has_snapshot(1) && it.is().end_offset == it.n(1)
    }),
    ("{nodes} must replicate the log up to index {n} before joining the voter set.", |it| {
        !it.has("catch_up") && it.n(1) <= it.is().end_offset
    }),
    ("{nodes} appends a configuration entry at index {n}. The entry takes effect before it is committed. {*}", |it| {
        it.appended(1, |it| matches!(it, Payload::Members { .. }))
            && it.is_in_force()
            && !(it.parts[2].contains("Joint consensus") && it.has("both_majorities"))
    }),
    (
        "{nodes} appends a configuration entry at index {n}. The entry takes effect only once it is committed. {*}",
        |it| it.has("config_from_log") && it.appended(1, |it| matches!(it, Payload::Members { .. })),
    ),
    ("The membership change is committed, so {nodes} can start another one.", |it| {
        it.is().committed > it.was().committed || it.was().role == RoleKind::Leader
    }),
    ("{nodes} aborts the membership change (?:because the new voter|without appending) {*}", |it| {
        !it.is_armed(TimerKind::CatchUp)
    }),
    ("The outcome of {nodes}’s membership change now depends on the next leader.", |it| it.steps_down()),
    ("{nodes} steps down in term {n} because its removal from the configuration is committed.", |it| {
        it.becomes(RoleKind::Follower, 1) && !voter_sets(it.after, it.node)[0].contains(&it.node)
    }),
    ("{nodes} starts a leadership transfer to {nodes}(?: and|. The leader) stops accepting {*}", |it| {
        it.is_armed(TimerKind::Transfer)
    }),
    ("{nodes} sends TimeoutNow to {nodes}, whose log is up to date.", |it| {
        it.peer(1, |peer| peer.matched == Some(it.is().end_offset))
    }),
    ("{nodes} sends TimeoutNow to {nodes}, whether or not {*}", |it| it.has("transfer_when_caught_up")),
    ("{nodes} aborts the leadership transfer to {nodes} and resumes accepting commands.", |it| {
        it.is_leader() && !it.is_armed(TimerKind::Transfer)
    }),
    ("{nodes} is not the leader, so it (?:forwards the request|redirects the client) to {nodes}.", |it| {
        it.is().role != RoleKind::Leader && it.follows(1)
    }),
    ("{nodes} may be behind, so it requests a read index from {nodes} {*}", |it| {
        it.follows(1) && it.sends(1, Verdict::Request)
    }),
    ("{nodes} delays the read until an entry from its current term is committed.", |it| {
        !it.has("own_entry_for_reads") && it.term_at(it.is().committed.unwrap_or(0)) != Some(it.is().epoch.into())
    }),
    ("{nodes} tells the client that no leader is known.", |it| {
        it.is().role != RoleKind::Leader || it.was().role != RoleKind::Leader
    }),
    ("{nodes} has stepped down and tells the client that the command’s outcome is unknown.", |it| it.steps_down()),
    ("{nodes} rejects the client request while transferring leadership to {nodes}.", |it| {
        it.is_armed(TimerKind::Transfer)
    }),
    // The safety checks judge the values that clients receive.
    (
        "{nodes} (?:returns [0-9]+ to the client|tells the client that the key has no value|rejects the command because the client session {*}).",
        |it| it.other(0) == it.node,
    ),
];

/// The templates that only a changed rule produces, by a phrase of each.
const CHANGED: [&str; 16] = [
    "counted enough votes",
    "own vote is an election quorum",
    "restriction is disabled",
    "only the lengths",
    "only the last terms",
    "one-vote rule",
    "does not clear votedFor",
    "is shorter than",
    "is not more up-to-date",
    "do not reset",
    "drops any uncommitted entries",
    "assumes that",
    "enough matchIndex",
    "without knowing",
    "only once it is committed",
    "whether or not",
];

pub fn sentence(session: &Session, event: &TraceEvent) -> Option<String> {
    let TraceEventKind::Note(note) = event.kind else { return None };
    let explanation = Explanation {
        trigger: Trigger::Task { replica: event.replica, kind: None },
        cause: Some((event.replica, note)),
        effect: None,
        fault: None,
        rejection: None,
        client_notes: Vec::new(),
        sent: 0,
        is_open: false,
    };
    Some(raftwerk::internal::report::wording::phrases(session).step(&explanation).plain(&[]).replace("epoch", "term"))
}

const STOPPED: Exemption = Exemption { reason: "a sentence about a node that stops in the same event", percent_max: 1 };
const WITHOUT_TEMPLATE: Exemption = Exemption { reason: "a KRaft sentence that has no template", percent_max: 12 };

pub fn audit(session: &Session, input: &HandledInput, replicas: &Replicas, report: &mut Report) {
    static TEMPLATES: LazyLock<Vec<(Template, Check)>> = LazyLock::new(|| {
        [KRAFT, VOTES, ELECTIONS, REPLICATION, EXTENSIONS]
            .concat()
            .into_iter()
            .map(|it| (Template::new(it.0), it.1))
            .collect()
    });
    let HandledInput { ref before, ref after, source, .. } = *input;
    let (trace, is_withheld) = (after.last_step(), super::disks::withholds(session));
    let is_raft = after.settings().protocol.family() == Family::Classic;
    let templates = if is_raft { &TEMPLATES[KRAFT.len()..] } else { &TEMPLATES[..KRAFT.len() + VOTES.len()] };
    for event in trace {
        let node = event.replica.0 + 1;
        let Some(text) = sentence(session, event) else { continue };
        if report.skips(STOPPED, status(after, node).is_none()) {
            continue;
        }
        if after.settings().protocol.quorum().is_some() && text.contains("majority") {
            report.fault(session, "a majority under separate quorum sizes".into(), || text.clone());
        }
        let found = templates.iter().find_map(|(template, check)| Some((template.read(&text)?, template.text, check)));
        let is_about_role = matches!(event.kind, TraceEventKind::Note(note) if note.role_change().is_some());
        report.skips(WITHOUT_TEMPLATE, found.is_none() && !is_about_role);
        match found {
            Some((parts, name, check)) => {
                CHANGED.iter().filter(|it| text.contains(**it)).for_each(|it| report.reach(it, || text.clone()));
                if !check(&Claim { before, after, trace, replicas, source, is_withheld, node, parts }) {
                    let changes = after.settings().protocol.changes();
                    report.fault(session, format!("false: {name}"), || format!("{changes:?} {text} {trace:?}"));
                }
            }
            None if is_raft => {
                report.fault(session, format!("an unknown sentence: {}", text.replace(char::is_numeric, "")), || text);
            }
            None => {}
        }
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    CHANGED.into_iter().map(str::to_owned)
}
