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
pub(crate) fn difference<'a>(before: &'a str, after: &'a str) -> (usize, &'a str, &'a str) {
    let len_if_equal = |(one, other): (char, char)| (one == other).then(|| one.len_utf8());
    let prefix_len: usize = before.chars().zip(after.chars()).map_while(len_if_equal).sum();
    let (before, after) = (&before[prefix_len..], &after[prefix_len..]);
    let suffix_len: usize = before.chars().rev().zip(after.chars().rev()).map_while(len_if_equal).sum();
    (prefix_len, &before[..before.len() - suffix_len], &after[..after.len() - suffix_len])
}

impl Keystroke {
    /// `None` if the change is more than a keystroke, such as a paste or the deletion of a selection.
    pub fn of(field: Field, before: &str, after: &str) -> Option<Self> {
        let (_, removed, inserted) = difference(before, after);
        let kind = match (removed.chars().count(), inserted.chars().count()) {
            (0, 0) => return None,
            // An input method for Chinese can add two characters at once (`ni` becomes `ni'h`), and later replaces the
            // Latin letters with Chinese characters. Both count as typing.
            (0, 1 | 2) => EditKind::Insert,
            (1.., 1..) if removed.is_ascii() && inserted.chars().all(|character| !character.is_ascii()) => {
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
        let mut changed = fields.filter(|(_, before, after)| before != after);
        let (field, before, after) = changed.next()?;
        Self::of(field, before, after).filter(|_| changed.next().is_none())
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
