//! *Find a violation* shows what it has searched for.

use super::Visit;
use super::visit::begin_run;
use crate::app::common::model::worker::{Counterexample, Report};
use crate::app::places::what_if::model::find_violation::{FindViolationMsg, SearchOptions};
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::worker::work::run_task;
use crate::cause::Topic;
use crate::raft::{Family, Payload, Rule};
use crate::report::search_target::SearchTarget;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Sim};

fn until(target: SearchTarget) -> SearchOptions {
    SearchOptions { target, ..SearchOptions::default() }
}

fn start_search(family: Family, options: SearchOptions, seed: u64) -> Visit {
    let mut visit = Visit::new("");
    visit.send(begin_run(Run::of(family)));
    visit.send(PageMsg::WhatIf(WhatIfMsg::Show(Tab::Search)));
    visit.send(PageMsg::FindViolation(FindViolationMsg::SetOptions(options)));
    visit.send(PageMsg::FindViolation(FindViolationMsg::Start(seed, 0.0)));
    visit
}

/// Every run that the page shows during a search, from the one that was found to the smallest.
fn shown_runs(family: Family, options: SearchOptions, seed: u64) -> Vec<Counterexample> {
    let task = serde_json::from_str(&start_search(family, options, seed).browser.worker_task.borrow()).unwrap();
    let mut runs = Vec::new();
    let mut collect = |report| {
        if let Report::Shrinking(run) | Report::Shrunk(run) = report {
            runs.push(run);
        }
    };
    run_task(&task, &mut collect).unwrap();
    runs
}

fn opened(run: &Counterexample) -> Session {
    Session::from_run(Run::from_link(&run.link).unwrap().unwrap()).unwrap()
}

/// The key and the value of each write that is in a log or has ever been committed.
fn stored_writes(sim: &Sim) -> Vec<(u16, u64)> {
    let logs = sim.ids().filter_map(|id| sim.log(id).or_else(|| sim.disk_log(id))).chain([sim.committed_log()]);
    let entries = logs.flat_map(|log| (0..log.end_offset()).filter_map(|offset| log.get(offset)));
    let write = |payload| if let Payload::Set { key, value } = payload { Some((key, value)) } else { None };
    entries.filter_map(|entry| write(entry.payload)).collect()
}

/// Whether the last event of a run removes a write that never returns, although the cluster then recovers.
fn ends_by_losing_a_write(mut session: Session) -> bool {
    let mut missing_writes = stored_writes(&session.after_step(session.position() - 1).unwrap());
    let restarts = session.sim().ids().map(|replica| Command::Restart { replica, is_wiped: false });
    let resumptions = session.sim().ids().map(|replica| Command::Resume { replica });
    let repairs: Vec<_> = restarts.chain(resumptions).chain([Command::Heal]).collect();
    for command in repairs {
        // Most nodes need neither.
        session.act(command).ok();
    }
    for _ in 0..1_000 {
        let stored = stored_writes(session.sim());
        missing_writes.retain(|write| !stored.contains(write));
        session.step();
    }
    !missing_writes.is_empty()
}

#[test]
fn a_search_for_a_lost_write_finds_one_that_never_returns_and_explains_its_loss() {
    for family in Family::ALL {
        // A search tries consecutive seeds, so these are far apart.
        for seed in [0, 3_000, 4_000, 7_000, 9_000] {
            let runs = shown_runs(family, until(SearchTarget::LostWrite), seed);
            for run in &runs {
                assert!(ends_by_losing_a_write(opened(run)), "{family:?}, seed {seed}: {run:?}");
            }
            let result = runs.last().unwrap();
            assert_eq!(result.target.inquire(&opened(result)).topics().first(), Some(&Topic::Loss), "{result:?}");
        }
    }
}

#[test]
fn a_result_is_headed_by_what_was_searched_for() {
    let endings = [
        (SearchTarget::TwoLeaders, " are leaders at the same time."),
        (SearchTarget::Leaderless, " had no leader for at least 10 s."),
        (SearchTarget::LostWrite, " was lost."),
        (SearchTarget::NoMajority, "No node can be elected."),
    ];
    for (target, ending) in endings {
        for family in Family::ALL {
            for Counterexample { description, .. } in shown_runs(family, until(target), 1) {
                assert!(description.ends_with(ending), "{family:?}: {description}");
            }
        }
    }
}

#[test]
fn a_result_goes_when_a_setting_of_its_search_changes() {
    let options = until(SearchTarget::NoMajority);
    for (new_options, is_kept) in [
        (options, true),
        (until(SearchTarget::TwoLeaders), false),
        (SearchOptions { rule_change: Some(Rule::OneVote.into()), ..options }, false),
        (SearchOptions { uses_current_cluster: true, ..options }, false),
    ] {
        let mut visit = start_search(Family::Classic, options, 1);
        visit.run_worker();
        visit.send(PageMsg::FindViolation(FindViolationMsg::SetOptions(new_options)));
        assert_eq!(visit.page.violation_search.counterexample.is_some(), is_kept, "{new_options:?}");
    }
}
