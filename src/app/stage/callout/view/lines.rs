//! Breaks text into lines, which SVG does not do by itself. Widths are in units of the font size.

use unicode_width::UnicodeWidthChar;

/// Estimates the width of a text letter by letter, for the page's font and its fallbacks. One average width for all
/// letters would waste space, which is scarce on a phone.
pub(super) fn line_width(text: &str) -> f64 {
    let width = |letter: char| match letter {
        ' ' | 'i' | 'j' | 'l' | 'I' | ',' | '.' | ':' | '’' => 0.25,
        'f' | 'r' | 't' | '-' | '(' | ')' => 0.36,
        'm' | 'w' | 'M' | 'W' | '✓' | '✗' => 0.85,
        _ if letter.width() == Some(2) => 1.0,
        _ if letter.is_uppercase() => 0.7,
        _ => 0.56,
    };
    text.chars().map(width).sum()
}

/// Whether a line may break before this text: at a space, unless a number follows as in "term 3", or before a
/// double-width letter, because Chinese has no spaces.
fn can_start_line(text: &str) -> bool {
    let mut letters = text.chars();
    match letters.next() {
        Some(' ') => letters.next().is_some_and(|next| !next.is_ascii_digit()),
        first => first.is_some_and(|letter| letter.width() == Some(2) && letter.is_alphabetic()),
    }
}

/// Fills each line up to `width_max`. A word that is wider gets a line of its own.
pub(super) fn wrap(text: &str, width: f64) -> Vec<String> {
    let breaks = text.char_indices().map(|(at, _)| at).filter(|&at| can_start_line(&text[at..]));
    let (mut lines, mut start, mut end) = (Vec::new(), 0, 0);
    for next in breaks.chain([text.len()]) {
        if end > start && line_width(text[start..next].trim()) > width {
            lines.push(text[start..end].trim().to_owned());
            start = end;
        }
        end = next;
    }
    lines.push(text[start..].trim().to_owned());
    lines
}
