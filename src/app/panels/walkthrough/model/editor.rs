//! The state and the messages of the editor in which a teacher writes a [walkthrough](crate::app::panels::walkthrough).
//!
//! The draft accepts any text; limits are checked when it is played or shared.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::panels::documents::model::draft::{Document, Draft};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::typing::Keystroke;
use crate::lesson::walkthrough::{Step, Walkthrough};

/// The per-tab item in which version 1.1 stored the id of the open draft.
const LEGACY_DRAFT_KEY: &str = "draft";

#[derive(Clone, Debug)]
pub enum AuthorMsg {
    /// Shows the editor. A walkthrough that is being played becomes a new draft.
    Open,
    /// Hides the authoring controls and keeps the draft.
    Close,
    /// Switches to a stored draft, or to a new one.
    Switch(Option<u64>),
    Title(String),
    /// Inserts a step after the selected one. It shows the run as it is on screen now.
    Add,
    /// Inserts the lesson with this id after the selection.
    Include(String),
    /// Opens the form of a step, and shows the run as that step captured it.
    Select(usize),
    /// Replaces the step at this index.
    Edit(usize, Step),
    /// Makes the step at this index show the run as it is on screen now.
    Recapture(usize),
    Swap(usize, usize),
    Delete(usize),
    DeleteDraft,
    Preview,
}

/// The state of the walkthrough editor.
#[derive(Clone, Debug, Default)]
pub struct Author {
    /// A copy of the open draft's content.
    pub draft: Walkthrough,
    /// The index of the selected step.
    pub selected: usize,
    /// The number of the selected chapter, if the selection is one chapter of an included lesson.
    pub(crate) selected_chapter: Option<u16>,
    /// Whether the authoring controls are shown beside the run.
    pub is_active: bool,
    /// Whether the storage rejected the last change.
    pub is_unsaved: bool,
    /// The open draft with its undo history. Every edit goes through it.
    pub(crate) stored_draft: Draft<Walkthrough>,
}

impl Document for Walkthrough {
    const NAME: &'static str = "walkthrough";

    fn is_blank(&self) -> bool {
        self.title.is_empty() && self.steps.is_empty()
    }
}

/// The keystroke that turned a step from `before` into `after`, so that undo can group typing. `None` unless exactly
/// one text has changed, and the correct choice (`right`) has not.
pub(super) fn keystroke(step_index: usize, before: &Step, after: &Step) -> Option<Keystroke> {
    let choice_count = before.choices.len().max(after.choices.len());
    let choices = (0..choice_count)
        .map(|field_index| [before, after].map(|step| step.choices.get(field_index).map_or("", String::as_str)));
    let texts = [[&*before.note, &after.note], [&before.explanation, &after.explanation]].into_iter().chain(choices);
    // A text field is identified by its step's index and its own index within the step.
    Keystroke::among(texts.enumerate().map(|(field_index, [old, new])| ((step_index, field_index), old, new)))
        .filter(|_| before.right == after.right)
}

impl Author {
    /// An index that stands for the last step, because [`Self::select`] clamps it.
    pub(super) const LAST_STEP: usize = usize::MAX;

    /// The draft that this tab had open before a reload, in this version or in version 1.1.
    pub(crate) fn restore(environment: &dyn PageEnvironment) -> Self {
        let legacy_draft = || Draft::load(environment.tab_item(LEGACY_DRAFT_KEY)?.parse().ok()?, environment);
        let Some(stored_draft) = Draft::restore(environment).or_else(legacy_draft) else { return Self::default() };
        let mut author = Self { stored_draft, selected: Self::LAST_STEP, is_active: true, ..Self::default() };
        author.sync_from_stored();
        author
    }

    /// Selects a step. An index beyond the end selects the last one.
    pub(crate) fn select(&mut self, step_index: usize) {
        self.selected = step_index.min(self.draft.steps.len().saturating_sub(1));
    }

    /// Undoes or redoes an edit, and selects the first step that this changes.
    pub(super) fn undo_or_redo(&mut self, direction: Direction, environment: &mut dyn PageEnvironment) {
        self.stored_draft.undo_or_redo(direction, environment);
        let (before, after) = (&self.draft.steps, &self.stored_draft.content().steps);
        if before != after {
            self.selected_chapter = None;
            self.selected = before.iter().zip(after).take_while(|(old, new)| old == new).count();
        }
        self.sync_from_stored();
    }

    pub(crate) fn save(&mut self, environment: &mut dyn PageEnvironment) {
        self.stored_draft.save(environment);
        self.sync_from_stored();
    }

    /// Brings the public fields up to date.
    pub(super) fn sync_from_stored(&mut self) {
        self.draft.clone_from(self.stored_draft.content());
        self.is_unsaved = self.stored_draft.is_unsaved();
        self.select(self.selected);
    }
}
