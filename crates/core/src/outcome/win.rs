//! Shows that a chosen node can win a chosen term, by steering a copy of the cluster (a [`Script`]) in its favour. Only
//! timers and the delivery of messages are manipulated.

use super::script::{PHASE_BUDGET, Script, VoteMessage, flush_vote_messages, is_vote_message};
use crate::explain::rejects_until_timer_fires;
use crate::raft::{Log, ReplicaId, RoleKind, TimerKind, Verdict};
use crate::session::{Driver, DryRun, Session};
use crate::sim::{Command, EventName, NextEvent, Sim};

/// A wave delivers the messages in flight once. A pre-vote and a vote take four waves, and a node may first have to
/// catch up with the term.
const WAVES_MAX: u32 = 16;

/// Fires a node's timers of one kind. Returns whether it had any.
fn fire_timers(script: &mut Script, replica: ReplicaId, kind: TimerKind) -> bool {
    let armed_timers = script.sim().timers(replica).into_iter().flat_map(|(timers, _)| timers.armed());
    let events: Vec<_> = armed_timers
        .filter(|(timer, _)| timer.kind == kind)
        .map(|(timer, state)| EventName::Timer { replica, timer, number: state.number })
        .collect();
    events.into_iter().filter(|&event| script.run_now(event)).count() > 0
}

/// Lets a node that is behind receive the entries that are on their way to it, and those of its leader.
fn catch_up(script: &mut Script, candidate: ReplicaId) {
    let is_behind =
        |sim: &Sim| sim.ids().any(|other| sim.log(other).map(Log::last) > sim.log(candidate).map(Log::last));
    for _ in 0..WAVES_MAX {
        let steps_before = script.sim().steps();
        script.finish_work(PHASE_BUDGET, |sim, _| is_behind(sim));
        script.deliver_where(|sim, message_id @ (from, to, ..)| {
            (from == candidate || to == candidate) && is_behind(sim) && !is_vote_message(sim, message_id)
        });
        // If nothing has happened and the node is still behind, a heartbeat makes the leader send more. If there is
        // no heartbeat to fire, give up.
        let leader = script.sim().leader().filter(|_| is_behind(script.sim()));
        if script.sim().steps() == steps_before
            && !leader.is_some_and(|(leader, _)| fire_timers(script, leader, TimerKind::Heartbeat))
        {
            return;
        }
    }
}

/// Times out the followers that would otherwise reject a pre-vote for ever.
fn time_out_followers(script: &mut Script, candidate: ReplicaId) {
    for voter in script.sim().ids().filter(|&voter| voter != candidate) {
        if rejects_until_timer_fires(script.sim(), voter, candidate) {
            script.time_out(voter);
        }
    }
}

/// Waits without messages and election timeouts, until leases have ended and CheckQuorum has deposed the leader.
fn silence_leader(script: &mut Script, candidate: ReplicaId) {
    let wait_us = 2 * script.sim().settings().protocol.longest_timeout_us();
    let (end_us, delay_us) = (script.sim().now_us() + wait_us, u32::try_from(wait_us).unwrap_or(u32::MAX));
    let postpone = |sim: &Sim, next_event: NextEvent| match next_event.name {
        EventName::Delivery { from, to, number, is_copy } if is_vote_message(sim, (from, to, number, is_copy)) => {
            Some(Command::Delay { from, to, number, is_copy, by_us: delay_us })
        }
        EventName::Delivery { from, to, number, is_copy } => Some(Command::Drop { from, to, number, is_copy }),
        // An election timeout is postponed. Any other event runs.
        event => {
            (sim.campaign(next_event.replica) == Some(event)).then_some(Command::PushBack { event, by_us: delay_us })
        }
    };
    script.drive_until(PHASE_BUDGET, |script| script.sim().next_due_us() > end_us, postpone);
    script.dry_run.wait_until(end_us);
    time_out_followers(script, candidate);
}

/// Delivers only the node's own requests, the votes for it, and the rejections that bring it closer to the term.
fn campaign(mut script: Script, candidate: ReplicaId) -> Option<Script> {
    let target_term = script.ballots.term;
    for _ in 0..WAVES_MAX {
        let vote_messages = flush_vote_messages(&mut script);
        let status = script.sim().status(candidate).filter(|status| status.epoch <= target_term)?;
        let is_campaigning = status.epoch == target_term || status.role == RoleKind::Prospective;
        let mut has_delivered = false;
        for VoteMessage { delivery_event: event, from, to, verdict, term } in vote_messages {
            let is_useful = match verdict {
                Verdict::Request => from == candidate,
                Verdict::Granted => to == candidate,
                _ => to == candidate && (status.epoch + 1..target_term).contains(&term),
            };
            has_delivered |= is_campaigning && is_useful && script.ballots.winner.is_none() && script.run_now(event);
        }
        if script.ballots.winner.is_some() {
            break;
        }
        if has_delivered {
            continue;
        }
        // Nothing useful was in flight. In the target term, the node has to resend its requests. Before that term, it
        // has to start another election.
        let has_fired_timer = if status.epoch == target_term {
            fire_timers(&mut script, candidate, TimerKind::RetryBackoff)
                || fire_timers(&mut script, candidate, TimerKind::Request)
        } else {
            script.time_out(candidate)
        };
        if !has_fired_timer {
            break;
        }
    }
    (script.ballots.winner == Some(candidate)).then_some(script)
}

/// Returns a script in which the candidate wins the term, if one is found. It first holds the election at once. If that
/// fails, it removes one kind of obstacle after another, and tries again after each.
pub(super) fn win(session: &Session, candidate: ReplicaId, term: u32) -> Option<Script> {
    let mut script = Script::new(DryRun::new(session), term);
    campaign(script.clone(), candidate).or_else(|| {
        [catch_up, time_out_followers, silence_leader].into_iter().find_map(|prepare| {
            let steps_before = script.sim().steps();
            prepare(&mut script, candidate);
            (script.sim().steps() > steps_before).then(|| campaign(script.clone(), candidate))?
        })
    })
}
