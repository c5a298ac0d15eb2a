//! The ways in which an election can end, as JSON for the JavaScript package and the `raftwerk` command.

use super::reasons::{Reasons, next_leaders};
use crate::outcome::{self, Defeat, Obstacle, Outcome, Possibility, shares};
use crate::raft::ReplicaSet;
use crate::report::codes;
use crate::session::Session;
use serde_json::{Value, json};

/// Lists each possible outcome with a link to a run that produces it, and each node that cannot win with the reason. It
/// also plays `run_count` random continuations, which may be 0, and counts how many end in each way.
#[must_use]
pub fn outcomes(session: &Session, run_count: u32) -> Value {
    let shares = shares(session, run_count);
    let forecast = outcome::outcomes(session).with_samples(&shares);
    let reasons = Reasons::new(session, &forecast);
    let outcomes_json = forecast.possible.iter().map(|&possibility @ Possibility { outcome, nodes, example }| {
        let (code, node, nodes, reason) = match outcome {
            Outcome::Winner(id) => ("wins", Some(id), nodes, None),
            Outcome::NoWinner(Defeat::SplitVote) => ("split_vote", None, nodes, None),
            Outcome::NoWinner(reason) => ("no_winner", None, ReplicaSet::default(), Some(reason)),
        };
        let share = shares.of(outcome);
        let next_leaders_json =
            share.into_iter().flat_map(next_leaders).map(|(node, count)| json!({ "node": node, "count": count }));
        json!({
            "code": code,
            "node": node,
            "nodes": nodes,
            "reason": reason,
            "text": reasons.of_outcome(possibility, share),
            "count": share.map_or(0, |share| share.count),
            "next_leaders": next_leaders_json.collect::<Value>(),
            "fragment": example.play(session).map(|session| session.run().to_link()),
        })
    });
    // An excluded node always has a count of 0: had it won a random run, it would be among the outcomes.
    let excluded_json = forecast.excluded.iter().map(|&(id, obstacle)| {
        // If no election is in progress, the obstacle only wraps the reason why the node could not win one now.
        let (code, args) = if let Obstacle::Now(answer) = obstacle {
            codes::code_and_args(&answer)
        } else {
            codes::code_and_args(&obstacle)
        };
        let (text, _) = reasons.of_excluded_node(id, obstacle);
        json!({ "node": id, "code": code, "args": args, "text": text, "count": 0 })
    });
    json!({
        "term": forecast.term,
        "outcomes": outcomes_json.collect::<Value>(),
        "excluded": excluded_json.collect::<Value>(),
        "is_exhaustive": forecast.is_exhaustive,
        "runs": shares.runs,
        "no_election": shares.no_election,
    })
}
