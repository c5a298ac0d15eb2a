//! The [script](crate::lessons) of the lesson “What does Raft guarantee?”
//!
//! One run shows the properties of Figure 3, one per chapter: Election Safety, Leader Append-Only, Log Matching, Leader
//! Completeness and State Machine Safety.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(5);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Timeouts::Forced).configure(|raft| raft.off.set_pipelining(true));
    let start = run.moment();
    run.force_timeout(1);
    run.force_timeout(2);
    let rivals = run.moment();
    run.await_all_messages();
    claim(run.leaders() == [1] && run.term(1) == 1, "node 3's vote elects node 1")?;
    let rejection = run.decided(RUN_START, 3, RejectVote, RuleName::OneVote)?;
    run.decided(RUN_START, 1, Win, RuleName::MajorityVotes)?;
    let answer = [run.decided(RUN_START, 3, GrantVote, RuleName::UpToDate)?, rejection.stopping(), run.moment().marking(&[1])];
    let mut chapters = vec![
        Chapter::choices(&[1, 2].map(Condition::Leaders))
            .refers_to("votes")
            .opening(&[start.clone(), start.clone(), start, rivals.marking(&[1, 2])])
            .answer(&answer),
    ];

    run.write(1, 1);
    run.await_all_messages();
    let committed = run.moment();
    run.partition(&[&[1, 2], &[3]]);
    let isolated = run.moment();
    claim(run.commit_index(1) == 1, "x = 1 is committed")?;
    run.write(1, 2);
    run.await_all_messages();
    claim(run.log(1) == [1, 1] && run.commit_index(1) == 2 && run.log(3) == [1], "x = 2 is committed without node 3")?;
    let commit = run.decided(isolated.position, 1, Commit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::choices(&[1, 2].map(|count| Condition::Entries { node: 1, count }))
            .refers_to("log")
            .opening(&[committed.clone(), committed.framing(&[1], 1), isolated.marking(&[3])])
            .answer(&[commit]),
    );

    run.partition(&[&[1, 3], &[2]]);
    let switched = run.moment();
    run.write(1, 3);
    let sent = run.moment();
    run.await_delivery(1, 3)?;
    claim(run.log(3) == [1], "node 3 lacks index 2")?;
    let rejection = run.decided(sent.position, 3, RejectRequest, RuleName::Consistency)?;
    chapters.push(
        Chapter::choices(&[Condition::EntryTerm { node: 3, offset: 2, term: 1 }])
            .refers_to("entry-2 entry-3")
            .opening(&[switched.marking(&[2]), switched.framing(&[3], 2), sent.framing(&[1], 3)])
            .answer(&[rejection]),
    );

    run.crash(1);
    run.await_all_messages();
    run.heal();
    let healed = run.moment();
    run.force_timeout(3);
    let asking = run.moment();
    run.await_all_messages();
    claim(run.votes(3) == [3], "node 3 has only its own vote")?;
    let rejection = run.decided(asking.position, 2, RejectVote, RuleName::UpToDate)?;
    chapters.push(
        Chapter::choices(&[leads(3)])
            .refers_to("entry-2 <votes")
            .opening(&[healed.marking(&[1]), asking.framing(&[3], 2)])
            .answer(&[rejection])
            .thumbnail(),
    );

    run.force_timeout(2);
    run.await_all_messages();
    run.write(2, 4);
    run.await_all_messages();
    let committed = run.moment();
    run.restart(1);
    let restarted = run.moment();
    claim(run.last_applied(2) == 3 && run.value(2) == Some(4) && run.log(1) == [1, 1, 1], "index 3 differs")?;
    run.until("node 1's applying index 3", |run| run.last_applied(1) == 3)?;
    claim(run.value(1) == Some(4) && run.log(1) == run.log(2), "node 1 applies x = 4")?;
    let answer = [run.decided(restarted.position, 1, Truncate, RuleName::Conflict)?, run.moment().framing(&[1, 2], 3)];
    chapters.push(
        Chapter::choices(&[3, 4].map(|x| Condition::Value { node: 1, x }))
            .refers_to("entry-3 machine")
            .opening(&[committed.framing(&[2], 3), restarted.framing(&[1], 3)])
            .answer(&answer),
    );
    Played::safe(&[&run], chapters)
}
