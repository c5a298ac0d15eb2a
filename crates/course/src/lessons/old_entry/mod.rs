//! The [script](crate::lessons) of the lesson “Is an entry stored on a majority always committed?”
//!
//! It plays Figure 8 of the paper (§5.4.2) three times: an entry of an earlier term is overwritten although a majority
//! stores it; a newer entry protects it; and a leader wrongly commits it by counting replicas.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::internal::explain::Change;
use raftwerk::raft::Rule;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(6);

/// Times out a node repeatedly, until it is a candidate in `term`. A node that was down has missed a term, so it needs
/// two timeouts: it loses its first election, because the others have already voted in that term.
fn time_out_until_term(script: &mut Script, node: u8, term: u32) -> Claim {
    while script.term(node) < term {
        script.await_all_messages();
        script.force_timeout(node);
    }
    claim(script.term(node) == term, "the election has the stated term")
}

/// Parts (a) and (b): two leaders each write at index 2, and crash.
fn write_conflicting_entries(script: &mut Script) -> Result<Chapter, String> {
    time_out_until_term(script, 1, 2)?;
    script.await_all_messages();
    script.write(1, 2);
    let write_beat = script.beat_at_change(Change::Log(id(1)))?;
    script.drop_messages(1, &[3, 4, 5]);
    script.await_delivery(1, 2)?;
    script.crash(1);
    let first_crash_beat = script.beat_at_change(Change::Stopped(id(1)))?;
    time_out_until_term(script, 5, 3)?;
    script.await_all_messages();
    let election_beat = script.decision_after(first_crash_beat.position, 5, Win, RuleName::MajorityVotes)?;
    // This only checks that node 2 has refused its vote because of its log; no sentence needs the beat.
    script.decision_after(first_crash_beat.position, 2, RejectVote, RuleName::UpToDate)?;
    script.write(5, 3);
    script.drop_messages(5, &[1, 2, 3, 4]);
    script.crash(5);
    let second_crash_beat = script.beat_at_change(Change::Stopped(id(5)))?;
    let expected_logs: [&[u32]; 5] = [&[1, 2], &[1, 2], &[1], &[1], &[1, 3]];
    claim(script.nodes().map(|node| script.log(node)).eq(expected_logs), "the logs are those of the figure")?;
    let opening_beats = [
        write_beat.marking_nodes(&[]),
        first_crash_beat.marking_nodes_at_index(&[1, 2], 2).showing(every(Message::Entries).from(1)),
        election_beat,
        second_crash_beat.marking_nodes_at_index(&[5], 2).showing(Movement::Events),
    ];
    Ok(Chapter::text().on_screen("entry-2").opening_beats(&opening_beats))
}

/// Part (c): node 1 leads again, and its old entry reaches a majority. Returns its election, and that moment.
fn replicate_old_entry(script: &mut Script) -> Result<[Beat; 2], String> {
    let start_position = script.bookmark_position();
    script.restart(1);
    script.partition(&[&[1, 2, 3], &[4, 5]]);
    time_out_until_term(script, 1, 4)?;
    script.await_all_messages();
    claim([1, 2, 3].iter().all(|&node| script.log(node) == [1, 2]) && script.log(4) == [1], "three nodes store x = 2")?;
    Ok([
        script.decision_after(start_position, 1, Win, RuleName::MajorityVotes)?,
        script.decision_after(start_position, 3, Append, RuleName::Consistency)?,
    ])
}

/// Node 5 replaces node 1 and asks for votes. Returns its restart, and the start of its election in term 5.
fn return_of_node_5(script: &mut Script) -> Result<[Beat; 2], String> {
    script.crash(1);
    script.heal();
    script.restart(5);
    let restart_beat = script.beat_at_change(Change::Started(id(5)))?.marking_nodes(&[1, 5]);
    time_out_until_term(script, 5, 5)?;
    let candidacy_beat = script.beat_at_change(Change::Campaigns(id(5)))?.marking_nodes(&[5]);
    script.await_all_messages();
    Ok([restart_beat, candidacy_beat])
}

/// Part (d): node 5 wins, and overwrites the entry. Returns the last truncation.
fn overwrite_beat(script: &Script, after_position: u64) -> Result<Beat, String> {
    let [node_2_beat, node_3_beat] =
        [2, 3].map(|node| script.decision_after(after_position, node, Truncate, RuleName::Conflict));
    claim([2, 3].iter().all(|&node| script.log(node) == [1, 3]), "x = 3 replaces x = 2")?;
    Ok(Beat { nodes: vec![2, 3], ..std::cmp::max_by_key(node_2_beat?, node_3_beat?, |beat| beat.position) })
}

/// Part (e): node 5 loses, because nodes 2 and 3 have node 1's entry of term 4. Returns node 2's rejection, and the
/// last event, after which node 5 still lacks a majority.
fn defeat_beats(script: &Script, after_position: u64) -> Result<Vec<Beat>, String> {
    let rejection_beat = script.decision_after(after_position, 2, RejectVote, RuleName::UpToDate)?;
    script.decision_after(after_position, 3, RejectVote, RuleName::UpToDate)?;
    claim(script.votes(5) == [4, 5], "only node 4 grants its vote")?;
    Ok(vec![
        rejection_beat.with_playback_pause().showing(one(Message::RefusedVote).from(2).to(5)),
        script
            .decision_after(script.session.position() - 1, 5, AwaitVotes, RuleName::MajorityVotes)?
            .showing(one(Message::RefusedVote).from(3).to(5)),
    ])
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Each node starts in term 1, with one committed entry of that term.
    let new_script = || Script::new(5, seed, Timeouts::Forced).starting_from(vec![initial_state(&[1], 1, 1); 5]);

    let mut script = new_script();
    let mut chapters = vec![write_conflicting_entries(&mut script)?];
    let [election_beat, replication_beat] = replicate_old_entry(&mut script)?;
    let commit_refusal_beat = script.decision_after(replication_beat.position, 1, RefuseCommit, RuleName::OwnTerm)?;
    chapters.push(
        Chapter::yes_if(committed_offset(ANY_NODE, 1))
            .on_screen("entry-2")
            .opening_beats(&[
                election_beat,
                replication_beat.marking_nodes_at_index(&[1, 2, 3], 2).showing(one(Message::Entries).from(1).to(3)),
            ])
            .answer_beats(&[commit_refusal_beat])
            .use_as_thumbnail(),
    );

    let mut protected_script = Script { session: script.session.clone() };
    let [restart_beat, candidacy_beat] = return_of_node_5(&mut script)?;
    let answer_beats = [
        script
            .decision_after(candidacy_beat.position, 2, GrantVote, RuleName::UpToDate)?
            .with_playback_pause()
            .showing(one(Message::GrantedVote).from(2).to(5)),
        script.decision_after(candidacy_beat.position, 5, Win, RuleName::MajorityVotes)?,
        overwrite_beat(&script, candidacy_beat.position)?
            .marking_nodes_at_index(&[2, 3], 2)
            .showing(every(Message::Entries).from(5)),
    ];
    chapters.push(
        Chapter::yes_if(leads(5))
            .on_screen("entry-2")
            .opening_beats(&[
                restart_beat.showing(Movement::Events),
                candidacy_beat.showing(every(Message::VoteRequest).from(5).with(Field::Term)),
            ])
            .answer_beats(&answer_beats),
    );

    protected_script.write(1, 4);
    let write_beat = protected_script.beat_at_change(Change::Log(id(1)))?;
    protected_script.await_all_messages();
    let commit_beat = protected_script.decision_after(write_beat.position, 1, Commit, RuleName::OwnTerm)?;
    let [_, candidacy_beat] = return_of_node_5(&mut protected_script)?;
    let answer_beats = defeat_beats(&protected_script, candidacy_beat.position)?;
    chapters.push(
        Chapter::yes_if(leads(5))
            .in_run(1)
            .on_screen("entry-2 entry-3")
            .opening_beats(&[
                write_beat.marking_nodes_at_index(&[1], 3),
                commit_beat,
                candidacy_beat.showing(every(Message::VoteRequest).from(5).with(Field::Term)),
            ])
            .answer_beats(&answer_beats),
    );

    let mut unsafe_script = new_script().without_rule(Rule::CountOwnTerm);
    write_conflicting_entries(&mut unsafe_script)?;
    let [_, replication_beat] = replicate_old_entry(&mut unsafe_script)?;
    let commit_beat = unsafe_script.decision_after(replication_beat.position, 1, Commit, RuleName::OwnTerm)?;
    let [_, candidacy_beat] = return_of_node_5(&mut unsafe_script)?;
    let answer_beats = [
        unsafe_script.decision_after(candidacy_beat.position, 5, Win, RuleName::MajorityVotes)?,
        overwrite_beat(&unsafe_script, candidacy_beat.position)?
            .marking_nodes_at_index(&[2, 3], 2)
            .showing(every(Message::Entries).from(5)),
    ];
    chapters.push(
        Chapter::yes_if(Condition::EntryTerm { node: 2, offset: 1, term: 2 })
            .in_run(2)
            .on_screen("entry-2")
            .opening_beats(&[
                commit_beat.with_playback_pause(),
                candidacy_beat.showing(every(Message::VoteRequest).from(5).with(Field::Term)),
            ])
            .answer_beats(&answer_beats),
    );

    PlayedLesson::expect_violation(&[&script, &protected_script, &unsafe_script], chapters)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftwerk::internal::lesson::replay;

    /// The fourth chapter of release 1.4, in which the voters had already voted in the candidate's term.
    const RELEASED_RUN: &str = "1.AAEDAQQAoJwBAcC4AgKIJw8AAAUBAgQFAQEBAQAAAQEBAQEBAAABAQEBAQEAAAEBAQEBAQAAAQEBAQEBAAABAQUTABEBAgIBCQEBAQEBCAcKBQEBARMAoqAXANmDBqetBQCUqxYAAKCcAQAAk9MLq_UK4rQWt8oKAACgnAETAwEAAAEXAwEDAQQBBQwBAAIBAAEAFwIBAQECAwUAAAMXBAECAQMBBAEFDAUAAwEABQABAQAYAwEAAAMDAQAABBcCAQQBBQwBAAQBAAEAAQUAGAMFAAAFAAAAE5JhfbaCxVoRvqlCiRZ6ajoZbZ8HiCKyg";

    #[test]
    fn a_run_in_which_the_candidate_loses_for_another_reason_is_rejected() {
        // The positions of that chapter's question and answer in the run.
        let (question_position, answer_position) = (70, 78);
        let script = Script { session: replay(RELEASED_RUN, answer_position).unwrap() };
        assert_eq!(
            defeat_beats(&script, question_position).unwrap_err(),
            "node 2 decides RejectVote by OneVote, not by UpToDate"
        );
    }
}
