//! Loads and imports the logs in `data`.

use flate2::read::GzDecoder;
use raftwerk::internal::report::{Citation, log_report as report};
use raftwerk::trace::{Fault, Import, Importer, ReadError, Replay, Section, Verdict};
use regex::Regex;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{fs, io};

pub type Files = Vec<(String, String)>;

pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/trace/data").join(name)
}

pub fn case(name: &str) -> String {
    fs::read_to_string(path("cases").join(name)).expect(name)
}

/// The text of a file, which may be stored with gzip.
fn read(path: &Path) -> io::Result<String> {
    match fs::File::open(path.with_added_extension("gz")) {
        Ok(compressed) => io::read_to_string(GzDecoder::new(compressed)),
        Err(_) => fs::read_to_string(path),
    }
}

pub fn cluster(name: &str) -> Files {
    let file = |file: String| Some((file.clone(), read(&path(name).join(file)).ok()?));
    (1..).map_while(|node| file(format!("n{node}.log"))).collect()
}

/// The folders within `parent` that have the logs of a cluster.
pub fn clusters_in(parent: &str) -> Vec<String> {
    let entries = fs::read_dir(path(parent)).expect(parent).map(|entry| entry.expect(parent).file_name());
    let names = entries.map(|name| format!("{parent}/{}", name.display()));
    let mut names: Vec<_> = names.filter(|name| !cluster(name).is_empty()).collect();
    assert!(!names.is_empty());
    names.sort();
    names
}

/// The clusters that `record-outage.mjs` has recorded.
pub fn recorded_outages() -> Vec<String> {
    clusters_in("recorded-outages")
}

/// All recordings of real clusters.
pub fn recordings() -> Vec<String> {
    [clusters_in("."), recorded_outages(), clusters_in("recorded-schedules")].concat()
}

/// Each choice of one or more files.
pub fn subsets(files: &Files) -> impl Iterator<Item = Files> {
    let chosen =
        move |bits: u32| (0..).zip(files).filter(move |(index, _)| bits >> index & 1 > 0).map(|(_, file)| file);
    (1..1 << files.len()).map(move |bits| chosen(bits).cloned().collect())
}

/// The first time of day in a text, in milliseconds since midnight.
pub fn ms_of_day(text: &str) -> Option<f64> {
    static TIME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\d\d:\d\d:\d\d(?:\.\d+)?").expect("a regex"));
    let parts = TIME.find(text)?.as_str().split(':').map(|part| part.parse::<f64>().expect("a number"));
    Some((parts.fold(0.0, |sum, part| sum * 60.0 + part) * 1e3).round())
}

/// The time of a cited line, or of the last one before it that has a time.
pub fn line_ms(files: &Files, citation: &Citation) -> f64 {
    let (_, log) = files.iter().find(|(name, _)| *name == citation.file).expect("a file");
    let lines: Vec<_> = log.lines().take(citation.line as usize).collect();
    lines.into_iter().rev().find_map(ms_of_day).expect("a time")
}

pub fn assert_no_failures(failures: &[String]) {
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

pub fn try_import(files: &[(impl AsRef<str>, impl AsRef<[u8]>)], patterns: &str) -> Result<Import, ReadError> {
    let mut importer = Importer::new(patterns)?;
    for (name, bytes) in files {
        importer.add(name.as_ref(), &mut bytes.as_ref())?;
    }
    importer.finish()
}

pub fn import(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Import {
    try_import(files, "").expect("a log")
}

pub fn text(text: impl AsRef<[u8]>) -> Import {
    import(&[("", text)])
}

pub fn faults(section: &Section) -> Vec<Fault> {
    Verdict::of(section).violations.iter().map(|violation| violation.fault).collect()
}

/// The replay of the first section.
pub fn replay_of(import: &Import) -> Replay {
    let section = &import.sections[0];
    Replay::new(section.trace.clone(), section.calls.clone(), faults(section))
}

pub fn fault_lines(import: &Import) -> Vec<u32> {
    report(import).iter().flat_map(|section| &section.faults).map(|finding| finding.at.line).collect()
}

pub fn titles(import: &Import) -> Vec<String> {
    report(import).into_iter().map(|section| section.title).collect()
}

/// The term and the leader of each row.
pub fn leaders(import: &Import) -> Vec<String> {
    let rows = report(import).into_iter().flat_map(|section| section.elections);
    rows.map(|row| format!("{} {}", row.cells[0], row.cells[1])).collect()
}

pub fn table(import: &Import) -> Vec<String> {
    report(import).iter().flat_map(|section| &section.elections).map(|row| row.cells.join(" | ")).collect()
}
