//! A *rerun* repeats a run under other rules, and follows what the user meant:
//!
//! - Every move acts on the [corresponding nodes](super::correspondence). If a fault has no fair counterpart, the runs
//!   have [parted](Parting), and their later results are not compared.
//! - A request to the leader goes to the leader on its side of the network, and may wait for an election.
//! - Once the original has elected a leader or committed a request, the rerun gets the time to do the same. No winner
//!   is forced, and no time passes for a result that does not come.
//! - A leadership transfer becomes a resignation, if the protocol has only that.
//!
//! Waiting delays all later moves, so the two runs are aligned by their [turns](super::turns), and each has its own
//! clock. Whatever goes differently is recorded as a [`Deviation`].

use super::correspondence::{Correspondence, Trade, acting_leader, harms_node};
use super::derive::{MoveKind, is_leader};
use super::deviation::{Deviation, DeviationKind, Failure, Parting, Renumbering, is_refusal_for_leader};
use super::pause::{Pause, Place};
use super::perform::{Hindrance, adapt, chosen_commands, drop_crossing_messages, perform};
use super::results::{Row, compare_renumbered};
use super::round::{WAVES_MAX, deliveries};
use super::series::{is_forced_timeout, starts_something};
use super::side_effects::catch_up;
use super::turns::{
    Aim, IntendedMove, Takeover, Turn, is_configuration, is_win, requested_entry, turns_of, user_writes,
};
use crate::milestone::refusals_in;
use crate::raft::{ClientResponse, Family, Payload, ReplicaId, StateMachineRequest};
use crate::requests::{Request, open_requests};
use crate::session::Session;
use crate::sim::{Command, CommandError, EventName, MarkKind, Placed, Plan, Sim};
use std::ops::Range;
use std::rc::Rc;

/// A wait for a result ends after this many of the cluster's longest timeouts, or after this many events.
const WAITED_TIMEOUTS_MAX: u64 = 10;
const WAITED_EVENTS_MAX: u64 = 20_000;
/// How many events after a membership change or a transfer the original is searched for its refusal.
const LATE_REFUSAL_EVENTS_MAX: u64 = 2_000;

/// What a turn has become in the rerun.
#[derive(Clone, Debug)]
struct TakenTurn {
    positions: Range<u64>,
    /// How far the rerun's clock is ahead of the original's afterwards.
    delay_us: u64,
}

/// The progress of a rerun. Its session starts as a new cluster, and is passed to each call.
#[derive(Clone, Debug)]
pub struct Rerun {
    original: Rc<Session>,
    turns: Rc<[Turn]>,
    taken_turns: Vec<TakenTurn>,
    delay_us: u64,
    pause: Pause,
    deviations: Vec<Deviation>,
    correspondence: Correspondence,
    renumberings: Vec<Renumbering>,
    /// The results just before the runs parted, if they have.
    rows_at_parting: Option<Vec<Row>>,
    /// Whether a voter has refused because it had a leader, since the user last timed out a node.
    was_vote_refused: bool,
    /// The latest membership change or transfer, which its node may still give up.
    lasting_request: Option<Placed>,
    /// How many of the original's marks have been examined for results, and the end of its committed log by then.
    examined_mark_count: usize,
    examined_end_offset: u64,
}

/// The node itself if it leads, or else the latest leader that no partition or blocked link separates from it.
fn leader_near(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    let is_in_reach = |id| id == node || !sim.is_blocked(node, id) && !sim.is_blocked(id, node);
    let leaders = sim.ids().filter(|&id| is_leader(sim, id) && is_in_reach(id));
    leaders.max_by_key(|&id| (id == node, !sim.is_paused(id), sim.status(id).map(|status| status.epoch)))
}

fn running_leader_near(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    leader_near(sim, node).filter(|&leader| !sim.is_paused(leader))
}

const fn is_lasting_request(command: Command) -> bool {
    matches!(command, Command::ChangeMembers { .. } | Command::Transfer { .. })
}

/// The refusal of the read that a command has just made.
fn read_refusal(sim: &Sim, command: Command) -> Option<Failure> {
    let Command::Ask { request: StateMachineRequest::Read { .. }, .. } = command else { return None };
    let read = sim.reads().last()?;
    let response = read.response.filter(|response| !matches!(response, ClientResponse::Done { .. }))?;
    Some(Failure::ReadRefused { node: read.node, response })
}

/// The end of the committed log after all recorded steps.
fn committed_end(session: &Session) -> u64 {
    let end_of = |kind| if let MarkKind::Committed { end } = kind { Some(end) } else { None };
    session.marks().iter().rev().find_map(|mark| end_of(mark.kind)).unwrap_or(0)
}

/// Whether a leader is working on a write, or on any membership change, and nothing blocks it.
fn is_under_way(sim: &Sim, payload: Payload) -> bool {
    open_requests(sim).iter().any(|open| {
        let is_same = match open.request {
            Request::Write(write) => write.entry.payload == payload,
            Request::Membership { .. } => is_configuration(payload),
            Request::Read(_) | Request::Transfer { .. } => false,
        };
        is_same && !open.obstacles(sim).is_blocked()
    })
}

impl Rerun {
    pub fn of(original: &Session) -> Self {
        Self {
            original: Rc::new(original.clone()),
            turns: turns_of(original).into(),
            taken_turns: Vec::new(),
            delay_us: 0,
            pause: Pause::START,
            deviations: Vec::new(),
            correspondence: Correspondence::default(),
            renumberings: Vec::new(),
            rows_at_parting: None,
            was_vote_refused: false,
            lasting_request: None,
            examined_mark_count: original.marks().len(),
            examined_end_offset: committed_end(original),
        }
    }

    /// The original run, as it was when its turns were last listed.
    pub fn original(&self) -> &Session {
        &self.original
    }

    /// Adds the turns for the results that the original has reached by playing on. Returns false if the turns taken so
    /// far no longer fit, as when scheduled commands have become one move. The rerun must then begin again.
    pub fn extend(&mut self, original: &Session) -> bool {
        let Some(new_marks) = original.marks().get(self.examined_mark_count..).filter(|marks| !marks.is_empty()) else {
            return true;
        };
        let new_offsets = self.examined_end_offset..committed_end(original);
        (self.examined_mark_count, self.examined_end_offset) = (original.marks().len(), new_offsets.end);
        // A scheduled fault can be checked only once the original has reached it.
        let new_commands = original.commands().get(self.original.commands().len()..).unwrap_or_default();
        let has_new_result = new_marks.iter().any(is_win)
            || new_commands.iter().any(|placed| harms_node(placed.command))
            || requested_entry(original.sim(), new_offsets, &user_writes(original)).is_some();
        if !has_new_result {
            return true;
        }
        let turns = turns_of(original);
        let outline = |turn: &Turn| (turn.at_us, turn.as_move().map(|made| made.commands.len()));
        let taken_count = self.taken_turns.len();
        let fits = turns.iter().take(taken_count).map(outline).eq(self.turns[..taken_count].iter().map(outline));
        (self.original, self.turns) = (Rc::new(original.clone()), turns.into());
        fits
    }

    /// The deviations so far, in order.
    pub fn deviations(&self) -> &[Deviation] {
        &self.deviations
    }

    /// Those that have shown by the present of the original.
    pub fn past_deviations(&self, original: &Session) -> &[Deviation] {
        let is_past = |deviation: &&Deviation| {
            deviation.position <= original.position() && deviation.at_us <= original.playhead_us()
        };
        &self.deviations[..self.deviations.iter().take_while(is_past).count()]
    }

    /// The leader because of which a move has last named other nodes, up to the present of the original. A request that
    /// only goes to the leader does not count.
    pub fn renumbering_leader(&self, original: &Session) -> Option<ReplicaId> {
        let counts = |renumbering: &&Renumbering| {
            let Placed { step, command, .. } = renumbering.original;
            step < original.position() && !matches!(command, Command::Append { .. } | Command::Ask { .. })
        };
        self.renumberings.iter().rfind(counts).map(|renumbering| renumbering.leader)
    }

    /// The results of the original and of the rerun, each up to its present.
    pub fn compare(&self, runs: [&Session; 2]) -> Vec<Row> {
        let mut rows = compare_renumbered(runs, &self.renumberings);
        let has_parted = self.past_deviations(runs[0]).iter().any(Deviation::is_parting);
        if let Some(earlier_rows) = self.rows_at_parting.as_ref().filter(|_| has_parted) {
            for row in &mut rows {
                row.is_comparable = row.is_comparable && earlier_rows.contains(row);
            }
        }
        rows
    }

    /// The commands that have not had their turn, at the times of the rerun.
    pub fn remaining_commands(&self) -> impl Iterator<Item = Plan> {
        let moves = self.turns[self.taken_turns.len()..].iter().filter_map(Turn::as_move);
        let commands = moves.flat_map(|later| &later.commands);
        commands.map(|placed| Plan {
            at_us: placed.at_us.saturating_add(self.delay_us),
            command: self.correspondence.command(placed.command),
        })
    }

    /// How many turns have begun at a moment of the original.
    fn begun_count(&self, position: u64, at_us: u64) -> usize {
        self.turns.partition_point(|turn| (turn.at_us, turn.positions.start) < (at_us, position))
    }

    fn delay_after_us(&self, turn_count: usize) -> u64 {
        self.taken_turns.iter().take(turn_count).next_back().map_or(0, |taken| taken.delay_us)
    }

    /// Takes `session` to the moment that corresponds to a position and a time of the original. `None` if the budget
    /// ends first; another call then continues.
    pub fn follow(&mut self, session: &mut Session, position: u64, at_us: u64, event_budget: &mut u64) -> Option<()> {
        let begun_count = self.begun_count(position, at_us);
        let is_known = match begun_count.cmp(&self.taken_turns.len()) {
            std::cmp::Ordering::Less => true,
            std::cmp::Ordering::Equal => at_us.saturating_add(self.delay_us) < session.known_us(),
            std::cmp::Ordering::Greater => false,
        };
        if is_known {
            session.seek_time(at_us.saturating_add(self.delay_after_us(begun_count)));
        } else {
            if session.has_future() {
                session.seek(session.length());
            }
            while self.taken_turns.len() < begun_count {
                self.take_next_turn(session, event_budget)?;
            }
            self.wait_until(session, at_us, event_budget)?;
        }
        let mut last_position = self.taken_turns.get(begun_count).map_or(u64::MAX, |next| next.positions.start);
        if let Some(index) = self.turn_in_progress(position, at_us) {
            // Within a round, both runs have made the same share of their deliveries.
            let (original, own) = (&self.turns[index].positions, &self.taken_turns[index].positions);
            last_position =
                own.start + (own.end - own.start) * (position - original.start) / (original.end - original.start);
        }
        if session.position() > last_position {
            session.seek(last_position);
            session.set_playhead(at_us.saturating_add(self.delay_after_us(begun_count)));
        }
        Some(())
    }

    /// The index of the turn that a moment of the original is in the middle of.
    fn turn_in_progress(&self, position: u64, at_us: u64) -> Option<usize> {
        let index = self.begun_count(position, at_us).checked_sub(1)?;
        let positions = &self.turns[index].positions;
        (positions.start + 1..positions.end).contains(&position).then_some(index)
    }

    /// The inverse of [`follow`](Self::follow): the position and the time of the original that correspond to the moment
    /// of `session`.
    pub fn original_moment(&self, session: &Session) -> (u64, u64) {
        let finished_count = self.taken_turns.partition_point(|taken| taken.positions.end <= session.position());
        let position = self.turns[..finished_count].last().map_or(0, |turn| turn.positions.end);
        let next_turn_us = self.turns.get(finished_count).map_or(u64::MAX, |next| next.at_us);
        (position, session.playhead_us().saturating_sub(self.delay_after_us(finished_count)).min(next_turn_us))
    }

    /// Records a deviation at the present moment. `position` is that of the original.
    fn record(&mut self, session: &Session, command: Placed, position: u64, kind: DeviationKind) {
        let at_us = session.playhead_us().saturating_sub(self.delay_us);
        self.deviations.push(Deviation { command, kind, position, at_us });
    }

    /// Records that the runs part at a command of the original, unless they have parted earlier.
    fn part(&mut self, session: &Session, command: Placed, parting: Parting) {
        if self.rows_at_parting.is_none() {
            let mut original = Session::clone(&self.original);
            original.seek(command.step);
            self.rows_at_parting = Some(compare_renumbered([&original, session], &self.renumberings));
            self.record(session, command, command.step + 1, DeviationKind::Parted(parting));
        }
    }

    /// Runs the events up to and including the original's time `end_us`, but none that comes after the next move.
    fn wait_until(&mut self, session: &mut Session, end_us: u64, event_budget: &mut u64) -> Option<()> {
        let next_move = self.turns[self.taken_turns.len()..].iter().find_map(Turn::as_move);
        let next_move = Place::of(next_move, self.delay_us);
        let mut pause = self.pause;
        let result =
            pause.run_until(session, end_us.saturating_add(self.delay_us), next_move, event_budget, |session| {
                let has_stepped = session.step();
                if has_stepped {
                    self.examine_last_step(session, None);
                }
                has_stepped
            });
        self.pause = pause;
        result
    }

    /// Whether a node has refused a request in the original too.
    fn was_refused(&self, request: Placed) -> bool {
        let searched_count = if is_lasting_request(request.command) { LATE_REFUSAL_EVENTS_MAX } else { 1 };
        let next_request = self
            .original
            .commands()
            .iter()
            .find(|later| later.step > request.step && is_lasting_request(later.command));
        let end = (request.step + searched_count).min(next_request.map_or(self.original.length(), |next| next.step));
        let mut has_refusal = false;
        self.original
            .visit_traces(request.step + 1, end, &mut |_, trace| has_refusal |= refusals_in(trace).next().is_some());
        has_refusal
            || self
                .original
                .after_step(request.step + 1)
                .is_some_and(|sim| read_refusal(&sim, request.command).is_some())
    }

    /// Notices refusals in the last step. `request` is the user's command that has made that step, if there is one.
    fn examine_last_step(&mut self, session: &Session, request: Option<Placed>) {
        let trace = session.last_step();
        self.was_vote_refused |= is_refusal_for_leader(trace);
        let refusal = refusals_in(trace).next().map(|(node, request)| Failure::Refused { node, request });
        let Some(failure) = refusal.or_else(|| read_refusal(session.sim(), request?.command)) else { return };
        let Some(request) = request.or(self.lasting_request) else { return };
        self.lasting_request.take_if(|lasting| *lasting == request);
        if !self.was_refused(request) {
            let last_turn_end = self.turns[..self.taken_turns.len()].last().map_or(0, |turn| turn.positions.end);
            self.record(session, request, last_turn_end.max(request.step + 1), DeviationKind::Failed(failure));
        }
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

    fn deliver_all(&mut self, session: &mut Session) {
        let round = deliveries(session.sim(), session.playhead_us(), WAVES_MAX).into_iter();
        // Only a full run rejects these deliveries, and the next move reports that.
        let _ = self.act_all(session, round.collect(), None);
    }

    /// Lets time pass until the cluster has a result. If it does not come, no time passes.
    fn await_result(
        &mut self,
        session: &mut Session,
        event_budget: &mut u64,
        has_result: impl Fn(&Sim) -> bool,
    ) -> Option<()> {
        let (start_us, start_delay_us) = (session.playhead_us(), self.delay_us);
        let deadline_us = start_us.saturating_add(WAITED_TIMEOUTS_MAX * session.base().protocol.longest_timeout_us());
        let mut trial = session.sim().clone();
        let last_position = trial.steps() + WAITED_EVENTS_MAX;
        while !has_result(&trial) {
            *event_budget = event_budget.saturating_sub(1);
            if trial.next_due_us() > deadline_us || trial.steps() >= last_position || !trial.step() {
                return None;
            }
        }
        while session.position() < trial.steps() && session.step() {
            // The original's clock stands still meanwhile.
            self.delay_us = start_delay_us + session.playhead_us() - start_us;
            self.examine_last_step(session, None);
        }
        Some(())
    }

    /// Lets time pass until a running leader is near `node`, and returns that leader.
    fn await_leader(&mut self, session: &mut Session, node: ReplicaId, event_budget: &mut u64) -> Option<ReplicaId> {
        self.await_result(session, event_budget, |sim| running_leader_near(sim, node).is_some())?;
        running_leader_near(session.sim(), node)
    }

    /// Lets time pass for a request that is under way, until it is committed.
    fn await_commit(&mut self, session: &mut Session, payload: Payload, event_budget: &mut u64) {
        let start_offset = session.sim().committed_log().end_offset();
        let is_committed = |sim: &Sim| {
            let log = sim.committed_log();
            let mut new_entries = (start_offset..log.end_offset()).filter_map(|offset| log.get(offset));
            new_entries
                .any(|entry| entry.payload == payload || is_configuration(entry.payload) && is_configuration(payload))
        };
        if is_under_way(session.sim(), payload) {
            self.await_result(session, event_budget, is_committed);
        }
    }

    fn take_next_turn(&mut self, session: &mut Session, event_budget: &mut u64) -> Option<()> {
        let turns = Rc::clone(&self.turns);
        let turn = &turns[self.taken_turns.len()];
        self.wait_until(session, turn.at_us, event_budget)?;
        *event_budget = event_budget.checked_sub(1)?;
        let start = session.position();
        match &turn.aim {
            Aim::Move(intended) => self.make_move(session, intended, event_budget),
            Aim::Takeover(takeover) => self.complete_takeover(session, *takeover, turn.positions.end, event_budget),
            Aim::Commit(payload) => self.await_commit(session, *payload, event_budget),
        }
        self.taken_turns.push(TakenTurn { positions: start..session.position(), delay_us: self.delay_us });
        Some(())
    }

    fn complete_takeover(&mut self, session: &mut Session, takeover: Takeover, position: u64, event_budget: &mut u64) {
        let winner = self.correspondence.node(takeover.winner);
        if running_leader_near(session.sim(), winner).is_some()
            || self.await_leader(session, winner, event_budget).is_none()
        {
            return;
        }
        // After a resignation, the wait needs no sentence of its own.
        if let Some(cause) = takeover.cause.filter(|cause| self.was_vote_refused && is_forced_timeout(cause.command)) {
            self.record(session, cause, position, DeviationKind::VotersWaited(winner));
        }
        if takeover.ends_round {
            self.deliver_all(session);
        }
    }

    /// Brings the correspondence up to date for a move. Before a fault, the rerun gets the time to elect a leader if
    /// the original has one, and the runs part unless their roles are then the same.
    fn prepare_move(&mut self, session: &mut Session, intended: &IntendedMove, event_budget: &mut u64) {
        let Some(roles) = intended.roles else { return };
        let fault = chosen_commands(&intended.original).iter().find(|placed| harms_node(placed.command));
        if fault.is_some() && roles.leader.is_some() {
            self.await_result(session, event_budget, |sim| acting_leader(sim).is_some());
        }
        if let (Err(parting), Some(&fault)) = (self.correspondence.match_roles(session.sim(), roles), fault) {
            self.part(session, fault, parting);
        }
    }

    fn record_failure(&mut self, session: &Session, original: Placed, failure: Failure) {
        match original.command {
            // Each run has its own messages, so a delivery without a counterpart is not worth a word.
            Command::RunNow { .. } if !is_forced_timeout(original.command) => {}
            command if command.is_fault() || command.names_an_event() && !is_forced_timeout(command) => {
                self.part(session, original, Parting::Failed(failure));
            }
            _ => self.record(session, original, original.step + 1, DeviationKind::Failed(failure)),
        }
    }

    fn make_move(&mut self, session: &mut Session, intended: &IntendedMove, event_budget: &mut u64) {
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

    /// The leader for a request that the original's leader has received.
    fn leader_for(
        &mut self,
        session: &mut Session,
        request: Placed,
        event_budget: &mut u64,
    ) -> Result<ReplicaId, Failure> {
        let node = self.correspondence.node(request.command.place());
        if let Some(leader) = leader_near(session.sim(), node) {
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
}
