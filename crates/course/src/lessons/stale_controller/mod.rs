//! The [script](crate::lessons) of the lesson “Why does Kafka have two active controllers?”
//!
//! The quorum check is off, so a leader that is cut off from the other controllers never resigns. The broker, node 4,
//! keeps following it after another is elected (KAFKA-15489).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Outages, play, challenge::spec).minutes(5);

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // No quorum check, and the default fetch timeout of 2 s.
    let mut script = Script::after_setup(challenge::controllers(false, 2_000), seed, challenge::ISOLATED_CONTROLLER)?;
    let isolation_beat = script.beat_now();
    claim(script.leaders() == [1], "node 1 leads")?;
    script.wait_ms(8_000);
    let win_beat = script.decision_after(isolation_beat.position, ANY_NODE, Win, RuleName::MajorityVotes)?;
    let leader_of_broker = script.session.sim().status(id(4)).and_then(|status| status.leader);
    claim(script.leaders().len() == 2 && leader_of_broker == Some(id(1)), "the broker follows the deposed leader")?;
    script.run_until("a moment between its requests", |script| script.in_flight(4, 1).is_empty())?;
    script.run_until("the broker's next Fetch", |script| !script.in_flight(4, 1).is_empty())?;
    let fetch_beat = script.beat_now().marking_nodes(&[4]);
    script.run_until("its response", |script| !script.in_flight(1, 4).is_empty())?;
    let response_beat = script.beat_now().marking_nodes(&[1]);
    script.await_delivery(1, 4)?;
    script.block(1, 4);
    let block_beat = script.beat_now().marking_nodes(&[1, 4]);
    script.run_until("the broker's recovery", |script| script.log(4).len() == 2)?;
    let chapters = vec![
        Chapter::text().on_screen("membership log").opening_beats(&[
            isolation_beat.clone(),
            isolation_beat.marking_nodes(&[1]),
            isolation_beat.marking_nodes(&[4]).showing(one(Message::Fetch).from(4).to(1)),
        ]),
        Chapter::choices_from_text()
            .on_screen("membership log")
            .opening_beats(&[isolation_beat.marking_nodes(&[2, 3])])
            .answer_beats(&[
                win_beat.showing(one(Message::BeginQuorumEpoch).to(1)),
                fetch_beat.showing(one(Message::Fetch).from(4).to(1)),
            ]),
        Chapter::choices_from_text()
            .on_screen("membership log")
            .opening_beats(&[fetch_beat.marking_nodes_at_index(&[win_beat.nodes[0], 4], 2)])
            .answer_beats(&[
                response_beat.showing(one(Message::FetchResponse).from(1).to(4)),
                block_beat,
                script.beat_now().marking_nodes_at_index(&[4], 2).showing(one(Message::Entries).to(4)),
            ])
            .use_as_thumbnail(),
        Chapter::text().on_screen("membership log").opening_beats(&[response_beat.marking_nodes(&[])]),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
