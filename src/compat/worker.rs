//! Runs a search for a safety violation, and reports its progress as [`News`]. This is [kept for compatibility](super);
//! the page's worker sends a [`Report`], which also covers its other jobs.

use crate::app::common::model::worker::{Counterexample, Report, Task};
use crate::app::places::what_if::view::needs::action_explanations;
use crate::app::shell::model::worker;
use crate::scenario::Run;
use crate::scenario::link::LinkError;
use crate::session::Session;
use serde::{Deserialize, Serialize};

/// A report from the worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// Nothing has been found yet.
    Looks { events: u64, runs: u64 },
    /// A run with a violation was found, or was shrunk to a smaller one. Shrinking continues.
    Has(Counterexample),
    /// The run cannot be shrunk further.
    Done(Counterexample),
    /// The current run has nothing to shrink.
    Nothing,
}

/// Runs a task, and reports its progress.
///
/// # Errors
/// [`LinkError`] if the run of the task cannot be opened.
pub fn work(task: &Task, on_news: &mut dyn FnMut(News)) -> Result<(), LinkError> {
    worker::work::run_task(task, &mut |report| match report {
        Report::Searching { events, runs } => on_news(News::Looks { events, runs }),
        Report::Shrinking(counterexample) => on_news(News::Has(counterexample)),
        Report::Shrunk(counterexample) => {
            // `News::Done` also explains why the violation needs each of the run's actions, which takes a replay.
            let session =
                Run::from_link(&counterexample.run).ok().flatten().and_then(|run| Session::from_run(run).ok());
            on_news(News::Done(Counterexample {
                needs: session.as_ref().map(action_explanations).unwrap_or_default(),
                ..counterexample
            }));
        }
        Report::NothingToShrink => on_news(News::Nothing),
        _ => {}
    })
}
