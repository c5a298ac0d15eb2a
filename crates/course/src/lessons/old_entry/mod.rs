//! The [script](crate::lessons) of the lesson “Is an entry stored on a majority always committed?”
//!
//! It plays Figure 8 of the paper (§5.4.2) three times: an entry of an earlier term is overwritten although a majority
//! stores it; a newer entry protects it; and a leader wrongly commits it by counting replicas.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::explain::Change;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(6);

/// Times out a node repeatedly, until it is a candidate in `term`. A node that was down has missed a term, so it needs
/// two timeouts: it loses its first election, because the others have already voted in that term.
fn campaign(run: &mut Script, node: u8, term: u32) -> Claim {
    while run.term(node) < term {
        run.await_all_messages();
        run.force_timeout(node);
    }
    claim(run.term(node) == term, "the election has the stated term")
}

/// Parts (a) and (b): two leaders each write at index 2, and crash.
fn two_entries(run: &mut Script) -> Result<Chapter, String> {
    campaign(run, 1, 2)?;
    run.await_all_messages();
    run.write(1, 2);
    let written = run.changed(Change::Log(id(1)))?;
    run.drop_messages(1, &[3, 4, 5]);
    run.await_delivery(1, 2)?;
    run.crash(1);
    let first_crash = run.changed(Change::Stopped(id(1)))?;
    campaign(run, 5, 3)?;
    run.await_all_messages();
    let elected = run.decided(first_crash.position, 5, Win, RuleName::MajorityVotes)?;
    run.decided(first_crash.position, 2, RejectVote, RuleName::UpToDate)?;
    run.write(5, 3);
    run.drop_messages(5, &[1, 2, 3, 4]);
    run.crash(5);
    let second_crash = run.changed(Change::Stopped(id(5)))?;
    let logs: [&[u32]; 5] = [&[1, 2], &[1, 2], &[1], &[1], &[1, 3]];
    claim(run.nodes().map(|node| run.log(node)).eq(logs), "the logs are those of the figure")?;
    let opening = [written.marking(&[]), first_crash.framing(&[1, 2], 2), elected, second_crash.framing(&[5], 2)];
    Ok(Chapter::text().refers_to("entry-2").opening(&opening))
}

/// Part (c): node 1 leads again, and its old entry reaches a majority. Returns its election, and that moment.
fn replicate_old_entry(run: &mut Script) -> Result<[Beat; 2], String> {
    let start = run.bookmark_position();
    run.restart(1);
    run.partition(&[&[1, 2, 3], &[4, 5]]);
    campaign(run, 1, 4)?;
    run.await_all_messages();
    claim([1, 2, 3].iter().all(|&node| run.log(node) == [1, 2]) && run.log(4) == [1], "three nodes store x = 2")?;
    Ok([run.decided(start, 1, Win, RuleName::MajorityVotes)?, run.decided(start, 3, Append, RuleName::Consistency)?])
}

/// Node 5 replaces node 1 and asks for votes. Returns its restart, and the start of its election in term 5.
fn return_of_node_5(run: &mut Script) -> Result<[Beat; 2], String> {
    run.crash(1);
    run.heal();
    run.restart(5);
    let restarted = run.changed(Change::Started(id(5)))?.marking(&[1, 5]);
    campaign(run, 5, 5)?;
    let asking = run.changed(Change::Campaigns(id(5)))?.marking(&[5]);
    run.await_all_messages();
    Ok([restarted, asking])
}

/// Part (d): node 5 wins, and overwrites the entry. Returns the last truncation.
fn overwriting(run: &Script, after: u64) -> Result<Beat, String> {
    let [second, third] = [2, 3].map(|node| run.decided(after, node, Truncate, RuleName::Conflict));
    claim([2, 3].iter().all(|&node| run.log(node) == [1, 3]), "x = 3 replaces x = 2")?;
    Ok(Beat { nodes: vec![2, 3], ..std::cmp::max_by_key(second?, third?, |beat| beat.position) })
}

/// Part (e): the new entry is the reason for which node 5 loses.
fn defeat(run: &Script, after: u64) -> Result<Vec<Beat>, String> {
    let rejection = run.decided(after, 2, RejectVote, RuleName::UpToDate)?;
    run.decided(after, 3, RejectVote, RuleName::UpToDate)?;
    claim(run.votes(5) == [4, 5], "only node 4 grants its vote")?;
    Ok(vec![rejection.stopping(), run.decided(run.session.position() - 1, 5, AwaitVotes, RuleName::MajorityVotes)?])
}

fn play(seed: u64) -> Result<Played, String> {
    let cluster = || Script::new(5, seed, Timeouts::Forced).starting_from(vec![initial_state(&[1], 1, 1); 5]);

    let mut run = cluster();
    let mut chapters = vec![two_entries(&mut run)?];
    let [elected, replicated] = replicate_old_entry(&mut run)?;
    let refusal = run.decided(replicated.position, 1, RefuseCommit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::choices(&[committed(ANY_NODE, 1)])
            .refers_to("entry-2")
            .opening(&[elected, replicated.framing(&[1, 2, 3], 2)])
            .answer(&[refusal])
            .thumbnail(),
    );

    let mut protected = Script { session: run.session.clone() };
    let [restarted, asking] = return_of_node_5(&mut run)?;
    let answer = [
        run.decided(asking.position, 2, GrantVote, RuleName::UpToDate)?.stopping(),
        run.decided(asking.position, 5, Win, RuleName::MajorityVotes)?,
        overwriting(&run, asking.position)?,
    ];
    chapters.push(Chapter::choices(&[leads(5)]).refers_to("entry-2").opening(&[restarted, asking]).answer(&answer));

    protected.write(1, 4);
    let written = protected.changed(Change::Log(id(1)))?;
    protected.await_all_messages();
    let commit = protected.decided(written.position, 1, Commit, RuleName::OwnTerm)?;
    let [_, asking] = return_of_node_5(&mut protected)?;
    let answer = defeat(&protected, asking.position)?;
    chapters.push(
        Chapter::choices(&[leads(5)])
            .in_run(1)
            .refers_to("entry-2 entry-3")
            .opening(&[written.framing(&[1], 3), commit, asking])
            .answer(&answer),
    );

    let mut unsafe_run = cluster().without("count_own_term");
    two_entries(&mut unsafe_run)?;
    let [_, replicated] = replicate_old_entry(&mut unsafe_run)?;
    let commit = unsafe_run.decided(replicated.position, 1, Commit, RuleName::OwnTerm)?;
    let [_, asking] = return_of_node_5(&mut unsafe_run)?;
    let answer = [
        unsafe_run.decided(asking.position, 5, Win, RuleName::MajorityVotes)?,
        overwriting(&unsafe_run, asking.position)?,
    ];
    chapters.push(
        Chapter::choices(&[Condition::EntryTerm { node: 2, offset: 1, term: 2 }])
            .in_run(2)
            .refers_to("entry-2")
            .opening(&[commit.stopping(), asking])
            .answer(&answer),
    );

    Played::with_violation(&[&run, &protected, &unsafe_run], chapters)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftwerk::lesson::Variant;

    /// The fourth chapter of release 1.4, in which the voters had already voted in the candidate's term.
    const RELEASED_RUN: &str = "1.AAEDAQQAoJwBAcC4AgKIJw8AAAUBAgQFAQEBAQAAAQEBAQEBAAABAQEBAQEAAAEBAQEBAQAAAQEBAQEBAAABAQUTABEBAgIBCQEBAQEBCAcKBQEBARMAoqAXANmDBqetBQCUqxYAAKCcAQAAk9MLq_UK4rQWt8oKAACgnAETAwEAAAEXAwEDAQQBBQwBAAIBAAEAFwIBAQECAwUAAAMXBAECAQMBBAEFDAUAAwEABQABAQAYAwEAAAMDAQAABBcCAQQBBQwBAAQBAAEAAQUAGAMFAAAFAAAAE5JhfbaCxVoRvqlCiRZ6ajoZbZ8HiCKyg";

    #[test]
    fn a_run_in_which_the_candidate_loses_for_another_reason_is_rejected() {
        let (question, answer) = (70, 78);
        let released = Variant { seed: 1, runs: vec![RELEASED_RUN.to_owned()], places: Vec::new() };
        let run = Script { session: released.at(&raftwerk::lesson::Chapter::default(), answer).unwrap() };
        assert_eq!(defeat(&run, question).unwrap_err(), "node 2 decides RejectVote by OneVote, not by UpToDate");
    }
}
