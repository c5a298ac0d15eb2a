//! Follows the run in the other executor mode, while the two modes are compared.

use crate::app::panels::executor::view::other_mode::{EVENTS_MAX, Mirror};
use crate::app::panels::executor::view::queues::Mode;
use crate::label;
use crate::session::Session;
use crate::sim::Sim;

#[derive(Clone, Debug, Default)]
pub struct ModeComparison {
    /// The mirror, and the generation of the run that it follows.
    mirror: Option<(Box<Mirror>, u64)>,
    /// The other mode, and whether it has diverged.
    other: Option<(Mode, bool)>,
}

impl ModeComparison {
    /// `session` is `None` while the comparison is not on screen.
    pub fn follow(&mut self, session: Option<&Session>, generation: u64) {
        self.mirror.take_if(|(_, followed)| session.is_none() || *followed != generation);
        self.other = session
            .and_then(|it| self.mirror.get_or_insert_with(|| (Box::new(Mirror::new(it)), generation)).0.other_mode(it));
    }

    /// The executors in the run's mode and perhaps in the other, and a warning.
    pub fn executors(&self, session: &Session, before: Option<&Sim>, compares: bool) -> (Vec<Mode>, Option<String>) {
        let trace = if before.is_some() { session.last_step() } else { &[] };
        let own = Mode::new(session, session.sim(), before, trace);
        match (compares, &self.other) {
            (false, _) => (vec![own], None),
            (true, Some((other, has_diverged))) => {
                let sim = session.sim();
                let takes_time = sim.ids().any(|id| sim.disk_settings(id).durations.apply_us > 0);
                let message = if takes_time { "executor-diverged-by-work" } else { "executor-diverged" };
                (vec![own, other.clone()], has_diverged.then(|| label!(message)))
            }
            (true, None) => (vec![own], Some(label!("executor-too-long", count = EVENTS_MAX))),
        }
    }
}
