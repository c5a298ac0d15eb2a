//! Shrinks a run while preserving its violation or condition: fewer actions, fewer nodes, a more reliable network and
//! shorter waits.
//!
//! Each simplification is tested by a replay, and is kept if the result is still reproduced. Actions keep their times
//! until no more of them can be removed. An action that has become impossible is skipped.

use super::play::{FoundRun, Player, TimedAction, depends_on_rule_change, play, timed_actions};
use crate::scenario::Run;
use crate::sim::Durations;
use crate::sim::{Extensions, LinkConditions};

/// A simpler run may need more events than the original, up to this factor.
const LENGTH_FACTOR_MAX: u64 = 2;
/// How many other seeds are tried.
const SEEDS: u64 = 30;
/// The smallest amount by which actions are moved, in microseconds.
const SHIFT_MIN_US: u64 = 1_000;

/// The next simplification to try.
#[derive(Clone, Copy, Debug)]
enum ShrinkStep {
    /// Use the default links, which do not lose, duplicate or reorder messages.
    Gentler,
    /// Reset all extended settings, or else only the durations or the sync interval.
    Unextended,
    /// Remove one node.
    Smaller,
    /// Remove `size` actions, starting at the index `from`.
    Fewer { from: usize, size: usize },
    /// Move an action and all later ones earlier by `by_us`.
    Earlier { act: usize, by_us: u64 },
    /// Try `left` more seeds, and keep one that reproduces the result in fewer events.
    Luck { left: u64 },
}

/// An incremental shrinker. When it has finished, no single action can be removed.
#[derive(Debug)]
pub struct RunShrinker {
    least: FoundRun,
    /// The value that [`least`](Self::least) returns.
    #[expect(deprecated, reason = "a released call returns a reference to it")]
    pub(super) released: super::found::Found,
    acts: Vec<TimedAction>,
    next: Option<ShrinkStep>,
    /// The maximum length of a replay, in events.
    most: u64,
    /// Whether a simplification was accepted in the current pass.
    has_changed: bool,
    /// Whether the result depends on a rule change. If so, each smaller run must depend on it too.
    wants_rule: bool,
}

impl RunShrinker {
    /// # Panics
    /// If the run of `found` cannot be opened.
    #[must_use]
    pub fn of(found: FoundRun) -> Self {
        let acts = timed_actions(&found.run);
        let most = found.run.position * LENGTH_FACTOR_MAX + 100;
        let wants_rule = depends_on_rule_change(&found);
        Self {
            released: found.without_extensions(),
            least: found,
            acts,
            next: Some(ShrinkStep::Gentler),
            most,
            has_changed: false,
            wants_rule,
        }
    }

    /// The smallest run so far.
    #[must_use]
    pub const fn smallest(&self) -> &FoundRun {
        &self.least
    }

    /// Tries one simplification. Returns false if none is left.
    pub fn step(&mut self) -> bool {
        let Some(next) = self.next else { return false };
        let half = self.acts.len().div_ceil(2);
        self.next = match next {
            ShrinkStep::Gentler => {
                let record = &self.least.run;
                let links = LinkConditions::default();
                let _ = record.links != links && self.try_candidate(Run { links, ..record.clone() }, self.acts.clone());
                Some(ShrinkStep::Unextended)
            }
            ShrinkStep::Unextended => {
                let run = self.least.run.clone();
                let (mut instant, mut reliable) = (run.extensions.clone(), run.extensions.clone());
                (instant.disk.durations, reliable.disk.sync_interval_us) = (Durations::default(), 0);
                let mut simpler =
                    [Extensions::default(), instant, reliable].into_iter().filter(|it| *it != run.extensions);
                let _ =
                    simpler.any(|extensions| self.try_candidate(Run { extensions, ..run.clone() }, self.acts.clone()));
                Some(ShrinkStep::Smaller)
            }
            // Quorum sizes mean something else in a smaller cluster.
            ShrinkStep::Smaller if self.least.run.protocol.quorum().is_some() => {
                Some(ShrinkStep::Fewer { from: 0, size: half })
            }
            ShrinkStep::Smaller => {
                let mut record = self.least.run.clone();
                record.replicas -= 1;
                record.names.truncate(record.replicas.into());
                record.starts.truncate(record.replicas.into());
                let is_taken = record.replicas > 0 && self.try_candidate(record, self.acts.clone());
                Some(if is_taken { next } else { ShrinkStep::Fewer { from: 0, size: half } })
            }
            ShrinkStep::Fewer { size: 0, .. } if std::mem::take(&mut self.has_changed) => Some(ShrinkStep::Gentler),
            ShrinkStep::Fewer { size: 0, .. } => Some(self.shift_attempt(0)),
            ShrinkStep::Fewer { from, size } if from >= self.acts.len() => {
                Some(ShrinkStep::Fewer { from: 0, size: size.min(half) / 2 })
            }
            ShrinkStep::Fewer { from, size } => {
                let mut fewer = self.acts.clone();
                fewer.drain(from..(from + size).min(fewer.len()));
                let is_taken = self.try_candidate(self.least.run.clone(), fewer);
                Some(ShrinkStep::Fewer { from: if is_taken { from } else { from + size }, size })
            }
            ShrinkStep::Earlier { act, by_us } if by_us < SHIFT_MIN_US => Some(self.shift_attempt(act + 1)),
            ShrinkStep::Earlier { act, by_us } => {
                let mut earlier = self.acts.clone();
                earlier[act..].iter_mut().for_each(|it| it.at_us -= by_us);
                let is_taken = self.try_candidate(self.least.run.clone(), earlier);
                Some(if is_taken { self.shift_attempt(act + 1) } else { ShrinkStep::Earlier { act, by_us: by_us / 2 } })
            }
            ShrinkStep::Luck { left: 0 } => self.has_changed.then_some(ShrinkStep::Gentler),
            ShrinkStep::Luck { left } => {
                let record = self.least.run.clone();
                let most = std::mem::replace(&mut self.most, record.position - 1);
                let is_taken =
                    self.try_candidate(Run { seed: record.seed.wrapping_add(left), ..record }, self.acts.clone());
                self.most = most;
                Some(if is_taken {
                    ShrinkStep::Fewer { from: 0, size: half }
                } else {
                    ShrinkStep::Luck { left: left - 1 }
                })
            }
        };
        true
    }

    /// The attempt to move an action to the time of its predecessor. After the last action, other seeds are tried.
    fn shift_attempt(&self, act: usize) -> ShrinkStep {
        let Some(&TimedAction { at_us, .. }) = self.acts.get(act) else { return ShrinkStep::Luck { left: SEEDS } };
        let before_us = act.checked_sub(1).map_or(0, |before| self.acts[before].at_us);
        ShrinkStep::Earlier { act, by_us: at_us - before_us }
    }

    /// Replays a candidate, and accepts it as the smallest run if it reproduces the result.
    fn try_candidate(&mut self, record: Run, acts: Vec<TimedAction>) -> bool {
        let found = play(&record, &acts, self.least.shows, self.most);
        let Some(found) = found.filter(|found| !self.wants_rule || depends_on_rule_change(found)) else { return false };
        (self.least, self.acts, self.has_changed) = (found, acts, true);
        self.released = self.least.without_extensions();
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
        let mut shrink = RunShrinker::of(self);
        while shrink.step() {}
        shrink.least
    }
}

/// The same run without the action at index `action_index`, played up to the same time.
///
/// # Panics
/// If the run cannot be opened.
#[must_use]
pub fn without_action(record: &Run, act: usize) -> Run {
    let mut end = Player::new(record).expect("the run can be opened");
    let mut acts = timed_actions(record);
    let mut all = acts.iter().peekable();
    while end.sim.steps() < record.position && end.perform_or_step(record.replicas, &mut all, &mut Vec::new()) {}
    let end_us = end.sim.now_us();
    acts.remove(act);
    let (mut player, mut commands) = (Player::new(record).expect("the run can be opened"), Vec::new());
    let mut acts = acts.iter().peekable();
    while player.sim.next_due_us() <= end_us || acts.peek().is_some() {
        if !player.perform_or_step(record.replicas, &mut acts, &mut commands) {
            break;
        }
    }
    Run { commands, position: player.sim.steps(), ..record.at_start(record.seed) }
}
