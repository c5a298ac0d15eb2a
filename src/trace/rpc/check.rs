//! The rules that messages alone can prove to be violated.

use super::node::Node;
use super::observer::Observer;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::trace::calls::{Calls, Stage, stage};
use crate::trace::detail::{Detail, Entry};
use crate::trace::judge::{Fault, Wrong};
use crate::trace::line::{Event, Kind, Message};
use crate::trace::violation::Violation;
use std::collections::{BTreeMap, BTreeSet};

/// An entry that a leader has sent, and then declared committed.
#[derive(Clone, Copy)]
struct Committed {
    term: u32,
    leader_term: u32,
    /// The requests that show the entry's term and the commit index.
    events: [usize; 2],
}

/// By index, the term of an entry and the request that shows it.
type SentEntries = BTreeMap<u64, (u32, usize)>;

struct Checker<'a> {
    events: &'a [Event],
    calls: &'a Calls,
    observer: Observer,
    position: usize,
    /// The first leader of each term, and the first candidate of each voter and term, with their events.
    leaders: BTreeMap<u32, (ReplicaId, usize)>,
    votes: BTreeMap<(ReplicaId, u32), (ReplicaId, usize)>,
    /// The granted votes that each candidate has received in a term.
    grants: BTreeMap<(ReplicaId, u32), Vec<usize>>,
    /// For each node, its latest term as leader and the entries that it has sent in it but not committed.
    uncommitted: Vec<(u32, SentEntries)>,
    committed: BTreeMap<u64, Committed>,
    /// A node's repetitions of a violation within a term add nothing.
    reported: BTreeSet<(&'static str, ReplicaId, u32)>,
    report: &'a mut dyn FnMut(Violation),
}

/// Reports every violation, in order. Without ids, only the requests of different leaders are compared.
///
/// Returns whether the trace is complete, so that majorities were checked.
pub(in crate::trace) fn check(
    nodes: usize,
    events: &[Event],
    calls: &Calls,
    report: &mut dyn FnMut(Violation),
) -> bool {
    let mut checker = Checker {
        events,
        calls,
        observer: Observer::new(nodes, events, calls),
        position: 0,
        leaders: BTreeMap::new(),
        votes: BTreeMap::new(),
        grants: BTreeMap::new(),
        uncommitted: vec![(0, BTreeMap::new()); nodes],
        committed: BTreeMap::new(),
        reported: BTreeSet::new(),
        report,
    };
    for position in 0..events.len() {
        checker.position = position;
        checker.check_event();
        if !calls.is_empty() {
            checker.observer.observe(events, calls, position);
        }
    }
    checker.observer.is_complete
}

impl Checker<'_> {
    fn id(&self) -> ReplicaId {
        self.events[self.position].node
    }

    fn node(&self) -> &Node {
        &self.observer.nodes[self.id().index()]
    }

    fn check_event(&mut self) {
        let Some((stage, message)) = stage(&self.events[self.position]).filter(|(_, it)| it.from != it.to) else {
            return;
        };
        let (start, request) = match stage {
            Stage::Request => (self.position, message),
            Stage::HandlerStart => return,
            Stage::HandlerEnd | Stage::Response => {
                let Some(request) = self.calls.request(self.events, self.position) else { return };
                request
            }
        };
        let Some(term) = request.term else { return };
        match (stage, request.kind) {
            (_, Kind::PreVote) => {}
            (Stage::Request, Kind::Vote) if self.calls.is_empty() => {}
            (Stage::Request, Kind::Vote) => self.check_campaign(request, term),
            (Stage::Request, _) => {
                self.check_leader(request, term);
                self.check_commit(request, term);
                self.check_entries(request, term);
            }
            (Stage::HandlerEnd, _) => self.check_handler(start, request, term, message),
            (_, Kind::Vote) if message.ok == Some(true) => {
                self.grants.entry((message.to, term)).or_default().push(self.position);
            }
            _ => {}
        }
    }

    fn violation(&mut self, term: u32, wrong: Wrong, detail: Detail, evidence: &[Option<usize>]) {
        let (event, node) = (self.position, self.id());
        let fault = Fault { line: self.events[event].line, event, node, wrong };
        let evidence: BTreeSet<usize> = evidence.iter().flatten().copied().chain([event]).collect();
        let violation = Violation { fault, term: Some(term), detail, evidence: evidence.into_iter().collect() };
        if self.reported.insert((violation.code(), node, term)) {
            (self.report)(violation);
        }
    }

    /// The node's last restart, if it followed this event.
    fn restart_since(&self, event: Option<usize>) -> Option<usize> {
        self.node().restart.map(|(restart, _)| restart).filter(|&restart| event.is_some_and(|it| it < restart))
    }

    fn request_of(&self, response: Option<usize>) -> Option<usize> {
        Some(self.calls.request(self.events, response?)?.0)
    }

    fn check_vote(&mut self, term: u32, second: ReplicaId) {
        let (first, event) = *self.votes.entry((self.id(), term)).or_insert((second, self.position));
        if first != second {
            let evidence = [Some(event), self.restart_since(Some(event))];
            self.violation(term, Wrong::VotedTwice { term, first, second }, Detail::None, &evidence);
        }
    }

    /// Reports that the node lacks an entry that it had.
    fn lost_entries(&mut self, term: u32, remaining: u64, detail: Detail, start: Option<usize>) {
        let node = self.node();
        let (known, success, extended) = (node.log.last().index, node.last_success, node.log.extended_by);
        let restart = self.restart_since(success.max(extended));
        let wrong = match restart {
            Some(_) => Wrong::ForgotLog { from: known, to: remaining },
            None => Wrong::CutLog { from: known, to: remaining },
        };
        let evidence = [self.request_of(extended), extended, self.request_of(success), success, restart, start];
        self.violation(term, wrong, detail, &evidence);
        let id = self.id();
        self.observer.nodes[id.index()].log.forget_from(0);
    }

    fn check_campaign(&mut self, request: &Message, term: u32) {
        // A disconnected request may come from an instance that has been killed and can no longer persist its vote.
        if !self.calls.is_cut(self.position) {
            if let Some((restart, floor)) = self.node().restart.filter(|(_, floor)| term <= floor.term) {
                let wrong = Wrong::ForgotTerm { from: floor.term, to: term };
                self.violation(term, wrong, Detail::Request(Kind::Vote), &[floor.event, Some(restart)]);
            }
            self.check_vote(term, request.from);
        }
        let known = self.node().log.last();
        if let Some(sent) = Entry::named_by(request).filter(|&sent| sent < known)
            && self.node().is_unchanged_since_campaign(term)
        {
            self.lost_entries(term, sent.index, Detail::Advertised { sent, known }, None);
        }
    }

    fn check_handler(&mut self, start: usize, request: &Message, term: u32, response: &Message) {
        if request.kind == Kind::Vote && response.ok == Some(true) {
            self.check_vote(term, request.from);
        }
        let node = self.node();
        let Some(&handler) = node.handlers.get(&start) else { return };
        if response.ok == Some(true) && term < handler.floor.term {
            let wrong = Wrong::ObeyedOldLeader { old: term, term: handler.floor.term };
            let evidence = [handler.floor.event, self.restart_since(handler.floor.event), Some(start)];
            return self.violation(term, wrong, Detail::request(request), &evidence);
        }
        let Some(named) = Entry::named_by(request).filter(|_| node.is_quiet(&handler)) else { return };
        let success = node.last_success;
        match (request.kind, response.ok) {
            // After a leader of this term was heard, the grant may repeat one that was right at the time.
            (Kind::Vote, Some(true)) if named < handler.last_entry && node.leader_term < term => {
                let detail = Detail::LastEntries { candidate: named, voter: handler.last_entry };
                let restart = self.restart_since(success.max(handler.extended_by));
                let evidence = [handler.extended_by, success, restart, Some(start)];
                self.violation(term, Wrong::VotedForOlderLog { to: request.from }, detail, &evidence);
            }
            (Kind::Append, Some(true)) => {
                let Some(instead) = node.log.lacks(named) else { return };
                let detail = Detail::mismatch(request, instead);
                let evidence = [success, node.log.bounded_by, Some(start)];
                self.violation(term, Wrong::TookWithoutMatch { index: named.index }, detail, &evidence);
                // This success does not show that the node has the entries.
                let id = self.id();
                self.observer.nodes[id.index()].distrust(start);
            }
            (Kind::Append, Some(false)) => {
                let is_current = [handler.floor.term, node.floor.term] == [term; 2] && response.term == Some(term);
                // A committed entry may have been compacted. An excerpt may lack the commits of earlier leaders.
                let is_uncommitted =
                    named.index >= handler.allowed_commit.max(1) && (self.observer.is_complete || named.term == term);
                if is_current && is_uncommitted && node.log.has(named) {
                    self.lost_entries(term, named.index - 1, Detail::Rejected(named), Some(start));
                }
            }
            _ => {}
        }
    }

    fn check_leader(&mut self, request: &Message, term: u32) {
        let (first, event) = *self.leaders.entry(term).or_insert((request.from, self.position));
        if first != request.from {
            self.violation(term, Wrong::SecondLeader { term, first }, Detail::Request(request.kind), &[Some(event)]);
        }
        if self.observer.is_complete && term > self.node().leadership.0 {
            let grants = self.grants.remove(&(request.from, term)).unwrap_or_default();
            let voters: ReplicaSet = grants.iter().filter_map(|&it| self.events[it].what.peer().copied()).collect();
            let (have, need) = (voters.len() + 1, self.majority());
            if have < need {
                let campaign = self.votes.get(&(request.from, term)).map(|&(_, event)| event);
                let evidence: Vec<_> = grants.into_iter().map(Some).chain([campaign]).collect();
                let wrong = Wrong::LedWithoutMajority { term, have, need };
                self.violation(term, wrong, Detail::Request(request.kind), &evidence);
            }
        }
    }

    fn majority(&self) -> u32 {
        u32::try_from(self.observer.nodes.len() / 2 + 1).unwrap_or(u32::MAX)
    }

    fn check_commit(&mut self, request: &Message, term: u32) {
        let node = self.node();
        let is_checkable = self.observer.is_complete && term >= node.leadership.0;
        let Some(index) = request.commit.filter(|&commit| is_checkable && commit > node.allowed_commit) else { return };
        let acknowledged = || node.leadership.1.iter().filter(|_| node.leadership.0 == term);
        let have = acknowledged().filter(|(_, it)| it.index >= index).fold(1, |count, _| count + 1);
        let wrong = match self.majority() {
            need if have < need => Wrong::CommittedWithoutMajority { index, have, need },
            _ => Wrong::CommittedOldTerm { index },
        };
        let detail = Detail::Acknowledged {
            indexes: acknowledged().map(|(&follower, it)| (follower, it.index)).collect(),
            entry_term: node.log.term_at(index).filter(|_| node.floor.term == term),
        };
        let evidence: Vec<_> = acknowledged().map(|(_, it)| Some(it.event)).collect();
        self.violation(term, wrong, detail, &evidence);
        // Later leaders inherit this commit index through no fault of their own, and so does this node.
        let id = self.id();
        self.observer.nodes[id.index()].allowed_commit = index;
    }

    /// Compares the entries that a request names with those that earlier leaders have committed.
    fn check_entries(&mut self, request: &Message, leader_term: u32) {
        let Some(previous) = request.index else { return };
        let named = request.log_term.filter(|_| previous > 0).map(|term| (previous, term));
        let entries = || named.into_iter().chain((previous + 1..).zip(request.terms.iter().copied()));
        let replaced = entries().find_map(|(index, sent)| {
            let committed = self.committed.get(&index).filter(|it| it.term != sent && it.leader_term < leader_term)?;
            Some((index, sent, *committed))
        });
        if let Some((index, sent, committed)) = replaced {
            let detail = Detail::Replaced { committed: committed.term, sent };
            self.violation(leader_term, Wrong::CommittedOther { index }, detail, &committed.events.map(Some));
        }
        let (term, uncommitted) = &mut self.uncommitted[request.from.index()];
        if leader_term > *term {
            (*term, *uncommitted) = (leader_term, BTreeMap::new());
        }
        if leader_term < *term {
            return;
        }
        for (index, term) in entries().filter(|(index, _)| !self.committed.contains_key(index)) {
            uncommitted.insert(index, (term, self.position));
        }
        while let Some(first) = uncommitted.first_entry().filter(|first| Some(*first.key()) <= request.commit) {
            let (index, (term, event)) = first.remove_entry();
            self.committed.entry(index).or_insert(Committed { term, leader_term, events: [event, self.position] });
        }
    }
}
