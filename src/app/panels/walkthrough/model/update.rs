//! Handles the messages of the [walkthrough](crate::app::panels::walkthrough) editor: adding, editing, moving and
//! deleting steps, and switching between drafts.
//!
//! One step can include a range of a lesson's chapters. Inserting or deleting inside that range splits the step in two.

use super::chapters::{ChapterMsg, narrowed, numbers};
use super::editor::{Author, AuthorMsg, keystroke};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::Target;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::model::typing::{Field, Keystroke};
use crate::app::panels::protocol_view::model::url::view_name;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::label;
use crate::lesson::unit::Unit;
use crate::lesson::walkthrough::{EVENTS_MAX, STEPS_MAX, Step, Walkthrough};
use crate::lesson::{Course, goal};

/// Identifies the title when keystrokes are grouped for undo. The other fields use their step's index as the row.
const TITLE_FIELD: Field = (usize::MAX, 0);

impl Author {
    /// Applies a message to a copy of the draft, and stores any change so that it can be undone.
    pub(crate) fn update(
        &mut self,
        msg: AuthorMsg,
        run: RunContext<'_>,
        units: &[Unit],
        outside: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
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
            AuthorMsg::Add => {
                effects = self.show(run);
                // A question that was typed in *Share* becomes the first step's.
                let note = if count == 0 { run.look.asks.text.clone() } else { String::new() };
                if let Some(step) = capture_step(run, &mut effects) {
                    effects.extend(self.insert(Step { note, ..step }, &mut draft, units).err());
                }
            }
            AuthorMsg::Include(lesson) => {
                effects.extend(self.insert(Step::of_lesson(&lesson), &mut draft, units).err());
            }
            AuthorMsg::Select(index) if index < count => {
                (self.selected, self.chapter) = (index, None);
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
                (self.selected, self.chapter) = (to, None);
            }
            AuthorMsg::Delete(index) if index < count => {
                draft.steps.remove(index);
                self.chapter = None;
            }
            AuthorMsg::DeleteDraft => draft = Walkthrough::default(),
            AuthorMsg::Undo => return self.edit_document(&DocumentMsg::Travel(Direction::Undo), run, units, outside),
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

    /// The selected chapter, if the selected step includes it.
    pub(crate) fn selected_chapter(&self, units: &[Unit]) -> Option<u16> {
        let included = numbers(self.draft.steps.get(self.selected)?, units);
        self.chapter.filter(|number| included.contains(number))
    }

    /// Inserts a step after the selection, and selects it. After a chapter, that splits the reference to its lesson.
    fn insert(&mut self, step: Step, draft: &mut Walkthrough, units: &[Unit]) -> Result<(), Effect> {
        let (mut steps, index) = (draft.steps.clone(), draft.steps.len().min(self.selected + 1));
        if let Some((chapter, lesson)) = self.selected_chapter(units).zip(draft.steps.get(self.selected))
            && let Some(before) = narrowed(lesson, units, |number| number <= chapter)
            && let Some(after) = narrowed(lesson, units, |number| number > chapter)
        {
            steps.splice(self.selected..index, [before, after]);
        }
        steps.insert(index, step);
        draft.steps = within_limit(steps)?;
        (self.selected, self.chapter) = (index, None);
        Ok(())
    }

    pub(crate) fn update_chapter(
        &mut self,
        msg: ChapterMsg,
        units: &[Unit],
        outside: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        match msg {
            ChapterMsg::Select(index, number) => {
                self.select(index);
                self.chapter = Some(number);
            }
            ChapterMsg::Delete => {
                if let Err(rejection) = self.delete_chapter(units, outside) {
                    return vec![rejection];
                }
            }
        }
        self.show_selected().into_iter().collect()
    }

    /// Removes the selected chapter and selects what follows it, so that several can be deleted in a row.
    fn delete_chapter(&mut self, units: &[Unit], outside: &mut dyn PageEnvironment) -> Result<(), Effect> {
        let Some((chapter, lesson)) = self.selected_chapter(units).zip(self.draft.steps.get(self.selected)) else {
            return Ok(());
        };
        let before = narrowed(lesson, units, |number| number < chapter);
        let after = narrowed(lesson, units, |number| number > chapter);
        let next = self.selected + usize::from(before.is_some());
        let mut draft = self.draft.clone();
        draft.steps.splice(self.selected..=self.selected, before.into_iter().chain(after));
        draft.steps = within_limit(draft.steps)?;
        self.chapter = draft.steps.get(next).and_then(|step| numbers(step, units).first().copied());
        self.selected = next;
        self.stored.edit(draft, None, outside);
        self.refresh();
        Ok(())
    }

    /// Handles undo, redo and the list of drafts. The other messages are for the state editor.
    pub(crate) fn edit_document(
        &mut self,
        msg: &DocumentMsg,
        run: RunContext<'_>,
        units: &[Unit],
        outside: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        match *msg {
            DocumentMsg::Travel(direction) => self.travel(direction, outside),
            DocumentMsg::Open(id) => return self.switch(Target::Stored(id), run, outside),
            DocumentMsg::Restore(index) => return self.switch(Target::Deleted(index), run, outside),
            DocumentMsg::New => return self.update(AuthorMsg::Switch(None), run, units, outside),
            DocumentMsg::Delete => return self.update(AuthorMsg::DeleteDraft, run, units, outside),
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
        outside: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        let has_switched = self.stored.switch(target, outside);
        if *self.stored.content() != self.draft {
            (self.selected, self.chapter) = (Self::LAST_STEP, None);
        }
        let mut effects = self.show(run);
        effects.extend((!has_switched).then(|| Effect::rejection(label!("draft-not-left"))));
        self.refresh();
        effects
    }

    pub(crate) fn show_selected(&self) -> Option<Effect> {
        let mut step = self.draft.steps.get(self.selected)?.clone();
        if let Some(number) = self.chapter.filter(|_| step.is_lesson()) {
            step.chapters = Some([number, number]);
        }
        Some(Effect::ShowStep(Box::new(step)))
    }

    /// Ends any walkthrough that is playing, and shows the editor with its current step selected.
    fn show(&mut self, run: RunContext<'_>) -> Vec<Effect> {
        if let Some(course) = run.walkthrough().and(run.school.course()) {
            (self.selected, self.chapter) = (course.part(), playing_chapter(course));
        }
        self.is_active = true;
        vec![Effect::EndWalkthrough, Effect::Show(Overlay::Walkthrough)]
    }
}

fn within_limit(steps: Vec<Step>) -> Result<Vec<Step>, Effect> {
    if steps.len() > STEPS_MAX {
        return Err(Effect::rejection(label!("author-too-many-steps", limit = STEPS_MAX)));
    }
    Ok(steps)
}

/// The number of the included chapter that a walkthrough is showing.
fn playing_chapter(course: &Course) -> Option<u16> {
    let reference = course.walkthrough()?.steps.get(course.part()).filter(|step| step.is_lesson())?;
    let (steps, _) = course.agenda().nth(course.part())?;
    let first = reference.chapters.map_or(1, |[first, _]| first);
    let current_step = course.chapter_index();
    first.checked_add(u16::try_from(current_step - steps.start).ok()?)
}

/// A step that shows the run as it is on screen. If the run is too long, this adds a rejection to `effects` instead.
fn capture_step(run: RunContext<'_>, effects: &mut Vec<Effect>) -> Option<Step> {
    if run.session?.position() > EVENTS_MAX {
        effects.push(Effect::rejection(label!("author-run-too-long", limit = EVENTS_MAX)));
        return None;
    }
    Some(Step { view: view_name(run).to_owned(), ..Step::at(run.session?) })
}
