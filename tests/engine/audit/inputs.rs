//! An event is divided into the inputs that it really handled, and its texts tell each of them in order.
//!
//! The other audits check each input against the states around it, so they rely on this division.

use super::facts::{numbers, status, term};
use super::report::Report;
use raftwerk::internal::decision::Replay;
use raftwerk::internal::report::{last_notable_change, narration, wording};
use raftwerk::raft::{RoleKind, Rpc, TaskKind, Verdict};
use raftwerk::session::Session;
use raftwerk::sim::{Command, DiskNote, HandledInput, InputSource, Sim, TraceEventKind, disk_notes_of, notes_of};
use regex::Regex;
use std::sync::LazyLock;

const TWO_MESSAGES: &str = "two messages in one event";
const TIMER_AND_MESSAGE: &str = "a timer and a message in one event";
const ONE_TASK: &str = "two inputs in one task";
const TWO_ROLES: &str = "two changes of role after one timeout";
const OWN_MESSAGE: &str = "a message of a node to itself";

/// The inputs of the last event.
pub fn last(session: &Session) -> Vec<HandledInput> {
    Replay::past(session, session.begun()).expect("an event has happened").inputs
}

/// The number of messages that the nodes have taken from their queues. `None` if some were discarded instead.
fn handled_count(session: &Session, before: &Sim) -> Option<usize> {
    let queued = |sim: &Sim| -> usize {
        let clients = sim.ids().filter_map(|id| sim.raft_client(id));
        clients
            .map(|client| {
                client.inbox_len()
                    + client.queue().iter().filter(|(.., kind)| matches!(kind, TaskKind::Message(_))).count()
            })
            .sum()
    };
    let (after, trace) = (session.sim(), session.last_step());
    let arrivals = trace.iter().filter(|event| {
        matches!(event.kind, TraceEventKind::Delivered { summary, is_wasted: false, .. } if summary.kind.rpc().is_some())
    });
    let is_discarded = before.ids().any(|id| before.replica(id).is_some() && after.replica(id).is_none())
        || trace.iter().any(|event| matches!(event.kind, TraceEventKind::Command(Command::Cancel { .. })))
        || disk_notes_of(trace).any(|(_, note)| matches!(note, DiskNote::QueueFull { .. }));
    (!is_discarded).then(|| queued(before) + arrivals.count() - queued(after))
}

fn has_timed_out(input: &HandledInput) -> bool {
    notes_of(input.after.last_step())
        .any(|note| note.role_change().is_some() && format!("{note:?}").contains("Timeout"))
}

fn audit_division(session: &Session, inputs: &[HandledInput], report: &mut Report) {
    let messages = inputs.iter().filter(|input| matches!(input.source, InputSource::Message(_))).count();
    let has_own_responses = |input: &HandledInput| {
        input.after.last_step().iter().all(|event| match event.kind {
            TraceEventKind::Note(note) => {
                note.vote().is_none_or(|(peer, _)| input.source == InputSource::Message(peer))
            }
            // Only a Fetch, a read or a voter change is answered later, unless the response waits for a disk.
            TraceEventKind::Sent { to, summary, .. } if summary.verdict != Verdict::Request => {
                !matches!(summary.kind.rpc(), Some(Rpc::AppendEntries | Rpc::RequestVote | Rpc::Vote | Rpc::PreVote))
                    || input.source == InputSource::Message(to)
                    || disk_notes_of(session.last_step())
                        .any(|(_, note)| matches!(note, DiskNote::MessagesReleased { .. }))
            }
            _ => true,
        })
    };
    let claims = [
        (
            "each handled message is one input",
            handled_count(session, &inputs[0].before).is_none_or(|count| count == messages),
        ),
        (
            "a timeout is an input of its own",
            inputs.iter().all(|input| !has_timed_out(input) || input.source == InputSource::Timer),
        ),
        ("a response belongs to its request", inputs.iter().all(has_own_responses)),
        (
            "the notes keep their order",
            inputs.iter().flat_map(|input| notes_of(input.after.last_step())).eq(notes_of(session.last_step())),
        ),
        ("one input is the trigger", inputs.iter().filter(|input| input.is_trigger).count() == 1),
    ];
    for (claim, _) in claims.into_iter().filter(|(_, holds)| !holds) {
        report.fault(session, format!("false: {claim}"), || format!("{:?}", session.last_step()));
    }
    let task_count =
        |sim: &Sim| sim.last_step().iter().filter(|event| matches!(event.kind, TraceEventKind::Task { .. })).count();
    let cases = [
        (TWO_MESSAGES, messages > 1),
        (TIMER_AND_MESSAGE, messages > 0 && inputs.iter().any(has_timed_out)),
        (ONE_TASK, inputs.iter().map(|input| task_count(&input.after)).sum::<usize>() > task_count(session.sim())),
    ];
    for (case, _) in cases.into_iter().filter(|&(_, is_reached)| is_reached) {
        report.reach(case, || narration(session, true).full.plain(&[]));
    }
}

/// Checks what a text says about the terms and the roles through which a node has gone.
fn audit_roles(session: &Session, input: &HandledInput, node: u8, text: &str, report: &mut Report) {
    static STAYS: LazyLock<Regex> =
        LazyLock::new(|| Regex::new("(?:stays|remaining) in (?:term|epoch) [0-9]+").unwrap());
    let Some(is) = status(&input.after, node) else { return };
    let terms = [&input.before, &input.after].map(|sim| term(sim, node) as usize);
    let claims = [
        (
            "a node that stays in a term was in it before",
            STAYS.find_iter(text).all(|words| terms == [numbers(words.as_str())[0]; 2]),
        ),
        (
            "a node that requests pre-votes is prospective",
            !text.contains("requests pre-votes") || is.role == RoleKind::Prospective,
        ),
    ];
    for (claim, _) in claims.into_iter().filter(|(_, holds)| !holds) {
        report.fault(session, format!("false: {claim}"), || text.to_owned());
    }
}

pub fn audit(session: &Session, inputs: &[HandledInput], report: &mut Report) {
    audit_division(session, inputs, report);
    let is_notable = last_notable_change(session).is_some_and(|(step, ..)| step == session.begun());
    let mut sentences = Vec::new();
    for input in inputs {
        let events = input.after.last_step();
        let Some(note) = events.iter().find(|event| matches!(event.kind, TraceEventKind::Note(_))) else { continue };
        let (node, is_own) = (note.replica.0 + 1, input.source == InputSource::Message(note.replica));
        let role_changes = notes_of(events).filter(|note| note.role_change().is_some()).count();
        if inputs.len() == 1 && role_changes == 0 && !is_own {
            continue;
        }
        let sentence = wording::describe_input(session, input.after.last_step(), false).plain(&[]);
        audit_roles(session, input, node, &sentence, report);
        if inputs.len() == 1 && is_notable {
            audit_roles(session, input, node, &narration(session, false).brief.plain(&[]), report);
        }
        if role_changes > 1 && has_timed_out(input) && status(&input.after, node).is_some() {
            report.reach(TWO_ROLES, || sentence.clone());
            let trigger = sentence.find("runs immediately").or_else(|| sentence.find("time"));
            if trigger.is_none_or(|timeout| sentence.find("becomes").is_some_and(|role| role < timeout)) {
                report.fault(session, "the timeout is not told first".into(), || sentence.clone());
            }
        }
        if is_own && role_changes == 0 {
            report.reach(OWN_MESSAGE, || sentence.clone());
            let is_left_out = sentence.contains("notifies its state machine");
            if !sentence.contains("to itself") && !is_left_out && status(&input.after, node).is_some() {
                report.fault(session, "a message to oneself is not explained".into(), || sentence.clone());
            }
        }
        sentences.push(sentence);
    }
    if inputs.len() > 1 {
        sentences.dedup();
        let text = narration(session, true).full.plain(&[]);
        if !tells_in_order(&text, &sentences) {
            report.fault(session, "the sentence omits an input".into(), || format!("{text} {sentences:?}"));
        }
    }
}

pub fn tells_in_order(text: &str, parts: &[String]) -> bool {
    parts.iter().try_fold(text, |rest, part| rest.split_once(part).map(|(_, rest)| rest)).is_some()
}

pub fn expected() -> impl Iterator<Item = String> {
    [TWO_MESSAGES, TIMER_AND_MESSAGE, ONE_TASK, TWO_ROLES, OWN_MESSAGE].into_iter().map(str::to_owned)
}
