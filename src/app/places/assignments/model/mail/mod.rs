//! Finds students' [results](crate::app::places::assignments::model::submission::Submission) in the raw source of a
//! mail or a mailbox, including its attachments. Each result is returned as its
//! [symbols](crate::app::places::assignments::model::submission), with a description of where it was found.
//!
//! `mail-parser` splits mailboxes, and decodes each part by the charset that it declares. Only the log worker calls
//! this module, so the page's wasm file does not contain it.

mod split;

use super::checksum::strip_valid_checksum;
use super::received::{Finding, ReceivedResult};
use super::scan::{ENTRIES_MAX, scan};
use super::submission::END;
use crate::scenario::plain;
use encoding_rs::UTF_8;
use mail_parser::decoders::html::html_to_text;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{MessageParser, MessagePart, MessageRef, PartKind};
use std::collections::BTreeSet;

/// How deeply mails may be attached to each other.
const DEPTH_MAX: usize = 10;
const NAME_CHARS_MAX: usize = 60;

/// What was found, and where: the sender, the subject and the attachment, as far as they are known yet.
#[derive(PartialEq, Eq)]
struct MailResult {
    origin: String,
    finding: Finding,
}

impl MailResult {
    const fn new(finding: Finding) -> Self {
        Self { origin: String::new(), finding }
    }

    fn at_line(self, line: usize) -> ReceivedResult {
        ReceivedResult { file_name: String::new(), mail_origin: Some(self.origin), line, finding: self.finding }
    }
}

fn outside_mail((line, symbols): (usize, String)) -> ReceivedResult {
    MailResult::new(Finding::Symbols(symbols)).at_line(line)
}

/// Whether a result is complete and has the right checksum. Decoding it fully would add the page's translations to the
/// worker.
fn is_intact(symbols: &str) -> bool {
    symbols.strip_suffix(END).and_then(strip_valid_checksum).is_some()
}

fn results_in_text(text: &str) -> Vec<MailResult> {
    scan(text).into_iter().map(|(_, symbols)| MailResult::new(Finding::Symbols(symbols))).collect()
}

/// A result is ASCII, so it is found even if the text around it is not valid.
fn results_in_bytes(bytes: &[u8]) -> Vec<MailResult> {
    let (text, ..) = UTF_8.decode(bytes);
    results_in_text(&text)
}

/// Puts the name of a mail or an attachment before the origin of its results. If there are none, this adds a
/// placeholder, so that the lecturer still sees it listed.
fn with_origin(name: &str, mut results: Vec<MailResult>) -> Vec<MailResult> {
    if results.is_empty() {
        results.push(MailResult::new(Finding::NoResult));
    }
    for MailResult { origin, .. } in results.iter_mut().filter(|_| !name.is_empty()) {
        *origin = if origin.is_empty() { name.to_owned() } else { format!("{name} › {origin}") };
    }
    results
}

/// The results in the content of a part that is neither HTML nor declared as a mail.
fn results_in_content(content: &[u8], depth: usize) -> Vec<MailResult> {
    // A saved mail is often attached as an ordinary file.
    if split::has_raw_headers(content) {
        return results_in_source(content, depth + 1)
            .into_iter()
            .map(|result| MailResult { origin: result.mail_origin.unwrap_or_default(), finding: result.finding })
            .collect();
    }
    results_in_bytes(content)
}

fn results_in_part(part: MessagePart<'_>, depth: usize) -> Vec<MailResult> {
    let intact_count = |results: &Vec<MailResult>| {
        results.iter().filter(|result| result.finding.symbols().is_some_and(is_intact)).count()
    };
    let results = match part.kind() {
        PartKind::Multipart => return Vec::new(),
        PartKind::Message(message) => return results_in_message(message, depth + 1),
        PartKind::Html => {
            // `html_to_text` mistakes a result in angle brackets for a tag, and drops it. So scan both the HTML and its
            // text, and keep the reading with more intact results.
            let html = part.text().unwrap_or_default();
            let readings = [results_in_text(&html), results_in_text(&html_to_text(&html))];
            readings.into_iter().max_by_key(|results| (intact_count(results), results.len())).unwrap_or_default()
        }
        PartKind::Text => results_in_content(part.text().unwrap_or_default().as_bytes(), depth),
        PartKind::Binary | PartKind::InlineBinary => results_in_content(&part.decoded(), depth),
    };
    let media_type = part
        .content_type()
        .map(|content_type| format!("{}/{}", content_type.ctype(), content_type.subtype().unwrap_or_default()));
    let is_attached =
        !part.is_text() || part.content_disposition().is_some_and(|disposition| disposition.is_attachment());
    match part.attachment_name().or(media_type.as_deref().filter(|_| is_attached)) {
        Some(name) => with_origin(&plain(name, NAME_CHARS_MAX), results),
        None => results,
    }
}

/// Whether a part is a picture within the HTML body, such as the logo in a signature. Unlike an attachment, it is not
/// reported for lacking a result.
fn is_inline_image(part: &MessagePart<'_>) -> bool {
    part.content_id().is_some()
        && part.content_type().is_some_and(|content_type| content_type.ctype() == "image")
        && !part.content_disposition().is_some_and(|disposition| disposition.is_attachment())
}

fn results_in_message(message: MessageRef<'_>, depth: usize) -> Vec<MailResult> {
    if depth > DEPTH_MAX {
        return vec![MailResult::new(Finding::UndecodedMail)];
    }
    let mut results = Vec::<MailResult>::new();
    // A mail often has its body both as text and as HTML, so a repeated result is listed once.
    for result in message.parts().filter(|part| !is_inline_image(part)).flat_map(|part| results_in_part(part, depth)) {
        if result.finding == Finding::NoResult || !results.contains(&result) {
            results.push(result);
        }
        if results.len() > ENTRIES_MAX {
            break;
        }
    }
    // A result in the subject counts too, unless it is only the beginning of one in the body.
    let mut subject_results = results_in_text(message.subject().unwrap_or_default());
    let begins_another = |start: &str| {
        results.iter().filter_map(|result| result.finding.symbols()).any(|symbols| symbols.starts_with(start))
    };
    subject_results.retain(|result| !result.finding.symbols().is_some_and(begins_another));
    results.append(&mut subject_results);
    let sender = message.from().and_then(|from| from.first()).and_then(|address| address.address().or(address.name()));
    let sender_and_subject: Vec<_> =
        sender.into_iter().chain(message.subject()).map(|name| plain(name, NAME_CHARS_MAX)).collect();
    with_origin(&sender_and_subject.join(" · "), results)
}

fn results_in_mail(source: &[u8], depth: usize) -> Vec<MailResult> {
    let mut results =
        MessageParser::new().parse(source).map_or_default(|message| results_in_message(message.root(), depth));
    // Text that was pasted around a mail belongs to none of its parts.
    results.append(&mut results_in_bytes(split::epilogue(source)));
    with_origin("", results)
}

/// The results in a text that may hold the sources of several mails, and other text before them.
fn results_in_pasted_sources(bytes: &[u8], depth: usize) -> Vec<ReceivedResult> {
    let mut mail_starts = split::mail_starts(bytes).peekable();
    let end_offset = |next_start: Option<&(usize, usize)>| next_start.map_or(bytes.len(), |&(_, offset)| offset);
    let (leading_text, ..) = UTF_8.decode(&bytes[..end_offset(mail_starts.peek())]);
    let mut results: Vec<_> = scan(&leading_text).into_iter().map(outside_mail).collect();
    while let Some((line_number, start_offset)) = mail_starts.next().filter(|_| results.len() <= ENTRIES_MAX) {
        let items = results_in_mail(&bytes[start_offset..end_offset(mail_starts.peek())], depth);
        results.extend(items.into_iter().map(|result| result.at_line(line_number)));
    }
    results
}

fn results_in_mailbox(bytes: &[u8], depth: usize) -> Vec<ReceivedResult> {
    let (mut results, mut lines_before) = (Vec::new(), 0);
    for message in MessageIterator::new(split::escaped_mailbox(bytes).as_slice()).map_while(Result::ok) {
        // The separator is not part of the message.
        lines_before += 1;
        // A mail program may show a source with its separator, so further sources may have been pasted after it.
        let items = results_in_pasted_sources(message.contents(), depth);
        results.extend(items.into_iter().map(|result| ReceivedResult { line: lines_before + result.line, ..result }));
        lines_before += memchr::memchr_iter(b'\n', message.contents()).count();
        if results.len() > ENTRIES_MAX {
            break;
        }
    }
    results
}

fn results_in_source(bytes: &[u8], depth: usize) -> Vec<ReceivedResult> {
    let bytes = split::normalized(bytes);
    if split::is_mailbox(&bytes) { results_in_mailbox(&bytes, depth) } else { results_in_pasted_sources(&bytes, depth) }
}

/// Each result, and each mail or attachment without one, with the first line of its mail.
#[must_use]
pub fn read(bytes: &[u8]) -> Vec<ReceivedResult> {
    let mut results = results_in_source(bytes, 0);
    // A result may stand where the parser does not look, such as in a header. The source of an encoded part can make an
    // intact result look damaged, so only intact ones are added.
    let mut listed: BTreeSet<_> =
        results.iter().filter_map(|result| result.finding.symbols()).map(str::to_owned).collect();
    let found = scan(&String::from_utf8_lossy(bytes)).into_iter().chain(scan(&UTF_8.decode(bytes).0));
    let strays = found.filter(|(_, symbols)| is_intact(symbols) && listed.insert(symbols.clone()));
    results.extend(strays.map(outside_mail));
    results
}
