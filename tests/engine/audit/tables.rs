//! The state editor flags impossible elections, and accepts every state of a correct run.

use super::runs;
use crate::properties::random::Random;
use crate::properties::tables::table;
use crate::seeds::seeds;
use raftwerk::session::Session;
use raftwerk::setup::{Problem, Table, evaluate};

#[test]
fn a_term_that_no_majority_could_have_elected_is_flagged() {
    let problems = |logs| evaluate(&table(logs)).findings.into_iter().map(|it| it.problem).collect::<Vec<_>>();
    for logs in ["1 2; 1 3; 4", "1 1 2; 1 1 3; 1 4", "1 2; 1 3; 1 4; 5; 1"] {
        assert!(matches!(problems(logs)[..], [Problem::ElectionRestriction { term: 4 | 5 }]), "{logs}");
    }
    // In each of these, a voter may have received its log from a later leader.
    for logs in ["1 2; 1 2; 4", "1 2; 1 2 2; 1 4", "5 6 7; 5 8; 5 8"] {
        assert_eq!(problems(logs), [], "{logs}");
    }
}

#[test]
fn no_state_of_a_correct_run_is_flagged() {
    let mut flagged = Vec::new();
    for seed in seeds(150) {
        let (mut random, mut session) =
            (Random::new(seed), Session::from_run(runs::random(seed)).expect("the run opens"));
        if !session.base().protocol.switched_off().is_empty() || !session.sim().violations().is_empty() {
            continue;
        }
        let end = u32::try_from(session.position()).expect("a short run");
        for _ in 0..8 {
            session.seek(random.below(end).into());
            let table = Table::at_moment(&session);
            let findings = evaluate(&table).findings;
            flagged.extend(findings.first().map(|it| format!("seed {seed} at {}: {it:?}", session.position())));
        }
    }
    assert!(flagged.is_empty(), "{}", flagged.join("\n"));
}
