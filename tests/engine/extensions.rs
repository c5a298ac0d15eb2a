//! Extended settings and actions are ordinary parts of a run, under both protocols.

use crate::unsynced::{HOUR_US, elected, lost_write, power_failure, set_interval, wait};
use raftwerk::hunt::{FoundRun, RandomSearch, SearchCriteria};
use raftwerk::internal::experiment::{Design, Preset, Setting, Study};
use raftwerk::raft::{Family, ReplicaId};
use raftwerk::scenario::Run;
use raftwerk::scenario::v1::ProtocolName;
use raftwerk::session::Session;
use raftwerk::sim::{Command, MarkKind, Plan, TraceEventKind};

fn intervals(session: &Session) -> Vec<u32> {
    session.sim().ids().map(|id| session.sim().sync_interval_us(id)).collect()
}

fn extended_actions(run: &Run) -> Vec<Command> {
    run.commands.iter().map(|placed| placed.command).filter(|action| action.concerns_disk()).collect()
}

#[test]
fn an_action_is_a_step_that_can_be_undone_and_starts_a_branch() {
    for family in Family::ALL {
        let mut session = elected(family, 5_000);
        let position = session.position();
        wait(&mut session, 1_000_000);
        session.seek(position);
        session.act(set_interval(1, 9_000)).unwrap();
        assert_eq!((session.position(), session.branch()), (position + 1, 1));
        assert_eq!(intervals(&session), [5_000, 9_000, 5_000]);
        assert_eq!(session.marks().last().map(|mark| (mark.step, mark.kind)), Some((position + 1, MarkKind::Fault)));

        assert!(session.undo().unwrap());
        assert_eq!((intervals(&session), session.branches().len()), (vec![5_000; 3], 1));
        assert!(session.redo().unwrap());
        session.step_back();
        assert_eq!(intervals(&session), [5_000; 3]);
        session.step();
        assert_eq!(session.last_step()[0].kind, TraceEventKind::Command(set_interval(1, 9_000)));
        assert!(session.switch(0));
        assert_eq!(intervals(&session), [5_000; 3]);
        assert_eq!(intervals(&session.beside(1).unwrap()), [5_000, 9_000, 5_000]);
    }
}

#[test]
fn an_action_can_be_scheduled_and_moves_to_the_other_protocol() {
    for family in Family::ALL {
        let mut session = elected(family, 5_000);
        let plan = Plan { at_us: 8_000_000, command: set_interval(2, 0) };
        session.act(set_interval(1, 9_000)).unwrap();
        session.schedule(plan).unwrap();
        assert_eq!(session.scheduled(), [plan]);
        let other = Session::from_run(session.run().under(family.other())).unwrap();
        for mut session in [session, other] {
            wait(&mut session, 9_000_000);
            assert_eq!(intervals(&session), [5_000, 9_000, 0]);
        }
    }
}

#[test]
fn the_list_of_actions_follows_the_history() {
    let mut session = elected(Family::Classic, 0);
    let count = session.commands().len();
    session.act(set_interval(1, 9_000)).unwrap();
    session.act(Command::Pause { replica: ReplicaId(2) }).unwrap();
    assert_eq!(session.commands().len(), count + 2);
    assert!(session.undo().unwrap());
    assert_eq!(session.commands()[count..].iter().map(|it| it.command).collect::<Vec<_>>(), [set_interval(1, 9_000)]);
}

#[test]
fn shrinking_keeps_the_extensions_that_a_violation_needs_and_no_others() {
    for family in Family::ALL {
        let session = lost_write(family);
        let small = FoundRun::here(&session).unwrap().shrunk().run;
        assert!(!extended_actions(&small).is_empty() && small.extensions.disk.sync_interval_us == 0, "{small:?}");
        assert!(!Session::from_run(small).unwrap().sim().violations().is_empty());

        let mut session = elected(family, HOUR_US);
        power_failure(&mut session);
        let small = FoundRun::here(&session).unwrap().shrunk().run;
        assert_eq!((extended_actions(&small), small.extensions.disk.sync_interval_us), (vec![], HOUR_US));
    }
}

#[test]
fn a_search_uses_the_extensions_of_its_cluster() {
    for family in Family::ALL {
        let search = |interval_us| {
            let cluster = elected(family, interval_us).base().clone();
            RandomSearch::new(SearchCriteria { cluster: Some(cluster), ..SearchCriteria::default() }, 0).search(30_000)
        };
        assert!(search(0).is_none());
        assert_eq!(search(HOUR_US).unwrap().run.extensions.disk.sync_interval_us, HOUR_US);
    }
}

#[test]
fn the_trials_of_an_experiment_have_the_extensions_of_its_base_run() {
    for (family, other) in [(Family::Classic, ProtocolName::Kraft), (Family::KRaft, ProtocolName::Classic)] {
        let mut session = elected(family, 5_000);
        session.act(set_interval(1, 9_000)).unwrap();
        let trial = |preset, protocol| {
            let (mut design, mut setting) = (Design::default(), Setting::default());
            setting.protocol = protocol;
            (design.preset, design.settings) = (preset, vec![setting]);
            let study = Study::of(&session.run(), design).unwrap();
            intervals(&Session::from_run(study.trial_run(0, 3).unwrap()).unwrap())
        };
        assert_eq!(trial(Preset::LeaderCrash, None), [5_000; 3]);
        assert_eq!(trial(Preset::ColdStart, Some(other)), [5_000; 3]);
        assert_eq!(trial(Preset::CurrentMoment, None), [5_000, 9_000, 5_000]);
    }
}
