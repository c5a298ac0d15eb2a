//! Answers "Would this still have happened without that fault?". A [`Replay`] repeats the part of a run that led to an
//! [`Effect`], such as a lost write. It omits some [factors](Factor), which are possible causes such as a crash or a
//! partition, and checks whether the effect occurs again.
//!
//! The user's [moves](crate::moves) are repeated, because the steps of a replay differ from those of the run.

use super::chain::{Effect, EntryId};
use super::factor::{Factor, factor_kinds};
use super::journal::Journal;
use super::repair;
use crate::executor::MICROS_PER_MILLI;
use crate::explain::stall::{Past, has_symptom, without_quorum};
use crate::moves::{FailedMove, Hindrance, Move, Repetition, moves_between};
use crate::raft::{ClientResponse, Log, Payload, RoleKind};
use crate::session::Session;
use crate::sim::{Command, CommandError, MarkKind, SubmittedRead};
use std::sync::Arc;

/// A replay continues for this many of the longest timeouts after the effect, so that a mere delay changes nothing.
const EXTRA_TIMEOUTS: u64 = 3;
/// The maximum number of events per node in that time. A scripted run can have timeouts of an hour.
const EXTRA_EVENTS_PER_NODE: u64 = 600;

/// The part of a run that led to an effect. All replays for that effect share it.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub effect: Effect,
    /// The run up to the position at which the replays branch off.
    pub start_session: Session,
    moves: Arc<[Move]>,
    /// The position after the effect in the original run.
    end_position: u64,
    /// When the effect occurred in the original run.
    effect_us: u64,
    pub end_us: u64,
}

impl Episode {
    pub fn new(session: &Session, journal: &Journal, effect: Effect, start_position: u64, end_position: u64) -> Self {
        let effect_us =
            if end_position == session.position() { session.playhead_us() } else { journal.time_us(end_position) };
        // How long the replays continue after the effect. A lost quorum shows at once.
        let protocol = &session.base().protocol;
        let extra_us = match effect {
            Effect::NoQuorum => 0,
            // Given more time, the target could time out and win without the transfer.
            Effect::NoTakeover { .. } => u64::from(protocol.timing().shortest_timeout_ms) * MICROS_PER_MILLI / 4,
            _ if effect == Effect::Violation || effect.is_open_request() => protocol.longest_timeout_us(),
            _ => EXTRA_TIMEOUTS * protocol.longest_timeout_us(),
        };
        let end_us = effect_us + extra_us;
        let first_later_command = session.commands().iter().find(|placed| placed.at_us > end_us);
        let mut moves =
            moves_between(session, start_position..first_later_command.map_or(u64::MAX, |placed| placed.step));
        // After the effect, faults still end, but no new ones begin.
        moves.retain(|made| {
            made.start() < end_position || factor_kinds(session.base(), made.series().main_command()).is_empty()
        });
        Self {
            effect,
            start_session: session.ending_at(start_position),
            moves: moves.into(),
            end_position,
            effect_us,
            end_us,
        }
    }

    /// The entry that the effect is about, if a move has written it.
    fn entry_written_by(&self, made: &Move) -> Option<EntryId> {
        let (Effect::Wait { entry } | Effect::Loss { entry }) = self.effect else { return None };
        let Command::Append { key, value, count, .. } = made.commands[0].command else { return None };
        let mut payloads = (0..count).map(|index| Payload::Set { key, value: value.wrapping_add(index.into()) });
        payloads.any(|payload| payload == entry.payload).then_some(entry)
    }

    /// Whether a log has the entry at any index, since a write can get another one in a replay. The term must match: the
    /// same write in another term is a retry.
    fn has_entry(&self, log: &Log, entry: EntryId) -> bool {
        let first_offset = self.start_session.sim().committed_log().end_offset().min(entry.offset);
        let mut stored_entries = (first_offset..log.end_offset()).filter_map(|offset| log.get(offset));
        stored_entries.any(|stored| (stored.epoch, stored.payload) == (entry.term, entry.payload))
    }

    /// Whether the effect has occurred in a replay. The session's *marks* list its notable events, such as changes of
    /// role.
    fn has_effect(&self, session: &Session) -> bool {
        let (sim, marks) = (session.sim(), session.marks());
        let new_marks = &marks[marks.partition_point(|mark| mark.step <= self.start_session.position())..];
        let mut role_changes = new_marks.iter().filter_map(|mark| match mark.kind {
            MarkKind::Became { role, epoch } => Some((mark.replica, role, epoch)),
            _ => None,
        });
        match self.effect {
            Effect::Violation => !sim.violations().is_empty(),
            Effect::NoQuorum => without_quorum(sim).is_some(),
            Effect::Stall => {
                has_symptom(sim, Past { now_us: session.playhead_us(), marks, commands: session.commands() })
            }
            Effect::Wait { entry } => !self.has_entry(sim.committed_log(), entry),
            Effect::Unanswered { node } => {
                let earlier_reads = self.start_session.sim().reads();
                let is_new = |read: &&SubmittedRead| read.response.is_none() || !earlier_reads.contains(read);
                let mut reads = sim.reads().iter().filter(|read| read.node == node).filter(is_new).peekable();
                reads.peek().is_none() || reads.any(|read| !matches!(read.response, Some(ClientResponse::Done { .. })))
            }
            Effect::NoTakeover { node } => !role_changes.any(|(id, role, _)| (id, role) == (node, RoleKind::Leader)),
            Effect::NotAdded { nodes } => !nodes.without(sim.voters().all()).is_empty(),
            Effect::Loss { entry } => {
                let leader_log = sim.leader().and_then(|(id, _)| sim.log(id));
                !self.has_entry(sim.committed_log(), entry) && !leader_log.is_some_and(|log| self.has_entry(log, entry))
            }
            Effect::Election { node, term } => {
                sim.leader() != Some((node, term))
                    || role_changes.any(|(_, role, epoch)| role == RoleKind::Leader && epoch > term)
            }
            Effect::Timeout { node, term } => {
                sim.status(node).is_some_and(|status| status.epoch > term)
                    || role_changes
                        .any(|(id, role, _)| id == node && matches!(role, RoleKind::Prospective | RoleKind::Candidate))
            }
            Effect::StepDown { node, term } => {
                // A leader that has been replaced steps down as soon as it learns of that.
                role_changes.any(|(id, role, epoch)| id == node || role == RoleKind::Leader && epoch > term)
            }
        }
    }
}

/// A replay in progress.
#[derive(Clone, Debug)]
pub(super) struct Replay {
    pub session: Session,
    omitted_factors: Vec<Factor>,
    repetition: Repetition,
    /// Whether the entry that the effect is about has been written in its original term. `None` before that move.
    is_entry_written: Option<bool>,
    /// Whether a move that [may matter](Self::may_matter) could not be made.
    lacks_relevant_move: bool,
    /// The position at which the replay stops at the latest. It is set once the time of the effect has passed.
    last_position: Option<u64>,
}

impl Replay {
    /// Starts a replay. An omitted factor that began before the episode ends at its start. `seed_variant` selects the
    /// random numbers: 0 keeps the run's own, and each other value gives another seed.
    pub fn new(episode: &Episode, omitted_factors: Vec<Factor>, seed_variant: u32) -> Self {
        let (mut session, start_position) = (episode.start_session.clone(), episode.start_session.position());
        if seed_variant > 0 {
            let _ = session.act_without_undo(Command::Reseed { seed: u32::MAX - seed_variant });
        }
        for factor in &omitted_factors {
            for part in factor.parts.iter().filter(|part| part.is_active_during(&(start_position..start_position))) {
                repair::ending_commands(&session, factor.kind, part.command)
                    .into_iter()
                    .for_each(|command| _ = session.act_without_undo(command));
            }
        }
        Self {
            session,
            omitted_factors,
            repetition: Repetition::new(Arc::clone(&episode.moves)),
            is_entry_written: None,
            lacks_relevant_move: false,
            last_position: None,
        }
    }

    /// Lets time pass, but not beyond the next move or the last position. `None` if the budget ends first.
    fn wait_until(&mut self, end_us: u64, event_budget: &mut u64) -> Option<()> {
        let start = self.session.position();
        let events_left = self.last_position.map_or(u64::MAX, |last| last.saturating_sub(start));
        let is_budget_smaller = *event_budget < events_left;
        let result = self.repetition.wait_until(&mut self.session, end_us, &mut events_left.min(*event_budget));
        *event_budget -= self.session.position() - start;
        if is_budget_smaller { result } else { Some(()) }
    }

    /// Makes the next move without its omitted factors.
    fn make_next_move(&mut self, episode: &Episode) {
        let entry = self.repetition.next_move().and_then(|next| episode.entry_written_by(next));
        let start = self.session.position();
        let failure_count = self.repetition.failures().len();
        self.repetition.make_next_move(&mut self.session, &|session, original| {
            self.omitted_factors
                .iter()
                .filter(|factor| factor.parts.iter().any(|part| part.step == original.step + 1))
                .try_fold(original.command, |placed, factor| repair::harmless_replacement(session, factor.kind, placed))
        });
        self.lacks_relevant_move |=
            self.repetition.failures()[failure_count..].iter().any(|failure| self.may_matter(episode, failure));
        if let Some(entry) = entry {
            let write = self.session.commands().last().filter(|placed| placed.step >= start);
            let receiver = write.and_then(|write| self.session.sim().status(write.command.place()));
            *self.is_entry_written.get_or_insert(false) |= receiver.is_some_and(|status| status.epoch == entry.term);
        }
    }

    /// Makes the moves that began before `end_position`, and runs up to and including `end_us`. `None` if the budget
    /// ends first.
    fn play_to(&mut self, episode: &Episode, end_position: u64, end_us: u64, event_budget: &mut u64) -> Option<()> {
        loop {
            self.wait_until(end_us, event_budget)?;
            let Some(next) = self.repetition.next_move().filter(|next| next.start() < end_position) else {
                return Some(());
            };
            *event_budget = event_budget.checked_sub(1)?;
            self.session.set_playhead(next.at_us());
            self.make_next_move(episode);
        }
    }

    /// Whether a move that has just failed might otherwise have brought the effect about.
    fn may_matter(&self, episode: &Episode, failure: &FailedMove) -> bool {
        match (episode.effect, failure.hindrance) {
            // A violation needs a broken assumption, whatever else fails. A leader needs no election, a message that
            // was not sent no dropping, and a node that has not stopped no restart.
            (Effect::Violation, _)
            | (
                _,
                Hindrance::AlreadyLeader(_)
                | Hindrance::NoMessage { .. }
                | Hindrance::Rejected(CommandError::NoSuchEvent | CommandError::IsUp(_)),
            ) => false,
            // Until an entry is committed, even another write can displace it.
            (Effect::Loss { entry }, _) => !episode.has_entry(self.session.sim().committed_log(), entry),
            _ => !factor_kinds(self.session.base(), failure.command.command).is_empty(),
        }
    }

    /// Whether the result of a finished replay may be due to a move that could not be made.
    pub fn is_inconclusive(&self, has_effect: bool) -> bool {
        // An entry that was never written is missing, whatever the faults did.
        if has_effect { self.is_entry_written == Some(false) } else { self.lacks_relevant_move }
    }

    /// Whether the replay has the effect. `None` if the budget of events ends first; another call then continues.
    pub fn advance(&mut self, episode: &Episode, event_budget: &mut u64) -> Option<bool> {
        if self.last_position.is_none() {
            self.play_to(episode, episode.end_position, episode.effect_us, event_budget)?;
            // An open request may still end in the extra time, and a missing entry may still be committed.
            let is_final = !episode.effect.is_open_request() && !matches!(episode.effect, Effect::Loss { .. });
            if is_final && episode.has_effect(&self.session) {
                return Some(true);
            }
            self.last_position =
                Some(self.session.position() + EXTRA_EVENTS_PER_NODE * u64::from(self.session.sim().replicas()));
        }
        self.play_to(episode, u64::MAX, episode.end_us, event_budget)?;
        Some(episode.has_effect(&self.session))
    }
}
