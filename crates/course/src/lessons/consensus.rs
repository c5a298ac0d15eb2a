//! Replicated state machines, the three states, and when a follower applies an entry (§2, Figure 4).

use crate::plan::{Plan, Played, choices, node, other, tells, variant};
use crate::script::{Patience, Script, claim, id};
use raftwerk::lesson::Chapter;
use raftwerk::raft::RoleKind::{Candidate, Follower, Leader};
use raftwerk::raft::classic::ClassicMessage;
use raftwerk::session::Condition;
use raftwerk::sim::{Command, Property};

pub const PLAN: Plan = Plan { name: "why-consensus", path: 0, minutes: 5, chapters, still: 2, seed: 1, play };

fn chapters() -> Vec<Chapter> {
    let states = [Follower, Candidate, Leader].map(|role| Condition::Role { node: 1, role });
    let values = [1, 2].map(|x| Condition::Value { node: 2, x });
    vec![
        tells(&[]),
        choices(&states, &[1]),
        node(Condition::Value { node: 0, x: 2 }, &[]),
        choices(&values, &[2]),
        choices(&states, &[1]),
        other(choices(&values, &[1, 2])),
    ]
}

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::new(3, seed, Patience::Slow);
    let start = run.here();
    claim(run.nodes().all(|node| run.role(node) == Some(Follower)), "all nodes start as followers")?;
    run.t(1);
    let candidate = run.here();
    run.until("a second vote", |run| run.granted(1).len() != 1)?;
    let elected = run.here();
    claim(run.leaders() == [1], "one more vote elects node 1")?;
    run.land();

    // One request carries both entries, so the followers learn of no commit in between.
    run.act(Command::Append { replica: id(1), key: 0, value: 1, count: 2 });
    let appended = run.here();
    run.land();
    let committed = run.here();
    claim(run.done(1) == 2 && run.last_applied(1) == 2, "the leader has applied both entries")?;
    let is_waiting = |node| run.log(node) == [1, 1] && run.done(node) == 0 && run.last_applied(node) == 0;
    claim(is_waiting(2) && is_waiting(3), "the followers store both entries but have applied neither")?;
    run.until("a heartbeat with leaderCommit 2", |run| {
        matches!(run.message(1, 2), Some(ClassicMessage::AppendEntries { commit: 2, .. }))
    })?;
    let heartbeat = run.here();
    claim(run.last_applied(2) == 0, "node 2 is still waiting")?;
    run.await_delivery(1, 2)?;
    let applied = run.here();
    claim(run.done(2) == 2 && run.last_applied(2) == 2, "node 2 applies both entries")?;
    claim(run.nodes().all(|node| run.x(node) == Some(2)), "x is 2 on every node")?;
    run.land();

    run.t(2);
    let challenged = run.here();
    run.await_delivery(2, 1)?;
    let deposed = run.here();
    claim(run.role(1) == Some(Follower) && run.term(1) == 2, "node 1 steps down in term 2")?;

    let mut broken = Script::new(3, seed, Patience::Slow).without("one_vote");
    for (from, to) in [(1, 2), (2, 1)] {
        broken.act(Command::SetCut { from: id(from), to: id(to), is_cut: true });
    }
    broken.t(1);
    broken.t(2);
    broken.land();
    claim(broken.leaders() == [1, 2] && broken.term(1) == broken.term(2), "one term has two leaders")?;
    broken.write(1, 1);
    broken.write(2, 2);
    let conflicting = broken.here();
    broken.land();
    let diverged = broken.here();
    claim((broken.x(1), broken.x(2)) == (Some(1), Some(2)), "the state machines differ")?;
    claim(run.is_kept() && broken.violates(Property::StateMachineSafety), "only the second run is unsafe")?;

    let places = [
        (start, None),
        (candidate, Some(elected)),
        (appended, Some(committed)),
        (heartbeat, Some(applied)),
        (challenged, Some(deposed)),
        (conflicting, Some(diverged)),
    ];
    variant(seed, &[&run, &broken], &places, false)
}
