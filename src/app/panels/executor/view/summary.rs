//! Says in a few words what a task did: its most important note, and the messages that it sent.

use super::history::PastTask;
use crate::app::common::view::disk_work::format_duration;
use crate::label;
use crate::order::Order;
use crate::raft::{AnyKind, AnyNote, MessageSummary, NoteCategory, ReplicaId, RoleCause, RoleKind, TaskKind, Verdict};
use crate::report::rpc::{MessageId, MessageNamer};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{TraceEventKind, notes_of};

/// How `node`'s list names a peer. A KRaft node that is looking for the leader may send a Fetch to itself.
pub fn peer_name(session: &Session, node: ReplicaId, peer: ReplicaId) -> String {
    if peer == node { label!("executor-itself") } else { wording::plain(session, &language().who(peer)) }
}

/// The time between two moments. The list cuts their times to milliseconds, and this agrees with what it shows.
pub fn time_between(start_us: u64, end_us: u64) -> String {
    let shown_us = (end_us / 1_000).abs_diff(start_us / 1_000) * 1_000;
    format_duration(if shown_us > 0 { shown_us } else { end_us.abs_diff(start_us) })
}

/// A name such as "Fetch request" or "PreVote response".
pub fn message_name(namer: &MessageNamer, id: MessageId, summary: &MessageSummary<AnyKind>) -> String {
    let rpc = namer.name_summary(id, summary).name;
    match (summary.kind.rpc(), summary.verdict) {
        (Some(_), Verdict::Request) => label!("executor-request", rpc = rpc),
        (Some(_), _) => label!("executor-response", rpc = rpc),
        (None, _) => rpc,
    }
}

fn describe_note(session: &Session, task: &PastTask<'_>, note: AnyNote) -> Option<String> {
    let phrases = wording::phrases(session);
    if let Some(change) = note.role_change() {
        let keeps_role = change.from == Some(change.to);
        let label_id = match change.to {
            _ if keeps_role && note.role_cause() == Some(RoleCause::LaterTerm) => "executor-did-enter-term",
            RoleKind::Follower if keeps_role && task.message.is_some() => "executor-did-learn-leader",
            RoleKind::Follower | RoleKind::Unattached if keeps_role => return None,
            RoleKind::Leader => "executor-did-lead",
            RoleKind::Candidate => "executor-did-campaign",
            RoleKind::Prospective => "executor-did-start-pre-vote",
            RoleKind::Follower => "executor-did-follow",
            RoleKind::Unattached => "executor-did-detach",
            RoleKind::Resigned => "executor-did-resign",
        };
        return Some(label!(label_id, term = wording::plain(session, &phrases.term(change.epoch))));
    }
    if let Some(sentence) = phrases.summarise_note(note) {
        return Some(wording::plain(session, &sentence));
    }
    Some(label!(match note.summary().category {
        NoteCategory::Count if matches!(note.vote(), Some((_, false))) => "executor-did-count-rejection",
        NoteCategory::Vote if note.is_pre_vote() => "executor-did-pre-vote",
        NoteCategory::Vote => "executor-did-vote",
        NoteCategory::VoteRefused => "executor-did-refuse",
        NoteCategory::Truncation => "executor-did-truncate",
        _ => return None,
    }))
}

fn describe_sends(session: &Session, namer: &MessageNamer, task: &PastTask<'_>) -> Option<String> {
    let mut sends = task.effects.iter().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, summary, .. } => {
            Some((to, namer.name_summary((event.replica, to, number), &summary).name, summary.verdict))
        }
        _ => None,
    });
    let count = sends.clone().count();
    let (to, rpc, verdict) = sends.clone().next()?;
    let is_one_rpc = sends.all(|(_, name, verdict)| name == rpc && verdict == Verdict::Request);
    let label_id = match (count, verdict) {
        (1, Verdict::Request) if to == task.node => "executor-did-ask-itself",
        (1, Verdict::Request) => "executor-did-send",
        (1, Verdict::Refused) => "executor-did-reject",
        (1, _) => "executor-did-respond",
        _ if is_one_rpc => "executor-did-broadcast",
        _ => "executor-did-send-several",
    };
    Some(label!(label_id, rpc = rpc, node = peer_name(session, task.node, to), count = count))
}

pub fn describe_task(session: &Session, namer: &MessageNamer, task: &PastTask<'_>) -> String {
    let mut notes: Vec<AnyNote> = notes_of(task.effects).collect();
    // A vote says more than the change of term that came with it.
    notes.order_by_key(|note| (note.ballot().is_some(), note.summary().weight));
    let decision = notes.into_iter().rev().find_map(|note| describe_note(session, task, note));
    let follows_delivery =
        task.preceding_event.is_some_and(|event| matches!(event.kind, TraceEventKind::Delivered { .. }));
    match (decision, describe_sends(session, namer, task)) {
        (Some(decision), Some(sends)) => label!("executor-did-both", first = decision, second = sends),
        (Some(text), None) | (None, Some(text)) => text,
        (None, None) => label!(match task.kind {
            TaskKind::PollState if follows_delivery => "executor-did-check-first",
            TaskKind::PollListeners => "executor-did-notify",
            TaskKind::Poll | TaskKind::PollState | TaskKind::Timer(_) if task.message.is_none() => "executor-did-check",
            _ => "executor-did-handle",
        }),
    }
}
