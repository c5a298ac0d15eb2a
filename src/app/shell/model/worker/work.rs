//! The code that runs inside the web worker. It performs one long [`Task`], such as a search or an experiment, and
//! sends [`Report`]s of its progress and its result to the page.

use crate::app::common::model::worker::{Counterexample, Job, Report, Task};
use crate::app::common::view::{counterexample, wording};
use crate::app::panels::state_editor::view::history::captioned;
use crate::app::places::what_if::model::choice::Choice;
use crate::app::stage::narration::view::summary::narration;
use crate::experiment::{self, Design, Study};
use crate::hunt::{FoundRun, RandomSearch, RunShrinker, SearchCriteria};
use crate::outcome;
use crate::raft::{Family, ProtocolSettings, QUORUM, Quorum};
use crate::scenario::link::LinkError;
use crate::scenario::{Code, InputError, Run};
use crate::session::Session;
use crate::setup::history;

/// The number of events between two reports.
const REPORT_EVENTS: u64 = 50_000;

/// Performs a task. Fails if it is invalid, which the page has ruled out before sending it.
pub(crate) fn work(task: &Task, report: &mut dyn FnMut(Report)) -> Result<(), LinkError> {
    let run = Run::from_link(&task.run)?.ok_or(LinkError::Damaged)?;
    let family = run.protocol.family();
    match task.job.clone() {
        Job::Search { condition, off, is_here, seed } => {
            let wanted = SearchCriteria { family: Some(family), off, condition, ..SearchCriteria::default() };
            if let Some(found) =
                search(&mut RandomSearch::new(wanted, seed).in_cluster(is_here.then_some(run)), u64::MAX, report)
            {
                shrink(found, report);
            }
        }
        Job::Shrink => match FoundRun::here(&Session::from_run(run)?) {
            Some(found) => shrink(found, report),
            None => report(Report::NothingToShrink),
        },
        Job::Predict { name, nodes, quorum: [election, commit] } => {
            let choice = Choice { name: change(&name, family)?, nodes, quorum: Quorum::new(election, commit) };
            predict(choice, family, report)?;
        }
        Job::Experiment(design) => play(&run, design, report)?,
        Job::Shares => report(Report::Shares(outcome::shares(&Session::from_run(run)?, outcome::RUNS))),
        Job::History(table) => {
            let answer = history::find(&table, &mut |attempts| report(Report::Planning { attempts }));
            report(Report::History(captioned(&table, answer).map(|run| run.to_link())));
        }
    }
    Ok(())
}

/// Looks up the name of a rule change among those of both protocols.
fn change(name: &str, family: Family) -> Result<&'static str, InputError> {
    let mut names = [family, family.other()].into_iter().flat_map(ProtocolSettings::possible_changes).chain([QUORUM]);
    names.find(|it| *it == name).ok_or_else(|| InputError::new(Code::NoSuch, "name", "there is no such change"))
}

/// Plays random runs until one meets the search's criteria, or `events_max` events have been simulated.
fn search(hunt: &mut RandomSearch, limit: u64, report: &mut dyn FnMut(Report)) -> Option<FoundRun> {
    let mut found = None;
    while found.is_none() && hunt.events() < limit {
        report(Report::Searching { events: hunt.events(), runs: hunt.runs() });
        found = hunt.search(REPORT_EVENTS.min(limit - hunt.events()));
    }
    found
}

/// Reports a run in which the chosen rule change violates safety, or that none was found.
fn predict(choice: Choice, family: Family, report: &mut dyn FnMut(Report)) -> Result<(), InputError> {
    // Prefer a stored counterexample: it is already minimal, and random faults almost never trigger some bugs.
    if let Some(found) = counterexample::stored(choice.family(family), choice.name) {
        report(Report::Shrunk(describe(&found)));
        return Ok(());
    }
    let (mut hunt, limit) = choice.search(family)?;
    match search(&mut hunt, limit, report) {
        Some(found) => shrink(found, report),
        None => report(Report::NotFound { events: hunt.events(), runs: hunt.runs() }),
    }
    Ok(())
}

/// Simplifies a found run as far as possible. Reports each change in its number of actions, and the result.
fn shrink(found: FoundRun, report: &mut dyn FnMut(Report)) {
    report(Report::Shrinking(describe(&found)));
    let mut shrink = RunShrinker::of(found);
    let mut actions = shrink.smallest().run.commands.len();
    while shrink.step() {
        let now = shrink.smallest().run.commands.len();
        if std::mem::replace(&mut actions, now) != now {
            report(Report::Shrinking(describe(shrink.smallest())));
        }
    }
    report(Report::Shrunk(describe(shrink.smallest())));
}

fn describe(found: &FoundRun) -> Counterexample {
    let run = &found.run;
    let says = Session::from_run(run.clone()).map(|session| {
        let headline = wording::plain(&session, &narration(&session, false).headline);
        let Some(violation) = session.sim().violations().first() else { return headline };
        let (property, _) = wording::language().property(wording::words(&session), violation.property);
        crate::label!("search-violated", property = property, headline = headline)
    });
    let (acts, events) = (run.commands.len(), run.position);
    Counterexample { run: run.to_link(), says: says.unwrap_or_default(), acts, events, needs: Vec::new() }
}

fn play(base: &Run, design: Design, report: &mut dyn FnMut(Report)) -> Result<(), InputError> {
    let mut results = experiment::Report::new(Study::of(base, design)?);
    let last = loop {
        match results.advance(REPORT_EVENTS) {
            Ok(false) => report(Report::Playing { trials: results.trials().len() }),
            Ok(true) => break Report::Results(results.trials().to_vec()),
            Err(error) => break Report::Rejected(error.to_string()),
        }
    };
    report(last);
    Ok(())
}
