//! Experiments on a copy of a cluster, with which the audit tests a reason: they remove the alleged cause, and look at
//! what happens then.

use super::facts::{Nodes, has_role, id, is_running, leaders, nodes, status, suffices, term, those, voter_sets};
use crate::properties::random::try_apply;
use raftwerk::raft::{RoleKind, Traffic, Verdict};
use raftwerk::sim::{Command, FlightName, LinkConditions, PPM, Sim, TraceEventKind};
use std::collections::BTreeSet;

/// A KRaft follower keeps fetching while the clock stands still.
const WAVES_MAX: usize = 12;

pub fn messages(sim: &Sim) -> Vec<FlightName> {
    let names: BTreeSet<_> = sim.flights().map(|(key, _)| (key.from, key.to, key.number, key.is_copy)).collect();
    names.into_iter().collect()
}

/// The term in a message, or 0 if it is no longer in flight.
pub fn term_of(sim: &Sim, message: FlightName) -> u32 {
    let found = sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == message);
    found.map_or(0, |(_, flight)| flight.message.summary().epoch)
}

pub fn deliver(sim: &mut Sim, message: FlightName) -> bool {
    try_apply(sim, Command::RunNow { event: message.into() })
}

fn time_out(sim: &mut Sim, node: u8) {
    if let Some(event) = sim.campaign(id(node)) {
        try_apply(sim, Command::RunNow { event });
    }
}

fn finish_work(sim: &mut Sim) {
    for _ in 0..100 {
        let event = sim.ids().filter(|&node| !sim.is_paused(node)).find_map(|node| sim.work_event(node));
        if !event.is_some_and(|event| try_apply(sim, Command::RunNow { event })) {
            return;
        }
    }
}

/// Delivers the selected messages and those that follow from them, and shows each new state to `observe`.
pub fn deliver_all(sim: &mut Sim, is_selected: impl Fn(&Sim, FlightName) -> bool, mut observe: impl FnMut(&Sim)) {
    for _ in 0..WAVES_MAX {
        finish_work(sim);
        observe(sim);
        for message in messages(sim) {
            if is_selected(sim, message) && deliver(sim, message) {
                observe(sim);
            }
        }
    }
}

/// The leaders and their terms, once everything has arrived.
pub fn final_leaders(mut sim: Sim) -> Vec<(u8, u32)> {
    deliver_all(&mut sim, |_, _| true, |_| {});
    leaders(&sim).into_iter().map(|node| (node, term(&sim, node))).collect()
}

/// Whether a message is a request of this candidate, or a vote for it.
fn helps(sim: &Sim, message: FlightName, candidate: u8) -> bool {
    sim.flights().any(|(key, flight)| {
        let summary = flight.message.summary();
        (key.from, key.to, key.number, key.is_copy) == message
            && summary.traffic() == Traffic::Votes
            && match summary.verdict {
                Verdict::Request => key.from == id(candidate),
                verdict => verdict == Verdict::Granted && key.to == id(candidate),
            }
    })
}

/// Lets one node campaign while no other does. Returns the voters that have said yes, and whether it has won.
fn campaign_alone(sim: &Sim, candidate: u8, timeout_count: usize) -> (Nodes, bool) {
    let (mut sim, mut supporters, mut has_won) = (sim.clone(), Nodes::new(), false);
    // A voter grants a pre-vote only once it has given up on its leader. Its own requests never arrive.
    if sim.settings().protocol.has_pre_vote() {
        for voter in those(&sim, |node| node != candidate && has_role(&sim, node, RoleKind::Follower)) {
            time_out(&mut sim, voter);
        }
    }
    (0..timeout_count).for_each(|_| time_out(&mut sim, candidate));
    let observe = |sim: &Sim| {
        has_won |= has_role(sim, candidate, RoleKind::Leader);
        supporters.extend(sim.last_step().iter().filter_map(|event| match event.kind {
            TraceEventKind::Note(note) if note.ballot().is_some() && note.vote() == Some((id(candidate), true)) => {
                Some(event.replica.0 + 1)
            }
            _ => None,
        }));
    };
    deliver_all(&mut sim, |sim, message| helps(sim, message, candidate), observe);
    (supporters, has_won)
}

/// Whether a candidate wins if it alone times out. `start` is the cluster before the first candidate of its term, and
/// `moment` that in which the vote is called split. The nodes and links may be those of either.
pub fn wins_without_rivals(start: &Sim, moment: &Sim, candidate: u8) -> bool {
    let mut repaired = start.clone();
    try_apply(&mut repaired, Command::Partition { groups: *moment.groups() });
    for from in start.ids() {
        if moment.replica(from).is_some() {
            try_apply(&mut repaired, Command::Restart { replica: from, is_wiped: false });
            try_apply(&mut repaired, Command::Resume { replica: from });
        }
        for to in start.ids().filter(|&to| to != from) {
            try_apply(&mut repaired, Command::SetCut { from, to, is_cut: moment.is_cut(from, to) });
            try_apply(&mut repaired, Command::SetLink { link: Some((from, to)), conditions: moment.link(from, to) });
        }
    }
    [start, &repaired].into_iter().any(|sim| {
        // A candidate that is behind needs several timeouts to reach the term.
        let mut sim = sim.clone();
        for _ in term(&sim, candidate) + 1..term(moment, candidate) {
            time_out(&mut sim, candidate);
        }
        // A KRaft node that holds a pre-vote ends it with one timeout, and starts another with the next.
        let wins = |sim: &Sim| (0..=2).any(|timeout_count| campaign_alone(sim, candidate, timeout_count).1);
        lossless_variants(&sim).iter().any(|sim| wins(sim) || wins(&without_timeouts(sim, candidate, moment.now_us())))
    })
}

/// The cluster when a candidate times out at a later time, before which no node does. Its voters may then have given up
/// on their leader.
fn without_timeouts(sim: &Sim, candidate: u8, until_us: u64) -> Sim {
    let (mut sim, wait_us) = (sim.clone(), until_us.saturating_sub(sim.now_us()).try_into().unwrap_or(u32::MAX));
    for replica in sim.ids().collect::<Vec<_>>() {
        let after_us = if replica == id(candidate) { wait_us } else { 2 * wait_us };
        try_apply(&mut sim, Command::SetTimeout { replica, after_us });
    }
    while sim.now_us() < until_us && sim.step() {}
    sim
}

/// The cluster itself, and a copy whose links lose nothing by chance.
fn lossless_variants(sim: &Sim) -> [Sim; 2] {
    let mut lossless = sim.clone();
    for from in sim.ids() {
        for to in sim.ids().filter(|&to| to != from && sim.link(from, to).loss_ppm < PPM) {
            let conditions = LinkConditions { loss_ppm: 0, ..sim.link(from, to) };
            try_apply(&mut lossless, Command::SetLink { link: Some((from, to)), conditions });
        }
    }
    [sim.clone(), lossless]
}

/// Whether a candidate gets a majority if it asks the voters again. The simulator does that only in a new term, so the
/// voters that have voted for a rival, or have left its term, do not count.
pub fn wins_by_asking_again(sim: &Sim, candidate: u8) -> bool {
    let is_pre_vote = has_role(sim, candidate, RoleKind::Prospective);
    let is_free = |voter| {
        let Some(status) = status(sim, voter).filter(|_| is_running(sim, voter)) else { return false };
        status.epoch < term(sim, candidate)
            || status.epoch == term(sim, candidate)
                && (is_pre_vote || status.voted.is_none_or(|voted| voted == id(candidate)))
    };
    let mut in_flight = sim.clone();
    let mut counted = nodes(sim.votes(id(candidate)).unwrap_or_default().granted);
    counted.extend(those(sim, |voter| {
        sim.status(id(voter)).is_some_and(|it| (it.epoch, it.voted) == (term(sim, candidate), Some(id(candidate))))
    }));
    let observe = |sim: &Sim| counted.extend(nodes(sim.votes(id(candidate)).unwrap_or_default().granted));
    deliver_all(&mut in_flight, |sim, message| helps(sim, message, candidate), observe);
    lossless_variants(sim).iter().any(|copy| {
        let new_votes = &campaign_alone(copy, candidate, 1).0 & &those(sim, is_free);
        suffices(sim, &(&new_votes | &counted), &voter_sets(sim, candidate), false)
    })
}

/// Whether a voter has a later term than a leader, and the leader steps down once they have exchanged messages.
pub fn is_deposed_by_term(sim: &Sim, leader: u8, later_term: usize) -> bool {
    let is_in_later_term = |node| is_running(sim, node) && term(sim, node) as usize == later_term;
    let (mut copy, own_term) = (lossless_variants(sim)[1].clone(), term(sim, leader));
    let still_leads = |sim: &Sim| has_role(sim, leader, RoleKind::Leader) && term(sim, leader) == own_term;
    for _ in 0..1_000 {
        if !still_leads(&copy) || !copy.step() {
            break;
        }
    }
    (own_term as usize) < later_term && !those(sim, is_in_later_term).is_empty() && !still_leads(&copy)
}
