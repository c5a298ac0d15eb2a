//! The [script](crate::lessons) of the lesson “Does the longest log win?”
//!
//! Voters compare the last terms of the logs, and only then their lengths (§5.4.1). So node 1 loses with the longest
//! log. It wins a second run, in which only a minority has an entry of a later term.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan = LessonPlan::new(Topic::Paper, play, challenge::spec).minutes(5);

/// Five nodes in term 2, of which node 1 has the longest log. A log lists the term of each entry. Index 2 is committed
/// everywhere, and only node 2 may know of a later commit.
fn cluster(seed: u64, log_of_4: &[u32], commit_index_of_2: u64) -> Script {
    let (term, commit_index) = (2, 2);
    let logs: [&[u32]; 5] = [&[1, 1, 1, 1, 1], &[1, 1, 2], &[1, 1, 2], log_of_4, &[1, 1]];
    let mut initial_states = logs.map(|log| initial_state(log, term, commit_index)).to_vec();
    initial_states[1] = initial_state(logs[1], term, commit_index_of_2);
    let mut script = Script::new(5, seed, Timeouts::Forced).with_no_op().starting_from(initial_states);
    script.assign_entry_values();
    script
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Nodes 2, 3 and 4 store the entry of term 2 at index 3, and node 2 has committed it.
    let mut script = cluster(seed, &[1, 1, 2], 3);
    let initial_beat = script.beat_now();
    script.force_timeout(1);
    let campaign_beat = script.beat_now();
    script.await_all_messages();
    // In the last event, node 1 has received the final response, and still lacks a majority.
    let defeat_beat = script.decision_after(script.session.position() - 1, 1, AwaitVotes, RuleName::MajorityVotes)?;
    claim(script.leaders().is_empty() && script.votes(1) == [1, 5], "only node 5 grants its vote")?;
    // The beat at which node 2 first rejects a vote. The script fails unless the up-to-date rule was the reason.
    let rejection_beat = script.decision_after(campaign_beat.position, 2, RejectVote, RuleName::UpToDate)?;
    let mut chapters = vec![
        // Will node 1 win? The first choice is correct if the condition holds when the answer is revealed.
        Chapter::yes_if(leads(1))
            .on_screen("entry-3 entry-5 <votes")
            .opening_beats(&[
                initial_beat.clone(),
                initial_beat,
                campaign_beat.marking_nodes(&[1]).showing(every(Message::VoteRequest).from(1)),
            ])
            .answer_beats(&[
                rejection_beat.with_playback_pause().showing(one(Message::RefusedVote).from(2).to(1)),
                defeat_beat.showing(one(Message::RefusedVote).from(4).to(1)),
            ]),
        Chapter::pick_node(Condition::CanWin { node: ANY_NODE })
            .on_screen("entry-3")
            .opening_beats(&[defeat_beat.marking_nodes(&[])])
            .answer_beats(&[defeat_beat.marking_nodes_at_index(&[2, 3, 4], 3)]),
    ];

    script.await_timeout(2)?;
    script.await_all_messages();
    script.await_heartbeat_round();
    // Node 1's failed election used term 3, so node 2's no-op entry is from term 4.
    claim(script.nodes().all(|node| script.log(node) == [1, 1, 2, 4]), "all logs are node 2's")?;
    let win_beat = script.decision_after(defeat_beat.position, 2, Win, RuleName::MajorityVotes)?;
    let repair_beat = script.decision_after(win_beat.position, 1, Truncate, RuleName::Conflict)?;
    let opening_beats = [
        win_beat.clone(),
        win_beat.marking_nodes_at_index(&[2, 3, 4], 3),
        repair_beat.showing(one(Message::Entries).from(2).to(1)),
    ];
    chapters.push(
        Chapter::text()
            .on_screen("entry-3")
            .opening_beats(&opening_beats)
            .follow_up_beat(defeat_beat.marking_nodes(&[1])),
    );

    // In the second run, node 4 lacks the entry at index 3, so that entry is not committed.
    let mut second_run = cluster(seed, &[1, 1], 2);
    let initial_beat = second_run.beat_now();
    second_run.force_timeout(1);
    let campaign_beat = second_run.beat_now();
    second_run.await_all_messages();
    let answer_beats = [
        second_run
            .decision_after(RUN_START, 4, GrantVote, RuleName::UpToDate)?
            .showing(one(Message::GrantedVote).from(4).to(1)),
        second_run
            .decision_after(RUN_START, 1, Win, RuleName::MajorityVotes)?
            .showing(one(Message::GrantedVote).from(5).to(1)),
    ];
    chapters.push(
        Chapter::yes_if(leads(1))
            .in_run(1)
            .on_screen("entry-3 votes")
            .opening_beats(&[
                initial_beat.marking_nodes_at_index(&[4], 3),
                campaign_beat.marking_nodes_at_index(&[4], 3).showing(every(Message::VoteRequest).from(1)),
            ])
            .answer_beats(&answer_beats),
    );
    PlayedLesson::expect_safe(&[&script, &second_run], chapters)
}
