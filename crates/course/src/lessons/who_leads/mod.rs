//! The [script](crate::lessons) of the lesson “How is a leader elected?”
//!
//! The first node to time out is elected, and sends heartbeats. It crashes and is replaced, and the student then
//! prevents any further majority (§5.2).
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5).seeds(&[7]);

/// Runs until a node times out, and returns it.
fn next_candidate(script: &mut Script) -> Result<u8, String> {
    let first_candidate = |script: &Script| script.candidates().first().copied();
    script.run_until("a timeout", |script| first_candidate(script).is_some())?;
    first_candidate(script).ok_or_else(|| "no node is a candidate".to_owned())
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Chapter 1: which node will be the first candidate? All three opening sentences are about the initial state.
    // The cluster has five nodes. A `claim` checks a fact on which the text relies, and rejects the seed if it fails.
    let mut script = Script::new(5, seed, Timeouts::Natural);
    let start_beat = script.beat_now();
    let leader = next_candidate(&mut script)?;
    let timeout_beat = script.beat_now();
    script.idle_briefly();
    claim(script.votes(leader) == [leader], "it begins with its own vote")?;
    let mut chapters = vec![
        Chapter::pick_node(Condition::Role { node: ANY_NODE, role: RoleKind::Candidate })
            .on_screen("timers currentTerm votedFor >votes >RequestVote")
            .opening_beats(&[start_beat.clone(), start_beat.clone(), start_beat.showing(Movement::Countdown)])
            .answer_beats(&[timeout_beat.marking_nodes(&[leader])]),
    ];

    // Chapter 2: it collects a majority of votes.
    script.run_until("a leader", |script| !script.leaders().is_empty())?;
    script.idle_briefly();
    claim(script.leaders() == [leader] && script.term(leader) == 1, "the first candidate leads term 1")?;
    let vote_beat = script.decision_after(RUN_START, ANY_NODE, GrantVote, RuleName::UpToDate)?;
    let win_beat = script.decision_after(RUN_START, leader, Win, RuleName::MajorityVotes)?;
    chapters.push(
        Chapter::text()
            .on_screen("votes currentTerm votedFor")
            .opening_beats(&[
                vote_beat.with_playback_pause().showing(one(Message::GrantedVote).with(Field::Term)),
                win_beat.clone(),
                win_beat.marking_nodes(&[]).showing(every(Message::GrantedVote)),
            ])
            .exercise(challenge::two_candidates)
            .use_as_thumbnail(),
    );

    // Chapter 3: its heartbeats keep the followers from timing out.
    let followers: Vec<u8> = script.nodes().filter(|&node| node != leader).collect();
    script.await_heartbeat_response();
    let heartbeat_beat = script.beat_now();
    let responders: Vec<u8> = script.nodes().filter(|&node| !script.in_flight(node, leader).is_empty()).collect();
    script.idle_briefly();
    chapters.push(
        Chapter::text().on_screen("heartbeat response currentTerm votedFor").opening_beats(&[
            win_beat.marking_nodes(&followers),
            heartbeat_beat.marking_nodes(&[leader]).showing(every(Message::Heartbeat)),
            heartbeat_beat
                .marking_nodes(&responders)
                .noting(&responders, Fact::TimeLeft)
                .showing(one(Message::Acknowledgement)),
        ]),
    );
    script.await_leader_messages();
    script.idle_briefly();
    claim(script.leaders() == [leader], "it still leads")?;

    // Chapter 4: it crashes. Which node will succeed it?
    script.crash(leader);
    let crash_beat = script.beat_now();
    script.await_all_messages();
    let leaderless_beat = script.beat_now();
    script.idle_briefly();
    claim(script.leaders().is_empty(), "there is no leader after the crash")?;
    let successor = next_candidate(&mut script)?;
    let timeout_beat = script.beat_now();
    script.run_until("the next leader", |script| !script.leaders().is_empty())?;
    let new_leader_position = script.bookmark_position();
    claim(script.leaders() == [successor] && script.term(successor) == 2, "the first candidate leads term 2")?;
    let answer_beats = [
        timeout_beat.marking_nodes(&[successor]),
        script.decision_after(timeout_beat.position, successor, Win, RuleName::MajorityVotes)?,
    ];
    chapters.push(
        Chapter::pick_node(leads(ANY_NODE))
            .on_screen("<timers currentTerm votedFor")
            .opening_beats(&[
                crash_beat.marking_nodes(&[leader]),
                leaderless_beat.marking_nodes(&followers).showing(Movement::Countdown),
            ])
            .answer_beats(&answer_beats),
    );

    // Chapter 5: the student must prevent any majority. The model answer crashes two more nodes.
    script.wait_ms(500);
    script.crash(successor);
    let third_node = script.nodes().find(|&node| script.role(node).is_some()).expect("three are left");
    script.crash(third_node);
    script.wait_ms(3_000);
    chapters.push(
        Chapter::task(&[Condition::NoMajority])
            .on_screen("currentTerm votedFor")
            .at(new_leader_position)
            .answered_at(script.bookmark_position()),
    );
    PlayedLesson::expect_safe(&[&script], chapters)
}
