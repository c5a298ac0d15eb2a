//! The stored counterexamples of Raft's changed rules.

use crate::hunt::FoundRun;
use crate::scenario::Run;
use crate::session::Session;
use std::collections::BTreeMap;

/// The links of variants and of disabled rules, by name.
const STORED: [&str; 2] =
    [include_str!("../../../../lessons/rules/variants.json"), include_str!("../../../../lessons/rules/raft.json")];

/// The stored run of a variant or a disabled rule, at its violation.
pub fn stored(change: &str) -> Option<FoundRun> {
    let link =
        STORED.iter().find_map(|links| serde_json::from_str::<BTreeMap<&str, &str>>(links).ok()?.remove(change))?;
    let mut run = Session::from_run(Run::from_link(link).ok()??).ok()?;
    while run.sim().violations().is_empty() && run.actions().iter().any(|it| it.step >= run.position()) && run.step() {}
    FoundRun::here(&run)
}
