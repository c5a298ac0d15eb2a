//! Recognises the HTML and the escape sequences that editors and exports put inside a student's
//! [result](crate::app::places::assignments::model::submission::Submission), so that [`scan`](super::scan) can skip
//! them. Text that contains the result's [`START`] or [`END`] marker is never markup.
//!
//! The HTML may be a part of a CSV file, a JSON string or a mail, so it is not parsed as a document.

use super::submission::{END, START};

/// The longest name of a character reference.
const REFERENCE_LENGTH_MAX: usize = 32;
/// Markup whose content is not text, by its start and its end.
const OPAQUE_DELIMITERS: [(&[u8], &[u8]); 3] =
    [(b"<!--", b"-->"), (b"<style", b"</style>"), (b"<script", b"</script>")];

/// Reads the markup of one text.
pub struct MarkupReader {
    /// How many more bytes may be spent on failed searches for the end of a tag or comment. Without a limit, unclosed
    /// markup would take quadratic time.
    search_budget: usize,
}

impl MarkupReader {
    pub const fn new(text: &str) -> Self {
        Self { search_budget: text.len().saturating_mul(4) }
    }

    /// The length of the tag, comment, character reference or escape sequence at the start of a text, or 0.
    pub fn markup_length(&mut self, text: &[u8]) -> usize {
        match text {
            [b'<', b'/' | b'!' | b'?' | b'a'..=b'z' | b'A'..=b'Z', ..] => self.html_length(text).unwrap_or(0),
            // A character reference, such as `&nbsp;` or `&#10;`.
            [b'&', rest @ ..] => {
                let reference_name = rest
                    .iter()
                    .take(REFERENCE_LENGTH_MAX)
                    .take_while(|&&byte| byte.is_ascii_alphanumeric() || byte == b'#');
                let length = reference_name.count();
                if rest.get(length) == Some(&b';') && !has_result_marker(&rest[..length]) { length + 2 } else { 0 }
            }
            // A quoted-printable byte, such as `=20`.
            [b'=', high, low, ..] if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() => 3,
            // JSON escapes, such as `\n` and `\u00a0`.
            [b'\\', b'n' | b'r' | b't', ..] => 2,
            [b'\\', b'u', rest @ ..]
                if rest.get(..4).is_some_and(|hex_digits| hex_digits.iter().all(u8::is_ascii_hexdigit)) =>
            {
                6
            }
            _ => 0,
        }
    }

    /// The length of the tag, comment, style or script at the start of a text.
    fn html_length(&mut self, text: &[u8]) -> Option<usize> {
        // Angle brackets around a result are not markup, and a form field or a script may hold one.
        let is_markup = |&length: &usize| !has_result_marker(&text[..length]);
        let searchable_text = &text[..text.len().min(self.search_budget)];
        let opaque_delimiters = OPAQUE_DELIMITERS.iter().find(|(start, _)| starts_with_ignoring_case(text, start));
        let search_result = match opaque_delimiters {
            Some((_, end)) => {
                find_ignoring_case(searchable_text, end).map(|offset| offset + end.len()).ok_or(searchable_text.len())
            }
            None => tag_end(searchable_text, /* reads_quotes */ true),
        };
        // If that fails, charge the bytes to the budget, and try a simple tag that ends at the first `>`.
        let length = search_result.ok().filter(is_markup).or_else(|| {
            self.search_budget -= search_result.unwrap_or_else(|bytes_read| bytes_read);
            tag_end(text, /* reads_quotes */ false).ok().filter(is_markup)
        })?;
        // A tag may span lines. But "<RWRE\n>" is the start marker, RWRESULT, wrapped in a quoted mail.
        let tag = &text[..length];
        let is_wrapped_result = opaque_delimiters.is_none()
            && tag.contains(&b'\n')
            && !tag.contains(&b'=')
            && ends_inside_start_marker(tag);
        (!is_wrapped_result).then_some(length)
    }
}

fn starts_with_ignoring_case(text: &[u8], start: &[u8]) -> bool {
    text.get(..start.len()).is_some_and(|prefix| prefix.eq_ignore_ascii_case(start))
}

fn find_ignoring_case(text: &[u8], needle: &[u8]) -> Option<usize> {
    text.windows(needle.len()).position(|window| window.eq_ignore_ascii_case(needle))
}

fn has_result_marker(text: &[u8]) -> bool {
    let symbols: Vec<u8> = text.iter().copied().filter(u8::is_ascii_alphanumeric).collect();
    [START, END].iter().any(|marker| find_ignoring_case(&symbols, marker.as_bytes()).is_some())
}

/// Whether the last words of a text are the beginning of the start marker.
fn ends_inside_start_marker(text: &[u8]) -> bool {
    let words = text.rsplit(|byte| !byte.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut joined_last_words = Vec::new();
    words.take(START.len()).any(|word| {
        joined_last_words.splice(..0, word.iter().copied());
        starts_with_ignoring_case(START.as_bytes(), &joined_last_words)
    })
}

/// The length of the tag at the start of a text, or else the number of bytes that were read. With `reads_quotes`, a
/// quoted value may contain angle brackets.
fn tag_end(text: &[u8], reads_quotes: bool) -> Result<usize, usize> {
    let mut offset = 1;
    while let Some(&byte) = text.get(offset) {
        offset += 1;
        match byte {
            b'>' => return Ok(offset),
            b'<' => return Err(offset),
            b'=' if reads_quotes => {
                // Quoted-printable text writes "=3D".
                let value = text[offset..].trim_prefix(b"3D").trim_ascii_start();
                let quote = match value {
                    // CSV doubles a quotation mark, and JSON escapes it.
                    [b'"', b'"', next, ..] if !b" \n/>".contains(next) => &value[..2],
                    [b'\\', b'"', ..] => &value[..2],
                    [b'"' | b'\'', ..] => &value[..1],
                    _ => continue,
                };
                let length = find_ignoring_case(&value[quote.len()..], quote).ok_or(text.len())?;
                // Continue after the closing quotation mark.
                offset = text.len() - value.len() + length + 2 * quote.len();
            }
            _ => {}
        }
    }
    Err(text.len())
}
