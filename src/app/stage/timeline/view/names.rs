//! The short name of an event: the user's action, or else its change, or else what triggered it.

use crate::app::common::view::flights::subject_of;
use crate::app::common::view::rpc::Namer;
use crate::app::common::view::wording::{self, language};
use crate::explain::Change;
use crate::label;
use crate::raft::{NoteCategory, ReplicaId, StateMachineRequest, TaskKind, Verdict};
use crate::session::Session;
use crate::sim::{
    Action, ClientTimer, Command, EventName, ExtendedNote, StepTrace, TraceEvent, TraceEventKind, WorkKind,
    client_number,
};

/// The Fluent id of a name, its node, and the other node that it concerns.
type Name = (&'static str, ReplicaId, ReplicaId);

fn command_name(command: Command) -> Option<Name> {
    let id = match command {
        Command::RunNow { .. } => return None,
        Command::Crash { .. } => "timeline-crashes",
        Command::Restart { is_wiped: true, .. } => "timeline-wiped",
        Command::Restart { .. } => "timeline-starts",
        Command::Pause { .. } => "timeline-pauses",
        Command::Resume { .. } => "timeline-resumes",
        Command::Shutdown { .. } => "timeline-shutdown",
        Command::Resign { .. } => "timeline-resign",
        Command::Transfer { .. } => "timeline-transfer",
        Command::ChangeMembers { .. } => "timeline-membership",
        Command::Upgrade { .. } => "timeline-upgrade",
        Command::TakeSnapshot { .. } => "timeline-snapshot",
        Command::Append { .. }
        | Command::ClientRequest { .. }
        | Command::Ask { ask: StateMachineRequest::Add { .. }, .. } => "details-write",
        Command::ClientRead { .. } | Command::Ask { ask: StateMachineRequest::Read { .. }, .. } => "timeline-read",
        Command::Ask { ask: StateMachineRequest::Register, .. } => "timeline-session",
        Command::AddClient { .. } => "timeline-client",
        Command::SetRate { every_us: 0, .. } => "timeline-writes-stop",
        Command::SetRate { .. } => "timeline-writes",
        Command::Partition { groups } if groups.last() > 0 => "caption-partition",
        Command::Partition { .. } => "timeline-partition-ends",
        Command::Heal => "timeline-heals",
        Command::SetCut { from, to, is_cut: true } => return Some(("timeline-blocked", to, from)),
        Command::SetCut { from, to, .. } => return Some(("timeline-restored", to, from)),
        Command::SetLink { .. } => "timeline-link",
        Command::Drop { from, to, .. } => return Some(("timeline-dropped", to, from)),
        Command::SetHeld { from, to, is_held: true, .. } => return Some(("timeline-held", to, from)),
        Command::SetHeld { from, to, .. } => return Some(("timeline-released", to, from)),
        Command::Duplicate { from, to, .. } => return Some(("timeline-duplicated", to, from)),
        Command::Delay { from, to, .. } | Command::PushBack { event: EventName::Delivery { from, to, .. }, .. } => {
            return Some(("timeline-delayed", to, from));
        }
        Command::Swap { .. } => "timeline-swapped",
        Command::PushBack { event: EventName::Task { .. }, .. } => "timeline-task-delayed",
        Command::PushBack { .. } | Command::SetTimeout { .. } => "timeline-timer-set",
        Command::SpaceTimers { apart_us: 0 } => "timeline-aligned",
        Command::SpaceTimers { .. } => "timeline-staggered",
        Command::SetClock { .. } => "timeline-clock",
        Command::Cancel { .. } => "timeline-cancelled",
        Command::Edit { .. } => "timeline-edited",
        Command::NumberEntries => "timeline-logs",
    };
    Some((id, command.place(), command.place()))
}

#[deny(clippy::wildcard_enum_match_arm)]
fn action_name(action: Action) -> Option<Name> {
    let id = match action {
        Action::Command(command) => return command_name(command),
        Action::SetSyncInterval { .. } => "timeline-sync-interval",
        Action::SetDurations { .. } => "timeline-durations",
        Action::StallDisk { duration_us: 0, .. } => "timeline-stall-ends",
        Action::StallDisk { .. } => "timeline-stall",
        Action::TakeBackup { .. } => "timeline-backup",
        Action::RestartFromBackup { .. } => "timeline-from-backup",
        Action::RestartTruncated { .. } => "timeline-damaged",
        Action::FailTask { .. } => "timeline-task-failed",
        Action::Reseed { .. } => "timeline-seed",
        _ => return None,
    };
    Some((id, action.place(), action.place()))
}

fn change_name(change: Change, trace: &[TraceEvent]) -> Option<Name> {
    let is_pre_vote = trace.iter().any(|event| matches!(event.what, TraceEventKind::Note(note) if note.is_pre_vote()));
    let is_timeout = matches!(subject_of(trace), Some(EventName::Timer { .. }));
    let alone = |id, node| (id, node, node);
    Some(match change {
        Change::Elected { leader, .. } => alone("timeline-wins", leader),
        Change::Campaigns(node) if is_timeout => alone("timeline-times-out", node),
        Change::Campaigns(node) => alone("timeline-campaigns", node),
        Change::Vote { by, to, is_yes: false } => ("timeline-rejects", by, to),
        Change::Vote { by, to, .. } if is_pre_vote => ("timeline-pre-votes", by, to),
        Change::Vote { by, to, .. } => ("timeline-votes", by, to),
        Change::Counted { candidate, from, is_yes: false } => ("timeline-counts-rejection", candidate, from),
        Change::Counted { candidate, from, .. } if is_pre_vote => ("timeline-counts-pre-vote", candidate, from),
        Change::Counted { candidate, from, .. } => ("timeline-counts", candidate, from),
        Change::Deposed(node) => alone("timeline-steps-down", node),
        Change::Stopped(node) => alone("timeline-stops", node),
        Change::Started(node) => alone("timeline-starts", node),
        Change::Committed { leader, .. } => alone("timeline-commits", leader),
        Change::Log(node)
            if trace.iter().any(
                |it| matches!(it.what, TraceEventKind::Note(note) if note.summary().theme == NoteCategory::Log),
            ) =>
        {
            alone("timeline-appends", node)
        }
        Change::Cut(node) => alone("timeline-truncates", node),
        _ => return None,
    })
}

const fn work_name((node, note): (ReplicaId, ExtendedNote)) -> Option<Name> {
    let id = match note {
        ExtendedNote::WorkFinished { work: WorkKind::Apply, .. } => "timeline-applied",
        ExtendedNote::WorkFinished { work: WorkKind::Snapshot, .. } => "timeline-snapshot",
        ExtendedNote::WorkFinished { .. } => "timeline-synced",
        ExtendedNote::AcknowledgedSynced { .. } => "timeline-acknowledges",
        ExtendedNote::TaskQueued { .. } | ExtendedNote::NodeBusy { .. } | ExtendedNote::QueueFull { .. } => {
            "timeline-busy"
        }
        _ => return None,
    };
    Some((id, node, node))
}

fn participant(session: &Session, id: ReplicaId) -> String {
    if client_number(id).is_some() { label!("page-client") } else { wording::short_node_name(session, id) }
}

/// The name of a delivery, a timer or a task.
fn trigger_name(session: &Session, namer: &Namer, event: &TraceEvent) -> Option<String> {
    let node = participant(session, event.replica);
    let task = |kind| wording::plain(session, &language().task(kind));
    let trigger = match event.what {
        TraceEventKind::Delivered { from, number, summary, .. } => {
            let rpc = summary.kind.rpc().map(|_| namer.summary((from, event.replica, number), &summary).name);
            let message = match (rpc, summary.verdict) {
                (Some(rpc), Verdict::REQUEST) => rpc,
                (Some(rpc), _) => label!("timeline-response", rpc = rpc),
                (None, Verdict::REQUEST) => label!("inspector-request"),
                (None, _) => label!("inspector-response"),
            };
            return Some(label!(
                "timeline-message",
                node = node,
                other = participant(session, from),
                message = message
            ));
        }
        TraceEventKind::Fired { event } | TraceEventKind::Command(Command::RunNow { event }) => match event {
            EventName::Timer { timer, .. } => task(TaskKind::Timer(timer)),
            EventName::Client { alarm: ClientTimer::Timeout, .. } => label!("timer-timeout"),
            EventName::Client { alarm: ClientTimer::Retry, .. } => label!("timer-retry"),
            EventName::Client { alarm: ClientTimer::Next, .. } => label!("timer-next-request"),
            EventName::Delivery { .. } | EventName::Task { .. } => return None,
        },
        TraceEventKind::Task { kind, .. } => task(kind),
        TraceEventKind::Sent { .. } => return Some(label!("timeline-sends", node = node)),
        _ => return None,
    };
    Some(label!("timeline-trigger", node = node, trigger = trigger))
}

pub(crate) fn short_name(session: &Session, namer: &Namer, change: Option<Change>, trace: StepTrace<'_>) -> String {
    let text =
        |(id, node, other): Name| label!(id, node = participant(session, node), other = participant(session, other));
    let command = trace.events.iter().find_map(|event| match event.what {
        TraceEventKind::Command(command) => Some(command.into()),
        _ => None,
    });
    let notable = trace.action().or(command).and_then(action_name).or_else(|| change_name(change?, trace.events));
    let trigger = || trace.events.iter().find_map(|event| trigger_name(session, namer, event));
    let work = || trace.notes().find_map(work_name).map(text);
    let ends_work = trace.notes().any(|(_, note)| matches!(note, ExtendedNote::WorkFinished { .. }));
    let routine = || if ends_work { work() } else { trigger().or_else(work) };
    notable.map(text).or_else(routine).unwrap_or_else(|| label!("timeline-task"))
}
