//! Checks the state that each node prints, event by event, against the rules of the Raft paper.
//!
//! Only proven violations are reported. A value that was not printed is never used as evidence, and behaviour that the
//! paper leaves open is accepted.

use super::detail::{Detail, Entry};
use super::line::{Event, EventKind, Kind, Message, Note, ReportedState};
use super::mind::{InferredNode, LeaderLogEvidence};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The maximum number of violations that are listed.
pub(super) const FAULTS_MAX: usize = 200;

/// The kind of a violation, with the values that prove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultKind {
    /// The node voted for two candidates in one term.
    VotedTwice {
        term: u32,
        first: ReplicaId,
        second: ReplicaId,
    },
    /// The node voted for a candidate whose log is less up-to-date than its own.
    VotedForOlderLog {
        to: ReplicaId,
    },
    /// The node rejected a candidate whose log is at least as up-to-date as its own, although it had not voted in the
    /// term.
    KeptVote {
        term: u32,
        to: ReplicaId,
    },
    /// The node became leader without the votes of a majority.
    LedWithoutMajority {
        term: u32,
        have: u32,
        need: u32,
    },
    /// The node became leader of a term in which `first` was already the leader.
    SecondLeader {
        term: u32,
        first: ReplicaId,
    },
    /// The node's term decreased without a restart.
    TermFell {
        from: u32,
        to: u32,
    },
    /// The node received the higher term `told`, but did not adopt it.
    IgnoredTerm {
        told: u32,
        term: u32,
    },
    /// The node accepted entries from the leader of the stale term `old`.
    ObeyedOldLeader {
        old: u32,
        term: u32,
    },
    /// The node accepted entries although the consistency check at `index` should have failed.
    TookWithoutMatch {
        index: u64,
    },
    /// The node truncated its log although no entry conflicted.
    CutLog {
        from: u64,
        to: u64,
    },
    /// A follower's commit index exceeds `agrees`, the last index at which its log is known to match the leader's.
    CommittedTooFar {
        index: u64,
        agrees: u64,
    },
    /// A leader committed an entry of an earlier term by counting replicas (§5.4.2).
    CommittedOldTerm {
        index: u64,
    },
    /// A leader committed an entry that is not stored on a majority.
    CommittedWithoutMajority {
        index: u64,
        have: u32,
        need: u32,
    },
    /// A different entry had already been committed at this index.
    CommittedOther {
        index: u64,
    },
    /// The node restarted with a lower term. The next two variants report a lost vote and lost log entries.
    ForgotTerm {
        from: u32,
        to: u32,
    },
    ForgotVote {
        term: u32,
    },
    ForgotLog {
        from: u64,
        to: u64,
    },
    /// The node applied the entry at `index` instead of the one at `next`.
    AppliedOutOfOrder {
        index: u64,
        next: u64,
    },
    /// The node applied an entry beyond its commit index.
    AppliedTooEarly {
        index: u64,
        commit: u64,
    },
}

/// A violation, and the line that proves it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    pub line: u32,
    /// The index of the violating event in the trace.
    pub event: usize,
    pub node: ReplicaId,
    pub wrong: FaultKind,
}

/// Tracks the known state of all nodes, and checks each event against it.
#[derive(Clone, Debug, Default)]
pub struct StateChecker {
    pub minds: Vec<InferredNode>,
    /// The first leader of each term, and its voters.
    leaders: BTreeMap<u32, (ReplicaId, Option<ReplicaSet>)>,
    /// The terms of committed entries.
    committed: BTreeMap<u64, u32>,
    /// Whether the trace shows the followers' responses, so that a leader's commit index can be checked.
    prints_answers: bool,
    /// Whether the trace shows candidates sending vote requests.
    prints_candidates: bool,
    /// The number of elections whose majority was checked.
    pub counted_elections: usize,
    /// The violations in the last event, and the values behind some of them.
    found: Vec<FaultKind>,
    details: Vec<(FaultKind, Detail)>,
}

/// Checks the events of `nodes` nodes, and returns the proven violations in order. It stops once it has found 200.
#[must_use]
pub fn judge(nodes: usize, events: &[Event]) -> Vec<Fault> {
    let mut judge = StateChecker::new(nodes);
    let mut faults = Vec::new();
    for (place, event) in events.iter().enumerate() {
        let found = judge.check_event(event);
        faults.extend(found.iter().map(|&wrong| Fault { line: event.line, event: place, node: event.node, wrong }));
        if faults.len() >= FAULTS_MAX {
            break;
        }
    }
    faults
}

impl StateChecker {
    /// Creates a checker that has seen no event.
    #[must_use]
    pub fn new(nodes: usize) -> Self {
        Self { minds: vec![InferredNode::default(); nodes], ..Self::default() }
    }

    /// Continues from known node states. Rules that compare nodes are checked only against later events.
    pub(super) fn resume(minds: Vec<InferredNode>) -> Self {
        Self { minds, ..Self::default() }
    }

    /// Processes the next event, and returns the violations that it proves.
    pub fn check_event(&mut self, event: &Event) -> &[FaultKind] {
        self.found.clear();
        self.details.clear();
        let id = event.node;
        let mind = &mut self.minds[id.index()];
        // A process still logs while it closes its connections.
        if !matches!(
            event.what,
            EventKind::Note(Note::Unreachable(_) | Note::Reachable(_) | Note::ShuttingDown | Note::Pause { .. })
                | EventKind::Note(Note::ProbeFailed(_) | Note::NoLeader)
        ) {
            (mind.is_down, mind.is_unreachable) = (false, false);
        }
        match &event.what {
            EventKind::Start => mind.start(event.now.term),
            EventKind::Note(note) => self.note(id, *note),
            EventKind::Stop => mind.is_down = true,
            EventKind::Receive(message) => self.receive(id, message),
            EventKind::Apply(_) | EventKind::Send(_) | EventKind::State => {}
        }
        let is_arrival = matches!(event.what, EventKind::Receive(_));
        self.check_state(id, &event.now, is_arrival);
        if let EventKind::Receive(message) = &event.what
            && event.now.last.is_some() | event.now.log.is_some()
        {
            self.minds[id.index()].compare_again(message);
        }
        // A bare change of role marks the start of a campaign; a dump of the whole state may come at any time.
        let ReportedState { role, commit, last, log, .. } = &event.now;
        if event.what == EventKind::State
            && *role == Some(RoleKind::Candidate)
            && commit.or(*last).is_none()
            && log.is_none()
        {
            self.minds[id.index()].is_term_complete = true;
        }
        match &event.what {
            EventKind::Send(message) if message.is_answer => self.check_response(id, message, event.now.term),
            EventKind::Send(message) => self.record_request(id, message),
            EventKind::Apply(index) => self.check_apply(id, *index, event.now.commit),
            EventKind::Start | EventKind::Stop | EventKind::Receive(_) | EventKind::State | EventKind::Note(_) => {}
        }
        &self.found
    }

    /// The values behind a violation in the last event.
    pub(super) fn detail(&self, wrong: FaultKind) -> Detail {
        self.details.iter().find(|(it, _)| *it == wrong).map(|(_, detail)| detail.clone()).unwrap_or_default()
    }

    fn report(&mut self, wrong: FaultKind, detail: Detail) {
        self.found.push(wrong);
        self.details.push((wrong, detail));
    }

    fn note(&mut self, id: ReplicaId, note: Note) {
        let mind = &mut self.minds[id.index()];
        match note {
            Note::Gap => mind.skip_gap(),
            Note::NewServer => *mind = InferredNode::default(),
            Note::Initializing => mind.is_initializing = true,
            Note::Tally(votes) => mind.tally = votes,
            Note::LostLeader(_) | Note::Timeout { .. } | Note::NoLeader | Note::ElectionAborted { .. } => {
                mind.leader = None;
            }
            Note::LogLost { commit, last } if !mind.has_lost_log => {
                mind.has_lost_log = true;
                self.found.push(FaultKind::ForgotLog { from: commit, to: last });
            }
            Note::Unreachable(peer) | Note::RequestFailed(peer) => self.minds[peer.index()].is_unreachable = true,
            Note::Reachable(peer) => self.minds[peer.index()].is_unreachable = false,
            Note::HigherTerm { from, term } => self.minds[from.index()].record_persisted_term(term),
            _ => {}
        }
    }

    /// The voters among which a node needs a majority; `None` if they are unknown.
    fn voters(&self, id: ReplicaId) -> Option<ReplicaSet> {
        // If any node states its voters, a majority is checked only for nodes whose own voters are known.
        if self.minds.iter().any(|mind| mind.voters.is_some()) {
            let mind = &self.minds[id.index()];
            return mind.voters.filter(|voters| !voters.is_empty() && !mind.has_stale_voters);
        }
        Some(ReplicaSet::first(u8::try_from(self.minds.len()).unwrap_or(0)))
    }

    /// Checks and records the state that a line reports for its node.
    fn check_state(&mut self, id: ReplicaId, now: &ReportedState, is_arrival: bool) {
        let mind = &mut self.minds[id.index()];
        if now.voters.is_some() {
            (mind.voters, mind.has_stale_voters) = (now.voters, false);
        }
        if let Some(term) = now.term {
            match mind.term {
                Some(before) if term < before && mind.is_fresh => {
                    self.found.push(FaultKind::ForgotTerm { from: before, to: term });
                }
                Some(before) if term < before => self.found.push(FaultKind::TermFell { from: before, to: term }),
                _ if term < mind.told && !is_arrival => {
                    self.found.push(FaultKind::IgnoredTerm { told: mind.told, term });
                }
                _ => {}
            }
            if !is_arrival {
                mind.told = 0;
            }
            if mind.term != Some(term) {
                mind.enter_term(term);
            }
            mind.is_after_gap = false;
            if mind.is_fresh || now.role == Some(RoleKind::Leader) {
                mind.durable_term = term;
            }
            // A member that has followed a leader has stored some term.
            mind.record_persisted_term(now.leader.map_or(0, |_| 1));
        }
        self.check_vote(id, now);
        self.check_role(id, now);
        self.check_log(id, now);
        if let Some(commit) = now.commit {
            self.check_commit(id, commit, now);
        }
        let mind = &mut self.minds[id.index()];
        mind.is_fresh &= *now == ReportedState::default();
    }

    /// Checks and records a printed `votedFor`, which must not change within a term, even across a restart.
    fn check_vote(&mut self, id: ReplicaId, now: &ReportedState) {
        let mind = &mut self.minds[id.index()];
        let Some(vote) = now.vote else { return };
        let Some(term) = now.term else {
            mind.is_free_for = None;
            return;
        };
        let before = mind.voted.filter(|&(in_term, _)| in_term == term).map(|(_, whom)| whom);
        match (before, vote) {
            (Some(first), whom) if mind.is_fresh && whom != Some(first) => {
                self.found.push(FaultKind::ForgotVote { term });
            }
            (Some(first), Some(second)) if first != second => {
                self.found.push(FaultKind::VotedTwice { term, first, second });
            }
            _ => {}
        }
        mind.voted = vote.map(|whom| (term, whom)).or(mind.voted);
    }

    /// Checks and records a printed role. A new leader must be the only one of its term, and have a majority.
    fn check_role(&mut self, id: ReplicaId, now: &ReportedState) {
        let mind = &mut self.minds[id.index()];
        let term = mind.term.unwrap_or(0);
        if let Some(leader) = now.leader {
            mind.leader = Some((term, leader));
        }
        let Some(role) = now.role else { return };
        let before = mind.role.replace(role);
        if role == RoleKind::Candidate && before != Some(role) {
            mind.is_free_for = None;
            // A candidate votes for itself.
            if now.term.is_some()
                && let Some((_, first)) = mind.voted.replace((term, id)).filter(|&vote| vote.0 == term && vote.1 != id)
            {
                self.found.push(FaultKind::VotedTwice { term, first, second: id });
            }
        }
        if role != RoleKind::Leader || before == Some(role) {
            return;
        }
        // This is its last index when it was elected. Any entry of its own term was appended later.
        let had = match &now.log {
            Some(log) => Some(log.iter().filter(|&&entry| entry < term).count() as u64),
            None => mind.last.filter(|&last| mind.prints_last && now.last.is_none_or(|now| last <= now)),
        };
        let had = had.filter(|_| now.term.is_some());
        (mind.elected, mind.leader) = (had, Some((term, id)));
        let (granted, tally, has_all_votes) = (mind.granted, mind.tally, mind.prints_votes && mind.is_term_complete);
        if now.term.is_none() {
            return;
        }
        let voters = self.voters(id);
        let (first, first_voters) = *self.leaders.entry(term).or_insert((id, voters));
        // Leaders without a common voter belong to separate clusters, for example before and after a restore.
        let is_other_cluster = voters.zip(first_voters).is_some_and(|(own, other)| own.intersection(other).is_empty());
        if first != id && !is_other_cluster {
            self.found.push(FaultKind::SecondLeader { term, first });
        }
        if let Some(voters) = voters.filter(|_| has_all_votes) {
            self.counted_elections += 1;
            let mut granted = granted.intersection(voters);
            granted.insert(id);
            let (have, need) = (granted.intersection(voters).len().max(tally), voters.len() / 2 + 1);
            if have < need {
                self.found.push(FaultKind::LedWithoutMajority { term, have, need });
            }
        }
    }

    /// Checks and records a printed log. It must keep acknowledged entries in a restart, and shrink only on a conflict.
    fn check_log(&mut self, id: ReplicaId, now: &ReportedState) {
        let mind = &mut self.minds[id.index()];
        let last = now.last.or_else(|| now.log.as_ref().map(|log| log.len() as u64));
        if let Some(last) = last {
            match mind.last {
                _ if mind.is_fresh && last < mind.promised => {
                    self.found.push(FaultKind::ForgotLog { from: mind.promised, to: last });
                }
                Some(before) if last < before && mind.heard.changes_nothing && !mind.heard.may_cut => {
                    self.found.push(FaultKind::CutLog { from: before, to: last });
                }
                _ => {}
            }
            if mind.last != Some(last) {
                mind.promised = mind.promised.min(last);
            }
            mind.set_last(last);
        }
        mind.set_log(now);
    }

    /// Checks and records a node's commit index.
    fn check_commit(&mut self, id: ReplicaId, index: u64, now: &ReportedState) {
        let voters = self.voters(id);
        let mind = &mut self.minds[id.index()];
        let before = mind.commit.replace(index);
        // A node must keep the entries that it reports as committed.
        mind.promised = mind.promised.max(index.min(mind.last.unwrap_or(0)));
        let leads = mind.role == Some(RoleKind::Leader);
        let since = if leads { mind.leads_from.replace(index) } else { before };
        // Without a term, the line may belong to a different leadership.
        let Some(before) = since.filter(|&before| before < index && now.term.is_some()) else { return };
        if leads {
            let by_counting = mind.elected.is_some_and(|had| index <= had);
            let detail = || Detail::Acknowledged {
                indexes: mind.matched.iter().map(|(&follower, &index)| (ReplicaId(follower), index)).collect(),
                entry_term: now.log.as_ref().and(mind.log.get(&index).copied()),
            };
            if by_counting {
                self.found.push(FaultKind::CommittedOldTerm { index });
                self.details.push((FaultKind::CommittedOldTerm { index }, detail()));
            }
            if let Some(voters) = voters {
                let has = |it: ReplicaId| it == id || mind.matched.get(&it.0).is_some_and(|&matched| matched >= index);
                let (have, need) = (voters.iter().filter(|&it| has(it)).count(), voters.len() / 2 + 1);
                let have = u32::try_from(have).unwrap_or(u32::MAX);
                if have < need && self.prints_answers && mind.is_term_complete && !by_counting {
                    let wrong = FaultKind::CommittedWithoutMajority { index, have, need };
                    self.found.push(wrong);
                    self.details.push((wrong, detail()));
                }
            }
        } else if let Some(agrees) = mind.agrees.filter(|_| mind.has_heard && mind.role == Some(RoleKind::Follower))
            && index > agrees.max(before)
        {
            self.found.push(FaultKind::CommittedTooFar { index, agrees });
        }
        let known = mind.log.range(before + 1..=index).filter(|_| now.log.is_some());
        let known: Vec<(u64, u32)> = known.map(|(&index, &term)| (index, term)).collect();
        for (index, term) in known {
            let committed = *self.committed.entry(index).or_insert(term);
            if committed != term {
                self.report(FaultKind::CommittedOther { index }, Detail::Replaced { committed, sent: term });
            }
        }
    }

    /// Records a message that a node receives, so that its later response and state can be checked against it.
    fn receive(&mut self, id: ReplicaId, message: &Message) {
        let term = message.term.unwrap_or(0);
        if message.kind == Kind::Vote && message.ok == Some(true) && message.from != id {
            let voter = &mut self.minds[message.from.index()];
            voter.record_persisted_term(term);
            voter.durable_vote_term = voter.durable_vote_term.max(term);
        }
        let mind = &mut self.minds[id.index()];
        match (message.kind, message.is_answer) {
            (Kind::Vote, false) => {
                let is_new = message.term.zip(mind.term).is_some_and(|(theirs, own)| theirs > own);
                if is_new && !mind.is_after_gap {
                    mind.is_free_for = Some((term, message.from));
                }
                let end = mind.last_entry();
                mind.asked.insert(message.from.0, (message.clone(), end));
            }
            (Kind::Vote, true) => {
                mind.prints_votes = true;
                if message.ok == Some(true) && message.term.is_none_or(|term| mind.term == Some(term)) {
                    mind.granted.insert(message.from);
                }
            }
            (Kind::Append | Kind::Heartbeat | Kind::Snapshot, false) => mind.receive_append(message),
            (Kind::Append, true) => {
                if let Some(index) = message.index.filter(|_| message.ok == Some(true) && mind.term == message.term) {
                    let matched = mind.matched.entry(message.from.0).or_default();
                    *matched = index.max(*matched);
                    self.prints_answers = true;
                }
            }
            (Kind::PreVote | Kind::Heartbeat | Kind::Snapshot, _) => {}
        }
        // A node may ignore vote requests while it has an active leader.
        let must_heed = if message.is_answer { mind.record_response(message.from) } else { message.kind != Kind::Vote };
        if must_heed && message.kind != Kind::PreVote {
            mind.told = mind.told.max(term);
        }
    }

    /// Records a request that a node sends. An append request shows which entries the leader has.
    fn record_request(&mut self, id: ReplicaId, message: &Message) {
        let mind = &mut self.minds[id.index()];
        let (in_current_term, _) = mind.open.entry(message.to.0).or_default();
        *in_current_term += 1;
        if message.kind == Kind::Vote {
            // etcd counts its own vote before it sends the requests.
            mind.prints_votes = mind.granted.contains(id);
            self.prints_candidates = true;
        }
        if let (Kind::Append, Some(prev)) = (message.kind, message.index) {
            mind.log.extend(message.log_term.filter(|_| prev > 0).map(|term| (prev, term)));
            mind.log.extend((prev + 1..).zip(message.terms.iter().copied()));
        }
    }

    /// Checks a response that a node sends.
    fn check_response(&mut self, id: ReplicaId, message: &Message, term: Option<u32>) {
        // No election has term 0, so a response with it has left its term unset.
        let (to, term) = (message.to, message.term.filter(|&term| term > 0).or(term));
        match (message.kind, message.ok) {
            (Kind::Vote, Some(ok)) if to != id => self.check_vote_response(id, message, ok, term),
            (Kind::Append, Some(true)) => {
                let mind = &mut self.minds[id.index()];
                let Some((append, lacked, _)) = mind.appended.remove(&to.0) else { return };
                let old = append.term.zip(mind.term).filter(|(theirs, own)| theirs < own);
                // Its log may have grown since it received the request.
                let mismatch =
                    append.index.filter(|&index| mind.has_entry(index, append.log_term) != Some(true)).zip(lacked);
                mind.accept_entries(&append);
                mind.heard = LeaderLogEvidence::default();
                if let Some((old, term)) = old {
                    self.report(FaultKind::ObeyedOldLeader { old, term }, Detail::request(&append));
                } else if let Some((index, instead)) = mismatch {
                    self.report(FaultKind::TookWithoutMatch { index }, Detail::mismatch(&append, instead));
                }
            }
            // A rejected request has not truncated or extended the log, so its assumed effects are reverted.
            (Kind::Append, Some(false)) => {
                let mind = &mut self.minds[id.index()];
                mind.heard = LeaderLogEvidence::default();
                if let Some((append, _, agrees)) = mind.appended.remove(&to.0)
                    && append.term == mind.term
                {
                    mind.agrees = agrees;
                }
            }
            _ => {}
        }
    }

    /// Checks a granted or rejected vote against the node's earlier vote and the two logs (§5.2, §5.4.1).
    fn check_vote_response(&mut self, id: ReplicaId, message: &Message, ok: bool, term: Option<u32>) {
        let to = message.to;
        let mind = &mut self.minds[id.index()];
        // The node may have entered a later term than the last one that it printed.
        let Some(term) = term else {
            mind.is_free_for = None;
            return;
        };
        let asked = mind.asked.get(&to.0).filter(|(asked, _)| asked.term.is_none_or(|requested| requested == term));
        let (asked, end) = asked.cloned().unwrap_or_else(|| (message.clone(), None));
        let theirs = asked.log_term.zip(asked.index);
        let is_behind = theirs.zip(mind.last_entry()).map(|(theirs, own)| theirs < own);
        let before = mind.voted.filter(|&(in_term, _)| in_term == term).map(|(_, whom)| whom);
        let entry = |(term, index)| Entry { term, index };
        let compared = theirs.map(entry).zip(mind.last_entry().map(entry));
        let detail = compared.map_or(Detail::None, |(candidate, voter)| Detail::LastEntries { candidate, voter });
        if !ok {
            // If the trace shows candidates, it would also show that this node had voted for itself.
            let is_free = mind.is_free_for == Some((term, to)) && mind.term == Some(term) && before.is_none();
            if is_free && self.prints_candidates && is_behind == Some(false) {
                self.report(FaultKind::KeptVote { term, to }, detail);
            }
            return;
        }
        if let Some(first) = before.filter(|&first| first != to) {
            self.found.push(FaultKind::VotedTwice { term, first, second: to });
        }
        // It may have decided before its log grew, and have printed its response later.
        let was_behind = theirs.zip(end).is_none_or(|(theirs, own)| theirs < own);
        mind.voted = Some((term, to));
        if is_behind == Some(true) && was_behind {
            self.report(FaultKind::VotedForOlderLog { to }, detail);
        }
    }

    fn check_apply(&mut self, id: ReplicaId, index: u64, commit: Option<u64>) {
        let mind = &mut self.minds[id.index()];
        match mind.applied.map(|applied| applied + 1) {
            // Unless starts are printed, the node may have restarted.
            Some(next) if next != index && mind.prints_starts && !mind.may_skip_to(index) => {
                self.found.push(FaultKind::AppliedOutOfOrder { index, next });
            }
            _ => {}
        }
        if let Some(commit) = commit.filter(|&commit| index > commit) {
            self.found.push(FaultKind::AppliedTooEarly { index, commit });
        }
        mind.applied = Some(index);
        mind.snapshots.retain(|&snapshot| snapshot.is_none_or(|snapshot| snapshot >= index));
    }
}
