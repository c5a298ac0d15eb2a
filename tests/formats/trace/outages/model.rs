//! Elections in a cluster with faults, written independently of the importer. The model knows when it had a leader.

use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};

const TICK_MS: u64 = 10;
const TIMEOUT_MS: u64 = 1_000;

/// What a node has to say. Each system logs some of it.
#[derive(Clone, Copy, Debug)]
pub enum Statement {
    Banner,
    Start { leader: Option<usize> },
    Unrelated,
    TimedOut { leader: Option<usize>, was_follower: bool },
    PreCandidate,
    Candidate { after_pre_vote: bool },
    Won { votes: usize },
    Votes { candidate: usize, was_follower: bool, old_term: u32 },
    Follows { leader: usize, was_follower: bool },
    SawNewerTerm { peer: usize, term: u32 },
    QuorumLost,
    PeerDown { peer: usize, is_leader: bool },
    PeerUp(usize),
    RequestFailed(usize),
    Signal,
    Stopped,
    Transfers(usize),
    TimeoutNow(usize),
}

#[derive(Clone, Copy, Debug)]
pub struct Line {
    pub at_ms: u64,
    pub node: usize,
    pub term: u32,
    pub statement: Statement,
}

/// A time without a leader, and the election that ended it.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    pub from_ms: u64,
    pub to_ms: u64,
    pub term: u32,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Role {
    #[default]
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Health {
    #[default]
    Down,
    Up,
    Frozen,
    Isolated,
}

#[derive(Clone, Default)]
struct Node {
    health: Health,
    role: Role,
    term: u32,
    leader: Option<usize>,
    /// When it last heard from its leader or, as leader, from a majority.
    contact_ms: u64,
    deadline_ms: u64,
    /// When its current campaign is decided.
    count_ms: Option<u64>,
    /// For each peer, whether it was reported as down, and since when it has not answered.
    peers: Vec<(bool, Option<u64>)>,
}

pub struct Cluster {
    random: Stream,
    nodes: Vec<Node>,
    has_pre_vote: bool,
    now_ms: u64,
    leaderless_since_ms: Option<u64>,
    pub lines: Vec<Line>,
    pub outages: Vec<Outage>,
}

impl Cluster {
    /// Runs a cluster of three or five nodes through several faults.
    pub fn run(seed: u64) -> Self {
        let size = if seed.is_multiple_of(3) { 5 } else { 3 };
        let mut cluster = Self {
            random: Stream::of_link(seed, ReplicaId(0), ReplicaId(1)),
            nodes: vec![Node { term: 1, ..Node::default() }; size],
            has_pre_vote: seed.is_multiple_of(2),
            now_ms: 0,
            leaderless_since_ms: Some(0),
            lines: Vec::new(),
            outages: Vec::new(),
        };
        for _ in 0..6 {
            let leader = cluster.recover();
            cluster.inject_fault(leader);
        }
        cluster.recover();
        cluster
    }

    pub fn size(&self) -> usize {
        self.nodes.len()
    }

    pub fn pick(&mut self, count: usize) -> usize {
        usize::try_from(self.below(count as u64)).expect("small")
    }

    fn below(&mut self, end: u64) -> u64 {
        scale(self.random.draw(), u32::try_from(end).expect("small")).into()
    }

    fn say(&mut self, node: usize, statement: Statement) {
        self.lines.push(Line { at_ms: self.now_ms, node, term: self.nodes[node].term, statement });
    }

    fn is_running(&self, node: usize) -> bool {
        matches!(self.nodes[node].health, Health::Up | Health::Isolated)
    }

    fn reachable(&self, node: usize) -> Vec<usize> {
        let is_up = |node: usize| self.nodes[node].health == Health::Up;
        (0..self.size()).filter(|&peer| peer != node && is_up(node) && is_up(peer)).collect()
    }

    fn is_majority(&self, peers: usize) -> bool {
        2 * (peers + 1) > self.size()
    }

    /// The node that could commit an entry now.
    fn leader(&self) -> Option<usize> {
        (0..self.size()).filter(|&node| self.nodes[node].role == Role::Leader).find(|&node| {
            let peers = self.reachable(node).into_iter().filter(|&peer| self.nodes[peer].term <= self.nodes[node].term);
            self.is_majority(peers.count())
        })
    }

    fn observe(&mut self) {
        self.leaderless_since_ms = self.leaderless_since_ms.or(Some(self.now_ms)).filter(|_| self.leader().is_none());
    }

    fn set_health(&mut self, node: usize, health: Health) {
        self.nodes[node].health = health;
        self.observe();
    }

    fn wait(&mut self, ms: u64) {
        for _ in 0..ms.div_ceil(TICK_MS) {
            self.now_ms += TICK_MS;
            for node in 0..self.size() {
                if self.is_running(node) {
                    self.tick(node);
                    self.observe();
                }
            }
        }
    }

    /// Repairs every node, and waits until the cluster has been stable for a while, sometimes for hours.
    fn recover(&mut self) -> usize {
        for node in 0..self.size() {
            if self.nodes[node].health == Health::Down {
                self.start(node);
            }
            self.set_health(node, Health::Up);
        }
        loop {
            let calm_ms = 3_000 + self.below(8_000);
            self.wait(calm_ms);
            let is_stable = |&leader: &usize| self.nodes.iter().all(|node| node.leader == Some(leader));
            let Some(leader) = self.leader().filter(is_stable) else { continue };
            if self.below(8) == 0 {
                let quiet_ms = self.below(20_000) * 1_000;
                self.now_ms += quiet_ms;
                self.nodes.iter_mut().for_each(|node| {
                    (node.contact_ms, node.deadline_ms) = (node.contact_ms + quiet_ms, node.deadline_ms + quiet_ms);
                });
                self.wait(500);
            }
            return leader;
        }
    }

    fn start(&mut self, node: usize) {
        self.say(node, Statement::Banner);
        let startup_ms = 20 + self.below(400);
        self.wait(startup_ms);
        let Node { term, leader, .. } = self.nodes[node];
        self.nodes[node] = Node { term, peers: vec![(true, None); self.size()], ..Node::default() };
        self.say(node, Statement::Start { leader });
        self.reset_timer(node);
    }

    fn inject_fault(&mut self, leader: usize) {
        let size = self.size();
        let followers: Vec<_> = (1..size).map(|offset| (leader + offset) % size).collect();
        let follower = followers[self.pick(size - 1)];
        let everyone = (0..size).collect::<Vec<_>>();
        match self.below(11) {
            0 => self.set_health(leader, Health::Down),
            1 => self.set_health(leader, Health::Frozen),
            2 => self.set_health(leader, Health::Isolated),
            3 => self.set_health(follower, Health::Isolated),
            4 => self.set_health(follower, Health::Down),
            5 => followers.iter().for_each(|&node| self.set_health(node, Health::Down)),
            6 => everyone.iter().for_each(|&node| self.set_health(node, Health::Down)),
            7 => followers[size / 2..].iter().chain([&leader]).for_each(|&node| self.set_health(node, Health::Down)),
            8 => self.shut_down(&[leader]),
            9 => self.shut_down(&everyone),
            _ => {
                self.say(leader, Statement::Transfers(follower));
                self.wait(TICK_MS);
                self.say(follower, Statement::TimeoutNow(leader));
                self.campaign(follower, false);
            }
        }
        let longest_ms = [2_000, 20_000, 20_000, 200_000][self.pick(4)];
        let length_ms = 200 + self.below(longest_ms);
        self.wait(length_ms);
    }

    fn shut_down(&mut self, nodes: &[usize]) {
        nodes.iter().for_each(|&node| self.say(node, Statement::Signal));
        nodes.iter().for_each(|&node| self.say(node, Statement::Unrelated));
        let closing_ms = self.below(300);
        self.wait(closing_ms);
        for &node in nodes {
            self.set_health(node, Health::Down);
            self.say(node, Statement::Stopped);
        }
    }

    fn reset_timer(&mut self, node: usize) {
        self.nodes[node].deadline_ms = self.now_ms + TIMEOUT_MS + self.below(TIMEOUT_MS);
    }

    fn tick(&mut self, node: usize) {
        if self.below(300) == 0 {
            self.say(node, Statement::Unrelated);
        }
        self.watch_peers(node);
        let Node { role, leader, deadline_ms, count_ms, .. } = self.nodes[node];
        if role == Role::Leader {
            self.lead(node);
        } else if count_ms.is_some_and(|ms| ms <= self.now_ms) {
            self.count_votes(node);
        } else if deadline_ms <= self.now_ms {
            self.say(node, Statement::TimedOut { leader, was_follower: role == Role::Follower });
            if self.has_pre_vote {
                self.enter(node, Role::PreCandidate, Statement::PreCandidate);
            } else {
                self.campaign(node, false);
            }
        }
    }

    /// A closed connection is noticed at once, and a silent one after some time.
    fn watch_peers(&mut self, node: usize) {
        for peer in (0..self.size()).filter(|&peer| peer != node) {
            let (own, other) = (self.nodes[node].health, self.nodes[peer].health);
            let (is_leader, now_ms) = (self.nodes[node].role == Role::Leader, self.now_ms);
            let (is_reported, since_ms) = &mut self.nodes[node].peers[peer];
            if (own, other) == (Health::Up, Health::Up) {
                *since_ms = None;
                if std::mem::take(is_reported) {
                    self.say(node, Statement::PeerUp(peer));
                }
            } else if other == Health::Down || now_ms - *since_ms.get_or_insert(now_ms) >= 500 {
                let repeats = is_leader && now_ms.is_multiple_of(500);
                if !std::mem::replace(is_reported, true) || repeats {
                    self.say(node, Statement::PeerDown { peer, is_leader });
                }
            }
        }
    }

    fn enter(&mut self, node: usize, role: Role, statement: Statement) {
        let count_ms = (role != Role::Follower).then(|| self.now_ms + TICK_MS + self.below(40));
        let state = &mut self.nodes[node];
        (state.role, state.leader, state.count_ms) = (role, None, count_ms);
        self.reset_timer(node);
        self.say(node, statement);
    }

    fn campaign(&mut self, node: usize, after_pre_vote: bool) {
        self.nodes[node].term += 1;
        self.enter(node, Role::Candidate, Statement::Candidate { after_pre_vote });
    }

    fn count_votes(&mut self, node: usize) {
        self.nodes[node].count_ms = None;
        let (term, peers) = (self.nodes[node].term, self.reachable(node));
        for peer in (0..self.size()).filter(|peer| *peer != node && !peers.contains(peer)) {
            self.say(node, Statement::RequestFailed(peer));
        }
        if self.nodes[node].role == Role::PreCandidate {
            let is_free =
                |it: &Node| it.term <= term && (it.leader.is_none() || it.contact_ms + TIMEOUT_MS <= self.now_ms);
            if self.is_majority(peers.iter().filter(|&&peer| is_free(&self.nodes[peer])).count()) {
                self.campaign(node, true);
            }
            return;
        }
        let voters: Vec<_> = peers.into_iter().filter(|&peer| self.nodes[peer].term < term).collect();
        for &voter in &voters {
            let Node { role, term: old_term, .. } = self.nodes[voter];
            self.nodes[voter].term = term;
            self.enter(
                voter,
                Role::Follower,
                Statement::Votes { candidate: node, was_follower: role == Role::Follower, old_term },
            );
        }
        self.observe();
        // Some responses are lost.
        if self.is_majority(voters.len()) && self.below(6) > 0 {
            let from_ms = self.leaderless_since_ms.expect("the votes ended the last leadership");
            self.outages.push(Outage { from_ms, to_ms: self.now_ms, term });
            let state = &mut self.nodes[node];
            (state.role, state.leader, state.contact_ms) = (Role::Leader, Some(node), self.now_ms);
            self.say(node, Statement::Won { votes: self.size() / 2 + 1 });
            self.observe();
            self.lead(node);
        }
    }

    fn lead(&mut self, node: usize) {
        let (term, peers) = (self.nodes[node].term, self.reachable(node));
        if self.is_majority(peers.len()) {
            self.nodes[node].contact_ms = self.now_ms;
        } else if self.nodes[node].contact_ms + TIMEOUT_MS <= self.now_ms {
            return self.enter(node, Role::Follower, Statement::QuorumLost);
        }
        let (current, ahead): (Vec<usize>, Vec<usize>) = peers.iter().partition(|&&peer| self.nodes[peer].term <= term);
        for peer in current {
            let state = &mut self.nodes[peer];
            let (is_new, was_follower) =
                ((state.leader, state.term) != (Some(node), term), state.role == Role::Follower);
            (state.role, state.leader, state.term) = (Role::Follower, Some(node), term);
            (state.contact_ms, state.count_ms) = (self.now_ms, None);
            self.reset_timer(peer);
            if is_new {
                self.say(peer, Statement::Follows { leader: node, was_follower });
            }
        }
        if let Some(&peer) = ahead.first() {
            let newer = self.nodes[peer].term;
            self.enter(node, Role::Follower, Statement::SawNewerTerm { peer, term: newer });
            self.nodes[node].term = newer;
        }
    }

    /// The length of the outage that includes this time, if an election ended it.
    pub fn outage_ms(&self, around_ms: u64) -> Option<u64> {
        let outage = self.outages.iter().find(|it| (it.from_ms..=it.to_ms).contains(&around_ms))?;
        Some(outage.to_ms - outage.from_ms)
    }
}
