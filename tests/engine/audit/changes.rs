//! Every changed variable, reset timer and sent message is mentioned by an action under *Rules applied*, and every
//! listed action has happened.

use super::facts::{id, log, status, those, voter_sets};
use super::report::Report;
use super::verdicts::list;
use raftwerk::internal::page::{AppliedRule, rule_wording};
use raftwerk::raft::{AnyReplica, Replica, RoleKind, Timer, TimerKind, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEventKind, client_number};

/// An effect of an event, as the phrases of which an action must contain one.
type Effect = Vec<String>;

fn effect(phrases: &[&str]) -> Effect {
    phrases.iter().map(|&phrase| phrase.to_owned()).collect()
}

const fn timer_name(kind: TimerKind) -> &'static str {
    match kind {
        TimerKind::Election => "election timer",
        TimerKind::Fetch => "fetch timer",
        TimerKind::CheckQuorum => "CheckQuorum timer",
        TimerKind::BeginQuorumEpoch => "BeginQuorumEpoch timer",
        // Each request has a timeout, so the rule that sends it accounts for that timer.
        TimerKind::Request => "sends",
        TimerKind::RetryBackoff => "backoff timer",
        TimerKind::LongPoll => "long-poll timer",
        TimerKind::Shutdown => "shutdown timer",
        TimerKind::Linger => "linger timer",
        TimerKind::Heartbeat => "heartbeat timer",
        TimerKind::UpdateVoter => "UpdateVoter timer",
        TimerKind::VoterChange => "voter change timer",
        TimerKind::Transfer => "transfer timer",
        TimerKind::CatchUp => "catch-up timer",
    }
}

const fn role_phrases(role: RoleKind) -> &'static [&'static str] {
    match role {
        RoleKind::Unattached => &["becomes unattached"],
        RoleKind::Prospective => &["becomes prospective", "becomes a pre-candidate"],
        RoleKind::Candidate => &["becomes a candidate"],
        RoleKind::Leader => &["becomes the leader"],
        RoleKind::Follower => &["becomes a follower", "becomes or remains its follower"],
        RoleKind::Resigned => &["resigns"],
    }
}

fn was_reset(before: &AnyReplica, after: &AnyReplica, timer: Timer) -> bool {
    before.timers().get(timer).number != after.timers().get(timer).number
}

fn variables(before: &Sim, after: &Sim, node: u8) -> Vec<Effect> {
    let (Some(old), Some(new)) = (before.replica(id(node)), after.replica(id(node))) else { return Vec::new() };
    let (was, is) = (old.status(), new.status());
    let (old_log, new_log) = (log(before, node), log(after, node));
    let last = old_log
        .end_offset()
        .checked_sub(1)
        .filter(|&last| last >= old_log.start().end_offset.max(new_log.start().end_offset));
    let snapshot = |sim: &Sim| sim.latest_snapshot(id(node)).map(|(end, _)| end);
    let peers: Vec<_> = old.peers().into_iter().flatten().filter(|peer| peer.id != id(node)).collect();
    let pairs =
        new.peers().into_iter().flatten().filter_map(|now| Some((*peers.iter().find(|it| it.id == now.id)?, now)));
    let pairs: Vec<_> = pairs.collect();
    let changes: [(bool, &[&str]); 12] = [
        (was.role != is.role, role_phrases(is.role)),
        (was.epoch != is.epoch, &["adopts it", "increments"]),
        (was.voted != is.voted, &["votedFor", "votes for itself", "its vote", "becomes the leader"]),
        (was.leader != is.leader && is.leader.is_some(), &["follower", "becomes the leader"]),
        (is.end_offset > was.end_offset, &["appends", "replaces its log"]),
        (last.is_some_and(|last| old_log.get(last) != new_log.get(last)), &["truncates", "replaces its log"]),
        (snapshot(before) != snapshot(after), &["takes a snapshot", "replaces its log"]),
        (was.committed != is.committed, &["commitIndex", "high watermark"]),
        (old.listener().next_offset() != new.listener().next_offset(), &["state machine"]),
        (
            voter_sets(before, node) != voter_sets(after, node) || old.learners() != new.learners(),
            &["configuration", "voter set"],
        ),
        (
            pairs.iter().any(|(was, is)| was.next != is.next),
            &["advances nextIndex", "lowers nextIndex", "raises nextIndex"],
        ),
        (pairs.iter().any(|(was, is)| was.matched != is.matched), &["matchIndex", "records the fetch offset"]),
    ];
    // Arming the heartbeat timer without a delay only asks the next poll to replicate.
    let now_us = after.clock(id(node)).local_us(after.now_us());
    let timers = new.timers().armed().filter(|&(timer, state)| {
        was_reset(old, new, timer) && (timer.kind, state.at_us) != (TimerKind::Heartbeat, now_us)
    });
    let timers = timers.map(|(timer, _)| effect(&[timer_name(timer.kind)]));
    changes.into_iter().filter(|it| it.0).map(|it| effect(it.1)).chain(timers).collect()
}

/// The requests and successful responses that nodes have sent. A rejection is accounted for by a ✗.
fn messages(session: &Session) -> impl Iterator<Item = Effect> {
    let sent = session.last_step().iter().filter(|event| client_number(event.replica).is_none());
    sent.filter_map(|event| match event.kind {
        TraceEventKind::Sent { summary, .. } => match (summary.verdict, summary.kind.rpc()) {
            (Verdict::Refused, _) => None,
            (Verdict::Request, Some(rpc)) => Some(vec![format!("sends {}", rpc.name()), format!("or {} ", rpc.name())]),
            (_, Some(_)) => Some(effect(&["responds"])),
            (_, None) => Some(effect(&["responds to the client", "respond to the clients", "responds to the clients"])),
        },
        _ => None,
    })
}

/// The statements of an action that are false.
fn false_statements(text: &str, before: &Sim, after: &Sim, has_won: bool) -> Vec<&'static str> {
    let both = those(after, |node| status(before, node).and(status(after, node)).is_some());
    let pairs = || both.iter().filter_map(|&node| before.replica(id(node)).zip(after.replica(id(node))));
    let is_reset = |kind| pairs().any(|(old, new)| was_reset(old, new, Timer::new(kind)));
    let is_shutting_down =
        pairs().any(|(_, new)| new.timers().armed().any(|(timer, _)| timer.kind == TimerKind::Shutdown));
    let statements = [
        (
            "resets its election timer",
            is_reset(TimerKind::Election) || text.contains("shutting down") && is_shutting_down,
        ),
        ("resets its fetch timer", is_reset(TimerKind::Fetch)),
        ("keeps its epoch", has_won || pairs().all(|(old, new)| old.status().epoch == new.status().epoch)),
    ];
    // A node that starts or stops in the event cannot be compared.
    let is_comparable = both == those(after, |node| status(before, node).or(status(after, node)).is_some());
    statements
        .into_iter()
        .filter(|&(it, is_true)| is_comparable && text.contains(it) && !is_true)
        .map(|it| it.0)
        .collect()
}

pub fn audit(session: &Session, before: &Sim, rows: &[AppliedRule], report: &mut Report) {
    let after = session.sim();
    if session
        .last_step()
        .iter()
        .any(|event| matches!(event.kind, TraceEventKind::Command(Command::Edit { .. } | Command::NumberEntries)))
    {
        return;
    }
    let actions: Vec<_> =
        rows.iter().filter(|row| row.passed.is_none()).map(|row| (row.rule.id, rule_wording(row.rule))).collect();
    let started = those(after, |node| status(before, node).is_none() && status(after, node).is_some());
    let effects = (1..=after.replicas()).flat_map(|node| variables(before, after, node));
    let effects = effects.chain(messages(session)).chain(started.iter().map(|_| effect(&["starts from"])));
    for phrases in effects {
        if !actions.iter().any(|(_, text)| phrases.iter().any(|phrase| text.contains(phrase))) {
            let family = after.settings().protocol.family();
            report.fault(session, format!("{family:?}: no action mentions {phrases:?}"), || list(rows));
        }
    }
    // A later row explains a new epoch after a pre-vote.
    let has_won = rows.iter().any(|row| row.rule.id.ends_with("pre-votes") && row.passed == Some(true))
        || actions.iter().any(|(rule, _)| ["kraft-higher-epoch", "kraft-resigned-timeout"].contains(rule));
    for (rule, text) in &actions {
        for statement in false_statements(text, before, after, has_won) {
            report.fault(session, format!("{rule}: \"{statement}\" is false"), || list(rows));
        }
    }
}
