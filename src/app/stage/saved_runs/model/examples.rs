//! Chooses the cluster from which a new run, an experiment or a search starts.
//!
//! That is usually the cluster on the stage. An *example* is a run whose settings the user has not chosen: a
//! counterexample, a trial of an experiment, or the run of a lesson. Those settings suit only their script, as a timeout
//! of an hour does, so the user's own cluster takes their place.

use crate::app::common::model::checksum::checksum;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::view::options::{switched_sandbox, usual_sandbox};
use crate::raft::Family;
use crate::report::counterexample::counterexample_link;
use crate::scenario::Run;

/// An example is saved like any other run, so this item is shared by all tabs too.
const EXAMPLES_KEY: &str = "examples.1";
const EXAMPLES_MAX: usize = 20;

/// The examples that the page has opened, oldest first: the [fingerprint] of each, and the link to the user's cluster at
/// that time.
#[derive(Clone, Debug, Default)]
pub struct OpenedExamples(Vec<(u32, String)>);

impl OpenedExamples {
    pub fn load(environment: &dyn PageEnvironment) -> Self {
        Self(environment.item(EXAMPLES_KEY).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default())
    }

    pub fn add(&mut self, example: &Run, own_cluster: &Run, environment: &mut dyn PageEnvironment) {
        // The list of another tab may be newer, and this one may have what the storage refused.
        let stored_examples = Self::load(environment).0;
        self.0.retain(|known| !stored_examples.contains(known));
        self.0.splice(..0, stored_examples);
        self.0.push((fingerprint(example), own_cluster.to_link()));
        self.0.drain(..self.0.len().saturating_sub(EXAMPLES_MAX));
        environment.try_item(EXAMPLES_KEY, serde_json::to_string(&self.0).ok().as_deref());
    }

    fn cluster_before(&self, run: &Run) -> Option<Run> {
        let wanted = fingerprint(run);
        let (_, link) = self.0.iter().rfind(|(fingerprint, _)| *fingerprint == wanted)?;
        Run::from_link(link).ok()?
    }

    /// The settings of a run, or those that take their place if it is an example.
    fn own_settings(&self, run: &Run) -> Run {
        match self.cluster_before(run) {
            Some(own_cluster) => own_cluster,
            None if is_built_in_counterexample(run) => usual_sandbox(run.protocol.family()),
            None => run.at_start(run.seed),
        }
    }

    /// The cluster for a new run of this protocol, after the sandbox has shown `sandbox_run`.
    pub fn cluster_after(&self, sandbox_run: Option<&Run>, family: Family) -> Run {
        let cluster = sandbox_run.map_or_else(|| usual_sandbox(family), |run| self.own_settings(run));
        if cluster.protocol.family() == family { cluster } else { switched_sandbox(&cluster) }
    }
}

/// Identifies a run by the settings that no edit changes.
fn fingerprint(run: &Run) -> u32 {
    let mut settings = Run { title: String::new(), ..run.at_start(run.seed) };
    settings.extensions.reserve_nodes = 0;
    checksum(&settings.to_link())
}

/// A lesson opens such a run in a new tab, as a plain link.
fn is_built_in_counterexample(run: &Run) -> bool {
    let built_in = |change| Run::from_link(counterexample_link(run.protocol.family(), change)).ok()?;
    run.protocol.changes().into_iter().filter_map(built_in).any(|example| fingerprint(&example) == fingerprint(run))
}
