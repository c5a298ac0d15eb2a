//! Makes one move of the original in the rerun, at the corresponding nodes.

use super::Rerun;
use super::failures::is_lasting_request;
use crate::explain::{acting_leader, connected_leader, is_leader};
use crate::moves::correspondence::{Trade, harms_node};
use crate::moves::derive::MoveKind;
use crate::moves::deviation::{DeviationKind, Failure, Parting, Renumbering};
use crate::moves::elections::{Divide, can_change_leader};
use crate::moves::pause::Pause;
use crate::moves::perform::{Hindrance, adapt, chosen_commands, drop_crossing_messages, perform};
use crate::moves::round::{WAVES_MAX, deliveries};
use crate::moves::series::{is_forced_timeout, starts_something};
use crate::moves::side_effects::catch_up;
use crate::moves::turns::IntendedMove;
use crate::raft::{Family, ReplicaId};
use crate::session::Session;
use crate::sim::{Command, CommandError, EventName, Placed};

impl Rerun {
    pub(super) fn make_move(&mut self, session: &mut Session, intended: &IntendedMove, event_budget: &mut u64) {
        self.prepare_move(session, intended, event_budget);
        let (commands, renumber) =
            (chosen_commands(&intended.original), |command| self.correspondence.command(command));
        let walls: Vec<_> = commands.iter().map(|placed| renumber(placed.command)).collect();
        drop_crossing_messages(session, &intended.original, &walls, renumber);
        for &placed in commands {
            if let Err(failure) = self.repeat_command(session, intended, placed, event_budget) {
                self.record_failure(session, placed, failure);
            }
        }
        self.pause = Pause::START;
    }

    /// Brings the correspondence up to date for a move. Before a fault, the rerun gets the time to elect a leader if
    /// the original has one, and the runs part unless their roles are then the same.
    fn prepare_move(&mut self, session: &mut Session, intended: &IntendedMove, event_budget: &mut u64) {
        let Some(roles) = intended.roles else { return };
        let fault = chosen_commands(&intended.original).iter().find(|placed| harms_node(placed.command));
        if fault.is_some() && roles.leader.is_some() {
            self.await_result(session, event_budget, |sim| acting_leader(sim).is_some());
        }
        let leaders = [roles.leader, acting_leader(session.sim())];
        if !leaders.contains(&None) && can_change_leader(intended.original.series().main_command()) {
            self.divide(session, Divide { positions: [intended.original.start(), session.position()], leaders });
        }
        if let (Err(parting), Some(&fault)) = (self.correspondence.match_roles(session.sim(), roles), fault) {
            self.part(session, fault, parting);
        }
    }

    fn repeat_command(
        &mut self,
        session: &mut Session,
        intended: &IntendedMove,
        original: Placed,
        event_budget: &mut u64,
    ) -> Result<(), Failure> {
        let rejected = |error| Err(Failure::Hindered(Hindrance::Rejected(error)));
        match original.command {
            // The tasks of one run have no counterparts in another.
            Command::FailTask { .. } | Command::Cancel { .. } | Command::RunNow { event: EventName::Task { .. } } => {
                return rejected(CommandError::NoSuchEvent);
            }
            // No election is awaited for a request that no leader would accept.
            Command::Ask { .. } if !session.base().protocol.answers_clients() => {
                return rejected(CommandError::NotInThisProtocol);
            }
            _ => {}
        }
        let leader = intended.is_for_leader.then(|| self.leader_for(session, original, event_budget)).transpose()?;
        if let Some(leader) = leader
            && !self.correspondence.match_leaders(session.sim(), original.command.place(), leader)
        {
            self.part(session, original, Parting::UnlikeLeader(leader));
        }
        let mut command = self.correspondence.command(original.command);
        // A request goes to the leader even after the runs have parted.
        if let Some(leader) = leader {
            command = Trade { leader, other: command.place() }.command(command);
        }
        self.correspondence.observe(command);
        if let Some(node) = intended.joining_node.filter(|_| session.base().protocol.family() != Family::Classic) {
            catch_up(session, command.place(), node).map_err(|_| Failure::Hindered(Hindrance::RunIsFull))?;
        }
        if is_forced_timeout(command) {
            self.was_vote_refused = false;
        }
        if let Command::Transfer { replica, .. } = command
            && session.base().protocol.has_resignation()
            && is_leader(session.sim(), replica)
        {
            command = Command::Resign { replica };
            self.record(session, original, original.step + 1, DeviationKind::Resigned(replica));
        }
        if let Some(leader) = self.correspondence.renumbering_leader(original.command)
            && (starts_something(command) || command.is_fault())
        {
            self.renumberings.push(Renumbering { original, position: session.position(), leader });
        }
        let kind = intended.original.kind;
        let is_request =
            matches!(kind, MoveKind::Write { .. }) || kind == MoveKind::Literal && starts_something(command);
        let commands = adapt(session, kind, command).map_err(Failure::Hindered)?;
        if is_lasting_request(command) {
            self.lasting_request = Some(original);
        }
        self.act_all(session, commands, is_request.then_some(original)).map_err(Failure::Hindered)
    }

    /// The leader for a request that the original's leader has received.
    fn leader_for(
        &mut self,
        session: &mut Session,
        request: Placed,
        event_budget: &mut u64,
    ) -> Result<ReplicaId, Failure> {
        let node = self.correspondence.node(request.command.place());
        if let Some(leader) = connected_leader(session.sim(), node) {
            return Ok(leader);
        }
        let Some(winner) = self.await_leader(session, node, event_budget) else {
            let has_other_leader = session.leader().is_some();
            return Err(if has_other_leader {
                Failure::LeaderOutOfReach
            } else {
                Failure::Hindered(Hindrance::NoLeader)
            });
        };
        self.record(session, request, request.step + 1, DeviationKind::RequestWaited(winner));
        // A new leader accepts some requests only after its followers have responded.
        self.deliver_all(session);
        Ok(winner)
    }

    fn act_all(
        &mut self,
        session: &mut Session,
        commands: Vec<Command>,
        request: Option<Placed>,
    ) -> Result<(), Hindrance> {
        for command in commands {
            let start = session.position();
            perform(session, command)?;
            if session.position() > start {
                self.examine_last_step(session, request);
            }
        }
        Ok(())
    }

    pub(super) fn deliver_all(&mut self, session: &mut Session) {
        let round = deliveries(session.sim(), session.playhead_us(), WAVES_MAX).into_iter();
        // Only a full run rejects these deliveries, and the next move reports that.
        let _ = self.act_all(session, round.collect(), None);
    }
}
