//! A [`Draft`] is the walkthrough or state table that an editor has open, with its undo history. Its content is an
//! entry in the storage that all browser tabs share, while its history belongs to one tab.
//!
//! Invariants: every change is stored at once; a tab never overwrites or deletes a version that it has not seen, but
//! continues in a copy; edits that could not be stored are left only with the user's consent; an entry that cannot be
//! read stays as it is.

use super::history::{Direction, History};
use super::storage::{Keys, set_tab_item};
use super::typing::Keystroke;
use crate::app::common::model::environment::PageEnvironment;
use crate::label;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub(crate) trait Document: Serialize + DeserializeOwned {
    /// The start of its storage keys.
    const NAME: &'static str;

    /// Whether it holds no work of the user's. A blank document is not stored as a draft.
    fn is_blank(&self) -> bool;

    /// Whether the editor can show it. Storage can hold anything.
    fn is_editable(&self) -> bool {
        true
    }

    fn read(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok().filter(Self::is_editable)
    }

    fn write(&self) -> String {
        serde_json::to_string(self).expect("plain data serializes")
    }
}

/// What a tab stores of a draft.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct State {
    id: Option<u64>,
    /// The stored text as this tab last saw it.
    seen: Option<String>,
    is_unsaved: bool,
    /// Whether it came from the deleted drafts. Unlike a document from a link or a file, it then exists nowhere else.
    is_restored: bool,
    history: History,
}

impl State {
    fn read(key: &str, outside: &dyn PageEnvironment) -> Option<Self> {
        serde_json::from_str(&outside.tab_item(key)?).ok()
    }

    /// Leaves out the history if there is no room for it.
    fn write(&self, key: &str, outside: &mut dyn PageEnvironment) -> bool {
        let mut write = |state: &Self| serde_json::to_string(state).is_ok_and(|it| set_tab_item(key, &it, outside));
        write(self) || write(&Self { history: History::new(self.history.present().to_owned()), ..self.clone() })
    }

    /// The id, unless another tab has changed or deleted the entry.
    fn own_id(&self, keys: Keys, outside: &dyn PageEnvironment) -> Option<u64> {
        self.id.filter(|&id| outside.item(&keys.draft(id)) == self.seen)
    }

    /// Makes the entry hold `text`.
    fn save(&mut self, text: Option<String>, keys: Keys, outside: &mut dyn PageEnvironment) {
        self.is_unsaved = false;
        if text != self.seen {
            let id = self.own_id(keys, outside).unwrap_or_else(|| keys.new_id(outside));
            if outside.set_item(&keys.draft(id), text.as_deref()) {
                (self.id, self.seen) = (Some(id), text);
            } else {
                self.is_unsaved = true;
            }
        }
    }
}

/// A draft to switch to.
pub(crate) enum Target<D> {
    Stored(u64),
    /// One of the drafts that were deleted in this tab, by its index.
    Deleted(usize),
    /// A new or received document. If a draft has the same content, that one is opened.
    Content(D),
}

#[derive(Clone, Debug)]
pub(crate) struct Draft<D> {
    content: D,
    state: State,
    survives_reload: bool,
}

impl<D: Document + Default> Default for Draft<D> {
    fn default() -> Self {
        Self::new(D::default())
    }
}

impl<D: Document> Draft<D> {
    const KEYS: Keys = Keys(D::NAME);

    pub fn new(content: D) -> Self {
        let state = State { history: History::new(content.write()), ..State::default() };
        Self { content, state, survives_reload: false }
    }

    /// The draft that this tab had open before a reload.
    pub fn restore(outside: &dyn PageEnvironment) -> Option<Self> {
        Self::resume(State::read(&Self::KEYS.open(), outside)?, outside)
    }

    /// A stored draft, with the history that it has in this tab.
    pub fn load(id: u64, outside: &dyn PageEnvironment) -> Option<Self> {
        let text = outside.item(&Self::KEYS.draft(id))?;
        let mut draft = Self::new(D::read(&text)?);
        (draft.state.id, draft.state.seen) = (Some(id), Some(text));
        let earlier = State::read(&Self::KEYS.history(id), outside).filter(|it| it.seen.is_some() && !it.is_unsaved);
        earlier.and_then(|state| Self::resume(state, outside)).or(Some(draft))
    }

    /// Continues a draft from this tab's state. What another tab has changed meanwhile becomes an edit that can be
    /// undone.
    fn resume(mut state: State, outside: &dyn PageEnvironment) -> Option<Self> {
        let id = state.id.filter(|_| state.seen.is_some() && !state.is_unsaved);
        if let Some(text) = id.and_then(|id| outside.item(&Self::KEYS.draft(id)))
            && Some(&text) != state.seen.as_ref()
            && let Some(newer) = D::read(&text)
        {
            state.history.record(newer.write(), None, 0.0);
            state.seen = Some(text);
        }
        Some(Self { content: D::read(state.history.present())?, state, survives_reload: true })
    }

    pub const fn content(&self) -> &D {
        &self.content
    }

    pub const fn can(&self, direction: Direction) -> bool {
        self.state.history.can(direction)
    }

    /// Whether there are edits that the storage rejected.
    pub fn is_unsaved(&self) -> bool {
        let is_own_work = self.can(Direction::Undo) || self.can(Direction::Redo) || self.state.is_restored;
        self.state.is_unsaved && is_own_work && !self.content.is_blank()
    }

    pub const fn survives_reload(&self) -> bool {
        self.survives_reload
    }

    /// Replaces the content as one undo step, which a keystroke may share with those before it.
    pub fn edit(&mut self, content: D, keystroke: Option<Keystroke>, outside: &mut dyn PageEnvironment) {
        if keystroke.is_none() {
            self.note_deletion(&content, outside);
        }
        self.state.history.record(content.write(), keystroke, outside.date_ms().unwrap_or(0.0));
        self.content = content;
        self.save(outside);
    }

    /// Replaces the content without an undo step.
    pub fn amend(&mut self, content: D, outside: &mut dyn PageEnvironment) {
        self.state.history.amend(content.write());
        self.content = content;
        self.save(outside);
    }

    pub const fn end_typing(&mut self) {
        self.state.history.end_typing();
    }

    /// Undoes or redoes one step, if there is one.
    pub fn travel(&mut self, direction: Direction, outside: &mut dyn PageEnvironment) {
        self.end_typing();
        let Some(content) = self.state.history.peek(direction).and_then(|text| D::read(&text)) else { return };
        if direction == Direction::Redo {
            self.note_deletion(&content, outside);
        }
        self.state.history.travel(direction);
        self.content = content;
        self.save_restored(outside);
    }

    /// A draft that becomes blank disappears from the list, so the tab keeps it.
    fn note_deletion(&self, next: &D, outside: &mut dyn PageEnvironment) {
        if next.is_blank() && !self.content.is_blank() {
            Self::KEYS.set_deleted(self.state.history.present(), true, outside);
        }
    }

    /// Opens another draft. Returns false if the user prefers to stay with edits that could not be stored.
    pub fn switch(&mut self, target: Target<D>, outside: &mut dyn PageEnvironment) -> bool {
        self.end_typing();
        self.save(outside);
        let is_restored = matches!(target, Target::Deleted(_));
        let (id, content) = match target {
            Target::Stored(id) => (Some(id), None),
            Target::Deleted(index) => (None, Self::KEYS.deleted(outside).get(index).and_then(|text| D::read(text))),
            Target::Content(content) => (None, Some(content)),
        };
        let text = content.as_ref().map(D::write);
        if text.as_deref() == Some(self.state.history.present()) {
            return true;
        }
        if let Some(id) = self.state.id {
            self.state.write(&Self::KEYS.history(id), outside);
        }
        let same = Self::KEYS.drafts(outside).into_iter().find(|(_, stored)| Some(stored) == text.as_ref());
        let stored = id.or(same.map(|(id, _)| id)).and_then(|id| Self::load(id, outside));
        let Some(next) = stored.or_else(|| content.map(Self::new)) else { return true };
        if self.is_unsaved() {
            if !outside.confirm(&label!("draft-leave-unsaved")) {
                return false;
            }
            Self::KEYS.set_deleted(self.state.history.present(), true, outside);
        }
        *self = next;
        self.state.is_restored |= is_restored;
        self.save_restored(outside);
        true
    }

    /// Stores the draft, or removes a blank one.
    pub fn save(&mut self, outside: &mut dyn PageEnvironment) {
        let text = (!self.content.is_blank()).then(|| self.state.history.present().to_owned());
        self.state.save(text, Self::KEYS, outside);
        self.survives_reload = self.state.write(&Self::KEYS.open(), outside);
    }

    /// Stores the history of a restored draft, which may have gained another tab's change as a step.
    pub fn keep_history(&mut self, environment: &mut dyn PageEnvironment) {
        self.survives_reload = self.survives_reload && self.state.write(&Self::KEYS.open(), environment);
    }

    /// Saves content that may have been among the deleted drafts.
    fn save_restored(&mut self, outside: &mut dyn PageEnvironment) {
        self.save(outside);
        if !self.state.is_unsaved {
            Self::KEYS.set_deleted(self.state.history.present(), false, outside);
        }
    }

    /// The other readable drafts by id, newest first. They include what another tab has made of this one.
    pub fn others(&self, outside: &dyn PageEnvironment) -> Vec<(u64, D)> {
        let own = self.state.own_id(Self::KEYS, outside);
        let others = Self::KEYS.drafts(outside).into_iter().filter(|(id, _)| Some(*id) != own);
        others.filter_map(|(id, text)| Some((id, D::read(&text)?))).collect()
    }

    /// The drafts that were deleted in this tab by index, latest first.
    pub fn deleted(outside: &dyn PageEnvironment) -> Vec<(usize, D)> {
        Self::KEYS.deleted(outside).iter().enumerate().filter_map(|(at, text)| Some((at, D::read(text)?))).collect()
    }
}
