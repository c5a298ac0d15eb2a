//! The five safety properties of Figure 3, one per chapter.

use crate::plan::{Plan, Played, choices, leads, variant};
use crate::script::{Patience, Script, claim};
use raftwerk::lesson::Chapter;
use raftwerk::raft::classic::Note;
use raftwerk::session::Condition;

pub const PLAN: Plan = Plan { name: "safety-properties", path: 0, minutes: 5, chapters, still: 3, seed: 1, play };

fn chapters() -> Vec<Chapter> {
    vec![
        choices(&[1, 2].map(Condition::Leaders), &[1, 2]),
        choices(&[1, 2].map(|count| Condition::Entries { node: 1, count }), &[1]),
        choices(&[Condition::EntryTerm { node: 3, offset: 2, term: 1 }], &[3]),
        choices(&[leads(3)], &[3]),
        choices(&[3, 4].map(|x| Condition::Value { node: 1, x }), &[1]),
    ]
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Patience::Slow).configure(|raft| raft.off.set_pipelining(true));
    run.t(1);
    run.t(2);
    let rivals = run.here();
    run.land();
    let elected = run.here();
    claim(run.leaders() == [1] && run.term(1) == 1, "node 3's vote elects node 1")?;

    run.write(1, 1);
    run.land();
    run.split(&[&[1, 2], &[3]]);
    let one_entry = run.here();
    claim(run.done(1) == 1, "x = 1 is committed")?;
    run.write(1, 2);
    run.land();
    let two_entries = run.here();
    claim(run.log(1) == [1, 1] && run.done(1) == 2 && run.log(3) == [1], "x = 2 is committed without node 3")?;

    run.split(&[&[1, 3], &[2]]);
    run.write(1, 3);
    let sent = run.here();
    run.await_delivery(1, 3)?;
    claim(run.has_noted(Note::Mismatch { prev: (1, 2), has: 0 }) && run.log(3) == [1], "node 3 rejects x = 3")?;
    let rejected = run.here();

    run.crash(1);
    run.land();
    run.heal();
    run.t(3);
    let candidate = run.here();
    run.land();
    let lost = run.here();
    claim(run.granted(3) == [3] && run.term(2) == 2 && run.log(2) == [1, 1], "node 2 rejects node 3")?;

    run.t(2);
    run.land();
    run.write(2, 4);
    run.land();
    run.start(1, false);
    let restarted = run.here();
    claim(run.last_applied(2) == 3 && run.x(2) == Some(4) && run.log(1) == [1, 1, 1], "index 3 differs")?;
    run.until("node 1's applying index 3", |run| run.last_applied(1) == 3)?;
    let applied = run.here();
    claim(run.x(1) == Some(4) && run.log(1) == run.log(2), "node 1 applies x = 4")?;

    let places = [
        (rivals, Some(elected)),
        (one_entry, Some(two_entries)),
        (sent, Some(rejected)),
        (candidate, Some(lost)),
        (restarted, Some(applied)),
    ];
    variant(seed, &[&run], &places, true)
}
