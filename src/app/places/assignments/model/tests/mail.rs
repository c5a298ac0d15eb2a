//! Results in mails and mailboxes.

use super::super::mail;
use super::super::submission::{Submission, student_id_in};
use super::{assignment, solved};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

const NO_RESULT: &str = "no-result";
const UNDECODED: &str = "undecoded";

/// The origin, the line and the symbols of each result, as the browser stores them.
fn read(source: &[u8]) -> Vec<(String, usize, String)> {
    let stored = mail::read(source).into_iter().map(<(String, usize, String)>::from);
    stored.map(|(origin, line, symbols)| (origin.trim_start_matches('\n').to_owned(), line, symbols)).collect()
}

fn result(id: &str) -> String {
    solved(assignment([1; 5]), id).encode()
}

fn mail(sender: &str, part: &str) -> String {
    format!("From: <{sender}@example.org>\nSubject: Raft\nMIME-Version: 1.0\n{part}\n")
}

fn encoded(media_type: &str, content: impl AsRef<[u8]>) -> String {
    let lines: Vec<_> = content.as_ref().chunks(57).map(|bytes| STANDARD.encode(bytes)).collect();
    format!("Content-Type: {media_type}\nContent-Transfer-Encoding:base64\n\n{}", lines.join("\n"))
}

fn multipart(kind: &str, parts: &[String]) -> String {
    let parts = parts.join(&format!("\n--{kind}\n"));
    format!("Content-Type: multipart/{kind};\n\tboundary=\"{kind}\"\n\n--{kind}\n{parts}\n--{kind}--")
}

fn in_mailbox(mail: &str) -> String {
    format!("From - Mon Jan  5 10:00:00 2026\n{mail}\n")
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// The id of each intact result, and the symbols of anything else.
fn ids(source: impl AsRef<[u8]>) -> Vec<String> {
    let id = |symbols: String| {
        Submission::decode(&symbols).map_or(symbols, |submission| submission.student_id.text().to_owned())
    };
    read(source.as_ref()).into_iter().map(|(_, _, symbols)| id(symbols)).collect()
}

#[test]
fn a_result_is_read_once_through_every_layer() {
    let code = result("ann");
    let (start, end) = code.split_at(40);
    let text = encoded("text/plain", &code);
    let full_width: Vec<_> = code.bytes().flat_map(|byte| [0xa3, byte + 0x80]).collect();
    let parts = [
        format!("\nFrom me,\n{code}"),
        format!("{text}\n\n-- \nThe footer of a mailing list."),
        format!("Content-Type: text/html\nContent-Transfer-Encoding: quoted-printable\n\n{start}<w=\nbr>{end}"),
        encoded("text/html", format!("<p>{start}<span\nlang=EN-US>{end}</span>")),
        encoded("text/html", format!("<p><{code}>")),
        encoded("text/plain; charset=gb2312", full_width),
        encoded("text/plain; charset=utf-16", utf16(&format!("\u{feff}{code}"))),
        multipart("alternative", &[text.clone(), encoded("text/html", format!("<b>{code}</b>"))]),
        multipart("mixed", &["\nHello".into(), encoded("application/octet-stream; name=a.txt", utf16(&code))]),
        multipart("mixed", &["\nHello".into(), text.clone()]).replace("--mixed--", ""),
        multipart("mixed", &[format!("Content-Type: message/rfc822\n\n{}", mail("b", &text))]),
        multipart("mixed", &[encoded("application/octet-stream; name=a.eml", mail("b", &text))]),
    ];
    let subject = format!("Subject: =?utf-8?q?{start}?=\n =?UTF-8?B?{}?=\n", STANDARD.encode(end));
    for source in parts.iter().map(|part| mail("a", part)).chain([subject, text]) {
        for saved in [
            source.replace('\n', "\r\n"),
            source.replace('\n', "\r"),
            format!("\u{feff}{source}"),
            format!("Original message\n\n{source}"),
        ] {
            assert_eq!(ids(&saved), ["ann"], "{saved}");
        }
        assert_eq!(ids(utf16(&format!("\u{feff}{source}"))), ["ann"], "{source}");
        assert_eq!(ids(in_mailbox(&source).repeat(2)), ["ann"; 2], "{source}");
    }
}

#[test]
fn a_comment_after_the_transfer_encoding_hides_no_result() {
    let part = encoded("text/plain", result("ann")).replace("base64", "base64 (a comment)");
    assert_eq!(ids(mail("a", &part)), ["ann"]);
}

#[test]
fn a_boundary_on_a_folded_line_adds_no_false_notice() {
    let parts = multipart("mixed", &["\nHello".into(), encoded("text/plain", result("ann"))]);
    assert_eq!(ids(mail("a", &parts.replace("boundary=", "boundary=\n\t"))), ["ann"]);
}

#[test]
fn every_mail_and_attachment_without_a_result_is_named() {
    let word = encoded("application/msword; name=\"=?gbk?B?1/fStQ==?=.docx\"", "PK\u{3}\u{4}");
    let mails = [
        mail("a", "\nI forgot it."),
        mail("b", &multipart("mixed", &["\nSee the attachment.".into(), word.clone()])),
        mail("c", &multipart("mixed", &[encoded("text/plain", result("cy")), word])),
    ];
    let mailbox = mails.map(|mail| in_mailbox(&mail)).concat();
    let all = read(mailbox.as_bytes());
    let listed: Vec<_> = all.iter().map(|(origin, line, text)| (origin.as_str(), *line, text == NO_RESULT)).collect();
    let expected = [
        ("a@example.org · Raft", 2, true),
        ("b@example.org · Raft › 作业.docx", 9, true),
        ("c@example.org · Raft", 26, false),
        ("c@example.org · Raft › 作业.docx", 26, true),
    ];
    assert_eq!(listed, expected);
}

#[test]
fn the_logo_of_a_signature_is_not_listed_but_an_attached_picture_is() {
    let picture =
        |disposition| format!("Content-ID: <1>\nContent-Disposition: {disposition}\n{}", encoded("image/png", "PNG"));
    let with =
        |text: &str, disposition| ids(mail("a", &multipart("related", &[format!("\n{text}"), picture(disposition)])));
    assert_eq!(with(&result("ann"), "inline"), ["ann"]);
    assert_eq!(with(&result("ann"), "attachment"), ["ann", NO_RESULT]);
    assert_eq!(with("See my screenshot.", "inline"), [NO_RESULT]);
}

#[test]
fn sources_and_plain_results_can_be_pasted_together_and_quoted() {
    let text = |id| encoded("text/plain", result(id));
    let all = [
        result("a"),
        mail("b", &text("b")),
        mail("c", &multipart("mixed", &[text("c")])),
        result("d"),
        mail("e", &text("e")),
    ];
    for margin in ["\n", "\n> ", "\n    "] {
        assert_eq!(ids(all.join("\n").replace('\n', margin)), ["a", "b", "c", "d", "e"], "{margin:?}");
    }
}

#[test]
fn a_truncated_or_too_deeply_nested_mail_is_listed() {
    let source = mail("a", &multipart("mixed", &[encoded("text/plain", result("ann"))]));
    assert!((10..source.len()).all(|end| ids(&source[..end]).len() == 1));
    assert_eq!(ids(format!("{source}RWRESULT1-37")), ["ann", "137"]);
    let nested = (0..12).fold(source, |inner, _| mail("a", &encoded("application/octet-stream", inner)));
    assert_eq!(ids(nested), [UNDECODED]);
}

#[test]
fn a_subject_in_an_undeclared_charset_is_not_guessed_and_its_result_is_found() {
    let source = [b"Subject: \xdcbung\nMIME-Version: 1.0\n\n\xd7\xf7 ", result("ann").as_bytes()].concat();
    assert_eq!(read(&source)[0].0, "\u{fffd}bung");
    assert_eq!(ids(source), ["ann"]);
}

#[test]
fn raw_bytes_in_a_mailbox_are_read_in_the_charset_that_their_mail_declares() {
    let headers = b"From - Mon Jan  5 10:00:00 2026\nContent-Type: text/plain; charset=gbk\n\n";
    let full_width = result("ann").into_bytes().into_iter().flat_map(|byte| [0xa3, byte + 0x80]);
    assert_eq!(ids(headers.iter().copied().chain(full_width).collect::<Vec<_>>()), ["ann"]);
}

#[test]
fn an_attachment_with_a_byte_order_mark_is_decoded_before_its_markup_is_skipped() {
    let code = result("ann");
    let html = format!("\u{feff}{}<wbr>{}", &code[..40], &code[40..]);
    assert_eq!(ids(mail("a", &encoded("application/octet-stream; name=a.html", utf16(&html)))), ["ann"]);
}

#[test]
fn a_line_that_starts_with_from_separates_nothing() {
    for body in [format!("\nFrom me,\n{}", result("ann")), format!("\nFrom my laptop: {}", result("ann"))] {
        assert_eq!(ids(in_mailbox(&mail("a", &body))), ["ann"], "{body}");
    }
    assert_eq!(ids(format!("From Ann: {}\nZhang: {}\n", result("ann"), result("zhang"))), ["ann", "zhang"]);
}

#[test]
fn a_result_is_found_on_any_line_of_a_mailbox() {
    let mailbox =
        in_mailbox(&mail("a", &multipart("mixed", &["\nHello".into(), encoded("image/png", "PNG")]))).repeat(2);
    for (offset, _) in mailbox.match_indices('\n') {
        for prefix in [" ", "\n", "\nFrom ", "\nX-Result: "] {
            let source = [&mailbox[..offset], prefix, &result("ann"), &mailbox[offset..]].concat();
            assert!(ids(&source).contains(&"ann".to_owned()), "{source}");
        }
    }
}

#[test]
fn mail_that_follows_a_file_in_utf_16_loses_no_result() {
    let first = utf16(&format!("\u{feff}{}", mail("a", &format!("\n{}", result("ann")))));
    assert_eq!(ids([first, result("bob").into_bytes()].concat()), ["ann", "bob"]);
}

#[test]
fn sources_can_be_pasted_before_and_after_one_with_a_separator() {
    let source = |id| mail(id, &encoded("text/plain", result(id)));
    assert_eq!(ids(in_mailbox(&source("a")) + &source("b")), ["a", "b"]);
    assert_eq!(ids(source("a") + &in_mailbox(&source("b"))), ["a", "b"]);
}

#[test]
fn a_cut_result_after_a_mail_in_base64_is_listed_as_damaged() {
    let cut_result = result("bob").split_at(result("bob").len() - 12).0.to_owned();
    for gap in ["", "\n"] {
        let found = read(format!("{}{gap}{cut_result}", mail("ann", &encoded("text/plain", result("ann")))).as_bytes());
        let student_of = |(_, _, symbols): &(_, _, String)| student_id_in(symbols).map(|id| id.text().to_owned());
        assert_eq!(Vec::from_iter(found.iter().map(student_of)), [Some("ann".into()), Some("bob".into())]);
        assert_eq!(
            Vec::from_iter(found.iter().map(|(_, _, symbols)| Submission::decode(symbols).is_ok())),
            [true, false]
        );
    }
}
