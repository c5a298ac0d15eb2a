//! The undo and redo history of a document's JSON. It holds differences instead of copies, so that it is small enough
//! to be stored after every keystroke.

use super::typing::{Keystroke, difference};
use serde::{Deserialize, Serialize};

const STEPS_MAX: usize = 500;
/// The oldest steps are forgotten beyond this size, but never the latest one.
const BYTES_MAX: usize = 500_000;

/// Replaces the bytes from a start to an end with a text.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Patch(usize, usize, String);

impl Patch {
    fn between(old_text: &str, new_text: &str) -> Self {
        let (start, removed, inserted) = difference(old_text, new_text);
        Self(start, start + removed.len(), inserted.to_owned())
    }

    /// `None` if the patch was damaged in storage.
    fn apply(&self, old_text: &str) -> Option<String> {
        let Self(start, end, replacement) = self;
        Some([old_text.get(..*start)?, replacement, old_text.get(*end..)?].concat())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Undo,
    Redo,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct History {
    /// The document's current JSON.
    present: String,
    /// The last patch of each list applies to `present`.
    past: Vec<Patch>,
    future: Vec<Patch>,
    /// The last keystroke and its time in milliseconds, as long as further keystrokes may join its undo step.
    #[serde(skip)]
    typing: Option<(Keystroke, f64)>,
}

impl History {
    pub fn new(present: String) -> Self {
        Self { present, ..Self::default() }
    }

    pub fn present(&self) -> &str {
        &self.present
    }

    pub const fn can_step(&self, direction: Direction) -> bool {
        match direction {
            Direction::Undo => !self.past.is_empty(),
            Direction::Redo => !self.future.is_empty(),
        }
    }

    /// Records an edit, unless it changes nothing. Continuous typing extends the latest undo step instead of adding
    /// one.
    pub fn record(&mut self, text: String, keystroke: Option<Keystroke>, now_ms: f64) {
        if text == self.present {
            return;
        }
        let continues_typing = keystroke.zip(self.typing).is_some_and(|(keystroke, (previous_keystroke, at_ms))| {
            keystroke.continues(previous_keystroke, now_ms - at_ms)
        });
        self.typing = keystroke.map(|keystroke| (keystroke, now_ms));
        if continues_typing {
            return self.amend(text);
        }
        self.future.clear();
        self.past.push(Patch::between(&text, &self.present));
        self.present = text;
        // Forget the oldest steps beyond the limits.
        let mut total_bytes = 0;
        let fits = |Patch(.., replacement): &&Patch| {
            total_bytes += replacement.len();
            total_bytes <= BYTES_MAX
        };
        let kept_count = self.past.iter().rev().take_while(fits).count().clamp(1, STEPS_MAX);
        self.past.drain(..self.past.len() - kept_count);
    }

    /// Changes the present without adding a step. Undo and redo lead where they led before.
    pub fn amend(&mut self, text: String) {
        for patch in [self.past.last_mut(), self.future.last_mut()].into_iter().flatten() {
            if let Some(target) = patch.apply(&self.present) {
                *patch = Patch::between(&text, &target);
            }
        }
        self.present = text;
    }

    /// Makes the next keystroke start a new step.
    pub const fn end_typing(&mut self) {
        self.typing = None;
    }

    /// The text to which one step leads.
    pub fn peek(&self, direction: Direction) -> Option<String> {
        (if direction == Direction::Undo { &self.past } else { &self.future }).last()?.apply(&self.present)
    }

    pub fn undo_or_redo(&mut self, direction: Direction) {
        let Some(text) = self.peek(direction) else { return };
        let (source_stack, opposite_stack) = match direction {
            Direction::Undo => (&mut self.past, &mut self.future),
            Direction::Redo => (&mut self.future, &mut self.past),
        };
        source_stack.pop();
        opposite_stack.push(Patch::between(&text, &self.present));
        (self.present, self.typing) = (text, None);
    }
}
