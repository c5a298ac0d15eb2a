//! Opens walkthroughs and state tables. The lesson player plays a walkthrough.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::panels::documents::model::draft::Target;
use crate::app::stage::saved_runs::model::current::Source;
use crate::app::stage::saved_runs::model::input::{self, Document};
use crate::lesson::Course;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::scenario::link::LinkError;
use crate::session::Session;
use crate::text::Notice;

impl Page {
    /// Opens the document in a text. Returns false if there is none. After an error, nothing has changed.
    pub(crate) fn open_document(
        &mut self,
        text: &str,
        source: Source,
        outside: &mut dyn Outside,
    ) -> Result<bool, LinkError> {
        let Some(document) = input::document(text)? else { return Ok(false) };
        let first = match &document {
            Document::Walkthrough(walkthrough) => walkthrough.steps[0].open()?,
            Document::Table(table) => Session::from_run(table.settings().at_start(0))?,
        };
        self.notice = None;
        self.keep(outside);
        self.remember_sandbox(outside);
        self.forget_attempt();
        self.reset_view();
        self.cancel_import(outside);
        self.set_log_aside();
        self.runs.visit(first);
        if source != Source::Address {
            outside.clear_address();
        }
        match document {
            Document::Walkthrough(draft) if draft.check_text().is_err() => {
                self.switch_draft(Target::Content(draft), outside);
                self.finish_authoring(outside);
            }
            Document::Walkthrough(walkthrough) => self.play_walkthrough(walkthrough, 0),
            Document::Table(table) => self.open_table(table, outside),
        }
        Ok(true)
    }

    /// The walkthrough that is being played.
    #[doc(hidden)]
    #[must_use]
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.school.course()?.walkthrough()
    }

    pub(crate) fn play_walkthrough(&mut self, walkthrough: Walkthrough, step: usize) {
        if let Some(course) = Course::of_walkthrough(walkthrough, step) {
            self.school.start(course);
            self.look.close();
            self.show_chapter(false);
        }
    }

    /// Goes to a step, counted from 1, or to the nearest one. An open panel stays open.
    pub(crate) fn go_to_walkthrough_step(&mut self, number: usize) {
        if let Some(walkthrough) = self.walkthrough().cloned() {
            let step = number.clamp(1, walkthrough.steps.len()) - 1;
            let panel = self.look.panel_id();
            self.play_walkthrough(walkthrough, step);
            self.look.show(panel);
        }
    }

    /// Shows the run of a step. With `plays`, a run that continues the current moment starts there instead of at the
    /// step. Returns false if the run cannot be opened.
    pub(crate) fn load_step(&mut self, step: &Step, plays: bool) -> bool {
        let target = match step.open() {
            Ok(target) => target,
            Err(error) => {
                self.notice = Some(Notice::CannotOpen(error));
                return false;
            }
        };
        if let Some(first) = target.difference() {
            self.notice = Some(Notice::Differs(first, target.actions().len()));
        }
        let continued = self.runs.session().filter(|_| plays).and_then(|here| target.at_moment_of(here));
        self.runs.visit(continued.unwrap_or(target));
        self.beside = None;
        self.protocol.reset();
        self.show_view(&step.view);
        true
    }
}
