//! Decides which keystrokes are undone together: those that only add to one field, or only delete from it, without a
//! pause.

/// A longer pause starts a new undo step.
const PAUSE_MS: f64 = 2_000.0;

/// Identifies a text field within a document, as a row and a column.
pub(crate) type Field = (usize, usize);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EditKind {
    Insert,
    Delete,
    /// A character replaces a selection.
    Overwrite,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Keystroke {
    field: Field,
    kind: EditKind,
}

/// Compares two texts. Returns the length of their common prefix in bytes, the text removed, and the text inserted.
pub(crate) fn difference<'a>(old_text: &'a str, new_text: &'a str) -> (usize, &'a str, &'a str) {
    let len_if_equal = |(old_char, new_char): (char, char)| (old_char == new_char).then(|| old_char.len_utf8());
    let prefix_len: usize = old_text.chars().zip(new_text.chars()).map_while(len_if_equal).sum();
    let (old_text, new_text) = (&old_text[prefix_len..], &new_text[prefix_len..]);
    let suffix_len: usize = old_text.chars().rev().zip(new_text.chars().rev()).map_while(len_if_equal).sum();
    (prefix_len, &old_text[..old_text.len() - suffix_len], &new_text[..new_text.len() - suffix_len])
}

impl Keystroke {
    /// `None` if the change is more than a keystroke, such as a paste or the deletion of a selection.
    pub fn of(field: Field, old_text: &str, new_text: &str) -> Option<Self> {
        let (_, removed_text, inserted_text) = difference(old_text, new_text);
        let kind = match (removed_text.chars().count(), inserted_text.chars().count()) {
            (0, 0) => return None,
            // An input method for Chinese can add two characters at once (`ni` becomes `ni'h`), and later replaces the
            // Latin letters with Chinese characters. Both count as typing.
            (0, 1 | 2) => EditKind::Insert,
            (1.., 1..) if removed_text.is_ascii() && inserted_text.chars().all(|character| !character.is_ascii()) => {
                EditKind::Insert
            }
            (1, 0) => EditKind::Delete,
            (_, 1) => EditKind::Overwrite,
            _ => return None,
        };
        Some(Self { field, kind })
    }

    /// The keystroke, if exactly one of the fields has changed. Each is given with its text before and after.
    pub fn among<'a>(fields: impl Iterator<Item = (Field, &'a str, &'a str)>) -> Option<Self> {
        let mut changed_fields = fields.filter(|(_, old_text, new_text)| old_text != new_text);
        let (field, old_text, new_text) = changed_fields.next()?;
        Self::of(field, old_text, new_text).filter(|_| changed_fields.next().is_none())
    }

    /// Whether this keystroke belongs to the same undo step as the previous one.
    pub(super) fn continues(self, previous: Self, pause_ms: f64) -> bool {
        let kinds = (previous.kind, self.kind);
        self.field == previous.field
            && pause_ms < PAUSE_MS
            && matches!(
                kinds,
                (EditKind::Insert | EditKind::Overwrite, EditKind::Insert) | (EditKind::Delete, EditKind::Delete)
            )
    }
}
