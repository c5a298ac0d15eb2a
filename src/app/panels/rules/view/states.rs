//! The state diagram of a protocol, with the state of each node and the transition of the last event.

use crate::label;
use crate::raft::RoleKind::{self, Candidate, Follower, Leader, Prospective, Resigned, Unattached};
use crate::raft::{Replica, ReplicaId};
use crate::report::wording;
use crate::session::Session;
use crate::sim::TraceEventKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    /// `None` means every state.
    pub from: Option<RoleKind>,
    pub to: RoleKind,
    /// The Fluent id of its condition.
    pub condition_id: &'static str,
}

const fn edge(from: RoleKind, to: RoleKind, condition: &'static str) -> Edge {
    Edge { from: Some(from), to, condition_id: condition }
}

const RAFT_EDGES: [Edge; 9] = [
    edge(Candidate, Prospective, "states-election-timeout"),
    edge(Follower, Candidate, "states-timeout-or-transfer"),
    edge(Candidate, Candidate, "states-election-timeout"),
    edge(Candidate, Leader, "states-votes"),
    edge(Candidate, Follower, "states-leader-or-term"),
    edge(Leader, Follower, "states-steps-down"),
    edge(Follower, Prospective, "states-election-timeout"),
    edge(Prospective, Candidate, "states-pre-votes"),
    edge(Prospective, Follower, "states-pre-vote-ends"),
];

/// Without PreVote, a KRaft node passes through `Prospective` within one event.
const KRAFT_EDGES: [Edge; 11] = [
    edge(Follower, Prospective, "states-fetch-timeout"),
    edge(Unattached, Prospective, "states-election-timeout"),
    edge(Prospective, Candidate, "states-pre-votes"),
    edge(Candidate, Prospective, "states-election-timeout"),
    edge(Prospective, Follower, "states-pre-vote-ends"),
    edge(Prospective, Unattached, "states-pre-vote-ends"),
    edge(Candidate, Leader, "states-votes"),
    edge(Leader, Resigned, "states-resigns"),
    edge(Resigned, Unattached, "states-resigned-ends"),
    Edge { from: None, to: Follower, condition_id: "states-learns-leader" },
    Edge { from: None, to: Unattached, condition_id: "states-higher-epoch" },
];

fn edges(session: &Session) -> Vec<Edge> {
    let (has_pre_vote, is_kraft) = (session.base().protocol.has_pre_vote(), wording::words(session).pulls);
    if is_kraft {
        let is_failed_pre_vote = |edge: &Edge| edge.from == Some(Prospective) && edge.to != Candidate;
        return KRAFT_EDGES.into_iter().filter(|edge| has_pre_vote || !is_failed_pre_vote(edge)).collect();
    }
    RAFT_EDGES
        .into_iter()
        .filter(|edge| has_pre_vote || edge.to != Prospective && edge.from != Some(Prospective))
        .collect()
}

impl Edge {
    /// The usual cause in a few words, to stand beside the arrow.
    pub fn name(self, has_pre_vote: bool) -> String {
        label!(match (self.from, self.to) {
            _ if self.condition_id == "states-fetch-timeout" => "timer-fetch",
            (None, Follower) => "states-name-finds-leader",
            (None, _) => "states-name-higher-epoch",
            (Some(Follower), Candidate) if has_pre_vote => "states-name-transfer",
            (Some(Prospective), Candidate) if has_pre_vote => "states-name-wins-pre-vote",
            (Some(Prospective), Candidate) => "states-name-at-once",
            (Some(Prospective), _) => "states-name-pre-vote-fails",
            (_, Leader) => "states-name-wins",
            (Some(Candidate), Follower) => "states-name-loses",
            (Some(Leader), Resigned) => "states-name-resigns",
            (Some(Leader), _) => "states-name-steps-down",
            _ => "timer-timeout",
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct State {
    pub role: RoleKind,
    pub name: &'static str,
    /// The names of the running nodes that are in it.
    pub node_names: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StateDiagram {
    pub states: Vec<State>,
    pub edges: Vec<Edge>,
    /// The edges of the last event.
    pub taken_edges: Vec<Edge>,
    /// Describes the last transition: the node, its old and new state, and the condition.
    pub caption: String,
    pub is_kraft: bool,
    pub has_pre_vote: bool,
}

/// The role changes in the last event. A start does not count, and only a candidate can re-enter its own state.
fn transitions(session: &Session) -> impl Iterator<Item = (ReplicaId, RoleKind, RoleKind)> {
    session.last_step().iter().filter_map(|event| {
        let TraceEventKind::Note(note) = event.kind else { return None };
        let change = note.role_change()?;
        let from = change.from.filter(|&from| from != change.to || from == Candidate)?;
        Some((event.replica, from, change.to))
    })
}

/// The edge between two states, or else the one that leads to `to` from every state.
fn find_edge(edges: &[Edge], from: RoleKind, to: RoleKind) -> Option<Edge> {
    [Some(from), None]
        .into_iter()
        .find_map(|from| edges.iter().copied().find(|edge| (edge.from, edge.to) == (from, to)))
}

pub fn state_diagram(session: &Session) -> StateDiagram {
    let (sim, terminology, edges) = (session.sim(), wording::words(session), edges(session));
    let is_kraft = terminology.pulls;
    let state = |role| {
        let nodes = sim.ids().filter(|&id| sim.replica(id).is_some_and(|node| node.status().role == role));
        let nodes = nodes.map(|id| wording::short_node_name(session, id)).collect();
        State { role, name: terminology.role(role), node_names: nodes }
    };
    let roles = [Unattached, Follower, Prospective, Candidate, Leader, Resigned];
    let states = roles.into_iter().filter(|&role| edges.iter().any(|edge| edge.to == role)).map(state).collect();
    let caption = transitions(session).last().and_then(|(id, from, to)| {
        let (node_name, condition) = (wording::node(session, id), label!(find_edge(&edges, from, to)?.condition_id));
        Some(label!(
            "states-transition",
            node = node_name,
            from = terminology.role(from),
            to = terminology.role(to),
            condition = condition
        ))
    });
    let taken = transitions(session).filter_map(|(_, from, to)| find_edge(&edges, from, to)).collect();
    StateDiagram {
        states,
        edges,
        taken_edges: taken,
        caption: caption.unwrap_or_else(|| label!("states-none")),
        is_kraft,
        has_pre_vote: session.base().protocol.has_pre_vote(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ProtocolSettings;
    use crate::raft::classic::ClassicSettings;
    use crate::raft::kraft::KRaftSettings;
    use crate::scenario::Run;
    use crate::sim::{Command, Groups};

    fn protocols() -> impl Iterator<Item = ProtocolSettings> {
        [false, true].into_iter().flat_map(|has_pre_vote| {
            let (mut raft, mut kraft) = (ClassicSettings::default(), KRaftSettings::default());
            (raft.rules.pre_vote, raft.rules.check_quorum, kraft.rules.pre_vote) = (has_pre_vote, true, has_pre_vote);
            [ProtocolSettings::Classic(raft), ProtocolSettings::KRaft(kraft)]
        })
    }

    fn random_command(number: u64) -> Command {
        let replica = ReplicaId(u8::try_from(number / 7 % 3).unwrap());
        match number % 7 {
            0 => Command::Crash { replica, keep_unflushed: false },
            1 | 2 => Command::Restart { replica, is_wiped: false },
            3 => {
                let mut groups = Groups::default();
                groups.put(replica, 1);
                Command::Partition { groups }
            }
            4 => Command::Heal,
            5 => Command::Shutdown { replica, timeout_ms: 5_000 },
            _ => Command::SetTimeout { replica, after_us: 0 },
        }
    }

    #[test]
    fn every_transition_of_a_random_run_is_an_edge_and_every_running_node_is_in_one_state() {
        for protocol in protocols() {
            let (mut seen_edges, mut random) = (Vec::new(), 1_u64);
            for seed in 1..=12 {
                let mut session = Session::from_run(Run::new(protocol.clone(), 3, seed)).unwrap();
                for step in 0..1_500 {
                    // A Lehmer generator. Every 25th step tries a random command in place of the next event.
                    random = random * 75 % 65_537;
                    if (step % 25 != 0 || session.act(random_command(random)).is_err()) && !session.step() {
                        continue;
                    }
                    let (diagram, sim) = (state_diagram(&session), session.sim());
                    let changes: Vec<_> = transitions(&session).collect();
                    assert_eq!(diagram.taken_edges.len(), changes.len(), "{changes:?} {}", session.run().to_link());
                    let nodes_in_states: usize = diagram.states.iter().map(|state| state.node_names.len()).sum();
                    assert_eq!(nodes_in_states, sim.ids().filter_map(|id| sim.replica(id)).count());
                    seen_edges.extend(diagram.taken_edges);
                }
            }
            let unseen_edges: Vec<_> = edges(&Session::from_run(Run::new(protocol, 3, 1)).unwrap())
                .into_iter()
                .filter(|edge| !seen_edges.contains(edge))
                .collect();
            // With PreVote, only a leadership transfer skips the pre-vote.
            assert!(
                unseen_edges.iter().all(|edge| edge.to == Candidate && edge.from != Some(Prospective)),
                "{unseen_edges:?}"
            );
        }
    }
}
