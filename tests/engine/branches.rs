//! Branches, undo and redo, scheduled actions, and running until a condition holds.

use crate::common;
use crate::seeds::cases;

use raftwerk::executor::NEVER;
use raftwerk::raft::{Family, ReplicaId, RoleKind};
use raftwerk::scenario::Run;
use raftwerk::session::{ActError, BRANCHES_MAX, Condition, Edit, Jump, Search, Session};
use raftwerk::sim::{Command, CommandError, MarkKind, Plan, Stream, scale};

fn crash(id: u8) -> Command {
    Command::Crash { replica: ReplicaId(id), keep_unflushed: false }
}

fn open(seed: u64) -> Session {
    Session::from_run(Run::of(Family::KRaft).at_start(seed)).expect("it opens")
}

#[test]
fn a_fork_equals_a_replay_for_10_000_commands_at_random_positions() {
    let mut done = 0;
    let mut kinds = std::collections::BTreeSet::new();
    let mut seed = 0;
    while done < cases(10_000) {
        let mut session = common::faulty_run(seed, 250);
        let end = session.position();
        let mut random = Stream::of_link(seed ^ 0x33, ReplicaId(1), ReplicaId(2));
        for _ in 0..40 {
            let home = session.branch();
            let place = u64::from(scale(random.draw(), u32::try_from(end).expect("short")));
            session.seek(place);
            if session.position() != place {
                continue;
            }
            let before = session.digests().state;
            let gap_us = session.next_due_us().min(NEVER - 1) - session.sim().now_us();
            session.set_playhead(session.sim().now_us() + gap_us / 3);
            let count = u32::from(session.sim().replicas());
            let any = |random: &mut Stream| ReplicaId(u8::try_from(scale(random.draw(), count)).expect("small"));
            let who = (any(&mut random), any(&mut random), any(&mut random));
            let command = raftwerk::hunt::random_command(session.sim(), &mut random, who, false);
            if session.act(command).is_err() {
                assert_eq!(session.digests().state, before, "seed {seed}: a refused command changes nothing");
                assert_eq!(session.branch(), home);
                continue;
            }
            let after = session.digests().state;
            for _ in 0..5 {
                session.step();
            }
            let (last, later) = (session.position(), session.digests().state);
            // Replayed from its start.
            let mut run = session.run();
            (run.position, run.tasks, run.playhead_us) = (place + 1, 0, 0);
            let mut replayed = Session::from_run(run).expect("it opens");
            assert_eq!(replayed.digests().state, after, "seed {seed}, {command:?} at {place}");
            replayed.seek(last);
            assert_eq!(replayed.digests().state, later, "seed {seed}, {command:?} at {place}, on to {last}");
            // Sought.
            session.seek(0);
            session.seek(place + 1);
            assert_eq!(session.digests().state, after, "seed {seed}, {command:?} at {place}");
            // To the old future and back.
            let new = session.branch();
            if new != home {
                assert!(session.switch(home));
                session.seek(place);
                assert_eq!(session.digests().state, before, "seed {seed}, the old branch at {place}");
                assert!(session.switch(new));
                assert_eq!(session.digests().state, after, "seed {seed}, {command:?} after coming back");
                assert!(session.switch(home));
                session.remove(new);
            }
            done += 1;
            kinds.insert(format!("{command:?}").split([' ', '{']).next().unwrap_or_default().to_owned());
        }
        seed += 1;
        assert!(seed < 2_000 + u64::from(done), "only {done} commands could be applied");
    }
    assert!(kinds.len() >= 20, "{kinds:?}");
}

#[test]
fn an_action_in_the_past_keeps_the_old_branch_and_records_the_fork_point() {
    let mut session = open(3);
    while session.position() < 60 {
        assert!(session.step());
    }
    let old = session.digests();
    session.seek(20);
    session.act(crash(2)).expect("it runs");
    let all = session.branches();
    assert_eq!(all.len(), 2);
    assert_eq!((all[0].length, all[0].is_current, session.fork_of(all[0].id)), (60, false, None));
    let fork = session.fork_of(all[1].id).expect("it began somewhere");
    assert_eq!((fork.from, fork.step, fork.command), (0, 20, crash(2)));
    assert_eq!(all[1].length, 21);
    session.name(1, " without node 3 ");
    assert_eq!(session.branches()[1].name, "without node 3");
    assert!(session.switch(0));
    session.seek(60);
    assert_eq!(session.digests(), old);
    assert_eq!(session.first_difference(&session.beside(1).expect("it is there")), Some(20));
    assert!(!session.switch(7));
    // At its end a run goes on as it is: nothing is left behind.
    session.act(crash(1)).expect("it runs");
    assert_eq!(session.branches().len(), 2);
}

#[test]
fn actions_and_branch_removals_can_be_undone_and_redone() {
    let mut session = open(3);
    while session.position() < 40 {
        assert!(session.step());
    }
    let moment = (session.digests(), session.branches());
    assert!(!session.undo().unwrap() && !session.redo().unwrap());
    session.seek(10);
    let before = (session.digests(), session.branches());
    session.act(crash(0)).expect("it runs");
    let after = (session.digests(), session.branches());
    session.step();
    assert_eq!(session.to_undo(), Some(&Edit::Act(crash(0))));
    assert!(session.undo().unwrap());
    assert_eq!((session.digests(), session.branches()), before);
    session.seek(40);
    assert_eq!((session.digests(), session.branches()), moment, "the old future is known again");
    assert!(session.redo().unwrap());
    session.seek(11);
    assert_eq!(session.digests(), after.0);
    assert_eq!(session.branches().len(), after.1.len());
    // A removed branch comes back too.
    session.remove(0);
    assert_eq!(session.branches().len(), 1);
    assert!(session.undo().unwrap());
    assert_eq!(session.branches().len(), 2);
    // Something new ends what could be done again.
    session.act(crash(1)).expect("it runs");
    assert!(!session.redo().unwrap());
}

#[test]
fn a_scheduled_action_runs_first_at_its_time_and_is_stored_in_the_link() {
    let mut session = open(3);
    let at_us = 2_000_000;
    session.schedule(Plan { at_us, command: crash(1) }).expect("it can be planned");
    session.schedule(Plan { at_us, command: Command::Heal }).expect("nothing is wrong with it but its time");
    let plain = Session::from_run(session.run()).expect("it opens");
    assert_eq!(plain.scheduled(), session.scheduled());
    while session.sim().now_us() < at_us {
        assert!(session.step());
    }
    assert_eq!(session.sim().now_us(), at_us);
    assert!(session.sim().replica(ReplicaId(1)).is_none());
    // The second one finds nothing to heal.
    session.step();
    assert_eq!(session.skipped().map(|(_, error)| error).collect::<Vec<_>>(), [CommandError::NothingToHeal]);
    let run = session.run();
    assert_eq!(run.plans.len(), 1, "the one that was missed: a replay misses it too");
    assert!(run.commands.iter().all(|placed| placed.is_planned));
    assert_eq!(Session::from_run(run).expect("it opens").digests(), session.digests());
    // Whoever acts before it still has it.
    session.seek(2);
    session.act(crash(4)).expect("it runs");
    assert_eq!(session.scheduled().first().map(|plan| (plan.at_us, plan.command)), Some((at_us, crash(1))));
    // What could not be done the last time waits again too, and now there is something to heal.
    assert_eq!((session.scheduled().len(), session.skipped().count()), (2, 0));
    session.act(Command::SetCut { from: ReplicaId(0), to: ReplicaId(1), is_cut: true }).expect("a link");
    while session.sim().now_us() < at_us {
        assert!(session.step());
    }
    assert!(session.sim().replica(ReplicaId(1)).is_none());
    session.step();
    assert!(session.sim().is_whole() && session.skipped().count() == 0);
    let at_us = session.sim().now_us();
    assert!(
        matches!(session.schedule(Plan { at_us, command: crash(0) }), Err(ActError::Input(_))),
        "at this very time too"
    );
    assert!(matches!(session.schedule(Plan { at_us: 5, command: crash(0) }), Err(ActError::Input(_))));
}

#[test]
fn a_search_stops_at_the_first_step_where_its_condition_holds() {
    let mut session = open(3);
    let leads = Condition::Role { node: 0, role: RoleKind::Leader };
    assert!(!session.holds(leads, 0));
    assert_eq!(session.search(leads, session.position(), 3), Search::Going);
    assert_eq!(session.search(leads, session.position(), 1_000), Search::Found);
    let (leader, _) = session.leader().expect("just found");
    let elected = session.position();
    session.seek(elected - 1);
    assert!(!session.holds(leads, 0), "it stopped right after the step that made it so");
    session.seek(elected);
    session.act(Command::Append { replica: leader, key: 1, value: 1, count: 1 }).expect("it leads");
    assert_eq!(session.search(Condition::Committed { node: 0, offset: 1 }, session.position(), 1_000), Search::Found);
    let committed = session.position();
    // Cut off from the others it leads on, until they have another.
    for id in session.sim().ids().filter(|&id| id != leader).collect::<Vec<_>>() {
        for (from, to) in [(leader, id), (id, leader)] {
            session.act(Command::SetCut { from, to, is_cut: true }).expect("a link");
        }
    }
    assert_eq!(session.search(Condition::Leaders(2), session.position(), 5_000), Search::Found);
    assert_eq!(session.last_before(Jump::Election), Some(elected));
    assert_eq!(
        session.last_before(Jump::Commit),
        session
            .marks()
            .iter()
            .filter(|mark| matches!(mark.kind, MarkKind::Committed { .. }))
            .map(|mark| mark.step)
            .max()
    );
    assert!(session.last_before(Jump::Fault).is_some_and(|step| step > committed));
    for jump in [Jump::RoleChange, Jump::Message, Jump::Timer] {
        assert_eq!(session.search(Condition::Next(jump), session.position(), 10_000), Search::Found, "{jump:?}");
    }
    for id in session.sim().ids().collect::<Vec<_>>() {
        session.act(Command::Crash { replica: id, keep_unflushed: true }).expect("it runs");
    }
    assert_eq!(session.search(Condition::NothingLeft, session.position(), 10_000), Search::Found);
    assert_eq!(session.search(Condition::Leaders(2), session.position(), 10), Search::Ended);
}

#[test]
fn the_number_of_branches_is_limited() {
    let mut session = open(3);
    while session.position() < 5 {
        assert!(session.step());
    }
    for _ in 1..BRANCHES_MAX {
        session.seek(2);
        session.act(Command::SetClock { replica: ReplicaId(0), rate_ppm: 900_000 }).expect("there is room");
        session.step();
    }
    session.seek(2);
    assert_eq!(session.act(crash(0)), Err(ActError::TooManyBranches));
    session.remove(0);
    session.act(crash(0)).expect("there is room again");
}
