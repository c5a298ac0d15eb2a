//! The outcomes of an election for the package and the command.

use super::outcomes::{no_winner, reasons};
use crate::app::common::view::codes;
use crate::outcome::{self, Obstacle, Outcome, play, shares};
use crate::session::Session;
use serde_json::{Value, json};

/// With `runs` of 0, there are no shares.
#[must_use]
pub fn outcomes(session: &Session, runs: u32) -> Value {
    let (found, shares) = (outcome::outcomes(session), shares(session, runs));
    let rows = reasons(session, &found);
    let possible = |outcome, code, node, nodes, text: &str| {
        let fragment = play(session, outcome).map(|run| run.run().to_link());
        json!({ "code": code, "node": node, "nodes": nodes, "text": text, "count": shares.count(outcome), "fragment": fragment })
    };
    let winners = found
        .winners
        .iter()
        .map(|&(id, voters)| possible(Outcome::Winner(id), "wins", Some(id), voters, &rows[id.index()].reason));
    let undecided = found.no_winner.map(|candidates| {
        let code = if candidates.is_empty() { "no_winner" } else { "split_vote" };
        possible(Outcome::NoWinner, code, None, candidates, &no_winner(session, candidates).1)
    });
    let excluded = found.excluded.iter().map(|&(id, obstacle)| {
        let (code, args) = if let Obstacle::Now(because) = obstacle { codes::reason(&because) } else { codes::reason(&obstacle) };
        json!({ "node": id, "code": code, "args": args, "text": rows[id.index()].reason, "count": shares.count(Outcome::Winner(id)) })
    });
    json!({
        "term": found.term,
        "outcomes": winners.chain(undecided).collect::<Value>(),
        "excluded": excluded.collect::<Value>(),
        "is_exhaustive": found.is_exhaustive,
        "runs": shares.runs,
        "no_election": shares.no_election,
    })
}
