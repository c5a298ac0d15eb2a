//! Loads and imports the logs in `data`.

use raftwerk::internal::report::log_report as report;
use raftwerk::trace::{Fault, Import, Importer, ReadError, Replay, Section, Verdict};
use std::fs;
use std::path::{Path, PathBuf};

pub type Files = Vec<(String, String)>;

pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/trace/data").join(name)
}

pub fn case(name: &str) -> String {
    fs::read_to_string(path("cases").join(name)).expect(name)
}

pub fn cluster(name: &str) -> Files {
    let file = |file: String| Some((file.clone(), fs::read_to_string(path(name).join(file)).ok()?));
    (1..).map_while(|node| file(format!("n{node}.log"))).collect()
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
