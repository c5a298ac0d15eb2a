//! The released calls of a simulation, a history, a session and the page agree with their successors.

use crate::storage::tab::{Origin, Tab};
use crate::unsynced::{crash, elected, restart, set_interval};
use raftwerk::explain::{explain, explain_step};
use raftwerk::raft::Family;
use raftwerk::scenario::{Record, Run};
use raftwerk::session::{Opening, Session};
use raftwerk::sim::{Action, CommandError, Extensions, History, Placed, Plan, Sim};

/// A run at its start with a recorded command and three scheduled actions: an impossible command, a possible one and an
/// extended action. The returned time is after all of them.
fn with_every_kind_of_action(family: Family) -> (Run, u64) {
    let session = elected(family, 0);
    let (mut run, now_us) = (session.run().rewound(), session.playhead_us());
    let actions = [restart(1).into(), crash(1).into(), set_interval(2, 77)];
    run.plans =
        (1..).zip(actions).map(|(nth, action)| Plan { at_us: now_us + nth * 100_000, command: action }).collect();
    (run, now_us + 400_000)
}

fn commands(actions: &[Placed<Action>]) -> Vec<Placed> {
    actions.iter().filter_map(Placed::as_command).collect()
}

fn plans(scheduled: &[Plan<Action>]) -> Vec<Plan> {
    scheduled.iter().filter_map(Plan::as_command).collect()
}

fn missed(skipped: impl Iterator<Item = (Plan<Action>, CommandError)>) -> Vec<(Plan, CommandError)> {
    skipped.filter_map(|(plan, error)| Some((plan.as_command()?, error))).collect()
}

#[test]
fn a_history_of_commands_replays_like_a_history_of_actions() {
    for family in Family::ALL {
        let (mut run, end_us) = with_every_kind_of_action(family);
        run.plans.retain(|plan| plan.as_command().is_some());
        let settings = Session::from_run(run.clone()).unwrap().sim().settings().clone();
        let sim = Sim::with_extensions(settings.clone(), Extensions::default());
        assert_eq!(Sim::new(settings.clone()).digests(), sim.digests());
        let mut released = History::new(settings, commands(&run.commands), plans(&run.plans));
        let mut successor = History::starting_from(sim, run.commands, run.plans);
        while successor.now().now_us() < end_us {
            assert_eq!((released.step(), successor.step()), (Ok(true), Ok(true)));
            assert_eq!(released.now().digests(), successor.now().digests());
        }
    }
}

#[test]
fn a_history_lists_the_commands_among_its_actions() {
    for family in Family::ALL {
        let (run, end_us) = with_every_kind_of_action(family);
        let sim = Session::from_run(run.clone()).unwrap().sim().clone();
        let mut history = History::starting_from(sim, run.commands, run.plans);
        let mut was_seen = [false; 3];
        while history.now().now_us() < end_us {
            assert_eq!(history.commands(), commands(history.actions()));
            assert_eq!(history.plans(), plans(history.scheduled()));
            assert_eq!(history.all_plans(), plans(&history.all_scheduled()));
            assert_eq!(history.missed().collect::<Vec<_>>(), missed(history.skipped()));
            assert_eq!(history.about_to_miss(end_us).collect::<Vec<_>>(), missed(history.about_to_skip(end_us)));
            assert_eq!(history.next_command(), history.next_action().and_then(|it| it.as_command()));
            assert_eq!(history.next_plan(), history.next_scheduled().and_then(|it| it.as_command()));
            was_seen[0] |= history.about_to_miss(end_us).next().is_some();
            was_seen[1] |= history.next_command().is_some();
            was_seen[2] |= history.next_plan().is_some();
            assert_eq!(history.step(), Ok(true));
        }
        assert_eq!((was_seen, history.missed().count()), ([true; 3], 1), "{family:?}");
    }
}

#[test]
fn a_session_lists_the_commands_among_its_actions() {
    for family in Family::ALL {
        let (run, end_us) = with_every_kind_of_action(family);
        let mut session = Session::from_run(run).unwrap();
        while session.playhead_us() < end_us {
            assert_eq!(session.commands(), commands(session.actions()));
            assert_eq!(session.plans(), plans(session.scheduled()));
            assert_eq!(session.missed().collect::<Vec<_>>(), missed(session.skipped()));
            assert!(session.step());
        }
        assert_eq!(session.missed().count(), 1, "{family:?}");
    }
}

#[test]
fn a_record_opens_as_the_same_session_as_its_run() {
    for family in Family::ALL {
        let original = elected(family, 0);
        let mut opening = Opening::new(original.record()).unwrap();
        while !opening.go_on(100).unwrap() {}
        for mut session in [Session::open(original.record()).unwrap(), opening.finish().unwrap()] {
            assert_eq!((session.digests(), session.difference()), (original.digests(), None));
            assert_eq!(Run::from(session.record()), original.run());
            session.set_title("renamed".into());
            assert_eq!(Run::from(session.settings().at_start(1)), session.base().at_start(1));
        }
    }
}

#[test]
fn a_branch_names_the_command_that_began_it_but_not_an_extended_action() {
    for action in [crash(1).into(), set_interval(1, 77)] {
        let mut session = elected(Family::KRaft, 0);
        session.act(crash(2)).unwrap();
        session.seek(2);
        session.perform(action).unwrap();
        let fork = session.fork_of(1).unwrap();
        let expected = action.as_command().map(|command| (fork.from, fork.step, fork.at_us, command));
        let forks = session.branches().into_iter().map(|it| it.fork.map(|it| (it.from, it.step, it.at_us, it.command)));
        assert_eq!(forks.collect::<Vec<_>>(), [None, expected]);
    }
}

#[test]
fn a_step_without_extended_events_has_the_same_explanation() {
    for family in Family::ALL {
        let mut session = Session::from_run(Run::of(family)).unwrap();
        for _ in 0..100 {
            assert!(session.step());
            let step = session.last_trace();
            assert_eq!(explain(step.events, false), explain_step(step, false));
        }
    }
}

#[test]
fn the_earlier_runs_are_the_saved_runs_with_their_indexes() {
    let mut tab = Tab::new(&Origin::default());
    for title in ["a", "b", "current"] {
        tab.start_run(title);
    }
    let saved: Vec<Record> = tab.page.runs.saved(&tab.browser).into_iter().map(|run| run.record.unwrap()).collect();
    assert_eq!(saved.iter().map(|record| record.title.as_str()).collect::<Vec<_>>(), ["b", "a"]);
    assert_eq!(tab.page.runs.earlier(&tab.browser), saved.into_iter().enumerate().collect::<Vec<_>>());
}
