//! Builds the *cases* of a challenge: six variations, so that repeating the solution of one rarely solves another.
//!
//! A case renumbers the nodes, may add committed entries to the start of each log, and applies any changes that the
//! challenge itself defines.

use super::renumbering::Renumbering;
use super::spec::ChallengeSpec;
use crate::script::Script;
use crate::steps::Step::{self, WaitMs};
use raftwerk::internal::lesson::challenge::Challenge;

pub const CASE_COUNT: usize = 6;

/// For each case, the nodes that replace node 1, node 2, and so on.
static THREE_NODE_ORDERS: [[u8; 3]; CASE_COUNT] = [[1, 2, 3], [2, 3, 1], [3, 1, 2], [2, 1, 3], [3, 2, 1], [1, 3, 2]];
static FIVE_NODE_ORDERS: [[u8; 5]; CASE_COUNT] =
    [[1, 2, 3, 4, 5], [4, 3, 5, 1, 2], [2, 5, 1, 3, 4], [5, 1, 4, 2, 3], [3, 4, 2, 5, 1], [2, 4, 5, 3, 1]];
/// For each case, the number of committed entries to add to the start of each log.
const PREFIX_LENGTHS: [u8; CASE_COUNT] = [0, 1, 2, 1, 0, 2];

/// Concatenates steps. The result is leaked, because a [`ChallengeSpec`] holds static slices.
pub fn concat_steps(step_lists: &[&[Step]]) -> &'static [Step] {
    step_lists.concat().leak()
}

/// Gives the initial entries distinct values, so that an overwritten one visibly disappears.
fn assign_entry_values(spec: &mut ChallengeSpec) {
    for run in &mut spec.clusters {
        let mut script = Script::from_run(run.clone());
        script.assign_entry_values();
        run.commands = script.session.run().commands;
    }
    spec.setup = concat_steps(&[&[WaitMs(10)], spec.setup]);
}

/// Builds the case with this index, with a single seed.
pub fn build(mut spec: ChallengeSpec, case_index: usize) -> Result<Challenge, String> {
    if let Some(vary) = spec.vary_case {
        vary(&mut spec, case_index);
    }
    let node_order: &[u8] =
        if spec.clusters[0].replicas == 3 { &THREE_NODE_ORDERS[case_index] } else { &FIVE_NODE_ORDERS[case_index] };
    let prefix_length = if spec.varies_log_length { PREFIX_LENGTHS[case_index] } else { 0 };
    let has_logs = !spec.clusters[0].starts.is_empty();
    let mut spec = Renumbering { new_numbers: node_order, prefix_length }.apply(spec);
    if has_logs {
        assign_entry_values(&mut spec);
    }
    // Each case takes its seed from another hundred, so that a run's seed identifies its case.
    Ok(Challenge { roles: node_order.to_vec(), ..spec.build_with_seeds(100 * (case_index as u64 + 1), 1)? })
}
