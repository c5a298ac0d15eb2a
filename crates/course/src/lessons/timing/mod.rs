//! The [script](crate::lessons) of the lesson “How long should the election timeout be?”
//!
//! Three runs compare the timeout with the round-trip time (§5.6). A timeout of 150 ms suits a local network, but
//! elects nobody on a worldwide one. There, 5 s works, but prolongs the outage after a crash.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::challenges::clusters::raft_with_timing;
use crate::prelude::*;
use raftwerk::raft::Verdict;
use raftwerk::sim::{Command, TraceEvent, TraceEventKind};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(4);

/// Ranges of the one-way latency.
const LOCAL_LATENCY_MS: (u32, u32) = (5, 10);
const WORLDWIDE_LATENCY_MS: (u32, u32) = (200, 250);

/// Three nodes with election timeouts between `timeout_ms` and twice that.
fn cluster(seed: u64, latency_ms: (u32, u32), timeout_ms: u32) -> Script {
    Script::from_run(raft_with_timing(3, (timeout_ms, 2 * timeout_ms), latency_ms)).rebuild(|run| run.seed = seed)
}

/// Sets the time left on each node's election timer, so that only one candidate's messages are in the picture.
fn set_timers(script: &mut Script, timers_ms: &[(u8, u32)]) {
    for &(node, left_ms) in timers_ms {
        script.act(Command::SetTimeout { replica: id(node), after_us: 1_000 * left_ms });
    }
}

/// Runs through the next election, which `node` must win unopposed. Returns its timeout and its win.
fn elect(script: &mut Script, node: u8) -> Result<[Beat; 2], String> {
    let waiting_time = Fact::TimeSince(script.session.position());
    let (candidate, timeout_beat) = script.await_candidate()?;
    let win_beat = script.await_win(node)?.noting(&[node], Fact::TimeSince(timeout_beat.position));
    claim(candidate == node && script.candidates().is_empty(), "the winner has no rival")?;
    Ok([
        timeout_beat.showing(Movement::Events).noting(&[node], waiting_time),
        win_beat.showing(one(Message::GrantedVote).to(node)),
    ])
}

/// Node 1 gets both votes, but times out again before either arrives.
fn livelock_chapter(script: &mut Script) -> Result<Chapter, String> {
    // Node 1 times out at 150 ms, and its requests reach the others before they time out.
    script.wait_ms(140);
    set_timers(script, &[(1, 10), (2, 299), (3, 299)]);
    let start_beat = script.beat_now();
    let (candidate, timeout_beat) = script.await_candidate()?;
    script.run_until("its second term", |script| script.term(candidate) == 2)?;
    claim(script.votes(candidate) == [candidate], "it times out again")?;
    let second_timeout = script.beat_now().marking_nodes(&[candidate]);
    let is_granted_vote = |event: &TraceEvent| {
        event.replica == id(candidate)
            && matches!(event.kind, TraceEventKind::Delivered { summary, .. } if summary.verdict == Verdict::Granted)
    };
    script.run_until("a vote", |script| script.session.last_step().iter().any(is_granted_vote))?;
    let late_vote = script.beat_now().marking_nodes(&[candidate]);
    script.wait_ms(10_000);
    claim(script.session.holds(Condition::Elected(0), RUN_START), "no leader is ever elected")?;
    Ok(Chapter::yes_if(leads(ANY_NODE))
        .in_run(1)
        .on_screen("sequence")
        .opening_beats(&[
            start_beat.marking_nodes(&[1, 2, 3]).noting(&[1], Fact::RoundTrip),
            start_beat.noting(&[1, 2, 3], Fact::TimeoutRange),
        ])
        .answer_beats(&[
            timeout_beat.showing(every(Message::VoteRequest).from(1).with(Field::Term)),
            second_timeout.showing(every(Message::VoteRequest).from(1).with(Field::Term)),
            late_vote.showing(one(Message::GrantedVote).to(1).with(Field::Term)),
        ]))
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut local_run = cluster(seed, LOCAL_LATENCY_MS, 150);
    set_timers(&mut local_run, &[(1, 180), (2, 240), (3, 280)]);
    let start_beat = local_run.beat_now().marking_nodes(&[1, 2, 3]).noting(&[1], Fact::RoundTrip);
    let [timeout_beat, win_beat] = elect(&mut local_run, 1)?;
    let mut chapters = vec![Chapter::text().on_screen("sequence").opening_beats(&[
        start_beat,
        timeout_beat.showing(every(Message::VoteRequest).from(1)).noting(&[2, 3], Fact::TimeoutRange),
        win_beat,
    ])];

    let mut worldwide_run = cluster(seed, WORLDWIDE_LATENCY_MS, 150);
    chapters.push(livelock_chapter(&mut worldwide_run)?);

    let mut long_timeout_run = cluster(seed, WORLDWIDE_LATENCY_MS, 5_000);
    set_timers(&mut long_timeout_run, &[(1, 6_000), (2, 8_000), (3, 9_000)]);
    let start_beat = long_timeout_run.beat_now().noting(&[1, 2, 3], Fact::TimeoutRange);
    chapters.push(
        Chapter::yes_if(leads(ANY_NODE))
            .in_run(2)
            .on_screen("sequence")
            .opening_beats(&[start_beat])
            .answer_beats(&elect(&mut long_timeout_run, 1)?),
    );

    long_timeout_run.await_all_messages();
    set_timers(&mut long_timeout_run, &[(2, 6_000), (3, 8_000)]);
    long_timeout_run.crash(1);
    let crash_beat = long_timeout_run.beat_now();
    let election_beats = elect(&mut long_timeout_run, 2)?;
    claim(long_timeout_run.session.holds(leaderless_for_ms(4_001), RUN_START), "the outage lasts more than 4 s")?;
    chapters.push(
        // Choices: "over four seconds" without a leader, and otherwise "under four seconds".
        Chapter::choices(&[leaderless_for_ms(4_000)])
            .in_run(2)
            .on_screen("sequence")
            .opening_beats(&[crash_beat.marking_nodes(&[1]), crash_beat.marking_nodes(&[2, 3])])
            .answer_beats(&election_beats)
            .exercise(super::figure_16::challenge::spec)
            .use_as_thumbnail(),
    );
    chapters.push(
        Chapter::text()
            .in_run(2)
            .on_screen("sequence")
            .opening_beats(&[long_timeout_run.beat_now().marking_nodes(&long_timeout_run.leaders())]),
    );
    PlayedLesson::expect_safe(&[&local_run, &worldwide_run, &long_timeout_run], chapters)
}
