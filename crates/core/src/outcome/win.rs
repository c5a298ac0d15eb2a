//! Shows that a chosen node can win a chosen term, by steering a copy of the cluster (a [`Script`]) in its favour. Only
//! timers and the delivery of messages are manipulated.

use super::script::{BUDGET, Message, Script, is_vote, messages};
use crate::explain::rejects_until_timer_fires;
use crate::raft::{Log, ReplicaId, RoleKind, TimerKind, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::{Command, EventName, NextEvent, Sim};

/// A wave delivers the messages in flight once. A pre-vote and a vote take four waves, and a node may first have to
/// catch up with the term.
const WAVES_MAX: u32 = 16;

/// Fires a node's timers of one kind. Returns whether it had any.
fn fire(run: &mut Script, replica: ReplicaId, kind: TimerKind) -> bool {
    let armed = run.sim().timers(replica).into_iter().flat_map(|(timers, _)| timers.armed());
    let events: Vec<_> = armed
        .filter(|(timer, _)| timer.kind == kind)
        .map(|(timer, it)| EventName::Timer { replica, timer, number: it.number })
        .collect();
    events.into_iter().filter(|&event| run.run_now(event)).count() > 0
}

/// Lets a node that is behind receive the entries that are on their way to it, and those of its leader.
fn catch_up(run: &mut Script, id: ReplicaId) {
    let is_behind = |sim: &Sim| sim.ids().any(|other| sim.log(other).map(Log::last) > sim.log(id).map(Log::last));
    for _ in 0..WAVES_MAX {
        let start = run.sim().steps();
        run.finish_work(BUDGET, |sim, _| is_behind(sim));
        run.deliver_where(|sim, name @ (from, to, ..)| (from == id || to == id) && is_behind(sim) && !is_vote(sim, name));
        let leader = run.sim().leader().filter(|_| is_behind(run.sim()));
        if run.sim().steps() == start && !leader.is_some_and(|(leader, _)| fire(run, leader, TimerKind::Heartbeat)) {
            return;
        }
    }
}

/// Times out the followers that would otherwise reject a pre-vote for ever.
fn time_out_followers(run: &mut Script, id: ReplicaId) {
    for voter in run.sim().ids().filter(|&voter| voter != id) {
        if rejects_until_timer_fires(run.sim(), voter, id) {
            run.time_out(voter);
        }
    }
}

/// Waits without messages and election timeouts, until leases have ended and CheckQuorum has deposed the leader.
fn silence_leader(run: &mut Script, id: ReplicaId) {
    let wait_us = 2 * run.sim().settings().protocol.longest_timeout_us();
    let (end_us, by_us) = (run.sim().now_us() + wait_us, u32::try_from(wait_us).unwrap_or(u32::MAX));
    let postpone = |sim: &Sim, next: NextEvent| match next.name {
        EventName::Delivery { from, to, number, is_copy } if is_vote(sim, (from, to, number, is_copy)) => {
            Some(Command::Delay { from, to, number, is_copy, by_us })
        }
        EventName::Delivery { from, to, number, is_copy } => Some(Command::Drop { from, to, number, is_copy }),
        event => (sim.campaign(next.replica) == Some(event)).then_some(Command::PushBack { event, by_us }),
    };
    run.drive_until(BUDGET, |run| run.sim().next_due_us() > end_us, postpone);
    run.run.wait_until(end_us);
    time_out_followers(run, id);
}

/// Delivers only the node's own requests, the votes for it, and the rejections that bring it closer to the term.
fn campaign(mut run: Script, id: ReplicaId) -> Option<Script> {
    let goal = run.ballots.term;
    for _ in 0..WAVES_MAX {
        let all = messages(&mut run);
        let status = run.sim().status(id).filter(|it| it.epoch <= goal)?;
        let is_asking = status.epoch == goal || status.role == RoleKind::Prospective;
        let mut has_moved = false;
        for Message { event, from, to, verdict, term } in all {
            let is_useful = match verdict {
                Verdict::REQUEST => from == id,
                Verdict::Granted => to == id,
                _ => to == id && (status.epoch + 1..goal).contains(&term),
            };
            has_moved |= is_asking && is_useful && run.ballots.winner.is_none() && run.run_now(event);
        }
        if run.ballots.winner.is_some() {
            break;
        }
        let retries = |run: &mut Script| fire(run, id, TimerKind::RetryBackoff) || fire(run, id, TimerKind::Request);
        if !(has_moved || if status.epoch == goal { retries(&mut run) } else { run.time_out(id) }) {
            break;
        }
    }
    (run.ballots.winner == Some(id)).then_some(run)
}

/// Tries the election at once, and again after each preparation that changes something.
pub(super) fn win(session: &Session, id: ReplicaId, term: u32) -> Option<Script> {
    let mut run = Script::new(DryRun::new(session), term);
    campaign(run.clone(), id).or_else(|| {
        [catch_up, time_out_followers, silence_leader].into_iter().find_map(|prepare| {
            let start = run.sim().steps();
            prepare(&mut run, id);
            (run.sim().steps() > start).then(|| campaign(run.clone(), id))?
        })
    })
}
