//! The state editor flags impossible elections, and accepts every state of a correct run.

use super::report::{Exemption, Report};
use super::runs;
use crate::properties::random::Random;
use crate::properties::tables::table;
use crate::seeds::seeds;
use raftwerk::internal::setup::{Problem, Table, evaluate};
use raftwerk::session::Session;

const INCORRECT_RUN: Exemption = Exemption { reason: "a run has a disabled rule or a violation", percent_max: 40 };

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
    let mut report = Report::default();
    for seed in seeds(150) {
        let (mut random, mut session) =
            (Random::new(seed), Session::from_run(runs::random(seed)).expect("the run opens"));
        let is_correct = session.base().protocol.switched_off().is_empty() && session.sim().violations().is_empty();
        if report.skips(INCORRECT_RUN, !is_correct) {
            continue;
        }
        let end = u32::try_from(session.position()).expect("a short run");
        for _ in 0..8 {
            session.seek(random.below(end).into());
            let table = Table::at_moment(&session);
            if let Some(finding) = evaluate(&table).findings.first() {
                report.fault(&session, "a correct state is flagged".into(), || format!("{finding:?}"));
            }
        }
    }
    report.finish(std::iter::empty());
}
