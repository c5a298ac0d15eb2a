//! The raw facts about the event of a callout.

use crate::audit::facts::has_change;
use crate::audit::facts::{Nodes, log, needed, nodes, voter_sets};
use crate::audit::replicas::Replicas;
use raftwerk::internal::page::Callout;
use raftwerk::raft::{AnyKind, Family, MessageSummary, ReplicaId, RoleKind, Status, Traffic, Verdict};
use raftwerk::sim::{Sim, TraceEventKind};
use std::collections::BTreeMap;

/// Whether a sentence with these numbers is true.
pub type Claim = fn(&Event<'_>, &[u64]) -> bool;

pub struct Received {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub summary: MessageSummary<AnyKind>,
    pub fields: BTreeMap<&'static str, u64>,
}

impl Received {
    pub fn field(&self, names: &[&str]) -> Option<u64> {
        names.iter().find_map(|name| self.fields.get(name).copied())
    }
}

/// The order of the fields is that of §5.4.1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct LastEntry {
    pub term: u64,
    pub length: u64,
}

#[derive(Clone, Copy)]
pub struct Event<'a> {
    pub callout: &'a Callout,
    pub before: &'a Sim,
    pub after: &'a Sim,
    /// The messages that the event may have handled, and all that have been delivered.
    pub current: &'a [Received],
    pub received: &'a [Received],
    pub replicas: &'a Replicas,
    /// Whether its response waits for a sync.
    pub is_delayed: bool,
    /// Whether the node has received a leader's request since it started.
    pub has_heard_leader: bool,
    /// The state with the configuration under which the node decided.
    pub configured: &'a Sim,
}

pub fn number(id: ReplicaId) -> u64 {
    u64::from(id.0) + 1
}

impl Event<'_> {
    pub const fn node(&self) -> u8 {
        self.callout.node.0 + 1
    }

    pub fn was(&self) -> Status {
        self.before.status(self.callout.node).expect("the node exists")
    }

    pub fn is(&self) -> Status {
        self.after.status(self.callout.node).expect("the node exists")
    }

    pub fn has_term(&self, term: u64) -> bool {
        u64::from(self.is().epoch) == term
    }

    pub fn has_left(&self, role: RoleKind) -> bool {
        self.was().role == role && self.is().role != role
    }

    pub fn changes(&self, names: &[&str]) -> bool {
        names.iter().any(|name| has_change(self.after, name))
    }

    /// Whether the result is a yes. `None` if it says that a changed rule overrides the reason.
    pub fn agrees(&self) -> Option<bool> {
        let starts_with = |words: &[&str]| words.iter().any(|word| self.callout.result.starts_with(word));
        (!self.callout.reason.is_ignored).then(|| {
            !self.callout.result.contains("doesn’t get")
                && !starts_with(&["I won’t", "I’m rejecting", "I can’t", "I haven’t", "I’ve lost"])
        })
    }

    /// Whether the result follows from a condition that holds, or does not.
    pub fn follows(&self, holds: bool) -> bool {
        self.agrees().unwrap_or(false) == holds
    }

    /// The offset of the entry with a displayed number.
    pub fn offset(&self, index: u64) -> u64 {
        index - u64::from(self.after.settings().protocol.family() == Family::Classic)
    }

    pub fn term_at(&self, sim: &Sim, index: u64) -> Option<u64> {
        let (log, offset) = (log(sim, self.node()), self.offset(index));
        let in_snapshot = (offset + 1 == log.start().end_offset).then_some(log.start().epoch);
        log.get(offset).map(|entry| entry.epoch).or(in_snapshot).map(u64::from)
    }

    /// The index that the result names.
    pub fn subject(&self) -> u64 {
        crate::audit::facts::numbers(&self.callout.result)[0] as u64
    }

    pub fn frames(&self, index: u64) -> bool {
        let entries = &self.callout.reason.entries;
        !entries.is_empty() && entries.iter().all(|&(_, offset)| offset == self.offset(index))
    }

    pub fn got(&self, test: impl Fn(&Received) -> bool) -> bool {
        let Callout { node, peer, .. } = *self.callout;
        self.current
            .iter()
            .any(|message| message.to == node && peer.is_none_or(|peer| peer == message.from) && test(message))
    }

    pub fn responds(&self, node: u64, verdict: Verdict) -> bool {
        let mut sent = self.after.last_step().iter();
        self.callout.peer.map(number) == Some(node)
            && (self.is_delayed
                || sent.any(|event| matches!(event.kind, TraceEventKind::Sent { to, summary, .. } if number(to) == node && summary.verdict == verdict)))
    }

    /// Tests the candidate's last entry and the voter's, and that those are the framed ones.
    pub fn logs(&self, test: impl Fn(LastEntry, LastEntry) -> bool) -> bool {
        let (term, length) = log(self.before, self.node()).last();
        let own = LastEntry { term: term.into(), length };
        self.got(|request| {
            let fields =
                request.field(&["lastLogTerm", "lastOffsetEpoch"]).zip(request.field(&["lastLogIndex", "lastOffset"]));
            let Some(theirs) = fields.map(|(term, length)| LastEntry { term, length }) else { return false };
            let ends = [(request.to, own.length), (request.from, theirs.length)];
            test(theirs, own)
                && self.callout.reason.entries.iter().all(|&(id, offset)| ends.contains(&(id, offset + 1)))
        })
    }

    pub fn counted(&self) -> Nodes {
        nodes(self.callout.reason.counted_nodes)
    }

    /// The voters that have rejected the node's election or pre-vote, including the one whose response it has just counted.
    pub fn rejecting(&self) -> Nodes {
        let known = [self.before, self.after].into_iter().filter_map(|sim| sim.votes(self.callout.node));
        let counted = self.after.last_step().iter().filter_map(|line| match line.kind {
            TraceEventKind::Note(note) => {
                note.vote().filter(|&(_, is_granted)| !is_granted).map(|(voter, _)| voter.0 + 1)
            }
            _ => None,
        });
        known.flat_map(|votes| nodes(votes.refused)).chain(counted).collect()
    }

    pub fn voter_sets(&self) -> Vec<Nodes> {
        voter_sets(self.configured, self.node())
    }

    /// The count, the size and the quorum of each voter set.
    pub fn tallies(&self, to_commit: bool) -> Vec<[u64; 3]> {
        let tally = |set: &Nodes| [(&self.counted() & set).len(), set.len(), needed(self.after, set, to_commit)];
        self.voter_sets().iter().map(|set| tally(set).map(|count| count as u64)).collect()
    }

    /// Whether each marked node has granted a vote, and none that the candidate had counted is unmarked.
    pub fn marks_voters(&self) -> bool {
        let has_granted = |voter: &u8| {
            self.received.iter().any(|message| {
                (number(message.from), message.to) == ((*voter).into(), self.callout.node)
                    && (message.summary.traffic(), message.summary.verdict) == (Traffic::Votes, Verdict::Granted)
                    && (message.summary.epoch >= self.was().epoch || self.changes(&["count_stale_votes"]))
            })
        };
        let known =
            self.before.votes(self.callout.node).map(|votes| nodes(votes.granted.intersection(votes.voters.all())));
        self.counted().iter().all(|voter| *voter == self.node() || has_granted(voter))
            && known.unwrap_or_default().is_subset(&self.counted())
    }

    /// Whether each marked node has stored the entry of the result, where the rules guarantee that.
    pub fn marks_replicas(&self) -> bool {
        let stored = self.replicas.of(self.after, self.node(), self.offset(self.subject()));
        let is_unverified =
            self.changes(&["match_from_log_end", "use_stale_responses", "check_prev", "refuse_old_term"]);
        (self.counted().is_empty() || self.frames(self.subject()))
            && (is_unverified || self.counted().is_subset(&stored))
    }
}
