//! A student's id. It is always text, so `007` and `7` are different students.
//!
//! The normalisation must never change, because the id seeds a student's problems, which grading generates again.

use crate::label;
use crate::scenario::plain;

pub const LENGTH_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StudentId {
    /// The id as typed, with ordinary character widths and single spaces.
    text: String,
    /// The id without case and spaces. Ids with the same key belong to the same student.
    key: String,
}

/// Whether a character can be pasted unnoticed: control characters, the soft hyphen, zero-width and text direction
/// marks, variation selectors and the byte order mark.
fn is_invisible(character: char) -> bool {
    character.is_control() && !character.is_whitespace()
        || matches!(character, '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(character, '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}')
}

/// Replaces a full-width form, as Chinese input methods produce, by its ASCII character.
pub fn to_half_width(character: char) -> char {
    match character {
        // The full-width block repeats ASCII at this distance.
        '！'..='～' => char::from_u32(u32::from(character) - 0xfee0).unwrap_or(character),
        _ => character,
    }
}

impl StudentId {
    /// The error is a message for the student.
    pub fn new(typed_text: &str) -> Result<Self, String> {
        let visible_text: String =
            typed_text.chars().filter(|&character| !is_invisible(character)).map(to_half_width).collect();
        let text = visible_text.split_whitespace().collect::<Vec<_>>().join(" ");
        if !(1..=LENGTH_MAX).contains(&text.chars().count()) {
            return Err(label!("assignment-bad-id", max = LENGTH_MAX));
        }
        // Upper case first, so that letters with two lower-case forms agree.
        let key = text.replace(' ', "").to_uppercase().to_lowercase();
        Ok(Self { text, key })
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn key(&self) -> &str {
        &self.key
    }

    /// The id for use within a sentence.
    pub fn display_text(&self) -> String {
        plain(&self.text, LENGTH_MAX)
    }
}
