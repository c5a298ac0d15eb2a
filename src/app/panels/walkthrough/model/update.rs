//! Applies edits to the draft of a walkthrough.

use super::editor::{Author, AuthorMsg, keystroke};
use crate::app::common::model::environment::Outside;
use crate::app::panels::documents::model::draft::Target;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::model::typing::{Field, Keystroke};
use crate::app::panels::protocol_view::model::url::view_name;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::label;
use crate::lesson::goal;
use crate::lesson::walkthrough::{EVENTS_MAX, STEPS_MAX, Step, Walkthrough};

const TITLE_FIELD: Field = (usize::MAX, 0);

impl Author {
    pub(crate) fn update(&mut self, msg: AuthorMsg, run: RunContext<'_>, outside: &mut dyn Outside) -> Vec<Effect> {
        let (mut draft, mut typed, mut effects) = (self.draft.clone(), None, Vec::new());
        let count = draft.steps.len();
        match msg {
            AuthorMsg::Open => match run.walkthrough().cloned() {
                Some(played) => return self.switch(Target::Content(played), run, outside),
                None => effects = self.show(run),
            },
            AuthorMsg::Close => {
                self.is_active = false;
                effects.push(Effect::Show(Overlay::None));
            }
            AuthorMsg::Switch(Some(id)) => return self.switch(Target::Stored(id), run, outside),
            AuthorMsg::Switch(None) => return self.switch(Target::Content(Walkthrough::default()), run, outside),
            AuthorMsg::Title(title) => {
                typed = Keystroke::of(TITLE_FIELD, &draft.title, &title);
                draft.title = title;
            }
            AuthorMsg::Add | AuthorMsg::Include(_) if count >= STEPS_MAX => {
                effects.push(Effect::rejection(label!("author-too-many-steps", limit = STEPS_MAX)));
            }
            AuthorMsg::Add => {
                effects = self.show(run);
                // A question that was typed in *Share* becomes the first step's.
                let note = if count == 0 { run.look.asks.text.clone() } else { String::new() };
                draft.steps.extend(capture_step(run, &mut effects).map(|step| Step { note, ..step }));
                self.selected = count;
            }
            AuthorMsg::Include(lesson) => {
                draft.steps.push(Step::of_lesson(&lesson));
                self.selected = count;
            }
            AuthorMsg::Select(index) if index < count => {
                self.selected = index;
                effects.extend(self.show_selected());
            }
            AuthorMsg::Edit(index, step) if index < count => {
                typed = keystroke(index, &draft.steps[index], &step);
                draft.steps[index] = step;
            }
            AuthorMsg::Recapture(index) if index < count && !draft.steps[index].is_lesson() => {
                if let Some(Step { link, view, .. }) = capture_step(run, &mut effects) {
                    let step = &mut draft.steps[index];
                    (step.link, step.view) = (link, view);
                    if !run.session.into_iter().flat_map(goal::unmet).any(|(name, _)| name == step.goal) {
                        step.goal.clear();
                    }
                }
            }
            AuthorMsg::Swap(from, to) if from.max(to) < count => {
                draft.steps.swap(from, to);
                self.selected = to;
            }
            AuthorMsg::Delete(index) if index < count => drop(draft.steps.remove(index)),
            AuthorMsg::DeleteDraft => draft = Walkthrough::default(),
            AuthorMsg::Undo => return self.edit_document(&DocumentMsg::Travel(Direction::Undo), run, outside),
            AuthorMsg::Preview if draft.link().is_ok() => {
                effects.push(Effect::PlayWalkthrough(Box::new(draft.clone())));
            }
            _ => {}
        }
        if draft == self.draft {
            self.stored.end_typing();
            self.stored.save(outside);
        } else {
            self.stored.edit(draft, typed, outside);
        }
        self.refresh();
        effects
    }

    pub(crate) fn edit_document(
        &mut self,
        msg: &DocumentMsg,
        run: RunContext<'_>,
        outside: &mut dyn Outside,
    ) -> Vec<Effect> {
        match *msg {
            DocumentMsg::Travel(direction) => self.travel(direction, outside),
            DocumentMsg::Open(id) => return self.switch(Target::Stored(id), run, outside),
            DocumentMsg::Restore(index) => return self.switch(Target::Deleted(index), run, outside),
            DocumentMsg::New => return self.update(AuthorMsg::Switch(None), run, outside),
            DocumentMsg::Delete => return self.update(AuthorMsg::DeleteDraft, run, outside),
            DocumentMsg::PasteCells(..)
            | DocumentMsg::Answer(_)
            | DocumentMsg::ResetAnswers
            | DocumentMsg::Confirm(_) => {}
        }
        Vec::new()
    }

    /// Opens the editor with another draft.
    pub(crate) fn switch(
        &mut self,
        target: Target<Walkthrough>,
        run: RunContext<'_>,
        outside: &mut dyn Outside,
    ) -> Vec<Effect> {
        let has_switched = self.stored.switch(target, outside);
        if *self.stored.content() != self.draft {
            self.selected = usize::MAX;
        }
        let mut effects = self.show(run);
        effects.extend((!has_switched).then(|| Effect::rejection(label!("draft-not-left"))));
        self.refresh();
        effects
    }

    pub(crate) fn show_selected(&self) -> Option<Effect> {
        Some(Effect::ShowStep(Box::new(self.draft.steps.get(self.selected)?.clone())))
    }

    fn show(&mut self, run: RunContext<'_>) -> Vec<Effect> {
        if let Some(course) = run.walkthrough().and(run.school.course()) {
            self.selected = course.part();
        }
        self.is_active = true;
        vec![Effect::EndWalkthrough, Effect::Show(Overlay::Walkthrough)]
    }
}

fn capture_step(run: RunContext<'_>, effects: &mut Vec<Effect>) -> Option<Step> {
    if run.session?.position() > EVENTS_MAX {
        effects.push(Effect::rejection(label!("author-run-too-long", limit = EVENTS_MAX)));
        return None;
    }
    Some(Step { view: view_name(run).to_owned(), ..Step::at(run.session?) })
}
