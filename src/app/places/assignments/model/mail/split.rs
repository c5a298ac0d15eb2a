//! Finds where each mail starts, in a text into which a lecturer has pasted the sources of several mails. A mail's
//! *source* is its raw text, with all headers.

use encoding_rs::Encoding;
use mail_parser::MessageParser;
use mail_parser::mailbox::mbox::MessageIterator;

/// The source of a mail has one of these headers. The summary above a quoted or forwarded text has none.
const SOURCE_HEADERS: [&str; 5] =
    ["content-transfer-encoding", "content-type", "message-id", "mime-version", "received"];

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|&byte| byte == b'\n')
}

/// The name of the header on a line, such as `Subject` in `Subject: Homework`.
fn header_name(line: &[u8]) -> Option<&[u8]> {
    let (name, rest) =
        line.split_at(line.iter().position(|byte| !byte.is_ascii_alphanumeric() && !b"-_.".contains(byte))?);
    (name.first()?.is_ascii_alphabetic() && rest.trim_ascii_start().starts_with(b":")).then_some(name)
}

fn is_source_header(line: &[u8]) -> bool {
    header_name(line).is_some_and(|name| {
        SOURCE_HEADERS.iter().any(|source_header| name.eq_ignore_ascii_case(source_header.as_bytes()))
    })
}

/// The indentation or the quoting prefix, such as `> `, before the first of the [`SOURCE_HEADERS`] in a text.
fn margin(bytes: &[u8]) -> Option<&[u8]> {
    lines(bytes).find_map(|line| {
        let (margin, rest) = line.split_at(line.iter().position(|byte| !b" \t>".contains(byte))?);
        is_source_header(rest).then_some(margin)
    })
}

pub fn has_raw_headers(bytes: &[u8]) -> bool {
    margin(bytes).is_some()
}

/// Undoes what editors do to a source: a byte order mark, other line ends, trailing spaces and indentation.
pub fn normalized(bytes: &[u8]) -> Vec<u8> {
    // Without a mark, the bytes stay as they are, because each part declares its own charset.
    let mut bytes = match Encoding::for_bom(bytes) {
        Some((encoding, _)) => encoding.decode_with_bom_removal(bytes).0.into_owned().into_bytes(),
        None => bytes.to_vec(),
    };
    if !bytes.contains(&b'\n') {
        bytes.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
    let bytes = bytes.as_slice();
    // Remove a margin only if no source header starts its line. Otherwise the indented one may be a continuation line,
    // as in the list of header names in a DKIM signature.
    let margin = margin(bytes).filter(|_| !lines(bytes).any(is_source_header)).unwrap_or_default();
    let mut text = Vec::with_capacity(bytes.len() + 1);
    for line in lines(bytes) {
        let line = line.strip_prefix(margin).or_else(|| line.strip_prefix(margin.trim_ascii_end())).unwrap_or(line);
        text.extend_from_slice(line.trim_ascii_end());
        text.push(b'\n');
    }
    text
}

/// Whether a line starts a mail in a mailbox. Unlike a sentence that starts with "From", it ends with a date.
fn is_separator(line: &[u8]) -> bool {
    line.starts_with(b"From ") && MessageIterator::new(line).flatten().any(|message| message.internal_date() != 0)
}

pub fn is_mailbox(bytes: &[u8]) -> bool {
    lines(bytes).next().is_some_and(is_separator)
}

/// Escapes the lines that only look like separators. The writer of a real mailbox does so, but pasted mail has them.
pub fn escaped_mailbox(bytes: &[u8]) -> Vec<u8> {
    let mut text = Vec::with_capacity(bytes.len());
    for line in lines(bytes) {
        if line.starts_with(b"From ") && !is_separator(line) {
            text.push(b'>');
        }
        text.extend_from_slice(line);
    }
    text
}

/// The headers at the start of a text, with their folded lines.
fn header_block(bytes: &[u8]) -> &[u8] {
    let header_lines =
        lines(bytes).take_while(|line| header_name(line).is_some() || matches!(line, [b' ' | b'\t', ..]));
    &bytes[..header_lines.map(<[u8]>::len).sum()]
}

/// The last line of the multipart mail with these headers.
fn closing_line(headers: &[u8]) -> Option<String> {
    let message = MessageParser::new().parse_headers(headers)?;
    Some(format!("--{}--", message.root_part().content_type()?.attribute("boundary")?))
}

/// The line number and the offset of each mail in a normalized text. Attached mails stay inside their mail.
pub fn mail_starts(bytes: &[u8]) -> impl Iterator<Item = (usize, usize)> {
    let (mut next_offset, mut headers_end) = (0, 0);
    // The line that will end the current multipart mail. Until then, headers belong to its parts.
    let mut awaited_closing_line = None::<String>;
    (1..).zip(lines(bytes)).filter_map(move |(line_number, line)| {
        let offset = next_offset;
        next_offset += line.len();
        awaited_closing_line.take_if(|text| line.starts_with(text.as_bytes()));
        if offset < headers_end || header_name(line).is_none() {
            return None;
        }
        let headers = header_block(&bytes[offset..]);
        headers_end = offset + headers.len();
        // `=?` starts an encoded word, such as `=?utf-8?Q?...?=`, which a mail program would not display.
        let is_source = lines(headers).any(is_source_header) || memchr::memmem::find(headers, b"=?").is_some();
        let has_subject_or_sender =
            lines(headers).any(|line| line.starts_with(b"Subject:") || line.starts_with(b"From:"));
        let starts_mail =
            if offset == 0 { is_source || has_subject_or_sender } else { is_source && awaited_closing_line.is_none() };
        starts_mail.then(|| {
            awaited_closing_line = closing_line(headers);
            (line_number, offset)
        })
    })
}

/// The end of a mail, in which other text may have been pasted that the parser does not return. That is what follows
/// the last part of a multipart mail. Nothing marks the end of a single part in Base64, so it is that whole part.
pub fn epilogue(mail: &[u8]) -> &[u8] {
    let headers = header_block(mail);
    let start = match closing_line(headers) {
        Some(line) => memchr::memmem::rfind(mail, line.as_bytes()),
        None => is_base64(headers).then_some(headers.len()),
    };
    &mail[start.unwrap_or(mail.len())..]
}

fn is_base64(headers: &[u8]) -> bool {
    MessageParser::new().parse_headers(headers).is_some_and(|message| {
        let encoding = message.root_part().content_transfer_encoding().unwrap_or_default();
        encoding.to_ascii_lowercase().starts_with("base64")
    })
}
