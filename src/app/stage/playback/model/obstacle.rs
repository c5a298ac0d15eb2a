//! Explains why a [skip](super::skip), such as "until the next election", reached its time limit before its target. It
//! also decides whether to offer a longer one.
//!
//! The functions examine the run at that limit, and state only what was observed until then. Their `target` is
//! `None` if the skip was waiting for a node to apply a rule.

use crate::executor::NEVER;
use crate::explain::pause::{pause_denies_quorum, paused_voters};
use crate::explain::{is_running, reach};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::session::{Condition, Jump, Session};
use crate::sim::{Mark, MarkKind, PPM, Sim};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// A cluster has settled after this many of its longest timeouts without an action or a new leader.
const SETTLING_TIMEOUTS: u64 = 5;

/// What kept the run from its target. The last three variants only describe the leadership, if no cause is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// The old leader stepped down before the new one was elected.
    Succession {
        old: ReplicaId,
        new: ReplicaId,
    },
    /// A client keeps writing, so the cluster never becomes idle.
    PeriodicWrites,
    /// Only the pause of these nodes prevents a majority.
    Paused(ReplicaSet),
    NoMajority,
    /// The node that should commit cannot reach a majority.
    InMinority(ReplicaId),
    /// These running voters cannot reach the leader.
    CutOff(ReplicaSet),
    NoLeader,
    SameLeader(ReplicaId),
    /// The last leader that was elected during the skip.
    NewLeader(ReplicaId),
}

/// The [notable events](crate::sim::Mark), such as changes of role, up to the current position.
fn past_marks(session: &Session) -> &[Mark] {
    &session.marks()[..session.marks().partition_point(|mark| mark.step <= session.position())]
}

/// The election wins so far, latest first.
fn election_wins(session: &Session) -> impl Iterator<Item = &Mark> {
    past_marks(session).iter().rev().filter(|mark| matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }))
}

/// The last change of leader, if it came after `start_position` and the old leader had stepped down by then.
fn succession(session: &Session, start_position: u64) -> Option<Obstacle> {
    let mut wins = election_wins(session);
    let (new_win, old_win) = (wins.next().filter(|win| win.step > start_position)?, wins.next()?);
    let mut marks_between =
        past_marks(session).iter().filter(|mark| old_win.step < mark.step && mark.step < new_win.step);
    let end_of_leadership = marks_between.find(|mark| {
        mark.replica == old_win.replica && matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
    })?;
    (end_of_leadership.kind != MarkKind::Stopped && old_win.replica != new_win.replica)
        .then_some(Obstacle::Succession { old: old_win.replica, new: new_win.replica })
}

/// The running voters that cannot reach the leader, if there are any.
fn cut_off(sim: &Sim) -> Option<Obstacle> {
    let (leader, _) = sim.leader()?;
    let unreachable_voters = sim.voters().all().without(reach(sim, leader, sim.voters()));
    let cut_off_voters: ReplicaSet = unreachable_voters.iter().filter(|&id| is_running(sim, id)).collect();
    (!cut_off_voters.is_empty()).then_some(Obstacle::CutOff(cut_off_voters))
}

fn pause(sim: &Sim, node: ReplicaId) -> Option<Obstacle> {
    pause_denies_quorum(sim, node).then(|| Obstacle::Paused(paused_voters(sim, node)))
}

fn in_minority(sim: &Sim, node: ReplicaId) -> Option<Obstacle> {
    let has_majority = is_running(sim, node) && sim.voters().is_majority(reach(sim, node, sim.voters()));
    (!has_majority).then(|| pause(sim, node).unwrap_or(Obstacle::InMinority(node)))
}

fn has_periodic_writes(sim: &Sim) -> bool {
    sim.clients().iter().any(|client| client.every_us() > 0)
}

impl Obstacle {
    /// The obstacle of a skip that began at `start_position`.
    pub fn find(session: &Session, target: Option<Condition>, start_position: u64) -> Self {
        let sim = session.sim();
        let known_cause = match target {
            Some(Condition::Idle) if has_periodic_writes(sim) => Some(Self::PeriodicWrites),
            _ if session.holds(Condition::NoMajority, start_position) => {
                sim.ids().find_map(|id| pause(sim, id)).or(Some(Self::NoMajority))
            }
            // The skip waited for several leaders at once, but one may merely have followed the other.
            Some(Condition::Leaders(2..)) => succession(session, start_position),
            Some(Condition::Idle | Condition::Leaders(1)) => cut_off(sim),
            Some(Condition::Next(Jump::Commit)) => sim.leader().and_then(|(leader, _)| in_minority(sim, leader)),
            // A condition numbers the nodes from 1, and 0 does not name a particular one.
            Some(Condition::Committed { node: node @ 1.., .. }) => in_minority(sim, ReplicaId(node - 1)),
            _ => None,
        };
        known_cause.unwrap_or_else(|| match sim.leader() {
            None => Self::NoLeader,
            Some((leader, _))
                if election_wins(session).any(|win| win.replica == leader && win.step > start_position) =>
            {
                Self::NewLeader(leader)
            }
            Some((leader, _)) => Self::SameLeader(leader),
        })
    }

    pub fn sentence(self, phrases: Phrases) -> Sentence {
        let terminology = phrases.terminology();
        let node_name = |node| phrases.who(node);
        let sentence = match self {
            // `pulls` means KRaft, in which a leader is said to resign.
            Self::Succession { old, new } if terminology.pulls => {
                tr!("skip-resigned", old = node_name(old), new = node_name(new))
            }
            Self::Succession { old, new } => tr!("skip-stepped-down", old = node_name(old), new = node_name(new)),
            Self::PeriodicWrites => tr!("skip-periodic-writes"),
            Self::Paused(nodes) => phrases.about_pause("pause-remark", nodes),
            Self::NoMajority => tr!("skip-no-majority"),
            Self::InMinority(node) => tr!("skip-in-minority", node = node_name(node)),
            Self::CutOff(nodes) => tr!("skip-cut-off", nodes = phrases.nodes(nodes)),
            Self::NoLeader => tr!("skip-no-leader"),
            Self::SameLeader(node) => tr!("skip-same-leader", node = node_name(node)),
            Self::NewLeader(node) => tr!("skip-new-leader", node = node_name(node)),
        };
        sentence.capital()
    }
}

/// Whether the cluster has had time to react to its last change, and no delayed message will disturb it.
fn has_settled(session: &Session) -> bool {
    let (now_us, timeout_us) = (session.playhead_us(), session.base().protocol.longest_timeout_us());
    let last_change_us =
        election_wins(session).next().map(|win| win.at_us).max(session.commands().last().map(|action| action.at_us));
    // A message that the user holds, or that waits for a paused node, does not arrive by itself.
    let has_delayed_message = session.sim().flights().any(|(key, flight)| {
        flight.held.is_none() && flight.paused_arrival_us.is_none() && key.at_us > now_us.saturating_add(timeout_us)
    });
    now_us.saturating_sub(last_change_us.unwrap_or(0)) >= SETTLING_TIMEOUTS * timeout_us && !has_delayed_message
}

/// Whether some link loses a part of its messages, but not all. `PPM` is 100%.
fn loses_messages_at_random(sim: &Sim) -> bool {
    sim.ids().any(|from| sim.ids().any(|to| from != to && (1..PPM).contains(&sim.link(from, to).loss_ppm)))
}

/// Whether anything can still remove the obstacle without a new action of the user.
pub(super) fn can_waiting_help(session: &Session, target: Option<Condition>, obstacle: Obstacle) -> bool {
    let sim = session.sim();
    // Scheduled or recorded actions still lie ahead, and may change anything.
    if !session.scheduled().is_empty()
        || session.commands().last().is_some_and(|action| action.step >= session.position())
    {
        return true;
    }
    let is_about_leaders = matches!(target, Some(Condition::Leaders(_) | Condition::Next(Jump::Election)));
    match obstacle {
        _ if session.next_due_us() == NEVER => false,
        Obstacle::PeriodicWrites => false,
        _ if !has_settled(session) => true,
        Obstacle::Paused(_) | Obstacle::NoMajority | Obstacle::InMinority(_) | Obstacle::CutOff(_) => false,
        Obstacle::NoLeader => true,
        Obstacle::Succession { .. } | Obstacle::SameLeader(_) | Obstacle::NewLeader(_) => {
            // Under a stable leader, only random loss or new writes change anything, and writes cause no election.
            loses_messages_at_random(sim) || has_periodic_writes(sim) && !is_about_leaders
        }
    }
}
