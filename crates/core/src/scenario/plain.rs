//! Sanitises untrusted text for display: removes invisible characters, isolates right-to-left text and limits the
//! length. Storage, links and exports keep the original text.

/// The maximum length of a displayed name, in characters.
const NAME_CHARS_MAX: usize = 16;

/// Whether a character is invisible or changes the text direction. The zero-width joiner is excluded, because emoji
/// sequences need it.
fn is_invisible(character: char) -> bool {
    character.is_control()
        // The soft hyphen, zero-width characters and direction marks.
        || matches!(character, '\u{ad}' | '\u{61c}' | '\u{180e}' | '\u{200b}' | '\u{200c}' | '\u{200e}' | '\u{200f}')
        // Line separators, direction overrides and isolates, and invisible operators.
        || matches!(character, '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
        // The byte order mark, non-characters and tags.
        || matches!(character, '\u{feff}' | '\u{fffe}'..='\u{ffff}' | '\u{e0000}'..='\u{e007f}')
}

/// Whether a character is in a Unicode block for Hebrew, Arabic or another right-to-left script.
const fn is_right_to_left(character: char) -> bool {
    matches!(character, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefe}')
        || matches!(character, '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}')
}

/// Whether a character combines with the preceding one: the zero-width joiner, a mark such as an accent, a variation
/// selector, or an emoji's skin tone.
const fn is_combining(character: char) -> bool {
    matches!(character, '\u{200d}' | '\u{300}'..='\u{36f}' | '\u{20d0}'..='\u{20ff}' | '\u{fe00}'..='\u{fe0f}')
        || matches!(character, '\u{1f3fb}'..='\u{1f3ff}')
}

/// Sanitises `text` to a single line of at most `max_chars` characters. Truncated text ends in an ellipsis.
/// Right-to-left text is enclosed in Unicode isolates, so that it cannot reorder the surrounding text.
#[must_use]
pub fn plain(text: &str, max_chars: usize) -> String {
    let single_line = text.chars().map(|character| if character.is_whitespace() { ' ' } else { character });
    let mut characters: Vec<char> =
        single_line.filter(|&character| !is_invisible(character)).take(max_chars + 1).collect();
    if characters.len() > max_chars {
        characters.truncate(max_chars);
        // Avoid truncating inside a combining or emoji sequence.
        while characters.last().is_some_and(|&last_character| is_combining(last_character)) {
            characters.pop();
        }
        characters.pop();
        characters.push('…');
    }
    let text: String = characters.iter().collect();
    let text = text.trim();
    if text.chars().any(is_right_to_left) { format!("\u{2068}{text}\u{2069}") } else { text.to_owned() }
}

/// Like [`plain`], but keeps the line breaks.
#[must_use]
pub fn plain_lines(text: &str, max_chars: usize) -> String {
    let mut chars_left = Some(max_chars);
    let next_line = |line: &str| {
        let shown_line = plain(line, chars_left?);
        chars_left = chars_left?.checked_sub(line.chars().count() + 1);
        Some(shown_line)
    };
    text.trim().lines().map_while(next_line).collect::<Vec<_>>().join("\n")
}

/// The display names of the nodes. An unnamed node has an empty string.
#[must_use]
pub fn plain_names(names: &[String]) -> Vec<String> {
    let mut display_names: Vec<String> = Vec::new();
    for (index, name) in names.iter().enumerate() {
        let mut name = plain(name, NAME_CHARS_MAX);
        // Distinguish names that are equal after truncation.
        if !name.is_empty() && display_names.contains(&name) {
            name = format!("{name} ({})", index + 1);
        }
        display_names.push(name);
    }
    display_names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn honest_names_stay_as_they_are() {
        for name in ["50% & up", "a+b=c?#/", "节点 ①", "👩‍👩‍👧‍👦", "__proto__", "hasOwnProperty", "NaN", ""]
        {
            assert_eq!(plain(name, NAME_CHARS_MAX), name);
        }
    }

    #[test]
    fn hostile_text_is_short_and_turns_nothing_round() {
        assert_eq!(plain(&"x".repeat(100_000), 16), "xxxxxxxxxxxxxxx…");
        assert_eq!(plain("a\u{202e}b\u{2066}c\nd", 16), "abc d");
        assert_eq!(plain("שלום", 16), "\u{2068}שלום\u{2069}");
        assert_eq!(plain("<img src=x onerror=alert(1)>", 16), "<img src=x oner…");
        // An emoji sequence is removed as a whole.
        assert_eq!(plain("123456👩‍👩‍👧‍👦", 8), "123456…");
    }

    #[test]
    fn names_that_are_cut_alike_are_told_apart() {
        let names: Vec<String> = (0..2).map(|i| format!("{}{i}", "n".repeat(20))).collect();
        assert_eq!(plain_names(&names), ["nnnnnnnnnnnnnnn…", "nnnnnnnnnnnnnnn… (2)"]);
    }
}
