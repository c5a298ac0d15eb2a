//! Handles the messages of the [walkthrough](crate::app::panels::walkthrough) editor: adding, editing, moving and
//! deleting steps, and switching between drafts.
//!
//! One step can include a range of a lesson's chapters. Inserting or deleting inside that range splits the step in two.

use super::chapters::{ChapterMsg, chapter_numbers, with_chapters};
use super::editor::{Author, AuthorMsg, keystroke};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::Target;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::model::typing::{Field, Keystroke};
use crate::app::panels::protocol_view::model::url::view_name;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::label;
use crate::lesson::walkthrough::{EVENTS_MAX, STEPS_MAX, Step, Walkthrough};
use crate::lesson::{Course, Lesson, goal};
use crate::session::{AuthorNote, Session};

/// Identifies the title field when keystrokes are grouped for undo. Every other field's id starts with the index of its
/// step, which is never this high.
const TITLE_FIELD: Field = (usize::MAX, 0);

impl Author {
    /// Applies a message to a copy of the draft, and stores any change so that it can be undone.
    pub(crate) fn update(
        &mut self,
        msg: AuthorMsg,
        run: RunContext<'_>,
        lessons: &[Lesson],
        environment: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        let (mut draft, mut last_keystroke, mut effects) = (self.draft.clone(), None, Vec::new());
        let step_count = draft.steps.len();
        match msg {
            AuthorMsg::Open => match run.walkthrough().cloned() {
                Some(playing_walkthrough) => {
                    return self.switch_draft(Target::Content(playing_walkthrough), run, environment);
                }
                None => effects = self.open_editor(run),
            },
            AuthorMsg::Close => {
                self.is_active = false;
                effects.push(Effect::Show(Overlay::None));
            }
            AuthorMsg::Switch(Some(id)) => return self.switch_draft(Target::Stored(id), run, environment),
            AuthorMsg::Switch(None) => {
                return self.switch_draft(Target::Content(Walkthrough::default()), run, environment);
            }
            AuthorMsg::Title(title) => {
                last_keystroke = Keystroke::of(TITLE_FIELD, &draft.title, &title);
                draft.title = title;
            }
            AuthorMsg::Add => {
                effects = self.open_editor(run);
                // A question about this moment that was typed in *Share* becomes the first step's.
                let author_note = run
                    .session
                    .filter(|session| step_count == 0 && session.is_at_note())
                    .and_then(Session::author_note);
                let AuthorNote { text: note, answer, .. } = author_note.cloned().unwrap_or_default();
                let explanation =
                    if author_note.is_some_and(AuthorNote::hides_answer) { answer } else { String::new() };
                if let Some(step) = capture_step(run, &mut effects) {
                    effects.extend(self.insert_step(Step { note, explanation, ..step }, &mut draft, lessons).err());
                }
            }
            AuthorMsg::Include(lesson_id) => {
                effects.extend(self.insert_step(Step::of_lesson(&lesson_id), &mut draft, lessons).err());
            }
            AuthorMsg::Select(index) if index < step_count => {
                (self.selected, self.selected_chapter) = (index, None);
                effects.extend(self.effect_showing_selection());
            }
            AuthorMsg::Edit(index, step) if index < step_count => {
                last_keystroke = keystroke(index, &draft.steps[index], &step);
                draft.steps[index] = step;
            }
            AuthorMsg::Recapture(index) if index < step_count && !draft.steps[index].is_lesson() => {
                if let Some(Step { link, view, .. }) = capture_step(run, &mut effects) {
                    let step = &mut draft.steps[index];
                    (step.link, step.view) = (link, view);
                    // A goal remains only if there is still something to reach from the new moment.
                    if !run.session.into_iter().flat_map(goal::unmet).any(|(name, _)| name == step.goal) {
                        step.goal.clear();
                    }
                }
            }
            AuthorMsg::Swap(from, to) if from.max(to) < step_count => {
                draft.steps.swap(from, to);
                (self.selected, self.selected_chapter) = (to, None);
            }
            AuthorMsg::Delete(index) if index < step_count => {
                draft.steps.remove(index);
                self.selected_chapter = None;
            }
            AuthorMsg::DeleteDraft => draft = Walkthrough::default(),
            AuthorMsg::Preview if draft.link().is_ok() => {
                effects.push(Effect::PlayWalkthrough(Box::new(draft.clone())));
            }
            _ => {}
        }
        if draft == self.draft {
            self.stored_draft.end_typing();
            self.stored_draft.save(environment);
        } else {
            self.stored_draft.edit(draft, last_keystroke, environment);
        }
        self.sync_from_stored();
        effects
    }

    /// The selected chapter, if the selected step includes it.
    pub(crate) fn selected_chapter(&self, lessons: &[Lesson]) -> Option<u16> {
        let included_chapters = chapter_numbers(self.draft.steps.get(self.selected)?, lessons);
        self.selected_chapter.filter(|number| included_chapters.contains(number))
    }

    /// Inserts a step after the selection, and selects it. If chapter 2 of an included range 1–4 is selected, the range
    /// is split into 1–2 and 3–4 around the new step.
    fn insert_step(&mut self, step: Step, draft: &mut Walkthrough, lessons: &[Lesson]) -> Result<(), Effect> {
        let (mut steps, index) = (draft.steps.clone(), draft.steps.len().min(self.selected + 1));
        if let Some((chapter, lesson_step)) = self.selected_chapter(lessons).zip(draft.steps.get(self.selected))
            && let Some(step_before) = with_chapters(lesson_step, lessons, |number| number <= chapter)
            && let Some(step_after) = with_chapters(lesson_step, lessons, |number| number > chapter)
        {
            steps.splice(self.selected..index, [step_before, step_after]);
        }
        steps.insert(index, step);
        draft.steps = check_step_limit(steps)?;
        (self.selected, self.selected_chapter) = (index, None);
        Ok(())
    }

    pub(crate) fn update_chapter(
        &mut self,
        msg: ChapterMsg,
        lessons: &[Lesson],
        environment: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        match msg {
            ChapterMsg::Select(index, number) => {
                self.select(index);
                self.selected_chapter = Some(number);
            }
            ChapterMsg::Delete => {
                if let Err(rejection) = self.delete_chapter(lessons, environment) {
                    return vec![rejection];
                }
            }
        }
        self.effect_showing_selection().into_iter().collect()
    }

    /// Removes the selected chapter and selects what follows it, so that several can be deleted in a row.
    fn delete_chapter(&mut self, lessons: &[Lesson], environment: &mut dyn PageEnvironment) -> Result<(), Effect> {
        let Some((chapter, lesson_step)) = self.selected_chapter(lessons).zip(self.draft.steps.get(self.selected))
        else {
            return Ok(());
        };
        let step_before = with_chapters(lesson_step, lessons, |number| number < chapter);
        let step_after = with_chapters(lesson_step, lessons, |number| number > chapter);
        let next_index = self.selected + usize::from(step_before.is_some());
        let mut draft = self.draft.clone();
        draft.steps.splice(self.selected..=self.selected, step_before.into_iter().chain(step_after));
        draft.steps = check_step_limit(draft.steps)?;
        self.selected_chapter =
            draft.steps.get(next_index).and_then(|step| chapter_numbers(step, lessons).first().copied());
        self.selected = next_index;
        self.stored_draft.edit(draft, None, environment);
        self.sync_from_stored();
        Ok(())
    }

    /// Handles undo, redo and the list of drafts. The other messages are for the state editor.
    pub(crate) fn edit_document(
        &mut self,
        msg: &DocumentMsg,
        run: RunContext<'_>,
        lessons: &[Lesson],
        environment: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        match *msg {
            DocumentMsg::UndoOrRedo(direction) => self.undo_or_redo(direction, environment),
            DocumentMsg::Open(id) => return self.switch_draft(Target::Stored(id), run, environment),
            DocumentMsg::Restore(index) => return self.switch_draft(Target::Deleted(index), run, environment),
            DocumentMsg::New => return self.update(AuthorMsg::Switch(None), run, lessons, environment),
            DocumentMsg::Delete => return self.update(AuthorMsg::DeleteDraft, run, lessons, environment),
            DocumentMsg::PasteCells(..)
            | DocumentMsg::Answer(_)
            | DocumentMsg::ResetAnswers
            | DocumentMsg::Confirm(_) => {}
        }
        Vec::new()
    }

    /// Opens the editor with another draft.
    pub(crate) fn switch_draft(
        &mut self,
        target: Target<Walkthrough>,
        run: RunContext<'_>,
        environment: &mut dyn PageEnvironment,
    ) -> Vec<Effect> {
        let has_switched = self.stored_draft.switch(target, environment);
        if *self.stored_draft.content() != self.draft {
            (self.selected, self.selected_chapter) = (Self::LAST_STEP, None);
        }
        let mut effects = self.open_editor(run);
        effects.extend((!has_switched).then(|| Effect::rejection(label!("draft-not-left"))));
        self.sync_from_stored();
        effects
    }

    /// The effect that shows the selected step, or only its selected chapter, in the cluster view.
    pub(crate) fn effect_showing_selection(&self) -> Option<Effect> {
        let mut step = self.draft.steps.get(self.selected)?.clone();
        if let Some(number) = self.selected_chapter.filter(|_| step.is_lesson()) {
            step.chapters = Some([number, number]);
        }
        Some(Effect::ShowWalkthroughStep(Box::new(step)))
    }

    /// Ends any walkthrough that is playing, and shows the editor with its current step selected.
    fn open_editor(&mut self, run: RunContext<'_>) -> Vec<Effect> {
        // The course is the walkthrough's player. Its `part` is the index of the draft's step that it is playing.
        if let Some(course) = run.walkthrough().and(run.lesson_player.course()) {
            (self.selected, self.selected_chapter) = (course.part(), playing_chapter(course));
        }
        self.is_active = true;
        vec![Effect::EndWalkthrough, Effect::Show(Overlay::Walkthrough)]
    }
}

fn check_step_limit(steps: Vec<Step>) -> Result<Vec<Step>, Effect> {
    if steps.len() > STEPS_MAX {
        return Err(Effect::rejection(label!("author-too-many-steps", limit = STEPS_MAX)));
    }
    Ok(steps)
}

/// The number, within its lesson, of the chapter that a walkthrough is playing. `None` outside an included lesson.
fn playing_chapter(course: &Course) -> Option<u16> {
    let lesson_step = course.walkthrough()?.steps.get(course.part()).filter(|step| step.is_lesson())?;
    // The player expands an included lesson into one step for each chapter. These are their indexes.
    let (step_range, _) = course.agenda().nth(course.part())?;
    let first_chapter = lesson_step.chapters.map_or(1, |[first_chapter, _]| first_chapter);
    let current_step = course.chapter_index();
    first_chapter.checked_add(u16::try_from(current_step - step_range.start).ok()?)
}

/// A step that shows the run as it is on screen. If the run is too long, this adds a rejection to `effects` instead.
fn capture_step(run: RunContext<'_>, effects: &mut Vec<Effect>) -> Option<Step> {
    if run.session?.position() > EVENTS_MAX {
        effects.push(Effect::rejection(label!("author-run-too-long", limit = EVENTS_MAX)));
        return None;
    }
    // An analysis that has opened by itself could answer the question of a later step.
    let is_suggested =
        run.view_state.is_protocol_view && run.protocol_view.suggested_pane == Some(run.protocol_view.pane);
    let view = if is_suggested { "protocol" } else { view_name(run) };
    Some(Step { view: view.to_owned(), ..Step::at(run.session?) })
}
