//! Checks the inspector's card for a message against the raw state, and against the effect of delivering the message.

use super::report::{Exemption, Report};
use super::{cases, disks, runs};
use crate::seeds::seeds;
use raftwerk::internal::page::inspector::{EventStatus, EventView, event_view};
use raftwerk::raft::{Family, Log, Replica, ReplicaId, ReplicaSet, RoleKind, Value, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, NetworkMessage, Sim, TraceEventKind};
use std::collections::BTreeMap;

const UNKNOWN_ROW: Exemption = Exemption { reason: "a row whose values the audit cannot derive", percent_max: 12 };

/// An action that interrupts an event replaces its trace, and only that trace tells a pre-vote from a vote.
const INTERRUPTED: Exemption = Exemption { reason: "the title of a pre-vote in an interrupted event", percent_max: 1 };

fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

fn number(id: ReplicaId) -> u64 {
    u64::from(id.0) + 1
}

/// The numeric arguments of a message.
pub fn arguments(message: &NetworkMessage, from: ReplicaId) -> BTreeMap<&'static str, u64> {
    let mut all = BTreeMap::new();
    if let NetworkMessage::Peer(message) = message {
        message.fields(from, &mut |name, value| match value {
            Value::Number(it) => all.extend([(name, it)]),
            Value::Signed(it) => all.extend(u64::try_from(it).ok().map(|it| (name, it))),
            Value::Node(it) => all.extend(it.map(|id| (name, number(id)))),
            _ => {}
        });
    }
    all
}

fn term_at(log: &Log, end: u64) -> Option<u64> {
    let term = if end == log.start().end_offset { log.start().epoch } else { log.get(end.checked_sub(1)?)?.epoch };
    Some(term.into())
}

/// For a row's name: the numbers of both columns, and the result that a standard check of them must have.
fn expected(
    name: &str,
    sim: &Sim,
    (from, to): (ReplicaId, ReplicaId),
    message: &NetworkMessage,
) -> Option<(Vec<u64>, Vec<u64>, Option<bool>)> {
    let (own, log, summary, sent) = (sim.status(to)?, sim.log(to)?, message.summary(), arguments(message, from));
    let any = |names: &[&str]| names.iter().find_map(|name| sent.get(name).copied());
    // Kafka counts positions from 0.
    let entry = |term: Option<u64>, end: u64| -> Vec<u64> {
        match end {
            0 => term.into_iter().filter(|&term| term > 0).collect(),
            _ => term.into_iter().chain([end - u64::from(name.contains("record"))]).collect(),
        }
    };
    let term = any(&["lastLogTerm", "lastOffsetEpoch", "prevLogTerm", "lastFetchedEpoch", "lastIncludedTerm"]);
    let peer = sim.replica(to)?.peers().and_then(|all| all.into_iter().find(|it| it.id == from));
    Some(match name {
        "term" | "epoch" => {
            let is_current = (summary.verdict == Verdict::Request).then_some(summary.epoch >= own.epoch);
            (vec![summary.epoch.into()], vec![own.epoch.into()], is_current)
        }
        "vote" if summary.verdict == Verdict::Request => {
            let is_new = summary.epoch > own.epoch;
            let shown = own
                .voted
                .filter(|&id| is_new || id != to)
                .map(|id| if is_new { summary.epoch.into() } else { number(id) });
            // In KRaft, a repeated request can be from another disk.
            let is_free = (own.voted != Some(from)).then_some(is_new || own.voted.is_none());
            (vec![number(from)], shown.into_iter().collect(), is_free)
        }
        "vote" => {
            let tally = sim.votes(to).filter(|it| it.voters.both().is_none())?;
            let counts = [tally.granted.intersection(tally.voters.all()).len(), tally.voters.majority()];
            let is_counting = matches!(own.role, RoleKind::Candidate | RoleKind::Prospective);
            (Vec::new(), counts.into_iter().filter(|_| is_counting).map(u64::from).collect(), None)
        }
        "last entry" | "last record" if let Some(end) = any(&["lastLogIndex", "lastOffset"]) => {
            // A KRaft leader's log has its epoch before the first record of that epoch.
            let last_term = term_at(log, own.end_offset).max(Some(log.last_epoch().into()));
            let last = (last_term, own.end_offset);
            (entry(term, end), entry(last.0, last.1), Some((term, end) >= last))
        }
        "last entry" | "last record" => panic!("this message is not compared with the receiver's {name}"),
        "fetch offset" => (vec![sent["fetchOffset"]], vec![own.end_offset], None),
        _ if name.starts_with("at index") => {
            let (NetworkMessage::Peer(message), index, mut carried) = (message, numbers(name)[0], Vec::new()) else {
                return None;
            };
            message.fields(from, &mut |_, value| {
                if let Value::Records(Some(records)) = value {
                    carried.push(
                        records.entries()[usize::try_from(index - sent["prevLogIndex"] - 1).unwrap()].epoch.into(),
                    );
                }
            });
            (carried, term_at(log, index).into_iter().collect(), None)
        }
        "previous entry" | "previous record" | "entry at snapshot end" => {
            let end = any(&["prevLogIndex", "fetchOffset", "lastIncludedIndex"])
                .filter(|&it| it >= log.start().end_offset)?;
            (entry(term, end), entry(term_at(log, end), end), (end > 0).then_some(term == term_at(log, end)))
        }
        "commit index" | "high watermark" => {
            (any(&["leaderCommit", "highWatermark"]).into_iter().collect(), own.committed.into_iter().collect(), None)
        }
        "entries" | "records" if summary.entries > 1 => {
            (vec![summary.entries.into()], entry(None, own.end_offset), None)
        }
        "matchIndex" => (vec![sent["matches up to"]], peer?.matched.into_iter().collect(), None),
        "no match at" => (vec![sent["of prevLogIndex"]], vec![peer?.next? + 1], None),
        "leader" => (any(&["leaderId"]).into_iter().collect(), own.leader.map(number).into_iter().collect(), None),
        _ => return None,
    })
}

/// Whether a card lists exactly the changes of a node's term, vote, leader, commit index and log.
fn lists_changes(changes: &[String], states: [&Sim; 2], id: ReplicaId) -> bool {
    let ([Some(old), Some(new)], [Some(was), Some(is)]) =
        (states.map(|sim| sim.log(id)), states.map(|sim| sim.status(id)))
    else {
        return changes.is_empty();
    };
    let listed = |names: &[&str]| {
        changes.iter().find(|change| names.iter().any(|name| change.contains(name))).map(|change| numbers(change))
    };
    let changed =
        |old: Option<u64>, new: Option<u64>| (old != new).then(|| old.into_iter().chain(new).collect::<Vec<_>>());
    let first = u64::from(states[0].settings().protocol.family() == Family::Classic);
    let only_in = |log: &Log, other: &Log| {
        let mut offsets =
            (new.start().end_offset..log.end_offset()).filter(|&at| term_at(log, at + 1) != term_at(other, at + 1));
        Some([offsets.next()?].into_iter().chain(offsets.next_back()).map(|at| at + first).collect::<Vec<_>>())
    };
    listed(&["term ", "epoch "]) == changed(Some(was.epoch.into()), Some(is.epoch.into()))
        && listed(&["vote "]) == changed(was.voted.map(number), is.voted.map(number))
        && listed(&["leader "]) == changed(was.leader.map(number), is.leader.map(number))
        && listed(&["commit index", "high watermark"]) == changed(was.committed, is.committed)
        && listed(&["deleted"]) == only_in(old, new)
        && listed(&["appended"]) == only_in(new, old)
}

/// Whether the sentence about a commit names the voters that have acknowledged the entry, and the entry's term.
fn counts_replicas(evidence: &str, sim: &Sim, leader: ReplicaId) -> bool {
    let Some((tally, rest)) = evidence.split_once('(') else { return true };
    let (end, voters) = (numbers(tally)[0], sim.votes(leader).unwrap().voters);
    let peers = sim.replica(leader).and_then(Replica::peers).unwrap();
    let counted: ReplicaSet = peers
        .iter()
        .filter(|peer| peer.is_voter && voters.contains(peer.id) && peer.matched >= Some(end))
        .map(|peer| peer.id)
        .collect();
    let sets = voters.both().map_or_else(|| vec![voters.all()], Vec::from);
    let shares = sets.into_iter().flat_map(|set| [set.intersection(counted).len(), set.len()]).map(u64::from);
    let entry = [end - u64::from(rest.contains("record")), term_at(sim.log(leader).unwrap(), end).unwrap()];
    shares.chain(counted.iter().map(number)).chain(entry).eq(numbers(evidence).into_iter().skip(1))
        && (voters.is_majority(counted) || !sim.settings().protocol.changes().is_empty())
}

fn content(view: &EventView) -> String {
    format!("{} {:?} {:?}", view.title, view.rows, view.reaction)
}

/// Delivers one message on a copy of the run.
fn audit(
    session: &Session,
    name: EventName,
    link @ (from, to): (ReplicaId, ReplicaId),
    message: &NetworkMessage,
    report: &mut Report,
) {
    let (view, sim, mut delivered) = (event_view(session, name, false).unwrap(), session.sim(), session.clone());
    delivered.forget_ahead();
    let has_run = delivered.act(Command::RunNow { event: name }).is_ok();
    let inputs = if has_run { super::inputs::last(&delivered) } else { Vec::new() };
    // The card is about this message, and the node may handle other inputs before or after it.
    let own_input = inputs.iter().find(|input| input.is_trigger);
    let (before, after) = own_input.map_or((sim, sim), |input| (&input.before, &input.after));
    let mut faults = Vec::new();
    for row in &view.rows {
        let expected = expected(&row.name, before, link, message);
        report.skips(UNKNOWN_ROW, expected.is_none());
        let Some((sent, own, result)) = expected else { continue };
        report.reach(&format!("{} {:?}", row.name, row.passed), || format!("{row:?}"));
        let result = result.filter(|_| sim.settings().protocol.variants().next().is_none());
        if (numbers(&row.message_value), numbers(&row.receiver_value)) != (sent, own)
            || row.passed.zip(result).is_some_and(|(a, b)| a != b)
        {
            faults.push(format!("the row {}", row.name));
        }
    }
    assert_eq!(has_run, view.reaction.is_some(), "{view:?}");
    if let Some((reaction, was)) = view.reaction.as_ref().zip(before.replica(to).map(Replica::status)) {
        let (is, effect) = (after.status(to).unwrap(), reaction.effect.plain(&[]));
        report.reach(view.title.split(" from ").next().unwrap(), || {
            format!("{effect} {:?} {:?}", reaction.changes, reaction.deciding_rule)
        });
        let responds = |verdict| {
            after.last_step()
                .iter()
                .any(|it| matches!(it.kind, TraceEventKind::Sent { to, summary, .. } if to == from && summary.verdict == verdict))
        };
        let has_failed = view.rows.iter().any(|row| row.passed == Some(false));
        let past =
            event_view(&delivered, name, false).filter(|it| it.event_status == EventStatus::Past(delivered.position()));
        let is_title_skipped =
            report.skips(INTERRUPTED, session.is_open() && view.title.starts_with("PreVote response"));
        let past =
            past.map(|past| if is_title_skipped { EventView { title: view.title.clone(), ..past } } else { past });
        let has_won = inputs.iter().any(|input| {
            [&input.before, &input.after].map(|sim| super::facts::has_role(sim, to.0 + 1, RoleKind::Leader))
                == [false, true]
        });
        let claims = [
            ("what happened is what was predicted", past.is_some_and(|past| content(&past) == content(&view))),
            (
                "a failed check grants and appends nothing",
                !has_failed
                    || !responds(Verdict::Granted) && (is.end_offset <= was.end_offset || was.role == RoleKind::Leader),
            ),
            (
                "a failed check decides",
                !has_failed || reaction.deciding_rule.as_ref().is_some_and(|it| it.passed == Some(false)),
            ),
            (
                "a rejection has a failed rule",
                !responds(Verdict::Refused)
                    || view.rows.is_empty()
                    || message.summary().verdict != Verdict::Request
                    || reaction.deciding_rule.as_ref().is_some_and(|it| it.passed == Some(false)),
            ),
            ("all changes are listed", lists_changes(&reaction.changes, [sim, delivered.sim()], to)),
            (
                "a commit names its replicas",
                reaction.commit_evidence.as_ref().is_none_or(|text| counts_replicas(&text.plain(&[]), after, to)),
            ),
            (
                "a victory is stated",
                has_won == effect.replace("another node becomes", "").contains("becomes the leader"),
            ),
            (
                "a granted vote is not called rejected",
                !responds(Verdict::Granted) || effect.matches("rejects").count() < inputs.len(),
            ),
        ];
        faults.extend(claims.into_iter().filter(|(_, holds)| !holds).map(|(claim, _)| claim.to_owned()));
    }
    for fault in faults {
        report.fault(session, format!("{fault}: {:?}", message.summary().kind), || content(&view));
    }
}

#[test]
fn the_inspector_shows_the_receivers_values_and_the_effect_of_each_message() {
    let mut report = Report::default();
    let random = seeds(100).map(runs::random).chain(seeds(39).map(runs::changed));
    let all = random.chain(runs::demonstrations()).chain(cases::runs());
    for mut run in all.chain(seeds(20).map(|seed| disks::random(seed, false))).chain(seeds(20).map(runs::crowded)) {
        let end = run.commands.last().map_or(0, |placed| placed.step + 1).max(run.position);
        run.names.clear();
        let mut session = Session::from_run(run.rewound()).expect("the run opens");
        let mut counts = BTreeMap::<String, u32>::new();
        while session.position() < end && session.step() && session.sim().violations().is_empty() {
            for (key, flight) in session.sim().flights() {
                // A kind of message is sampled ever more rarely, so that heartbeats do not take all the time.
                let summary = flight.message.summary();
                let count = counts.entry(format!("{:?} {:?}", summary.kind, summary.verdict)).or_default();
                *count += 1;
                let has_due_task = session.sim().busy(key.to).is_none()
                    && session
                        .sim()
                        .raft_client(key.to)
                        .is_some_and(|client| client.next_due_us() <= session.sim().now_us());
                if count.is_power_of_two() || has_due_task && count.is_multiple_of(4) {
                    let name = (key.from, key.to, key.number, key.is_copy).into();
                    audit(&session, name, (key.from, key.to), &flight.message, &mut report);
                }
            }
        }
    }
    let rpcs = "PreVote RequestVote AppendEntries InstallSnapshot ReadIndex Vote BeginQuorumEpoch EndQuorumEpoch Fetch \
                FetchSnapshot AddVoter RemoveVoter UpdateVoter ApiVersions";
    let messages = rpcs.split(' ').flat_map(|rpc| [rpc.to_owned(), format!("{rpc} response")]);
    let checked = ["term", "epoch", "vote", "last entry", "last record", "previous entry", "previous record"];
    let rows = checked.into_iter().flat_map(|row| [true, false].map(|passed| format!("{row} Some({passed})")));
    report.finish(messages.chain(["TimeoutNow", "TransferLeader"].map(String::from)).chain(rows));
}
