//! The sentence below the headline describes what the last event changed.

use super::facts::{
    Template, has_role, id, in_standard_terms, is_running, log, named_nodes, needed, status, term, those, voter_sets,
};
use super::replicas::Replicas;
use super::report::{Exemption, Report};
use super::results::has_name;
use raftwerk::internal::report::{last_notable_change, narration};
use raftwerk::internal::text::{Part, Referent};
use raftwerk::raft::{Payload, Replica, ReplicaId, RoleKind, Rule, TaskKind, TimerKind, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{
    Command, EventName, HandledInput, InputSource, Sim, TraceEvent, TraceEventKind, client_id, command_of,
};
use std::sync::LazyLock;

/// A sentence that fits a template.
struct Claim<'a> {
    before: &'a Sim,
    sim: &'a Sim,
    trace: &'a [TraceEvent],
    replicas: &'a Replicas,
    inputs: &'a [HandledInput],
    /// Whether a message of this event waits for a disk.
    is_withheld: bool,
    parts: Vec<String>,
    /// The offset that the sentence links to.
    offset: Option<u64>,
}

impl Claim<'_> {
    fn node(&self, index: usize) -> u8 {
        *named_nodes(&self.parts[index]).first().expect("a node")
    }

    fn number(&self, index: usize) -> u32 {
        self.parts[index].parse().expect("a number")
    }

    fn is_in_term(&self, index: usize) -> bool {
        term(self.sim, self.node(0)) == self.number(index)
    }

    fn follows(&self) -> bool {
        let leader = status(self.sim, self.node(0)).and_then(|it| it.leader);
        leader == Some(id(self.node(1))) && has_role(self.sim, self.node(0), RoleKind::Follower) && self.is_in_term(2)
    }

    /// How many nodes follow the named node in the term of the node that has just changed, and how many others are running.
    fn followers(&self, index: usize) -> (usize, usize) {
        let (sim, leader) = (self.sim, self.node(index));
        let changed = those(sim, |node| node != leader && status(sim, node) != status(self.before, node));
        let current = changed.first().map(|&node| term(sim, node));
        let follows = |node| {
            has_role(sim, node, RoleKind::Follower)
                && status(sim, node).is_some_and(|it| it.leader == Some(id(leader)) && Some(it.epoch) == current)
        };
        (those(sim, follows).len(), those(sim, |node| node != leader && status(sim, node).is_some()).len())
    }

    fn steps_down(&self) -> bool {
        has_role(self.before, self.node(0), RoleKind::Leader) && !has_role(self.sim, self.node(0), RoleKind::Leader)
    }

    fn campaigns(&self) -> bool {
        // A node that is shutting down can stop in the same event.
        status(self.sim, self.node(0)).is_none_or(|it| it.role == RoleKind::Candidate)
            && term(self.sim, self.node(0)) > term(self.before, self.node(0))
    }

    /// Whether the node's election timer was due, or was fired by hand.
    fn has_timed_out(&self) -> bool {
        let is_fired = self.trace.iter().any(|it| match it.kind {
            TraceEventKind::Fired { event: EventName::Timer { timer, .. } }
            | TraceEventKind::Command(Command::RunNow { event: EventName::Timer { timer, .. } })
            | TraceEventKind::Task { kind: TaskKind::Timer(timer), .. } => timer.kind == TimerKind::Election,
            _ => false,
        });
        let node = id(self.node(0));
        let now_us = self.sim.clock(node).local_us(self.sim.now_us());
        let mut armed = self.before.replica(node).into_iter().flat_map(|it| it.timers().armed());
        is_fired || armed.any(|(timer, it)| timer.kind == TimerKind::Election && it.at_us <= now_us)
    }

    fn grants(&self) -> bool {
        let has_voted = status(self.sim, self.node(0)).is_some_and(|it| it.voted == Some(id(self.node(1))));
        self.is_withheld && has_voted || self.sends(Verdict::Granted)
    }

    fn sends(&self, verdict: Verdict) -> bool {
        self.trace.iter().any(|event| match event.kind {
            TraceEventKind::Sent { to, summary, .. } => {
                (event.replica, to, summary.verdict) == (id(self.node(0)), id(self.node(1)), verdict)
            }
            _ => false,
        })
    }

    fn receives(&self, verdict: Verdict) -> bool {
        let is_delivered = self.trace.iter().any(|event| match event.kind {
            TraceEventKind::Delivered { from, summary, .. } => (from, summary.verdict) == (id(self.node(1)), verdict),
            _ => false,
        });
        // A response that has waited in the queue shows only in the tally, or in the end of the election.
        let is_counted = self.sim.votes(id(self.node(0))).is_some_and(|tally| {
            if verdict == Verdict::Granted { tally.granted } else { tally.refused }.contains(id(self.node(1)))
        });
        let is_handled = self.inputs.iter().any(|input| input.source == InputSource::Message(id(self.node(1))));
        let has_given_up = verdict == Verdict::Refused
            && !has_role(self.sim, self.node(0), RoleKind::Candidate)
            && !has_role(self.sim, self.node(0), RoleKind::Prospective);
        is_handled
            && (is_delivered || is_counted || has_given_up)
            && self.trace.iter().any(|event| event.replica == id(self.node(0)))
    }

    fn is_down_with(&self, left: u32) -> bool {
        let up = those(self.sim, |node| is_running(self.sim, node) && self.sim.is_voter(id(node)));
        status(self.sim, self.node(0)).is_none() && up.len() == left as usize
    }

    /// The offset and the payload of the last entry that a node has just committed.
    fn committed(&self) -> Option<(u64, Payload)> {
        (1..=self.sim.replicas()).find_map(|node| {
            let end = |sim| status(sim, node).and_then(|it| it.committed);
            let offset = end(self.sim).filter(|_| end(self.sim) > end(self.before))?.checked_sub(1)?;
            Some((offset, log(self.sim, node).get(offset)?.payload))
        })
    }

    /// Whether the committing leader has one voter set, of which a quorum has stored the committed entry.
    fn is_replicated(&self) -> bool {
        let has_committed = |&node: &u8| {
            let end = |sim| status(sim, node).and_then(|it| it.committed);
            end(self.sim) > end(self.before)
        };
        let Some(leader) = (1..=self.sim.replicas()).find(has_committed) else { return false };
        let end = status(self.sim, leader).and_then(|it| it.committed).expect("it has committed");
        let holders = self.replicas.of(self.sim, leader, end - 1);
        matches!(&voter_sets(self.sim, leader)[..], [set] if (set & &holders).len() >= needed(self.sim, set, true))
    }

    /// The payload at an offset of the node's log, if the entry is new.
    fn appended(&self, offset: u64) -> Option<Payload> {
        let [old, new] = [self.before, self.sim].map(|sim| log(sim, self.node(0)).get(offset));
        new.filter(|_| old != new).map(|entry| entry.payload)
    }

    fn appends_write(&self) -> bool {
        let last_offset = log(self.sim, self.node(0)).end_offset().saturating_sub(1);
        let offset = self.offset.unwrap_or(last_offset);
        let is_named = |entry| has_name(self.sim, offset, entry, &self.parts[1]);
        match self.appended(offset) {
            Some(Payload::Set { value, .. }) => {
                self.parts[1].ends_with(&format!(" = {value}"))
                    || log(self.sim, self.node(0)).get(offset).is_some_and(is_named)
            }
            Some(Payload::Add { by, .. }) => self.parts[1].ends_with(&format!(" + {by}")),
            _ => false,
        }
    }

    fn appends_other_entry(&self) -> bool {
        let last_offset = log(self.sim, self.node(0)).end_offset().saturating_sub(1);
        self.appended(last_offset).is_some_and(|payload| match payload {
            Payload::NoOp => self.parts[1] == "no-op entry",
            Payload::LeaderChange { .. } => self.parts[1] == "LeaderChange record",
            Payload::Upgraded => self.parts[1] == "KRaftVersion record",
            Payload::Register => self.parts[1].contains("session"),
            Payload::Read { .. } => self.parts[1].contains("read"),
            _ => false,
        })
    }

    fn has_changed_log(&self) -> bool {
        let ends = [self.before, self.sim].map(|sim| log(sim, self.node(0)).end_offset());
        ends[0] != ends[1] || ends[1].checked_sub(1).is_some_and(|last| self.appended(last).is_some())
    }

    fn truncates(&self) -> bool {
        let [old, new] = [self.before, self.sim].map(|sim| log(sim, self.node(0)));
        old.end_offset().checked_sub(1).is_some_and(|last| old.get(last) != new.get(last))
    }

    /// The links between a node and another node or a client.
    fn links(&self) -> Vec<(ReplicaId, ReplicaId)> {
        let ends: Vec<_> = self.sim.ids().chain((0..).take(self.sim.clients().len()).map(client_id)).collect();
        let pairs = self.sim.ids().flat_map(|node| ends.iter().flat_map(move |&end| [(node, end), (end, node)]));
        pairs.filter(|(from, to)| from != to).collect()
    }

    fn is_partitioned(&self) -> bool {
        self.links().into_iter().any(|(from, to)| self.sim.groups().are_apart(from, to))
    }

    fn is_cut(&self, from: usize, to: usize) -> bool {
        self.sim.is_cut(id(self.node(from)), id(self.node(to)))
    }

    fn has_blocked_link(&self) -> bool {
        self.links().into_iter().any(|(from, to)| self.sim.is_blocked(from, to))
    }
}

type Check = fn(&Claim<'_>) -> bool;

/// `headlines` checks how many voters are needed after a node has gone down.
const BRIEFS: &[(&str, Check)] = &[
    ("{nodes} got the {n} votes? it needed.", |it| {
        status(it.sim, it.node(0)).and_then(|status| status.leader) == Some(id(it.node(0)))
            && matches!(&voter_sets(it.sim, it.node(0))[..],
                [set] if needed(it.sim, set, false) == it.number(1) as usize)
    }),
    ("{nodes} times out and starts an election.", |it| it.campaigns() && it.has_timed_out()),
    ("{nodes} is forced to time out and starts an election.", |it| it.campaigns()),
    ("{nodes} (?:times out|is forced to time out) and requests pre-votes, but stays in term {n}.", |it| {
        // A node that is shutting down can stop in the same event.
        status(it.sim, it.node(0)).is_none_or(|status| status.role == RoleKind::Prospective) && it.is_in_term(1)
    }),
    ("{nodes} times out after resigning, and requests pre-votes in term {n}.", |it| {
        has_role(it.before, it.node(0), RoleKind::Resigned)
            && it.is_in_term(1)
            && term(it.before, it.node(0)) + 1 == it.number(1)
    }),
    ("{nodes} receives a pre-vote from {nodes}.", |it| it.receives(Verdict::Granted)),
    ("{nodes} learns that {nodes} rejected the pre-vote request.", |it| it.receives(Verdict::Refused)),
    ("{nodes} grants {nodes} a pre-vote, which is not binding.", |it| it.is_withheld || it.grants()),
    ("{nodes} (?:refuses to vote for|rejects) {nodes}(?:’s pre-vote request)?.", |it| {
        it.is_withheld || it.sends(Verdict::Refused)
    }),
    ("{nodes} times out and starts an election for term {n}.", |it| it.campaigns() && it.is_in_term(1)),
    ("{nodes} won the pre-vote. It now requests votes in term {n}.", |it| it.campaigns() && it.is_in_term(1)),
    ("{nodes} receives a vote from {nodes}.", |it| it.receives(Verdict::Granted)),
    ("{nodes} receives a rejection from {nodes}.", |it| it.receives(Verdict::Refused)),
    ("{nodes} votes for {nodes}. Each node gets one vote per term.", |it| {
        let votes_once = !it.sim.settings().protocol.has(Rule::OneVote);
        votes_once && it.grants()
    }),
    ("{nodes} is down. That leaves {n} voters? running; {n} (?:is|are) needed.", |it| it.is_down_with(it.number(1))),
    ("{nodes} is down. That leaves {n} voter{*}.", |it| it.is_down_with(it.number(1))),
    ("The node’s own vote is a majority.", |it| {
        let is_alone = |node| voter_sets(it.sim, node).iter().all(|set| set.len() == 1 && set.contains(&node));
        let candidates = those(it.sim, |node| status(it.sim, node).is_some() && is_alone(node));
        !candidates.is_empty() || it.sim.settings().protocol.quorum().is_some()
    }),
    ("{nodes} rejects the request because that node is (not a voter or is the only voter|already a voter).", |it| {
        let Some(Command::ChangeMembers { nodes: named, .. }) = command_of(it.trace) else {
            // The request has waited at a paused or busy node.
            return it.trace.iter().any(|event| matches!(event.kind, TraceEventKind::Refused(_)));
        };
        let voters = it.sim.votes(id(it.node(0))).unwrap_or_default().voters.all();
        let is_voter = named.without(voters).is_empty();
        if it.parts[1] == "already a voter" {
            is_voter
        } else {
            !is_voter || voters.len() == 1 || !named.iter().all(|node| it.sim.is_voter(node))
        }
    }),
    ("{nodes} is paused.", |it| it.sim.is_paused(id(it.node(0)))),
    ("{nodes} is running again in term {n}.", |it| status(it.sim, it.node(0)).is_some() && it.is_in_term(1)),
    ("All nodes can reach each other again.", |it| !it.has_blocked_link()),
    ("The network is partitioned.", |it| it.is_partitioned()),
    ("There is no partition, but some links are blocked.", |it| !it.is_partitioned() && it.has_blocked_link()),
    ("The link between {nodes} and {nodes} is blocked in both directions.", |it| it.is_cut(0, 1) && it.is_cut(1, 0)),
    ("The link from {nodes} to {nodes} is blocked. New messages on this link are dropped.", |it| it.is_cut(0, 1)),
    ("The link from {nodes} to {nodes} is restored.", |it| !it.sim.is_blocked(id(it.node(0)), id(it.node(1)))),
    ("{nodes} steps down and follows {nodes} in term {n}.", |it| it.steps_down() && it.follows()),
    ("{nodes} steps down and is now in term {n}.", |it| {
        it.steps_down() && it.is_in_term(1) && term(it.before, it.node(0)) < it.number(1)
    }),
    ("{nodes} receives a message that {nodes} sent before going down.", |it| {
        status(it.sim, it.node(1)).is_none()
            && it.inputs.iter().any(|input| input.source == InputSource::Message(id(it.node(1))))
    }),
    ("All other running nodes now recognize {nodes} as their leader.", |it| {
        let (followers, others) = it.followers(0);
        followers > 0 && followers == others && has_role(it.sim, it.node(0), RoleKind::Leader)
    }),
    ("{n} of the {n} other running nodes recognizes? {nodes} as the leader.", |it| {
        it.followers(2) == (it.number(0) as usize, it.number(1) as usize)
    }),
    ("{nodes} is now in term {n}.", |it| it.is_in_term(1) && term(it.before, it.node(0)) < it.number(1)),
    ("The write has reached a majority, and the leader commits it.", |it| {
        it.is_replicated() && matches!(it.committed(), Some((_, Payload::Set { .. })))
    }),
    ("{*} {n} has reached a majority, and the leader commits it.", |it| {
        it.is_replicated() && it.committed().map(|it| it.0) == it.offset
    }),
    ("The leader commits {*} because it assumes that enough voters have it.", |it| it.committed().is_some()),
    ("{nodes} votes for {nodes}.", |it| it.grants()),
    ("{nodes} appends an? ([^=+]+) to its log.", |it| it.appends_other_entry()),
    ("{nodes} appends {*} to its log.", |it| it.appends_write()),
    ("{nodes} has the new configuration.", |it| it.has_changed_log()),
    ("{nodes} deletes {*} that conflict with the log of its leader, {nodes}.", |it| {
        it.truncates() && status(it.sim, it.node(0)).and_then(|status| status.leader) == Some(id(it.node(2)))
    }),
];

/// These are mostly sentences of the event list, which `decisions` checks.
const WITHOUT_TEMPLATE: Exemption = Exemption { reason: "a brief that has no template", percent_max: 25 };

pub fn audit(session: &Session, inputs: &[HandledInput], replicas: &Replicas, report: &mut Report) {
    static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| BRIEFS.iter().map(|it| Template::new(it.0)).collect());
    if last_notable_change(session).is_none_or(|(step, ..)| step != session.begun()) {
        return;
    }
    let (sim, brief) = (session.sim(), narration(session, false).brief);
    let text = in_standard_terms(&brief.plain(&[]), sim).replace("epoch", "term");
    let offset = brief.parts.iter().find_map(|part| match part {
        Part::Subject(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    });
    let found = TEMPLATES.iter().zip(BRIEFS).find_map(|(template, row)| Some((template.read(&text)?, row)));
    report.skips(WITHOUT_TEMPLATE, found.is_none());
    let Some((parts, (name, check))) = found else { return };
    let (before, is_withheld) = (&inputs[0].before, super::disks::withholds(session));
    report.reach(name, || text.clone());
    if !check(&Claim { before, sim, trace: session.last_step(), inputs, is_withheld, replicas, parts, offset }) {
        report.fault(session, format!("false: {name}"), || format!("{text} {:?}", session.last_step()));
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    BRIEFS.iter().map(|(name, _)| (*name).to_owned())
}
