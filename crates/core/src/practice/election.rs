//! Generates the [practice problem](super) "which of these nodes can win an election?".
//!
//! The logs come from a random run. To find the answer, each running node holds an election on its own copy of that
//! run.

use super::case::Case;
use super::delivery::NodeState;
use super::random::RandomStream;
use super::run::PracticeRun;
use crate::raft::{ReplicaId, ReplicaSet};
use crate::scenario;
use crate::sim::Command;

/// The result of an election with one node as the only candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidacy {
    pub id: ReplicaId,
    /// Includes the candidate's own vote.
    pub votes: ReplicaSet,
    pub wins: bool,
    /// The run up to the end of the election.
    pub run: scenario::Run,
    /// The position just before the timeout that starts the election.
    pub position: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    pub nodes: Vec<NodeState>,
    pub crashed_nodes: ReplicaSet,
    pub candidacies: Vec<Candidacy>,
    /// The index of the candidacy that illustrates the problem's [`Case`], such as a longer log that loses.
    pub example_index: usize,
}

/// Holds an election in `term`, which no node has reached.
fn hold_election(mut run: PracticeRun, id: ReplicaId, term: u32) -> Option<Candidacy> {
    // Each timeout raises the node's term by one. The other nodes hear nothing of the elections before `term`.
    for _ in run.replica(id)?.term() + 1..term {
        run.time_out(id);
        run.drop_messages();
    }
    let position = run.sim.steps();
    run.time_out(id);
    // The requests, then the responses.
    for _ in 0..2 {
        for flight in run.flight_names() {
            if !run.is_leader(id) {
                run.apply(Command::RunNow { event: flight.into() });
            }
        }
    }
    let votes =
        run.sim.ids().filter(|&voter| run.replica(voter).is_some_and(|replica| replica.voted() == Some(id))).collect();
    Some(Candidacy { id, votes, wins: run.is_leader(id), run: run.to_run(), position })
}

/// The index of a running node whose log illustrates the case.
fn find_example(running_nodes: &[&NodeState], case: Case) -> Option<usize> {
    // A practice cluster has five nodes.
    const MAJORITY: usize = 3;
    let vote_count =
        |node: &NodeState| running_nodes.iter().filter(|voter| voter.last_entry() <= node.last_entry()).count();
    let winners_last_entries =
        || running_nodes.iter().filter(|node| vote_count(node) >= MAJORITY).map(|node| node.last_entry());
    running_nodes.iter().position(|node| {
        let ((last_term, last_index), votes) = (node.last_entry(), vote_count(node));
        match case {
            Case::LongerLogLoses => {
                votes < MAJORITY && winners_last_entries().any(|(_, winner_index)| winner_index < last_index)
            }
            Case::ShorterLogLoses => {
                votes < MAJORITY && winners_last_entries().any(|(winner_term, _)| winner_term == last_term)
            }
            Case::WinsDespiteRejection => (MAJORITY..running_nodes.len()).contains(&votes),
            // `TooFewRunning`: the node gets a majority of the running nodes, but not of the cluster.
            _ => votes < MAJORITY && 2 * votes > running_nodes.len(),
        }
    })
}

impl Election {
    /// Makes a problem from the run's current logs, with some nodes crashed and the leaders restarted as followers.
    /// `None` if the logs do not illustrate the case.
    pub(super) fn generate(run: &PracticeRun, case: Case, random: &mut RandomStream) -> Option<Self> {
        let ids = || run.sim.ids();
        let node_state = |id| Some(NodeState::of(id, run.replica(id).filter(|replica| replica.last_index() > 0)?));
        let nodes: Vec<_> = ids().map(node_state).collect::<Option<_>>()?;
        let crash_count = if case == Case::TooFewRunning { 2 } else { random.below(2) };
        let crashed_nodes: ReplicaSet = (0..crash_count).filter_map(|_| random.pick(ids())).collect();
        let running_nodes: Vec<_> = nodes.iter().filter(|node| !crashed_nodes.contains(node.id)).collect();
        let has_one_last_term = nodes.iter().all(|node| node.last_term() == nodes[0].last_term());
        // If all logs end in one term, only their lengths would matter. A timer that is due right now would start a
        // second election.
        if has_one_last_term || run.sim.next_due_us() == run.sim.now_us() {
            return None;
        }
        let example_index = find_example(&running_nodes, case)?;
        let mut prepared_run = run.clone();
        prepared_run.apply(Command::Heal);
        for replica in ids().filter(|&id| crashed_nodes.contains(id) || run.is_leader(id)) {
            prepared_run.apply(Command::Crash { replica, keep_unflushed: false });
            if !crashed_nodes.contains(replica) {
                prepared_run.apply(Command::Restart { replica, is_wiped: false });
            }
        }
        prepared_run.drop_messages();
        let term = nodes.iter().map(|node| node.term).max()? + 1;
        let candidacies = running_nodes
            .iter()
            .map(|node| hold_election(prepared_run.clone(), node.id, term))
            .collect::<Option<_>>()?;
        Some(Self { nodes, crashed_nodes, candidacies, example_index })
    }

    #[must_use]
    pub fn winners(&self) -> ReplicaSet {
        self.candidacies.iter().filter(|candidacy| candidacy.wins).map(|candidacy| candidacy.id).collect()
    }
}
