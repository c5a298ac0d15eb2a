//! Takes a fault or another [factor](super::Factor) out of a replay, to test whether it is a cause.
//!
//! If the fault's command still lies ahead, [`harmless_replacement`] neutralises it. If the fault is already active when
//! the replay starts, [`ending_commands`] ends it, for example by restarting a crashed node.

use super::factor::{FactorKind, high_latency_us};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Groups, LinkConditions, PPM, client_id};

/// A link's conditions without its message loss or without its high latency, depending on `kind`.
fn healthy_conditions(run: &Run, kind: FactorKind, conditions: LinkConditions) -> LinkConditions {
    if kind == FactorKind::MessageLoss {
        return LinkConditions { loss_ppm: 0, ..conditions };
    }
    // Use the run's initial latency or the default one. If both count as high, use one well below that threshold.
    let threshold_us = high_latency_us(run);
    let baseline =
        [run.links, LinkConditions::default()].into_iter().find(|baseline| baseline.latency_max_us <= threshold_us);
    let (latency_min_us, latency_max_us) = baseline
        .map_or((threshold_us / 8, threshold_us / 4), |baseline| (baseline.latency_min_us, baseline.latency_max_us));
    LinkConditions { latency_min_us, latency_max_us, ..conditions }
}

/// The command to perform instead of `command` when its factor of this kind is omitted, or `None` to skip it. Skipping is
/// not always enough: the command may have replaced an earlier fault of its kind, which must still end.
pub(super) fn harmless_replacement(session: &Session, kind: FactorKind, mut command: Command) -> Option<Command> {
    // An command's `place` is the node or client that it affects.
    let (sim, target_id) = (session.sim(), command.place());
    match (&mut command, kind) {
        (_, FactorKind::DataLoss) => return Some(Command::Restart { replica: target_id, is_wiped: false }),
        (Command::SetDurations { durations, .. }, FactorKind::SyncTime) => durations.sync_us = 0,
        (Command::SetDurations { durations, .. }, FactorKind::ApplyTime) => durations.apply_us = 0,
        (Command::SetDurations { durations, .. }, _) => durations.snapshot_us = 0,
        (Command::SetLink { conditions, .. }, _) => {
            *conditions = healthy_conditions(session.base(), kind, *conditions);
        }
        // Such an id belongs to a client, which has links but no disk or clock.
        _ if target_id.0 >= sim.replicas() && kind != FactorKind::BlockedLinks => return None,
        // In the remaining cases, an earlier fault of the same kind is active, and the command now ends it.
        (Command::StallDisk { duration_us, .. }, _)
            if sim.stalled_until_us(target_id, session.playhead_us()).is_some() =>
        {
            *duration_us = 0;
        }
        (Command::SetSyncInterval { interval_us, .. }, _) if sim.sync_interval_us(target_id) > 0 => *interval_us = 0,
        (Command::SetClock { rate_ppm, .. }, _) if sim.clock(target_id).rate_ppm != PPM => {
            *rate_ppm = PPM;
        }
        (Command::Partition { groups }, _) if *sim.groups() != Groups::default() => {
            *groups = Groups::default();
        }
        (Command::SetCut { to, is_cut, .. }, _) if sim.has_link(target_id, *to) && sim.is_cut(target_id, *to) => {
            *is_cut = false;
        }
        _ => return None,
    }
    Some(command)
}

/// Ends the loss or the latency that was set for all links, except where a link has another value by now.
fn end_on_all_links(session: &Session, kind: FactorKind, faulty_conditions: LinkConditions) -> Vec<Command> {
    let sim = session.sim();
    let severity = |conditions: LinkConditions| {
        if kind == FactorKind::MessageLoss { conditions.loss_ppm } else { conditions.latency_max_us }
    };
    let endpoints = || sim.ids().chain((0..).take(sim.clients().len()).map(client_id));
    let links = || {
        endpoints().flat_map(|from| endpoints().map(move |to| (from, to))).filter(|&(from, to)| sim.has_link(from, to))
    };
    let repaired_conditions = |(from, to)| {
        let conditions = sim.link(from, to);
        if severity(conditions) == severity(faulty_conditions) {
            healthy_conditions(session.base(), kind, conditions)
        } else {
            conditions
        }
    };
    // One command sets all links to the repaired conditions. Further commands restore the links that differ.
    let Some(common_conditions) = links()
        .find(|&(from, to)| severity(sim.link(from, to)) == severity(faulty_conditions))
        .map(repaired_conditions)
    else {
        return Vec::new();
    };
    let exceptions = links()
        .filter(|&link| repaired_conditions(link) != common_conditions)
        .map(|link| (Some(link), repaired_conditions(link)));
    [(None, common_conditions)]
        .into_iter()
        .chain(exceptions)
        .map(|(link, conditions)| Command::SetLink { link, conditions })
        .collect()
}

/// The commands that end a factor that an earlier command has introduced.
pub(super) fn ending_commands(session: &Session, kind: FactorKind, mut command: Command) -> Vec<Command> {
    let (sim, replica) = (session.sim(), command.place());
    match &mut command {
        Command::Crash { .. } | Command::Shutdown { .. } | Command::FailTask { .. } => {
            return vec![Command::Restart { replica, is_wiped: false }];
        }
        Command::Pause { .. } => return vec![Command::Resume { replica }],
        Command::SetHeld { is_held, .. } => {
            *is_held = false;
            return vec![command];
        }
        Command::SetLink { link: None, conditions } => {
            return end_on_all_links(session, kind, *conditions);
        }
        // One command can set both loss and latency. Start from the current values, in case the other of the two has
        // been ended already.
        Command::SetLink { link: Some((from, to)), conditions } => *conditions = sim.link(*from, *to),
        Command::SetDurations { durations, .. } if replica.0 < sim.replicas() => {
            *durations = sim.disk_settings(replica).durations;
        }
        _ => {}
    }
    harmless_replacement(session, kind, command).into_iter().collect()
}
