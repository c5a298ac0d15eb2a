//! Shows a second run beside the current one, and keeps it at the same moment.
//!
//! The user can compare with another branch (an alternative history of the same run), or with the other protocol (Raft
//! or KRaft) under the same seed and moves. A lesson can also supply the second run itself.

use super::compared_link::run_value;
use crate::app::common::model::route::COMPARED_PROTOCOL;
use crate::app::common::view::options::with_protocol;
use crate::app::stage::cluster::view::scene::{Scene, scene};
use crate::executor::NEVER;
use crate::moves::{Rerun, Row, compare};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording::{language, words};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::Command;
use crate::text::Notice;

/// The most steps that the second run takes in one call, so that the page stays responsive.
const STEPS_PER_CALL: u32 = 2_000;

/// The run to compare with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonTarget {
    /// The branch with this id.
    Branch(u32),
    /// The same run under the other protocol.
    Protocol,
}

impl ComparisonTarget {
    /// Says why a run cannot be compared with this target, if its starting state rules that out.
    pub(crate) fn refusal(self, session: &Session) -> Option<Notice> {
        let sets_roles = session.commands().iter().any(|placed| matches!(placed.command, Command::Edit { .. }));
        (self == Self::Protocol && sets_roles).then_some(Notice::OnlyRaftStartsWithRoles)
    }
}

/// The name of a branch, or its default name if it has none.
pub(crate) fn branch_name(session: &Session, id: u32) -> String {
    let branch = session.branches().into_iter().find(|branch| branch.id == id);
    branch.map(|branch| branch.name).filter(|name| !name.is_empty()).unwrap_or_else(|| language().branch_name(id))
}

/// The cluster of a run under the other protocol. KRaft gets a dynamic quorum only if the run needs one.
fn other_protocol_settings(session: &Session) -> Run {
    let (base, family) = (session.base(), session.base().protocol.family().other());
    let all_nodes: ReplicaSet = (0..base.replicas).map(ReplicaId).collect();
    let spare_nodes = all_nodes.without(base.protocol.voters(base.replicas).all());
    let planned_actions = session.scheduled().iter().map(|plan| plan.command);
    let mut actions = session.commands().iter().map(|action| action.command).chain(planned_actions);
    let needs_dynamic_quorum = !spare_nodes.is_empty()
        || base.extensions.reserve_nodes > 0
        || actions.any(|action| matches!(action, Command::ChangeMembers { .. }));
    let mut settings = if needs_dynamic_quorum { with_protocol(base, family) } else { base.under(family) };
    settings.protocol.set_non_voters(spare_nodes);
    settings
}

/// A second run, shown side by side with the current one.
#[derive(Clone, Debug)]
pub struct ComparedRun {
    /// What the user has selected. `None` if a lesson has supplied the run.
    target: Option<ComparisonTarget>,
    session: Box<Session>,
    /// Makes the moves of the current run under the other protocol.
    rerun: Option<Rerun>,
    /// The value of the URL parameter that opens this comparison.
    url_parameter: Option<String>,
    scene: Scene,
    /// Whether it has yet to catch up with the current run.
    is_behind: bool,
}

impl ComparedRun {
    /// Opens the second run and advances it towards the playhead of `session`. Returns `None` if it cannot be opened.
    #[must_use]
    pub fn new(session: &Session, target: ComparisonTarget) -> Option<Self> {
        if target.refusal(session).is_some() {
            return None;
        }
        let mut compared_run = match target {
            ComparisonTarget::Branch(id) => {
                let branch = session.beside(id)?;
                Self { url_parameter: run_value(branch.run().rewound()), ..Self::from_session(branch, Some(target)) }
            }
            ComparisonTarget::Protocol => Self {
                rerun: Some(Rerun::of(session)),
                url_parameter: Some(COMPARED_PROTOCOL.to_owned()),
                ..Self::from_session(Session::from_run(other_protocol_settings(session)).ok()?, Some(target))
            },
        };
        compared_run.keep_up_with(session);
        compared_run.scene = compared_run.cluster_scene();
        Some(compared_run)
    }

    /// Wraps the run that a lesson's chapter shows beside its own.
    pub(crate) fn from_lesson(compared_session: Session) -> Self {
        Self::from_session(compared_session, None)
    }

    fn from_session(compared_session: Session, target: Option<ComparisonTarget>) -> Self {
        Self {
            target,
            scene: scene(&compared_session),
            session: Box::new(compared_session),
            rerun: None,
            url_parameter: None,
            is_behind: false,
        }
    }

    pub(crate) const fn is_from_lesson(&self) -> bool {
        self.target.is_none()
    }

    pub(crate) fn url_parameter(&self) -> Option<&str> {
        self.url_parameter.as_deref()
    }

    /// The names of the current run and of this one, unless a lesson has supplied it.
    pub(crate) fn names(&self, session: &Session) -> Option<[String; 2]> {
        let protocol_name = |session: &Session| words(session).protocol.to_owned();
        match self.target? {
            ComparisonTarget::Branch(id) => Some([session.branch(), id].map(|id| branch_name(session, id))),
            ComparisonTarget::Protocol => Some([session, &self.session].map(protocol_name)),
        }
    }

    /// The position after the first event in which this run and `session` differ, if they are two branches of one run.
    pub(crate) fn parting_position(&self, session: &Session) -> Option<u64> {
        if self.target? == ComparisonTarget::Protocol {
            return None;
        }
        Some(session.first_difference(&self.session)? + 1)
    }

    /// The branch or protocol that is being compared.
    #[must_use]
    pub const fn target(&self) -> Option<ComparisonTarget> {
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

    /// Builds the content of the second run's cluster view. A lesson's run is drawn without its client.
    pub(crate) fn cluster_scene(&self) -> Scene {
        let mut scene = scene(&self.session);
        scene.client.take_if(|_| self.is_from_lesson());
        scene
    }

    /// Replaces that content, for example with what a single node sees.
    pub(crate) fn set_scene(&mut self, scene: Scene) {
        self.scene = scene;
    }

    /// Moves towards the moment of `session`, and leaves the scene to the caller.
    pub(crate) fn keep_up_with(&mut self, session: &Session) {
        if self.rerun.as_mut().is_some_and(|rerun| !rerun.extend(session)) {
            return self.renew(session);
        }
        let at_us = session.playhead_us();
        self.advance_to(session.position(), at_us);
        // The time does not tell the moves of one instant apart, so two branches go through those step by step.
        let next_action = |run: &Session| {
            run.commands().iter().find(|action| action.step >= session.position() && action.at_us == at_us).copied()
        };
        if matches!(self.target, Some(ComparisonTarget::Branch(_)))
            && !self.is_behind
            && next_action(session).is_some()
            && let Some(action) = next_action(&self.session)
        {
            self.session.seek(action.step);
            self.session.set_playhead(at_us);
        }
    }

    /// What repeats the moves under the other protocol. `None` for any other comparison.
    pub(crate) const fn rerun(&self) -> Option<&Rerun> {
        self.rerun.as_ref()
    }

    /// The results of `session` and of this run.
    pub(crate) fn rows(&self, session: &Session) -> Vec<Row> {
        let runs = [session, &self.session];
        self.rerun.as_ref().map_or_else(|| compare(runs), |rerun| rerun.compare(runs))
    }

    fn advance_to(&mut self, position: u64, at_us: u64) {
        if let Some(rerun) = &mut self.rerun {
            self.is_behind = rerun.follow(&mut self.session, position, at_us, &mut STEPS_PER_CALL.into()).is_none();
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
        if self.target == Some(ComparisonTarget::Protocol)
            && let Some(compared_run) = Self::new(session, ComparisonTarget::Protocol)
        {
            *self = compared_run;
        }
    }
}
