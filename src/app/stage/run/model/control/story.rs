//! What the story changes about actions and chapters.

use super::RunControl;
use crate::app::common::model::environment::Outside;
use crate::app::stage::cluster::model::actions::{Act, commands};
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::tools::{Tool, ToolbarMsg};
use crate::label;
use crate::lesson::story::{leaders, receipts};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::sim::Command;

impl RunControl<'_> {
    /// Shows the start of the chosen trial, so that the student can read about its design before it plays.
    pub(super) fn show_trial(&mut self) {
        if let Some((session, course)) = self.school.course().and_then(|course| Some((course.open()?, course))) {
            self.school.run = course.run().to_owned();
            self.runs.visit(session);
            self.time.stop();
        }
    }

    /// Goes forward by this many chapters.
    pub(crate) fn skip_chapters(&mut self, count: usize) {
        if let Some(course) = self.school.course_mut() {
            let (index, total) = course.place();
            // A walkthrough can end with the chapter that is skipped.
            if index + count >= total {
                return self.learn(SchoolMsg::Leave);
            }
            course.go_to(index + count);
            self.show_chapter(false);
        }
    }

    /// Handles a message of the toolbar during an attack. Returns false if the toolbar works as usual.
    pub(super) fn use_story_tool(&mut self, msg: ToolbarMsg, outside: &mut dyn Outside) -> bool {
        let Some(session) = self.runs.session().filter(|_| self.context().story().is_some()) else { return false };
        let leaders: Vec<_> = leaders(session.sim()).map(|(id, _)| id).collect();
        let replica = match (msg, self.toolbar.tool) {
            (ToolbarMsg::Use(Tool::Partition), _) if session.sim().replicas() == 2 => {
                self.act(
                    commands(session, Act::CutOff { nodes: ReplicaSet::only(ReplicaId(0)), with_client: false }),
                    outside,
                );
                return true;
            }
            (ToolbarMsg::Use(Tool::Write), _) if leaders.len() < 2 => leaders.first().copied(),
            (ToolbarMsg::Pick(node), Some(Tool::Write)) => Some(node).filter(|it| leaders.contains(it)),
            _ => return false,
        };
        // A value is never reused, even after its entry was overwritten.
        let value = receipts(session).len() as u64 + 1;
        match replica {
            Some(replica) => self.act([Command::Append { replica, key: 0, value, count: 1 }], outside),
            None => self.refuse(self.context().challenge_refusal(&[]).unwrap_or_else(|| label!("story-no-writer"))),
        }
        true
    }

    /// Closes the inspector and the protocol view, which would name things that the story has not introduced.
    pub(crate) fn follow_story(&mut self) {
        self.time.never_hurries = self.context().story().is_some();
        if self.context().story().is_none() {
            return;
        }
        if self.look.has_selection() && self.school.has_task() && self.context().to_undo().is_none() {
            self.toolbar.refusal = Some(label!("story-tool-first"));
        }
        self.look.select(None);
        self.look.is_close = false;
    }
}
