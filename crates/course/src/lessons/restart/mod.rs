//! The [script](crate::lessons) of the lesson “Does a restart have to cause an outage?”
//!
//! Four runs compare ways to replace a leader: a crash, a graceful shutdown and a rolling restart in KRaft, and a
//! leadership transfer in Raft.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(4);

/// Holds if the cluster was without a leader for clearly more than a second.
const LONG_OUTAGE: Condition = leaderless_for_ms(1_201);

fn controllers(seed: u64) -> Result<Script, String> {
    let script = Script::kraft_with_brokers(seed, 0);
    claim(script.leaders() == [1], "node 1 leads")?;
    Ok(script)
}

fn await_successor(script: &mut Script) -> Result<Beat, String> {
    let start = script.session.position();
    script.run_until("a successor", |script| script.leaders().iter().any(|&node| node != 1))?;
    script.decision_after(start, ANY_NODE, Win, RuleName::MajorityVotes)
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut killed = controllers(seed)?;
    let before = killed.beat_now().marking(&[1]);
    killed.idle_briefly();
    killed.crash(1);
    let crashed = killed.beat_now().marking(&[1]);
    let prospective =
        |script: &Script| [2, 3].into_iter().find(|&node| script.role(node) == Some(RoleKind::Prospective));
    killed.run_until("a fetch timeout", |script| prospective(script).is_some())?;
    let answer = [killed.beat_now().marking(prospective(&killed).as_slice()), await_successor(&mut killed)?];
    // Will the outage be long? The next chapter asks the same about a graceful shutdown.
    let chapter_1 = Chapter::choices(&[LONG_OUTAGE]).opening_beats(&[before, crashed]).answer_beats(&answer);

    let mut graceful = controllers(seed)?;
    let before = graceful.beat_now().marking(&[1]);
    graceful.idle_briefly();
    graceful.shut_down(1);
    let resigned = graceful.decision_after(before.position, 1, StepDown, RuleName::Resign)?;
    let answer = [resigned.pausing(), await_successor(&mut graceful)?];
    let chapter_2 = Chapter::choices(&[LONG_OUTAGE]).in_run(1).opening_beats(&[before]).answer_beats(&answer);

    let mut rolling = controllers(seed)?;
    let start = rolling.bookmark_position();
    for node in [2, 3, 1] {
        rolling.shut_down(node);
        rolling.run_until("the end of the shutdown", |script| script.role(node).is_none())?;
        rolling.restart(node);
        rolling.wait_ms(4_000);
    }
    // The student must restart every node, and end with one leader after only one election.
    let chapter_3 = Chapter::task(&[Condition::Restarted, Condition::Leaders(1), Condition::Elected(1)])
        .in_run(2)
        .at(start)
        .answered_at(rolling.bookmark_position());

    let mut raft = Script::new(3, seed, Timeouts::Forced);
    raft.force_timeout(1);
    raft.await_all_messages();
    raft.write(1, 1);
    raft.await_all_messages();
    raft.transfer(1, 2);
    let requested = raft.beat_now();
    let (target, campaigning) = raft.await_candidate()?;
    let won = raft.await_win(2)?;
    claim(target == 2 && raft.session.playhead_us() < 2_000_000, "no election timeout has expired")?;
    let chapter_4 = Chapter::text().in_run(3).opening_beats(&[requested, campaigning, won]);
    PlayedLesson::expect_safe(&[&killed, &graceful, &rolling, &raft], vec![chapter_1, chapter_2, chapter_3, chapter_4])
}
