//! The work that *What if?* gives to the worker, and the worker's reports. Both travel as JSON.

use super::choice::Choice;
use crate::app::find_violation::model::search::{self, shrink};
use crate::app::what_if::view::counterexample;
use crate::experiment::{Design, Report, Study, Trial};
use crate::hunt::Hunt;
use crate::raft::{ProtocolSettings, QUORUM, Quorum};
use crate::scenario::link;
use serde::{Deserialize, Serialize};

/// The number of events between two reports.
const REPORT_EVENTS: u64 = 50_000;

/// `run` is the link of the current run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    Predict { run: String, name: String, nodes: u8, quorum: [u8; 2] },
    Experiment { run: String, design: Design },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    Searched {
        events: u64,
        runs: u64,
        is_over: bool,
    },
    /// A counterexample is being shrunk.
    Found(search::News),
    Played {
        trials: usize,
    },
    Results(Vec<Trial>),
    Refused(String),
}

fn predict(
    run: &str,
    name: &str,
    (nodes, [election, commit]): (u8, [u8; 2]),
    tell: &mut dyn FnMut(News),
) -> Option<()> {
    let family = link::decode(run).ok()??.protocol.family();
    let mut names = [family, family.other()].into_iter().flat_map(ProtocolSettings::possible_changes).chain([QUORUM]);
    let choice = Choice { name: names.find(|it| *it == name)?, nodes, quorum: Quorum::new(election, commit) };
    let (wanted, limit) = choice.search(family).ok()?;
    let mut hunt = Hunt::new(wanted, 0);
    let mut found = None;
    while found.is_none() && hunt.events() < limit {
        tell(News::Searched { events: hunt.events(), runs: hunt.runs(), is_over: false });
        found = hunt.go(REPORT_EVENTS.min(limit - hunt.events()));
    }
    // Some violations need a schedule that random faults almost never produce.
    match found.or_else(|| choice.variant().and_then(|_| counterexample::stored(name))) {
        Some(found) => shrink(found, &mut |news| tell(News::Found(news))),
        None => tell(News::Searched { events: hunt.events(), runs: hunt.runs(), is_over: true }),
    }
    Some(())
}

fn experiment(run: &str, design: &Design, tell: &mut dyn FnMut(News)) -> Option<()> {
    let mut report = Report::new(Study::new(&link::decode(run).ok()??, design.clone()).ok()?);
    let news = loop {
        match report.advance(REPORT_EVENTS) {
            Ok(false) => tell(News::Played { trials: report.trials().len() }),
            Ok(true) => break News::Results(report.trials().to_vec()),
            Err(error) => break News::Refused(error.to_string()),
        }
    };
    tell(news);
    Some(())
}

/// Does a task. `None` if it is invalid, which the page has ruled out before sending it.
pub fn work(task: &Task, tell: &mut dyn FnMut(News)) -> Option<()> {
    match task {
        Task::Predict { run, name, nodes, quorum } => predict(run, name, (*nodes, *quorum), tell),
        Task::Experiment { run, design } => experiment(run, design, tell),
    }
}
