//! From bytes to lines: gzip, byte order marks, line ends and invalid text.

use crate::trace::files::{fault_lines, leaders, path, text, try_import};
use raftwerk::internal::report::log_report as report;
use raftwerk::trace::{Import, Importer, ReadError};
use std::io::{self, Read, Write};

const PATTERN: &str = "{node} leads {term} => leader";
const LOG: &str = "ELEIÇÃO leads 1\r\n节点 leads 2\r\n";
const LEADERS: [&str; 2] = ["1 ELEIÇÃO", "2 节点"];
const TWO_LEADERS: &str = "a became leader at term 2\nb became leader at term 2\n";

pub(super) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("in memory")
}

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

/// A text in each encoding that a byte order mark can declare.
pub(super) fn with_marks(text: &str) -> [Vec<u8>; 3] {
    let text = format!("\u{feff}{text}");
    [utf16(&text, u16::to_le_bytes), utf16(&text, u16::to_be_bytes), text.into_bytes()]
}

fn import(bytes: impl AsRef<[u8]>) -> Import {
    try_import(&[("a.log", bytes)], PATTERN).expect("a log")
}

fn error(bytes: impl AsRef<[u8]>) -> ReadError {
    try_import(&[("a.log", bytes)], "").expect_err("refused")
}

/// The report's note about unreadable characters.
fn note(import: &Import) -> Option<String> {
    report(import).remove(0).notes.into_iter().find(|note| note.contains("unreadable"))
}

#[test]
fn a_byte_order_mark_selects_the_encoding_with_or_without_gzip() {
    for bytes in with_marks(LOG).into_iter().chain([LOG.into()]) {
        for import in [import(&bytes), import(gzip(&bytes))] {
            assert_eq!(leaders(&import), LEADERS);
            assert_eq!(note(&import), None);
        }
    }
    for name in ["L20-two-leaders.log.gz", "L20-utf-16.log"] {
        assert_eq!(fault_lines(&text(std::fs::read(path("cases").join(name)).expect(name))), [2]);
    }
}

#[test]
fn a_mark_and_characters_may_be_split_across_reads_and_gzip_members() {
    struct ByteByByte<'a>(&'a [u8]);
    impl Read for ByteByByte<'_> {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            self.0.by_ref().take(1).read(buffer)
        }
    }
    for bytes in with_marks(LOG) {
        let members: Vec<u8> = bytes.chunks(1).flat_map(gzip).collect();
        for file in [bytes, members] {
            let mut importer = Importer::new(PATTERN).expect("a pattern");
            importer.add("a.log", &mut ByteByByte(&file)).expect("a file");
            assert_eq!(leaders(&importer.finish().expect("a log")), LEADERS);
        }
    }
}

#[test]
fn line_ends_and_surrogate_pairs_may_fall_on_chunk_boundaries() {
    let log = "😀.\r\n".repeat(70_000) + TWO_LEADERS;
    let with_carriage_returns = log.replace("\r\n", "\n").replace('\n', "\r");
    for bytes in with_marks(&log).into_iter().chain([with_carriage_returns.into()]) {
        let import = text(bytes);
        assert_eq!((fault_lines(&import), import.undecodable), (vec![70_002], None));
    }
}

#[test]
fn a_log_in_windows_1252_is_read_with_a_note_and_no_guess() {
    let import = import(b"a leads 1\nELEI\xc7\xc3O leads 2\nd\xe9j\xe0 vu\n");
    assert_eq!(leaders(&import), ["1 a", "2 ELEI%C7%C3O"]);
    let note = note(&import).expect("a note");
    assert!(note.starts_with("2 lines have unreadable characters (first: a.log:2).") && note.contains("as UTF-8"));
}

#[test]
fn invalid_bytes_spare_the_valid_characters_around_them() {
    let import = import(b"M\xc3\xbcller leads 1 \xff\n\xbd\xda\xb5\xe3\n\xe4\xba\x8c leads 2\n");
    assert_eq!(leaders(&import), ["1 Müller", "2 二"]);
    assert_eq!(import.undecodable, Some((2, 1)));
}

#[test]
fn a_lone_surrogate_in_utf16_is_noted() {
    let bytes = [utf16("\u{feff}a leads 1\n", u16::to_le_bytes), vec![0x00, 0xd8, b'\n', 0]].concat();
    assert_eq!(import(bytes).undecodable, Some((1, 2)));
}

#[test]
fn a_decomposed_accent_stays_part_of_a_name() {
    assert_eq!(leaders(&import("Zoe\u{308} leads 1\nZoe leads 2\n")), ["1 Zoe\u{308}", "2 Zoe"]);
}

#[test]
fn no_break_spaces_and_the_nuls_of_a_truncated_file_need_no_note() {
    for log in [TWO_LEADERS.replace(' ', "\u{a0}"), "\0".repeat(500) + TWO_LEADERS] {
        let import = text(log);
        assert_eq!((fault_lines(&import), note(&import)), (vec![2], None));
    }
}

#[test]
fn a_log_inside_an_uncompressed_archive_is_read_with_a_note() {
    let import = text(format!("n1.log{0}ustar{0}\n{TWO_LEADERS}", "\0".repeat(200)));
    assert_eq!((fault_lines(&import), import.undecodable), (vec![3], Some((1, 1))));
}

#[test]
fn no_line_is_recognised_in_binary_files_or_in_utf16_without_a_mark() {
    let unmarked = [u16::to_le_bytes, u16::to_be_bytes].map(|to_bytes| utf16(TWO_LEADERS, to_bytes));
    for bytes in unmarked.into_iter().chain([b"\x89PNG\r\n\x1a\n".into(), b"PK\x03\x04\x14\0".into()]) {
        assert_eq!(
            error(bytes).to_string(),
            "no line is in a known Raft log format, and a.log has unreadable characters; \
             extract it if it is an archive, or save it as UTF-8"
        );
    }
    assert_eq!(error("déjà vu"), ReadError::Nothing);
}

#[test]
fn an_empty_file_and_truncated_gzip_are_named() {
    for bytes in with_marks("").into_iter().chain([Vec::new()]) {
        assert_eq!(error(bytes).to_string(), "a.log: the file is empty");
    }
    assert!(error(&gzip(TWO_LEADERS.as_bytes())[..30]).to_string().starts_with("a.log: the file cannot be read"));
}
