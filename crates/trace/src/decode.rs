//! Turns a byte stream into lines: gzip, encodings, byte order marks, line ends and terminal colours.

use crate::encoding::{detect_utf16, guess};
use crate::error::{FileProblem, Limit};
use crate::lazy_regex::LazyRegex;
use encoding_rs::{GBK, UTF_16LE};
use flate2::read::MultiGzDecoder;
use std::borrow::Cow;
use std::io::{Cursor, Read};

const CHUNK_BYTES: u64 = 64 * 1024;

/// Offset and signature of archive formats that are not extracted.
const ARCHIVES: [(usize, &[u8], &str); 5] = [
    (0, b"PK\x03\x04", "zip"),
    (0, b"\x28\xb5\x2f\xfd", "zstd"),
    (0, b"\xfd7zXZ", "xz"),
    (4, b"1AY&SY", "bzip2"),
    (257, b"ustar", "tar"),
];

type DecodeCodeUnit = fn([u8; 2]) -> u16;

/// The lines of one file. Memory use is bounded by the longest line.
pub(crate) struct Lines<'a> {
    source: Box<dyn Read + 'a>,
    /// For a UTF-16 file, the conversion for its byte order.
    utf16_decoder: Option<DecodeCodeUnit>,
    /// A high surrogate whose partner is in the next chunk.
    pending_surrogate: Option<u16>,
    /// Whether the latest chunk with more than ASCII looked like GBK. A single line can be too short to tell.
    is_gbk: bool,
    /// Text, with UTF-16 converted to UTF-8. Everything before `line_start` has already been returned.
    buffer: Vec<u8>,
    line_start: usize,
    /// Whether the last line ended with CR, so that an LF right after it belongs to the same line end.
    after_carriage_return: bool,
    /// Bytes read so far, after decompression.
    pub bytes_read: usize,
}

pub(crate) struct Line<'a> {
    pub text: Cow<'a, str>,
    /// False for a last line without a line end, which may be incomplete.
    pub is_terminated: bool,
}

fn read_chunk(source: &mut dyn Read) -> Result<Vec<u8>, FileProblem> {
    let mut bytes = Vec::new();
    source.take(CHUNK_BYTES).read_to_end(&mut bytes).map_err(|error| FileProblem::Unreadable(error.to_string()))?;
    Ok(bytes)
}

impl<'a> Lines<'a> {
    /// Detects the compression and the encoding from the first chunk. Rejects archives and binary files.
    pub(crate) fn new(source: &'a mut dyn Read) -> Result<Self, FileProblem> {
        let mut first_chunk = read_chunk(source)?;
        let mut source: Box<dyn Read> = Box::new(source);
        // The signature of gzip.
        if first_chunk.starts_with(b"\x1f\x8b") {
            source = Box::new(MultiGzDecoder::new(Cursor::new(first_chunk).chain(source)));
            first_chunk = read_chunk(&mut source)?;
        }
        for (offset, signature, format_name) in ARCHIVES {
            if first_chunk.get(offset..).is_some_and(|rest| rest.starts_with(signature))
                && is_binary_header(&first_chunk)
            {
                return Err(FileProblem::Archive(format_name.into()));
            }
        }
        let utf16_decoder: Option<DecodeCodeUnit> = detect_utf16(&first_chunk)
            .map(|encoding| if encoding == UTF_16LE { u16::from_le_bytes } else { u16::from_be_bytes });
        // A file is binary if more than 4 % of its first 4 KiB are control characters that no terminal output has. NUL
        // does not count: rotation by truncation leaves runs of it in a text log.
        let control_count =
            first_chunk.iter().take(4096).filter(|byte| matches!(byte, 1..=6 | 14..=26 | 28..=31)).count();
        if first_chunk.starts_with(b"\x89PNG")
            || utf16_decoder.is_none() && control_count * 25 > first_chunk.len().min(4096)
        {
            return Err(FileProblem::Binary);
        }
        let mut lines = Self {
            source,
            utf16_decoder,
            pending_surrogate: None,
            is_gbk: false,
            buffer: Vec::new(),
            line_start: 0,
            after_carriage_return: false,
            bytes_read: 0,
        };
        lines.append(&first_chunk);
        Ok(lines)
    }

    fn append(&mut self, bytes: &[u8]) {
        self.bytes_read += bytes.len();
        let Some(decode) = self.utf16_decoder else {
            // A chunk can start in the middle of a character, but a line cannot.
            let line_start = if self.buffer.is_empty() { Some(0) } else { memchr::memchr2(b'\n', b'\r', bytes) };
            if let Some(lines) = line_start.map(|start| &bytes[start..]).filter(|lines| !lines.is_ascii()) {
                self.is_gbk = guess(lines) == GBK;
            }
            return self.buffer.extend_from_slice(bytes);
        };
        let new_units = bytes.as_chunks().0.iter().copied().map(decode);
        let mut code_units: Vec<u16> = self.pending_surrogate.into_iter().chain(new_units).collect();
        self.pending_surrogate = code_units.pop_if(|unit| (0xd800..0xdc00).contains(unit));
        self.buffer.extend_from_slice(String::from_utf16_lossy(&code_units).as_bytes());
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
            match read_chunk(&mut self.source)? {
                chunk if !chunk.is_empty() => self.append(&chunk),
                _ if line_length == 0 => return Ok(None),
                _ => break false,
            }
        };
        let bytes = &self.buffer[self.line_start..self.line_start + line_length];
        self.line_start += line_length + usize::from(is_terminated);
        let text = match str::from_utf8(bytes) {
            // Programs that share a log may differ in their encoding. But some words in GBK, such as 投票, are also
            // valid UTF-8 for characters in this range.
            Ok(text) if !(self.is_gbk && text.contains(|letter| matches!(letter, '\u{180}'..='\u{7ff}'))) => {
                strip_escapes(text)
            }
            _ => {
                let encoding = if self.is_gbk { GBK } else { guess(bytes) };
                strip_escapes(&encoding.decode_without_bom_handling(bytes).0).into_owned().into()
            }
        };
        Ok(Some(Line { text, is_terminated }))
    }
}

/// Whether the first 512 bytes, the size of a tar header, are not all ASCII text. A text log may contain an archive's
/// signature by chance.
fn is_binary_header(first_chunk: &[u8]) -> bool {
    first_chunk.iter().take(512).any(|byte| !matches!(byte, 9..=126))
}

/// Removes terminal escape sequences, and leading byte order marks and NULs. Restores the spaces that a web
/// page or a mail program has turned into no-break spaces.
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
