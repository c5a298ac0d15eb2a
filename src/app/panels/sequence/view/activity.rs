//! What the sequence diagram shows of slow nodes: a bar while a node syncs its disk, applies entries or writes a
//! snapshot, and the timers that are overdue because the node is busy.

use super::content::Sequence;
use crate::app::common::view::disk_work::{Progress, format_duration, work_name};
use crate::label;
use crate::raft::{ReplicaId, TaskKind};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{DiskNote, MarkKind, WorkKind, disk_notes_of};

/// A sync, an apply or a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkSpan {
    pub node: ReplicaId,
    kind: WorkKind,
    /// Whether the node can run no other task meanwhile.
    pub is_blocking: bool,
    /// The steps that begin and end it; `None` outside the diagram.
    pub start_step: Option<u64>,
    pub end_step: Option<u64>,
    pub text: String,
}

impl WorkSpan {
    pub fn covers(&self, step: u64) -> bool {
        self.start_step.is_none_or(|start_step| start_step <= step)
            && self.end_step.is_none_or(|end_step| step < end_step)
    }
}

/// The timer of a busy node that has been due for the longest time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingTimer {
    pub node: ReplicaId,
    pub due_us: u64,
    pub text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    pub spans: Vec<WorkSpan>,
    pub timers: Vec<WaitingTimer>,
}

/// The work that begins or ends within some steps.
fn work_spans(session: &Session, first_step: u64, last_step: u64) -> Vec<WorkSpan> {
    let mut spans: Vec<WorkSpan> = Vec::new();
    for (step, trace) in session.traces().filter(|(step, _)| (first_step..=last_step).contains(step)) {
        for (node, note) in disk_notes_of(trace) {
            if let DiskNote::WorkStarted { work: kind, is_blocking, .. } = note {
                spans.push(WorkSpan {
                    node,
                    kind,
                    is_blocking,
                    start_step: Some(step),
                    end_step: None,
                    text: work_name(kind),
                });
            } else if let DiskNote::WorkFinished { work: kind, duration_us } = note {
                let text = format!("{} {}", work_name(kind), format_duration(duration_us));
                match spans.iter_mut().find(|span| (span.node, span.kind, span.end_step) == (node, kind, None)) {
                    Some(span) => (span.end_step, span.text) = (Some(step), text),
                    None => {
                        // The work began before the diagram, so only the state before this step says whether it
                        // blocked.
                        let work_before = session.after_step(step - 1).map(|sim| sim.node_work(node, sim.now_us()));
                        let is_blocking = work_before.and_then(|work| work.busy).is_some_and(|work| work.kind == kind);
                        spans.push(WorkSpan { node, kind, is_blocking, start_step: None, end_step: Some(step), text });
                    }
                }
            }
        }
        // A node that stops abandons its work. Stops are among the session's marks, which are sorted by step.
        let marks = &session.marks()[session.marks().partition_point(|mark| mark.step < step)..];
        for stop_mark in marks.iter().take_while(|mark| mark.step == step).filter(|mark| mark.kind == MarkKind::Stopped)
        {
            for span in spans.iter_mut().filter(|span| span.node == stop_mark.replica) {
                span.end_step.get_or_insert(step);
            }
        }
    }
    spans
}

impl Activity {
    /// The work during the events of `sequence`, including work that is still in progress, and the overdue timers.
    pub fn of(session: &Session, sequence: &Sequence) -> Self {
        let (Some(first_event), Some(last_event)) = (sequence.events.first(), sequence.events.last()) else {
            return Self::default();
        };
        let (sim, now_us) = (session.sim(), session.playhead_us());
        let mut activity = Self { spans: work_spans(session, first_event.step, last_event.step), timers: Vec::new() };
        for node in sim.ids() {
            let node_work = sim.node_work(node, now_us);
            for (work, is_blocking) in [(node_work.busy, true), (node_work.background_sync, false)] {
                let Some(work) = work else { continue };
                let (kind, text) = (work.kind, Progress::of(work, now_us).text);
                let mut current_spans = activity.spans.iter_mut().filter(|span| span.covers(sequence.here));
                match current_spans.find(|span| (span.node, span.kind) == (node, kind)) {
                    Some(span) => span.text = text,
                    None => activity.spans.push(WorkSpan {
                        node,
                        kind,
                        is_blocking,
                        start_step: None,
                        end_step: None,
                        text,
                    }),
                }
            }
            let overdue_timer = node_work.ready.iter().find(|task| matches!(task.kind, TaskKind::Timer(_)));
            activity.timers.extend(overdue_timer.filter(|_| node_work.busy.is_some()).map(|task| {
                let timer_name = wording::plain(session, &language().task(task.kind));
                WaitingTimer { node, due_us: task.due_us, text: label!("sequence-waiting", timer = timer_name) }
            }));
        }
        activity
    }
}
