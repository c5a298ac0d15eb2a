//! Answers "Would this still have happened without that fault?". A [`Replay`] repeats the part of a run that led to an
//! [`Effect`], such as a lost write. It omits some [factors](Factor), which are possible causes such as a crash or a
//! partition, and checks whether the effect occurs again.
//!
//! The user's actions are repeated at their original times, because the steps of a replay differ from those of the run.

use super::chain::{Effect, EntryId};
use super::factor::{Factor, FactorKind, factor_kinds};
use super::journal::Journal;
use super::repair;
use crate::explain::stall::{Past, has_symptom, without_quorum};
use crate::raft::{Log, RoleKind};
use crate::session::Session;
use crate::sim::{Action, Command, MarkKind};

/// A replay continues for this many of the longest timeouts after the effect, so that a mere delay changes nothing.
const EXTRA_TIMEOUTS: u64 = 3;
/// The maximum number of events per node in that time. A scripted run can have timeouts of an hour.
const EXTRA_EVENTS_PER_NODE: u64 = 600;

/// An action of the original run that the replays repeat.
#[derive(Clone, Copy, Debug)]
struct ScriptedAction {
    action: Action,
    /// The position after it in the original run.
    position_after: u64,
    at_us: u64,
    /// The number of events that preceded it at the same instant.
    events_at_instant: u32,
}

/// The part of a run that led to an effect. All replays for that effect share it.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub effect: Effect,
    /// The run up to the position at which the replays branch off.
    pub start_session: Session,
    /// The number of events at the instant at which `start_session` ends.
    events_at_instant: u32,
    script: Vec<ScriptedAction>,
    /// When the effect occurred in the original run.
    effect_us: u64,
    pub end_us: u64,
}

impl Episode {
    pub fn new(session: &Session, journal: &Journal, effect: Effect, start_session: u64, end_position: u64) -> Self {
        let effect_us =
            if end_position == session.position() { session.playhead_us() } else { journal.time_us(end_position) };
        // How long the replays continue after the effect. A lost quorum shows at once.
        let extra_timeouts = match effect {
            Effect::NoQuorum => 0,
            Effect::Violation | Effect::Wait { .. } => 1,
            _ => EXTRA_TIMEOUTS,
        };
        let end_us = effect_us + extra_timeouts * session.base().protocol.longest_timeout_us();
        // After the effect, faults still end, but no new ones begin.
        let actions = session.actions().iter().filter(|action| action.step >= start_session && action.at_us <= end_us);
        let script = actions
            .filter(|action| action.step < end_position || factor_kinds(session.base(), action.command).is_empty())
            .map(|action| ScriptedAction {
                action: action.command,
                position_after: action.step + 1,
                at_us: action.at_us,
                events_at_instant: journal.event_count_at_instant(action.step + 1),
            })
            .collect();
        Self {
            effect,
            start_session: session.ending_at(start_session),
            events_at_instant: journal.event_count_at_instant(start_session),
            script,
            effect_us,
            end_us,
        }
    }

    /// Whether the effect has occurred in a replay. The session's *marks* list its notable events, such as changes of
    /// role.
    fn has_effect(&self, session: &Session) -> bool {
        let (sim, marks) = (session.sim(), session.marks());
        let new_marks = &marks[marks.partition_point(|mark| mark.step <= self.start_session.position())..];
        let mut role_changes = new_marks.iter().filter_map(|mark| match mark.what {
            MarkKind::Became { role, epoch } => Some((mark.replica, role, epoch)),
            _ => None,
        });
        // Whether a log has the entry at any index, since a write can get another one in a replay. The term must match:
        // the same write in another term is a retry.
        let has_entry = |log: &Log, entry: EntryId| {
            let first_offset = self.start_session.sim().committed_log().end_offset().min(entry.offset);
            (first_offset..log.end_offset()).any(|offset| {
                log.get(offset).is_some_and(|stored_entry| {
                    (stored_entry.epoch, stored_entry.payload) == (entry.term, entry.payload)
                })
            })
        };
        match self.effect {
            Effect::Violation => !sim.violations().is_empty(),
            Effect::NoQuorum => without_quorum(sim).is_some(),
            Effect::Stall => {
                has_symptom(sim, Past { now_us: session.playhead_us(), marks, actions: session.actions() })
            }
            Effect::Wait { entry } => !has_entry(sim.committed_log(), entry),
            Effect::Loss { entry } => {
                let leader_log = sim.leader().and_then(|(id, _)| sim.log(id));
                !has_entry(sim.committed_log(), entry) && !leader_log.is_some_and(|log| has_entry(log, entry))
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
    next_action_index: usize,
    /// The number of events at the present instant.
    events_at_instant: u32,
    /// The position at which the replay stops at the latest. It is set once the time of the effect has passed.
    last_position: Option<u64>,
}

impl Replay {
    /// Starts a replay. An omitted factor that began before the episode ends at its start. `seed_variant` selects the
    /// random numbers: 0 keeps the run's own, and each other value gives another seed.
    pub fn new(episode: &Episode, omitted_factors: Vec<Factor>, seed_variant: u32) -> Self {
        let (mut session, start_position) = (episode.start_session.clone(), episode.start_session.position());
        if seed_variant > 0 {
            let _ = session.perform_without_undo(Action::Reseed { seed: u32::MAX - seed_variant });
        }
        for factor in &omitted_factors {
            for part in factor.parts.iter().filter(|part| part.is_active_during(&(start_position..start_position))) {
                repair::ending_actions(&session, factor.kind, part.action)
                    .into_iter()
                    .for_each(|action| _ = session.perform_without_undo(action));
            }
        }
        Self {
            session,
            omitted_factors,
            next_action_index: 0,
            events_at_instant: episode.events_at_instant,
            last_position: None,
        }
    }

    /// Runs the events before `at_us`, and the first `events_at_instant` at that time. `None` if the budget ends first.
    fn run_to(&mut self, at_us: u64, events_at_instant: u32, event_budget: &mut u64) -> Option<()> {
        loop {
            let (due_us, now_us) = (self.session.next_due_us(), self.session.sim().now_us());
            // How many events have already run at the time of the next one.
            let events_done = if due_us == now_us { self.events_at_instant } else { 0 };
            if (due_us, events_done) >= (at_us, events_at_instant)
                || self.last_position.is_some_and(|last_position| self.session.position() >= last_position)
            {
                break;
            }
            *event_budget = event_budget.checked_sub(1)?;
            if !self.session.step_unseen() {
                break;
            }
            self.events_at_instant = events_done + 1;
        }
        if self.session.sim().now_us() < at_us {
            self.events_at_instant = 0;
        }
        self.session.set_playhead(at_us);
        Some(())
    }

    /// Repeats an action without its omitted factors. An action that has become impossible is left out.
    fn perform(&mut self, ScriptedAction { action, position_after, .. }: ScriptedAction) {
        let mut omitted_factors =
            self.omitted_factors.iter().filter(|factor| factor.parts.iter().any(|part| part.step == position_after));
        let Some(action) = omitted_factors
            .try_fold(action, |action, factor| repair::harmless_replacement(&self.session, factor.kind, action))
        else {
            return;
        };
        // A forced timeout names a timer that may not exist in this replay. Then fire the node's current election timer
        // instead.
        if self.session.perform_without_undo(action).is_err()
            && factor_kinds(self.session.base(), action) == [FactorKind::ForcedTimeout]
            && let Some(event) = self.session.sim().campaign(action.place())
        {
            let _ = self.session.perform_without_undo(Command::RunNow { event });
        }
    }

    /// Runs all events and scripted actions up to and including `end_us`. `None` if the budget ends first.
    fn play_to(&mut self, episode: &Episode, end_us: u64, event_budget: &mut u64) -> Option<()> {
        while let Some(&scripted_action) =
            episode.script.get(self.next_action_index).filter(|action| action.at_us <= end_us)
        {
            self.run_to(scripted_action.at_us, scripted_action.events_at_instant, event_budget)?;
            *event_budget = event_budget.checked_sub(1)?;
            self.perform(scripted_action);
            self.next_action_index += 1;
        }
        self.run_to(end_us, u32::MAX, event_budget)
    }

    /// Whether the replay has the effect. `None` if the budget of events ends first; another call then continues.
    pub fn advance(&mut self, episode: &Episode, event_budget: &mut u64) -> Option<bool> {
        if self.last_position.is_none() {
            self.play_to(episode, episode.effect_us, event_budget)?;
            // An entry that is uncommitted or missing now may still be committed in the extra time.
            let is_final = !matches!(episode.effect, Effect::Wait { .. } | Effect::Loss { .. });
            if is_final && episode.has_effect(&self.session) {
                return Some(true);
            }
            self.last_position =
                Some(self.session.position() + EXTRA_EVENTS_PER_NODE * u64::from(self.session.sim().replicas()));
        }
        self.play_to(episode, episode.end_us, event_budget)?;
        Some(episode.has_effect(&self.session))
    }
}
