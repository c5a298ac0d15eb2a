//! The [script](crate::lessons) of the lesson “All nodes are up. Why do elections fail?”
//!
//! The only node that reaches a majority lacks a committed entry, so nobody can win. Two runs each restore a different
//! link, and only the first of them gets a new leader.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(5).replaced_by("partial-partition");

fn set_link_blocked(script: &mut Script, (one, other): (u8, u8), is_blocked: bool) {
    for (from, to) in [(one, other), (other, one)] {
        script.set_blocked(from, to, is_blocked);
    }
}

fn play(seed: u64) -> Result<PlayedLesson, String> {
    // Node 3 commits a write without node 1. Then only node 1's links to 2, 4 and 5 remain, until one more is restored.
    let play_restoring = |restored_link: (u8, u8)| {
        let mut script = Script::new(5, seed, Timeouts::Natural);
        script.force_timeout(3);
        script.run_until("node 3 leads", |script| script.role(3) == Some(RoleKind::Leader))?;
        script.wait_ms(200);
        set_link_blocked(&mut script, (1, 3), true);
        script.write(3, 1);
        script.run_until("the write is done", |script| script.commit_index(3) == 1)?;
        script
            .run_until("all but node 1 have it", |script| [2, 4, 5].iter().all(|&node| script.log(node).len() == 1))?;
        for link in [(2, 3), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)] {
            set_link_blocked(&mut script, link, true);
        }
        let after_blocking = script.bookmark_position();
        script.wait_ms(20_000);
        claim(script.leaders() == [3] && script.term(1) > 3, "nobody new leads")?;
        let after_wait = script.bookmark_position();
        set_link_blocked(&mut script, restored_link, false);
        let after_restoring = script.bookmark_position();
        script.wait_ms(20_000);
        Ok::<_, String>((script, after_blocking, after_wait, after_restoring))
    };
    let (mut script, after_blocking, after_wait, after_restoring) = play_restoring((2, 4))?;
    // The isolated node 3 still considers itself the leader, so a new leader makes two.
    claim(script.leaders().len() == 2, "somebody new leads")?;
    let after_election = script.bookmark_position();
    let (mut second_run, _, _, after_second_restoring) = play_restoring((1, 3))?;
    claim(second_run.leaders().is_empty(), "nobody leads")?;
    let second_run_end = second_run.bookmark_position();
    // Each condition belongs to one choice in `en.toml`, which is correct if the condition holds at `answered_at`. If
    // none holds, the first choice without a condition is. `Leaders(n)` means that exactly n nodes lead, and `marking`
    // highlights nodes.
    let chapters = vec![
        // Choices: "node 1" or "node 2", whichever leads, and otherwise "none".
        Chapter::choices(&[leads(1), leads(2)])
            .marking(&[1, 2])
            .on_screen("log")
            .at(after_blocking)
            .answered_at(after_wait),
        Chapter::yes_if(Condition::Leaders(2))
            .marking(&[2, 4])
            .on_screen("log")
            .at(after_restoring)
            .answered_at(after_election),
        Chapter::yes_if(Condition::Leaders(1))
            .in_run(1)
            .marking(&[1, 3])
            .on_screen("log")
            .at(after_second_restoring)
            .answered_at(second_run_end),
        Chapter::text().in_run(1).on_screen("log").at(second_run_end),
    ];
    PlayedLesson::expect_safe(&[&script, &second_run], chapters)
}
