//! Checks each link of a chain of causes against the states and the messages of the run.

use raftwerk::cause::Topic;
use raftwerk::raft::{Payload, ReplicaId, ReplicaSet, RoleKind, Traffic, Verdict};
use raftwerk::reports::causes;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Sim, TraceEvent, What};
use serde_json::Value;

/// The number of kinds of links.
pub const CODES: usize = 15;

/// The state and the trace after each step.
struct Past(Vec<(Sim, Vec<TraceEvent>)>);

fn number(value: &Value) -> u64 {
    value.as_u64().or_else(|| value.as_str()?.parse().ok()).unwrap_or_else(|| panic!("{value} is a number"))
}

fn node(value: &Value) -> ReplicaId {
    ReplicaId(u8::try_from(number(value) - 1).unwrap())
}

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

impl Past {
    fn of(session: &Session) -> Self {
        let mut run = Session::from_run(session.run().rewound()).unwrap();
        let mut all = vec![(run.sim().clone(), Vec::new())];
        while run.position() < session.position() && run.step() {
            all.truncate(usize::try_from(run.position()).unwrap());
            all.push((run.sim().clone(), run.last_step().to_vec()));
        }
        Self(all)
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
        sent < delivered
            && delivered <= step
            && (sent == 0
                || self.0[sent]
                    .1
                    .iter()
                    .any(|it| matches!(it.what, What::Sent { to, number, .. } if is_it(it.replica, to, number))))
            && self.0[delivered]
                .1
                .iter()
                .any(|it| matches!(it.what, What::Delivered { from, number, .. } if is_it(from, it.replica, number)))
    }

    fn check_link(&self, link: &Value, session: &Session) -> bool {
        let (step, args) = (usize::try_from(number(&link["step"])).unwrap(), &link["args"]);
        let ((before, _), (after, trace)) = (&self.0[step - 1], &self.0[step]);
        let (id, term, entry) = (|| node(&link["node"]), || number(&args["term"]), &args["entry"]);
        let became = |role| {
            let is_it = |note: raftwerk::raft::AnyNote| {
                note.role_change().is_some_and(|it| (it.to, u64::from(it.epoch)) == (role, term()))
            };
            trace.iter().any(|it| it.replica == id() && matches!(it.what, What::Note(note) if is_it(note)))
        };
        let last =
            |sim: &Sim, id| sim.log(id).map(|log| serde_json::json!({ "epoch": log.last().0, "end": log.last().1 }));
        let states = || self.0[..step].iter().map(|(sim, _)| sim);
        // With a changed rule, two entries can have the same offset and term.
        let is_ambiguous =
            !session.base().protocol.changes().is_empty() || !after.violations().is_empty() || after.has_lost_a_disk();
        let has_received = |response: &Value| {
            let expected = (node(&response["from"]), number(&response["term"]));
            let is_it = |what| matches!(what, What::Delivered { from, summary, .. } if (from, summary.epoch.into()) == expected);
            self.events(step).any(|it| it.replica == id() && is_it(it.what))
        };
        let has_sent = |test: &dyn Fn(ReplicaId, Verdict, u8) -> bool| {
            let is_it =
                |what| matches!(what, What::Sent { to, summary, .. } if test(to, summary.verdict, summary.entries));
            trace.iter().any(|it| it.replica == id() && is_it(it.what))
        };
        match link["code"].as_str().unwrap() {
            "sent" => {
                let expected = (node(&args["to"]), Verdict::Asks, number(&args["entries"]));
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
                became(RoleKind::Candidate)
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
                    self.events(step).any(|it| it.replica == id() && matches!(it.what, What::Delivered { from, summary, .. } if (from, summary.traffic(), summary.verdict) == (voter, Traffic::Votes, Verdict::Granted)))
                };
                let stale = &args["stale_vote"];
                became(RoleKind::Leader)
                    && (stale.is_null() || number(&stale["term"]) < term() && has_received(stale))
                    && voters.iter().all(|voter| voter == id() || has_granted(voter))
                    && (is_ambiguous
                        || voters.is_empty()
                        || after.votes(id()).is_none_or(|it| it.voters.is_majority(voters)))
                    && (args["lacks"].is_null() || is_ambiguous || holds(after, id(), &args["lacks"]) != Some(true))
            }
            "stepped_down" => {
                has_role(before, id(), RoleKind::Leader, term())
                    && after.status(id()).is_some_and(|it| {
                        it.role != RoleKind::Leader && u64::from(it.epoch) >= number(&args["later_term"])
                    })
                    && self.0[step].0.status(node(&args["from"])).is_some()
            }
            "appended" => {
                let entry_term = number(&entry["term"]);
                holds(before, id(), entry) != Some(true)
                    && holds(after, id(), entry) != Some(false)
                    && after.status(id()).is_some_and(|it| {
                        u64::from(it.epoch) == entry_term && it.role != RoleKind::Follower || it.leader.is_none()
                    })
            }
            "stored" => {
                (is_ambiguous || holds(before, id(), entry) != Some(true)) && holds(after, id(), entry) != Some(false)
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
                holds(before, id(), entry) != Some(false) && (is_ambiguous || holds(after, id(), entry) != Some(true))
            }
            "read" => {
                let log = after.committed_log();
                let is_key = |it: &Payload| matches!(*it, Payload::Set { key, .. } | Payload::Add { key, .. } if u64::from(key) == number(&args["key"]));
                match (0..number(&args["applied"])).rev().filter_map(|at| Some(log.get(at)?.payload)).find(is_key) {
                    Some(Payload::Set { value, .. }) => is_ambiguous || number(&args["value"]) == value,
                    write => is_ambiguous || write.is_some() != args["value"].is_null(),
                }
            }
            "fault" => session.actions().iter().any(|it| {
                it.step + 1 == step as u64
                    && it.command.as_command().is_none_or(|it| it.is_fault() || it.names_an_event())
            }),
            "violated" => after.violations().first().is_some_and(|it| it.step == step as u64),
            "stalled" | "other" => true,
            code => panic!("{code} has no check"),
        }
    }
}

/// Whether a replay lacks what its chain explains.
fn is_prevented(chain: &Value, replay: &Session) -> bool {
    let last = chain["links"].as_array().unwrap().last().unwrap();
    match chain["about"].as_str().unwrap() {
        "violation" => replay.sim().violations().is_empty(),
        "leader" => !has_role(replay.sim(), node(&last["node"]), RoleKind::Leader, number(&last["args"]["term"])),
        "stall" => causes(replay, Some(Topic::Stall)).is_none(),
        _ => true,
    }
}

/// Audits the chain of every topic, and returns the codes of their links.
pub fn audit(session: &Session) -> Vec<String> {
    let Some(first) = causes(session, None) else { return Vec::new() };
    let (past, mut codes) = (Past::of(session), Vec::new());
    let context = |chain: &Value| format!("{chain:#}\n#{}", session.run().to_link());
    for topic in first["topics"].as_array().unwrap() {
        let chain = causes(session, Topic::named(topic.as_str().unwrap()))
            .unwrap_or_else(|| panic!("{topic}: {}", context(&first)));
        let links = chain["links"].as_array().unwrap();
        let texts = links.iter().flat_map(|link| [&link["text"], &link["remark"]]).filter_map(Value::as_str);
        let is_one_sentence = |text: &str| !text.contains(". ") && !text.contains("othing has happened");
        assert!(texts.clone().count() <= 6 && texts.clone().all(is_one_sentence), "{}", context(&chain));
        assert!(links.is_sorted_by_key(|link| number(&link["step"])), "{}", context(&chain));
        for link in links {
            let step = usize::try_from(number(&link["step"])).unwrap();
            let has_true_messages = link["messages"].as_array().unwrap().iter().all(|it| past.check_message(it, step));
            assert!(has_true_messages && past.check_link(link, session), "{link}\n{}", context(&chain));
            assert!(link["text"].as_str().is_some_and(|text| text.len() > 10), "{link}\n{}", context(&chain));
            codes.push(link["code"].as_str().unwrap().to_owned());
        }
        for fragment in chain["blame"]["replays"].as_array().into_iter().flatten() {
            let replay = Session::from_run(Run::from_link(fragment.as_str().unwrap()).unwrap().unwrap()).unwrap();
            assert!(replay.difference().is_none() && is_prevented(&chain, &replay), "{}", context(&chain));
        }
    }
    codes
}
