//! Splits pasted logs into the lines of tokens that the [state editor](crate::app::panels::state_editor) displays, so
//! that the user can select a token and correct its meaning. Very long input is abridged.
//!
//! The tokens are the words, numbers and symbols in [`Reading::parts`].

use crate::setup::paste::Reading;

/// A long line shows this many tokens at its start and at its end, with an ellipsis between them.
const TOKENS_AT_EACH_END: usize = 40;
/// No further line is shown after this many tokens.
const TOKENS_MAX: usize = 2_000;

/// The characters between the cells of a pasted table, which the display leaves out.
const CELL_SEPARATORS: [char; 7] = [' ', '\t', '|', '&', ';', ',', '→'];

/// A token, with the punctuation around it.
pub struct Token {
    /// Its index in [`Reading::parts`].
    pub index: usize,
    pub punctuation_before: String,
    pub text: String,
    pub punctuation_after: String,
}

/// Cuts off a token, or the punctuation beside it, that is too long to display.
fn shortened(text: &str) -> String {
    text.chars().take(40).collect()
}

/// The tokens of each line that is shown, and the number of lines that are not.
pub fn token_lines(Reading { text, parts, .. }: &Reading) -> (Vec<Vec<Token>>, usize) {
    let (mut lines, mut first_token_index, mut shown_count) = (Vec::new(), 0, 0);
    // A token's `place` starts with its line number.
    let mut remaining_lines = parts.chunk_by(|part, next| part.line_and_position.0 == next.line_and_position.0);
    while shown_count < TOKENS_MAX
        && let Some(line) = remaining_lines.next()
    {
        // Splits the text before a token into a suffix of the previous token, and a prefix of this one. In `(1), (2)`,
        // the 1 gets the suffix `), ` and the 2 gets the prefix `(`.
        let gap = |index: usize| {
            let gap_start = (first_token_index + index).checked_sub(1).map_or(0, |previous| parts[previous].bytes.end);
            let gap =
                &text[gap_start..parts.get(first_token_index + index).map_or(text.len(), |part| part.bytes.start)];
            match index {
                0 => ("", gap.rsplit('\n').next().unwrap_or_default()),
                _ if index == line.len() => (gap.split('\n').next().unwrap_or_default(), ""),
                _ => gap.split_at(gap.find(['(', '[', '{', '<']).unwrap_or(gap.len())),
            }
        };
        let is_shown = |index: &usize| *index < TOKENS_AT_EACH_END || index + TOKENS_AT_EACH_END >= line.len();
        let build_token = |index: usize| {
            let ends_cell = line[index].column.is_some()
                && line.get(index + 1).is_none_or(|part| part.column != line[index].column);
            let ((_, prefix), (suffix, _)) = (gap(index), gap(index + 1));
            let punctuation_after = if ends_cell { suffix.trim_end_matches(CELL_SEPARATORS) } else { suffix };
            Token {
                index: first_token_index + index,
                punctuation_before: shortened(prefix.trim_start_matches(CELL_SEPARATORS)),
                text: shortened(&text[line[index].bytes.clone()]),
                punctuation_after: if is_shown(&(index + 1)) {
                    shortened(punctuation_after).replace('、', ",")
                } else {
                    " … ".to_owned()
                },
            }
        };
        lines.push((0..line.len()).filter(is_shown).map(build_token).collect());
        (first_token_index, shown_count) =
            (first_token_index + line.len(), shown_count + line.len().min(2 * TOKENS_AT_EACH_END));
    }
    (lines, remaining_lines.count())
}
