//! Breaks text into lines, which SVG does not do by itself. Widths are in units of the font size.

use unicode_width::UnicodeWidthChar;

/// Estimates the width of a text letter by letter, for the page's font and its fallbacks. One average width for all
/// letters would waste space, which is scarce on a phone.
pub fn line_width(text: &str) -> f64 {
    let letter_width = |letter: char| match letter {
        ' ' | 'i' | 'j' | 'l' | 'I' | ',' | '.' | ':' | '’' => 0.25,
        'f' | 'r' | 't' | '-' | '(' | ')' => 0.36,
        'm' | 'w' | 'M' | 'W' | '→' | '✓' | '✗' => 0.85,
        _ if letter.width() == Some(2) => 1.0,
        _ if letter.is_uppercase() || letter == '#' => 0.7,
        _ => 0.56,
    };
    text.chars().map(letter_width).sum()
}

/// Whether a line may break before this text: at a space, unless a number follows as in "term 3", or before a
/// double-width letter, because Chinese has no spaces.
fn can_start_line(text: &str) -> bool {
    let mut letters = text.chars();
    match letters.next() {
        Some(' ') => letters.next().is_some_and(|next_letter| !next_letter.is_ascii_digit()),
        first_letter => first_letter.is_some_and(|letter| letter.width() == Some(2) && letter.is_alphabetic()),
    }
}

/// Fills each line up to `width_max`. A word that is wider gets a line of its own.
pub fn wrap(text: &str, width_max: f64) -> Vec<String> {
    let breaks =
        text.char_indices().map(|(byte_index, _)| byte_index).filter(|&byte_index| can_start_line(&text[byte_index..]));
    let (mut lines, mut line_start, mut line_end) = (Vec::new(), 0, 0);
    for next_break in breaks.chain([text.len()]) {
        if line_end > line_start && line_width(text[line_start..next_break].trim()) > width_max {
            lines.push(text[line_start..line_end].trim().to_owned());
            line_start = line_end;
        }
        line_end = next_break;
    }
    lines.push(text[line_start..].trim().to_owned());
    lines
}
