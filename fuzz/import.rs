//! Runs arbitrary logs and patterns through the importer and everything that displays its result. Shared by the fuzz
//! targets and `tests/formats/trace/mutations.rs`.

use raftwerk::internal::page::logs::ImportedLogs;
use raftwerk::internal::page::{PlaybackMsg, logs};
use raftwerk::internal::report::log_report;
use raftwerk::trace::{Importer, Replay, Verdict};

/// A form feed separates files. Returns the codes of the violations, if anything was imported.
pub fn import(logs: &[u8], patterns: &str) -> Option<Vec<&'static str>> {
    let import = Importer::new(patterns).and_then(|mut importer| {
        for (number, mut file) in logs.splitn(4, |&byte| byte == 0x0c).enumerate() {
            importer.add(&format!("{number}.log"), &mut file)?;
        }
        importer.finish()
    });
    let (import, mut codes) = (import.ok()?, Vec::new());
    assert!(import.understood + import.rejected <= import.lines);
    for section in log_report(&import) {
        assert!(section.faults.iter().all(|finding| finding.evidence.last() == Some(&finding.at)));
        codes.extend(section.faults.iter().map(|finding| finding.code));
    }
    for section in import.sections {
        assert!(section.trace.events.is_sorted_by_key(|event| event.at_us));
        let end = section.trace.events.len();
        let faults = Verdict::of(&section).violations.iter().map(|violation| violation.fault).collect();
        let mut replay = Replay::new(section.trace, section.calls, faults);
        drop(logs::axis(&replay, section.clock, &logs::leadership_timeline(&replay)));
        for position in [end, end / 2, 0] {
            replay.go_to(position);
            assert!(!logs::scene(&replay).nodes.is_empty());
            drop((logs::narration(&replay), logs::sequence(&replay, 12)));
        }
    }
    // The page replays a recording from its messages, and draws the first violation.
    let page = str::from_utf8(logs).ok().filter(|text| text.contains("\"id\"")).and_then(ImportedLogs::new);
    if let Some(mut page) = page {
        page.move_time(PlaybackMsg::GoToStep(u64::MAX));
    }
    Some(codes)
}
