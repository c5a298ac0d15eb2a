//! Answers questions about the state of a cluster, such as why an entry is not committed.
//!
//! An answer is a reason code with the values that determine it. The values come from the cluster's state or from the
//! trace of a step, and are never estimated.

use super::answer::QuestionAnswer;
use super::election::{group_by_electability, prospect};
use super::entry::{commit_status, entry_at};
use crate::raft::{AnyNote, NoteCategory, ReplicaId, TaskKind, Verdict};
use crate::sim::{Sim, TraceEvent, TraceEventKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// Why is the entry at this offset not committed?
    WhyNotCommitted { offset: u64 },
    /// Why did `by` reject the request to which this message responds?
    WhyRefused {
        by: ReplicaId,
        to: ReplicaId,
        /// The response's sequence number on its link.
        number: u32,
    },
    /// Why can no node be elected now?
    WhyNobodyElected,
    /// Why can this node not be elected now?
    WhyNotElected { replica: ReplicaId },
}

/// Answers a question at the time `now_us`, in global microseconds, which may be later than the last step.
/// `recent_traces` are the retained traces of the preceding steps, newest first.
#[must_use]
pub fn ask<'a>(
    sim: &Sim,
    now_us: u64,
    recent_traces: impl IntoIterator<Item = &'a [TraceEvent]>,
    question: Question,
) -> QuestionAnswer {
    match question {
        Question::WhyRefused { by, to, number } => {
            let sends_response = |event: &TraceEvent| {
                event.replica == by
                    && matches!(event.kind, TraceEventKind::Sent { to: receiver, number: sent_number, .. }
                        if (receiver, sent_number) == (to, number))
            };
            let mut recent_traces = recent_traces.into_iter();
            let Some(trace) = recent_traces.find(|trace| trace.iter().any(sends_response)) else {
                return QuestionAnswer::Forgotten;
            };
            let is_rejection = |event: &TraceEvent| match event.kind {
                TraceEventKind::Sent { summary, .. } => summary.verdict == Verdict::Refused,
                _ => false,
            };
            let mut events_before_tasks =
                trace.iter().take_while(|event| !matches!(event.kind, TraceEventKind::Task { .. }));
            if !events_before_tasks.any(|event| sends_response(event) && is_rejection(event)) {
                // A step can reject several requests, but each of its tasks handles at most one.
                let mut tasks = trace.split(|event| matches!(event.kind, TraceEventKind::Task { .. }));
                return why_refused(tasks.find(|task| task.iter().any(sends_response)).unwrap_or(trace), by);
            }
            // The rejection was sent before any task ran, so it had been waiting for a disk sync. Its reason is in the
            // earlier step that handled the request.
            let receives_request = |event: &TraceEvent| match event.kind {
                TraceEventKind::Delivered { from, .. } | TraceEventKind::Task { kind: TaskKind::Message(from), .. } => {
                    (event.replica, from) == (by, to)
                }
                _ => false,
            };
            let mut reasons =
                recent_traces.filter(|trace| trace.iter().any(receives_request)).map(|trace| why_refused(trace, by));
            reasons.find(|reason| *reason != QuestionAnswer::NotRefused).unwrap_or(QuestionAnswer::Forgotten)
        }
        Question::WhyNotCommitted { offset } => {
            entry_at(sim, offset).map_or(QuestionAnswer::NoSuchEntry, |entry| commit_status(sim, offset, entry))
        }
        Question::WhyNotElected { replica } => prospect(sim, now_us, replica).because,
        Question::WhyNobodyElected => group_by_electability(sim, now_us),
    }
}

/// The reason that a node noted for a rejection in this step.
fn why_refused(trace: &[TraceEvent], rejecter: ReplicaId) -> QuestionAnswer {
    let is_refusal =
        |note: &AnyNote| matches!(note.summary().category, NoteCategory::Refusal | NoteCategory::VoteRefused);
    let note = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) if event.replica == rejecter && is_refusal(&note) => Some(note),
        _ => None,
    });
    note.map_or(QuestionAnswer::NotRefused, |note| QuestionAnswer::Refused { by: rejecter, note })
}
