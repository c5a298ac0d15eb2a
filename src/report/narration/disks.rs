//! The sentences of the [narration](super) about disks that are slow, have stalled or have lost
//! data.

use crate::explain::slow_work::{SlowNodes, Slowness};
use crate::sim::{DiskNote, TraceEvent, WorkKind, disk_notes_of};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// For a cluster that makes no progress because nodes are slow: the cause as a clause, and the advice as a sentence.
pub(super) fn explanation(phrases: Phrases, slow_nodes: SlowNodes) -> (Sentence, Sentence) {
    let (nodes, duration) = (phrases.nodes(slow_nodes.nodes), phrases.duration(slow_nodes.duration_us.into()));
    match slow_nodes.slowness {
        Slowness::Stalled => {
            (tr!("slow-stalled", nodes = nodes, count = slow_nodes.nodes.len()), tr!("slow-end-stall"))
        }
        Slowness::Duration(WorkKind::Apply) => (
            tr!("slow-apply", nodes = nodes, duration = duration, entry_word = phrases.terminology().entry),
            tr!("slow-shorten-apply"),
        ),
        Slowness::Duration(WorkKind::Snapshot) => {
            (tr!("slow-snapshot", nodes = nodes, duration = duration), tr!("slow-shorten-snapshot"))
        }
        Slowness::Duration(_) => (tr!("slow-sync", nodes = nodes, duration = duration), tr!("slow-shorten-sync")),
    }
}

/// Describes the data that a disk lost in a step.
pub(super) fn describe_loss(phrases: Phrases, trace: &[TraceEvent]) -> Option<Sentence> {
    let is_loss = |note| {
        matches!(note, DiskNote::LostUnsynced { .. } | DiskNote::BackupRestored { .. } | DiskNote::LogDamaged { .. })
    };
    disk_notes_of(trace).find(|&(_, note)| is_loss(note)).map(|(id, note)| phrases.disk_note(id, note))
}
