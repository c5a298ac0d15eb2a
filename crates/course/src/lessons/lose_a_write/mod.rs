//! The [script](crate::lessons) of the lesson “Can you lose a committed write?”
//!
//! The student has three tasks: elect node 3, lose an uncommitted write, and lose a committed one. The script plays a
//! solution to the first two. The third is impossible, which is the point of the lesson.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;

pub const PLAN: LessonPlan =
    LessonPlan::new(Topic::Faults, play, challenge::spec).minutes(10).replaced_by("safety-argument");

fn play(seed: u64) -> Result<PlayedLesson, String> {
    let mut script = Script::new(5, seed, Timeouts::Natural);
    script.add_client(Writes::Set);
    script.write_every_ms(1_000);
    script.run_until("a leader", |script| !script.leaders().is_empty())?;
    script.wait_ms(1_500);
    let start_position = script.bookmark_position();
    claim(script.leaders() != [3], "another node leads")?;
    script.force_timeout(3);
    script.await_all_messages();
    claim(script.leaders() == [3], "node 3 leads")?;
    let election_position = script.bookmark_position();
    script.wait_ms(3_000);
    // Node 3 keeps accepting the client's writes, but cannot commit them. The next leader overwrites them.
    script.partition(&[&[1, 2, 4, 5], &[3, CLIENT]]);
    script.wait_ms(2_000);
    script.run_until("another leader", |script| script.leaders().iter().any(|&node| node != 3))?;
    script.heal();
    let write_is_lost = Condition::Vanished;
    script.run_until("a write is on no log any more", |script| script.session.holds(write_is_lost, RUN_START))?;
    let loss_position = script.bookmark_position();
    let chapters = vec![
        Chapter::task(&[leads(3)]).on_screen("client").at(start_position).answered_at(election_position),
        Chapter::task(&[write_is_lost])
            .on_screen("log")
            .at(election_position)
            .answered_at(loss_position)
            .use_as_thumbnail(),
        // This task is impossible, so it has no solution to show.
        Chapter::task(&[SAFETY_VIOLATED]).on_screen("log").at(loss_position),
        Chapter::text().on_screen("log").at(loss_position),
    ];
    PlayedLesson::expect_safe(&[&script], chapters)
}
