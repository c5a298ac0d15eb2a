//! Checks each link of a chain of causes against the states and the messages of the run.

use super::blame::{self, node, number};
use super::facts::numbers;
use super::omissions;
use super::report::{Exemption, Report};
use super::stalls::SYMPTOMS;
use raftwerk::internal::cause::Topic;
use raftwerk::internal::decision::Replay;
use raftwerk::internal::report::causes;
use raftwerk::raft::{Payload, Replica, ReplicaId, ReplicaSet, RoleKind, Rule, Traffic, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{
    ClientNote, Command, HandledInput, InputSource, Property, SendOutcome, Sim, TraceEvent, TraceEventKind, WorkKind,
    inputs_of,
};
use serde_json::Value;
use std::collections::BTreeMap;

const NAMESAKES: Exemption =
    Exemption { reason: "a link's entry shares its offset and term with another", percent_max: 4 };
const HIDDEN_STALLS: Exemption =
    Exemption { reason: "a violation or a request hides the headline of a stall", percent_max: 25 };
const PLAIN_EVENTS: Exemption =
    Exemption { reason: "a link repeats a sentence that the audit of events checks", percent_max: 20 };
const COMPACTED: Exemption = Exemption { reason: "a snapshot has replaced a link's entry", percent_max: 3 };
const DIVERGED_READS: Exemption =
    Exemption { reason: "a read's entries are in a snapshot, and the logs have diverged", percent_max: 12 };

/// The state and the trace after each step, and the inputs of the steps that have several. The step of an action
/// includes the event that it interrupted.
pub struct Past(pub Vec<(Sim, Vec<TraceEvent>)>, BTreeMap<usize, Vec<HandledInput>>);

fn nodes(value: &Value) -> ReplicaSet {
    value.as_array().unwrap().iter().map(node).collect()
}

/// Whether a node's log has an entry; `None` if a snapshot has replaced that offset.
fn holds(sim: &Sim, id: ReplicaId, entry: &Value) -> Option<bool> {
    let Some(log) = sim.log(id).or_else(|| sim.disk_log(id)) else { return Some(false) };
    let offset = number(&entry["offset"]);
    (offset >= log.start().end_offset)
        .then(|| log.get(offset).is_some_and(|it| u64::from(it.epoch) == number(&entry["term"])))
}

fn has_role(sim: &Sim, id: ReplicaId, role: RoleKind, term: u64) -> bool {
    sim.replica(id).is_some() && sim.status(id).is_some_and(|it| (it.role, u64::from(it.epoch)) == (role, term))
}

fn commit(sim: &Sim, id: ReplicaId) -> u64 {
    sim.replica(id).and_then(|_| sim.status(id)?.committed).unwrap_or(0)
}

/// Whether a node wins its present election or pre-vote if the run just continues.
fn wins_if_played(sim: &Sim, id: ReplicaId) -> bool {
    let mut sim = sim.clone();
    for _ in 0..300 {
        if !sim.step() {
            break;
        }
        for event in sim.last_step().iter().filter(|it| it.replica == id) {
            if let TraceEventKind::Note(note) = event.kind
                && let Some(change) = note.role_change()
            {
                return matches!(
                    (change.from, change.to),
                    (_, RoleKind::Leader) | (Some(RoleKind::Prospective), RoleKind::Candidate)
                ) && serde_json::json!(note)["became"]["cause"] != "told";
            }
        }
    }
    false
}

impl Past {
    pub fn of(session: &Session) -> Self {
        let mut run = Session::from_run(session.run().rewound()).unwrap();
        let mut all = vec![(run.sim().clone(), Vec::new())];
        let mut crowded_steps = Vec::new();
        while run.position() < session.position() && run.step() {
            if run.is_open() {
                continue;
            }
            crowded_steps.extend((inputs_of(run.last_step()).len() > 1).then_some(all.len()));
            all.push((run.sim().clone(), run.last_step().to_vec()));
        }
        let mut inputs_by_step = BTreeMap::new();
        for (step, (_, trace)) in all.iter_mut().enumerate().skip(1) {
            let tasks = session.commands().iter().find(|it| it.step + 1 == step as u64).map_or(0, |it| it.tasks);
            if tasks > 0 || crowded_steps.contains(&step) {
                let Replay { start, mut inputs, .. } = Replay::past(session, step as u64).unwrap();
                if tasks > 0 {
                    let interrupted = start.replay_by_input(&|sim| (0..tasks).for_each(|_| _ = sim.step_task()));
                    trace.extend(interrupted.iter().flat_map(|it| it.after.last_step()));
                    inputs.splice(..0, interrupted);
                }
                inputs_by_step.insert(step, inputs);
            }
        }
        Self(all, inputs_by_step)
    }

    fn events(&self, step: usize) -> impl Iterator<Item = &TraceEvent> {
        self.0[..=step].iter().flat_map(|(_, trace)| trace)
    }

    fn check_message(&self, message: &Value, step: usize) -> bool {
        let [sent, delivered] = ["sent", "delivered"].map(|key| usize::try_from(number(&message[key])).unwrap());
        let shown = |id: ReplicaId| serde_json::json!(id);
        let is_it = |from, to, it: u32| {
            (shown(from), shown(to), u64::from(it))
                == (message["from"].clone(), message["to"].clone(), number(&message["number"]))
        };
        (sent < delivered || sent == delivered && self.1.contains_key(&sent))
            && delivered <= step
            && (sent == 0
                || self.0[sent]
                    .1
                    .iter()
                    .any(|it| matches!(it.kind, TraceEventKind::Sent { to, number, .. } if is_it(it.replica, to, number))))
            && self.0[delivered]
                .1
                .iter()
                .any(|it| matches!(it.kind, TraceEventKind::Delivered { from, number, .. } if is_it(from, it.replica, number)))
    }

    fn check_obstacle(&self, args: &Value, step: usize) -> bool {
        let (sim, from, to) = (&self.0[step].0, nodes(&args["nodes"]), nodes(&args["to"]));
        let period = &self.0[usize::try_from(number(&args["since"])).unwrap()..=step];
        let each =
            |test: &dyn Fn(&Sim, ReplicaId) -> bool| from.iter().all(|id| period.iter().any(|it| test(&it.0, id)));
        let works = |kind| each(&|sim, id| sim.node_work(id, sim.now_us()).busy.is_some_and(|it| it.kind == kind));
        let lost = |wanted| {
            let is_it = |event: &&TraceEvent| match event.kind {
                TraceEventKind::Sent { to: end, outcome, .. } => {
                    outcome == wanted && to.iter().any(|it| it == end) && from.iter().any(|it| it == event.replica)
                }
                // A new wall drops the messages that are crossing it.
                TraceEventKind::Command(Command::Drop { from, to, .. }) => {
                    wanted == SendOutcome::Lost
                        || period.iter().any(|(sim, _)| sim.now_us() == event.at_us && sim.is_blocked(from, to))
                }
                _ => false,
            };
            period.iter().flat_map(|it| &it.1).filter(is_it).count() as u64 >= number(&args["messages"])
        };
        match args["obstacle"].as_str().unwrap() {
            "down" => each(&|sim, id| sim.replica(id).is_none()),
            "paused" => each(&Sim::is_paused),
            "syncing" => works(WorkKind::Sync),
            "applying" => works(WorkKind::Apply),
            "writing_snapshot" => works(WorkKind::Snapshot),
            "unsynced" => each(&|sim, id| sim.node_work(id, sim.now_us()).background_sync.is_some()),
            "partitioned" => {
                lost(SendOutcome::Cut) && to.iter().all(|to| each(&|sim, id| sim.groups().are_apart(id, to)))
            }
            "blocked" => lost(SendOutcome::Cut) && to.iter().all(|to| each(&|sim, id| sim.is_cut(id, to))),
            "lost" => lost(SendOutcome::Lost) && number(&args["messages"]) > 0,
            "unsent" => {
                let is_sent = |event: &TraceEvent| {
                    matches!(event.kind, TraceEventKind::Sent { to: end, .. }
                        if from.iter().eq([event.replica]) && to.iter().eq([end]))
                };
                !period[1..].iter().flat_map(|it| &it.1).any(is_sent) && !from.iter().any(|id| sim.is_paused(id))
            }
            "in_flight" => {
                from.iter().all(|id| to.iter().all(|to| sim.flights().any(|(it, _)| (it.from, it.to) == (id, to))))
                    && !to.is_empty()
                    && !to.iter().any(|id| sim.is_paused(id))
            }
            other => panic!("{other} has no check"),
        }
    }

    /// Whether a link shows a crash, a pause, a partition or a blocked link whose end the chain passes over.
    fn hides_end(&self, link: &Value, links: &[Value]) -> bool {
        let step_of = |link: &Value| usize::try_from(number(&link["step"])).unwrap();
        let (step, last) = (step_of(link), step_of(&links[links.len() - 1]));
        let Some(TraceEventKind::Command(command)) = self.0[step].1.first().map(|event| event.kind) else {
            return false;
        };
        let is_in_force = |sim: &Sim| match command {
            Command::Crash { replica, .. } => sim.replica(replica).is_none(),
            Command::Pause { replica } => sim.is_paused(replica),
            Command::Partition { groups } => *sim.groups() == groups || groups.last() == 0,
            Command::SetCut { from, to, is_cut: true } => sim.is_cut(from, to),
            _ => true,
        };
        let is_action = |link: &Value| ["fault", "other", "lost"].contains(&link["code"].as_str().unwrap());
        // The first link at which the fault is over must be an action.
        let end = (step..=last).find(|&at| !is_in_force(&self.0[at].0) && links.iter().any(|link| step_of(link) == at));
        is_action(link) && end.is_some_and(|end| !links.iter().any(|link| step_of(link) == end && is_action(link)))
    }

    /// Whether a link that shows the sending of a later link's message is about another input of its event.
    fn has_wrong_origin(&self, origin: &Value, links: &[Value]) -> bool {
        let inputs = self.1.get(&usize::try_from(number(&origin["step"])).unwrap()).into_iter().flatten();
        let mut messages = links.iter().flat_map(|it| it["messages"].as_array().unwrap());
        let Some((sent, handled)) = messages
            .rfind(|it| it["sent"] == origin["step"] && it["delivered"] != it["sent"])
            .zip(origin["messages"].get(0))
        else {
            return false;
        };
        let is_sent = |event: &TraceEvent| {
            matches!(event.kind, TraceEventKind::Sent { to, number, .. }
                if to == node(&sent["to"]) && sent["number"] == number)
        };
        origin["code"] == "other"
            && inputs
                .filter(|it| it.after.last_step().iter().any(is_sent))
                .any(|it| ![InputSource::Message(node(&handled["from"])), InputSource::Request].contains(&it.source))
    }

    /// Whether different entries have had this offset and term, which takes a changed rule or a loss of data.
    fn has_namesake(&self, entry: &Value) -> bool {
        let logs = self.0.iter().flat_map(|(sim, _)| sim.ids().filter_map(|id| sim.log(id)));
        let mut entries =
            logs.filter_map(|log| log.get(number(&entry["offset"]))).filter(|it| entry["term"] == it.epoch);
        entries.next().is_some_and(|first| entries.any(|it| it.payload != first.payload))
    }

    /// Whether a node has had a message of this kind from `from` by a step.
    fn has_received(
        &self,
        id: ReplicaId,
        from: ReplicaId,
        step: usize,
        test: impl Fn(Traffic, Verdict, u64) -> bool,
    ) -> bool {
        self.events(step).filter(|it| it.replica == id).any(|it| {
            matches!(it.kind, TraceEventKind::Delivered { from: sender, summary, .. }
                if sender == from && test(summary.traffic(), summary.verdict, summary.epoch.into()))
        })
    }

    /// Checks why a node turns a candidate away, or would under the standard rules, if the reason is a leader.
    fn check_protection(&self, link: &Value, links: &[Value]) -> bool {
        let says =
            |phrase| ["text", "remark"].iter().any(|key| link[key].as_str().is_some_and(|it| it.contains(phrase)));
        let reasons = ["because it is the leader.", "because it has just restarted", "because a leader was active"];
        let Some(reason) = reasons.into_iter().position(says) else { return true };
        let (id, step) = (node(&link["node"]), usize::try_from(number(&link["step"])).unwrap());
        let start = (0..step).rfind(|&at| self.0[at].0.replica(id).is_none()).map_or(0, |at| at + 1);
        let leader_at = |at: usize| self.0[at].0.status(id).and_then(|it| it.leader);
        let has_heard = (start..=step).any(|at| leader_at(at).is_some());
        match reason {
            0 => leader_at(step - 1) == Some(id) || leader_at(step) == Some(id),
            1 => !has_heard && links.iter().any(|it| number(&it["step"]) == start as u64),
            _ => has_heard && (leader_at(step - 1) != Some(id) || leader_at(step) != Some(id)),
        }
    }

    /// `None` if the link only repeats the sentence of its event.
    fn check_link(&self, link: &Value, session: &Session, report: &mut Report) -> Option<bool> {
        let (step, code) = (usize::try_from(number(&link["step"])).unwrap(), link["code"].as_str().unwrap());
        let is_reaction = ["stepped_down", "stored", "committed", "learned_commit", "lost", "conceded"].contains(&code)
            || !link["args"]["candidate"].is_null();
        let Some(inputs) = self.1.get(&step).filter(|_| is_reaction || ["appended", "elected"].contains(&code)) else {
            let ((before, _), (after, trace)) = (&self.0[step.saturating_sub(1)], &self.0[step]);
            return self.check_change(link, [before, after], trace, session, report);
        };
        report.reach("one of several inputs", || link["text"].to_string());
        // The link must be true of one input alone, and name that input's sender.
        let sender = link["messages"].get(0).map(|it| node(&it["from"])).filter(|it| it.0 < session.sim().replicas());
        let has_sender = |input: &&HandledInput| match input.source {
            InputSource::Message(from) => sender.unwrap_or_else(|| node(&link["node"])) == from,
            _ => sender.is_none(),
        };
        Some(inputs.iter().filter(|it| !is_reaction || has_sender(it)).any(|it| {
            self.check_change(link, [&it.before, &it.after], it.after.last_step(), session, report) == Some(true)
        }))
    }

    fn check_change(
        &self,
        link: &Value,
        [before, after]: [&Sim; 2],
        trace: &[TraceEvent],
        session: &Session,
        report: &mut Report,
    ) -> Option<bool> {
        let (step, args) = (usize::try_from(number(&link["step"])).unwrap(), &link["args"]);
        let (id, term, entry) = (|| node(&link["node"]), || number(&args["term"]), &args["entry"]);
        let became = |role| {
            let is_it = |note: raftwerk::raft::AnyNote| {
                note.role_change().is_some_and(|it| (it.to, u64::from(it.epoch)) == (role, term()))
            };
            trace.iter().any(|it| it.replica == id() && matches!(it.kind, TraceEventKind::Note(note) if is_it(note)))
        };
        let last =
            |sim: &Sim, id| sim.log(id).map(|log| serde_json::json!({ "epoch": log.last().0, "end": log.last().1 }));
        let states = || {
            let between_inputs =
                self.1.range(..=step).flat_map(|(_, inputs)| inputs).flat_map(|it| [&it.before, &it.after]);
            self.0[..step].iter().map(|(sim, _)| sim).chain(between_inputs)
        };
        if link["code"] == "stored" && link["text"].as_str().unwrap().contains("snapshot") {
            let snapshot_end = |sim: &Sim| sim.latest_snapshot(id()).map_or(0, |(end, _)| end.end_offset);
            return Some(snapshot_end(before) < snapshot_end(after));
        }
        let named_entry = [entry, &args["lacks"]].into_iter().find(|it| !it.is_null());
        let is_ambiguous = named_entry.is_some_and(|it| {
            report.skips(COMPACTED, holds(after, id(), it).is_none());
            report.skips(NAMESAKES, self.has_namesake(it))
        });
        let has_received = |response: &Value| {
            self.has_received(id(), node(&response["from"]), step, |_, _, term| term == number(&response["term"]))
        };
        let has_sent = |test: &dyn Fn(ReplicaId, Verdict, u8) -> bool| {
            let is_it = |kind| matches!(kind, TraceEventKind::Sent { to, summary, .. } if test(to, summary.verdict, summary.entries));
            trace.iter().any(|it| it.replica == id() && is_it(it.kind))
        };
        let says = |phrase| link["text"].as_str().unwrap().contains(phrase);
        // Only replication from the leader of a term that is not over can change a follower's log.
        let is_from_leader = |sender: &Value| {
            let message = &link["messages"][0];
            let accepts_old_terms = session.base().protocol.has(Rule::RefuseOldTerm);
            let delivery = &self.0[usize::try_from(number(&message["delivered"])).unwrap()].1;
            message["from"] == *sender
                && delivery.iter().any(|it| {
                    matches!(it.kind, TraceEventKind::Delivered { summary, .. } if summary.traffic() != Traffic::Votes
                    && (accepts_old_terms || before.status(id()).is_some_and(|it| it.epoch <= summary.epoch))
                    && states().any(|sim| has_role(sim, node(sender), RoleKind::Leader, summary.epoch.into())))
                })
        };
        let seeks_votes = |sim: &Sim| {
            sim.status(id()).is_some_and(|it| matches!(it.role, RoleKind::Prospective | RoleKind::Candidate))
        };
        let is_true = match link["code"].as_str().unwrap() {
            "sent" => {
                let expected = (node(&args["to"]), Verdict::Request, number(&args["entries"]));
                let end = number(&args["prev_log_index"]) + expected.2;
                // A message that waits for a sync is sent in a later state than the one that it describes.
                let fits = |sim: &Sim| commit(sim, id()) == number(&args["leader_commit"]);
                has_sent(&|to, verdict, entries| (to, verdict, entries.into()) == expected)
                    && states().chain([after]).any(fits)
                    && states().chain([after]).any(|sim| sim.log(id()).is_some_and(|log| end <= log.end_offset()))
            }
            "started_election" => {
                let heard_us = after.now_us() - number(&args["silent_us"]);
                let follows = |sim: &Sim| sim.status(id()).is_some_and(|it| it.leader == Some(node(&args["leader"])));
                became(RoleKind::Candidate) && (before.replica(id()).is_some() || became(RoleKind::Leader))
                    && (args["told_by"].is_null() || link["messages"][0]["from"] == args["told_by"])
                    && (args["leader"].is_null() || states().any(|sim| sim.now_us() == heard_us && follows(sim)))
            }
            "voted" => {
                let candidate = node(&args["candidate"]);
                let other_vote = |sim: &Sim| {
                    sim.status(id())
                        .is_some_and(|it| u64::from(it.epoch) == term() && it.voted.is_some_and(|it| it != candidate))
                };
                let is_second = args["is_second"] == true;
                (is_second
                    || after.replica(id()).is_none()
                    || after.status(id()).is_some_and(|it| it.voted == Some(candidate) || u64::from(it.epoch) > term()))
                    && is_second == states().any(other_vote)
                    && last(before, id()).as_ref() == Some(&args["own"])
                    && states().any(|sim| {
                        has_role(sim, candidate, RoleKind::Candidate, term())
                            && last(sim, candidate).as_ref() == Some(&args["theirs"])
                    })
            }
            "elected" => {
                let voters = nodes(&args["voters"]);
                let has_granted = |voter| {
                    self.events(step).any(|it| it.replica == id() && matches!(it.kind, TraceEventKind::Delivered { from, summary, .. } if (from, summary.traffic(), summary.verdict) == (voter, Traffic::Votes, Verdict::Granted)))
                };
                let stale = &args["stale_vote"];
                became(RoleKind::Leader)
                    && (stale.is_null() || number(&stale["term"]) < term() && has_received(stale))
                    && voters.iter().all(|voter| voter == id() || has_granted(voter))
                    && (voters.is_empty() || after.votes(id()).is_none_or(|it| it.voters.is_majority(voters)))
                    && (args["lacks"].is_null() || is_ambiguous || holds(after, id(), &args["lacks"]) != Some(true))
            }
            "stepped_down" => {
                has_role(before, id(), RoleKind::Leader, term())
                    && after.status(id()).is_some_and(|it| {
                        it.role != RoleKind::Leader && u64::from(it.epoch) >= number(&args["later_term"])
                    })
                    && self.has_received(id(), node(&args["from"]), step, |_, _, term| args["later_term"] == term)
            }
            "appended" => {
                let entry_term = number(&entry["term"]);
                holds(before, id(), entry) != Some(true)
                    && (args["replaces"].is_null() || before.votes(id()).is_some_and(|it| it.voters.all() == nodes(&args["replaces"])))
                    && holds(after, id(), entry) != Some(false)
                    && after.status(id()).is_some_and(|it| {
                        u64::from(it.epoch) == entry_term && it.role != RoleKind::Follower || it.leader.is_none()
                    })
            }
            "stored" => {
                (is_ambiguous || holds(before, id(), entry) != Some(true))
                    && holds(after, id(), entry) != Some(false)
                    && is_from_leader(&args["from"])
            }
            code @ ("committed" | "learned_commit") => {
                let offset = number(&entry["offset"]);
                let is_listed = |id| {
                    code == "learned_commit"
                        || holds(after, id, entry)
                            .is_none_or(|it| it == nodes(&args["holders"]).contains(id) || it && is_ambiguous)
                };
                let miscounted = &args["miscounted"];
                commit(before, id()) <= offset
                    && (miscounted.is_null()
                        || has_received(miscounted) && !nodes(&args["holders"]).contains(node(&miscounted["from"])))
                    && (args["has_rejected"] != true || has_sent(&|_, verdict, _| verdict == Verdict::Refused))
                    && offset < commit(after, id())
                    && holds(after, id(), entry) != Some(false)
                    && after.ids().all(is_listed)
            }
            "lost" => {
                holds(before, id(), entry) != Some(false)
                    && (is_ambiguous || holds(after, id(), entry) != Some(true))
                    && args["how"].get("truncated").is_none_or(is_from_leader)
            }
            "read" => {
                let own_log = after.log(id()).filter(|log| log.start().end_offset == 0);
                let has_diverged = after.violations().iter().any(|it| it.property != Property::LinearizableReads);
                let is_ambiguous = report.skips(DIVERGED_READS, own_log.is_none() && has_diverged);
                let log = own_log.unwrap_or_else(|| after.committed_log());
                let is_key = |it: &Payload| matches!(*it, Payload::Set { key, .. } | Payload::Add { key, .. } if u64::from(key) == number(&args["key"]));
                match (0..number(&args["applied"])).rev().filter_map(|at| Some(log.get(at)?.payload)).find(is_key) {
                    Some(Payload::Set { value, .. }) => is_ambiguous || number(&args["value"]) == value,
                    write => is_ambiguous || write.is_some() != args["value"].is_null(),
                }
            }
            "fault" | "request" | "setting" => blame::has_factor(session, step as u64, args["kind"].as_str().unwrap()),
            "unheard" => self.check_obstacle(args, step),
            "requested_pre_votes" => trace.iter().any(|it| {
                it.replica == id() && matches!(it.kind, TraceEventKind::Note(note) if note.role_change().is_some_and(|it| it.to == RoleKind::Prospective))
            }),
            "waiting" => {
                let (offset, voters) = (number(&entry["offset"]), nodes(&args["voters"]));
                let peers = after.replica(id()).and_then(Replica::peers).unwrap_or_default();
                let counted = peers.iter().filter(|it| it.is_voter && voters.contains(it.id) && it.matched > Some(offset));
                let is_unsynced = after.sync_interval_us(id()) == 0
                    && after.first_unsynced(id(), after.now_us()).is_some_and(|first| first <= offset);
                let counts_older = [Rule::CountOwnTerm, Rule::OwnEpoch].into_iter().any(|rule| session.base().protocol.has(rule));
                has_role(after, id(), RoleKind::Leader, term())
                    && says("is from before") == (number(&entry["term"]) < term() && !counts_older)
                    && (says("is from before") || says("not yet synced") == is_unsynced)
                    && commit(after, id()) <= offset
                    && nodes(&args["counted"]) == counted.map(|it| it.id).collect()
                    && (is_ambiguous || nodes(&args["holders"]) == after.ids().filter(|&it| holds(after, it, entry) == Some(true)).collect())
            }
            // The audits of the headlines and of the open requests check its words.
            "pending" => raftwerk::internal::requests::open_requests(after).iter().any(|open| open.node == id()),
            "leaderless" => after.ids().filter_map(|it| after.replica(it)).all(|it| {
                !matches!(it.status().role, RoleKind::Leader | RoleKind::Candidate | RoleKind::Prospective)
            }),
            "voters" => nodes(&args["voters"]) == after.voters().all(),
            "violated" => after.violations().first().is_some_and(|it| it.step == step as u64),
            "other" if says("no record of being elected") => {
                // The node may still remember that it led an earlier epoch.
                let epoch = u32::try_from(numbers(link["text"].as_str().unwrap())[1]).unwrap();
                let has_led =
                    |sim: &Sim| sim.status(id()).is_some_and(|it| (it.leader, it.epoch) == (Some(id()), epoch));
                after.fault(id()).is_some() && states().any(has_led) && !has_led(before)
            }
            "other" if says("no longer blocked") => {
                matches!(trace[0].kind, TraceEventKind::Command(Command::SetCut { from, to, .. }) if !after.is_cut(from, to))
            }
            "other" if !args["candidate"].is_null() => {
                let candidate = node(&args["candidate"]);
                let is_vote_request = |traffic, verdict, _| (traffic, verdict) == (Traffic::Votes, Verdict::Request);
                let is_refusal = |kind| matches!(kind, TraceEventKind::Note(note)
                    if note.ballot().is_some() && note.vote().is_none_or(|it| it == (candidate, false)));
                link["messages"][0]["from"] == args["candidate"]
                    && self.has_received(id(), candidate, step, is_vote_request)
                    && trace.iter().any(|it| it.replica == id() && is_refusal(it.kind))
            }
            "other" if says("receives its own") => link["messages"][0]["from"] == link["node"],
            "conceded" => {
                let gives_up = |kind| matches!(kind, TraceEventKind::Note(note) if note.role_change()
                    .is_some_and(|it| matches!(it.from, Some(RoleKind::Prospective | RoleKind::Candidate))));
                !seeks_votes(after)
                    && after.status(id()).is_some_and(|it| it.role != RoleKind::Leader)
                    && trace.iter().any(|it| it.replica == id() && gives_up(it.kind))
            }
            "defeated" => {
                let role = if args["is_pre_vote"] == true { RoleKind::Prospective } else { RoleKind::Candidate };
                has_role(after, id(), role, term()) && !wins_if_played(after, id())
            }
            // The audit of stalls checks the headline.
            "stalled" => {
                let words = |text: &str| text.to_lowercase().replace(['.', ';', ':'], "");
                let statement = raftwerk::internal::report::headline(session);
                let headline = format!("{} {}", statement.text.plain(&[]), statement.reason.plain(&[]));
                report.skips(HIDDEN_STALLS, !after.violations().is_empty() || !SYMPTOMS.iter().any(|it| headline.starts_with(it)))
                    || words(&headline).contains(&words(link["text"].as_str().unwrap()))
            }
            "other" if says("A client asks node") => {
                matches!(trace[0].kind, TraceEventKind::Command(Command::Ask { replica, .. }) if replica == id())
            }
            "other" if says("is asked to take a snapshot") => {
                matches!(trace[0].kind, TraceEventKind::Command(Command::TakeSnapshot { replica }) if replica == id())
            }
            "other" if says("Client ") && says(" timed out") => {
                trace.iter().any(|it| matches!(it.kind, TraceEventKind::Client(ClientNote::TimedOut { .. })))
            }
            "other" if says("Client ") && (says(" sends ") || says(" retries ")) => {
                trace.iter().any(|it| matches!(it.kind, TraceEventKind::Client(ClientNote::Asked { .. }) | TraceEventKind::Command(Command::ClientRequest { .. })))
            }
            "other" if says("restarts from its persistent state") => before.replica(id()).is_none(),
            "other" => return None,
            code => panic!("{code} has no check"),
        };
        Some(is_true)
    }
}

/// A chain as a reader sees it.
pub fn text(chain: &Value) -> String {
    let plain = |it: &Value| it.as_str().unwrap_or_default().to_owned();
    let link = |it: &Value| {
        let mark = if it["is_cause"] == true { " [cause]" } else { "" };
        format!("  {}{mark}: {} {}", plain(&it["step"]), plain(&it["text"]), plain(&it["remark"]))
    };
    let links = chain["links"].as_array().unwrap().iter().map(link);
    let untested = (chain["has_untested_faults"] == true).then(|| "No cause is established.".to_owned());
    let lines = [plain(&chain["question"])].into_iter().chain(links).chain(untested).chain([plain(&chain["reason"])]);
    lines.collect::<Vec<_>>().join("\n")
}

/// Audits the chain of every topic, and returns them, the most pressing first.
pub fn audit(session: &Session, report: &mut Report) -> Vec<Value> {
    let Some(first) = causes(session, None) else { return Vec::new() };
    let (past, mut chains) = (Past::of(session), vec![first.clone()]);
    for topic in &first["topics"].as_array().unwrap()[1..] {
        match causes(session, Topic::named_on_page(topic.as_str().unwrap())) {
            Some(chain) => chains.push(chain),
            None => report.fault(session, format!("{topic} has no chain"), String::new),
        }
    }
    chains.iter().for_each(|chain| audit_chain(session, &past, chain, report));
    chains
}

pub fn audit_chain(session: &Session, past: &Past, chain: &Value, report: &mut Report) {
    let states: Vec<&Sim> = past.0.iter().map(|(sim, _)| sim).collect();
    let links = chain["links"].as_array().unwrap();
    let mut texts = links.iter().flat_map(|link| [&link["text"], &link["remark"]]).filter_map(Value::as_str);
    let is_one_sentence = |text: &str| text.len() > 10 && !text.contains(". ") && !text.contains("othing has happened");
    let is_event = |link: &&Value| {
        !["fault", "request", "setting", "unheard", "lost"].contains(&link["code"].as_str().unwrap())
            && (link["code"] != "other"
                || session.commands().iter().all(|placed| placed.step + 1 != number(&link["step"])))
    };
    if links.iter().filter(is_event).count() > 8
        || (1..links.len()).any(|index| links[..index].contains(&links[index]))
        || !texts.all(is_one_sentence)
        || !links.is_sorted_by_key(|link| number(&link["step"]))
    {
        report.fault(session, "a malformed chain".into(), || text(chain));
    }
    for link in links {
        let (step, code) = (usize::try_from(number(&link["step"])).unwrap(), link["code"].as_str().unwrap());
        let has_true_messages = link["messages"].as_array().unwrap().iter().all(|it| past.check_message(it, step));
        report.reach(code, || link["text"].to_string());
        if past.hides_end(link, links) {
            report.fault(session, "a fault seems to last".into(), || format!("{link}\n{}", text(chain)));
        }
        if chain["about"] == "event" && past.has_wrong_origin(link, links) {
            report.fault(session, "a message is traced to the wrong input".into(), || text(chain));
        }
        let is_to_itself = link["messages"].as_array().unwrap().iter().any(|it| it["from"] == it["to"]);
        if is_to_itself && !link["text"].as_str().unwrap().contains("bootstrap server") {
            report.fault(session, "an unexplained message to itself".into(), || text(chain));
        }
        let verdict = past.check_link(link, session, report);
        report.skips(PLAIN_EVENTS, verdict.is_none());
        if !has_true_messages || verdict == Some(false) || !past.check_protection(link, links) {
            report.fault(session, format!("a false link: {code}"), || format!("{link}\n{}", text(chain)));
        }
    }
    super::defeats::audit_chain(session, chain, report);
    if let Err(fault) = omissions::audit(session, past, chain, report) {
        report.fault(session, fault.into(), || text(chain));
    }
    if let Err(fault) = blame::audit(session, &states, chain, report) {
        report.fault(session, fault, || text(chain));
    }
}

pub fn expected() -> impl Iterator<Item = String> {
    let codes = "started_election requested_pre_votes voted elected stepped_down appended sent stored committed learned_commit \
        lost read unheard waiting leaderless voters defeated conceded fault request setting violated stalled other";
    codes.split(' ').map(str::to_owned)
}
