//! Makes a run small that shows something: fewer acts, fewer nodes, a gentler network, less waiting.
//!
//! Everything is tried and not reasoned about: the run is played without some of its acts, and if it still shows the same,
//! these acts were not needed. Acts keep their times until only their times are left to change. An act that has become
//! impossible is left out.

use super::play::{Act, FoundRun, Player, acts_of, is_for_want_of_a_rule, play};
use crate::scenario::Run;
use crate::sim::Durations;
use crate::sim::{Extensions, LinkConditions};

/// A smaller run may need more events, but not more than so many times as many.
const LONGER: u64 = 2;
/// How many other seeds are tried.
const SEEDS: u64 = 30;
/// Acts are not moved by less, in microseconds.
const SHORTEST_US: u64 = 1_000;

/// What is tried next.
#[derive(Clone, Copy, Debug)]
enum Try {
    /// Links that lose, double and reorder nothing.
    Gentler,
    /// The default of every extended setting, or else of the durations or the sync interval.
    Unextended,
    /// One node less.
    Smaller,
    /// So many acts less, from one on.
    Fewer { from: usize, size: usize },
    /// An act and all after it, by so much earlier.
    Earlier { act: usize, by_us: u64 },
    /// Other random numbers, so many times, if it all ends after fewer events then.
    Luck { left: u64 },
}

/// A run that becomes smaller as long as somebody lets it. At the end no single act can be left out.
#[derive(Debug)]
pub struct Shrink {
    least: FoundRun,
    /// What [`least`](Self::least) returns.
    #[expect(clippy::disallowed_types, reason = "a released call returns a reference to it")]
    pub(super) released: super::found::Found,
    acts: Vec<Act>,
    next: Option<Try>,
    /// The longest run that is played, in events.
    most: u64,
    /// Whether something was taken since all began to be tried.
    has_changed: bool,
    /// Whether a switched-off rule is to blame, as it has to stay.
    wants_rule: bool,
}

impl Shrink {
    /// # Panics
    /// If the run of `found` cannot be opened.
    #[must_use]
    pub fn of(found: FoundRun) -> Self {
        let acts = acts_of(&found.run);
        let most = found.run.position * LONGER + 100;
        let wants_rule = is_for_want_of_a_rule(&found);
        Self {
            released: found.without_extensions(),
            least: found,
            acts,
            next: Some(Try::Gentler),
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

    /// Tries one thing. False if nothing is left to try.
    pub fn step(&mut self) -> bool {
        let Some(next) = self.next else { return false };
        let half = self.acts.len().div_ceil(2);
        self.next = match next {
            Try::Gentler => {
                let record = &self.least.run;
                let links = LinkConditions::default();
                let _ = record.links != links && self.takes(Run { links, ..record.clone() }, self.acts.clone());
                Some(Try::Unextended)
            }
            Try::Unextended => {
                let run = self.least.run.clone();
                let (mut instant, mut reliable) = (run.extensions.clone(), run.extensions.clone());
                (instant.disk.durations, reliable.disk.sync_interval_us) = (Durations::default(), 0);
                let mut simpler =
                    [Extensions::default(), instant, reliable].into_iter().filter(|it| *it != run.extensions);
                let _ = simpler.any(|extensions| self.takes(Run { extensions, ..run.clone() }, self.acts.clone()));
                Some(Try::Smaller)
            }
            // Quorum sizes mean something else in a smaller cluster.
            Try::Smaller if self.least.run.protocol.quorum().is_some() => Some(Try::Fewer { from: 0, size: half }),
            Try::Smaller => {
                let mut record = self.least.run.clone();
                record.replicas -= 1;
                record.names.truncate(record.replicas.into());
                record.starts.truncate(record.replicas.into());
                let is_taken = record.replicas > 0 && self.takes(record, self.acts.clone());
                Some(if is_taken { next } else { Try::Fewer { from: 0, size: half } })
            }
            Try::Fewer { size: 0, .. } if std::mem::take(&mut self.has_changed) => Some(Try::Gentler),
            Try::Fewer { size: 0, .. } => Some(self.earlier(0)),
            Try::Fewer { from, size } if from >= self.acts.len() => {
                Some(Try::Fewer { from: 0, size: size.min(half) / 2 })
            }
            Try::Fewer { from, size } => {
                let mut fewer = self.acts.clone();
                fewer.drain(from..(from + size).min(fewer.len()));
                let is_taken = self.takes(self.least.run.clone(), fewer);
                Some(Try::Fewer { from: if is_taken { from } else { from + size }, size })
            }
            Try::Earlier { act, by_us } if by_us < SHORTEST_US => Some(self.earlier(act + 1)),
            Try::Earlier { act, by_us } => {
                let mut earlier = self.acts.clone();
                earlier[act..].iter_mut().for_each(|it| it.at_us -= by_us);
                let is_taken = self.takes(self.least.run.clone(), earlier);
                Some(if is_taken { self.earlier(act + 1) } else { Try::Earlier { act, by_us: by_us / 2 } })
            }
            Try::Luck { left: 0 } => self.has_changed.then_some(Try::Gentler),
            Try::Luck { left } => {
                let record = self.least.run.clone();
                let most = std::mem::replace(&mut self.most, record.position - 1);
                let is_taken = self.takes(Run { seed: record.seed.wrapping_add(left), ..record }, self.acts.clone());
                self.most = most;
                Some(if is_taken { Try::Fewer { from: 0, size: half } } else { Try::Luck { left: left - 1 } })
            }
        };
        true
    }

    /// Tries to move an act to the one before it, if there is such an act.
    fn earlier(&self, act: usize) -> Try {
        let Some(&Act { at_us, .. }) = self.acts.get(act) else { return Try::Luck { left: SEEDS } };
        let before_us = act.checked_sub(1).map_or(0, |before| self.acts[before].at_us);
        Try::Earlier { act, by_us: at_us - before_us }
    }

    /// Plays a run; if it shows the same, it is the smallest now.
    fn takes(&mut self, record: Run, acts: Vec<Act>) -> bool {
        let found = play(&record, &acts, self.least.shows, self.most);
        let Some(found) = found.filter(|found| !self.wants_rule || is_for_want_of_a_rule(found)) else { return false };
        (self.least, self.acts, self.has_changed) = (found, acts, true);
        self.released = self.least.without_extensions();
        true
    }
}

impl FoundRun {
    /// The smallest run that [`Shrink`] finds.
    ///
    /// # Panics
    /// If the run cannot be opened.
    #[must_use]
    pub fn shrunk(self) -> Self {
        let mut shrink = Shrink::of(self);
        while shrink.step() {}
        shrink.least
    }
}

/// The same run without one of its acts, until the same time.
///
/// # Panics
/// If the run cannot be opened.
#[must_use]
pub fn without_action(record: &Run, act: usize) -> Run {
    let mut end = Player::new(record).expect("the run can be opened");
    let mut acts = acts_of(record);
    let mut all = acts.iter().peekable();
    while end.sim.steps() < record.position && end.go(record.replicas, &mut all, &mut Vec::new()) {}
    let end_us = end.sim.now_us();
    acts.remove(act);
    let (mut player, mut commands) = (Player::new(record).expect("the run can be opened"), Vec::new());
    let mut acts = acts.iter().peekable();
    while player.sim.next_due_us() <= end_us || acts.peek().is_some() {
        if !player.go(record.replicas, &mut acts, &mut commands) {
            break;
        }
    }
    Run { commands, position: player.sim.steps(), ..record.at_start(record.seed) }
}
