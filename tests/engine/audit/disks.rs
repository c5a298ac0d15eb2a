//! Checks the page's statements about disks and slow work against the run's actions, and by crashing copies of the run.

use super::facts::{Nodes, Template, id, log, named_nodes, numbers, those};
use super::report::Report;
use crate::slow_disks::{Faults, set_durations, stall, write};
use crate::unsynced::{HOUR_US, crash, restart, set_interval};
use raftwerk::internal::report::narration;
use raftwerk::raft::ProtocolSettings;
use raftwerk::raft::classic::Reads;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{
    ClientOptions, Command, DiskNote, Durations, LossCause, Placed, Property, Sim, TraceEventKind, disk_notes_of,
};
use std::sync::LazyLock;

/// A run with random durations and faults. With `loses_data`, disks also lose acknowledged writes.
pub fn random(seed: u64, loses_data: bool) -> Run {
    let mut faults = Faults::new(seed);
    let mut session = Session::from_run(faults.cluster(seed)).expect("valid settings");
    for _ in 0..400 {
        let replica = faults.node(session.sim());
        let actions = match faults.below(if loses_data { 40 } else { 1 }) {
            1 => vec![Command::TakeBackup { replica }],
            2 => vec![crash(replica.0), Command::RestartFromBackup { replica }, restart(replica.0)],
            3 => vec![
                crash(replica.0),
                Command::RestartTruncated { replica, offset: faults.below(3) },
                restart(replica.0),
            ],
            4 => vec![set_interval(replica.0, HOUR_US)],
            _ => faults.actions(session.sim()),
        };
        actions.into_iter().for_each(|action| _ = session.act(action));
        session.step();
        session.forget_others();
    }
    session.run()
}

/// A run that ends with lasting slowness on some nodes, and with work to do.
pub fn troubled(seed: u64) -> Session {
    let mut faults = Faults::new(seed);
    let mut run = faults.cluster(seed);
    (run.extensions.disk.durations, run.links.loss_ppm) = (Durations::default(), 0);
    let mut session = Session::from_run(run).expect("valid settings");
    (0..faults.below(300)).for_each(|_| _ = session.step());
    let (kind, mode) = (faults.below(4), faults.durations().sync_mode);
    for node in 0..session.sim().replicas() {
        let us = 1_000_000 + 100_000 * faults.below(200);
        let action = match kind {
            _ if faults.below(4) == 0 => continue,
            0 => stall(node, HOUR_US),
            1 => set_durations(node, Durations::new(us, 0, 0, mode)),
            2 => set_durations(node, Durations::new(0, us, 0, mode)),
            _ => set_durations(node, Durations::new(0, 0, 10 * us, mode)),
        };
        session.act(action).expect("the node exists");
    }
    if let Some((leader, _)) = session.leader().filter(|_| faults.below(2) == 0) {
        session.act(write(leader.0, 1)).expect("the leader runs");
    } else {
        let add = Command::AddClient { options: ClientOptions::default() };
        session.act_all(&[add, Command::SetRate { client: 0, every_us: 700_000 }]).expect("there is room");
    }
    session
}

fn past(session: &Session) -> impl DoubleEndedIterator<Item = &Placed> {
    session.commands().iter().filter(|placed| placed.step < session.position())
}

fn durations(session: &Session, node: u8) -> Durations {
    let set = past(session).rev().find_map(|placed| match placed.command {
        Command::SetDurations { replica, durations } if replica == id(node) => Some(durations),
        _ => None,
    });
    set.unwrap_or(session.base().extensions.disk.durations)
}

fn is_stalled(session: &Session, node: u8) -> bool {
    let end_us = past(session).rev().find_map(|placed| match placed.command {
        Command::StallDisk { replica, duration_us } if replica == id(node) => {
            Some(placed.at_us + u64::from(duration_us))
        }
        _ => None,
    });
    end_us > Some(session.playhead_us())
}

/// Whether a text such as "1.500 s" is a duration, to the precision that it has.
fn is_duration(text: &str, us: u32) -> bool {
    let (digits, us) = (numbers(&text.replace('.', ""))[0], us as usize);
    if text.ends_with("µs") || text.ends_with("ms") && text.contains('.') {
        digits == us
    } else {
        digits == us / 1_000
    }
}

fn is_longest(session: &Session, parts: &[String], of: fn(Durations) -> u32) -> bool {
    let all: Vec<u32> = named_nodes(&parts[1]).into_iter().map(|node| of(durations(session, node))).collect();
    !all.contains(&0) && all.into_iter().max().is_some_and(|us| is_duration(&parts[0], us))
}

type Check = fn(&Session, &[String]) -> bool;

const SLOWNESS: [(&str, Check); 4] = [
    ("[Tt]he disks? of {nodes} (?:is|are) stalled", |session, parts| {
        named_nodes(&parts[0]).into_iter().all(|node| is_stalled(session, node))
    }),
    ("[Aa] disk sync takes up to {*} on {nodes}", |session, parts| is_longest(session, parts, |it| it.sync_us)),
    ("[Aa]pplying one (?:entry|record) takes up to {*} on {nodes}", |session, parts| {
        is_longest(session, parts, |it| it.apply_us)
    }),
    ("[Ww]riting a snapshot to disk takes up to {*} on {nodes}", |session, parts| {
        is_longest(session, parts, |it| it.snapshot_us)
    }),
];

/// Whether each node has been the object of an action.
fn had(session: &Session, nodes: &str, is_it: fn(Command) -> bool) -> bool {
    let has = |node| past(session).any(|placed| placed.command.place() == id(node) && is_it(placed.command));
    named_nodes(nodes).into_iter().all(has)
}

const LOSSES: [(&str, Check); 4] = [
    ("The disks? of {nodes} lost unsynced writes", |session, parts| {
        had(session, &parts[0], |it| matches!(it, Command::SetSyncInterval { interval_us: 1.., .. }))
            && had(session, &parts[0], |it| matches!(it, Command::Crash { keep_unflushed: false, .. }))
    }),
    ("The disks? of {nodes} (?:was|were) restored from a backup", |session, parts| {
        had(session, &parts[0], |it| matches!(it, Command::RestartFromBackup { .. }))
    }),
    ("The disks? of {nodes} lost the end of a damaged log", |session, parts| {
        had(session, &parts[0], |it| matches!(it, Command::RestartTruncated { .. }))
    }),
    ("This is outside Raft’s assumptions", |session, _| !session.sim().violations().is_empty()),
];

/// Checks a clause if it is about disks. Returns whether it is.
pub fn audit_clause(session: &Session, clause: &str, report: &mut Report) -> bool {
    static TEMPLATES: LazyLock<Vec<(Template, Check)>> = LazyLock::new(|| {
        SLOWNESS.into_iter().chain(LOSSES).map(|(text, check)| (Template::new(text), check)).collect()
    });
    let Some((parts, name, check)) = TEMPLATES.iter().find_map(|(it, check)| Some((it.read(clause)?, it.text, check)))
    else {
        return false;
    };
    report.reach(name, || clause.to_owned());
    if !check(session, &parts) {
        report.fault(session, format!("false: {name}"), || clause.to_owned());
    }
    true
}

/// Checks the sentences about disks in the description of a violation.
pub fn audit_violation(session: &Session, text: &str, report: &mut Report) {
    // A wiped disk gets its warning at the restart, and no remark. A read without ReadIndex can be stale on any disk.
    let is_wiped = matches!(session.sim().disk_losses(), losses @ [_, ..] if losses.iter().all(|loss| loss.cause == LossCause::Wiped));
    let is_unconfirmed_read = session.sim().disk_losses().is_empty()
        && matches!(&session.base().protocol, ProtocolSettings::Classic(raft) if raft.reads != Reads::Index)
        && session.sim().violations()[0].property == Property::LinearizableReads;
    let needs_remark = past(session).any(|it| it.command.concerns_disk()) && !is_wiped && !is_unconfirmed_read;
    if needs_remark && !text.contains(" of node") {
        report.fault(session, "a violation names no disk".into(), || text.to_owned());
    }
    for sentence in text.trim_end_matches('.').split(". ") {
        audit_clause(session, sentence, report);
    }
}

/// The actions that follow a sentence of advice about disks.
pub fn follow(session: &Session, advice: &str, headline: &str) -> Option<Vec<Command>> {
    let (_, named) = headline.rsplit_once(" node")?;
    let change = |node: u8| {
        let mut it = durations(session, node);
        match advice {
            "End the disk stall" => return Some(stall(node - 1, 0)),
            "Shorten the sync time" => it.sync_us = 1_000,
            "Shorten the apply time" => it.apply_us = 100,
            "Shorten the snapshot time" => it.snapshot_us = 1_000,
            _ => return None,
        }
        Some(set_durations(node - 1, it))
    };
    named_nodes(named).into_iter().map(change).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
}

fn entries_lost(before: &Sim, after: &Sim, node: u8) -> Vec<usize> {
    let (old, new) = (log(before, node), log(after, node));
    let is_lost = |&offset: &u64| {
        offset >= new.end_offset() || old.get(offset).zip(new.get(offset)).is_some_and(|(a, b)| a.epoch != b.epoch)
    };
    (0..old.end_offset()).filter(is_lost).map(|offset| offset.try_into().unwrap()).collect()
}

/// Whether a node runs no task until its work ends after exactly this time.
fn runs_no_task(sim: &Sim, node: u8, duration: &str) -> bool {
    let mut later = sim.clone();
    let start_us = sim.now_us();
    while later.step() {
        let ends = |(replica, note)| replica == id(node) && matches!(note, DiskNote::WorkFinished { .. });
        let elapsed_us = u32::try_from(later.now_us() - start_us).unwrap();
        if disk_notes_of(later.last_step()).any(ends) && is_duration(duration, elapsed_us) {
            return true;
        }
        if later.last_step().iter().any(|it| it.replica == id(node) && matches!(it.kind, TraceEventKind::Task { .. })) {
            return false;
        }
    }
    false
}

/// Whether the last event has left some of its effects to a later one, or completes those of an earlier one.
pub fn is_split_by_work(session: &Session) -> bool {
    disk_notes_of(session.last_step()).any(|(_, note)| {
        matches!(
            note,
            DiskNote::WorkStarted { is_blocking: true, .. }
                | DiskNote::MessagesWithheld { .. }
                | DiskNote::MessagesReleased { .. }
        )
    })
}

/// Whether the last event has produced a message that waits for work, and so is missing from its trace.
pub fn withholds(session: &Session) -> bool {
    disk_notes_of(session.last_step())
        .any(|(_, note)| matches!(note, DiskNote::MessagesWithheld { .. } | DiskNote::QueueFull { .. }))
}

/// Checks the sentences about the last event.
pub fn audit_event(session: &Session, before: &Sim, report: &mut Report) {
    static TEMPLATES: LazyLock<[Template; EVENTS.len()]> = LazyLock::new(|| EVENTS.map(Template::new));
    let (sim, text) = (session.sim(), narration(session, true).full.plain(&[]));
    let first = usize::try_from(raftwerk::internal::report::wording::words(session).number(0)).unwrap();
    let sends = |node: u8| {
        sim.last_step()
            .iter()
            .filter(move |it| it.replica == id(node) && matches!(it.kind, TraceEventKind::Sent { .. }))
    };
    for sentence in text.split(". ").map(|it| it.trim_end_matches('.')) {
        let Some((index, parts)) =
            TEMPLATES.iter().enumerate().find_map(|(index, it)| Some((index, it.read(sentence)?)))
        else {
            continue;
        };
        let node = *named_nodes(&parts[0]).first().expect("a node");
        let is_true = match index {
            0 => runs_no_task(sim, node, &parts[1]),
            1 => {
                let queued = |sim: &Sim| sim.raft_client(id(node)).map(|it| it.queue().len() + it.inbox_len());
                let mut since_arrival =
                    sim.last_step().iter().rev().take_while(|it| !matches!(it.kind, TraceEventKind::Delivered { .. }));
                // A delivery by hand first runs the tasks that are due.
                (queued(sim) > queued(before) || text.contains("delivered immediately"))
                    && !since_arrival.any(|it| matches!(it.kind, TraceEventKind::Task { .. }))
            }
            2 => sends(node).count() >= numbers(&parts[1])[0],
            3 => {
                let mut crashed = sim.clone();
                crashed.perform(Placed::manual(sim.steps(), sim.now_us(), crash(node - 1))).is_ok() && {
                    // The sync can end, or be overtaken by a truncation, in the same event.
                    let kept = usize::try_from(log(&crashed, node).end_offset()).unwrap();
                    kept + first >= numbers(&parts[1])[0] || !entries_lost(before, sim, node).is_empty()
                }
            }
            _ => {
                let lost = entries_lost(before, sim, node);
                let named: Vec<usize> = numbers(&parts[1]).into_iter().map(|number| number - first).collect();
                // A sole voter can append an entry as it restarts.
                those(sim, |it| sim.is_voter(id(it))) == Nodes::from([node])
                    || (lost.first(), lost.last()) == (named.first(), named.last())
            }
        };
        report.reach(EVENTS[index], || sentence.to_owned());
        if !is_true {
            report.fault(session, format!("false: {}", EVENTS[index]), || text.clone());
        }
    }
    if text.contains("has no effect") && disk_notes_of(sim.last_step()).next().is_some() {
        report.fault(session, "an event that starts or ends work has no effect".into(), || text);
    }
}

const EVENTS: [&str; 5] = [
    "{nodes} will be busy [^,]+ for {*}",
    "{nodes} is busy [^,]+, so the (?:message from [a-z]+ [0-9]+|request) waits in its queue",
    "{nodes} sends {n} withheld messages?",
    "{nodes} has not synced (?:entry|record) {n} yet, so it acknowledges only what precedes it",
    "{nodes}’s disk (?:returns to its state at [^,]+, and )?loses {*}",
];

pub fn expected() -> impl Iterator<Item = String> {
    LOSSES.into_iter().map(|(name, _)| name).chain(EVENTS).map(str::to_owned)
}

pub fn expected_slowness() -> impl Iterator<Item = String> {
    SLOWNESS.into_iter().map(|(name, _)| name.to_owned())
}
