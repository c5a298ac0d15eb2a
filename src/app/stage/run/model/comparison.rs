//! Shows a second run beside the current one, and keeps it at the same moment.
//!
//! The user can compare with another branch (an alternative history of the same run), or with the other protocol (Raft
//! or KRaft) under the same seed and moves. A lesson can also supply the second run itself.

use super::repetition::{describe_failures, follow};
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::executor::NEVER;
use crate::moves::Repetition;
use crate::session::Session;

/// The most steps that the second run takes in one call, so that the page stays responsive.
const STEPS_PER_CALL: u32 = 2_000;

/// The placeholder target of a run that a lesson supplies. A variant of its own would be a breaking change to the
/// public [`ComparisonTarget`].
const UNUSED_TARGET: ComparisonTarget = ComparisonTarget::Future(0);

/// The run to compare with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonTarget {
    /// The branch with this id.
    Future(u32),
    /// The same run under the other protocol.
    Protocol,
}

/// A second run, shown side by side with the current one.
#[derive(Clone, Debug)]
pub struct ComparedRun {
    target: ComparisonTarget,
    session: Box<Session>,
    /// Makes the moves of the current run under the other protocol.
    repetition: Option<Repetition>,
    scene: Scene,
    /// Whether it has yet to catch up with the current run.
    is_behind: bool,
    /// Whether a lesson has supplied the run, instead of the user selecting a target.
    is_from_lesson: bool,
}

impl ComparedRun {
    /// Opens the second run and advances it towards the playhead of `session`. Returns `None` if it cannot be opened.
    #[must_use]
    pub fn new(session: &Session, target: ComparisonTarget) -> Option<Self> {
        let mut compared_run = match target {
            ComparisonTarget::Future(id) => Self::from_session(session.beside(id)?, target),
            ComparisonTarget::Protocol => {
                let settings = session.base().under(session.base().protocol.family().other()).into_new_run();
                let repetition = Some(Repetition::under_other_rules(session));
                Self { repetition, ..Self::from_session(Session::from_run(settings).ok()?, target) }
            }
        };
        compared_run.keep_up_with(session);
        compared_run.scene = compared_run.cluster_scene();
        Some(compared_run)
    }

    /// Wraps the run that a lesson's chapter shows beside its own.
    pub(crate) fn from_lesson(compared_session: Session) -> Self {
        Self { is_from_lesson: true, ..Self::from_session(compared_session, UNUSED_TARGET) }
    }

    fn from_session(compared_session: Session, target: ComparisonTarget) -> Self {
        Self {
            target,
            scene: scene(&compared_session),
            session: Box::new(compared_session),
            repetition: None,
            is_behind: false,
            is_from_lesson: false,
        }
    }

    pub(crate) const fn is_from_lesson(&self) -> bool {
        self.is_from_lesson
    }

    /// The branch or protocol that is being compared.
    #[must_use]
    pub const fn which(&self) -> ComparisonTarget {
        self.target
    }

    /// The second run.
    #[must_use]
    pub const fn session(&self) -> &Session {
        &self.session
    }

    /// The content of the second run's cluster view.
    #[must_use]
    pub const fn scene(&self) -> &Scene {
        &self.scene
    }

    /// Whether the second run has yet to catch up with the current one.
    #[must_use]
    pub const fn is_behind(&self) -> bool {
        self.is_behind
    }

    /// Moves the second run towards a virtual time. One call simulates a limited number of steps, so call it again
    /// while [`is_behind`](Self::is_behind) is true.
    pub fn follow(&mut self, at_us: u64) {
        self.advance_to(u64::MAX, at_us);
        self.scene = self.cluster_scene();
    }

    /// Builds the content of the second run's cluster view. A lesson's run is drawn without its client.
    pub(crate) fn cluster_scene(&self) -> Scene {
        let mut scene = scene(&self.session);
        scene.client.take_if(|_| self.is_from_lesson);
        scene
    }

    /// Replaces that content, for example with what a single node sees.
    pub(crate) fn set_scene(&mut self, scene: Scene) {
        self.scene = scene;
    }

    /// Moves towards the moment of `session`, and leaves the scene to the caller.
    pub(crate) fn keep_up_with(&mut self, session: &Session) {
        let at_us = session.playhead_us();
        self.advance_to(session.position(), at_us);
        // The time does not tell the moves of one instant apart, so two branches go through those step by step.
        let next_action = |run: &Session| {
            run.actions().iter().find(|action| action.step >= session.position() && action.at_us == at_us).copied()
        };
        if self.repetition.is_none()
            && !self.is_from_lesson
            && !self.is_behind
            && next_action(session).is_some()
            && let Some(action) = next_action(&self.session)
        {
            self.session.seek(action.step);
            self.session.set_playhead(at_us);
        }
    }

    /// Says which move in the past of `session` could not be made under the other protocol, and why.
    pub(crate) fn failure_text(&self, session: &Session) -> Option<String> {
        let failures = self.repetition.as_ref()?.failures();
        let past_count = failures.partition_point(|failure| {
            failure.action.step < session.position() && failure.action.at_us <= session.playhead_us()
        });
        describe_failures(session, &failures[..past_count])
    }

    fn advance_to(&mut self, position: u64, at_us: u64) {
        if let Some(repetition) = &mut self.repetition {
            self.is_behind = follow(repetition, &mut self.session, position, at_us, STEPS_PER_CALL.into()).is_none();
            return;
        }
        let compared_session = &mut self.session;
        // Seek within the events that have been simulated already, and then simulate any further ones.
        if at_us < compared_session.playhead_us() || compared_session.has_future() {
            compared_session.seek_time(at_us);
        }
        let has_due_event = |compared_session: &Session| {
            compared_session.next_due_us() <= at_us && compared_session.next_due_us() != NEVER
        };
        for _ in 0..STEPS_PER_CALL {
            if !has_due_event(compared_session) || !compared_session.step() {
                break;
            }
        }
        self.is_behind = has_due_event(compared_session) && !compared_session.is_full();
        compared_session.set_playhead(at_us);
    }

    /// Rebuilds the other protocol's run so that it has the same moves as `session`. A compared branch is unaffected.
    pub fn renew(&mut self, session: &Session) {
        if self.target == ComparisonTarget::Protocol
            && let Some(compared_run) = Self::new(session, ComparisonTarget::Protocol)
        {
            *self = compared_run;
        }
    }
}
