//! Draws the proof of a violation in an imported log, and finds the simulated run that makes the same mistake.

use super::panels::state_table;
use super::table::proof_table;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::app::stage::node_table::view::variables::StateTable;
use crate::raft::{Family, ReplicaId, ReplicaSet, Rule, RuleChange, Variant};
use crate::report::counterexample::stored_counterexample;
use crate::report::logs::findings::Finding;
use crate::report::logs::names::heading;
use crate::report::logs::proof::{ProofStep, proof_steps};
use crate::trace::{FaultKind, Replay, Suspect, Violation};
use std::rc::Rc;

/// The simulator's rule change that makes the same mistake as a violation. The stored counterexample for that change
/// shows the user why the rule is needed for safety.
fn changed_rule(fault: FaultKind, after_restart: bool) -> Option<RuleChange> {
    Some(match (fault, after_restart) {
        (FaultKind::VotedTwice { .. }, true) | (FaultKind::ForgotVote { .. }, _) => Variant::VolatileVote.into(),
        (FaultKind::ObeyedOldLeader { .. }, true) | (FaultKind::ForgotTerm { .. }, _) => Variant::VolatileTerm.into(),
        (FaultKind::CutLog { .. } | FaultKind::ForgotLog { .. }, true) => Rule::EntriesOnDisk.into(),
        (FaultKind::VotedTwice { .. } | FaultKind::SecondLeader { .. }, _) => Rule::OneVote.into(),
        (FaultKind::LedWithoutMajority { .. }, _) => Variant::CountStaleVotes.into(),
        (FaultKind::ObeyedOldLeader { .. }, _) => Rule::RefuseOldTerm.into(),
        (FaultKind::VotedForOlderLog { .. } | FaultKind::CommittedOther { .. }, _) => Rule::CompareLogs.into(),
        (FaultKind::TookWithoutMatch { .. }, _) => Rule::CheckPrev.into(),
        (FaultKind::CutLog { .. } | FaultKind::ForgotLog { .. }, _) => Rule::CutAtConflict.into(),
        (FaultKind::CommittedTooFar { .. }, _) => Variant::CommitToLogEnd.into(),
        (FaultKind::CommittedOldTerm { .. }, _) => Rule::CountOwnTerm.into(),
        (FaultKind::CommittedWithoutMajority { .. }, _) => Variant::MatchFromLogEnd.into(),
        _ => return None,
    })
}

/// The drawing of a violation's proof.
#[derive(Clone, Debug)]
pub struct Proof {
    /// The nodes that take part, with their short names. Each is a line in the sequence diagram.
    pub lifelines: Vec<(ReplicaId, String)>,
    pub steps: Vec<ProofStep>,
    /// The nodes' terms and logs at the violation.
    pub table: Rc<NodeTable>,
    /// Whether the table shows the moment just before the violation. That is needed if the violation overwrites its own
    /// evidence, as a second vote overwrites the first.
    pub is_before_violation: bool,
    /// The log index that the violation concerns, which the table highlights.
    pub log_index: Option<u64>,
    /// The changed rule and the link of a simulated run in which it breaks safety.
    pub counterexample: Option<(RuleChange, String)>,
}

impl Proof {
    /// Builds the drawing. This moves the replay to the violation, to read the nodes' state there.
    pub fn new(replay: &mut Replay, violation: &Violation, finding: &Finding) -> Self {
        // The listed kinds of violation are visible in the state that they leave behind.
        let is_before_violation = !matches!(
            violation.fault.wrong,
            FaultKind::VotedForOlderLog { .. }
                | FaultKind::KeptVote { .. }
                | FaultKind::SecondLeader { .. }
                | FaultKind::CommittedOldTerm { .. }
                | FaultKind::CommittedWithoutMajority { .. }
                | FaultKind::CommittedOther { .. }
        );
        replay.go_to(if is_before_violation { violation.fault.event } else { violation.fault.event + 1 });
        let (trace, log_index) = (&replay.trace, violation.index());
        let steps = proof_steps(trace, replay.calls(), violation);
        let involved_nodes: ReplicaSet = steps.iter().flat_map(|step| step.endpoints).collect();
        let lifelines = involved_nodes.iter().map(|id| (id, heading(&trace.names, &trace.names[id.index()]))).collect();
        let table = proof_table(replay, &state_table(replay, &StateTable::default()), log_index);
        // The checker may suspect a particular bug behind the violation. The stored counterexamples show only these
        // two, so they would mislead if another is suspected.
        let has_other_cause =
            violation.suspect.is_some_and(|suspect| !matches!(suspect, Suspect::EarlierGrants | Suspect::Truncation));
        let counterexample = changed_rule(violation.fault.wrong, finding.after_restart).filter(|_| !has_other_cause);
        let counterexample = counterexample
            .and_then(|change| Some((change, stored_counterexample(Family::Classic, change)?.run.to_link())));
        Self { lifelines, steps, table: Rc::new(table), is_before_violation, log_index, counterexample }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;

    #[test]
    fn every_counterexample_opens_at_a_violation_under_its_changed_rule() {
        let faults = [
            FaultKind::VotedTwice { term: 1, first: ReplicaId(0), second: ReplicaId(1) },
            FaultKind::ObeyedOldLeader { old: 1, term: 2 },
            FaultKind::CutLog { from: 2, to: 1 },
            FaultKind::LedWithoutMajority { term: 1, have: 1, need: 2 },
            FaultKind::CommittedOther { index: 1 },
            FaultKind::TookWithoutMatch { index: 1 },
            FaultKind::CommittedTooFar { index: 2, agrees: 1 },
            FaultKind::CommittedOldTerm { index: 1 },
            FaultKind::CommittedWithoutMajority { index: 1, have: 1, need: 2 },
        ];
        let rule_per_fault =
            faults.into_iter().flat_map(|fault| [false, true].map(|after_restart| changed_rule(fault, after_restart)));
        let changes: std::collections::BTreeMap<_, _> =
            rule_per_fault.flatten().map(|change| (change.name(), change)).collect();
        assert_eq!(changes.len(), 12);
        for (name, change) in changes {
            let link = stored_counterexample(Family::Classic, change).expect(name).run.to_link();
            let session = Session::from_run(crate::scenario::Run::from_link(&link).unwrap().unwrap()).unwrap();
            assert!(session.base().protocol.has(change) && !session.sim().violations().is_empty(), "{name}");
        }
    }
}
