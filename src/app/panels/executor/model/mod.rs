//! The state of the comparison in the [*Executor* panel](super). While it is on screen, a [`Mirror`] replays the run in
//! the other executor mode: with one poll task if the run has separate tasks, and vice versa.

#[cfg(test)]
mod tests;

use crate::app::panels::executor::view::history::{interrupted_state, recent_events};
use crate::app::panels::executor::view::other_mode::{EVENTS_MAX, Mirror};
use crate::app::panels::executor::view::queues::ExecutorSnapshot;
use crate::label;
use crate::session::Session;
use crate::sim::Sim;

#[derive(Clone, Debug, Default)]
pub struct ModeComparison {
    /// The mirror, and the generation of the run that it follows. The generation is a counter that changes when another
    /// run is opened, which needs a new mirror.
    mirror: Option<(Box<Mirror>, u64)>,
    /// The mirror's executors, and whether its behaviour has diverged from the run's. `None` if the run is too long to
    /// mirror, or the comparison is not on screen.
    other_mode: Option<(ExecutorSnapshot, bool)>,
}

impl ModeComparison {
    /// Brings the mirror up to the session's position. `session` is `None` while the comparison is not on screen.
    pub fn follow(&mut self, session: Option<&Session>, generation: u64) {
        self.mirror.take_if(|(_, mirror_generation)| session.is_none() || *mirror_generation != generation);
        self.other_mode = session.and_then(|session| {
            let (mirror, _) = self.mirror.get_or_insert_with(|| (Box::new(Mirror::new(session)), generation));
            mirror.catch_up(session)
        });
    }

    /// The executors in the run's mode and, if `is_comparing`, in the other. The warning says that the modes have
    /// diverged, or that the run is too long to mirror. `sim_before` is the state before the last event.
    pub fn executors(
        &self,
        session: &Session,
        sim_before: Option<&Sim>,
        is_comparing: bool,
    ) -> (Vec<ExecutorSnapshot>, Option<String>) {
        let trace = if sim_before.is_some() { session.last_step() } else { &[] };
        let interrupted_sim = interrupted_state(session, session.begun());
        let sim_before = interrupted_sim.as_ref().or(sim_before);
        let mut run_executors = ExecutorSnapshot::new(session, session.sim(), sim_before, trace);
        run_executors.history = recent_events(session);
        match &self.other_mode {
            _ if !is_comparing => (vec![run_executors], None),
            Some((mirror_executors, has_diverged)) => {
                let sim = session.sim();
                let has_slow_apply = sim.ids().any(|id| sim.disk_settings(id).durations.apply_us > 0);
                let warning_id = if has_slow_apply { "executor-diverged-by-work" } else { "executor-diverged" };
                (vec![run_executors, mirror_executors.clone()], has_diverged.then(|| label!(warning_id)))
            }
            None => (vec![run_executors], Some(label!("executor-too-long", count = EVENTS_MAX))),
        }
    }
}
