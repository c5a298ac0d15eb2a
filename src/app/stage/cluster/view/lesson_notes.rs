//! Notes for what a lesson says about a node, but its shape cannot show: a timeout, a restart, a slow disk,
//! that it is a broker, or a fact that the sentence asks for.

use super::fact_texts::fact_text;
use super::scene::{Node, Scene};
use crate::app::common::view::disk_work::work_name;
use crate::label;
use crate::lesson::beat::{Fact, NodeNote};
use crate::raft::{ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, TraceEvent, TraceEventKind, WorkKind};

/// For how many events an ordinary restart is noted. One that has lost data stays noted.
const RESTART_EVENTS: u64 = 4;
/// Timeouts within this time count as simultaneous.
const INSTANT_US: u64 = 10_000;
const SECOND_US: u32 = 1_000_000;

/// Whether a timer, rather than a message, has made the node seek votes at this very instant.
fn has_just_timed_out(session: &Session, id: ReplicaId) -> bool {
    let starts_campaign = |event: &TraceEvent| match event.kind {
        TraceEventKind::Note(note) if event.replica == id => note.role_change().is_some_and(|change| {
            matches!(change.to, RoleKind::Candidate | RoleKind::Prospective)
                && change.from != Some(RoleKind::Prospective)
        }),
        _ => false,
    };
    let is_delivery = |event: &TraceEvent| matches!(event.kind, TraceEventKind::Delivered { .. });
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.position());
    past_steps
        .take_while(|(_, trace)| trace.iter().all(|event| event.at_us + INSTANT_US >= session.sim().now_us()))
        .any(|(_, trace)| trace.iter().any(starts_campaign) && !trace.iter().any(is_delivery))
}

fn restart_note(session: &Session, id: ReplicaId) -> Option<String> {
    let mut past_actions = session.commands().iter().rev().skip_while(|action| action.step >= session.position());
    past_actions.find_map(|action| match action.command {
        Command::Restart { replica, is_wiped: true } if replica == id => Some(label!("node-disk-lost")),
        Command::Restart { replica, .. } if replica == id => {
            (action.step + RESTART_EVENTS >= session.position()).then(|| label!("node-restarted"))
        }
        Command::RestartFromBackup { replica } if replica == id => Some(label!("node-from-backup")),
        _ => None,
    })
}

fn slow_disk_note(session: &Session, id: ReplicaId) -> Option<String> {
    let sync_us = session.sim().disk_settings(id).durations.sync_us;
    let seconds = f64::from(sync_us) / f64::from(SECOND_US);
    (sync_us >= SECOND_US).then(|| label!("node-slow-disk", seconds = seconds.to_string()))
}

/// In a KRaft cluster with fixed voters, every other node is a broker.
fn is_broker(session: &Session, id: ReplicaId) -> bool {
    !session.base().protocol.changes_voters() && !session.sim().is_voter(id)
}

pub fn add_lesson_notes(scene: &mut Scene, session: &Session, notes: &[NodeNote]) {
    let sim = session.sim();
    // The story's single server has no elections, and its restarts stand for new machines.
    if sim.replicas() == 1 {
        return;
    }
    for &mut Node { id, ref mut badges, .. } in scene.nodes_mut().filter(|node| sim.replica(node.id).is_some()) {
        let mut lines = if has_just_timed_out(session, id) {
            vec![label!("node-timed-out")]
        } else {
            restart_note(session, id).into_iter().chain(badges.note.take()).collect()
        };
        match slow_disk_note(session, id) {
            Some(note) if badges.work_text == Some(work_name(WorkKind::Sync)) => badges.work_text = Some(note),
            Some(note) if badges.work_text.is_none() && lines.is_empty() => lines.push(note),
            _ => {}
        }
        lines.extend(is_broker(session, id).then(|| label!("node-broker")));
        for note in notes.iter().filter(|note| note.node == id.0 + 1) {
            if note.fact != Fact::Vote || badges.voted_for.is_none() {
                lines.extend(fact_text(note.fact, session, id));
            }
        }
        badges.note = (!lines.is_empty()).then(|| lines.join("\n"));
    }
}
