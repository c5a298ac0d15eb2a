//! Shows that an election can end without a winner, by steering a copy of the cluster (a [`Script`]) to such an end.

use super::ballots::{Defeat, Outcome, candidates, open_term};
use super::script::{BUDGET, Message, Script, is_vote, messages};
use crate::raft::{ReplicaSet, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::{Command, EventName, NextEvent, Sim};

#[derive(Clone, Copy, PartialEq)]
enum VoteMessages {
    Delivered,
    Dropped,
}

/// Lets nodes time out together until a term has candidates.
fn start_election(run: &mut DryRun) -> Option<u32> {
    let voters: Vec<_> = run.sim().ids().filter(|&id| run.sim().is_voter(id)).collect();
    for id in voters {
        run.time_out(id);
    }
    // A pre-vote takes two rounds of deliveries: the requests, and then the responses.
    for _ in 0..2 {
        if open_term(run.sim()).is_none() {
            for message in messages(run) {
                run.run_now(message.event);
            }
        }
    }
    open_term(run.sim())
}

/// Gives each undecided voter to the candidate with the fewest votes, unless that would elect it.
fn divide_votes(run: &mut Script, term: u32) {
    let votes = |sim: &Sim, candidate| -> ReplicaSet {
        sim.ids()
            .filter(|&id| sim.status(id).is_some_and(|it| (it.epoch, it.voted) == (term, Some(candidate))))
            .collect()
    };
    for voter in run.sim().ids() {
        let requests = messages(run).into_iter().filter(|it| (it.to, it.verdict) == (voter, Verdict::REQUEST));
        let sim = run.sim();
        let is_harmless = |it: &Message| {
            let with_voter = votes(sim, it.from).union(ReplicaSet::only(voter));
            candidates(sim, term).contains(it.from)
                && sim.votes(it.from).is_some_and(|it| !it.voters.is_majority(with_voter))
        };
        match requests.filter(is_harmless).min_by_key(|it| votes(sim, it.from).len()) {
            Some(request) => _ = run.run_now(request.event),
            None if sim.status(voter).is_some_and(|it| it.epoch + 1 == term) => _ = run.time_out(voter),
            None => {}
        }
    }
}

/// Runs until the term has no candidate left. `None` if it has a winner, or does not end.
fn end_term(mut run: Script, votes: VoteMessages) -> Option<Script> {
    let is_over = |run: &Script| {
        run.ballots.winner.is_some() || candidates(run.sim(), run.ballots.term).iter().all(|id| run.sim().is_paused(id))
    };
    let drop_vote = |sim: &Sim, next: NextEvent| {
        let EventName::Delivery { from, to, number, is_copy } = next.name else { return None };
        (votes == VoteMessages::Dropped && is_vote(sim, (from, to, number, is_copy))).then_some(Command::Drop { from, to, number, is_copy })
    };
    (run.drive_until(BUDGET, is_over, drop_vote) && run.ballots.winner.is_none()).then_some(run)
}

/// Ends the election by a split vote if that is possible, or else by waiting, or else by losing its messages.
pub(super) fn no_winner(session: &Session) -> Option<Script> {
    let mut run = DryRun::new(session);
    let term = open_term(run.sim()).or_else(|| start_election(&mut run))?;
    let run = Script::new(run, term);
    let mut split = run.clone();
    divide_votes(&mut split, term);
    end_term(split, VoteMessages::Delivered)
        .filter(|it| matches!(it.ballots.outcome(), (Outcome::NoWinner(Defeat::SplitVote), _)))
        .or_else(|| end_term(run.clone(), VoteMessages::Delivered))
        .or_else(|| end_term(run, VoteMessages::Dropped))
}
