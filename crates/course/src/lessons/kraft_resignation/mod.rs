//! The [script](crate::lessons) of the lesson “When does a KRaft leader resign?”
//!
//! In the first run, the leader is cut off from the other voters, and fails its quorum check. In the second, it shuts
//! down gracefully, and a successor follows without a fetch timeout (KIP-595).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::raft::RoleKind::{Leader, Prospective, Resigned};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5);

/// The default of `controller.quorum.fetch.timeout.ms`.
const FETCH_TIMEOUT_US: u64 = 2_000_000;

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut isolation_script = Script::kraft_with_brokers(seed, 1);
    claim(isolation_script.leaders() == [1], "node 1 leads")?;
    let initial_beat = isolation_script.beat_now();
    // Node 4 is the broker. It still fetches from node 1, but is not a voter.
    isolation_script.partition(&[&[2, 3], &[1, 4]]);
    let partition_beat = isolation_script.beat_now();
    isolation_script.run_until("a Fetch from the broker", |script| !script.in_flight(4, 1).is_empty())?;
    let broker_beat = isolation_script.beat_now().marking_nodes(&[4]);
    isolation_script.run_until("node 1's resignation", |script| script.role(1) != Some(Leader))?;
    let resignation_beat =
        isolation_script.decision_after(partition_beat.position, 1, StepDown, RuleName::CheckQuorum)?;
    isolation_script.run_until("node 1's timeout", |script| script.role(1) != Some(Resigned))?;
    claim(
        isolation_script.role(1) == Some(Prospective) && isolation_script.term(1) == 2,
        "node 1 asks for pre-votes in the next epoch",
    )?;
    let opening_beats =
        [initial_beat, partition_beat.marking_nodes(&[1]), broker_beat.showing(one(Message::Fetch).from(4).to(1))];
    let mut chapters = vec![
        // When will node 1 resign?
        // Choices: "once nobody fetches" or "within a few seconds".
        Chapter::choices(&[Leader, Resigned].map(|role| Condition::Role { node: 1, role }))
            .on_screen("states partition")
            .opening_beats(&opening_beats)
            .answer_beats(&[resignation_beat.noting(&[1], Fact::Silence)]),
        Chapter::text()
            .on_screen("states partition")
            .opening_beats(&[
                resignation_beat.marking_nodes(&[1]).showing(every(Message::EndQuorumEpoch).from(1)),
                isolation_script
                    .beat_now()
                    .marking_nodes(&[1])
                    .showing(every(Message::VoteRequest).from(1).with(Field::Term)),
                isolation_script.beat_now().marking_nodes(&[4]),
            ])
            .use_as_thumbnail(),
    ];

    let mut shutdown_script = Script::kraft_with_brokers(seed, 1);
    claim(shutdown_script.leaders() == [1], "node 1 leads")?;
    let (initial_beat, start_us) = (shutdown_script.beat_now(), shutdown_script.session.playhead_us());
    shutdown_script.shut_down(1);
    let successor = |script: &Script| [2, 3].into_iter().find(|&node| script.role(node) == Some(Prospective));
    shutdown_script.run_until("a successor's pre-vote", |script| successor(script).is_some())?;
    let pre_vote_beat = shutdown_script.beat_now().marking_nodes(successor(&shutdown_script).as_slice());
    shutdown_script.run_until("another leader", |script| script.leaders().iter().any(|&node| node != 1))?;
    claim(shutdown_script.session.playhead_us() - start_us < FETCH_TIMEOUT_US / 2, "no fetch timeout has passed")?;
    let win_beat = shutdown_script.decision_after(initial_beat.position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    let answer_beats = [
        shutdown_script
            .decision_after(initial_beat.position, 1, StepDown, RuleName::Resign)?
            .with_playback_pause()
            .showing(every(Message::EndQuorumEpoch).from(1).with(Field::Successors)),
        pre_vote_beat.showing(every(Message::VoteRequest)),
        win_beat.noting(&win_beat.nodes, Fact::TimeSince(initial_beat.position + 1)),
    ];
    chapters.push(
        // Will the cluster be without a leader for two seconds?
        Chapter::yes_if(leaderless_for_ms(2_000))
            .in_run(1)
            .on_screen("states")
            .opening_beats(&[initial_beat.noting(&[2, 3], Fact::TimeLeft), initial_beat.marking_nodes(&[1])])
            .answer_beats(&answer_beats),
    );
    PlayedLesson::expect_safe(&[&isolation_script, &shutdown_script], chapters)
}
