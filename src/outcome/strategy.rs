//! Strategies that end an election in a chosen way. They only deliver or drop messages, fire timers and end work.

use crate::raft::{ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use crate::session::{Budget, Driver, DryRun, Session};
use crate::sim::{Command, EventName, NextEvent, Sim};

/// A pre-vote and a vote take four waves, and a node may first have to catch up with the term.
const WAVES_MAX: u32 = 16;
/// For each phase, such as the rest of a term without a winner.
const BUDGET: Budget = Budget(2_000);

/// The nodes that are candidates in a term.
pub(super) fn candidates(sim: &Sim, term: u32) -> ReplicaSet {
    let is_candidate = |it: crate::raft::Status| (it.role, it.epoch) == (RoleKind::Candidate, term);
    sim.ids().filter(|&id| sim.replica(id).is_some() && sim.status(id).is_some_and(is_candidate)).collect()
}

/// The highest term that has a candidate, unless that term or a later one has a leader.
pub(super) fn open_term(sim: &Sim) -> Option<u32> {
    let running = sim.ids().filter(|&id| sim.replica(id).is_some()).filter_map(|id| sim.status(id));
    let term = running.filter(|it| it.role == RoleKind::Candidate).map(|it| it.epoch).max()?;
    let mut statuses = sim.ids().filter_map(|id| sim.status(id));
    (!statuses.any(|it| it.epoch >= term && it.leader.is_some())).then_some(term)
}

/// A request for a vote or a pre-vote, or its response.
#[derive(Clone, Copy)]
struct Message {
    event: EventName,
    from: ReplicaId,
    to: ReplicaId,
    verdict: Verdict,
}

/// Finishes the work in progress, and returns the election's messages in the order in which they are due.
fn messages(run: &mut DryRun) -> Vec<Message> {
    run.finish_work(BUDGET, |sim, id| sim.work_event(id).is_some());
    let mut flights: Vec<_> =
        run.sim().flights().filter(|(_, flight)| flight.message.summary().traffic() == Traffic::Votes).collect();
    flights.sort_by_key(|(key, _)| (key.at_us, key.to, key.from));
    let messages = flights.into_iter().map(|(key, flight)| Message {
        event: (key.from, key.to, key.number, key.is_copy).into(),
        from: key.from,
        to: key.to,
        verdict: flight.message.summary().verdict,
    });
    messages.collect()
}

/// Delivers only the node's own requests, and the votes for it. Returns the voters that elect it.
pub(super) fn win(session: &Session, id: ReplicaId, term: u32) -> Option<(DryRun, ReplicaSet)> {
    let mut run = DryRun::new(session);
    let mut voters = ReplicaSet::default();
    for _ in 0..WAVES_MAX {
        let status = run.sim().status(id).filter(|it| it.epoch <= term)?;
        let is_asking = status.epoch == term || status.role == RoleKind::Prospective;
        let mut has_moved = false;
        for Message { event, from, to, verdict } in messages(&mut run) {
            let is_useful = verdict == Verdict::Asks && from == id || verdict == Verdict::Granted && to == id;
            if is_asking && is_useful && run.elected().is_none() {
                voters = run.sim().votes(id)?.granted.union(ReplicaSet::only(from));
                has_moved |= run.run_now(event);
            }
        }
        if run.elected().is_none() && !has_moved && (status.epoch == term || !run.time_out(id)) {
            return None;
        }
        if let Some(elected) = run.elected() {
            let voters = voters.union(ReplicaSet::only(id)).intersection(run.sim().votes(id)?.voters.all());
            return (elected == (id, term)).then_some((run, voters));
        }
    }
    None
}

/// Lets nodes time out together until a term has candidates.
fn start_election(run: &mut DryRun) -> Option<u32> {
    let voters: Vec<_> = run.sim().ids().filter(|&id| run.sim().is_voter(id)).collect();
    for id in voters {
        run.time_out(id);
    }
    // A pre-vote takes two waves.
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
fn divide_votes(run: &mut DryRun, term: u32) {
    let votes = |sim: &Sim, candidate| -> ReplicaSet {
        sim.ids()
            .filter(|&id| sim.status(id).is_some_and(|it| (it.epoch, it.voted) == (term, Some(candidate))))
            .collect()
    };
    for voter in run.sim().ids() {
        let requests = messages(run).into_iter().filter(|it| (it.to, it.verdict) == (voter, Verdict::Asks));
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

/// Runs until a term has no candidate left. With `is_lossy`, no vote arrives in the meantime.
fn end_term(mut run: DryRun, term: u32, is_lossy: bool) -> Option<DryRun> {
    let is_won = |run: &DryRun| run.elected().is_some_and(|(_, won)| won == term);
    let is_over = |run: &DryRun| is_won(run) || candidates(run.sim(), term).iter().all(|id| run.sim().is_paused(id));
    let drop_vote = |sim: &Sim, next: NextEvent| {
        let EventName::Delivery { from, to, number, is_copy } = next.name else { return None };
        let mut votes = sim.flights().filter(|(_, it)| it.message.summary().traffic() == Traffic::Votes);
        (is_lossy && votes.any(|(key, _)| (key.to, key.number) == (to, number))).then_some(Command::Drop {
            from,
            to,
            number,
            is_copy,
        })
    };
    (run.drive_until(BUDGET, is_over, drop_vote) && !is_won(&run)).then_some(run)
}

/// Ends the election without a winner. Returns the candidates if they split the vote.
pub(super) fn no_winner(session: &Session) -> Option<(DryRun, ReplicaSet)> {
    let mut run = DryRun::new(session);
    let term = open_term(run.sim()).or_else(|| start_election(&mut run))?;
    let mut split = run.clone();
    divide_votes(&mut split, term);
    let rivals = candidates(split.sim(), term);
    let split = (rivals.len() > 1).then(|| end_term(split, term, false)).flatten();
    split.map(|run| (run, rivals)).or_else(|| Some((end_term(run, term, true)?, ReplicaSet::default())))
}
