//! Any run reopens from its link and from its file with the same digests, and continues identically.

use crate::properties::random::Random;
use crate::properties::script::{Script, command, id, open, open_link};
use crate::seeds::{is_quick, seeds};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Plan};
use serde_json::json;

fn raft(replicas: u8, settings: &serde_json::Value) -> Session {
    open(json!({"format": 1, "behaviour": 3, "replicas": replicas, "protocol": {"classic": settings}}))
}

fn assert_reopens(session: &Session, context: &str) {
    let run = session.run();
    let fragment = run.to_link();
    assert_eq!(Run::from_json(&run.to_json()).as_ref(), Ok(&run), "{context}");
    assert_eq!(Run::from_link(&fragment), Ok(Some(run)), "{context}");
    let (mut original, mut copy) = (session.clone(), open_link(&fragment));
    assert_eq!(copy.difference(), None, "{context}: #{fragment}");
    let moment = |it: &Session| (it.position(), it.playhead_us(), it.next_due_us(), it.digests());
    for steps in [0, 1, 60] {
        for _ in 0..steps {
            assert_eq!(original.step(), copy.step(), "{context}: #{fragment}");
        }
        assert_eq!(moment(&original), moment(&copy), "{context}, {steps} steps later: #{fragment}");
    }
}

/// Does one thing that a user can do. Returns false if it was refused.
fn use_randomly(session: &mut Session, random: &mut Random) -> bool {
    // Times on a coarse grid, and commands that enable each other, make ties between plans and commands common.
    let at_us = (session.playhead_us() / 100_000 + u64::from(random.below(4))) * 100_000;
    let any = random.command(session.sim());
    let crash = Command::Crash { replica: id(1), keep_unflushed: false };
    let command = random.pick(&[any, any, crash, Command::Restart { replica: id(1), is_wiped: false }]);
    match random.below(24) {
        0..=3 => return session.act(command).is_ok(),
        4..=8 => return session.schedule(Plan { at_us, command }).is_ok(),
        9 => return session.act_all(&[command, random.command(session.sim())]).is_ok(),
        10 => return session.undo().unwrap(),
        11 => return session.redo().unwrap(),
        12 => return session.switch(random.below(4)),
        13 if !session.scheduled().is_empty() => session.unschedule(random.pick(session.scheduled())),
        14 => session.step_back(),
        15 => session.seek_task(session.position().saturating_sub(random.below(20).into()), random.below(3)),
        16 => session.seek_time(at_us.saturating_sub(300_000)),
        17 => session.set_playhead(at_us),
        18 => session.forget_ahead(),
        19 => _ = session.step_task(),
        20 | 21 => _ = session.step(),
        _ => _ = session.run_ms(random.below(700).into()),
    }
    true
}

#[test]
fn any_run_survives_sharing_and_a_rejected_action_changes_nothing() {
    let state = |it: &Session| (it.run(), it.branches(), it.to_undo().cloned(), it.can_redo());
    let (mut refused, mut skipped, mut branches) = (0, 0, 0);
    for seed in seeds(80) {
        let mut random = Random::new(seed);
        let mut session = Session::from_run(random.cluster(seed)).expect("valid settings");
        for action in 0..80 {
            let (before, context) = (state(&session), format!("seed {seed}, action {action}"));
            if !use_randomly(&mut session, &mut random) {
                assert_eq!(state(&session), before, "{context}");
                refused += 1;
            } else if random.below(4) == 0 {
                assert_reopens(&session, &context);
            }
        }
        skipped += session.skipped().count();
        branches += session.branches().len() - 1;
    }
    assert!(is_quick() || (refused > 100 && skipped > 100 && branches > 100), "{refused}, {skipped}, {branches}");
}

#[test]
fn a_skipped_plan_stays_skipped_in_a_link() {
    let mut session = raft(3, &json!({}));
    session.schedule(Plan { at_us: 1_000_000, command: command(json!({"restart": {"replica": 1}})) }).expect("a plan");
    session.run_ms(3_000);
    session.crash(1);
    session.run_ms(3_000);
    assert_reopens(&session, "after the crash");
    let copy = open_link(&session.run().to_link());
    assert!(copy.sim().replica(id(1)).is_none());
    assert_eq!((copy.skipped().count(), copy.run()), (1, session.run()));
}

#[test]
fn a_feasible_plan_that_precedes_the_commands_of_a_file_runs_after_them() {
    let mut session = open(json!({"format": 1, "protocol": {"classic": {}},
        "plans": [{"at_us": "100", "command": {"crash": {"replica": 1}}}],
        "commands": [{"step": "0", "at_us": "500", "command": {"crash": {"replica": 2}}}]}));
    session.run_ms(1);
    assert_eq!(session.commands().iter().map(|it| it.at_us).collect::<Vec<_>>(), [500, 500]);
}

#[test]
fn times_that_a_link_cannot_hold_are_not_accepted() {
    let mut session = raft(1, &json!({}));
    assert!(session.schedule(Plan { at_us: u64::MAX - 1, command: Command::Heal }).is_err());
    session.crash(1);
    session.set_playhead(u64::MAX - 1);
    assert_reopens(&session, "at the latest time");
}
