//! Names a step for the list below the narration, in one short sentence. It reports the user's action; or else a
//! notable [`Change`], such as a vote; or else the message, timer or task that triggered the step.

use super::facts::StepFacts;
use super::writes::{self, Rejection};
use crate::app::common::view::flights::triggering_event;
use crate::app::common::view::inputs::{SHORT_TEXT_INPUTS_MAX, told_inputs};
use crate::app::common::view::rpc::MessageNamer;
use crate::app::common::view::wording::{self, language};
use crate::explain::Change;
use crate::raft::{NoteCategory, ReplicaId, RoleKind, StateMachineRequest, TaskKind, Traffic, Verdict};
use crate::session::Session;
use crate::sim::{
    Action, ClientTimer, Command, EventName, ExtendedNote, Input, InputSource, StepTrace, TraceEvent, TraceEventKind,
    WorkKind, client_id, notes_of,
};
use crate::text::Sentence;
use crate::{label, tr};

/// The Fluent id of a sentence, and the values of its `$node` and `$other`. For example, `step-votes` is "$node voted
/// for $other". A sentence about one node has that node twice.
type NameTemplate = (&'static str, ReplicaId, ReplicaId);

fn command_template(command: Command) -> Option<NameTemplate> {
    let label_id = match command {
        Command::RunNow { .. } => return None,
        Command::Crash { .. } => "step-crashes",
        Command::Restart { is_wiped: true, .. } => "step-wiped",
        Command::Restart { .. } => "step-starts",
        Command::Pause { .. } => "step-pauses",
        Command::Resume { .. } => "step-resumes",
        Command::Shutdown { .. } => "step-shutdown",
        Command::Resign { .. } => "step-resign",
        Command::Transfer { .. } => "step-transfer",
        Command::ChangeMembers { .. } => "step-membership",
        Command::Upgrade { .. } => "step-upgrade",
        Command::TakeSnapshot { .. } => "step-snapshot",
        Command::Append { .. }
        | Command::ClientRequest { .. }
        | Command::Ask { ask: StateMachineRequest::Add { .. }, .. } => "step-write",
        Command::ClientRead { .. } | Command::Ask { ask: StateMachineRequest::Read { .. }, .. } => "step-read",
        Command::Ask { ask: StateMachineRequest::Register, .. } => "step-session",
        Command::AddClient { .. } => "step-client",
        Command::SetRate { every_us: 0, .. } => "step-writes-stop",
        Command::SetRate { .. } => "step-writes",
        // The sides are numbered from 0, so a last side of 0 means that all nodes are together.
        Command::Partition { groups } if groups.last() > 0 => "step-partition",
        Command::Partition { .. } => "step-partition-ends",
        Command::Heal => "step-heals",
        Command::SetCut { from, to, is_cut: true } => return Some(("step-blocked", to, from)),
        Command::SetCut { from, to, .. } => return Some(("step-restored", to, from)),
        Command::SetLink { .. } => "step-link",
        Command::Drop { from, to, .. } => return Some(("step-dropped", to, from)),
        Command::SetHeld { from, to, is_held: true, .. } => return Some(("step-held", to, from)),
        Command::SetHeld { from, to, .. } => return Some(("step-released", to, from)),
        Command::Duplicate { from, to, .. } => return Some(("step-duplicated", to, from)),
        Command::Delay { from, to, .. } | Command::PushBack { event: EventName::Delivery { from, to, .. }, .. } => {
            return Some(("step-delayed", to, from));
        }
        Command::Swap { .. } => "step-swapped",
        Command::PushBack { event: EventName::Task { .. }, .. } => "step-task-delayed",
        Command::PushBack { .. } | Command::SetTimeout { .. } => "step-timer-set",
        Command::SpaceTimers { apart_us: 0 } => "step-aligned",
        Command::SpaceTimers { .. } => "step-staggered",
        Command::SetClock { .. } => "step-clock",
        Command::Cancel { .. } => "step-cancelled",
        Command::Edit { .. } => "step-edited",
        Command::NumberEntries => "step-logs",
    };
    // `place` is the node on which the command acts.
    Some((label_id, command.place(), command.place()))
}

#[deny(clippy::wildcard_enum_match_arm)]
fn action_template(action: Action) -> Option<NameTemplate> {
    let label_id = match action {
        Action::Command(command) => return command_template(command),
        Action::SetSyncInterval { .. } => "step-sync-interval",
        Action::SetDurations { .. } => "step-durations",
        Action::StallDisk { duration_us: 0, .. } => "step-stall-ends",
        Action::StallDisk { .. } => "step-stall",
        Action::TakeBackup { .. } => "step-backup",
        Action::RestartFromBackup { .. } => "step-from-backup",
        Action::RestartTruncated { .. } => "step-damaged",
        Action::FailTask { .. } => "step-task-failed",
        Action::Reseed { .. } => "step-seed",
        _ => return None,
    };
    Some((label_id, action.place(), action.place()))
}

fn change_template(change: Change, input: &Input) -> Option<NameTemplate> {
    let mut notes = notes_of(&input.events);
    let new_role = notes.clone().rev().find_map(|note| Some(note.role_change()?.to));
    let is_pre_vote = notes.clone().any(|note| note.is_pre_vote());
    let is_timeout =
        input.source == InputSource::Timer || matches!(triggering_event(&input.events), Some(EventName::Timer { .. }));
    let about_node = |label_id, node| (label_id, node, node);
    Some(match change {
        Change::Elected { leader, .. } => about_node("step-wins", leader),
        Change::Campaigns(node) if is_timeout => about_node("step-times-out", node),
        Change::Campaigns(node) if new_role == Some(RoleKind::Prospective) => about_node("step-starts-pre-vote", node),
        Change::Campaigns(node) => about_node("step-campaigns", node),
        Change::Vote { by: voter, to: candidate, is_yes: false } => ("step-rejects", voter, candidate),
        Change::Vote { by: voter, to: candidate, .. } if is_pre_vote => ("step-pre-votes", voter, candidate),
        Change::Vote { by: voter, to: candidate, .. } => ("step-votes", voter, candidate),
        Change::Counted { candidate, from, is_yes: false } => ("step-counts-rejection", candidate, from),
        Change::Counted { candidate, from, .. } if is_pre_vote => ("step-counts-pre-vote", candidate, from),
        Change::Counted { candidate, from, .. } => ("step-counts", candidate, from),
        Change::Deposed(node) => match notes.filter(|note| note.ballot().is_some()).find_map(|note| note.vote()) {
            Some((candidate, true)) if !is_pre_vote => ("step-steps-down-and-votes", node, candidate),
            Some((candidate, false)) => ("step-steps-down-and-rejects", node, candidate),
            _ => about_node("step-steps-down", node),
        },
        Change::Stopped(node) => about_node("step-stops", node),
        Change::Started(node) => about_node("step-starts", node),
        Change::Committed { leader, .. } => about_node("step-commits", leader),
        Change::Log(node) if notes.any(|note| note.summary().theme == NoteCategory::Log) => {
            about_node("step-appends", node)
        }
        Change::Cut(node) => about_node("step-truncates", node),
        _ => return None,
    })
}

/// The name of a step in which a node finishes slow work, such as a disk sync, or is busy with it.
const fn work_template((node, note): (ReplicaId, ExtendedNote)) -> Option<NameTemplate> {
    let label_id = match note {
        ExtendedNote::WorkFinished { work: WorkKind::Apply, .. } => "step-applied",
        ExtendedNote::WorkFinished { work: WorkKind::Snapshot, .. } => "step-snapshot-finished",
        ExtendedNote::WorkFinished { .. } => "step-synced",
        ExtendedNote::AcknowledgedSynced { .. } => "step-acknowledges",
        ExtendedNote::TaskQueued { .. } | ExtendedNote::NodeBusy { .. } | ExtendedNote::QueueFull { .. } => "step-busy",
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
    let node_name = language().who(match event.what {
        TraceEventKind::Command(Command::RunNow { event: EventName::Client { client, .. } }) => client_id(client),
        _ => event.replica,
    });
    let task_name = |kind| wording::plain(session, &language().task(kind));
    let timer_name = match event.what {
        TraceEventKind::Delivered { is_wasted: true, .. } => return Some(tr!("step-missed-message", node = node_name)),
        TraceEventKind::Delivered { from, .. } if from == event.replica => {
            return Some(tr!("step-own-fetch", node = node_name));
        }
        TraceEventKind::Delivered { from, summary, .. }
            if summary.traffic() == Traffic::Votes && summary.verdict != Verdict::REQUEST =>
        {
            return Some(sentence(("step-reply", event.replica, from)));
        }
        TraceEventKind::Delivered { from, number, summary, .. } => {
            let rpc_name = summary.kind.rpc().map(|_| namer.name_summary((from, event.replica, number), &summary).name);
            let message_name = match (rpc_name, summary.verdict) {
                (Some(rpc_name), Verdict::REQUEST) => rpc_name,
                (Some(rpc_name), _) => label!("step-response", rpc = rpc_name),
                (None, Verdict::REQUEST) => label!("inspector-request"),
                (None, _) => label!("inspector-response"),
            };
            return Some(tr!("step-message", node = node_name, other = language().who(from), message = message_name));
        }
        TraceEventKind::Fired { event } | TraceEventKind::Command(Command::RunNow { event }) => match event {
            EventName::Timer { timer, .. } => task_name(TaskKind::Timer(timer)),
            EventName::Client { alarm, .. } => client_timer_name(alarm),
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
        matches!(event.what, TraceEventKind::Task { .. } | TraceEventKind::Fired { event: EventName::Task { .. } })
    })?;
    let is_rejected = notes_of(&input.events).any(|note| note.summary().theme == NoteCategory::Refusal)
        && input.events.iter().any(
            |event| matches!(event.what, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused),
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

fn action_name(session: &Session, action: Action) -> Option<Sentence> {
    // The same command starts a node that has been added.
    if let Action::Command(Command::Restart { replica, is_wiped: false }) = action
        && replica.0 < session.base().replicas
    {
        return Some(sentence(("step-restarts", replica, replica)));
    }
    writes::direct_write(action)
        .or_else(|| writes::client_write(session, action))
        .or_else(|| action_template(action).map(sentence))
}

/// The name of an input that is part of a write's story.
fn write_name(session: &Session, change: Option<Change>, input: &Input, facts: &StepFacts) -> Option<Sentence> {
    let rejection = || Some(Rejection::find(&input.events)?.name(facts, wording::words(session).epoch));
    let steps_down = notes_of(&input.events)
        .filter_map(|note| note.role_change())
        .any(|change| change.from == Some(RoleKind::Leader));
    match change {
        Some(Change::Committed { leader, .. }) => writes::commit(leader, facts),
        Some(Change::Deposed(node) | Change::Cut(node)) if steps_down => {
            writes::log_change(tr!("step-steps-down-and", node = language().who(node)), facts)
        }
        Some(Change::Log(node) | Change::Cut(node) | Change::Role(node)) => {
            writes::log_change(language().who(node), facts).or_else(rejection)
        }
        Some(_) => None,
        None => rejection().or_else(|| writes::retry(&input.events, facts)),
    }
}

fn input_name(
    session: &Session,
    namer: &MessageNamer,
    change: Option<Change>,
    input: &Input,
    facts: &StepFacts,
) -> Sentence {
    let trace = input.trace();
    let command_action = trace.events.iter().find_map(|event| match event.what {
        TraceEventKind::Command(command) => Some(command.into()),
        _ => None,
    });
    let notable_sentence = trace
        .action()
        .or(command_action)
        .and_then(|action| action_name(session, action))
        .or_else(|| write_name(session, change, input, facts))
        .or_else(|| change_template(change?, input).map(sentence));
    let trigger_sentence = || {
        queued_input_name(input).or_else(|| trace.events.iter().find_map(|event| trigger_name(session, namer, event)))
    };
    let work_sentence = || trace.notes().find_map(work_template).map(sentence);
    let ends_work = !matches!(input.source, InputSource::Message(_))
        && trace.notes().any(|(_, note)| matches!(note, ExtendedNote::WorkFinished { .. }));
    // A routine step is named after its trigger, unless it finishes slow work such as a disk sync.
    let routine_sentence = || if ends_work { work_sentence() } else { trigger_sentence().or_else(work_sentence) };
    notable_sentence.or_else(routine_sentence).unwrap_or_else(|| tr!("step-task")).capital()
}

/// Names each input of a step, in order. `change_of` classifies the trace of one input.
pub(crate) fn step_name(
    session: &Session,
    namer: &MessageNamer,
    trace: StepTrace<'_>,
    facts: Option<&StepFacts>,
    change_of: impl Fn(&[TraceEvent]) -> Option<Change>,
) -> String {
    let mut inputs = told_inputs(trace);
    let input_count = inputs.len();
    if input_count > SHORT_TEXT_INPUTS_MAX {
        let mut free_places = 1..SHORT_TEXT_INPUTS_MAX;
        inputs.retain(|input| input.is_trigger || change_of(&input.events).is_some() && free_places.next().is_some());
    }
    // The facts are about the whole step, so they cannot be divided among several changes.
    let no_facts = StepFacts::default();
    let facts = facts.unwrap_or(&no_facts);
    let change_count = inputs.iter().filter(|input| change_of(&input.events).is_some()).count();
    let input_facts = if change_count <= 1 { facts } else { &no_facts };
    let names = inputs.iter().map(|input| {
        let name = input_name(session, namer, change_of(&input.events), input, input_facts);
        match facts.wall {
            Some(wall) if input.is_trigger => tr!("step-through-wall", step = name, sent = wall.why_crossed()),
            _ => name,
        }
    });
    let others = (inputs.len() < input_count).then(|| tr!("step-other-inputs", count = input_count - inputs.len()));
    let name = names.chain(others).reduce(|first, second| tr!("step-both", first = first, second = second));
    wording::plain(session, &name.unwrap_or_default())
}

/// The name of an action, without its trace. `None` if it only ran an event early.
pub(super) fn name_of_action(session: &Session, action: Action) -> Option<String> {
    Some(wording::plain(session, &action_name(session, action)?.capital()))
}

pub(super) fn name_of_win(session: &Session, leader: ReplicaId) -> String {
    wording::plain(session, &sentence(("step-wins", leader, leader)).capital())
}
