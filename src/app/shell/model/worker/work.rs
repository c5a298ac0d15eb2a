//! The code that runs inside the web worker. It performs one long [`Task`], such as a search or an experiment, and
//! sends [`Report`]s of its progress and its result to the page.

use crate::app::common::model::worker::{Counterexample, Job, Report, Task};
use crate::app::places::what_if::model::proposal::Proposal;
use crate::experiment::{self, Design, Study};
use crate::hunt::{FoundRun, RandomSearch, RunShrinker, SearchCriteria};
use crate::outcome;
use crate::raft::{Family, Quorum, RuleChange};
use crate::report::counterexample;
use crate::report::search_target::SearchTarget;
use crate::report::state_table::history::captioned_run;
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::history;

const EVENTS_PER_REPORT: u64 = 50_000;

/// Performs a task. Fails if it is invalid, which the page has ruled out before sending it.
pub(crate) fn run_task(task: &Task, send_report: &mut dyn FnMut(Report)) -> Result<(), LinkError> {
    let run = Run::from_link(&task.run)?.ok_or(LinkError::Damaged)?;
    let family = run.protocol.family();
    match task.job.clone() {
        Job::Search { target, off: disabled_rule, is_here: uses_current_cluster, seed } => {
            let cluster = uses_current_cluster.then_some(run);
            let condition = target.condition();
            let criteria = SearchCriteria { cluster, family: Some(family), rule_change: disabled_rule, condition };
            let mut random_search = RandomSearch::new(criteria, seed);
            if let Some(found_run) = search(&mut random_search, u64::MAX, send_report) {
                shrink(found_run, target, send_report);
            }
        }
        Job::Shrink => match FoundRun::here(&Session::from_run(run)?) {
            Some(found_run) => shrink(found_run, SearchTarget::Violation, send_report),
            None => send_report(Report::NothingToShrink),
        },
        // Tests whether a changed rule is still safe.
        Job::Predict { name, nodes: node_count, quorum: [election_quorum, commit_quorum] } => {
            let proposal = Proposal {
                change: RuleChange::named(&name)
                    .ok_or_else(|| InputError::new(Code::NoSuch, "name", "there is no such change"))?,
                nodes: node_count,
                quorum: Quorum::new(election_quorum, commit_quorum),
            };
            find_counterexample(proposal, family, send_report)?;
        }
        Job::Experiment(design) => run_experiment(&run, design, send_report)?,
        // Estimates how often the current election ends in each outcome.
        Job::Shares => send_report(Report::Shares(outcome::shares(&Session::from_run(run)?, outcome::RUNS))),
        // Searches for a run that leads to the node states in the table.
        Job::History(table) => {
            let answer = history::find(&table, &mut |attempts| send_report(Report::Planning { attempts }));
            send_report(Report::History(captioned_run(&table, answer).map(|run| run.to_link())));
        }
    }
    Ok(())
}

/// Plays random runs until one meets the search's criteria, or `events_max` events have been simulated.
fn search(random_search: &mut RandomSearch, events_max: u64, send_report: &mut dyn FnMut(Report)) -> Option<FoundRun> {
    let mut found_run = None;
    while found_run.is_none() && random_search.events() < events_max {
        send_report(Report::Searching { events: random_search.events(), runs: random_search.runs() });
        found_run = random_search.search(EVENTS_PER_REPORT.min(events_max - random_search.events()));
    }
    found_run
}

/// Reports a run in which the chosen rule change violates safety, or that none was found.
fn find_counterexample(
    proposal: Proposal,
    family: Family,
    send_report: &mut dyn FnMut(Report),
) -> Result<(), InputError> {
    // Prefer a stored counterexample: it is already minimal, and random faults almost never trigger some bugs.
    if let Some(found_run) = counterexample::stored_counterexample(proposal.family(family), proposal.change) {
        send_report(Report::Shrunk(Counterexample::new(&found_run.run, SearchTarget::Violation)));
        return Ok(());
    }
    let (mut random_search, events_max) = proposal.search(family)?;
    match search(&mut random_search, events_max, send_report) {
        Some(found_run) => shrink(found_run, SearchTarget::Violation, send_report),
        None => send_report(Report::NotFound { events: random_search.events(), runs: random_search.runs() }),
    }
    Ok(())
}

/// Simplifies a found run as far as possible. Reports each change in its number of actions, and the result.
fn shrink(found_run: FoundRun, target: SearchTarget, send_report: &mut dyn FnMut(Report)) {
    send_report(Report::Shrinking(Counterexample::new(&found_run.run, target)));
    let mut shrinker = RunShrinker::of(found_run);
    let mut action_count = shrinker.smallest().run.commands.len();
    while shrinker.step() {
        let new_action_count = shrinker.smallest().run.commands.len();
        if std::mem::replace(&mut action_count, new_action_count) != new_action_count {
            send_report(Report::Shrinking(Counterexample::new(&shrinker.smallest().run, target)));
        }
    }
    send_report(Report::Shrunk(Counterexample::new(&shrinker.smallest().run, target)));
}

/// Runs the trials in slices, and reports the progress after each, until `advance` says that all are complete.
fn run_experiment(base_run: &Run, design: Design, send_report: &mut dyn FnMut(Report)) -> Result<(), InputError> {
    let mut results = experiment::Report::new(Study::of(base_run, design)?);
    let final_report = loop {
        match results.advance(EVENTS_PER_REPORT) {
            Ok(false) => send_report(Report::Playing { trials: results.trials().len() }),
            Ok(true) => break Report::Results(results.trials().to_vec()),
            Err(error) => break Report::Rejected(error.to_string()),
        }
    };
    send_report(final_report);
    Ok(())
}
