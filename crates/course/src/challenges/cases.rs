//! Builds the *cases* of a challenge: six variations, so that repeating the solution of one rarely solves another.
//!
//! A case renumbers the nodes, may add committed entries to the start of each log, and applies any changes that the
//! challenge itself defines.

use super::cast::Cast;
use super::design::Design;
use crate::script::Script;
use crate::steps::Step::{self, Wait};
use raftwerk::lesson::challenge::Challenge;

pub const CASES: usize = 6;

/// For each case, the nodes that replace node 1, node 2, and so on.
static THREE_NODES: [[u8; 3]; CASES] = [[1, 2, 3], [2, 3, 1], [3, 1, 2], [2, 1, 3], [3, 2, 1], [1, 3, 2]];
static FIVE_NODES: [[u8; 5]; CASES] =
    [[1, 2, 3, 4, 5], [4, 3, 5, 1, 2], [2, 5, 1, 3, 4], [5, 1, 4, 2, 3], [3, 4, 2, 5, 1], [2, 4, 5, 3, 1]];
/// For each case, the number of committed entries to add to the start of each log.
const PREFIXES: [u8; CASES] = [0, 1, 2, 1, 0, 2];

/// Concatenates steps. The result is leaked, because a [`ChallengeSpec`] holds static slices.
pub fn joined(parts: &[&[Step]]) -> &'static [Step] {
    parts.concat().leak()
}

/// Gives the initial entries distinct values, so that an overwritten one visibly disappears.
fn number_entries(design: &mut Design) {
    for run in &mut design.clusters {
        let mut script = Script::of(run.clone());
        script.number_entries();
        run.commands = script.session.run().commands;
    }
    design.setup = joined(&[&[Wait(10)], design.setup]);
}

/// Builds the case with this index, with a single seed.
pub fn build(mut design: Design, case: usize) -> Result<Challenge, String> {
    if let Some(vary) = design.vary {
        vary(&mut design, case);
    }
    let roles: &[u8] = if design.clusters[0].replicas == 3 { &THREE_NODES[case] } else { &FIVE_NODES[case] };
    let prefix = if design.has_prefixes { PREFIXES[case] } else { 0 };
    let has_logs = !design.clusters[0].starts.is_empty();
    let mut design = Cast { roles, prefix }.apply(design);
    if has_logs {
        number_entries(&mut design);
    }
    // Each case takes its seed from another hundred, so that a run's seed identifies its case.
    Ok(Challenge { roles: roles.to_vec(), ..design.build_with_seeds(100 * (case as u64 + 1), 1)? })
}
