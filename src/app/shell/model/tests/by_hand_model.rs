//! *Step through an election* agrees with a model of the paper's election (Figure 2), in which all logs are empty.

use super::tab::{BrowserTab, Random};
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

    fn time_out(&mut self, id: u8) {
        let node = &mut self.nodes[usize::from(id)];
        let term = node.term + 1;
        *node = Node {
            is_up: true,
            role: RoleKind::Candidate,
            term,
            vote: Some(id),
            granted: [id].into(),
            refused: Nodes::new(),
        };
        self.messages.extend((0..5).filter(|&to| to != id).map(|to| Message {
            from: id,
            to,
            term,
            request_term: term,
            is_granted: None,
        }));
    }

    fn deliver(&mut self, Message { from, to, term, request_term, is_granted }: Message) {
        let sender = self.node(from).clone();
        let is_overtaken = |is_granted: bool| !is_granted && (sender.term, sender.vote) == (term, Some(to));
        let node = &mut self.nodes[usize::from(to)];
        if !node.is_up {
            return;
        }
        if term > node.term {
            (node.term, node.role, node.vote) = (term, RoleKind::Follower, None);
        }
        match is_granted {
            None => {
                let grants = term == node.term && node.vote.is_none_or(|vote| vote == from);
                node.vote = if grants { Some(from) } else { node.vote };
                self.messages.push(Message {
                    from: to,
                    to: from,
                    term: node.term,
                    request_term,
                    is_granted: Some(grants),
                });
            }
            Some(is_granted) if node.role == RoleKind::Candidate && request_term == node.term => {
                if is_granted { &mut node.granted } else { &mut node.refused }.insert(from);
                node.role = if node.granted.len() >= 3 { RoleKind::Leader } else { node.role };
            }
            // The picture keeps showing a leader the answers to its requests.
            Some(is_granted) if node.role == RoleKind::Leader && term == node.term && !is_overtaken(is_granted) => {
                if is_granted { &mut node.granted } else { &mut node.refused }.insert(from);
            }
            Some(_) => {}
        }
    }

    /// Whether a candidate gets a majority from the messages in flight. `counts` says which nodes can answer a request.
    fn can_win(&self, candidate: u8, counts: impl Fn(&Node) -> bool) -> bool {
        let Node { term, granted, .. } = self.node(candidate);
        let is_free =
            |voter: &Node| voter.term < *term || voter.term == *term && voter.vote.is_none_or(|vote| vote == candidate);
        let coming = self.messages.iter().filter(|message| message.term == *term).filter_map(|message| {
            match message.is_granted {
                Some(true) if message.to == candidate => Some(message.from),
                None if message.from == candidate
                    && counts(self.node(message.to))
                    && is_free(self.node(message.to)) =>
                {
                    Some(message.to)
                }
                _ => None,
            }
        });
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
    assert_eq!(tab.arrows().len(), model.messages.len(), "{context}");
    for shown in &tab.page().scene.as_ref().unwrap().nodes {
        let node = model.node(shown.id.0);
        assert_eq!((shown.role, shown.term), (node.is_up.then_some(node.role), node.term), "{context}");
        let vote = node.vote.filter(|&vote| node.is_up && node.term == latest_term && vote != shown.id.0);
        assert_eq!(shown.badges.voted_for, vote.map(ReplicaId), "{context}");
        let ballot = (node.is_up && node.role != RoleKind::Follower)
            .then(|| (node.granted.clone(), &node.refused - &node.granted));
        assert_eq!(
            shown.badges.ballot.map(|ballot| (numbers(ballot.granted), numbers(ballot.rejected))),
            ballot,
            "{context}"
        );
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
        for turn in 0..50 {
            let (running, down) = (model.those(|node| node.is_up), model.those(|node| !node.is_up));
            let waiting = model.those(|node| node.is_up && node.role != RoleKind::Leader);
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
                _ if !waiting.is_empty() => {
                    let id = random.pick(&waiting);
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
