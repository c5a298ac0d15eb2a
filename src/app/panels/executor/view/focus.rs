//! Chooses the executor to draw in full, and summarises each of the others in one line.

use super::queues::{Mode, NodeExecutor};
use crate::app::common::view::disk_work::duration;
use crate::label;
use crate::raft::ReplicaSet;

impl NodeExecutor {
    /// The name of the task that is running.
    pub fn current_task(&self) -> Option<&str> {
        let last = self.queues.ran.last().filter(|_| !self.is_stopped).map(|task| task.name.as_str());
        self.busy.as_ref().map(|(name, _)| name.as_str()).or(last)
    }

    /// The task that is running or runs next, and how many others wait.
    pub fn summary(&self, now_us: u64) -> String {
        let (ready, scheduled) = (&self.queues.ready, &self.queues.scheduled);
        let waiting = ready.len() + scheduled.len();
        let (text, others) = match (self.current_task(), ready.first(), scheduled.first()) {
            _ if self.is_stopped => return label!("executor-down"),
            (Some(name), ..) => (label!("executor-row-running", task = name), waiting),
            (None, Some(task), _) => (label!("executor-row-ready", task = task.name.clone()), waiting - 1),
            (None, None, Some(task)) => {
                let time = duration(task.due_us.saturating_sub(now_us));
                (label!("executor-row-scheduled", task = task.name.clone(), time = time), waiting - 1)
            }
            (None, None, None) => return label!("executor-row-empty"),
        };
        if others == 0 { text } else { label!("executor-row-more", summary = text, count = others) }
    }
}

impl Mode {
    /// The index of the node that a lesson refers to, or else of one that is blocked by work or has just run a task.
    pub fn focus(&self, referenced: ReplicaSet) -> usize {
        let rank = |it: &NodeExecutor| {
            (!referenced.contains(it.id), it.busy.is_none(), it.current_task().is_none(), it.is_stopped)
        };
        (0..self.nodes.len()).min_by_key(|&index| rank(&self.nodes[index])).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ReplicaId;
    use crate::session::Session;
    use crate::sim::What;

    #[test]
    fn the_large_node_is_the_one_that_ran_a_task_unless_a_lesson_names_another() {
        let mut session = Session::newcomer();
        for _ in 0..40 {
            session.step();
            let mode = Mode::new(&session, session.sim(), None, session.last_step());
            let ran = session.last_step().iter().find(|it| matches!(it.what, What::Task { .. })).unwrap().replica;
            assert_eq!(mode.nodes[mode.focus(ReplicaSet::default())].id, ran);
            assert_eq!(mode.focus([ReplicaId(3)].into_iter().collect()), 3);
            for node in &mode.nodes {
                assert_eq!(node.summary(mode.now_us).contains("is running"), node.id == ran);
            }
        }
    }
}
