//! Turns a byte stream into lines: gzip, byte order marks, line ends and terminal colours.
//!
//! A file is UTF-8, unless a byte order mark declares UTF-16. Invalid bytes are spelled out, as in `%E9`, so that
//! different names stay different. No other encoding is guessed, because a wrong guess would misread the file silently.

use crate::error::{FileProblem, Limit};
use crate::lazy_regex::LazyRegex;
use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;
use std::borrow::Cow;
use std::io::{Cursor, Read};

const CHUNK_BYTES: u64 = 64 * 1024;
const GZIP_SIGNATURE: &[u8] = b"\x1f\x8b";

/// The lines of one file. Memory use is bounded by the longest line.
pub(crate) struct Lines<'a> {
    /// The file, decompressed, and with UTF-16 converted to UTF-8.
    source: Box<dyn Read + 'a>,
    /// Everything before `line_start` has already been returned.
    buffer: Vec<u8>,
    line_start: usize,
    /// Whether the last line ended with CR, so that an LF right after it belongs to the same line end.
    after_carriage_return: bool,
    /// Bytes read from `source` so far.
    pub bytes_read: usize,
}

pub(crate) struct Line<'a> {
    pub text: Cow<'a, str>,
    /// False for a last line without a line end, which may be incomplete.
    pub is_terminated: bool,
    pub has_invalid_bytes: bool,
}

impl Line<'_> {
    /// Whether it has invalid bytes, a replacement character or a NUL, as text in another encoding and binary data do.
    pub(crate) fn has_unreadable_characters(&self) -> bool {
        // 0xef is the first byte of U+FFFD.
        self.has_invalid_bytes
            || memchr::memchr2(0, 0xef, self.text.as_bytes()).is_some() && self.text.contains(['\0', '\u{fffd}'])
    }
}

/// Appends the next bytes of `source` to `buffer`, and returns their number.
fn read_chunk(source: &mut dyn Read, buffer: &mut Vec<u8>) -> Result<usize, FileProblem> {
    source.take(CHUNK_BYTES).read_to_end(buffer).map_err(|error| FileProblem::Unreadable(error.to_string()))
}

impl<'a> Lines<'a> {
    pub(crate) fn new(file: &'a mut dyn Read) -> Result<Self, FileProblem> {
        let mut first_chunk = Vec::new();
        read_chunk(file, &mut first_chunk)?;
        let is_gzip = first_chunk.starts_with(GZIP_SIGNATURE);
        let file = Cursor::new(first_chunk).chain(file);
        let bytes: Box<dyn Read> = if is_gzip { Box::new(MultiGzDecoder::new(file)) } else { Box::new(file) };
        // UTF-8 passes through unchecked, so that it is validated only once, line by line.
        let mut source = Box::new(DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(bytes));
        let mut buffer = Vec::new();
        let bytes_read = read_chunk(&mut source, &mut buffer)?;
        Ok(Self { source, buffer, line_start: 0, after_carriage_return: false, bytes_read })
    }

    /// The next line, which may end with LF, CR or both. Returns `None` at the end of the file.
    pub(crate) fn next(&mut self) -> Result<Option<Line<'_>>, FileProblem> {
        let mut line_length = 0;
        let is_terminated = loop {
            if self.line_start < self.buffer.len() && std::mem::take(&mut self.after_carriage_return) {
                self.line_start += usize::from(self.buffer[self.line_start] == b'\n');
            }
            let unscanned_bytes = &self.buffer[self.line_start + line_length..];
            let line_end = memchr::memchr2(b'\n', b'\r', unscanned_bytes);
            line_length += line_end.unwrap_or(unscanned_bytes.len());
            Limit::LineLength.check(line_length)?;
            if let Some(line_end) = line_end {
                self.after_carriage_return = unscanned_bytes[line_end] == b'\r';
                break true;
            }
            // The buffer has no further line end. Discards the lines that were returned, and reads on.
            self.buffer.drain(..std::mem::take(&mut self.line_start));
            match read_chunk(&mut self.source, &mut self.buffer)? {
                0 if line_length == 0 => return Ok(None),
                0 => break false,
                byte_count => self.bytes_read += byte_count,
            }
        };
        let bytes = &self.buffer[self.line_start..self.line_start + line_length];
        self.line_start += line_length + usize::from(is_terminated);
        let (text, has_invalid_bytes) = match str::from_utf8(bytes) {
            Ok(text) => (strip_escapes(text), false),
            Err(_) => (strip_escapes(&spell_out_invalid_bytes(bytes)).into_owned().into(), true),
        };
        Ok(Some(Line { text, is_terminated, has_invalid_bytes }))
    }
}

fn spell_out_invalid_bytes(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text += chunk.valid();
        text.extend(chunk.invalid().iter().map(|byte| format!("%{byte:02X}")));
    }
    text
}

/// Removes terminal escape sequences, leading byte order marks, and the leading NULs that rotation by truncation
/// leaves. Restores the spaces that a web page or a mail program has turned into no-break spaces.
pub(crate) fn strip_escapes(text: &str) -> Cow<'_, str> {
    // Matches, for example, ESC followed by `[1;31m`, which selects bold red.
    static ESCAPE: LazyRegex = LazyRegex::new(r"\x1b\[[0-9;?]*[A-Za-z]");
    let text = text.trim_start_matches(['\u{feff}', '\0']);
    // 0xc2 is the first byte of a no-break space.
    match memchr::memchr2(0x1b, 0xc2, text.as_bytes()) {
        Some(_) => ESCAPE.replace_all(text, "").replace('\u{a0}', " ").into(),
        None => text.into(),
    }
}
