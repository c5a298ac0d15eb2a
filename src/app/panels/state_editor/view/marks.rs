//! Splits pasted logs into the lines of tokens that the [state editor](crate::app::panels::state_editor) displays, so
//! that the user can select a token and correct its meaning. Very long input is abridged.
//!
//! The tokens are the words, numbers and symbols in [`Reading::parts`].

use crate::setup::paste::Reading;

/// The middle of a longer line is replaced by an ellipsis.
const END_PARTS: usize = 40;
/// No further line is shown after this many tokens.
const PARTS_MAX: usize = 2_000;

/// A token, with the punctuation around it.
pub struct Mark {
    /// Its index in [`Reading::parts`].
    pub at: usize,
    pub before: String,
    pub text: String,
    pub after: String,
}

fn shortened(text: &str) -> String {
    text.chars().take(40).collect()
}

/// The tokens of each line that is shown, and the number of lines that are not.
pub fn marked_lines(Reading { text, parts, .. }: &Reading) -> (Vec<Vec<Mark>>, usize) {
    let (mut lines, mut start, mut shown) = (Vec::new(), 0, 0);
    // A token's `place` starts with its line number.
    let mut all = parts.chunk_by(|one, next| one.place.0 == next.place.0);
    while shown < PARTS_MAX
        && let Some(line) = all.next()
    {
        // Splits the text before a token into a suffix of the previous token, and a prefix of this one.
        let gap = |at: usize| {
            let from = (start + at).checked_sub(1).map_or(0, |it| parts[it].bytes.end);
            let gap = &text[from..parts.get(start + at).map_or(text.len(), |it| it.bytes.start)];
            match at {
                0 => ("", gap.rsplit('\n').next().unwrap_or_default()),
                _ if at == line.len() => (gap.split('\n').next().unwrap_or_default(), ""),
                _ => gap.split_at(gap.find(['(', '[', '{', '<']).unwrap_or(gap.len())),
            }
        };
        let is_shown = |at: &usize| *at < END_PARTS || at + END_PARTS >= line.len();
        let mark = |at: usize| {
            let ends_cell = line[at].column.is_some() && line.get(at + 1).is_none_or(|it| it.column != line[at].column);
            let after = gap(at + 1).0.trim_end_matches(|it| ends_cell && " \t|&;,→".contains(it));
            Mark {
                at: start + at,
                before: shortened(gap(at).1.trim_start_matches([' ', '\t', '|', '&', ';', ',', '→'])),
                text: shortened(&text[line[at].bytes.clone()]),
                after: if is_shown(&(at + 1)) { shortened(after).replace('、', ",") } else { " … ".to_owned() },
            }
        };
        lines.push((0..line.len()).filter(is_shown).map(mark).collect());
        (start, shown) = (start + line.len(), shown + line.len().min(2 * END_PARTS));
    }
    (lines, all.count())
}
