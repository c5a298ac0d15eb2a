//! A small Raft like a student's course solution, which prints a trace. One of the common bugs can be planted in it.

use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};
use serde_json::{Value, json};

/// A classic mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    VotesTwice,
    ComparesNoLogs,
    KeepsItsVote,
    CountsLateVotes,
    IgnoresHigherTerms,
    ObeysOldLeaders,
    ChecksNoEntryBefore,
    AlwaysCuts,
    TakesCommitWhole,
    CommitsOldTerms,
    MatchesItsOwnLog,
    ForgetsItsVote,
    ForgetsItsTerm,
    ForgetsItsLog,
    AppliesTwice,
}

const NODES: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

#[derive(Clone, Debug)]
struct Message {
    kind: &'static str,
    term: u32,
    index: usize,
    log_term: u32,
    entries: Vec<u32>,
    commit: usize,
    ok: bool,
}

#[derive(Clone, Debug)]
struct Server {
    role: Role,
    term: u32,
    vote: Option<usize>,
    /// For whom it should know that it voted.
    true_vote: Option<usize>,
    votes: Vec<usize>,
    true_votes: Vec<usize>,
    log: Vec<u32>,
    commit: usize,
    applied: usize,
    /// Up to where others count on it to have entries.
    promised: usize,
    /// Up to where its log is the same as that of this term's leader.
    agrees: usize,
    next: [usize; NODES],
    matched: [usize; NODES],
    true_matched: [usize; NODES],
    /// The terms of its requests to each server that were not answered yet.
    open: [Vec<u32>; NODES],
}

/// A cluster whose messages are lost and late.
pub struct Cluster {
    servers: Vec<Server>,
    flying: Vec<(usize, usize, Message)>,
    random: Stream,
    mistake: Option<Mistake>,
    pub lines: Vec<String>,
    /// The line in which the mistake shows first, from 1.
    pub guilty: Option<u32>,
}

impl Cluster {
    pub fn new(seed: u64, mistake: Option<Mistake>) -> Self {
        let server = Server {
            role: Role::Follower,
            term: 0,
            vote: None,
            true_vote: None,
            votes: Vec::new(),
            true_votes: Vec::new(),
            log: Vec::new(),
            commit: 0,
            applied: 0,
            promised: 0,
            agrees: 0,
            next: [1; NODES],
            matched: [0; NODES],
            true_matched: [0; NODES],
            open: [const { Vec::new() }; NODES],
        };
        let random = Stream::of_link(seed, ReplicaId(0), ReplicaId(1));
        let servers = vec![server; NODES];
        let mut cluster = Self { servers, flying: Vec::new(), random, mistake, lines: Vec::new(), guilty: None };
        (0..NODES).for_each(|id| cluster.print(id, json!({"event": "start"})));
        cluster
    }

    fn draw(&mut self, bound: usize) -> usize {
        scale(self.random.draw(), u32::try_from(bound).expect("small")) as usize
    }

    /// The mistake shows in the next line, if it has not shown before.
    fn shows(&mut self, mistake: Mistake, is_wrong: bool) {
        if is_wrong && self.mistake == Some(mistake) && self.guilty.is_none() {
            self.guilty = Some(u32::try_from(self.lines.len() + 1).expect("few"));
        }
    }

    fn makes(&self, mistake: Mistake) -> bool {
        self.mistake == Some(mistake)
    }

    fn print(&mut self, id: usize, mut line: Value) {
        let it = &self.servers[id];
        let role = format!("{:?}", it.role).to_lowercase();
        let state = json!({"node": id + 1, "role": role, "term": it.term, "commit": it.commit, "log": it.log});
        line.as_object_mut().expect("an object").extend(state.as_object().expect("an object").clone());
        self.lines.push(line.to_string());
    }

    fn send(&mut self, from: usize, to: usize, message: Message) {
        let Message { kind, term, index, log_term, entries, commit, ok } = &message;
        if !kind.ends_with("answer") {
            self.servers[from].open[to].push(*term);
        }
        let mut says = json!({"type": kind, "to": to + 1, "term": term, "index": index});
        match *kind {
            "vote" => says["log_term"] = json!(log_term),
            "append" => {
                says["log_term"] = json!(log_term);
                says["entries"] = json!(entries);
                says["commit"] = json!(commit);
            }
            _ => says["ok"] = json!(ok),
        }
        self.print(from, json!({"event": "send", "message": says}));
        self.flying.push((from, to, message));
    }

    /// Lets something happen: a message arrives or is lost, somebody stands, a client writes, a server restarts.
    pub fn step(&mut self) {
        let id = self.draw(NODES);
        match self.draw(40) {
            0 => self.stand(id),
            1 | 2 if self.servers[id].role == Role::Leader => {
                let term = self.servers[id].term;
                self.servers[id].log.push(term);
                self.print(id, json!({}));
                self.replicate(id);
            }
            3 | 4 if self.servers[id].role == Role::Leader => self.replicate(id),
            5 if self.draw(3) == 0 => self.restart(id),
            6 if !self.flying.is_empty() => {
                let lost = self.draw(self.flying.len());
                self.flying.remove(lost);
            }
            _ if !self.flying.is_empty() => {
                // Usually the oldest arrives first.
                let place = if self.draw(4) == 0 { self.draw(self.flying.len()) } else { 0 };
                let (from, to, message) = self.flying.remove(place);
                self.receive(from, to, &message);
            }
            _ => {}
        }
    }

    fn stand(&mut self, id: usize) {
        let it = &mut self.servers[id];
        if it.role == Role::Leader {
            return;
        }
        it.term += 1;
        it.agrees = 0;
        (it.role, it.vote, it.true_vote) = (Role::Candidate, Some(id), Some(id));
        (it.votes, it.true_votes) = (vec![id], vec![id]);
        let (term, index, log_term) = (it.term, it.log.len(), it.log.last().copied().unwrap_or(0));
        self.print(id, json!({}));
        for peer in (0..NODES).filter(|&peer| peer != id) {
            let message = Message { kind: "vote", term, index, log_term, entries: vec![], commit: 0, ok: false };
            self.send(id, peer, message);
        }
    }

    fn replicate(&mut self, id: usize) {
        let most = self.draw(3);
        for peer in (0..NODES).filter(|&peer| peer != id) {
            let it = &self.servers[id];
            let index = it.next[peer] - 1;
            let log_term = index.checked_sub(1).map_or(0, |before| it.log[before]);
            // At most two entries, or none: a heartbeat.
            let end = (index + most).min(it.log.len());
            let (entries, commit, term) = (it.log[index..end].to_vec(), it.commit, it.term);
            self.send(id, peer, Message { kind: "append", term, index, log_term, entries, commit, ok: false });
        }
    }

    fn restart(&mut self, id: usize) {
        let it = &mut self.servers[id];
        (it.role, it.commit, it.applied, it.agrees) = (Role::Follower, 0, 0, 0);
        it.open = [const { Vec::new() }; NODES];
        let (had_term, had) = (it.term, it.promised);
        match self.mistake {
            Some(Mistake::ForgetsItsVote) => it.vote = None,
            Some(Mistake::ForgetsItsTerm) => (it.term, it.vote, it.true_vote) = (0, None, None),
            Some(Mistake::ForgetsItsLog) => it.log.clear(),
            _ => {}
        }
        self.shows(Mistake::ForgetsItsTerm, had_term > 0);
        self.shows(Mistake::ForgetsItsLog, had > 0);
        self.print(id, json!({"event": "start"}));
    }

    fn enter(&mut self, id: usize, term: u32) {
        let keeps = self.makes(Mistake::KeepsItsVote);
        let it = &mut self.servers[id];
        (it.term, it.role, it.true_vote, it.agrees) = (term, Role::Follower, None, 0);
        if !keeps {
            it.vote = None;
        }
    }

    fn receive(&mut self, from: usize, id: usize, message: &Message) {
        let Message { kind, term, index, .. } = message;
        self.lines.push(match *kind {
            "vote" | "append" => json!({"node": id + 1, "event": "receive", "message": {"type": kind, "from": from + 1, "term": term, "index": index, "log_term": message.log_term, "entries": message.entries}}).to_string(),
            _ => json!({"node": id + 1, "event": "receive", "message": {"type": kind, "from": from + 1, "term": term, "index": index, "ok": message.ok}}).to_string(),
        });
        // Whoever drops a late answer makes no mistake, and nobody outside can tell which request an answer belongs to.
        let it = &mut self.servers[id];
        let is_late = |open: &[u32]| open.first().is_none_or(|&first| first < it.term);
        let is_late = !kind.ends_with("answer") || is_late(&it.open[from]);
        if kind.ends_with("answer") && !it.open[from].is_empty() {
            it.open[from].remove(0);
        }
        let raises_term = *term > self.servers[id].term;
        if raises_term {
            if self.makes(Mistake::IgnoresHigherTerms) && kind.ends_with("answer") {
                self.shows(Mistake::IgnoresHigherTerms, !is_late);
                self.print(id, json!({}));
                return;
            }
            self.enter(id, *term);
            self.print(id, json!({}));
        }
        match *kind {
            "vote" => self.on_vote(from, id, message, raises_term),
            "vote_answer" => self.on_vote_answer(from, id, message),
            "append" => self.on_append(from, id, message),
            _ => self.on_append_answer(from, id, message),
        }
    }

    fn on_vote(&mut self, from: usize, id: usize, message: &Message, raises_term: bool) {
        let it = &self.servers[id];
        let is_free = |vote: Option<usize>| vote.is_none_or(|vote| vote == from);
        let is_now = message.term == it.term;
        let is_good = (message.log_term, message.index) >= (it.log.last().copied().unwrap_or(0), it.log.len());
        let right = is_now && is_free(it.true_vote) && is_good;
        let ok = is_now
            && (is_free(it.vote) || self.makes(Mistake::VotesTwice))
            && (is_good || self.makes(Mistake::ComparesNoLogs));
        if let Some(mistake) = self.mistake {
            // Later in a term, a rejection could also follow a vote that the log omits.
            self.shows(mistake, ok != right && (ok || raises_term));
        }
        let it = &mut self.servers[id];
        if ok {
            (it.vote, it.true_vote) = (Some(from), Some(from));
        }
        let term = it.term;
        self.send(
            id,
            from,
            Message { kind: "vote_answer", term, index: 0, log_term: 0, entries: vec![], commit: 0, ok },
        );
    }

    fn on_vote_answer(&mut self, from: usize, id: usize, message: &Message) {
        let counts_all = self.makes(Mistake::CountsLateVotes);
        let it = &mut self.servers[id];
        if it.role != Role::Candidate || !message.ok {
            return;
        }
        if message.term == it.term && !it.true_votes.contains(&from) {
            it.true_votes.push(from);
        }
        if (message.term == it.term || counts_all) && !it.votes.contains(&from) {
            it.votes.push(from);
        }
        if it.votes.len() > NODES / 2 {
            let is_wrong = it.true_votes.len() <= NODES / 2;
            it.role = Role::Leader;
            (it.next, it.matched, it.true_matched) = ([it.log.len() + 1; NODES], [0; NODES], [0; NODES]);
            self.shows(Mistake::CountsLateVotes, is_wrong);
            self.print(id, json!({}));
            self.replicate(id);
        }
    }

    fn on_append(&mut self, from: usize, id: usize, message: &Message) {
        let Message { term, index: prev, log_term, ref entries, commit, .. } = *message;
        let is_old = term < self.servers[id].term;
        let obeys = self.makes(Mistake::ObeysOldLeaders) && self.servers[id].role == Role::Follower;
        if is_old && !obeys {
            return self.answer(from, id, prev, false);
        }
        let it = &self.servers[id];
        let fits = prev == 0 || it.log.get(prev - 1) == Some(&log_term);
        if !fits && !self.makes(Mistake::ChecksNoEntryBefore) {
            self.servers[id].role = Role::Follower;
            return self.answer(from, id, prev, false);
        }
        self.shows(Mistake::ObeysOldLeaders, is_old);
        self.shows(Mistake::ChecksNoEntryBefore, !fits);
        let it = &mut self.servers[id];
        it.role = Role::Follower;
        let prev = prev.min(it.log.len());
        let mut right = it.log.clone();
        for (place, &term) in (prev..).zip(entries) {
            if right.get(place) != Some(&term) {
                right.truncate(place);
                right.push(term);
            }
        }
        let mut cut = it.log[..prev].to_vec();
        cut.extend(entries);
        let is_short = cut.len() < right.len();
        it.log = if self.mistake == Some(Mistake::AlwaysCuts) { cut } else { right };
        self.shows(Mistake::AlwaysCuts, is_short);
        let it = &mut self.servers[id];
        it.agrees = it.agrees.max(prev + entries.len());
        let (whole, known, before) = (commit.min(it.log.len()), commit.min(it.agrees), it.commit);
        let to = if self.makes(Mistake::TakesCommitWhole) { whole } else { known };
        self.shows(Mistake::TakesCommitWhole, whole > known.max(before));
        self.servers[id].commit = to.max(before);
        self.answer(from, id, prev + entries.len(), true);
        self.apply(id);
    }

    fn answer(&mut self, to: usize, id: usize, index: usize, ok: bool) {
        let it = &mut self.servers[id];
        let term = it.term;
        if ok {
            it.promised = index.max(it.promised).min(it.log.len());
        }
        self.send(id, to, Message { kind: "append_answer", term, index, log_term: 0, entries: vec![], commit: 0, ok });
    }

    fn on_append_answer(&mut self, from: usize, id: usize, message: &Message) {
        let (old_terms, own_log) = (self.makes(Mistake::CommitsOldTerms), self.makes(Mistake::MatchesItsOwnLog));
        let it = &mut self.servers[id];
        if it.role != Role::Leader || message.term != it.term {
            return;
        }
        if !message.ok {
            it.next[from] = (it.next[from] - 1).max(1);
            return;
        }
        it.true_matched[from] = it.true_matched[from].max(message.index);
        it.matched[from] = if own_log { it.log.len() } else { it.true_matched[from] };
        it.next[from] = it.matched[from] + 1;
        let median = |matched: [usize; NODES]| {
            let mut all = matched;
            all[id] = it.log.len();
            all.sort_unstable();
            all[NODES / 2]
        };
        let may = |index: usize| index > it.commit && (old_terms || it.log[index - 1] == it.term);
        let (to, right) = (median(it.matched), median(it.true_matched));
        if !may(to) {
            return;
        }
        let is_old = it.log[to - 1] != it.term;
        (it.commit, it.promised) = (to, to.max(it.promised));
        self.shows(Mistake::CommitsOldTerms, is_old);
        self.shows(Mistake::MatchesItsOwnLog, to > right);
        self.print(id, json!({}));
        self.apply(id);
    }

    fn apply(&mut self, id: usize) {
        while self.servers[id].applied < self.servers[id].commit {
            let again = self.makes(Mistake::AppliesTwice) && self.servers[id].applied > 0 && self.draw(4) == 0;
            self.shows(Mistake::AppliesTwice, again);
            self.servers[id].applied += usize::from(!again);
            let index = self.servers[id].applied;
            self.print(id, json!({"event": "apply", "index": index}));
        }
    }
}
