//! Shows that an election can end without a winner, by steering a copy of the cluster (a [`Script`]) to such an end.

use super::ballots::{Defeat, Outcome, contested_term, supporters};
use super::script::{PHASE_BUDGET, Script, VoteMessage, deliver_vote_messages, flush_vote_messages, is_vote_message};
use crate::explain::candidates;
use crate::raft::{ReplicaSet, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::{Command, EventName, NextEvent, Sim};

/// What happens to the election's messages during the rest of the term.
#[derive(Clone, Copy, PartialEq)]
enum VoteMessageFate {
    Delivered,
    Dropped,
}

/// Lets nodes time out together until a term has candidates.
fn start_election(dry_run: &mut DryRun) -> Option<u32> {
    let voters: Vec<_> = dry_run.sim().ids().filter(|&id| dry_run.sim().is_voter(id)).collect();
    for id in voters {
        dry_run.time_out(id);
    }
    // A pre-vote takes two rounds of deliveries: the requests, and then the responses.
    for _ in 0..2 {
        if contested_term(dry_run.sim()).is_none() {
            deliver_vote_messages(dry_run, |_| true);
        }
    }
    contested_term(dry_run.sim())
}

/// Gives each undecided voter to the candidate with the fewest votes, unless that would elect it.
fn divide_votes(script: &mut Script, term: u32) {
    for voter in script.sim().ids() {
        let requests = flush_vote_messages(script)
            .into_iter()
            .filter(|message| (message.to, message.verdict) == (voter, Verdict::Request));
        let sim = script.sim();
        let stays_below_majority = |message: &VoteMessage| {
            let supporters_with_voter = supporters(sim, message.from, term).union(ReplicaSet::only(voter));
            candidates(sim, term).contains(message.from)
                && sim.votes(message.from).is_some_and(|tally| !tally.voters.is_majority(supporters_with_voter))
        };
        match requests.filter(stays_below_majority).min_by_key(|message| supporters(sim, message.from, term).len()) {
            Some(request) => _ = script.run_now(request.delivery_event),
            // No candidate can be given this vote, so the voter times out to spend it on itself.
            None if sim.status(voter).is_some_and(|status| status.epoch + 1 == term) => _ = script.time_out(voter),
            None => {}
        }
    }
}

/// Runs until the term has no candidate left. `None` if it has a winner, or does not end.
fn end_term(mut script: Script, message_fate: VoteMessageFate) -> Option<Script> {
    let is_over = |script: &Script| {
        script.ballots.winner.is_some()
            || candidates(script.sim(), script.ballots.term).iter().all(|id| script.sim().is_paused(id))
    };
    let drop_vote_message = |sim: &Sim, next_event: NextEvent| {
        let EventName::Delivery { from, to, number, is_copy } = next_event.name else { return None };
        let is_dropped = message_fate == VoteMessageFate::Dropped && is_vote_message(sim, (from, to, number, is_copy));
        is_dropped.then_some(Command::Drop { from, to, number, is_copy })
    };
    (script.drive_until(PHASE_BUDGET, is_over, drop_vote_message) && script.ballots.winner.is_none()).then_some(script)
}

/// Ends the election by a split vote if that is possible, or else by waiting, or else by losing its messages.
pub(super) fn no_winner(session: &Session) -> Option<Script> {
    let mut dry_run = DryRun::new(session);
    let term = contested_term(dry_run.sim()).or_else(|| start_election(&mut dry_run))?;
    let script = Script::new(dry_run, term);
    let mut split_vote_script = script.clone();
    divide_votes(&mut split_vote_script, term);
    end_term(split_vote_script, VoteMessageFate::Delivered)
        .filter(|ended_script| matches!(ended_script.ballots.outcome(), (Outcome::NoWinner(Defeat::SplitVote), _)))
        .or_else(|| end_term(script.clone(), VoteMessageFate::Delivered))
        .or_else(|| end_term(script, VoteMessageFate::Dropped))
}
