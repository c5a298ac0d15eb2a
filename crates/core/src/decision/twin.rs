//! The state that a node with changed rules would have under the standard ones.
//!
//! A changed rule can act long before it matters: a node forgets its vote, and later votes again. So the node's events
//! are repeated on a *twin*, which follows the standard rules and receives the same messages. Once those messages no
//! longer fit the twin, it starts again from the node's own state.
//!
//! A run can have millions of events, so its older part is repeated in blocks, and the session keeps the result. A
//! block is skipped if the twin equals the node, and neither a command nor a change of its role is near.

use super::replay::Event;
use crate::raft::{Log, Replica, ReplicaId, RoleKind, Status};
use crate::session::{Session, Twin, TwinKey};
use crate::sim::{MarkKind, NodeState, Sim};
use std::collections::BTreeSet;
use std::ops::Range;

const BLOCK_EVENTS: u64 = 300;
/// This many whole blocks before a decision are never skipped.
const RECENT_BLOCKS: u64 = 2;
/// In a run with endless elections, no block can be skipped. The twin therefore starts between one and two times this
/// many changes of role ago.
const ROLE_CHANGES_MIN: usize = 32;

fn stored_log(sim: &Sim, node: ReplicaId) -> Option<&Log> {
    sim.log(node).or_else(|| sim.disk_log(node))
}

/// The length of a node's log and the term of its last entry.
pub(super) fn log_end(sim: &Sim, node: ReplicaId) -> Option<(u64, u32)> {
    stored_log(sim, node).map(|log| (log.end_offset(), log.last_epoch()))
}

pub(super) fn role_and_term(sim: &Sim, node: ReplicaId) -> Option<(RoleKind, u32)> {
    sim.replica(node).map(Replica::status).map(|status| (status.role, status.epoch))
}

/// Whether the twin has all of the node's entries, and perhaps more.
fn extends_log(twin_sim: &Sim, actual_sim: &Sim, node: ReplicaId) -> bool {
    let Some((twin_log, log)) = stored_log(twin_sim, node).zip(stored_log(actual_sim, node)) else { return false };
    let Some(last_offset) = log.end_offset().checked_sub(1) else { return true };
    last_offset < twin_log.start().end_offset
        || twin_log.get(last_offset).is_some_and(|entry| entry.epoch == log.last_epoch())
}

/// Whether the node's messages still fit its twin. The twin may be in a later term, which the node has forgotten.
fn still_fits(twin_sim: &Sim, actual_sim: &Sim, TwinKey { node, is_for_vote }: TwinKey) -> bool {
    let [(twin_role, twin_term), (role, term)] = [twin_sim, actual_sim].map(|sim| role_and_term(sim, node).unzip());
    // A vote request does not depend on the voter's log, so it also fits a twin with entries that the node has lost.
    let has_fitting_log = log_end(twin_sim, node) == log_end(actual_sim, node)
        || is_for_vote && role != Some(RoleKind::Leader) && extends_log(twin_sim, actual_sim, node);
    twin_role == role && twin_term >= term && has_fitting_log
}

/// Takes the twin from one position to another. `None` stands for the node's actual state.
fn follow(session: &Session, key: TwinKey, positions: Range<u64>, mut state: Option<NodeState>) -> Option<NodeState> {
    let node = key.node;
    let mut node_steps = BTreeSet::new();
    session.visit_traces(positions.start + 1, positions.end, &mut |step, trace| {
        node_steps.extend(trace.iter().any(|event| event.replica == node).then_some(step));
    });
    let mut standard_sim: Option<Sim> = None;
    // Before each of the node's events, the twin takes its place in a copy of the cluster and handles that event. The
    // next visit compares the two results, and keeps the twin's state if it still fits.
    session.visit_states(positions.start, positions.end, &mut |actual_sim| {
        if let Some(standard_sim) = standard_sim.take() {
            state = standard_sim.node_state(node).filter(|_| still_fits(&standard_sim, actual_sim, key));
        }
        if node_steps.contains(&(actual_sim.steps() + 1)) {
            let mut twin_sim = actual_sim.with_standard_rules(node, state.take().as_ref());
            standard_sim = Event::at(session, actual_sim.steps()).run(&mut twin_sim).then_some(twin_sim);
        }
    });
    state
}

/// Whether a twin may differ from its node in something that lasts. The disk of a stopped node is not compared.
fn may_differ(actual_sim: &Sim, TwinKey { node, is_for_vote }: TwinKey, state: &NodeState) -> bool {
    let [twin, actual] = [&actual_sim.with_standard_rules(node, Some(state)), actual_sim].map(|sim| {
        let replica = sim.replica(node)?;
        let status = replica.status();
        Some((Status { voted: status.voted.filter(|_| is_for_vote), ..status }, replica.votes(), replica.peers()))
    });
    actual.is_none() || twin != actual
}

/// The twin's state after the first `block_count` blocks.
fn after_blocks(session: &Session, key: TwinKey, block_count: u64) -> Option<NodeState> {
    let own_marks = session
        .marks()
        .iter()
        .filter(|mark| mark.replica == key.node && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped));
    let role_blocks: Vec<u64> = own_marks
        .map(|mark| mark.step.saturating_sub(1) / BLOCK_EVENTS)
        .take_while(|&block| block < block_count)
        .collect();
    let first_block = role_blocks.chunks(ROLE_CHANGES_MIN).skip(1).nth_back(1).map_or(0, |blocks| blocks[0]);
    let sim_after = |blocks| session.after_step(blocks * BLOCK_EVENTS);
    let is_on_the_way = |twin: &Twin| {
        twin.blocks.start == first_block
            && twin.blocks.end <= block_count
            && sim_after(twin.blocks.end).is_some_and(|sim| sim.digests() == twin.digests)
    };
    let known_twin = session.twins.get(key).filter(is_on_the_way);
    let (next_block, mut state) = known_twin.map_or((first_block, None), |twin| (twin.blocks.end, twin.state));
    if next_block < block_count {
        let command_blocks = session.commands().iter().map(|placed| placed.step / BLOCK_EVENTS);
        let eventful: BTreeSet<u64> = command_blocks.chain(role_blocks).flat_map(|block| [block, block + 1]).collect();
        for block in next_block..block_count {
            if state.is_some() || eventful.contains(&block) {
                state = follow(session, key, block * BLOCK_EVENTS..(block + 1) * BLOCK_EVENTS, state)
                    .filter(|state| sim_after(block + 1).is_some_and(|sim| may_differ(&sim, key, state)));
            }
        }
        session.twins.put(
            key,
            Twin { blocks: first_block..block_count, digests: sim_after(block_count)?.digests(), state: state.clone() },
        );
    }
    state
}

/// The state that a node would have at a position under the standard rules. `None` stands for its actual state.
pub(super) fn twin_state(session: &Session, key: TwinKey, position: u64) -> Option<NodeState> {
    let old_blocks = (position / BLOCK_EVENTS).saturating_sub(RECENT_BLOCKS);
    follow(session, key, old_blocks * BLOCK_EVENTS..position, after_blocks(session, key, old_blocks))
}
