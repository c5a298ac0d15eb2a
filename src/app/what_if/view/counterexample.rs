//! The stored counterexamples of changed rules.

use crate::hunt::FoundRun;
use crate::raft::Family;
use crate::scenario::Run;
use crate::session::Session;
use std::collections::BTreeMap;

/// The links of variants and of disabled rules, by name.
const RAFT: &[&str] =
    &[include_str!("../../../../lessons/rules/variants.json"), include_str!("../../../../lessons/rules/raft.json")];
const KRAFT: &[&str] = &[include_str!("../../../../lessons/rules/kraft.json")];

/// The stored run of a variant or a disabled rule, at its violation.
pub fn stored(family: Family, change: &str) -> Option<FoundRun> {
    let files = if family == Family::PAPER { RAFT } else { KRAFT };
    let link =
        files.iter().find_map(|links| serde_json::from_str::<BTreeMap<&str, &str>>(links).ok()?.remove(change))?;
    let mut run = Session::from_run(Run::from_link(link).ok()??).ok()?;
    while run.sim().violations().is_empty() && run.actions().iter().any(|it| it.step >= run.position()) && run.step() {}
    FoundRun::here(&run)
}
