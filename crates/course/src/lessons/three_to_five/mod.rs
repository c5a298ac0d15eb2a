//! The [script](crate::lessons) of the lesson “Why not go from three nodes to five in one step?”
//!
//! Adding two voters at once lets both sides of a partition commit. A second run adds only one, and stays safe (§6;
//! dissertation §4.1).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::nodes::ids;
use crate::prelude::*;

pub const PLAN: Plan = Plan::new(Topic::Paper, play, challenge::design).minutes(6);

fn cluster(seed: u64) -> Script {
    Script::new(5, seed, Timeouts::Forced).with_no_op().configure(|raft| raft.newcomers = ids(&[4, 5]).collect())
}

/// Node 3 leads, and changes the voters on its side of a partition. Returns the moments before and after the change.
fn change_voters(run: &mut Script, how: MemberChange, who: &'static [u8]) -> Result<[Beat; 2], String> {
    run.force_timeout(3);
    run.await_all_messages();
    run.await_heartbeat_round();
    run.partition(&[&[3, 4, 5], &[1, 2]]);
    let before = run.moment();
    run.change_members(3, how, who);
    let has_grown =
        |run: &Script| run.session.sim().votes(id(3)).is_some_and(|votes| votes.voters.all().len() > 3);
    run.until("the new configuration", has_grown)?;
    run.await_all_messages();
    Ok([before, run.moment()])
}

fn write_on_both_sides(run: &mut Script) -> Claim {
    run.write(3, 1);
    run.await_all_messages();
    run.force_timeout(1);
    run.until("node 1's election", |run| run.leaders().contains(&1))?;
    run.write(1, 2);
    run.await_all_messages();
    Ok(())
}

fn play(seed: u64) -> Result<Played, String> {
    let mut jump = cluster(seed).without("joint");
    let [before, changed] = change_voters(&mut jump, MemberChange::Replace, &[1, 2, 3, 4, 5])?;
    write_on_both_sides(&mut jump)?;
    let won = jump.decided(changed.position, 1, Win, RuleName::MajorityVotes)?;
    let answer = [
        jump.decided(changed.position, 3, Commit, RuleName::OwnTerm)?.stopping(),
        won.stopping(),
        jump.decided(won.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    let opening = [before.marking(&[4, 5]), changed.framing(&[3, 4, 5], 2), changed.marking(&[1, 2])];
    let first = Chapter::choices(&[SAFETY_VIOLATED]).refers_to("voters partition").opening(&opening).answer(&answer);

    let mut single = cluster(seed);
    let [before, changed] = change_voters(&mut single, MemberChange::Add, &[4])?;
    write_on_both_sides(&mut single)?;
    claim(single.is_safe() && single.commit_index(3) < single.commit_index(1), "only nodes 1 and 2 commit")?;
    let answer = [
        single.decided(changed.position, 3, AwaitReplicas, RuleName::MajorityMatch)?.stopping(),
        single.decided(changed.position, 1, Commit, RuleName::OwnTerm)?,
    ];
    let second = Chapter::choices(&[SAFETY_VIOLATED])
        .in_run(1)
        .refers_to("voters partition without-change_after_own_entry")
        .opening(&[before, changed.marking(&[4])])
        .answer(&answer)
        .exercise(challenge::second_change);
    Played::with_violation(&[&jump, &single], vec![first, second])
}
