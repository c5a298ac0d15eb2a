//! Shrinks a run while preserving its violation or condition: fewer commands, fewer nodes, a more reliable network and
//! shorter waits.
//!
//! Each simplification is tested by a replay, and is kept if the result is still reproduced. Commands keep their times
//! until no more of them can be removed. A command that has become impossible is skipped.

use super::replay::{FoundRun, Player, TimedCommand, depends_on_rule_change, play, timed_commands};
use crate::scenario::Run;
use crate::sim::{Durations, Extensions, LinkConditions};

/// A simpler run may need more events than the original, up to this factor.
const LENGTH_FACTOR_MAX: u64 = 2;
/// How many other seeds are tried.
const SEED_ATTEMPTS: u64 = 30;
/// The smallest amount by which commands are moved, in microseconds.
const SHIFT_MIN_US: u64 = 1_000;

/// The next simplification to try.
#[derive(Clone, Copy, Debug)]
enum ShrinkStep {
    /// Use the default links, which do not lose, duplicate or reorder messages.
    ResetLinks,
    /// Reset all extended settings, or else only the durations or the sync interval.
    ResetExtensions,
    /// Remove one node.
    RemoveNode,
    /// Remove `block_size` commands, starting at the index `from`.
    RemoveActions { from: usize, block_size: usize },
    /// Move a command and all later ones earlier by `by_us`.
    MoveEarlier { command_index: usize, by_us: u64 },
    /// Try `seeds_left` more seeds, and keep one that reproduces the result in fewer events.
    TrySeeds { seeds_left: u64 },
}

/// An incremental shrinker. When it has finished, no single command can be removed.
#[derive(Debug)]
pub struct RunShrinker {
    smallest: FoundRun,
    commands: Vec<TimedCommand>,
    next_step: Option<ShrinkStep>,
    /// The maximum length of a replay, in events.
    events_max: u64,
    /// Whether a simplification was accepted in the current pass.
    has_changed: bool,
    /// Whether the result depends on a rule change. If so, each smaller run must depend on it too.
    needs_rule_change: bool,
}

impl RunShrinker {
    /// # Panics
    /// If the run of `found_run` cannot be opened.
    #[must_use]
    pub fn of(found_run: FoundRun) -> Self {
        let commands = timed_commands(&found_run.run);
        let events_max = found_run.run.position * LENGTH_FACTOR_MAX + 100;
        let needs_rule_change = depends_on_rule_change(&found_run);
        Self {
            smallest: found_run,
            commands,
            next_step: Some(ShrinkStep::ResetLinks),
            events_max,
            has_changed: false,
            needs_rule_change,
        }
    }

    /// The smallest run so far.
    #[must_use]
    pub const fn smallest(&self) -> &FoundRun {
        &self.smallest
    }

    /// Tries one simplification. Returns false if none is left.
    pub fn step(&mut self) -> bool {
        let Some(next_step) = self.next_step else { return false };
        let half_of_commands = self.commands.len().div_ceil(2);
        let start_removing = ShrinkStep::RemoveActions { from: 0, block_size: half_of_commands };
        self.next_step = match next_step {
            ShrinkStep::ResetLinks => {
                let run = &self.smallest.run;
                let links = LinkConditions::default();
                if run.links != links {
                    self.try_candidate(Run { links, ..run.clone() }, self.commands.clone());
                }
                Some(ShrinkStep::ResetExtensions)
            }
            ShrinkStep::ResetExtensions => {
                let run = self.smallest.run.clone();
                let (mut instant_disks, mut reliable_disks) = (run.extensions.clone(), run.extensions.clone());
                (instant_disks.disk.durations, reliable_disks.disk.sync_interval_us) = (Durations::default(), 0);
                let mut simpler_extensions = [Extensions::default(), instant_disks, reliable_disks]
                    .into_iter()
                    .filter(|extensions| *extensions != run.extensions);
                // Stops at the first one that is accepted.
                let _ = simpler_extensions
                    .any(|extensions| self.try_candidate(Run { extensions, ..run.clone() }, self.commands.clone()));
                Some(ShrinkStep::RemoveNode)
            }
            // Quorum sizes mean something else in a smaller cluster.
            ShrinkStep::RemoveNode if self.smallest.run.protocol.quorum().is_some() => Some(start_removing),
            ShrinkStep::RemoveNode => {
                let mut run = self.smallest.run.clone();
                run.replicas -= 1;
                run.names.truncate(run.replicas.into());
                run.starts.truncate(run.replicas.into());
                let is_accepted = run.replicas > 0 && self.try_candidate(run, self.commands.clone());
                Some(if is_accepted { next_step } else { start_removing })
            }
            // All block sizes have been tried. A success may have enabled other simplifications, so the pass starts
            // again.
            ShrinkStep::RemoveActions { block_size: 0, .. } if std::mem::take(&mut self.has_changed) => {
                Some(ShrinkStep::ResetLinks)
            }
            ShrinkStep::RemoveActions { block_size: 0, .. } => Some(self.largest_shift(0)),
            // The end of the commands is reached, so blocks of half the size are next.
            ShrinkStep::RemoveActions { from, block_size } if from >= self.commands.len() => {
                Some(ShrinkStep::RemoveActions { from: 0, block_size: block_size.min(half_of_commands) / 2 })
            }
            ShrinkStep::RemoveActions { from, block_size } => {
                let mut remaining_commands = self.commands.clone();
                remaining_commands.drain(from..(from + block_size).min(remaining_commands.len()));
                let is_accepted = self.try_candidate(self.smallest.run.clone(), remaining_commands);
                Some(ShrinkStep::RemoveActions { from: if is_accepted { from } else { from + block_size }, block_size })
            }
            ShrinkStep::MoveEarlier { command_index, by_us } if by_us < SHIFT_MIN_US => {
                Some(self.largest_shift(command_index + 1))
            }
            ShrinkStep::MoveEarlier { command_index, by_us } => {
                let mut shifted_commands = self.commands.clone();
                shifted_commands[command_index..].iter_mut().for_each(|placed| placed.at_us -= by_us);
                let is_accepted = self.try_candidate(self.smallest.run.clone(), shifted_commands);
                Some(if is_accepted {
                    self.largest_shift(command_index + 1)
                } else {
                    ShrinkStep::MoveEarlier { command_index, by_us: by_us / 2 }
                })
            }
            ShrinkStep::TrySeeds { seeds_left: 0 } => self.has_changed.then_some(ShrinkStep::ResetLinks),
            ShrinkStep::TrySeeds { seeds_left } => {
                let run = self.smallest.run.clone();
                // For this one replay, the limit admits only a shorter run.
                let events_max = std::mem::replace(&mut self.events_max, run.position - 1);
                let is_accepted =
                    self.try_candidate(Run { seed: run.seed.wrapping_add(seeds_left), ..run }, self.commands.clone());
                self.events_max = events_max;
                Some(if is_accepted { start_removing } else { ShrinkStep::TrySeeds { seeds_left: seeds_left - 1 } })
            }
        };
        true
    }

    /// The attempt to move a command to the time of its predecessor. After the last command, other seeds are tried.
    fn largest_shift(&self, command_index: usize) -> ShrinkStep {
        let Some(&TimedCommand { at_us, .. }) = self.commands.get(command_index) else {
            return ShrinkStep::TrySeeds { seeds_left: SEED_ATTEMPTS };
        };
        let previous_us = command_index.checked_sub(1).map_or(0, |previous_index| self.commands[previous_index].at_us);
        ShrinkStep::MoveEarlier { command_index, by_us: at_us - previous_us }
    }

    /// Replays a candidate, and accepts it as the smallest run if it reproduces the result.
    fn try_candidate(&mut self, run: Run, commands: Vec<TimedCommand>) -> bool {
        let found_run = play(&run, &commands, self.smallest.finding, self.events_max);
        let Some(found_run) =
            found_run.filter(|found_run| !self.needs_rule_change || depends_on_rule_change(found_run))
        else {
            return false;
        };
        (self.smallest, self.commands, self.has_changed) = (found_run, commands, true);
        true
    }
}

impl FoundRun {
    /// The smallest run that [`RunShrinker`] finds.
    ///
    /// # Panics
    /// If the run cannot be opened.
    #[must_use]
    pub fn shrunk(self) -> Self {
        let mut shrinker = RunShrinker::of(self);
        while shrinker.step() {}
        shrinker.smallest
    }
}

/// The same run without the command at index `command_index`, played up to the same time.
///
/// # Panics
/// If the run cannot be opened.
#[must_use]
pub fn without_command(run: &Run, command_index: usize) -> Run {
    // The original run is played only to find the time at which it ends.
    let mut original_player = Player::new(run).expect("the run can be opened");
    let mut commands = timed_commands(run);
    let mut original_commands = commands.iter().peekable();
    while original_player.sim.steps() < run.position
        && original_player.perform_or_step(run.replicas, &mut original_commands, &mut Vec::new())
    {}
    let end_us = original_player.sim.now_us();
    commands.remove(command_index);
    let (mut player, mut performed) = (Player::new(run).expect("the run can be opened"), Vec::new());
    let mut commands = commands.iter().peekable();
    while player.sim.next_due_us() <= end_us || commands.peek().is_some() {
        if !player.perform_or_step(run.replicas, &mut commands, &mut performed) {
            break;
        }
    }
    Run { commands: performed, position: player.sim.steps(), ..run.at_start(run.seed) }
}
