//! A [`Draft`] is the walkthrough or state table that an editor has open, with its undo history. Its content is an
//! entry in the storage that all browser tabs share, while its history belongs to one tab.
//!
//! Invariants: every change is stored at once; a tab never overwrites or deletes a version that it has not seen, but
//! continues in a copy; edits that could not be stored are lost only with the user's consent; an entry that cannot be
//! read stays as it is.

use super::history::{Direction, History};
use super::storage::StorageKeys;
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
struct TabState {
    /// Identifies its entry in the shared storage; `None` until it is first stored.
    id: Option<u64>,
    /// The stored text as this tab last saw it.
    seen: Option<String>,
    /// Whether the storage rejected the last write.
    is_unsaved: bool,
    /// Whether it came from the deleted drafts. Unlike a document from a link or a file, it then exists nowhere else.
    is_restored: bool,
    history: History,
}

impl TabState {
    fn read(key: &str, environment: &dyn PageEnvironment) -> Option<Self> {
        serde_json::from_str(&environment.tab_item(key)?).ok()
    }

    /// Leaves out the history if there is no room for it.
    fn write(&self, key: &str, environment: &mut dyn PageEnvironment) -> bool {
        let mut write =
            |tab_state: &Self| serde_json::to_string(tab_state).is_ok_and(|text| environment.try_tab_item(key, &text));
        write(self) || write(&Self { history: History::new(self.history.present().to_owned()), ..self.clone() })
    }

    /// The id, unless another tab has changed or deleted the entry.
    fn own_id(&self, keys: StorageKeys, environment: &dyn PageEnvironment) -> Option<u64> {
        self.id.filter(|&id| environment.item(&keys.draft_key(id)) == self.seen)
    }

    /// Stores `text` in the shared entry, or removes the entry for `None`. If another tab has changed the entry, a new
    /// one is used.
    fn save(&mut self, text: Option<String>, keys: StorageKeys, environment: &mut dyn PageEnvironment) {
        self.is_unsaved = false;
        if text != self.seen {
            let id = self.own_id(keys, environment).unwrap_or_else(|| keys.new_id(environment));
            if environment.try_item(&keys.draft_key(id), text.as_deref()) {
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
    tab_state: TabState,
    /// Whether `tab_state` could be written to this tab's storage.
    survives_reload: bool,
}

impl<D: Document + Default> Default for Draft<D> {
    fn default() -> Self {
        Self::new(D::default())
    }
}

impl<D: Document> Draft<D> {
    const KEYS: StorageKeys = StorageKeys(D::NAME);

    pub fn new(content: D) -> Self {
        let tab_state = TabState { history: History::new(content.write()), ..TabState::default() };
        Self { content, tab_state, survives_reload: false }
    }

    /// The draft that this tab had open before a reload.
    pub fn restore(environment: &dyn PageEnvironment) -> Option<Self> {
        Self::resume(TabState::read(&Self::KEYS.open_draft_key(), environment)?, environment)
    }

    /// A stored draft, with the history that it has in this tab.
    pub fn load(id: u64, environment: &dyn PageEnvironment) -> Option<Self> {
        let text = environment.item(&Self::KEYS.draft_key(id))?;
        let mut draft = Self::new(D::read(&text)?);
        (draft.tab_state.id, draft.tab_state.seen) = (Some(id), Some(text));
        let earlier_state = TabState::read(&Self::KEYS.history_key(id), environment)
            .filter(|tab_state| tab_state.seen.is_some() && !tab_state.is_unsaved);
        earlier_state.and_then(|tab_state| Self::resume(tab_state, environment)).or(Some(draft))
    }

    /// Continues a draft from this tab's state. What another tab has changed meanwhile becomes an edit that can be
    /// undone.
    fn resume(mut tab_state: TabState, environment: &dyn PageEnvironment) -> Option<Self> {
        let id = tab_state.id.filter(|_| tab_state.seen.is_some() && !tab_state.is_unsaved);
        if let Some(text) = id.and_then(|id| environment.item(&Self::KEYS.draft_key(id)))
            && Some(&text) != tab_state.seen.as_ref()
            && let Some(newer_content) = D::read(&text)
        {
            // This is no keystroke, so its time does not matter.
            tab_state.history.record(newer_content.write(), None, 0.0);
            tab_state.seen = Some(text);
        }
        Some(Self { content: D::read(tab_state.history.present())?, tab_state, survives_reload: true })
    }

    pub const fn content(&self) -> &D {
        &self.content
    }

    pub const fn can(&self, direction: Direction) -> bool {
        self.tab_state.history.can_step(direction)
    }

    /// Whether there are edits that the storage rejected.
    pub fn is_unsaved(&self) -> bool {
        // An unedited document from a link or a file can be opened again, so nothing would be lost.
        let is_own_work = self.can(Direction::Undo) || self.can(Direction::Redo) || self.tab_state.is_restored;
        self.tab_state.is_unsaved && is_own_work && !self.content.is_blank()
    }

    pub const fn survives_reload(&self) -> bool {
        self.survives_reload
    }

    /// Replaces the content as one undo step, which a keystroke may share with those before it.
    pub fn edit(&mut self, content: D, keystroke: Option<Keystroke>, environment: &mut dyn PageEnvironment) {
        if keystroke.is_none() {
            self.back_up_if_cleared(&content, environment);
        }
        self.tab_state.history.record(content.write(), keystroke, environment.date_ms().unwrap_or(0.0));
        self.content = content;
        self.save(environment);
    }

    /// Replaces the content without an undo step.
    pub fn amend(&mut self, content: D, environment: &mut dyn PageEnvironment) {
        self.tab_state.history.amend(content.write());
        self.content = content;
        self.save(environment);
    }

    pub const fn end_typing(&mut self) {
        self.tab_state.history.end_typing();
    }

    /// Undoes or redoes one step, if there is one.
    pub fn undo_or_redo(&mut self, direction: Direction, environment: &mut dyn PageEnvironment) {
        self.end_typing();
        let Some(content) = self.tab_state.history.peek(direction).and_then(|text| D::read(&text)) else { return };
        if direction == Direction::Redo {
            self.back_up_if_cleared(&content, environment);
        }
        self.tab_state.history.undo_or_redo(direction);
        self.content = content;
        self.save_restored(environment);
    }

    /// If the new content is blank, the draft's entry will be removed. This adds the current content to the tab's
    /// deleted drafts, from which the user can restore it.
    fn back_up_if_cleared(&self, new_content: &D, environment: &mut dyn PageEnvironment) {
        if new_content.is_blank() && !self.content.is_blank() {
            Self::KEYS.set_deleted(self.tab_state.history.present(), true, environment);
        }
    }

    /// Opens another draft. Returns false if the user prefers to stay with edits that could not be stored.
    pub fn switch(&mut self, target: Target<D>, environment: &mut dyn PageEnvironment) -> bool {
        self.end_typing();
        self.save(environment);
        let is_restored = matches!(target, Target::Deleted(_));
        let (id, content) = match target {
            Target::Stored(id) => (Some(id), None),
            Target::Deleted(index) => {
                (None, Self::KEYS.deleted_drafts(environment).get(index).and_then(|text| D::read(text)))
            }
            Target::Content(content) => (None, Some(content)),
        };
        let text = content.as_ref().map(D::write);
        if text.as_deref() == Some(self.tab_state.history.present()) {
            return true;
        }
        // Keep the undo history, in case the user returns to this draft.
        if let Some(id) = self.tab_state.id {
            self.tab_state.write(&Self::KEYS.history_key(id), environment);
        }
        let identical_draft =
            Self::KEYS.drafts(environment).into_iter().find(|(_, stored_text)| Some(stored_text) == text.as_ref());
        let stored_draft = id.or(identical_draft.map(|(id, _)| id)).and_then(|id| Self::load(id, environment));
        let Some(next_draft) = stored_draft.or_else(|| content.map(Self::new)) else { return true };
        if self.is_unsaved() {
            if !environment.confirm(&label!("draft-leave-unsaved")) {
                return false;
            }
            Self::KEYS.set_deleted(self.tab_state.history.present(), true, environment);
        }
        *self = next_draft;
        self.tab_state.is_restored |= is_restored;
        self.save_restored(environment);
        true
    }

    /// Stores the draft, or removes a blank one.
    pub fn save(&mut self, environment: &mut dyn PageEnvironment) {
        let text = (!self.content.is_blank()).then(|| self.tab_state.history.present().to_owned());
        self.tab_state.save(text, Self::KEYS, environment);
        self.survives_reload = self.tab_state.write(&Self::KEYS.open_draft_key(), environment);
    }

    /// Stores the history of a restored draft, which may have gained another tab's change as a step.
    pub fn save_history(&mut self, environment: &mut dyn PageEnvironment) {
        self.survives_reload = self.survives_reload && self.tab_state.write(&Self::KEYS.open_draft_key(), environment);
    }

    /// Saves the draft and, if that succeeds, takes its content off the list of deleted drafts.
    fn save_restored(&mut self, environment: &mut dyn PageEnvironment) {
        self.save(environment);
        if !self.tab_state.is_unsaved {
            Self::KEYS.set_deleted(self.tab_state.history.present(), false, environment);
        }
    }

    /// The other readable drafts with their ids, newest first. If another tab has changed this draft, that version is
    /// among them.
    pub fn others(&self, environment: &dyn PageEnvironment) -> Vec<(u64, D)> {
        let own_id = self.tab_state.own_id(Self::KEYS, environment);
        let others = Self::KEYS.drafts(environment).into_iter().filter(|(id, _)| Some(*id) != own_id);
        others.filter_map(|(id, text)| Some((id, D::read(&text)?))).collect()
    }

    /// The drafts that were deleted in this tab by index, latest first.
    pub fn deleted(environment: &dyn PageEnvironment) -> Vec<(usize, D)> {
        let texts = Self::KEYS.deleted_drafts(environment);
        texts.iter().enumerate().filter_map(|(index, text)| Some((index, D::read(text)?))).collect()
    }
}
