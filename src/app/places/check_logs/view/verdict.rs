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

/// Maps a violation's code to the simulator's rule change that makes the same mistake. The stored counterexample for
/// that change shows the user why the rule is needed for safety.
fn changed_rule(code: &str, after_restart: bool) -> Option<RuleChange> {
    Some(match (code, after_restart) {
        ("two_votes", true) | ("lost_vote", _) => Variant::VolatileVote.into(),
        ("stale_term_accepted", true) | ("lost_term", _) => Variant::VolatileTerm.into(),
        ("lost_entries", true) => Rule::EntriesOnDisk.into(),
        ("two_votes" | "two_leaders", _) => Rule::OneVote.into(),
        ("no_majority", _) => Variant::CountStaleVotes.into(),
        ("stale_term_accepted", _) => Rule::RefuseOldTerm.into(),
        ("vote_for_older_log" | "committed_entry_replaced", _) => Rule::CompareLogs.into(),
        ("accepted_without_match", _) => Rule::CheckPrev.into(),
        ("lost_entries", _) => Rule::CutAtConflict.into(),
        ("commit_beyond_match", _) => Variant::CommitToLogEnd.into(),
        ("commit_old_term", _) => Rule::CountOwnTerm.into(),
        ("commit_without_majority", _) => Variant::MatchFromLogEnd.into(),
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
        let counterexample = changed_rule(finding.code, finding.after_restart).filter(|_| !has_other_cause);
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
        let manual = include_str!("../../../../../docs/reference/traces.md");
        let rule_per_code =
            manual.split('`').flat_map(|code| [false, true].map(|after_restart| changed_rule(code, after_restart)));
        let changes: std::collections::BTreeMap<_, _> =
            rule_per_code.flatten().map(|change| (change.name(), change)).collect();
        assert_eq!(changes.len(), 12);
        for (name, change) in changes {
            let link = stored_counterexample(Family::Classic, change).expect(name).run.to_link();
            let session = Session::from_run(crate::scenario::Run::from_link(&link).unwrap().unwrap()).unwrap();
            assert!(session.base().protocol.has(change) && !session.sim().violations().is_empty(), "{name}");
        }
    }
}
