//! The [script](crate::lessons) of the lesson “How does a KRaft election work?”
//!
//! The leader crashes. The first follower to time out is refused a pre-vote; the second wins, announces itself and
//! commits its first record (KIP-595, KIP-996).
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run. On screen, `<` means before the answer.

mod challenge;

use crate::prelude::*;
use crate::steps::Step::ForceTimeout;
use raftwerk::raft::RoleKind::{Candidate, Follower, Prospective, Unattached};

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(7);

fn play(seed: u64) -> Result<Played, String> {
    let mut run = Script::controllers(seed, 0);
    claim(run.leaders() == [1], "node 1 leads")?;
    let calm = run.moment();
    run.crash(1);
    run.await_all_messages();
    let crashed = run.moment();
    run.take(&[ForceTimeout(2)])?;
    run.until("node 2's timeout", |run| run.role(2) != Some(Follower))?;
    let prospective = run.moment();
    claim(run.role(2) == Some(Prospective) && run.term(2) == 1, "node 2 keeps its epoch")?;
    let opening = [calm.clone(), calm.marking(&[2, 3]), crashed.marking(&[2])];
    let mut chapters = vec![
        Chapter::choices(&[Candidate, Prospective].map(|role| Condition::Role { node: 2, role }))
            .refers_to("states")
            .opening(&opening)
            .answer(&[prospective.marking(&[2])]),
    ];

    run.await_all_messages();
    let rejection = run.decided(prospective.position, 3, RejectVote, RuleName::LeaderContact)?;
    chapters.push(
        Chapter::choices(&[Candidate, Prospective].map(|role| Condition::Role { node: 2, role }))
            .refers_to("states")
            .opening(&[prospective.marking(&[3])])
            .answer(&[rejection]),
    );

    // Node 2 would become a follower again at its election timeout, and then look like node 3 when that refused.
    run.take(&[ForceTimeout(3)])?;
    run.until("node 3's timeout", |run| run.role(3) != Some(Follower))?;
    let second = run.moment();
    run.await_delivery(3, 2)?;
    claim(run.role(2) == Some(Prospective), "node 2 is prospective when it is asked")?;
    run.until("a leader", |run| !run.leaders().is_empty())?;
    claim(run.leaders() == [3] && run.term(3) == 2 && run.role(2) == Some(Unattached), "node 2 has elected node 3")?;
    let pre_vote = run.decided(second.position, 2, GrantVote, RuleName::UpToDate)?;
    let candidate = run.decided(second.position, 3, WinPreVote, RuleName::MajorityPreVotes)?;
    let vote = run.decided(candidate.position, 2, GrantVote, RuleName::UpToDate)?;
    let won = run.decided(vote.position, 3, Win, RuleName::MajorityVotes)?;
    chapters.push(
        Chapter::text()
            .refers_to("states")
            .opening(&[second.marking(&[3]), pre_vote, candidate.stopping(), vote.stopping(), won.clone()])
            .thumbnail(),
    );

    run.await_delivery(3, 2)?;
    claim(run.role(2) == Some(Follower), "the announcement makes node 2 a follower")?;
    let following = run.moment();
    chapters.push(
        Chapter::choices(&[Follower, Unattached].map(|role| Condition::Role { node: 2, role }))
            .refers_to("states <BeginQuorumEpoch")
            .opening(&[won.marking(&[2]), won.marking(&[3])])
            .answer(&[following.marking(&[2])]),
    );

    run.until("the first commit", |run| run.commit_index(3) == 2)?;
    claim(run.log(2) == [1, 2], "node 2 has fetched the leader's first record")?;
    let commit = run.decided(following.position, 3, Commit, RuleName::OwnEpoch)?;
    chapters.push(Chapter::text().refers_to("states").opening(&[following.marking(&[3]), commit]));
    Played::safe(&[&run], chapters)
}
