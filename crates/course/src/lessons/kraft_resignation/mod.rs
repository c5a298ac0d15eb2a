//! The [script](crate::lessons) of the lesson “When does a KRaft leader resign?”
//!
//! In the first run, the leader is cut off from the other voters, and fails its quorum check. In the second, it shuts
//! down gracefully, and a successor follows without a fetch timeout (KIP-595).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. [`Chapter::on_screen()`] lists what the page must
//! show: `states` is the state diagram.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::RoleKind::{Leader, Prospective, Resigned};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5);

/// The default of `controller.quorum.fetch.timeout.ms`.
const FETCH_TIMEOUT_US: u64 = 2_000_000;

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut isolated = Script::kraft_with_brokers(seed, 1);
    claim(isolated.leaders() == [1], "node 1 leads")?;
    let initial = isolated.beat_now();
    // Node 4 is the broker. It still fetches from node 1, but is not a voter.
    isolated.partition(&[&[2, 3], &[1, 4]]);
    let split = isolated.beat_now();
    isolated.run_until("node 1's resignation", |script| script.role(1) != Some(Leader))?;
    let resigned = isolated.decision_after(split.position, 1, StepDown, RuleName::CheckQuorum)?;
    isolated.run_until("node 1's timeout", |script| script.role(1) != Some(Resigned))?;
    claim(
        isolated.role(1) == Some(Prospective) && isolated.term(1) == 2,
        "node 1 asks for pre-votes in the next epoch",
    )?;
    let opening = [initial, split.marking(&[4]), split.marking(&[1])];
    let mut chapters = vec![
        // Which state will node 1 be in next?
        Chapter::choices(&[Leader, Resigned].map(|role| Condition::Role { node: 1, role }))
            .on_screen("states partition")
            .opening_beats(&opening)
            .answer_beats(std::slice::from_ref(&resigned)),
        Chapter::text()
            .on_screen("states partition")
            .opening_beats(&[
                resigned.marking(&[1]),
                isolated.beat_now().marking(&[1]),
                isolated.beat_now().marking(&[4]),
            ])
            .use_as_thumbnail(),
    ];

    let mut graceful = Script::kraft_with_brokers(seed, 1);
    claim(graceful.leaders() == [1], "node 1 leads")?;
    let (initial, start_us) = (graceful.beat_now(), graceful.session.playhead_us());
    graceful.shut_down(1);
    let successor = |script: &Script| [2, 3].into_iter().find(|&node| script.role(node) == Some(Prospective));
    graceful.run_until("a successor's pre-vote", |script| successor(script).is_some())?;
    let campaigning = graceful.beat_now().marking(successor(&graceful).as_slice());
    graceful.run_until("another leader", |script| script.leaders().iter().any(|&node| node != 1))?;
    claim(graceful.session.playhead_us() - start_us < FETCH_TIMEOUT_US / 2, "no fetch timeout has passed")?;
    let answer = [
        graceful.decision_after(initial.position, 1, StepDown, RuleName::Resign)?.pausing(),
        campaigning,
        graceful.decision_after(initial.position, ANY_NODE, Win, RuleName::MajorityVotes)?,
    ];
    chapters.push(
        // Will the cluster be without a leader for two seconds?
        Chapter::choices(&[leaderless_for_ms(2_000)])
            .in_run(1)
            .on_screen("states")
            .opening_beats(&[initial.clone(), initial.marking(&[1])])
            .answer_beats(&answer),
    );
    PlayedLesson::expect_safe(&[&isolated, &graceful], chapters)
}
