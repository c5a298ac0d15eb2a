//! Paces *Watch from the start*. It hurries through repetition, such as heartbeats or one failed election after another,
//! and slows down in time for the next *news*: a move, or a result that is not just more of the same.

use super::moment::ExactMoment;
use super::recorded::actions_ahead;
use super::routine_write::RoutineWrite;
use crate::cause::Topic;
use crate::label;
use crate::milestone::Milestone;
use crate::report::narration::headline::headline;
use crate::session::Session;
use std::mem::{Discriminant, discriminant};

/// How long the run plays without news before it hurries, apart from its pauses.
const PATIENCE_MS: f64 = 6_000.0;
/// How far ahead the next news is sought at a time.
const SEARCHED_EVENTS_MAX: u64 = 2_000;
/// How many events before a result are shown at the normal speed. That is enough for a pre-vote and an election.
const RUN_UP_EVENTS_PER_NODE: u64 = 4;

enum Novelty {
    Always,
    /// It can recur without end, so only the first of its kind after other news counts.
    Once,
    Never,
}

const fn novelty(milestone: &Milestone) -> Novelty {
    match milestone {
        Milestone::Won { .. }
        | Milestone::SteppedDown { .. }
        | Milestone::Overwritten { .. }
        | Milestone::Doomed { .. }
        | Milestone::Lost { .. }
        | Milestone::AppliedTwice { .. }
        | Milestone::DuplicateSkipped { .. }
        | Milestone::ConfigurationCommitted { .. }
        | Milestone::Violated(_) => Novelty::Always,
        Milestone::Defeated { .. }
        | Milestone::Committed { .. }
        | Milestone::ReadAnswered { .. }
        | Milestone::ReadRefused { .. }
        | Milestone::Refused { .. }
        | Milestone::Retried(_)
        | Milestone::SnapshotTaken { .. }
        | Milestone::SnapshotInstalled { .. }
        | Milestone::CaughtUp { .. } => Novelty::Once,
        _ => Novelty::Never,
    }
}

#[derive(Clone, Debug)]
pub(super) struct Watching {
    /// Where it ends. Pausing on the way does not change that.
    pub moment: ExactMoment,
    /// The headline on screen.
    headline: String,
    /// Whether that is the caption of `routine_write`.
    has_write_caption: bool,
    routine_write: Option<RoutineWrite>,
    pub is_hurrying: bool,
    /// The position from which it plays at the normal speed again.
    slow_position: u64,
    /// The real time since the last news.
    quiet_ms: f64,
    /// The kinds of result that would now be a repetition.
    seen_kinds: Vec<Discriminant<Milestone>>,
}

impl Watching {
    pub const fn until(moment: ExactMoment) -> Self {
        Self {
            moment,
            headline: String::new(),
            has_write_caption: false,
            routine_write: None,
            is_hurrying: false,
            slow_position: 0,
            quiet_ms: 0.0,
            seen_kinds: Vec::new(),
        }
    }

    /// The caption that replaces the headlines of a routine write.
    pub fn write_caption(&self) -> Option<&str> {
        self.has_write_caption.then_some(&self.headline)
    }

    /// Takes note of the headline on screen, and returns it if it is a new one. `side_headlines` are those of a
    /// comparison.
    pub fn new_headline(&mut self, session: &Session, side_headlines: Option<String>) -> Option<&str> {
        self.routine_write.take_if(|write| session.position() > write.end);
        if self.routine_write.is_none() && side_headlines.is_none() {
            self.routine_write = RoutineWrite::begun(session, self.moment.position);
        }
        let statement = headline(session);
        let is_about_write = matches!(statement.focus.topic, Topic::Request | Topic::Uncommitted | Topic::Commit);
        let write = self.routine_write.as_ref().filter(|_| is_about_write);
        let caption = write.map(|write| label!("watch-routine-write", write = write.name.clone()));
        self.has_write_caption = caption.is_some();
        let text = side_headlines.or(caption).unwrap_or_else(|| statement.text.plain(session.names()));
        let previous_text = std::mem::replace(&mut self.headline, text);
        (previous_text != self.headline).then_some(&self.headline)
    }

    fn is_news(&self, milestone: &Milestone) -> bool {
        match novelty(milestone) {
            Novelty::Always => true,
            Novelty::Once => !self.seen_kinds.contains(&discriminant(milestone)),
            Novelty::Never => false,
        }
    }

    /// The position up to which nothing new happens.
    fn end_of_repetition(&self, session: &Session) -> u64 {
        let search_end = self.moment.position.min(session.position() + SEARCHED_EVENTS_MAX);
        let next_move = actions_ahead(session, search_end).first().map(|action| action.step);
        let milestones = session.milestones(session.position() + 1..=next_move.unwrap_or(search_end));
        let result = milestones.iter().find(|reached| self.is_news(&reached.milestone));
        let run_up = RUN_UP_EVENTS_PER_NODE * u64::from(session.sim().replicas());
        match (result, next_move) {
            (Some(result), _) => result.position.saturating_sub(run_up),
            (None, Some(position)) => position,
            (None, None) => search_end.saturating_sub(run_up),
        }
    }

    /// Counts the real time of a frame in which the run was not pausing.
    pub fn pass_time(&mut self, elapsed_ms: f64, session: &Session) {
        self.quiet_ms += elapsed_ms;
        if self.quiet_ms > PATIENCE_MS && !self.is_hurrying {
            self.slow_position = self.end_of_repetition(session);
            self.is_hurrying = session.position() < self.slow_position;
        }
    }

    /// Takes note of the steps that have been played since `start`.
    pub fn notice_steps(&mut self, session: &Session, start: u64) {
        if self.is_hurrying {
            self.is_hurrying = session.position() < self.slow_position;
            return;
        }
        if session.past_commands().last().is_some_and(|action| action.step >= start) {
            (self.quiet_ms, self.seen_kinds) = (0.0, Vec::new());
        }
        for reached in session.milestones(start + 1..=session.position()) {
            if self.is_news(&reached.milestone) {
                self.quiet_ms = 0.0;
                match novelty(&reached.milestone) {
                    Novelty::Once => self.seen_kinds.push(discriminant(&reached.milestone)),
                    Novelty::Always | Novelty::Never => self.seen_kinds.clear(),
                }
            }
        }
    }
}
