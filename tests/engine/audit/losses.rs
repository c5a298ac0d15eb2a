//! A write that a headline calls lost never commits, even after every fault is repaired.

use super::facts::{Template, id, log, newest_leader, status, those};
use super::report::{Exemption, Report};
use super::results::write_name;
use raftwerk::raft::{Entry, Family, Payload, ReplicaId, ReplicaSet};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Groups, LinkConditions, Sim};
use std::sync::LazyLock;

const HEADLINES: [&str; 3] = ["{*} will be lost when the partition heals.", "{*} will be lost.", "{*} was lost."];
const REPLACED: &str = "The cluster has committed {*} at the same (?:index|offset) instead.";
const CONFLICT: &str = "The cluster has committed (?:entries|records) that conflict with it.";
const NO_COPY: &str = "It was never committed, and no log has it any more.";
/// The number of events that follow the repair.
const FUTURE: u32 = 600;

const UNPLAYED_FUTURE: Exemption =
    Exemption { reason: "the future of a lost write is played at another event", percent_max: 90 };
const UNSEARCHED_PAST: Exemption =
    Exemption { reason: "the past of a lost write is searched at another event", percent_max: 99 };

pub fn is_write(entry: Entry, name: &str) -> bool {
    let Payload::Set { key, value } = entry.payload else { return false };
    let letter = ('x'..='z').chain('a'..'x').nth(key.into());
    name == format!("{} = {value}", letter.map_or_else(|| format!("k{key}"), String::from))
}

/// The offsets at which a node's log has the write.
fn copies(sim: &Sim, node: u8, name: &str) -> Vec<u64> {
    let log = log(sim, node);
    (0..log.end_offset()).filter(|&offset| log.get(offset).is_some_and(|entry| is_write(entry, name))).collect()
}

/// The run continued without its remaining actions, with a working network and all nodes running.
fn repaired(session: &Session) -> Session {
    let mut future = session.clone();
    future.forget_ahead();
    let restarts = session
        .sim()
        .ids()
        .flat_map(|replica| [Command::Resume { replica }, Command::Restart { replica, is_wiped: false }]);
    for command in [Command::Heal, Command::SetLink { link: None, conditions: LinkConditions::default() }]
        .into_iter()
        .chain(restarts)
    {
        // A node that is already running refuses both commands.
        let _ = future.act(command);
    }
    for _ in 0..FUTURE {
        future.step();
    }
    future
}

/// Returns false if the headline is not about a lost write.
pub fn audit(session: &Session, text: &str, offset: u64, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<[Template; 3]> = LazyLock::new(|| HEADLINES.map(Template::new));
    static REASONS: LazyLock<[Template; 3]> = LazyLock::new(|| [REPLACED, CONFLICT, NO_COPY].map(Template::new));
    let Some((headline, reason)) = text.split_once(". ") else { return false };
    let Some((kind, parts)) =
        (0..).zip(&*TEMPLATES).find_map(|(kind, it)| Some((kind, it.read(&format!("{headline}."))?)))
    else {
        return false;
    };
    let (sim, name) = (session.sim(), parts[0].as_str());
    report.reach(HEADLINES[kind], || headline.to_owned());
    let holds = |node| status(sim, node).is_some() && sim.is_voter(id(node)) && !copies(sim, node, name).is_empty();
    let is_apart = |&node: &u8| newest_leader(sim).is_some_and(|leader| sim.groups().are_apart(id(node), id(leader)));
    let holders = those(sim, holds);
    let was_held = || {
        (1..session.position())
            .rev()
            .take(600)
            .filter_map(|step| session.after_step(step))
            .any(|past| !those(&past, |node| !copies(&past, node, name).is_empty()).is_empty())
    };
    let is_true_now = match kind {
        0 => holders.iter().any(is_apart),
        1 => !holders.iter().all(is_apart),
        _ => {
            holders.is_empty() && (report.skips(UNSEARCHED_PAST, !session.position().is_multiple_of(16)) || was_held())
        }
    };
    let commits = |sim: &Sim| {
        (0..sim.committed_log().end_offset()).filter_map(|it| sim.ever_committed(it)).any(|it| is_write(it, name))
    };
    // The future is the expensive part, and changes little from one event to the next.
    let is_played = !report.skips(UNPLAYED_FUTURE, !session.position().is_multiple_of(8));
    if !is_true_now || commits(sim) || is_played && commits(repaired(session).sim()) {
        report.fault(session, format!("false: {}", HEADLINES[kind]), || headline.to_owned());
    }
    let found = REASONS.iter().find_map(|template| Some((template.text, template.read(reason)?)));
    let is_reason_true = match &found {
        Some((REPLACED, parts)) => sim.ever_committed(offset).and_then(write_name).as_ref() == Some(&parts[0]),
        // The committed log has another entry there, or a later term before it.
        Some((CONFLICT, _)) => {
            let terms = holders.iter().filter_map(|&node| log(sim, node).get(offset)).map(|entry| entry.epoch);
            let committed = sim.committed_log();
            offset < committed.end_offset() || terms.max().is_none_or(|term| term < committed.last_epoch())
        }
        Some(_) => those(sim, |node| !copies(sim, node, name).is_empty()).is_empty(),
        None => false,
    };
    let name = found.map_or("an unknown reason for a loss", |(name, _)| name);
    report.reach(name, || text.to_owned());
    if !is_reason_true {
        report.fault(session, format!("false: {name}"), || text.to_owned());
    }
    true
}

/// A run in which the leader is partitioned into a minority, both sides get a write, and the partition heals.
pub fn split_brain(seed: u64) -> Run {
    let family = Family::ALL[usize::from(seed.is_multiple_of(2))];
    let mut session = Session::from_run(Run::of(family).at_start(seed)).expect("the run opens");
    let write_on_next_leader = |session: &mut Session, old: Option<ReplicaId>, value| {
        while session.leader().is_none_or(|(leader, _)| Some(leader) == old) {
            session.step();
        }
        let (replica, _) = session.leader().expect("a leader");
        session.act(Command::Append { replica, key: 0, value, count: 1 }).expect("a leader accepts writes");
        replica
    };
    let play = |session: &mut Session| (0..60 + seed % 40).for_each(|_| _ = session.step());
    write_on_next_leader(&mut session, None, 1);
    play(&mut session);
    let old = session.leader().map_or(ReplicaId(0), |(leader, _)| leader);
    let mut groups = Groups::default();
    ReplicaSet::from_iter([old, ReplicaId((old.0 + 1) % 5)]).iter().for_each(|node| groups.put(node, 1));
    session.act(Command::Partition { groups }).expect("the nodes exist");
    session.act(Command::Append { replica: old, key: 0, value: 2, count: 1 }).expect("the node is running");
    write_on_next_leader(&mut session, Some(old), 3);
    play(&mut session);
    session.act(Command::Heal).expect("healing always works");
    play(&mut session);
    session.run()
}

pub fn expected() -> impl Iterator<Item = String> {
    HEADLINES.into_iter().chain([REPLACED, CONFLICT]).map(str::to_owned)
}
