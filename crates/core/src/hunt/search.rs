//! Plays random runs until one violates a safety property or meets a condition.

use super::draw::{random_record, random_record_without_rule};
use super::play::{FoundRun, depends_on_rule_change, run_until_condition};
use super::random::RandomRun;
use crate::raft::Family;
use crate::scenario::Run;
use crate::session::Condition;

/// The lengths of successive runs, in events. Short runs find more in the same time, and are easier to shrink.
const LENGTHS: [u64; 4] = [300, 300, 300, 1_000];

/// The clusters to search, and the target of the search.
#[derive(Clone, Debug, Default)]
pub struct SearchCriteria {
    /// The only cluster to search, or `None` for random settings. [`RandomSearch::in_cluster`] accepts a cluster with
    /// [extensions](crate::sim::Extensions), such as slow disks.
    #[expect(deprecated, reason = "a released field")]
    pub cluster: Option<crate::scenario::Record>,
    /// Only clusters with this protocol.
    pub family: Option<Family>,
    /// A rule to disable, or a rule variant.
    pub off: Option<String>,
    /// The condition to find, or `None` to find a violation of any safety property.
    pub condition: Option<Condition>,
}

impl SearchCriteria {
    /// The cluster for a seed, or `None` if it does not match the criteria.
    fn cluster_for_seed(&self, cluster: Option<&Run>, seed: u64) -> Option<Run> {
        let record = match (cluster, &self.off) {
            (Some(cluster), off) => {
                let mut record = cluster.at_start(seed);
                if let Some(off) = off {
                    record.protocol.apply_change(off);
                }
                // The change may conflict with one that the cluster already has.
                return record.validate().is_ok().then_some(record);
            }
            (None, None) => random_record(seed),
            // Three to five nodes are easy to break, and easy to understand.
            (None, Some(off)) => {
                random_record_without_rule(off, seed).filter(|record| (3..=5).contains(&record.replicas))?
            }
        };
        let is_wanted = self.family.is_none_or(|family| family == record.protocol.family());
        is_wanted.then_some(record)
    }
}

/// An incremental random search. The caller decides how long it continues.
#[derive(Debug)]
pub struct RandomSearch {
    wanted: SearchCriteria,
    cluster: Option<Run>,
    seed: u64,
    /// The current run, and its number of remaining events.
    run: Option<(RandomRun, u64)>,
    events: u64,
    runs: u64,
}

impl RandomSearch {
    /// Creates a search whose first run uses `seed`.
    #[must_use]
    pub const fn new(wanted: SearchCriteria, seed: u64) -> Self {
        Self { wanted, cluster: None, seed, run: None, events: 0, runs: 0 }
    }

    /// Searches only this cluster, if there is one, with different seeds.
    #[must_use]
    pub fn in_cluster(self, cluster: Option<Run>) -> Self {
        Self { cluster, ..self }
    }

    /// How many events have been checked.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.events
    }

    /// How many runs have been started.
    #[must_use]
    pub const fn runs(&self) -> u64 {
        self.runs
    }

    /// Checks about `events` more events, and returns the first matching run.
    ///
    /// # Panics
    /// If the given cluster is invalid.
    pub fn search(&mut self, events: u64) -> Option<FoundRun> {
        let mut end = self.events + events;
        while self.events < end {
            let Some((mut run, left)) = self.run.take().or_else(|| self.next_run()) else {
                // A skipped seed counts as an event, so that the loop ends even if no seed gives a matching cluster.
                end -= 1;
                continue;
            };
            let before = run.events();
            let found = run.advance(left.min(end - self.events));
            let done = run.events() - before;
            self.events += done;
            match self.wanted.condition {
                None if found.is_some() => {
                    let found = found.filter(|found| self.wanted.off.is_none() || depends_on_rule_change(found));
                    if found.is_some() {
                        return found;
                    }
                }
                Some(condition) if found.is_some() || done >= left => {
                    let found = run_until_condition(&run.run(), condition);
                    if found.is_some() {
                        return found;
                    }
                }
                _ if done > 0 && done < left => self.run = Some((run, left - done)),
                _ => {}
            }
        }
        None
    }

    fn next_run(&mut self) -> Option<(RandomRun, u64)> {
        let seed = self.seed;
        self.seed = seed.wrapping_add(1);
        if self.cluster.is_none() {
            self.cluster = self.wanted.cluster.take().map(Run::from);
        }
        let record = self.wanted.cluster_for_seed(self.cluster.as_ref(), seed)?;
        let length = LENGTHS[usize::try_from(self.runs % LENGTHS.len() as u64).unwrap_or(0)];
        self.runs += 1;
        Some((RandomRun::starting_from(record), length))
    }
}
