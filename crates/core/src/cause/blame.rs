//! Tests which [factors](Factor) of a run, such as crashes and partitions, are to blame for an [`Effect`], such as a
//! lost write.
//!
//! This file chooses the suspected factors, and runs the replays without them that [`Evidence::verdict`] asks for. The
//! replays run a slice at a time, so that the page stays responsive.
//!
//! The [`Builder`] has already traced the chain of events that led to the effect. Its *onset* is the last position
//! before anything in that chain went wrong. A *continuation* is one choice of random numbers for a replay.

use super::builder::Builder;
use super::chain::{Blame, Effect};
use super::factor::{Factor, FactorKind};
use super::journal::{ANY_STEP, Change, Fact};
use super::lifetime::factors;
use super::replay::{Episode, Replay};
use super::verdict::{CONTINUATIONS, Evidence, FactorSet, Trial};
use crate::explain::is_superseded;
use crate::moves::{SeriesKind, series_at};
use crate::sim::Command;
use std::collections::BTreeMap;
use std::ops::Range;

/// The most events that may be replayed to explain one effect.
pub const REPLAYED_EVENTS_MAX: u64 = 500_000;
/// How many events are deducted from the budget for setting up a replay.
const REPLAY_SETUP_EVENTS: u64 = 200;
/// How many events before [`Builder::onset`] the replays may start. A replay that starts before a fault can omit it
/// altogether, instead of only ending it.
const EVENTS_BEFORE_ONSET_MAX: u64 = 2_000;

/// A search in progress for the causes of one effect.
#[derive(Clone, Debug)]
pub(super) struct CauseSearch {
    pub episode: Episode,
    /// The factors that are active during the episode. Bit `i` of a [`FactorSet`] stands for `factors[i]`.
    factors: Vec<Factor>,
    evidence: Evidence,
    /// The replay in progress.
    replay: Option<(Trial, Replay)>,
    /// How many more events may be replayed.
    event_budget: u64,
}

pub(super) enum Progress {
    Unfinished,
    /// The budget ran out, or there are more factors than a [`FactorSet`] can hold.
    Abandoned,
    /// Contains `None` if the replays established no cause.
    Finished(Option<Blame>),
}

impl Builder<'_> {
    /// The factors that are active at some time during `steps`.
    pub fn factors(&self, steps: &Range<u64>) -> Vec<Factor> {
        factors(self.session, &self.journal.refused_steps, &|at_us| self.journal.position_before_time(at_us), steps)
    }

    /// Whether a significant factor would explain one of the chain's clues, as a partition explains a missing
    /// heartbeat.
    pub fn matches_a_clue(&self, factor: &Factor) -> bool {
        !factor.is_negligible(self.session.base()) && self.clues.iter().any(|clue| factor.explains(clue))
    }

    /// Whether a factor may have caused an effect that developed between the positions `onset` and `end`.
    fn is_suspect(&self, factor: &Factor, effect: Effect, onset: u64, end: u64) -> bool {
        use FactorKind::{BlockedLinks, Crash, MessageLoss, Partition, Pause, Shutdown};
        match (effect, factor.kind) {
            // Only a broken assumption can cause a violation. Raft tolerates all other faults.
            (Effect::Violation, FactorKind::DataLoss | FactorKind::SyncInterval) => {
                factor.is_active_during(&(onset..end))
            }
            (Effect::Violation, FactorKind::Clock) => self.matches_a_clue(factor),
            (Effect::Violation, _) => false,
            _ if factor.is_negligible(self.session.base()) => false,
            _ if self.matches_a_clue(factor) => true,
            // A lost quorum or a stall is a state, so only faults that are still active at the end can explain it.
            // Random message loss never cuts off a quorum for good.
            (Effect::NoQuorum, _) if factor.is_random() => false,
            (Effect::NoQuorum, Crash | Shutdown | Pause | Partition | BlockedLinks | MessageLoss)
            | (Effect::Stall, _) => factor.is_active_during(&(end..end)),
            (Effect::NoQuorum, _) | (_, FactorKind::MembershipChange) => false,
            _ => factor.is_active_during(&(onset..end)),
        }
    }

    /// The event that has settled an effect before the chain's last one, as a crash ends a leadership long before the
    /// successor is elected, and a commit dooms a write before it is deleted.
    fn settling_fact(&self, effect: Effect) -> Option<&Fact> {
        match effect {
            Effect::Election { term, .. } => self.leadership_end(self.latest_leadership(term, ANY_STEP)?),
            Effect::Loss { entry } => self
                .journal
                .first_fact(&|fact| matches!(fact.change, Change::Committed { end, .. } if end > entry.offset))
                .filter(|commit| is_superseded(&self.sim_after_fact(commit), entry.offset, entry.entry())),
            _ => None,
        }
    }

    /// Whether an effect follows from the faults alone, whoever leads and whenever the messages arrive.
    fn is_independent_of_timing(&self, effect: Effect) -> bool {
        // These commands take several messages to complete, so their result depends on timing.
        let is_gradual = |command| matches!(command, Command::ChangeMembers { .. } | Command::Shutdown { .. });
        effect == Effect::NoQuorum
            && !self.session.sim().has_lost_a_disk()
            && !self.session.commands().iter().any(|placed| is_gradual(placed.command))
    }

    /// The position at which the replays branch off the run: `onset`, or just before a suspect if that is earlier. It
    /// is kept as late as possible, because a replay that elects another leader changes the meaning of each later
    /// command.
    fn start_of_replays(&self, suspects: &[Factor], effect: Effect, onset: u64) -> u64 {
        let is_independent_of_timing = self.is_independent_of_timing(effect);
        let last_election = self
            .journal
            .last_fact(onset, &|fact| !is_independent_of_timing && matches!(fact.change, Change::Elected { .. }));
        let earliest_start =
            last_election.map_or(0, |fact| fact.step).max(onset.saturating_sub(EVENTS_BEFORE_ONSET_MAX));
        let candidate_starts = suspects.iter().filter_map(|factor| {
            let first_active_part =
                factor.parts.iter().find(|part| part.is_active_during(&(onset..u64::MAX))).unwrap_or(&factor.parts[0]);
            // An instantaneous fault can be omitted only by starting before it. A lasting one can also be ended at the
            // start, so the replays go back for it only if it is relevant and recent.
            let should_omit_entirely = self.matches_a_clue(factor) || is_independent_of_timing;
            first_active_part
                .step
                .checked_sub(1)
                .filter(|&step| !factor.kind.is_lasting() || should_omit_entirely && step >= earliest_start)
        });
        let start = candidate_starts.fold(onset, u64::min).max(self.earliest_replay_start());
        // A replay can finish a round, but must make any other move as a whole.
        match series_at(self.session.commands(), start + 1) {
            Some(series) if series.kind != SeriesKind::Deliveries => series.start(),
            _ => start,
        }
    }

    /// Prepares the search for the causes of an effect. `end` is the position after the effect. Returns `None` if there
    /// is no suspect.
    pub fn search_for_causes(&self, effect: Effect, end: u64) -> Option<CauseSearch> {
        let (session, journal) = (self.session, self.journal);
        let onset = self.onset.min(end).max(self.earliest_replay_start());
        // What comes after a result is no cause of it.
        let result_step = self.settling_fact(effect).map_or(end, |fact| fact.step);
        let is_suspect = |factor: &Factor| factor.step() <= result_step && self.is_suspect(factor, effect, onset, end);
        let suspects: Vec<Factor> =
            self.factors(&(self.earliest_replay_start()..end)).into_iter().filter(is_suspect).collect();
        if suspects.is_empty() {
            return None;
        }
        let start = self.start_of_replays(&suspects, effect, onset);
        let mut factors = self.factors(&(start..end));
        factors.retain(|factor| factor.kind != FactorKind::MembershipChange || is_suspect(factor));
        let factor_set_where = |predicate: &dyn Fn(&Factor) -> bool| {
            (0..FactorSet::BITS)
                .zip(&factors)
                .filter(|(_, factor)| predicate(factor))
                .fold(0, |factor_set, (index, _)| factor_set | 1 << index)
        };
        let last_observed_step =
            factors.iter().rfind(|factor| is_suspect(factor) && self.matches_a_clue(factor)).map_or(0, Factor::step);
        let evidence = Evidence {
            all_factors: factor_set_where(&|_| true),
            suspects: factor_set_where(&is_suspect),
            later_factors: factor_set_where(&|factor| factor.step() > result_step),
            observed_factors: factor_set_where(&|factor| is_suspect(factor) && self.matches_a_clue(factor)),
            // These are plausible causes even though no clue points to them.
            evident_factors: factor_set_where(&|factor| {
                effect == Effect::Stall || factor.kind.disconnects() && factor.step() < last_observed_step
            }),
            random_factors: factor_set_where(&Factor::is_random),
            // These effects are tested only with the run's own random numbers.
            is_exact: matches!(effect, Effect::NoQuorum | Effect::Violation),
            // If timing does not matter, one other seed beside the run's own is confirmation enough.
            continuation_count: if self.is_independent_of_timing(effect) { 2 } else { CONTINUATIONS },
            results: BTreeMap::new(),
        };
        // With too many factors for a set, the empty budget abandons the search at once.
        let event_budget = if factors.len() > FactorSet::BITS as usize { 0 } else { REPLAYED_EVENTS_MAX };
        Some(CauseSearch {
            episode: Episode::new(session, journal, effect, start, end),
            factors,
            evidence,
            replay: None,
            event_budget,
        })
    }
}

impl CauseSearch {
    fn factors_in(&self, factor_set: FactorSet) -> Vec<Factor> {
        (0..FactorSet::BITS)
            .zip(&self.factors)
            .filter(|(index, _)| factor_set >> index & 1 == 1)
            .map(|(_, factor)| factor.clone())
            .collect()
    }

    /// Replays about this many events. The verdict does not depend on how the work is divided.
    pub fn advance(&mut self, event_count: u64) -> Progress {
        let budget_after_slice = self.event_budget.saturating_sub(event_count);
        while self.event_budget > budget_after_slice {
            if let Some((trial, replay)) = &mut self.replay {
                let mut slice_budget = self.event_budget - budget_after_slice;
                if let Some(has_effect) = replay.advance(&self.episode, &mut slice_budget) {
                    let is_conclusive = !replay.is_inconclusive(has_effect);
                    self.evidence.results.insert(*trial, is_conclusive.then_some(has_effect));
                    self.replay = None;
                }
                self.event_budget = budget_after_slice + slice_budget;
                continue;
            }
            match self.evidence.verdict() {
                Ok(verdict) => {
                    let Episode { effect, start_session: ref start, end_us, .. } = self.episode;
                    // The page already shows a diagnosis for a stall, so its causes must include a factor that this
                    // diagnosis points to.
                    let agrees_with_diagnosis = |factor_set: FactorSet| {
                        effect != Effect::Stall || factor_set & self.evidence.observed_factors != 0
                    };
                    let to_blame = |(factor_set, claim)| Blame {
                        effect,
                        claim,
                        causes: self.factors_in(factor_set),
                        branch_step: start.position(),
                        end_us,
                    };
                    return Progress::Finished(
                        verdict.filter(|&(factor_set, _)| agrees_with_diagnosis(factor_set)).map(to_blame),
                    );
                }
                // The verdict needs the result of one more replay.
                Err(trial @ (omitted_factors, continuation)) => {
                    self.replay =
                        Some((trial, Replay::new(&self.episode, self.factors_in(omitted_factors), continuation)));
                    self.event_budget = self.event_budget.saturating_sub(REPLAY_SETUP_EVENTS);
                }
            }
        }
        if self.event_budget == 0 { Progress::Abandoned } else { Progress::Unfinished }
    }
}
