//! The [script](crate::lessons) of the lesson “Does a restart have to cause an outage?”
//!
//! Four runs compare ways to replace a leader: a crash, a graceful shutdown and a rolling restart in KRaft, and a
//! leadership transfer in Raft.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(4);

/// Holds if the cluster was without a leader for clearly more than a second.
const LONG_OUTAGE: Condition = leaderless_for_ms(1_201);

fn three_controllers(seed: u64) -> Result<Script, String> {
    let script = Script::kraft_with_brokers(seed, 0);
    claim(script.leaders() == [1], "node 1 leads")?;
    Ok(script)
}

fn await_successor(script: &mut Script, outage_start: &Beat) -> Result<Beat, String> {
    let start_position = script.session.position();
    script.run_until("a successor", |script| script.leaders().iter().any(|&node| node != 1))?;
    let win_beat = script.decision_after(start_position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    Ok(win_beat.noting(&win_beat.nodes, Fact::TimeSince(outage_start.position)))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut crash_script = three_controllers(seed)?;
    let leader_beat = crash_script.beat_now().marking_nodes(&[1]);
    crash_script.idle_briefly();
    crash_script.crash(1);
    let crash_beat = crash_script.beat_now().marking_nodes(&[1]);
    let prospective_node =
        |script: &Script| [2, 3].into_iter().find(|&node| script.role(node) == Some(RoleKind::Prospective));
    crash_script.run_until("a fetch timeout", |script| prospective_node(script).is_some())?;
    let answer_beats = [
        crash_script
            .beat_now()
            .marking_nodes(prospective_node(&crash_script).as_slice())
            .noting(prospective_node(&crash_script).as_slice(), Fact::Silence)
            .showing(Movement::Events),
        await_successor(&mut crash_script, &crash_beat)?.showing(Movement::Events),
    ];
    // Will the outage be long? The next chapter asks the same about a graceful shutdown.
    // Choices: "over a second" if the outage is long, and otherwise "under a second".
    let chapter_1 =
        Chapter::choices(&[LONG_OUTAGE]).opening_beats(&[leader_beat, crash_beat]).answer_beats(&answer_beats);

    let mut shutdown_script = three_controllers(seed)?;
    let leader_beat = shutdown_script.beat_now().marking_nodes(&[1]);
    shutdown_script.idle_briefly();
    shutdown_script.shut_down(1);
    let resignation_beat = shutdown_script.decision_after(leader_beat.position, 1, StepDown, RuleName::Resign)?;
    let answer_beats = [
        resignation_beat.with_playback_pause().showing(every(Message::EndQuorumEpoch).from(1)),
        await_successor(&mut shutdown_script, &resignation_beat)?,
    ];
    // Choices: "over a second" if the outage is long, and otherwise "under a second".
    let chapter_2 =
        Chapter::choices(&[LONG_OUTAGE]).in_run(1).opening_beats(&[leader_beat]).answer_beats(&answer_beats);

    let mut rolling_script = three_controllers(seed)?;
    let start_position = rolling_script.bookmark_position();
    for node in [2, 3, 1] {
        rolling_script.shut_down(node);
        rolling_script.run_until("the end of the shutdown", |script| script.role(node).is_none())?;
        rolling_script.restart(node);
        rolling_script.wait_ms(4_000);
    }
    // The student must restart every node, and end with one leader after only one election.
    let chapter_3 = Chapter::task(&[Condition::Restarted, Condition::Leaders(1), Condition::Elected(1)])
        .in_run(2)
        .at(start_position)
        .answered_at(rolling_script.bookmark_position());

    let mut transfer_script = Script::new(3, seed, Timeouts::Forced);
    transfer_script.force_timeout(1);
    transfer_script.await_all_messages();
    transfer_script.write(1, 1);
    transfer_script.await_all_messages();
    transfer_script.transfer(1, 2);
    let request_beat = transfer_script.beat_now();
    let (candidate, campaign_beat) = transfer_script.await_candidate()?;
    let win_beat = transfer_script.await_win(2)?;
    claim(candidate == 2 && transfer_script.session.playhead_us() < 2_000_000, "no election timeout has expired")?;
    let chapter_4 = Chapter::text().in_run(3).opening_beats(&[
        request_beat.showing(one(Message::TimeoutNow).from(1).to(2)),
        campaign_beat.showing(one(Message::TimeoutNow).from(1).to(2)),
        win_beat,
    ]);
    PlayedLesson::expect_safe(
        &[&crash_script, &shutdown_script, &rolling_script, &transfer_script],
        vec![chapter_1, chapter_2, chapter_3, chapter_4],
    )
}
