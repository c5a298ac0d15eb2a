//! Records where a rerun goes differently: a move that fails or is refused, and the fault at which the runs part.

use super::Rerun;
use crate::explain::acting_leader;
use crate::milestone::refusals_in;
use crate::moves::deviation::{Deviation, DeviationKind, Failure, Parting, is_refusal_for_leader};
use crate::moves::elections::Divide;
use crate::moves::series::is_forced_timeout;
use crate::raft::{ClientResponse, StateMachineRequest};
use crate::session::Session;
use crate::sim::{Command, Placed, Sim};

/// How many events after a membership change or a transfer the original is searched for its refusal.
const LATE_REFUSAL_EVENTS_MAX: u64 = 2_000;

pub(super) const fn is_lasting_request(command: Command) -> bool {
    matches!(command, Command::ChangeMembers { .. } | Command::Transfer { .. })
}

/// The refusal of the read that a command has just made.
fn read_refusal(sim: &Sim, command: Command) -> Option<Failure> {
    let Command::Ask { request: StateMachineRequest::Read { .. }, .. } = command else { return None };
    let read = sim.reads().last()?;
    let response = read.response.filter(|response| !matches!(response, ClientResponse::Done { .. }))?;
    Some(Failure::ReadRefused { node: read.node, response })
}

impl Rerun {
    /// Records a deviation at the present moment. `position` is that of the original.
    pub(super) fn record(&mut self, session: &Session, command: Placed, position: u64, kind: DeviationKind) {
        let at_us = session.playhead_us().saturating_sub(self.delay_us);
        self.deviations.push(Deviation { command, kind, position, at_us });
    }

    /// Records that the runs part at a command of the original, unless they have parted earlier.
    pub(super) fn part(&mut self, session: &Session, command: Placed, parting: Parting) {
        if self.rows_at_parting.is_none() {
            let original_leader = self.original.after_step(command.step).and_then(|sim| acting_leader(&sim));
            let leaders = [original_leader, acting_leader(session.sim())];
            let rows = self.rows_before(command.step, session);
            self.divide(session, Divide { positions: [command.step, session.position()], leaders });
            self.rows_at_parting = Some(rows);
            self.record(session, command, command.step + 1, DeviationKind::Parted(parting));
        }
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
    pub(super) fn examine_last_step(&mut self, session: &Session, request: Option<Placed>) {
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

    pub(super) fn record_failure(&mut self, session: &Session, original: Placed, failure: Failure) {
        match original.command {
            // Each run has its own messages, so a delivery without a counterpart is not worth a word.
            Command::RunNow { .. } if !is_forced_timeout(original.command) => {}
            command if command.is_fault() || command.names_an_event() && !is_forced_timeout(command) => {
                self.part(session, original, Parting::Failed(failure));
            }
            _ => self.record(session, original, original.step + 1, DeviationKind::Failed(failure)),
        }
    }
}
