//! Turns a run's settings and actions into [factors](Factor): the faults and other possible causes, each with the steps
//! during which it is active.
//!
//! For example, a crash lasts until that node restarts, a second partition replaces the first, and setting the same
//! latency again continues the existing factor.

use super::factor::{Factor, FactorKind, Part, factor_kinds};
use crate::moves::{Series, series_of};
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::Command;
use std::mem::discriminant;
use std::ops::Range;

/// An action, or an initial setting, which has no time.
#[derive(Clone, Copy)]
struct TimedAction {
    action: Command,
    step: u64,
    at_us: Option<u64>,
}

impl TimedAction {
    /// When it ends by itself. Only a disk stall does.
    fn expiry_us(self) -> Option<u64> {
        let Command::StallDisk { duration_us, .. } = self.action else { return None };
        Some(self.at_us? + u64::from(duration_us))
    }
}

/// Whether a later action ends or replaces a lasting one.
fn is_ended_by(fault: Command, later_action: Command) -> bool {
    use Command::{
        Crash, Heal, Partition, Pause, Restart, RestartFromBackup, RestartTruncated, Resume, SetClock, SetCut, SetHeld,
        SetLink, Shutdown,
    };
    let is_same_node = fault.place() == later_action.place();
    // A failed task leaves its node down, like a crash.
    let fault = match fault {
        Command::FailTask { replica, .. } => Crash { replica, keep_unflushed: false },
        other => other,
    };
    match (fault, later_action) {
        (Crash { .. } | Shutdown { .. }, Restart { .. } | RestartFromBackup { .. } | RestartTruncated { .. })
        | (Pause { .. }, Resume { .. } | Crash { .. })
        | (SetClock { .. }, SetClock { .. }) => is_same_node,
        // A disk setting or a stall is replaced by the next one of its kind.
        _ if fault.concerns_disk() => is_same_node && discriminant(&fault) == discriminant(&later_action),
        (Partition { .. }, Partition { .. } | Heal) | (SetCut { .. }, Heal) => true,
        // `link: None` sets all links.
        (SetLink { link, .. }, SetLink { link: other, .. }) => other.is_none() || other == link,
        (SetCut { to, .. }, SetCut { to: later_to, .. }) => is_same_node && to == later_to,
        (SetHeld { from, to, number, is_copy, .. }, _) => {
            later_action == SetHeld { from, to, number, is_copy, is_held: false }
        }
        _ => false,
    }
}

/// An action with its node or link blanked out, so that the same setting for different targets compares equal.
fn without_target(mut command: Command) -> Command {
    match &mut command {
        Command::SetDurations { replica, .. } | Command::SetSyncInterval { replica, .. } => *replica = ReplicaId(0),
        Command::SetLink { link, .. } => *link = None,
        Command::SetCut { from, to, .. } => (*from, *to) = (ReplicaId(0), ReplicaId(0)),
        _ => {}
    }
    command
}

/// Whether two actions give one setting the same value.
fn sets_same_value(kind: FactorKind, first_action: Command, second_action: Command) -> bool {
    use Command::SetLink;
    match (first_action, second_action) {
        (SetLink { conditions: first, .. }, SetLink { conditions: second, .. }) => match kind {
            FactorKind::MessageLoss => first.loss_ppm == second.loss_ppm,
            _ => (first.latency_min_us, first.latency_max_us) == (second.latency_min_us, second.latency_max_us),
        },
        (Command::SetDurations { durations: first, .. }, Command::SetDurations { durations: second, .. }) => match kind
        {
            FactorKind::SyncTime => (first.sync_us, first.sync_mode) == (second.sync_us, second.sync_mode),
            FactorKind::ApplyTime => first.apply_us == second.apply_us,
            _ => first.snapshot_us == second.snapshot_us,
        },
        _ => {
            matches!(kind, FactorKind::SyncInterval | FactorKind::Clock | FactorKind::Partition)
                && first_action == second_action
        }
    }
}

/// The indexes of the actions whose values an action overwrites, the latest first.
fn overwritten_indexes(earlier_actions: &[TimedAction], command: Command) -> Vec<usize> {
    let mut indexes: Vec<usize> = Vec::new();
    // Only a setting for all links can overwrite several actions.
    let is_for_all_links = matches!(command, Command::SetLink { link: None, .. });
    for (index, earlier_action) in earlier_actions.iter().enumerate().rev() {
        // The arguments are reversed on purpose: this earlier command set everything that `command` sets, so nothing
        // before it is left to overwrite.
        if is_ended_by(command, earlier_action.action) {
            indexes.push(index);
            break;
        }
        // A setting for one link is overwritten, unless a later one had already replaced it.
        if is_for_all_links
            && is_ended_by(earlier_action.action, command)
            && !indexes
                .iter()
                .any(|&later_index| is_ended_by(earlier_action.action, earlier_actions[later_index].action))
        {
            indexes.push(index);
        }
    }
    indexes
}

/// Traces the setting at `index` back through the actions that set the same value. Returns their indexes, the latest
/// first, and the position of the fault that the earliest of them replaced.
fn trace_repetitions(
    run: &Run,
    actions: &[TimedAction],
    mut index: usize,
    kind: FactorKind,
) -> (Vec<usize>, Option<u64>) {
    let mut indexes = vec![index];
    while kind.is_lasting() {
        let TimedAction { action, at_us, .. } = actions[index];
        let old_indexes = overwritten_indexes(&actions[..index], action);
        let Some(&previous_index) = old_indexes
            .last()
            .filter(|_| old_indexes.iter().all(|&old_index| sets_same_value(kind, actions[old_index].action, action)))
        else {
            // The value was new here. What it overwrote was a fault if it was significant and had not expired.
            let is_fault = |old_action: &TimedAction| {
                // An action that sets a latency can also end a loss of messages.
                let is_replaced = |old_kind: FactorKind| {
                    old_kind == kind
                        || old_kind.is_collective() && !sets_same_value(old_kind, old_action.action, action)
                };
                factor_kinds(run, old_action.action)
                    .into_iter()
                    .any(|old_kind| is_replaced(old_kind) && !old_kind.is_negligible(run, old_action.action))
                    && old_action.expiry_us().is_none_or(|end_us| Some(end_us) > at_us)
            };
            return (
                indexes,
                old_indexes
                    .iter()
                    .map(|&old_index| actions[old_index])
                    .find(is_fault)
                    .map(|old_action| old_action.step),
            );
        };
        index = previous_index;
        indexes.push(index);
    }
    (indexes, None)
}

/// The initial disk and network settings as actions, followed by the run's actions that were not refused. Side
/// effects, such as the drops at a partition, are no faults of their own.
fn timed_actions(session: &Session, refused_steps: &[u64]) -> Vec<TimedAction> {
    let (run, disk) = (session.base(), session.base().extensions.disk);
    let disk_settings = session.sim().ids().flat_map(|replica| {
        [
            Command::SetDurations { replica, durations: disk.durations },
            Command::SetSyncInterval { replica, interval_us: disk.sync_interval_us },
        ]
    });
    let settings = disk_settings.chain([Command::SetLink { link: None, conditions: run.links }]);
    let actions = series_of(session.actions()).flat_map(Series::chosen_actions).map(|placed| TimedAction {
        action: placed.command,
        step: placed.step + 1,
        at_us: Some(placed.at_us),
    });
    let accepted_actions = actions.filter(|action| refused_steps.binary_search(&action.step).is_err());
    settings.map(|action| TimedAction { action, step: 0, at_us: None }).chain(accepted_actions).collect()
}

/// The factors that act between two positions, in the order of the run. All dropped messages are one factor.
/// `refused_steps` are the positions after the actions that had no effect, and `position_before_time` gives the
/// position of a time.
pub(super) fn factors(
    session: &Session,
    refused_steps: &[u64],
    position_before_time: &dyn Fn(u64) -> u64,
    steps: &Range<u64>,
) -> Vec<Factor> {
    let (run, actions) = (session.base(), timed_actions(session, refused_steps));
    let part_at = |index: usize, kind: FactorKind, replaced_step| {
        let TimedAction { action, step, .. } = actions[index];
        let expiry_step = actions[index].expiry_us().map_or(u64::MAX, |at_us| position_before_time(at_us) + 1);
        let end_step = || {
            actions[index + 1..]
                .iter()
                .find(|later_action| is_ended_by(action, later_action.action))
                .map_or(expiry_step, |later_action| expiry_step.min(later_action.step))
        };
        Part { action, step, end_step: if kind.is_lasting() { end_step() } else { step }, replaced_step }
    };
    // Each factor is paired with the time of its first action.
    let mut timed_factors: Vec<(Option<u64>, Factor)> = Vec::new();
    for (index, timed_action) in actions.iter().enumerate().take_while(|(_, action)| action.step <= steps.end) {
        for kind in factor_kinds(run, timed_action.action)
            .into_iter()
            .filter(|&kind| part_at(index, kind, None).is_active_during(steps))
        {
            // A value that an action leaves unchanged belongs to the action that first set it.
            let (indexes, replaced_step) = trace_repetitions(run, &actions, index, kind);
            let first_action = actions[indexes[indexes.len() - 1]];
            // The same setting for several links or nodes at one time forms one factor, if its kind is *collective*.
            let is_same_factor = |(start_us, factor): &(Option<u64>, Factor)| {
                let is_alike = *start_us == first_action.at_us
                    && without_target(factor.parts[0].action) == without_target(first_action.action);
                factor.kind == kind
                    && (kind == FactorKind::DroppedMessages
                        || is_alike && (kind.is_collective() || factor.step() == first_action.step))
            };
            let factor_index = timed_factors.iter().rposition(is_same_factor).unwrap_or_else(|| {
                let factor_index = timed_factors
                    .iter()
                    .rposition(|(_, factor)| factor.step() <= first_action.step)
                    .map_or(0, |earlier_index| earlier_index + 1);
                timed_factors.insert(factor_index, (first_action.at_us, Factor { kind, parts: Vec::new() }));
                factor_index
            });
            let (_, Factor { parts, .. }) = &mut timed_factors[factor_index];
            // Keep the parts ordered by step. Once a part is already known, so are the earlier repetitions.
            for new_part in indexes.into_iter().map(|earlier_index| part_at(earlier_index, kind, replaced_step)) {
                let insert_index = parts.partition_point(|known_part| known_part.step <= new_part.step);
                if parts[..insert_index]
                    .iter()
                    .rev()
                    .take_while(|known_part| known_part.step == new_part.step)
                    .any(|known_part| *known_part == new_part)
                {
                    break;
                }
                parts.insert(insert_index, new_part);
            }
        }
    }
    timed_factors.into_iter().map(|(_, factor)| factor).collect()
}
