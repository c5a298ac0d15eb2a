//! Turns a run's settings and commands into [factors](Factor): the faults and other possible causes, each with the steps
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

/// A command, or an initial setting, which has no time.
#[derive(Clone, Copy)]
struct TimedCommand {
    command: Command,
    step: u64,
    at_us: Option<u64>,
}

impl TimedCommand {
    /// When it ends by itself. Only a disk stall does.
    fn expiry_us(self) -> Option<u64> {
        let Command::StallDisk { duration_us, .. } = self.command else { return None };
        Some(self.at_us? + u64::from(duration_us))
    }
}

/// Whether a later command ends or replaces a lasting one.
fn is_ended_by(fault: Command, later_command: Command) -> bool {
    use Command::{
        Crash, Heal, Partition, Pause, Restart, RestartFromBackup, RestartTruncated, Resume, SetClock, SetCut, SetHeld,
        SetLink, Shutdown,
    };
    let is_same_node = fault.place() == later_command.place();
    // A failed task leaves its node down, like a crash.
    let fault = match fault {
        Command::FailTask { replica, .. } => Crash { replica, keep_unflushed: false },
        other => other,
    };
    match (fault, later_command) {
        (Crash { .. } | Shutdown { .. }, Restart { .. } | RestartFromBackup { .. } | RestartTruncated { .. })
        | (Pause { .. }, Resume { .. } | Crash { .. })
        | (SetClock { .. }, SetClock { .. }) => is_same_node,
        // A disk setting or a stall is replaced by the next one of its kind.
        _ if fault.concerns_disk() => is_same_node && discriminant(&fault) == discriminant(&later_command),
        (Partition { .. }, Partition { .. } | Heal) | (SetCut { .. }, Heal) => true,
        // `link: None` sets all links.
        (SetLink { link, .. }, SetLink { link: other, .. }) => other.is_none() || other == link,
        (SetCut { to, .. }, SetCut { to: later_to, .. }) => is_same_node && to == later_to,
        (SetHeld { from, to, number, is_copy, .. }, _) => {
            later_command == SetHeld { from, to, number, is_copy, is_held: false }
        }
        _ => false,
    }
}

/// A command with its node or link blanked out, so that the same setting for different targets compares equal.
fn without_target(mut command: Command) -> Command {
    match &mut command {
        Command::SetDurations { replica, .. } | Command::SetSyncInterval { replica, .. } => *replica = ReplicaId(0),
        Command::SetLink { link, .. } => *link = None,
        Command::SetCut { from, to, .. } => (*from, *to) = (ReplicaId(0), ReplicaId(0)),
        _ => {}
    }
    command
}

/// Whether two commands give one setting the same value.
fn sets_same_value(kind: FactorKind, first_command: Command, second_command: Command) -> bool {
    use Command::SetLink;
    match (first_command, second_command) {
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
                && first_command == second_command
        }
    }
}

/// The indexes of the commands whose values a command overwrites, the latest first.
fn overwritten_indexes(earlier_commands: &[TimedCommand], command: Command) -> Vec<usize> {
    let mut indexes: Vec<usize> = Vec::new();
    // Only a setting for all links can overwrite several commands.
    let is_for_all_links = matches!(command, Command::SetLink { link: None, .. });
    for (index, earlier) in earlier_commands.iter().enumerate().rev() {
        // The arguments are reversed on purpose: this earlier command set everything that `command` sets, so nothing
        // before it is left to overwrite.
        if is_ended_by(command, earlier.command) {
            indexes.push(index);
            break;
        }
        // A setting for one link is overwritten, unless a later one had already replaced it.
        if is_for_all_links
            && is_ended_by(earlier.command, command)
            && !indexes.iter().any(|&later_index| is_ended_by(earlier.command, earlier_commands[later_index].command))
        {
            indexes.push(index);
        }
    }
    indexes
}

/// Traces the setting at `index` back through the commands that set the same value. Returns their indexes, the latest
/// first, and the position of the fault that the earliest of them replaced.
fn trace_repetitions(
    run: &Run,
    commands: &[TimedCommand],
    mut index: usize,
    kind: FactorKind,
) -> (Vec<usize>, Option<u64>) {
    let mut indexes = vec![index];
    while kind.is_lasting() {
        let TimedCommand { command, at_us, .. } = commands[index];
        let old_indexes = overwritten_indexes(&commands[..index], command);
        let Some(&previous_index) = old_indexes.last().filter(|_| {
            old_indexes.iter().all(|&old_index| sets_same_value(kind, commands[old_index].command, command))
        }) else {
            // The value was new here. What it overwrote was a fault if it was significant and had not expired.
            let is_fault = |old: &TimedCommand| {
                // A command that sets a latency can also end a loss of messages.
                let is_replaced = |old_kind: FactorKind| {
                    old_kind == kind || old_kind.is_collective() && !sets_same_value(old_kind, old.command, command)
                };
                factor_kinds(run, old.command)
                    .into_iter()
                    .any(|old_kind| is_replaced(old_kind) && !old_kind.is_negligible(run, old.command))
                    && old.expiry_us().is_none_or(|end_us| Some(end_us) > at_us)
            };
            return (
                indexes,
                old_indexes.iter().map(|&old_index| commands[old_index]).find(is_fault).map(|old| old.step),
            );
        };
        index = previous_index;
        indexes.push(index);
    }
    (indexes, None)
}

/// The initial disk and network settings as commands, followed by the run's commands that were not refused. Side
/// effects, such as the drops at a partition, are no faults of their own.
fn timed_commands(session: &Session, refused_steps: &[u64]) -> Vec<TimedCommand> {
    let (run, disk) = (session.base(), session.base().extensions.disk);
    let disk_settings = session.sim().ids().flat_map(|replica| {
        [
            Command::SetDurations { replica, durations: disk.durations },
            Command::SetSyncInterval { replica, interval_us: disk.sync_interval_us },
        ]
    });
    let settings = disk_settings.chain([Command::SetLink { link: None, conditions: run.links }]);
    let commands = series_of(session.commands()).flat_map(Series::chosen_commands).map(|placed| TimedCommand {
        command: placed.command,
        step: placed.step + 1,
        at_us: Some(placed.at_us),
    });
    let accepted_commands = commands.filter(|timed| refused_steps.binary_search(&timed.step).is_err());
    settings.map(|command| TimedCommand { command, step: 0, at_us: None }).chain(accepted_commands).collect()
}

/// The factors that act between two positions, in the order of the run. All dropped messages are one factor.
/// `refused_steps` are the positions after the commands that had no effect, and `position_before_time` gives the
/// position of a time.
pub(super) fn factors(
    session: &Session,
    refused_steps: &[u64],
    position_before_time: &dyn Fn(u64) -> u64,
    steps: &Range<u64>,
) -> Vec<Factor> {
    let (run, commands) = (session.base(), timed_commands(session, refused_steps));
    let part_at = |index: usize, kind: FactorKind, replaced_step| {
        let TimedCommand { command, step, .. } = commands[index];
        let expiry_step = commands[index].expiry_us().map_or(u64::MAX, |at_us| position_before_time(at_us) + 1);
        let end_step = || {
            commands[index + 1..]
                .iter()
                .find(|later| is_ended_by(command, later.command))
                .map_or(expiry_step, |later| expiry_step.min(later.step))
        };
        Part { command, step, end_step: if kind.is_lasting() { end_step() } else { step }, replaced_step }
    };
    // Each factor is paired with the time of its first command.
    let mut timed_factors: Vec<(Option<u64>, Factor)> = Vec::new();
    for (index, timed) in commands.iter().enumerate().take_while(|(_, placed)| placed.step <= steps.end) {
        for kind in factor_kinds(run, timed.command)
            .into_iter()
            .filter(|&kind| part_at(index, kind, None).is_active_during(steps))
        {
            // A value that a command leaves unchanged belongs to the command that first set it.
            let (indexes, replaced_step) = trace_repetitions(run, &commands, index, kind);
            let first = commands[indexes[indexes.len() - 1]];
            // The same setting for several links or nodes at one time forms one factor, if its kind is *collective*.
            let is_same_factor = |(start_us, factor): &(Option<u64>, Factor)| {
                let is_alike = *start_us == first.at_us
                    && without_target(factor.parts[0].command) == without_target(first.command);
                factor.kind == kind
                    && (kind == FactorKind::DroppedMessages
                        || is_alike && (kind.is_collective() || factor.step() == first.step))
            };
            let factor_index = timed_factors.iter().rposition(is_same_factor).unwrap_or_else(|| {
                let factor_index = timed_factors
                    .iter()
                    .rposition(|(_, factor)| factor.step() <= first.step)
                    .map_or(0, |earlier_index| earlier_index + 1);
                timed_factors.insert(factor_index, (first.at_us, Factor { kind, parts: Vec::new() }));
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
