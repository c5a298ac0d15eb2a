//! Finds the crashes, pauses and disk stalls without which a violation does not occur.
//!
//! The protocol must tolerate these *interruptions*, so they are never blamed. But a reader cannot follow the
//! [chain](super::Chain) without them, as when a voter breaks a lease only because it has restarted.

use super::builder::Builder;
use super::chain::{Effect, Link};
use super::endings::mentions_command;
use super::factor::{Factor, FactorKind};
use super::replay::{Episode, Replay};

/// In a run with many faults, omitting any early one changes everything after it. So only the latest are shown.
const INTERRUPTIONS_SHOWN: usize = 3;
/// How many events before the violation are searched.
const SEARCHED_EVENTS_MAX: u64 = 5_000;
const REPLAYED_EVENTS_MAX: u64 = 100_000;

#[derive(Clone, Debug)]
pub(super) struct InterruptionSearch {
    episode: Episode,
    /// In the order of the run.
    untested_factors: Vec<Factor>,
    /// The factor that `replay` omits. The first replay omits none, and must reproduce the violation.
    omitted_factor: Option<Factor>,
    replay: Replay,
    necessary_factors: Vec<Factor>,
    event_budget: u64,
}

impl InterruptionSearch {
    /// `end` is the position after the violation. `None` if there is nothing to test.
    pub fn new(builder: &Builder<'_>, end: u64) -> Option<Self> {
        use FactorKind::{Crash, DiskStall, Pause, Shutdown};
        let earliest_start = end.saturating_sub(SEARCHED_EVENTS_MAX).max(builder.journal.start);
        let mut untested_factors = builder.factors(&(earliest_start..end));
        untested_factors.retain(|factor| matches!(factor.kind, Crash | Shutdown | Pause | DiskStall));
        let start = (untested_factors.first()?.step() - 1).max(earliest_start);
        let episode = Episode::new(builder.session, builder.journal, Effect::Violation, start, end);
        Some(Self {
            replay: Replay::new(&episode, Vec::new(), 0),
            episode,
            untested_factors,
            omitted_factor: None,
            necessary_factors: Vec::new(),
            event_budget: REPLAYED_EVENTS_MAX,
        })
    }

    /// Replays about this many events. Once it has finished, returns the necessary interruptions that `links` lack.
    pub fn advance(&mut self, event_count: u64, links: &[Link]) -> Option<Vec<Factor>> {
        self.untested_factors.retain(|factor| !links.iter().any(|link| mentions_command(link, factor)));
        let mut slice_budget = event_count.min(self.event_budget);
        self.event_budget -= slice_budget;
        while self.necessary_factors.len() < INTERRUPTIONS_SHOWN {
            match (self.replay.advance(&self.episode, &mut slice_budget), &self.omitted_factor) {
                (None, _) if self.event_budget > 0 => return None,
                (None, _) | (Some(false), None) => break,
                (Some(false), Some(factor)) => self.necessary_factors.push(factor.clone()),
                (Some(true), _) => {}
            }
            let Some(factor) = self.untested_factors.pop() else { break };
            self.replay = Replay::new(&self.episode, vec![factor.clone()], 0);
            self.omitted_factor = Some(factor);
        }
        Some(std::mem::take(&mut self.necessary_factors))
    }
}
