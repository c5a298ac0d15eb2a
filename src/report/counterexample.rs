//! Looks up the built-in runs that show what goes wrong if a rule of the protocol is disabled, or replaced by a
//! variant.

use crate::hunt::FoundRun;
use crate::raft::{Family, RuleChange};
use crate::scenario::Run;
use crate::session::Session;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// JSON objects that map the name of a variant or a disabled rule to its run, encoded as a link.
const RAFT_LINK_FILES: &[&str] =
    &[include_str!("../../lessons/rules/variants.json"), include_str!("../../lessons/rules/raft.json")];
const KRAFT_LINK_FILES: &[&str] = &[include_str!("../../lessons/rules/kraft.json")];

/// The link to the stored run of a variant or a disabled rule; empty if there is none.
#[must_use]
pub fn counterexample_link(family: Family, rule_change: RuleChange) -> &'static str {
    let files = if family == Family::Classic { RAFT_LINK_FILES } else { KRAFT_LINK_FILES };
    let find_link = |links_json: &&'static str| {
        serde_json::from_str::<BTreeMap<&str, &str>>(links_json).ok()?.remove(rule_change.name())
    };
    files.iter().find_map(find_link).unwrap_or_default()
}

/// The stored run of a variant or a disabled rule, advanced to its violation.
pub fn stored_counterexample(family: Family, rule_change: RuleChange) -> Option<FoundRun> {
    let mut session = Session::from_run(Run::from_link(counterexample_link(family, rule_change)).ok()??).ok()?;
    // Play until the first violation, or until the run has no actions left.
    while session.sim().violations().is_empty()
        && session.commands().iter().any(|action| action.step >= session.position())
        && session.step()
    {}
    FoundRun::here(&session)
}

/// An action of a counterexample, and the outcome without it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequiredAction {
    /// The time of the action, in microseconds.
    pub at_us: u64,
    /// A description of the action.
    pub description: String,
    /// The headline at the end of the run if the action is omitted.
    pub result_without: String,
}
