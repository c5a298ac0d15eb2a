//! Shows a second run beside the current one, and keeps it at the same virtual time.
//!
//! The user can compare with another branch (an alternative history of the same run), or with the other protocol (Raft
//! or KRaft) under the same seed and faults. A lesson can also supply the second run itself.

use super::redirected_writes::with_redirected_writes;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::executor::NEVER;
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
    scene: Scene,
    /// Whether it has yet to catch up with the current run.
    is_behind: bool,
    /// Whether a lesson has supplied the run, instead of the user selecting a target.
    is_from_lesson: bool,
}

/// Opens the target as a session of its own. `None` if the branch does not exist, or the run is invalid under the other
/// protocol.
fn open_target(session: &Session, target: ComparisonTarget) -> Option<Session> {
    match target {
        ComparisonTarget::Future(id) => session.beside(id),
        ComparisonTarget::Protocol => {
            let run = session.run();
            Session::from_run(with_redirected_writes(run.under(run.protocol.family().other()).into_new_run())).ok()
        }
    }
}

impl ComparedRun {
    /// Opens the second run and advances it towards the playhead of `session`. Returns `None` if it cannot be opened.
    #[must_use]
    pub fn new(session: &Session, target: ComparisonTarget) -> Option<Self> {
        let mut compared_run = Self::from_session(open_target(session, target)?, target);
        compared_run.follow(session.playhead_us());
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
        self.advance_to(at_us);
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

    /// Like [`follow`](Self::follow), but leaves the scene to the caller.
    pub(crate) fn advance_to(&mut self, at_us: u64) {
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

    /// Rebuilds the other protocol's run so that it has the same actions as `session`. A compared branch is unaffected.
    pub fn renew(&mut self, session: &Session) {
        if self.target == ComparisonTarget::Protocol
            && let Some(compared_run) = Self::new(session, ComparisonTarget::Protocol)
        {
            *self = compared_run;
        }
    }
}
