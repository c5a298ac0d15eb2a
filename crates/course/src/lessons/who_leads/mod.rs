//! The [script](crate::lessons) of the lesson “How is a leader elected?”
//!
//! The first node to time out is elected, and sends heartbeats. It crashes and is replaced, and the student then
//! prevents any further majority (§5.2).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer, and `>`
//! after it.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5).seeds(&[7]);

/// Runs until a node times out, and returns it.
fn next_candidate(run: &mut Script) -> Result<u8, String> {
    let candidate = |run: &Script| run.nodes().find(|&node| run.role(node) == Some(RoleKind::Candidate));
    run.until("a timeout", |run| candidate(run).is_some())?;
    candidate(run).ok_or_else(|| "no node is a candidate".to_owned())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(5, seed, Timeouts::Natural);
    let start = run.moment();
    let leader = next_candidate(&mut run)?;
    let asked = run.moment();
    run.linger();
    claim(run.votes(leader) == [leader], "it begins with its own vote")?;
    let mut chapters = vec![
        Chapter::node(Condition::Role { node: ANY_NODE, role: RoleKind::Candidate })
            .refers_to("timers currentTerm votedFor >votes >RequestVote")
            .opening(&[start.clone(), start.clone(), start])
            .answer(&[asked.marking(&[leader])]),
    ];

    run.until("a leader", |run| !run.leaders().is_empty())?;
    run.linger();
    claim(run.leaders() == [leader] && run.term(leader) == 1, "the first candidate leads term 1")?;
    let (vote, won) =
        (run.decided(RUN_START, ANY_NODE, GrantVote, RuleName::UpToDate)?, run.decided(RUN_START, leader, Win, RuleName::MajorityVotes)?);
    chapters.push(
        Chapter::text()
            .refers_to("votes currentTerm votedFor")
            .opening(&[vote.stopping(), won.clone(), won.marking(&[])])
            .exercise(challenge::two_candidates)
            .thumbnail(),
    );

    let followers: Vec<u8> = run.nodes().filter(|&node| node != leader).collect();
    run.await_heartbeat_response();
    let heartbeat = run.moment();
    run.linger();
    chapters.push(Chapter::text().refers_to("heartbeat response currentTerm votedFor").opening(&[
        won.marking(&followers),
        heartbeat.marking(&[leader]),
        heartbeat.marking(&followers),
    ]));
    run.await_leader_messages();
    run.linger();
    claim(run.leaders() == [leader], "it still leads")?;

    run.crash(leader);
    let crashed = run.moment();
    run.await_all_messages();
    let alone = run.moment();
    run.linger();
    claim(run.leaders().is_empty(), "there is no leader after the crash")?;
    let successor = next_candidate(&mut run)?;
    let asked = run.moment();
    run.until("the next leader", |run| !run.leaders().is_empty())?;
    let next = run.bookmark_position();
    claim(run.leaders() == [successor] && run.term(successor) == 2, "the first candidate leads term 2")?;
    let answer = [asked.marking(&[successor]), run.decided(asked.position, successor, Win, RuleName::MajorityVotes)?];
    chapters.push(
        Chapter::node(leads(ANY_NODE))
            .refers_to("<timers currentTerm votedFor")
            .opening(&[crashed.marking(&[leader]), alone.marking(&followers)])
            .answer(&answer),
    );

    run.wait(500);
    run.crash(successor);
    let third = run.nodes().find(|&node| run.role(node).is_some()).expect("three are left");
    run.crash(third);
    run.wait(3_000);
    chapters.push(
        Chapter::task(&[Condition::NoMajority]).refers_to("currentTerm votedFor").at(next).answered_at(run.bookmark_position()),
    );
    Played::safe(&[&run], chapters)
}
