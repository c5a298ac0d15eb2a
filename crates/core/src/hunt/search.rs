//! Plays random runs until one violates a safety property or meets a condition.

use super::draw::{random_cluster, random_cluster_with_change};
use super::random::RandomRun;
use super::replay::{FoundRun, depends_on_rule_change, run_until_condition};
use crate::raft::{Family, RuleChange};
use crate::scenario::Run;
use crate::session::Condition;

/// The lengths of successive runs, in events. Short runs find more in the same time, and are easier to shrink.
const RUN_LENGTHS: [u64; 4] = [300, 300, 300, 1_000];

/// The clusters to search, and the target of the search.
#[derive(Clone, Debug, Default)]
pub struct SearchCriteria {
    /// The only cluster to search, or `None` for random settings.
    pub cluster: Option<Run>,
    /// Only clusters with this protocol.
    pub family: Option<Family>,
    /// The name of a rule to disable, or of a rule variant.
    pub rule_change: Option<String>,
    /// The condition to find, or `None` to find a violation of any safety property.
    pub condition: Option<Condition>,
}

impl SearchCriteria {
    /// The cluster for a seed, or `None` if it does not match the criteria.
    fn cluster_for_seed(&self, seed: u64) -> Option<Run> {
        let change = match &self.rule_change {
            Some(name) => Some(RuleChange::named(name)?),
            None => None,
        };
        let run = match (&self.cluster, change) {
            (Some(cluster), change) => {
                let mut run = cluster.at_start(seed);
                if let Some(change) = change {
                    run.protocol.apply_change(change);
                }
                // The change may conflict with one that the cluster already has.
                return run.validate().is_ok().then_some(run);
            }
            (None, None) => random_cluster(seed),
            // Three to five nodes are easy to break, and easy to understand.
            (None, Some(change)) => {
                random_cluster_with_change(change, seed).filter(|run| (3..=5).contains(&run.replicas))?
            }
        };
        let matches_family = self.family.is_none_or(|family| family == run.protocol.family());
        matches_family.then_some(run)
    }
}

/// An incremental random search. The caller decides how long it continues.
#[derive(Debug)]
pub struct RandomSearch {
    criteria: SearchCriteria,
    next_seed: u64,
    /// The current run, and its number of remaining events.
    current_run: Option<(RandomRun, u64)>,
    event_count: u64,
    run_count: u64,
}

impl RandomSearch {
    /// Creates a search whose first run uses `seed`.
    #[must_use]
    pub const fn new(criteria: SearchCriteria, seed: u64) -> Self {
        Self { criteria, next_seed: seed, current_run: None, event_count: 0, run_count: 0 }
    }

    /// How many events have been checked.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.event_count
    }

    /// How many runs have been started.
    #[must_use]
    pub const fn runs(&self) -> u64 {
        self.run_count
    }

    /// Checks about `event_count` more events, and returns the first matching run.
    ///
    /// # Panics
    /// If the given cluster is invalid.
    pub fn search(&mut self, event_count: u64) -> Option<FoundRun> {
        let mut event_limit = self.event_count + event_count;
        while self.event_count < event_limit {
            let Some((mut current_run, events_left)) = self.current_run.take().or_else(|| self.next_run()) else {
                // A skipped seed counts as an event, so that the loop ends even if no seed gives a matching cluster.
                event_limit -= 1;
                continue;
            };
            let events_before = current_run.events();
            let violating_run = current_run.advance(events_left.min(event_limit - self.event_count));
            let events_run = current_run.events() - events_before;
            self.event_count += events_run;
            let matching_run = match self.criteria.condition {
                // If a rule was changed, a violation counts only if that change causes it.
                None if violating_run.is_some() => violating_run.filter(|violating_run| {
                    self.criteria.rule_change.is_none() || depends_on_rule_change(violating_run)
                }),
                // A condition is sought in a replay, once the run has ended.
                Some(condition) if violating_run.is_some() || events_run >= events_left => {
                    run_until_condition(&current_run.run(), condition)
                }
                _ => {
                    let is_unfinished = events_run > 0 && events_run < events_left;
                    self.current_run = is_unfinished.then(|| (current_run, events_left - events_run));
                    None
                }
            };
            if matching_run.is_some() {
                return matching_run;
            }
        }
        None
    }

    /// Starts the run for the next seed, and returns it with its length in events. `None` if that seed's cluster does
    /// not match.
    fn next_run(&mut self) -> Option<(RandomRun, u64)> {
        let current_seed = self.next_seed;
        self.next_seed = current_seed.wrapping_add(1);
        let current_run = self.criteria.cluster_for_seed(current_seed)?;
        let length = RUN_LENGTHS[usize::try_from(self.run_count % RUN_LENGTHS.len() as u64).unwrap_or(0)];
        self.run_count += 1;
        Some((RandomRun::starting_from(current_run), length))
    }
}
