//! Finds the first heartbeat that a new fault stops. It changes no node, but it explains the timeout that follows.
//!
//! In KRaft, a Fetch and its response serve as the heartbeat.

use super::Session;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet, Traffic, Verdict};
use crate::sim::{Command, EventName, MarkKind, SendOutcome, TraceEvent, TraceEventKind, client_number};

/// A fault that is older than this many steps is not new.
const FAULT_AGE_STEPS_MAX: u64 = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeartbeatObstacle {
    Partition,
    BlockedLink,
    LossyLink,
    ReceiverDown,
}

/// The heartbeats, or the responses to heartbeats, that one fault has stopped in one event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostHeartbeat {
    pub from: ReplicaId,
    pub to: ReplicaSet,
    pub message: MessageSummary<AnyKind>,
    pub obstacle: HeartbeatObstacle,
}

/// One lost message, and the fault that has stopped it.
#[derive(Clone, Copy)]
struct Loss {
    heartbeat: LostHeartbeat,
    /// The position after that fault.
    fault_position: u64,
}

/// A leader repeats unacknowledged entries in place of a heartbeat.
fn is_heartbeat(summary: MessageSummary<AnyKind>) -> bool {
    matches!(summary.traffic(), Traffic::Heartbeats | Traffic::Entries)
}

impl Session {
    /// The latest command before a position that explains why a link has dropped a message.
    fn link_fault(
        &self,
        position: u64,
        (from, to): (ReplicaId, ReplicaId),
        outcome: SendOutcome,
    ) -> Option<(u64, HeartbeatObstacle)> {
        let past_commands = &self.commands()[..self.commands().partition_point(|placed| placed.step < position)];
        let new_commands = past_commands.iter().rev().take_while(|placed| placed.step + FAULT_AGE_STEPS_MAX > position);
        let mut commands = new_commands.map(|placed| (placed.step + 1, placed.command));
        commands.find_map(|(fault_position, command)| {
            let obstacle = match (outcome, command) {
                (SendOutcome::Cut, Command::Partition { groups }) if groups.are_apart(from, to) => {
                    HeartbeatObstacle::Partition
                }
                (SendOutcome::Cut, Command::SetCut { from: sender, to: receiver, is_cut: true })
                    if sender == from && receiver == to =>
                {
                    HeartbeatObstacle::BlockedLink
                }
                (SendOutcome::Lost, Command::SetLink { conditions, .. }) if conditions.loss_ppm > 0 => {
                    HeartbeatObstacle::LossyLink
                }
                _ => return None,
            };
            Some((fault_position, obstacle))
        })
    }

    /// The position after the step in which a node has stopped, if that is recent.
    fn recent_stop(&self, position: u64, node: ReplicaId) -> Option<u64> {
        let past_marks = &self.marks()[..self.marks().partition_point(|mark| mark.step <= position)];
        let mut new_marks = past_marks.iter().rev().take_while(|mark| mark.step + FAULT_AGE_STEPS_MAX > position);
        Some(new_marks.find(|mark| mark.replica == node && mark.kind == MarkKind::Stopped)?.step)
    }

    fn loss_in(&self, position: u64, event: &TraceEvent) -> Option<Loss> {
        let (from, to, summary, (fault_position, obstacle)) = match event.kind {
            TraceEventKind::Sent { to, summary, outcome: outcome @ (SendOutcome::Cut | SendOutcome::Lost), .. } => {
                (event.replica, to, summary, self.link_fault(position, (event.replica, to), outcome)?)
            }
            // A response to a node that has crashed since its request tells nobody anything.
            TraceEventKind::Delivered { from, summary, is_wasted: true, .. } if summary.verdict == Verdict::Request => {
                let stop_position = self.recent_stop(position, event.replica)?;
                (from, event.replica, summary, (stop_position, HeartbeatObstacle::ReceiverDown))
            }
            _ => return None,
        };
        if !is_heartbeat(summary) || client_number(from).is_some() || client_number(to).is_some() {
            return None;
        }
        Some(Loss {
            heartbeat: LostHeartbeat { from, to: ReplicaSet::only(to), message: summary, obstacle },
            fault_position,
        })
    }

    /// The heartbeats that are lost in a step. Those that a command has sent, such as a write, are part of that command.
    fn losses_at(&self, position: u64) -> impl Iterator<Item = Loss> {
        let events = self.trace_at(position).unwrap_or_default();
        let is_command = |event: &TraceEvent| match event.kind {
            TraceEventKind::Command(command) => {
                !matches!(command, Command::RunNow { event: EventName::Delivery { .. } })
            }
            _ => false,
        };
        let events = if events.first().is_some_and(is_command) { &[] } else { events };
        events.iter().filter_map(move |event| self.loss_in(position, event))
    }

    /// The heartbeats that are lost in the step that ends at a position, if their fault has stopped none before.
    #[must_use]
    pub fn first_lost_heartbeat(&self, position: u64) -> Option<LostHeartbeat> {
        let is_first = |loss: &Loss| {
            let mut earlier_losses = (loss.fault_position..position).rev().flat_map(|earlier| self.losses_at(earlier));
            earlier_losses.all(|earlier| earlier.fault_position != loss.fault_position)
        };
        let first = self.losses_at(position).find(is_first)?;
        let is_alike = |loss: &Loss| {
            loss.fault_position == first.fault_position && loss.heartbeat.message.kind == first.heartbeat.message.kind
        };
        let to = self.losses_at(position).filter(is_alike).flat_map(|loss| loss.heartbeat.to.iter()).collect();
        Some(LostHeartbeat { to, ..first.heartbeat })
    }
}
