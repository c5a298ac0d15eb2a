//! A differential test against the crate `raft` (raft-rs), which is TiKV's port of etcd's Raft.
//!
//! Both implementations run the same random schedules of elections, deliveries, lost messages, crashes and writes.
//! Roles, terms, votes and logs must agree after each event, and commit indices after each exchange between a leader
//! and its followers.
//!
//! They replicate with different messages. In raft-rs, a heartbeat carries no log position, and its response makes the
//! leader send the missing entries. Votes are therefore delivered one by one, while an exchange continues until no
//! message is left. The schedule avoids these remaining differences:
//!
//! | This engine, as in the paper | raft-rs |
//! | --- | --- |
//! | A message from an earlier term is rejected with the current term. | It is dropped without a response. |
//! | A follower that knows its term's leader but has not voted may still vote. | It rejects the request. |
//! | commitIndex is lost in a crash. | It is persisted. |

use super::lab::{Lab, settings};
use crate::seeds::seeds;
use raft::eraftpb::{Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use raftwerk_engine::raft::classic::ClassicMessage;
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use raftwerk_engine::sim::{Stream, scale};

/// What can be compared of a server: role, term, vote, and the terms of its entries.
type Seen = (RoleKind, u32, Option<u8>, Vec<u32>);

/// The servers of the crate. They are numbered from 1, as here.
struct Theirs {
    running: Vec<Option<RawNode<MemStorage>>>,
    disks: Vec<MemStorage>,
    flights: Vec<Message>,
}

const fn is_vote(message: &Message) -> bool {
    matches!(message.msg_type, MessageType::MsgRequestVote | MessageType::MsgRequestVoteResponse)
}

impl Theirs {
    fn new(count: u8) -> Self {
        let ids: Vec<u64> = (1..=count.into()).collect();
        let disks = ids.iter().map(|_| MemStorage::new_with_conf_state((ids.clone(), vec![]))).collect();
        let mut all = Self { running: ids.iter().map(|_| None).collect(), disks, flights: Vec::new() };
        (1..=count).for_each(|id| all.start(id));
        all
    }

    fn start(&mut self, id: u8) {
        let config = Config { id: id.into(), election_tick: 10, heartbeat_tick: 3, ..Config::default() };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let disk = self.disks[usize::from(id) - 1].clone();
        self.running[usize::from(id) - 1] = Some(RawNode::new(&config, disk, &logger).expect("a good configuration"));
    }

    /// Does something with a server, and carries out what it wants.
    fn touch(&mut self, id: u8, act: impl FnOnce(&mut RawNode<MemStorage>)) {
        let Some(node) = &mut self.running[usize::from(id) - 1] else { return };
        act(node);
        while node.has_ready() {
            let mut ready = node.ready();
            self.flights.extend(ready.take_messages());
            let store = node.store().clone();
            store.wl().append(ready.entries()).expect("entries follow each other");
            if let Some(state) = ready.hs() {
                store.wl().set_hardstate(state.clone());
            }
            self.flights.extend(ready.take_persisted_messages());
            let mut light = node.advance(ready);
            if let Some(commit) = light.commit_index() {
                store.wl().mut_hard_state().set_commit(commit);
            }
            self.flights.extend(light.take_messages());
            node.advance_apply();
        }
    }

    fn arrive(&mut self, message: Message) {
        let to = u8::try_from(message.to).expect("few");
        self.touch(to, |node| node.step(message).expect("it is for this node"));
    }

    fn seen(&self, id: u8) -> Option<Seen> {
        let node = self.running[usize::from(id) - 1].as_ref()?;
        let role = match node.raft.state {
            StateRole::Follower => RoleKind::Follower,
            StateRole::Candidate => RoleKind::Candidate,
            StateRole::Leader => RoleKind::Leader,
            StateRole::PreCandidate => RoleKind::Prospective,
        };
        let small = |number: u64| u32::try_from(number).expect("small");
        let log = &node.raft.raft_log;
        let terms = (1..=log.last_index()).map(|index| small(log.term(index).expect("it is there"))).collect();
        let vote = u8::try_from(node.raft.vote).expect("few");
        Some((role, small(node.raft.term), (vote > 0).then_some(vote), terms))
    }

    fn commit(&self, id: u8) -> Option<u64> {
        Some(self.running[usize::from(id) - 1].as_ref()?.raft.raft_log.committed)
    }
}

struct Both {
    ours: Lab,
    theirs: Theirs,
    up: Vec<bool>,
    done: Vec<String>,
    random: Stream,
}

impl Both {
    fn draw(&mut self, below: u8) -> u8 {
        u8::try_from(scale(self.random.draw(), below.into())).expect("small")
    }

    fn ours(&self, id: u8) -> Option<Seen> {
        let is_up = self.up[usize::from(id) - 1];
        is_up.then(|| (self.ours.role(id), self.ours.at(id).term(), self.ours.voted(id), self.ours.terms(id)))
    }

    fn compare(&self) {
        for id in 1..=self.ours.count() {
            assert_eq!(self.ours(id), self.theirs.seen(id), "server {id} after {}", self.done.join(" "));
        }
    }

    /// What replicates is lost unless it is part of an exchange.
    fn lose_entries(&mut self) {
        self.ours.lose(|flight| {
            !matches!(flight.message, ClassicMessage::RequestVote(_) | ClassicMessage::RequestVoteResponse(_))
        });
        self.theirs.flights.retain(is_vote);
    }

    /// The oldest vote request or answer on a link arrives, or is lost.
    fn vote(&mut self, from: u8, to: u8, arrives: bool) {
        let is_here = |one: u64, other: u64| (one, other) == (from.into(), to.into());
        let Some(place) = self.theirs.flights.iter().position(|it| is_here(it.from, it.to)) else { return };
        let theirs = self.theirs.flights.remove(place);
        let ours = self.ours.take(from, to);
        if !arrives || !self.up[usize::from(to) - 1] {
            return;
        }
        let server = self.ours.at(to);
        let term = u32::try_from(theirs.term).expect("small");
        let is_request = matches!(ours, ClassicMessage::RequestVote(_));
        let leader = server.leader().filter(|&leader| leader != ReplicaId(to - 1));
        // Here the two do not mean the same.
        if term < server.term() || is_request && term == server.term() && leader.is_some() && server.voted().is_none() {
            return;
        }
        self.done.push(format!("{from}>{to}"));
        self.ours.bring(from, to, ours);
        self.theirs.arrive(theirs);
    }

    /// The latest leader of some servers exchanges messages with the others, until all is said. Whoever is in a later term does
    /// not take part.
    fn exchange(&mut self, some: &[u8]) {
        let running = some.iter().copied().filter(|&id| self.up[usize::from(id) - 1]);
        let leads = |id: &u8| self.ours.role(*id) == RoleKind::Leader;
        let Some(leader) = running.clone().filter(leads).max_by_key(|&id| self.ours.at(id).term()) else { return };
        let term = self.ours.at(leader).term();
        let some: Vec<u8> = running.filter(|&id| self.ours.at(id).term() <= term).collect();
        self.done.push(format!("{leader}*{some:?}"));
        self.ours.lose(|_| true);
        self.theirs.flights.clear();
        // With the last heartbeat the others learn what is committed.
        for _ in 0..3 {
            self.ours.beat(leader);
            self.ours.deliver_among(&some);
            self.theirs.touch(leader, RawNode::ping);
            while !self.theirs.flights.is_empty() {
                let message = self.theirs.flights.remove(0);
                if [message.from, message.to].iter().all(|end| some.iter().any(|&id| u64::from(id) == *end)) {
                    self.theirs.arrive(message);
                }
            }
        }
        self.compare();
        // Without a majority nothing new is committed, and what was known before is forgotten here by a crash.
        if some.len() <= usize::from(self.ours.count() / 2) {
            return;
        }
        for &id in &some {
            let ours = Some(self.ours.commit(id));
            assert_eq!(ours, self.theirs.commit(id), "commit of {id} after {}", self.done.join(" "));
        }
    }

    fn event(&mut self) {
        let count = self.ours.count();
        let one = 1 + self.draw(count);
        let is_up = self.up[usize::from(one) - 1];
        match self.draw(24) {
            0 | 1 if is_up && self.ours.role(one) != RoleKind::Leader => {
                self.done.push(format!("T{one}"));
                self.ours.campaign(one);
                self.theirs.touch(one, |node| node.campaign().expect("it may"));
            }
            2..=5 if is_up && self.ours.role(one) == RoleKind::Leader => {
                self.done.push(format!("P{one}"));
                self.ours.append(one).expect("it leads");
                self.theirs.touch(one, |node| node.propose(vec![], vec![1]).expect("it leads"));
            }
            6 if !is_up || self.draw(6) == 0 => {
                self.done.push(format!("{}{one}", if is_up { 'K' } else { 'U' }));
                if is_up {
                    self.ours.crash(one);
                    self.theirs.running[usize::from(one) - 1] = None;
                } else {
                    self.ours.restart(one);
                    self.theirs.start(one);
                }
                self.up[usize::from(one) - 1] = !is_up;
            }
            7..=9 => {
                let some: Vec<u8> = (1..=count).filter(|_| scale(self.random.draw(), 4) > 0).collect();
                self.exchange(&some);
            }
            chance => {
                let flights = u32::try_from(self.theirs.flights.len()).expect("few");
                let next = self.theirs.flights.get(scale(self.random.draw(), flights) as usize);
                let Some((from, to)) = next.map(|it| (it.from, it.to)) else { return };
                let [from, to] = [from, to].map(|end| u8::try_from(end).expect("few"));
                self.vote(from, to, chance > 10);
            }
        }
        self.lose_entries();
        self.compare();
    }
}

#[test]
fn the_engine_agrees_with_raft_rs_on_random_schedules() {
    let (mut leaders, mut commits) = (0, 0);
    for seed in seeds(1_000) {
        let random = Stream::of_link(seed, ReplicaId(5), ReplicaId(6));
        let count = if seed % 3 == 0 { 5 } else { 3 };
        let ours = Lab::empty(settings(), count.into());
        let theirs = Theirs::new(count);
        let mut both = Both { ours, theirs, up: vec![true; count.into()], done: Vec::new(), random };
        for _ in 0..400 {
            both.event();
        }
        let up = (1..=count).filter(|&id| both.up[usize::from(id) - 1]);
        leaders += up.clone().map(|id| both.ours.at(id).term()).max().unwrap_or(0);
        commits += up.map(|id| both.ours.commit(id)).max().unwrap_or(0);
    }
    let least = 5 * seeds(1_000).count() as u64;
    assert!(u64::from(leaders) > least && commits > least, "{leaders} terms and {commits} committed entries");
}
