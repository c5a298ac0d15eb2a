//! Applies edits to the draft of a walkthrough.

use super::editor::{AuthorMsg, keystroke};
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::panels::documents::model::draft::Target;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::{DocumentMsg, Kind};
use crate::app::panels::documents::model::typing::{Field, Keystroke};
use crate::app::stage::run::model::look::{LookMsg, Panel};
use crate::label;
use crate::lesson::walkthrough::{EVENTS_MAX, STEPS_MAX, Step, Walkthrough};

const TITLE_FIELD: Field = (usize::MAX, 0);

impl Page {
    pub(crate) fn update_author(&mut self, msg: AuthorMsg, outside: &mut dyn Outside) {
        self.notice = None;
        let (mut draft, mut typed) = (self.author.draft.clone(), None);
        let count = draft.steps.len();
        match msg {
            AuthorMsg::Open => match self.walkthrough().cloned() {
                Some(played) => self.switch_draft(Target::Content(played), outside),
                None => self.show_author(),
            },
            AuthorMsg::Close => {
                self.author.is_active = false;
                self.look.close();
            }
            AuthorMsg::Switch(Some(id)) => self.switch_draft(Target::Stored(id), outside),
            AuthorMsg::Switch(None) => self.switch_draft(Target::Content(Walkthrough::default()), outside),
            AuthorMsg::Title(title) => {
                typed = Keystroke::of(TITLE_FIELD, &draft.title, &title);
                draft.title = title;
            }
            AuthorMsg::Add if count >= STEPS_MAX => {
                self.reject_edit(label!("author-too-many-steps", limit = STEPS_MAX));
            }
            AuthorMsg::Add => {
                draft.steps.extend(self.capture_step());
                self.show_author();
                self.author.selected = count;
            }
            AuthorMsg::Select(index) => self.select_step(index, outside),
            AuthorMsg::Edit(index, step) if index < count => {
                typed = keystroke(index, &draft.steps[index], &step);
                draft.steps[index] = step;
            }
            AuthorMsg::Recapture(index) if index < count => {
                if let Some(Step { link, view, .. }) = self.capture_step() {
                    (draft.steps[index].link, draft.steps[index].view) = (link, view);
                }
            }
            AuthorMsg::Swap(from, to) if from.max(to) < count => {
                draft.steps.swap(from, to);
                self.author.selected = to;
            }
            AuthorMsg::Delete(index) if index < count => drop(draft.steps.remove(index)),
            AuthorMsg::DeleteDraft => draft = Walkthrough::default(),
            AuthorMsg::Undo => return self.edit_walkthrough(&DocumentMsg::Travel(Direction::Undo), outside),
            AuthorMsg::Preview if draft.link().is_ok() => {
                self.keep(outside);
                self.play_walkthrough(draft.clone(), 0);
            }
            _ => {}
        }
        // The public copy is still the draft as it was before this message.
        if draft == self.author.draft {
            self.author.stored.end_typing();
            self.author.stored.save(outside);
        } else {
            self.author.stored.edit(draft, typed, outside);
        }
        self.finish_authoring(outside);
    }

    pub(crate) fn edit_walkthrough(&mut self, msg: &DocumentMsg, outside: &mut dyn Outside) {
        match *msg {
            DocumentMsg::Travel(direction) => self.author.travel(direction, outside),
            DocumentMsg::Open(id) => return self.update_author(AuthorMsg::Switch(Some(id)), outside),
            DocumentMsg::Restore(index) => self.switch_draft(Target::Deleted(index), outside),
            DocumentMsg::New => return self.update_author(AuthorMsg::Switch(None), outside),
            DocumentMsg::Delete => return self.update_author(AuthorMsg::DeleteDraft, outside),
            DocumentMsg::PasteCells(..)
            | DocumentMsg::Answer(_)
            | DocumentMsg::ResetAnswers
            | DocumentMsg::Confirm(_) => {}
        }
        self.finish_authoring(outside);
    }

    pub(super) fn finish_authoring(&mut self, outside: &mut dyn Outside) {
        self.author.refresh();
        self.documents.run_has_keys = false;
        self.leave_link(Kind::Walkthrough, outside);
    }

    pub(super) fn switch_draft(&mut self, target: Target<Walkthrough>, outside: &mut dyn Outside) {
        if !self.author.stored.switch(target, outside) {
            self.reject_edit(label!("draft-not-left"));
        } else if *self.author.stored.content() != self.author.draft {
            self.author.selected = usize::MAX;
        }
        self.show_author();
    }

    fn show_author(&mut self) {
        if self.walkthrough().is_some() {
            self.author.selected = self.school.course().map_or(0, |course| course.place().0);
            self.school = crate::app::stage::run::model::course::School::default();
            self.runs.return_to_own_moment();
        }
        self.time.stop();
        self.author.is_active = true;
        self.look.close();
        self.look.update(LookMsg::Show(Panel::Walkthrough));
    }

    fn capture_step(&mut self) -> Option<Step> {
        if self.session()?.position() > EVENTS_MAX {
            self.reject_edit(label!("author-run-too-long", limit = EVENTS_MAX));
            return None;
        }
        Some(Step { view: self.view_name().to_owned(), ..Step::at(self.session()?) })
    }

    /// Shows a step's moment, in the user's own run if one of its branches has that moment.
    pub(crate) fn select_step(&mut self, index: usize, outside: &mut dyn Outside) {
        let Some(step) = self.author.draft.steps.get(index).cloned() else { return };
        self.author.selected = index;
        self.keep(outside);
        self.school.go_away();
        if self.load_step(&step, false) {
            self.runs.return_to_own_moment();
        }
    }
}
