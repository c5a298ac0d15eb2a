//! *Step through an election* agrees with a model of the paper's election and heartbeats (Figure 2), in which all logs are empty.

use super::tab::{BrowserTab, Random};
use crate::app::stage::cluster::view::scene::NO_TERM;
use crate::lesson::challenge::Tool;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::seeds::seeds;
use crate::sim::FlightName;
use std::collections::BTreeSet;

type Nodes = BTreeSet<u8>;

#[derive(Clone)]
struct Node {
    is_up: bool,
    role: RoleKind,
    term: u32,
    vote: Option<u8>,
    granted: Nodes,
    refused: Nodes,
}

#[derive(Clone, Copy)]
struct Message {
    from: u8,
    to: u8,
    term: u32,
    request_term: u32,
    /// Whether it is a heartbeat or the response to one, and not about a vote.
    is_heartbeat: bool,
    /// `None` in a request.
    is_granted: Option<bool>,
}

struct Model {
    nodes: Vec<Node>,
    /// In the order of sending.
    messages: Vec<Message>,
}

impl Model {
    fn new() -> Self {
        let node = Node {
            is_up: true,
            role: RoleKind::Follower,
            term: 0,
            vote: None,
            granted: Nodes::new(),
            refused: Nodes::new(),
        };
        Self { nodes: vec![node; 5], messages: Vec::new() }
    }

    fn node(&self, id: u8) -> &Node {
        &self.nodes[usize::from(id)]
    }

    fn those(&self, test: impl Fn(&Node) -> bool) -> Vec<u8> {
        (0..5).filter(|&id| test(self.node(id))).collect()
    }

    fn broadcast(&mut self, from: u8, is_heartbeat: bool) {
        let term = self.node(from).term;
        let request = |to| Message { from, to, term, request_term: term, is_heartbeat, is_granted: None };
        self.messages.extend((0..5).filter(|&to| to != from).map(request));
    }

    /// A leader's timer is that for its heartbeats.
    fn time_out(&mut self, id: u8) {
        let node = &mut self.nodes[usize::from(id)];
        let is_leader = node.role == RoleKind::Leader;
        if !is_leader {
            (node.role, node.term, node.vote) = (RoleKind::Candidate, node.term + 1, Some(id));
            (node.granted, node.refused) = ([id].into(), Nodes::new());
        }
        self.broadcast(id, is_leader);
    }

    fn deliver(&mut self, message: Message) {
        let Message { from, to, term, request_term, is_heartbeat, is_granted } = message;
        let node = &mut self.nodes[usize::from(to)];
        if !node.is_up {
            return;
        }
        if term > node.term {
            (node.term, node.role, node.vote) = (term, RoleKind::Follower, None);
        }
        match is_granted {
            None => {
                let agrees = term == node.term && (is_heartbeat || node.vote.is_none_or(|vote| vote == from));
                if agrees && is_heartbeat {
                    node.role = RoleKind::Follower;
                } else if agrees {
                    node.vote = Some(from);
                }
                self.messages.push(Message {
                    from: to,
                    to: from,
                    term: node.term,
                    is_granted: Some(agrees),
                    ..message
                });
            }
            Some(is_granted) if !is_heartbeat && node.role == RoleKind::Candidate && request_term == node.term => {
                if is_granted { &mut node.granted } else { &mut node.refused }.insert(from);
                if node.granted.len() >= 3 {
                    node.role = RoleKind::Leader;
                    self.broadcast(to, /* is_heartbeat */ true);
                }
            }
            Some(_) => {}
        }
    }

    /// Whether a candidate gets a majority from the messages in flight. `counts` says which nodes can answer a request.
    fn can_win(&self, candidate: u8, counts: impl Fn(&Node) -> bool) -> bool {
        let Node { term, granted, .. } = self.node(candidate);
        let is_free =
            |voter: &Node| voter.term < *term || voter.term == *term && voter.vote.is_none_or(|vote| vote == candidate);
        let coming = self.messages.iter().filter(|message| message.term == *term && !message.is_heartbeat).filter_map(
            |message| match message.is_granted {
                Some(true) if message.to == candidate => Some(message.from),
                None if message.from == candidate
                    && counts(self.node(message.to))
                    && is_free(self.node(message.to)) =>
                {
                    Some(message.to)
                }
                _ => None,
            },
        );
        granted.iter().copied().chain(coming).collect::<Nodes>().len() >= 3
    }

    /// Removes a message, and returns its arrow. The messages of a link are numbered in the order of sending.
    fn take(&mut self, index: usize, tab: &BrowserTab) -> (Message, FlightName) {
        let message = self.messages.remove(index);
        let older_count =
            self.messages[..index].iter().filter(|other| (other.from, other.to) == (message.from, message.to)).count();
        let arrows: BTreeSet<_> =
            tab.arrows().into_iter().filter(|(from, to, ..)| (from.0, to.0) == (message.from, message.to)).collect();
        (message, arrows.into_iter().nth(older_count).expect("an arrow"))
    }
}

fn numbers(set: ReplicaSet) -> Nodes {
    set.iter().map(|id| id.0).collect()
}

/// The nodes that a clause names, without its term.
fn named(clause: &str) -> Vec<u8> {
    let digits: Vec<u8> =
        clause.split("term").next().unwrap().bytes().filter(u8::is_ascii_digit).map(|digit| digit - b'1').collect();
    if clause.contains('–') { (digits[0]..=digits[1]).collect() } else { digits }
}

fn assert_same_picture(model: &Model, tab: &BrowserTab, context: &str) {
    let latest_term = model.nodes.iter().filter(|node| node.is_up).map(|node| node.term).max().unwrap_or(0);
    let has_role = |role| !model.those(|node| node.is_up && (node.role, node.term) == (role, latest_term)).is_empty();
    let is_election_open = has_role(RoleKind::Candidate) && !has_role(RoleKind::Leader);
    assert_eq!(tab.arrows().len(), model.messages.len(), "{context}");
    for shown in &tab.page().scene.as_ref().unwrap().nodes {
        let node = model.node(shown.id.0);
        assert_eq!(shown.role, node.is_up.then_some(node.role), "{context}");
        assert!(shown.term == node.term || shown.term == NO_TERM && latest_term == 0, "{context}");
        let vote = node.vote.filter(|&vote| node.is_up && vote != shown.id.0).map(ReplicaId);
        if shown.badges.voted_for.is_some() || is_election_open && node.term == latest_term {
            assert_eq!(shown.badges.voted_for, vote, "{context}");
        }
        let ballot = shown.badges.ballot.map(|ballot| (numbers(ballot.granted), numbers(ballot.rejected)));
        if node.is_up && node.role == RoleKind::Candidate {
            assert_eq!(ballot, Some((node.granted.clone(), &node.refused - &node.granted)), "{context}");
        }
    }
}

/// Returns the kind of the headline.
fn assert_true_headline(model: &Model, headline: &str, context: &str) -> &'static str {
    let running_count = model.those(|node| node.is_up).len();
    let with_role = |role| model.those(|node| node.is_up && node.role == role);
    let (leaders, candidates) = (with_role(RoleKind::Leader), with_role(RoleKind::Candidate));
    let can_win = |&id: &u8| model.can_win(id, |voter| voter.is_up);
    let is_quiet = leaders.is_empty() && !candidates.iter().any(can_win);
    let subject = |verb: &str| headline.split_once(verb).map(|(nodes, _)| named(nodes));
    let (kind, is_true) = if running_count < 3 {
        ("too few", headline.starts_with(&format!("Only {running_count} of")) || running_count == 0)
    } else if let Some(nodes) = subject(" are leaders") {
        ("leaders", nodes == leaders)
    } else if let Some(nodes) = subject(" is the ") {
        let is_outrun = |&id: &u8| model.node(id).term > model.node(nodes[0]).term;
        ("won", nodes == leaders && !candidates.iter().any(is_outrun))
    } else if let Some([node]) = subject(" is a candidate").as_deref() {
        let count = model.node(*node).granted.len();
        ("counting", candidates.contains(node) && headline.contains(&format!("with {count} vote")))
    } else if let Some(nodes) = subject(" are candidates") {
        ("open", nodes.iter().all(|node| candidates.contains(node)))
    } else if let Some(nodes) = subject(" cannot win") {
        ("lost", nodes.iter().all(|node| candidates.contains(node)) && !candidates.iter().any(can_win))
    } else if headline.starts_with("The vote is split") {
        ("split", candidates.len() > 1 && !candidates.iter().any(can_win))
    } else if let Some(nodes) = subject(" did not win").or_else(|| subject(" stepped down")) {
        ("ended", nodes.iter().all(|&node| !leaders.contains(&node) && !(candidates.contains(&node) && can_win(&node))))
    } else {
        ("vacant", headline == "There is no leader." && is_quiet && candidates.is_empty())
    };
    assert!(is_true, "{context}: {kind}: {headline}");
    kind
}

#[test]
fn the_page_agrees_with_the_paper_over_random_timeouts_deliveries_and_faults() {
    let mut kinds = BTreeSet::new();
    for seed in seeds(300) {
        let (mut tab, mut model, random) = (BrowserTab::open("?election"), Model::new(), &mut Random::new(seed));
        for turn in 0..60 {
            let (running, down) = (model.those(|node| node.is_up), model.those(|node| !node.is_up));
            let indexes: Vec<_> = (0..model.messages.len()).collect();
            // Each seed starts with another number of timeouts, and has faults at another rate.
            let choice = if turn <= seed % 3 { 0 } else { random.pick(&Vec::from_iter(0..6 + 8 * (seed % 4))) };
            match choice {
                1 if !running.is_empty() => {
                    let id = random.pick(&running);
                    tab.use_on_node(Tool::Crash, id + 1);
                    let node = &mut model.nodes[usize::from(id)];
                    (node.is_up, node.role) = (false, RoleKind::Follower);
                }
                2 if !down.is_empty() => {
                    let id = random.pick(&down);
                    tab.use_on_node(Tool::Restart, id + 1);
                    model.nodes[usize::from(id)].is_up = true;
                }
                3 if !indexes.is_empty() => {
                    let (_, arrow) = model.take(random.pick(&indexes), &tab);
                    tab.drop_arrow(arrow);
                }
                4.. if !indexes.is_empty() => {
                    let (message, arrow) = model.take(random.pick(&indexes), &tab);
                    tab.select_arrow(arrow);
                    model.deliver(message);
                }
                _ if !running.is_empty() => {
                    let id = random.pick(&running);
                    tab.time_out(id + 1);
                    model.time_out(id);
                }
                _ => continue,
            }
            let context = format!("seed {seed}, turn {turn}, {}", tab.address());
            assert_same_picture(&model, &tab, &context);
            kinds.insert(assert_true_headline(&model, &tab.caption().headline, &context));

            let (steps, session) = (tab.page().source().steps().unwrap(), tab.page().session().unwrap());
            assert_eq!(steps.last().unwrap().position, session.position(), "{context}");
            if let Some((voter, candidate)) = steps.last().unwrap().name.split_once(" voted for ") {
                assert_eq!(model.node(named(voter)[0]).vote, Some(named(candidate)[0]), "{context}");
            }
        }
    }
    let usual_kinds = BTreeSet::from(["counting", "ended", "lost", "open", "split", "too few", "vacant", "won"]);
    assert!(kinds.is_superset(&usual_kinds), "{kinds:?}");
}
