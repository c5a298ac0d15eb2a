//! Names a step for the list below the narration. The name has the user's action or what a node did, such as voting, and
//! [the step's results](super::result_names). A routine step is named after its message, timer or task.

use super::deliveries::Delivery;
use super::result_names::{Span, control_entry_names, result_names};
use super::settings::setting_name;
use super::writes::{self, Rejection};
use crate::explain::{Change, change};
use crate::milestone::{DefeatCause, Milestone};
use crate::raft::{MemberChange, NoteCategory, ReplicaId, RoleKind, StateMachineRequest, TaskKind, Traffic, Verdict};
use crate::report::entry_names::{list_writes, message_name};
use crate::report::flights::triggering_event;
use crate::report::inputs::{SHORT_TEXT_INPUTS_MAX, is_notable, told_inputs};
use crate::report::rpc::MessageNamer;
use crate::report::wording::{self, language};
use crate::session::{LostHeartbeat, Session};
use crate::sim::{
    ClientTimer, Command, DiskNote, EventName, Input, InputSource, TraceEvent, TraceEventKind, WorkKind, client_id,
    disk_notes_of, notes_of,
};
use crate::text::Sentence;
use crate::{label, tr};

/// The Fluent id of a sentence, and the values of its `$node` and `$other`. For example, `step-votes` is "$node voted
/// for $other". A sentence about one node has that node twice.
type NameTemplate = (&'static str, ReplicaId, ReplicaId);

fn command_template(command: Command) -> Option<NameTemplate> {
    let label_id = match command {
        // An event that runs early is named after what it does. A membership change needs a set of nodes.
        Command::RunNow { .. } | Command::ChangeMembers { .. } => return None,
        // These have a number, which `setting_name` gives.
        Command::SetTimeout { .. }
        | Command::PushBack { .. }
        | Command::Delay { .. }
        | Command::SpaceTimers { apart_us: 1.. }
        | Command::SetClock { .. }
        | Command::SetRate { every_us: 1.., .. }
        | Command::SetLink { .. }
        | Command::SetSyncInterval { .. }
        | Command::SetDurations { .. }
        | Command::StallDisk { duration_us: 1.., .. } => return None,
        Command::Crash { .. } => "step-crashes",
        Command::Restart { is_wiped: true, .. } => "step-wiped",
        Command::Restart { .. } => "step-starts",
        Command::Pause { .. } => "step-pauses",
        Command::Resume { .. } => "step-resumes",
        Command::Shutdown { .. } => "step-shutdown",
        Command::Resign { .. } => "step-resign",
        Command::Transfer { replica, to: Some(successor) } => return Some(("step-transfer-to", replica, successor)),
        Command::Transfer { .. } => "step-transfer",
        Command::Upgrade { .. } => "step-upgrade",
        Command::TakeSnapshot { .. } => "step-snapshot",
        Command::Append { .. }
        | Command::ClientRequest { .. }
        | Command::Ask { request: StateMachineRequest::Add { .. }, .. } => "step-write",
        Command::Ask { request: StateMachineRequest::Read { .. }, .. } => "step-direct-read",
        Command::ClientRead { .. } => "step-read",
        Command::Ask { request: StateMachineRequest::Register, .. } => "step-session",
        Command::AddClient { .. } => "step-client",
        Command::SetRate { every_us: 0, .. } => "step-writes-stop",
        // The sides are numbered from 0, so a last side of 0 means that all nodes are together.
        Command::Partition { groups } if groups.last() > 0 => "step-partition",
        Command::Partition { .. } => "step-partition-ends",
        Command::Heal => "step-heals",
        Command::SetCut { from, to, is_cut: true } => return Some(("step-blocked", to, from)),
        Command::SetCut { from, to, .. } => return Some(("step-restored", to, from)),
        Command::Drop { from, to, .. } => return Some(("step-dropped", to, from)),
        Command::SetHeld { from, to, is_held: true, .. } => return Some(("step-held", to, from)),
        Command::SetHeld { from, to, .. } => return Some(("step-released", to, from)),
        Command::Duplicate { from, to, .. } => return Some(("step-duplicated", to, from)),
        Command::Swap { .. } => "step-swapped",
        Command::SpaceTimers { apart_us: 0 } => "step-aligned",
        Command::Cancel { .. } => "step-cancelled",
        Command::Edit { .. } => "step-edited",
        Command::NumberEntries => "step-logs",
        Command::StallDisk { duration_us: 0, .. } => "step-stall-ends",
        Command::TakeBackup { .. } => "step-backup",
        Command::RestartFromBackup { .. } => "step-from-backup",
        Command::RestartTruncated { .. } => "step-damaged",
        Command::FailTask { .. } => "step-task-failed",
        Command::Reseed { .. } => "step-seed",
    };
    // `place` is the node on which the command acts.
    Some((label_id, command.place(), command.place()))
}

/// What a node did, unless the names of the step's results already say so.
fn change_template(change: Change, input: &Input, contents: &StepContents) -> Option<NameTemplate> {
    let (results, is_repeated) = (&contents.results, contents.delivery.repeats_vote);
    let notes = notes_of(&input.events);
    let new_role = notes.clone().rev().find_map(|note| Some(note.role_change()?.to));
    let is_pre_vote = notes.clone().any(|note| note.is_pre_vote());
    let is_timeout =
        input.source == InputSource::Timer || matches!(triggering_event(&input.events), Some(EventName::Timer { .. }));
    let about_node = |label_id, node| (label_id, node, node);
    let starts_campaign = |result: &Milestone| match result {
        Milestone::Defeated { cause, .. } => is_timeout && *cause == DefeatCause::Timeout,
        _ => matches!(result, Milestone::PreVoteWon { .. }),
    };
    Some(match change {
        Change::Campaigns(_) if results.iter().any(starts_campaign) => return None,
        Change::Campaigns(node) if is_timeout => about_node("step-times-out", node),
        Change::Campaigns(node) if new_role == Some(RoleKind::Prospective) => about_node("step-starts-pre-vote", node),
        Change::Campaigns(node) => about_node("step-campaigns", node),
        Change::Vote { by: voter, to: candidate, is_granted: false } => ("step-rejects", voter, candidate),
        Change::Vote { by: voter, to: candidate, .. } if is_pre_vote => ("step-pre-votes", voter, candidate),
        Change::Vote { by: voter, to: candidate, .. } if is_repeated => ("step-votes-again", voter, candidate),
        Change::Vote { by: voter, to: candidate, .. } => ("step-votes", voter, candidate),
        Change::Counted { candidate, from, is_granted: false } => ("step-counts-rejection", candidate, from),
        Change::Counted { candidate, from, .. } if is_pre_vote => ("step-counts-pre-vote", candidate, from),
        Change::Counted { candidate, from, .. } if is_repeated => ("step-counts-again", candidate, from),
        Change::Counted { candidate, from, .. } => ("step-counts", candidate, from),
        Change::Deposed(node) => match notes.filter(|note| note.ballot().is_some()).find_map(|note| note.vote()) {
            Some((candidate, true)) if !is_pre_vote => ("step-steps-down-and-votes", node, candidate),
            Some((candidate, false)) => ("step-steps-down-and-rejects", node, candidate),
            _ => return None,
        },
        Change::Stopped(node) => about_node("step-stops", node),
        Change::Started(node) => about_node("step-starts", node),
        _ => return None,
    })
}

/// The name of a step in which a node finishes slow work, such as a disk sync, or is busy with it.
const fn work_template((node, note): (ReplicaId, DiskNote)) -> Option<NameTemplate> {
    let label_id = match note {
        DiskNote::WorkFinished { work: WorkKind::Apply, .. } => "step-applied",
        DiskNote::WorkFinished { work: WorkKind::Snapshot, .. } => "step-snapshot-finished",
        DiskNote::WorkFinished { .. } => "step-synced",
        DiskNote::AcknowledgedSynced { .. } => "step-acknowledges",
        DiskNote::TaskQueued { .. } | DiskNote::NodeBusy { .. } | DiskNote::QueueFull { .. } => "step-busy",
        _ => return None,
    };
    Some((label_id, node, node))
}

fn sentence((label_id, node, other): NameTemplate) -> Sentence {
    tr!(label_id, node = language().who(node), other = language().who(other))
}

pub(super) fn client_timer_name(timer: ClientTimer) -> String {
    match timer {
        ClientTimer::Timeout => label!("timer-timeout"),
        ClientTimer::Retry => label!("timer-retry"),
        ClientTimer::Next => label!("timer-next-request"),
    }
}

/// The name of a delivery, a timer or a task.
fn trigger_name(session: &Session, namer: &MessageNamer, event: &TraceEvent) -> Option<Sentence> {
    let node_name = language().who(match event.kind {
        TraceEventKind::Command(Command::RunNow { event: EventName::Client { client, .. } }) => client_id(client),
        _ => event.replica,
    });
    let task_name = |kind| wording::plain(session, &language().task(kind));
    let timer_name = match event.kind {
        TraceEventKind::Delivered { is_wasted: true, .. } => return Some(tr!("step-missed-message", node = node_name)),
        TraceEventKind::Delivered { from, .. } if from == event.replica => {
            return Some(tr!("step-own-fetch", node = node_name));
        }
        TraceEventKind::Delivered { from, summary, .. }
            if summary.traffic() == Traffic::Votes && summary.verdict != Verdict::Request =>
        {
            return Some(sentence(("step-reply", event.replica, from)));
        }
        TraceEventKind::Delivered { from, number, summary, .. } => {
            let rpc_name = summary.kind.rpc().map(|_| namer.name_summary((from, event.replica, number), &summary).name);
            let message_name = match (rpc_name, summary.verdict) {
                _ if summary.traffic() == Traffic::Heartbeats => message_name(session, summary),
                (Some(rpc_name), Verdict::Request) => rpc_name,
                (Some(rpc_name), _) => label!("step-response", rpc = rpc_name),
                (None, Verdict::Request) => label!("inspector-request"),
                (None, _) => label!("inspector-response"),
            };
            return Some(tr!("step-message", node = node_name, other = language().who(from), message = message_name));
        }
        TraceEventKind::Fired { event } | TraceEventKind::Command(Command::RunNow { event }) => match event {
            EventName::Timer { timer, .. } => task_name(TaskKind::Timer(timer)),
            EventName::Client { timer, .. } => client_timer_name(timer),
            EventName::Delivery { .. } | EventName::Task { .. } => return None,
        },
        TraceEventKind::Task { kind, .. } => {
            return Some(tr!("step-runs-task", node = node_name, name = task_name(kind)));
        }
        TraceEventKind::Sent { .. } => return Some(tr!("step-sends", node = node_name)),
        _ => return None,
    };
    Some(tr!("step-timer", node = node_name, name = timer_name))
}

/// The name of an input that has waited, so that the step's trace has no delivery or timer for it.
fn queued_input_name(input: &Input) -> Option<Sentence> {
    let first = input.events.first().filter(|event| {
        matches!(event.kind, TraceEventKind::Task { .. } | TraceEventKind::Fired { event: EventName::Task { .. } })
    })?;
    let is_rejected = notes_of(&input.events).any(|note| note.summary().category == NoteCategory::Refusal)
        && input.events.iter().any(
            |event| matches!(event.kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused),
        );
    let node = first.replica;
    Some(sentence(match input.source {
        InputSource::Message(from) if from == node => ("step-own-fetch", node, node),
        InputSource::Message(from) if is_rejected => ("step-rejects-request", node, from),
        InputSource::Message(from) => ("step-queued-message", node, from),
        InputSource::Timer => ("step-expired-timer", node, node),
        InputSource::Request | InputSource::Other => return None,
    }))
}

fn membership_request(session: &Session, command: Command) -> Option<Sentence> {
    let Command::ChangeMembers { replica, change, nodes } = command else { return None };
    let label_id = match change {
        MemberChange::Add => "step-add-voters",
        MemberChange::Remove => "step-remove-members",
        MemberChange::Learn => "step-add-learners",
        MemberChange::Replace => "step-replace-voters",
    };
    Some(tr!(label_id, node = language().who(replica), members = wording::phrases(session).nodes(nodes)))
}

fn action_name(session: &Session, command: Command) -> Option<Sentence> {
    // The same command starts a node that has been added.
    if let Command::Restart { replica, is_wiped: false } = command
        && replica.0 < session.base().replicas
    {
        return Some(sentence(("step-restarts", replica, replica)));
    }
    writes::direct_write(command)
        .or_else(|| writes::client_write(session, command))
        .or_else(|| membership_request(session, command))
        .or_else(|| setting_name(session, command))
        .or_else(|| command_template(command).map(sentence))
}

fn action_of(input: &Input) -> Option<Command> {
    input.events.iter().find_map(|event| match event.kind {
        TraceEventKind::Command(command) => Some(command),
        _ => None,
    })
}

/// The name of an input that has done nothing notable. It is named after its trigger, unless it finishes slow work such
/// as a disk sync.
fn routine_name(session: &Session, namer: &MessageNamer, input: &Input) -> Sentence {
    let trace = &input.events;
    let trigger_sentence =
        || queued_input_name(input).or_else(|| trace.iter().find_map(|event| trigger_name(session, namer, event)));
    let work_sentence = || disk_notes_of(trace).find_map(work_template).map(sentence);
    let ends_work = !matches!(input.source, InputSource::Message(_))
        && disk_notes_of(trace).any(|(_, note)| matches!(note, DiskNote::WorkFinished { .. }));
    let name = if ends_work { work_sentence() } else { trigger_sentence().or_else(work_sentence) };
    name.unwrap_or_else(|| tr!("step-task"))
}

fn lost_heartbeat_name(session: &Session, LostHeartbeat { from, to, message, .. }: LostHeartbeat) -> Sentence {
    let (node, nodes) = (language().who(from), wording::phrases(session).nodes(to));
    tr!("step-heartbeat-lost", node = node, message = message_name(session, message), nodes = nodes)
}

/// What the name of a step needs besides its trace.
#[derive(Default)]
pub(crate) struct StepContents {
    pub results: Vec<Milestone>,
    pub delivery: Delivery,
    pub lost_heartbeat: Option<LostHeartbeat>,
}

impl StepContents {
    pub fn at(session: &Session, position: u64, delivery: Delivery) -> Self {
        Self {
            results: session.milestones_at(position),
            delivery,
            lost_heartbeat: session.first_lost_heartbeat(position),
        }
    }
}

/// The name of one input, and whether it is the cause of the step's results. `None` if those say it all.
fn input_name(session: &Session, input: &Input, contents: &StepContents) -> Option<(Sentence, bool)> {
    if let Some(name) = action_of(input).and_then(|action| action_name(session, action)) {
        return Some((name, true));
    }
    let change = change(&input.events, /* is_commit */ false);
    if let Some(template) = change.and_then(|change| change_template(change, input, contents)) {
        return Some((sentence(template), matches!(change, Some(Change::Counted { .. }))));
    }
    let Delivery { writes, checks_log, .. } = &contents.delivery;
    Some((
        Rejection::find(&input.events)?.name(list_writes(session, writes), *checks_log, wording::words(session).epoch),
        false,
    ))
}

/// Drops the results that the name of an input includes: the append of a write that the user has sent, and the stepping
/// down of a leader that has then answered a vote request.
fn unnamed_results(inputs: &[Input], contents: &StepContents) -> Vec<Milestone> {
    let is_write = |input: &Input| matches!(action_of(input), Some(Command::Append { .. }));
    let votes_after_stepping_down = |input: &Input| {
        action_of(input).is_none_or(|action| matches!(action, Command::RunNow { .. }))
            && matches!(change(&input.events, /* is_commit */ false),
                Some(change @ Change::Deposed(_)) if change_template(change, input, contents).is_some())
    };
    let is_included = |result: &&Milestone| match result {
        Milestone::LogChanged { .. } => matches!(inputs, [input] if is_write(input)),
        Milestone::SteppedDown { .. } => inputs.iter().any(votes_after_stepping_down),
        _ => false,
    };
    contents.results.iter().filter(|result| !is_included(result)).cloned().collect()
}

/// Joins the rows of a step, for a place that has only one line for it.
pub(crate) fn joined(rows: Vec<String>) -> String {
    rows.into_iter().reduce(|first, second| label!("step-both", first = first, second = second)).unwrap_or_default()
}

/// Names the inputs of a step in order, and its results. Each name gets a row.
pub(crate) fn step_names(
    session: &Session,
    namer: &MessageNamer,
    trace: &[TraceEvent],
    contents: &StepContents,
) -> Vec<String> {
    let mut inputs = told_inputs(trace);
    let input_count = inputs.len();
    let results = unnamed_results(&inputs, contents);
    if input_count > SHORT_TEXT_INPUTS_MAX {
        let mut free_places = 1..SHORT_TEXT_INPUTS_MAX;
        inputs.retain(|input| input.is_trigger || is_notable(&input.events) && free_places.next().is_some());
    }
    let input_names: Vec<_> = inputs.iter().map(|input| input_name(session, input, contents)).collect();
    let mut result_names = result_names(session, &results, Span::Event);
    if result_names.is_empty() && input_names.iter().all(Option::is_none) {
        result_names = control_entry_names(session, &results);
    }
    if result_names.is_empty() && input_names.iter().all(Option::is_none) {
        result_names.extend(contents.lost_heartbeat.map(|lost| lost_heartbeat_name(session, lost).capital()));
    }
    let has_results = !result_names.is_empty();
    let mut parts = Vec::new();
    for (input, name) in inputs.iter().zip(input_names) {
        match name {
            Some((name, /* is_cause */ true)) => parts.push(name.capital()),
            None if !has_results || input_count > 1 && !is_notable(&input.events) => {
                parts.push(routine_name(session, namer, input).capital());
            }
            // The results stand where the first of them may have come about.
            name => {
                parts.append(&mut result_names);
                parts.extend(name.map(|(name, _)| name.capital()));
            }
        }
    }
    parts.append(&mut result_names);
    if let Some((wall, first)) = contents.delivery.wall.zip(parts.first_mut()) {
        *first = tr!("step-through-wall", step = first.clone(), sent = wall.why_crossed());
    }
    if inputs.len() < input_count {
        parts.push(tr!("step-other-inputs", count = input_count - inputs.len()));
    }
    parts.iter().map(|part| wording::plain(session, part)).collect()
}

/// The name of an action, without its trace. `None` if it only ran an event early.
pub(super) fn name_of_action(session: &Session, command: Command) -> Option<String> {
    Some(wording::plain(session, &action_name(session, command)?.capital()))
}

pub(super) fn name_of_win(session: &Session, leader: ReplicaId) -> String {
    wording::plain(session, &sentence(("step-wins", leader, leader)).capital())
}
