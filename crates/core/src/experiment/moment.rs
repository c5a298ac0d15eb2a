//! Lets an experiment start from the state that the user is looking at ([`Preset::CurrentMoment`]).
//!
//! Each [trial](super::Trial) needs that state with other random numbers. Normally it is rebuilt from a [`Table`] of
//! the nodes' terms, votes and logs. A table has no messages in flight, so to keep those, the original run is continued
//! with a new seed instead.

use super::design::{Design, Preset, Setting};
use crate::raft::{Family, ReplicaId, ReplicaSet, RoleKind};
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::{Column, Table, evaluate};
use crate::sim::{Command, EventName, Placed, Stream, scale};

/// The captured state that all trials start from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    /// The state, from which a trial without messages in flight is built.
    table: Table,
    /// The commands that restore what a table does not hold: the [extensions](crate::sim::Extensions), such as disk
    /// speeds.
    extension_changes: Vec<Command>,
    /// If messages are kept: the run up to the moment, and the nodes that get new timers.
    original: Option<(Run, ReplicaSet)>,
}

/// The nodes whose running election timers the user has set or moved.
fn nodes_with_fixed_timers(session: &Session) -> ReplicaSet {
    let has_fixed_timer = |&id: &ReplicaId| {
        let last_timer_command = session.commands().iter().rfind(|placed| match placed.command {
            Command::SetTimeout { replica, .. } | Command::PushBack { event: EventName::Timer { replica, .. }, .. } => {
                replica == id
            }
            command => matches!(command, Command::SpaceTimers { .. }),
        });
        // A run that was built from a table edits the roles right after setting the timers, so look after those edits.
        let is_edit = |placed: &&Placed| matches!(placed.command, Command::Edit { .. });
        let Some(&Placed { step, at_us, .. }) = last_timer_command else { return false };
        let last_edit = session.commands().iter().filter(is_edit).rfind(|placed| placed.at_us == at_us);
        let set_at_step = last_edit.map_or(step, |edit| edit.step.max(step));
        // `campaign` identifies the node's pending election timer, which must still be the one that the user set.
        let timer = session.after_step(set_at_step + 1).and_then(|sim| sim.campaign(id));
        timer.is_some() && timer == session.sim().campaign(id)
    };
    session.sim().ids().filter(has_fixed_timer).collect()
}

impl Moment {
    pub fn capture(base_run: &Run, design: &Design) -> Result<Self, InputError> {
        let session = Session::from_run(base_run.clone())?;
        let session = session.ending_at(session.position());
        let (sim, mut table) = (session.sim(), Table::at_moment(&session));
        let nodes_with_kept_timers =
            if design.keep_timers { nodes_with_fixed_timers(&session) } else { ReplicaSet::default() };
        // A node whose timeout cell is empty draws a random timeout.
        for (_, row) in sim.ids().zip(&mut table.rows).filter(|&(id, _)| !nodes_with_kept_timers.contains(id)) {
            row.set(Column::Timeout, "");
        }
        // The fetch timeout of a KRaft follower is not random.
        let has_random_timeout = |id| {
            base_run.protocol.family() == Family::Classic
                || sim.status(id).is_some_and(|status| status.role != RoleKind::Follower)
        };
        let nodes_with_new_timers =
            sim.ids().filter(|&id| !nodes_with_kept_timers.contains(id) && has_random_timeout(id)).collect();
        let original =
            design.keep_messages.then(|| (Run { chapters: Vec::new(), ..session.run() }, nodes_with_new_timers));
        Ok(Self { table, extension_changes: sim.extension_changes(), original })
    }

    /// The base run with the link conditions of this moment.
    pub fn run_with_links(&self, base_run: &Run) -> Run {
        Run { links: self.table.settings().links, ..base_run.clone() }
    }

    /// The run from which one trial starts: the captured state, with the settings and the seed of `trial_run`.
    pub fn trial_start(&self, trial_run: &Run, setting: &Setting) -> Result<Run, InputError> {
        let extension_changes = self.extension_changes.iter().map(|&command| match command {
            Command::SetDurations { replica, mut durations } if setting.sync_ms.is_some() => {
                durations.sync_us = trial_run.extensions.disk.durations.sync_us;
                Command::SetDurations { replica, durations }
            }
            command => command,
        });
        if let Some((original_run, nodes_with_new_timers)) = &self.original {
            return continuation(original_run, *nodes_with_new_timers, trial_run, setting);
        }
        let mut table = self.table.clone();
        table.set_settings(trial_run);
        let message = "a run with this setting cannot start from the current moment";
        let mut run = evaluate(&table).run.ok_or_else(|| InputError::new(Code::CannotBeDone, "protocol", message))?;
        for command in extension_changes {
            run.commands.push(Placed::manual(run.position, run.playhead_us, command));
            // Each command is one more step, so the recorded hash of the final state no longer applies.
            (run.position, run.digest) = (run.position + 1, None);
        }
        Ok(run)
    }
}

/// Continues the original run with a new random seed. The setting may change only values that a command can change.
fn continuation(
    run: &Run,
    nodes_with_new_timers: ReplicaSet,
    trial_run: &Run,
    setting: &Setting,
) -> Result<Run, InputError> {
    if trial_run.protocol != run.protocol {
        let message =
            "with the messages in flight kept, a setting cannot change the protocol, its rules or its timeouts";
        return Err(InputError::new(Code::Contradiction, "protocol", message));
    }
    let mut session = Session::from_run(run.clone())?;
    let mut commands = Vec::new();
    if setting.latency_ms.is_some() || setting.loss_percent.is_some() {
        commands.push(Command::SetLink { link: None, conditions: trial_run.links });
    }
    for replica in session.sim().ids().filter(|_| setting.sync_ms.is_some()) {
        let mut durations = session.sim().disk_settings(replica).durations;
        durations.sync_us = trial_run.extensions.disk.durations.sync_us;
        commands.push(Command::SetDurations { replica, durations });
    }
    commands.push(Command::Reseed { seed: u32::try_from(trial_run.seed % (1 << 32)).unwrap_or(0) });
    let [timeout_min_us, timeout_max_us] = Preset::CurrentMoment
        .defaults_for(run)
        .election_timeout_ms
        .unwrap_or_default()
        .map(|ms| ms.saturating_mul(1_000));
    // Random streams are keyed by network link. No node has these ids, so this stream is independent of the run's.
    let mut random = Stream::of_link(trial_run.seed, ReplicaId(31), ReplicaId(30));
    for replica in nodes_with_new_timers.iter() {
        commands.push(Command::SetTimeout {
            replica,
            after_us: timeout_min_us + scale(random.draw(), timeout_max_us - timeout_min_us),
        });
    }
    for command in commands {
        // A leader or a node that is down has no timer to set.
        let _ = session.act_without_undo(command);
    }
    Ok(session.run())
}
