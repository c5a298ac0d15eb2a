//! Repeats a run by its moves: without one of its faults, with another option, or under the other protocol.
//!
//! Each move is made at its original time, and acts on what it finds, as its button would. A move that finds nothing to
//! do, such as healing a whole network, has not failed.

use super::derive::{Move, MoveKind, is_leader, moves_between};
use super::round::{WAVES_MAX, deliveries};
use super::series::{SeriesKind, is_drop, is_forced_timeout};
use super::side_effects::{drops_at_wall, end_of_linger};
use crate::raft::ReplicaId;
use crate::session::{ActError, Session};
use crate::sim::{Action, ClientOptions, Command, CommandError, EventName, Placed, Sim};
use std::ops::Range;
use std::sync::Arc;

/// Why a move cannot be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hindrance {
    NoLeader,
    /// The node that should time out is the leader.
    AlreadyLeader(ReplicaId),
    NoMessage {
        from: ReplicaId,
        to: ReplicaId,
    },
    Rejected(CommandError),
    /// The repetition is as long as a run may be.
    RunIsFull,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedMove {
    /// The action of the original run.
    pub action: Placed<Action>,
    pub hindrance: Hindrance,
}

/// Gives the action to perform in place of an original one, or `None` to leave it out.
type Substitution<'a> = &'a dyn Fn(&Session, Placed<Action>) -> Option<Action>;

/// How far a session has come in repeating some moves. That session must be at its end whenever it is passed in.
#[derive(Clone, Debug)]
pub struct Repetition {
    moves: Arc<[Move]>,
    /// The positions before and after each move that has had its turn.
    spans: Vec<Range<u64>>,
    failures: Vec<FailedMove>,
    /// How many events have run at the instant of the next move, since the previous one.
    preceding_event_count: u32,
    /// Such a repetition is played for the user, and its tasks and elections need not resemble the original ones.
    has_other_rules: bool,
}

fn pending_events(sim: &Sim) -> impl Iterator<Item = EventName> + use<> {
    sim.pending().into_iter().map(|event| event.name)
}

const fn drop_of(event: EventName) -> Option<Command> {
    let EventName::Delivery { from, to, number, is_copy } = event else { return None };
    Some(Command::Drop { from, to, number, is_copy })
}

/// The event itself if it is pending, or else the next message on its link, or the same timer of its node.
fn counterpart(sim: &Sim, event: EventName) -> Result<EventName, Hindrance> {
    let similar_events = pending_events(sim).filter(|&pending| match (event, pending) {
        _ if event.place() != pending.place() => false,
        (EventName::Delivery { from, .. }, EventName::Delivery { from: sender, .. }) => from == sender,
        (EventName::Timer { timer, .. }, EventName::Timer { timer: armed, .. }) => timer == armed,
        (EventName::Client { alarm, .. }, EventName::Client { alarm: armed, .. }) => alarm == armed,
        _ => false,
    });
    match (similar_events.min_by_key(|&pending| pending != event), event) {
        (None, EventName::Delivery { from, to, .. }) => Err(Hindrance::NoMessage { from, to }),
        (found, _) => Ok(found.unwrap_or(event)),
    }
}

fn election_timer(sim: &Sim, node: ReplicaId) -> Result<EventName, Hindrance> {
    sim.campaign(node).ok_or_else(|| match sim.replica(node) {
        None => Hindrance::Rejected(CommandError::IsDown(node)),
        Some(_) if is_leader(sim, node) => Hindrance::AlreadyLeader(node),
        Some(_) => Hindrance::Rejected(CommandError::NoElectionTimer(node)),
    })
}

/// The node itself if it leads, or else the latest leader, preferably on its side of a partition.
fn nearest_leader(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    let leaders = sim.ids().filter(|&id| is_leader(sim, id));
    leaders.max_by_key(|&id| (id == node, !sim.groups().are_apart(id, node), sim.status(id).map(|status| status.epoch)))
}

/// Performs an action, unless the cluster already is as the action would leave it.
fn perform(session: &mut Session, action: impl Into<Action>) -> Result<(), Hindrance> {
    use CommandError::{IsDown, IsNotHeld, IsNotPaused, IsUp, NothingToHeal};
    let action = action.into();
    match (session.perform_without_undo(action), action.as_command()) {
        (Ok(()) | Err(ActError::Command(NothingToHeal | IsNotPaused(_) | IsNotHeld)), _)
        | (Err(ActError::Command(IsUp(_))), Some(Command::Restart { is_wiped: false, .. }))
        | (Err(ActError::Command(IsDown(_))), Some(Command::Crash { .. })) => Ok(()),
        (Err(ActError::Command(error)), _) => Err(Hindrance::Rejected(error)),
        (Err(_), _) => Err(Hindrance::RunIsFull),
    }
}

impl Repetition {
    /// Repeats some moves of a run in a copy that ends before them.
    pub fn new(moves: Arc<[Move]>) -> Self {
        Self { moves, spans: Vec::new(), failures: Vec::new(), preceding_event_count: 0, has_other_rules: false }
    }

    /// Repeats all moves and scheduled actions of a run in a new cluster with other settings.
    pub fn under_other_rules(original: &Session) -> Self {
        let mut moves = moves_between(original, 0..u64::MAX);
        let last_position = moves.last().map_or(0, Move::end);
        moves.extend(original.scheduled().iter().map(|&plan| Move::scheduled(plan, last_position)));
        Self { has_other_rules: true, ..Self::new(moves.into()) }
    }

    pub fn moves(&self) -> &[Move] {
        &self.moves
    }

    pub fn next_move(&self) -> Option<&Move> {
        self.moves.get(self.spans.len())
    }

    /// The positions in the repetition before and after each move that has had its turn.
    pub fn spans(&self) -> &[Range<u64>] {
        &self.spans
    }

    pub fn failures(&self) -> &[FailedMove] {
        &self.failures
    }

    /// Runs the events up to and including `end_us`, but none that comes after the next move. `None` if the budget ends
    /// first; another call then continues.
    pub fn wait_until(&mut self, session: &mut Session, end_us: u64, event_budget: &mut u64) -> Option<()> {
        let (move_us, event_count) =
            self.next_move().map_or((u64::MAX, 0), |next| (next.at_us(), next.preceding_event_count));
        let end_us = end_us.min(move_us);
        loop {
            let due_us = session.next_due_us();
            if due_us > end_us || due_us == move_us && self.preceding_event_count >= event_count {
                break;
            }
            *event_budget = event_budget.checked_sub(1)?;
            let has_stepped = if self.has_other_rules { session.step() } else { session.step_unseen() };
            if !has_stepped {
                break;
            }
            self.preceding_event_count += u32::from(due_us == move_us);
        }
        session.set_playhead(end_us);
        Some(())
    }

    /// Goes on until `count` moves have had their turn. `None` if the budget ends first; another call then continues.
    pub fn make_moves(&mut self, session: &mut Session, count: usize, event_budget: &mut u64) -> Option<()> {
        while self.spans.len() < count.min(self.moves.len()) {
            self.wait_until(session, u64::MAX, event_budget)?;
            *event_budget = event_budget.checked_sub(1)?;
            self.make_next_move(session, &|_, action| Some(action.command));
        }
        Some(())
    }

    /// Makes the next move at the playhead.
    pub fn make_next_move(&mut self, session: &mut Session, substitute: Substitution<'_>) {
        let moves = Arc::clone(&self.moves);
        let Some(next) = moves.get(self.spans.len()) else { return };
        let start = session.position();
        let originals = match next.kind {
            MoveKind::Round | MoveKind::Waves(_) | MoveKind::DropAll => &next.actions[..1],
            MoveKind::Wall { .. } | MoveKind::Write { .. } => next.series().chosen_actions(),
            MoveKind::Literal => &next.actions,
        };
        if let MoveKind::Wall { drops_all_crossing } = next.kind {
            let walls: Vec<_> = originals.iter().filter_map(|&action| substitute(session, action)).collect();
            let drops = if walls.is_empty() {
                Vec::new()
            } else if drops_all_crossing {
                drops_at_wall(session.sim(), session.playhead_us(), &walls)
            } else {
                next.actions.iter().map(|action| action.command).filter(|&action| is_drop(action)).collect()
            };
            for drop in drops {
                // The wall can go up even if one of these messages has not been sent.
                let _ = perform(session, drop);
            }
        }
        for &original in originals {
            if let Some(action) = substitute(session, original)
                && let Err(hindrance) = self.repeat_action(session, next, action)
            {
                self.failures.push(FailedMove { action: original, hindrance });
            }
        }
        self.spans.push(start..session.position());
        self.preceding_event_count = 0;
    }

    fn repeat_action(&self, session: &mut Session, next: &Move, action: Action) -> Result<(), Hindrance> {
        let sim = session.sim();
        let names_task = matches!(
            action,
            Action::FailTask { .. }
                | Action::Command(Command::Cancel { .. } | Command::RunNow { event: EventName::Task { .. } })
        );
        let commands = match (next.kind, action.as_command()) {
            _ if names_task && self.has_other_rules => return Err(Hindrance::Rejected(CommandError::NoSuchEvent)),
            (MoveKind::Round, _) => deliveries(sim, session.playhead_us(), WAVES_MAX),
            (MoveKind::Waves(count), _) => deliveries(sim, session.playhead_us(), count),
            (MoveKind::DropAll, _) => pending_events(sim).filter_map(drop_of).collect(),
            (MoveKind::Write { ends_linger }, Some(Command::Append { replica, key, value, count })) => {
                match nearest_leader(sim, replica) {
                    Some(leader) => {
                        let write = Command::Append { replica: leader, key, value, count };
                        let linger =
                            if ends_linger { end_of_linger(sim, session.playhead_us(), write.into()) } else { None };
                        [write].into_iter().chain(linger.and_then(|timer| timer.as_command())).collect()
                    }
                    // Under other rules, an election may just take longer, so a client waits for its winner.
                    None if self.has_other_rules && count == 1 && !self.is_clock_stopped(next.at_us()) => {
                        let add_client =
                            sim.clients().is_empty().then(|| Command::AddClient { options: ClientOptions::default() });
                        add_client.into_iter().chain([Command::ClientRequest { client: 0, key, value }]).collect()
                    }
                    None => return Err(Hindrance::NoLeader),
                }
            }
            _ if is_forced_timeout(action) => vec![Command::RunNow { event: election_timer(sim, action.place())? }],
            (_, Some(Command::RunNow { event })) => vec![Command::RunNow { event: counterpart(sim, event)? }],
            (_, Some(Command::Drop { from, to, number, is_copy })) => {
                Vec::from_iter(drop_of(counterpart(sim, (from, to, number, is_copy).into())?))
            }
            _ => return perform(session, action),
        };
        commands.into_iter().try_for_each(|command| perform(session, command))
    }

    /// Whether the user has delivered messages by hand at an instant.
    fn is_clock_stopped(&self, at_us: u64) -> bool {
        self.moves.iter().any(|other| other.at_us() == at_us && other.series().kind == SeriesKind::Deliveries)
    }
}
