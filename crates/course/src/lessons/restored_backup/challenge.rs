//! The final [challenge](ChallengeSpec) of the lesson “Is it safe to restore one node from a backup?”
//!
//! Only nodes 1 and 2 store x = 7, and node 2 will be restored from an older backup in six seconds. The student must
//! make the entry survive the next election, for example by letting node 3 catch up first.

use crate::challenges::prelude::*;

/// The leader is isolated, and node 2 restarts from its backup.
pub const RESTORE_STEPS: [Step; 3] = [Partition(&[&[2, 3], &[1]]), Crash(2), RestoreBackup(2)];

/// Node 2 has a backup from before x = 7, which only nodes 1 and 2 store.
pub const OLD_BACKUP_SETUP: &[Step] =
    &[ForceTimeout(1), WaitMs(1_500), TakeBackup(2), Partition(&[&[1, 2], &[3]]), Write(1, 7), WaitMs(1_500)];

const DELAYED_RESTORE: &[Step] = &[WaitMs(6_000), RESTORE_STEPS[0], RESTORE_STEPS[1], RESTORE_STEPS[2]];

pub fn spec() -> ChallengeSpec {
    ChallengeSpec {
        setup: OLD_BACKUP_SETUP,
        // Two nodes store x = 7, which is the entry at offset 1.
        true_at_start: vec![leader(1), Is(Copies { offset: 1, count: 2 })],
        scheduled_steps: DELAYED_RESTORE,
        allowed_tools: &[Tool::Partition, Tool::Backup],
        max_actions: 1,
        time_limit_ms: 20_000,
        // After seven seconds, and so after the restore, there has been one election and node 3 has applied x = 7.
        goal: vec![Elapsed(7), Is(Elected(1)), Is(Value { node: 3, x: 7 })],
        solution: &[Heal],
        on_screen: "log",
        ..defaults_for(production_raft(|settings| settings.rules.pre_vote = true))
    }
}
