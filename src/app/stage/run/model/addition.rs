//! *Add node*: all the steps that make a new node a voter.
//!
//! The steps are simulated ahead on a copy of the run, and are added to its history only if they succeed. Playback then
//! shows them like any other events.
//!
//! A simulation cannot grow, so the new node is a *reserve* node: one that has been part of it from the beginning, but
//! is hidden until it starts. A run that has no such node is first replayed with one.

use super::membership::Membership;
use crate::app::common::view::wording;
use crate::app::stage::cluster::view::scene::next_value;
use crate::explain::stall::{Cause, without_quorum};
use crate::raft::{Family, MemberChange, Payload, REPLICAS_MAX, Replica, ReplicaId, ReplicaSet};
use crate::session::{ActError, Session};
use crate::sim::Command;
use crate::text::Sentence;
use crate::{label, tr};

/// How many of the longest timeouts the whole addition may take.
const TIMEOUTS_MAX: u64 = 20;
/// After how many of them an unanswered request is repeated.
const RETRY_TIMEOUTS: u64 = 4;
/// How many events are simulated ahead at most.
const EVENTS_MAX: u64 = 100_000;
/// The most events, over all branches, that can be replayed to reserve a node without freezing the page.
const REPLAYED_EVENTS_MAX: u64 = 1_000_000;

/// The event that the addition is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Election,
    /// The leader's first commit in its term.
    FirstCommit,
    CatchUp,
    /// The commit of the new configuration.
    Configuration,
}

/// Why no node can be added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdditionRefusal {
    /// The cluster has the maximum number of nodes.
    Full,
    FixedVoters,
    Partitioned,
    NoQuorum,
    /// The run is too long to be replayed with a reserve node.
    TooLong,
    /// The simulation did not get past this phase within its limits.
    Stuck(Phase),
    Rejected(ActError),
}

impl From<ActError> for AdditionRefusal {
    fn from(error: ActError) -> Self {
        Self::Rejected(error)
    }
}

impl AdditionRefusal {
    #[must_use]
    pub fn text(&self, session: &Session) -> String {
        match self {
            Self::Full => label!("add-node-full", count = REPLICAS_MAX),
            // In KRaft, whose followers pull entries, fixed voters are called a static quorum.
            Self::FixedVoters if wording::words(session).pulls => label!("add-node-static-quorum"),
            Self::FixedVoters => label!("add-node-fixed-voters"),
            Self::Partitioned => label!("add-node-partitioned"),
            Self::NoQuorum => label!("add-node-no-quorum"),
            Self::TooLong => label!("add-node-too-long"),
            Self::Stuck(Phase::Election) => label!("add-node-no-leader"),
            Self::Stuck(Phase::CatchUp) => label!("add-node-no-catch-up"),
            Self::Stuck(Phase::FirstCommit | Phase::Configuration) => label!("add-node-no-commit"),
            Self::Rejected(error) => wording::plain(session, &wording::action_error(error)),
        }
    }
}

/// The plan of a successful addition, from which the headline reports its progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Addition {
    pub node: ReplicaId,
    /// Each phase, with the position at which it begins.
    phases: Vec<(u64, Phase)>,
    /// The position at which the new configuration is committed.
    pub end_position: u64,
}

impl Addition {
    /// Starts a node in a copy of the run, and returns the copy at that moment, with the remaining steps ahead of it.
    pub fn plan(session: &Session) -> Result<(Session, Self), AdditionRefusal> {
        check_preconditions(session)?;
        let mut session_with_node = session.clone();
        let node = session_with_node.start_new_node()?;
        let try_plan = |is_learner_first| {
            let (mut lookahead, mut addition) =
                (session_with_node.clone(), Self { node, phases: Vec::new(), end_position: 0 });
            addition.simulate(&mut lookahead, is_learner_first)?;
            lookahead.seek(session_with_node.position());
            Ok((lookahead, addition))
        };
        // On a slow network, a Raft leader gives up on a joining node. A learner has no deadline for catching up.
        match try_plan(/* is_learner_first */ false) {
            Err(AdditionRefusal::Stuck(Phase::CatchUp)) if is_raft(session) => try_plan(true),
            outcome => outcome,
        }
    }

    /// Runs until the node is a voter, sends each request when it is due, and records the phases. With
    /// `is_learner_first`, the node joins as a learner and is then promoted.
    fn simulate(&mut self, session: &mut Session, is_learner_first: bool) -> Result<(), AdditionRefusal> {
        let timeout_us = session.base().protocol.longest_timeout_us();
        let (deadline_us, last_position) =
            (session.playhead_us() + TIMEOUTS_MAX * timeout_us, session.position() + EVENTS_MAX);
        // The last request, with the leader that received it, and the time at which it was sent. It is sent again only
        // if the leader or its term changes, or after `RETRY_TIMEOUTS`.
        let mut last_request = None;
        loop {
            let Some((phase, request)) = next_step(session, self.node, is_learner_first) else {
                self.end_position = session.position();
                return Ok(());
            };
            if self.phases.last().is_none_or(|&(_, last_phase)| last_phase != phase) {
                self.phases.push((session.position(), phase));
            }
            let (now_us, current_request) = (session.playhead_us(), (session.leader(), request));
            let is_pending = last_request.is_some_and(|(sent_request, at_us)| {
                sent_request == current_request && now_us < at_us + RETRY_TIMEOUTS * timeout_us
            });
            if !is_pending && let Some(request) = request {
                session.perform_without_undo(request)?;
                last_request = Some((current_request, now_us));
            } else if now_us > deadline_us || session.position() > last_position || !session.step() {
                return Err(AdditionRefusal::Stuck(phase));
            }
        }
    }

    /// The phase at a position; `None` before the addition and after it.
    #[must_use]
    pub fn phase_at(&self, position: u64) -> Option<Phase> {
        let latest_phase = self.phases.iter().rfind(|&&(start_position, _)| start_position <= position);
        latest_phase.filter(|_| position < self.end_position).map(|&(_, phase)| phase)
    }

    /// Says what the addition is waiting for at a position.
    #[must_use]
    pub fn headline(&self, position: u64) -> Option<Sentence> {
        let message_id = match self.phase_at(position)? {
            Phase::Election => "add-node-election",
            Phase::FirstCommit => "add-node-first-commit",
            Phase::CatchUp => "add-node-catch-up",
            Phase::Configuration => "add-node-configuration",
        };
        Some(tr!(message_id, node = wording::language().who(self.node)).capital())
    }
}

/// Rejects an addition that is known to fail without simulating it.
pub(super) fn check_preconditions(session: &Session) -> Result<(), AdditionRefusal> {
    let (sim, protocol) = (session.sim(), &session.base().protocol);
    let count_events = || session.branches().iter().map(|branch| branch.length).sum::<u64>();
    let has_custom_quorum_sizes = protocol.quorum().is_some();
    if sim.replicas() == REPLICAS_MAX {
        Err(AdditionRefusal::Full)
    } else if !protocol.changes_voters() || has_custom_quorum_sizes {
        Err(AdditionRefusal::FixedVoters)
    } else if sim.groups().last() > 0 {
        Err(AdditionRefusal::Partitioned)
    } else if without_quorum(sim).is_some_and(|stall| matches!(stall.cause, Cause::TooFewRunning { .. })) {
        Err(AdditionRefusal::NoQuorum)
    } else if sim.next_reserve().is_none() && count_events() > REPLAYED_EVENTS_MAX {
        Err(AdditionRefusal::TooLong)
    } else {
        Ok(())
    }
}

/// The current phase and the request that advances it, if one is due. `None` once the node's membership is committed.
fn next_step(session: &Session, node: ReplicaId, is_learner_first: bool) -> Option<(Phase, Option<Command>)> {
    let sim = session.sim();
    let membership = Membership::of(session).filter(|membership| !sim.is_paused(membership.leader));
    let leader = membership.as_ref().and_then(|membership| sim.replica(membership.leader));
    let Some((membership, leader)) = membership.zip(leader) else {
        return Some((Phase::Election, None));
    };
    let (log_end, commit_index) = (leader.log().end_offset(), leader.status().committed.unwrap_or(0));
    // A leader accepts no change before it has committed an entry of its term. If it has none yet, write one.
    if let Some(offset) = membership.awaited_offset {
        let write = Command::Append { replica: membership.leader, key: 0, value: next_value(sim), count: 1 };
        return Some((Phase::FirstCommit, (log_end <= offset).then_some(write)));
    }
    let has_uncommitted_configuration = (commit_index..log_end)
        .filter_map(|offset| leader.log().get(offset))
        .any(|entry| is_configuration(entry.payload));
    if membership.voters.contains(node) {
        return has_uncommitted_configuration.then_some((Phase::Configuration, None));
    }
    // A Raft leader that is asked to add a new node first brings it up to date, so it can be asked at once. A KRaft
    // observer or a Raft learner must already have the committed entries.
    let is_new_raft_node = is_raft(session) && !membership.learners.contains(node);
    let is_ready = is_new_raft_node || sim.status(node).is_some_and(|status| status.end_offset >= commit_index);
    let change = if is_new_raft_node && is_learner_first { MemberChange::Learn } else { MemberChange::Add };
    Some((
        Phase::CatchUp,
        (is_ready && !has_uncommitted_configuration).then(|| membership.change_command(change, ReplicaSet::only(node))),
    ))
}

fn is_raft(session: &Session) -> bool {
    session.base().protocol.family() == Family::PAPER
}

const fn is_configuration(payload: Payload) -> bool {
    matches!(payload, Payload::Members { .. } | Payload::Voters { .. })
}
