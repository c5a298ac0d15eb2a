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
        let ballot =
            (node.is_up && node.role != RoleKind::Follower).then(|| (node.granted.clone(), node.refused.clone()));
        assert_eq!(
            shown.badges.ballot.map(|ballot| (numbers(ballot.granted), numbers(ballot.rejected))),
            ballot,
            "{context}"
        );
    }
}

/// Returns the kind of the headline. `new_leader` has won in the last step.
fn assert_true_headline(model: &Model, headline: &str, new_leader: Option<u8>, context: &str) -> &'static str {
    let running = model.those(|node| node.is_up);
    let term = running.iter().map(|&id| model.node(id).term).max().unwrap_or(0);
    let with_role = |role| model.those(|node| node.is_up && node.term == term && node.role == role);
    let candidates = with_role(RoleKind::Candidate);
    let contenders: Vec<_> = candidates.iter().copied().filter(|&id| model.can_win(id, |voter| voter.is_up)).collect();
    let losers: Vec<_> = candidates.iter().copied().filter(|&id| !model.can_win(id, |_| true)).collect();
    let (kind, is_true) = if let Some(leader) = new_leader.or(with_role(RoleKind::Leader).pop()) {
        ("won", headline == format!("Node {} is the leader of term {}.", leader + 1, model.node(leader).term))
    } else if let ([candidate], []) = (&contenders[..], &losers[..]) {
        let count = model.node(*candidate).granted.len();
        ("counting", headline == format!("Node {} has {count} of the 3 votes it needs.", candidate + 1))
    } else if !contenders.is_empty() {
        let claimed =
            (named(headline.split(" can ").next().unwrap()), named(headline.split(" but ").nth(1).unwrap_or("")));
        ("open", claimed == (contenders, losers))
    } else if running.len() < 3 {
        ("too few", headline.starts_with(&format!("Only {} of", running.len())) || running.is_empty())
    } else if candidates.is_empty() {
        ("vacant", headline == "There is no leader.")
    } else if losers != candidates {
        ("down", headline.contains("cannot win while"))
    } else if headline == format!("Split vote: no candidate can win term {term}.") {
        // No message that was lost could have changed that.
        let could_have_won = |&id: &u8| {
            let mut voters = model.node(id).granted.clone();
            voters.extend(
                model.those(|voter| voter.is_up && (voter.term < term || voter.vote.is_none_or(|vote| vote == id))),
            );
            voters.len() >= 3
        };
        ("split", candidates.len() > 1 && !candidates.iter().any(could_have_won))
    } else {
        ("lost", headline.ends_with(&format!(" cannot win term {term}.")) && named(headline) == losers)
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
            let leaders_before = model.those(|node| node.role == RoleKind::Leader);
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
            let new_leader =
                model.those(|node| node.role == RoleKind::Leader).into_iter().find(|id| !leaders_before.contains(id));
            kinds.insert(assert_true_headline(&model, &tab.caption().headline, new_leader, &context));

            let (steps, session) = (tab.page().source().steps().unwrap(), tab.page().session().unwrap());
            assert_eq!(steps.last().unwrap().position, session.position(), "{context}");
            if let Some((voter, candidate)) = steps.last().unwrap().name.split_once(" voted for ") {
                assert_eq!(model.node(named(voter)[0]).vote, Some(named(candidate)[0]), "{context}");
            }
        }
    }
    assert_eq!(Vec::from_iter(kinds), ["counting", "down", "lost", "open", "split", "too few", "vacant", "won"]);
}
