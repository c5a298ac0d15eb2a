//! `trace`: checks the logs of a Raft cluster, and prints the verdict, the violations, hints and the elections.

use crate::input;
use crate::output::{Output, Verdict, note, progress};
use anyhow::{Context, Result, ensure};
use raftwerk::text::stable_section_title;
use raftwerk::trace::{Import, Importer};
use raftwerk::view::log_report::{Citation, Finding, SectionReport, report, summary};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::stdin;
use std::path::PathBuf;

#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  raftwerk trace node1.log node2.log node3.log
  go test | raftwerk trace - --patterns patterns.txt --json")]
pub(crate) struct Args {
    /// The log files of one cluster, or - for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// A file of patterns that describe the log's lines
    #[arg(long, value_name = "FILE")]
    patterns: Option<PathBuf>,
    /// Report only the test runs or Raft groups whose title contains this text
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
}

pub(crate) fn run(args: &Args, out: &mut Output) -> Result<Verdict> {
    let import = import(args)?;
    let mut sections = report(&import);
    for (index, section) in sections.iter_mut().enumerate() {
        section.title = stable_section_title(&import, index);
    }
    if let Some(text) = &args.only {
        let first = sections[0].title.clone();
        sections.retain(|section| section.title.contains(text));
        ensure!(!sections.is_empty(), "no test run or group has {text:?} in its title; the first is {first:?}");
    }
    if out.json {
        out.line(to_json(&import, &sections))?;
    } else {
        print(&sections, import.sections.len() > 1, out)?;
    }
    for unread in import.rejections() {
        note(format_args!("{}: not read: {}", import.locate(unread.line), unread.why));
    }
    let faults: usize = sections.iter().map(|section| section.violations).sum();
    note(format_args!("{} Violations found: {faults}.", summary(&import)));
    Ok(if faults == 0 && import.rejected > 0 { Verdict::Incomplete } else { Verdict::violation_if(faults > 0) })
}

fn import(args: &Args) -> Result<Import> {
    let patterns = args.patterns.as_ref().map(|path| input::read_text(path, 1)).transpose()?.unwrap_or_default();
    let mut importer = Importer::new(&patterns)?;
    let bar = progress(args.files.iter().filter_map(|path| path.metadata().ok()).map(|file| file.len()).sum());
    for path in &args.files {
        let name = input::name(path);
        bar.set_message(name.clone());
        if path == "-" {
            importer.add(&name, &mut stdin())?;
        } else {
            ensure!(!path.is_dir(), "{name} is a folder; name the log files in it");
            let file = File::open(path).with_context(|| format!("cannot read {name}"))?;
            importer.add(&name, &mut bar.wrap_read(file))?;
        }
    }
    bar.set_message("checking");
    Ok(importer.finish()?)
}

fn print_proof(fault: &Finding, out: &mut Output) -> Result<()> {
    for compared in &fault.values {
        out.line(format_args!("  {}: {}", compared.name, compared.value))?;
    }
    out.line(format_args!("  Where to look: {}", fault.handler))?;
    print_lines(&fault.evidence, &fault.evidence_text, out)
}

fn print_lines(lines: &[Citation], texts: &[String], out: &mut Output) -> Result<()> {
    for (at, text) in lines.iter().zip(texts) {
        out.line(format_args!("  > {at}  {text}"))?;
    }
    Ok(())
}

/// Prints one line per violation, as a compiler does, and the proof of the first violation of each check.
fn print_findings(section: &SectionReport, out: &mut Output) -> Result<()> {
    if section.violations == 0 && section.hints.is_empty() && section.test != Some("failed") {
        return Ok(());
    }
    out.line(&section.verdict)?;
    if let Some(message) = &section.test_message {
        out.line(format_args!("The tester reports: {message}"))?;
    }
    if let Some(advice) = &section.test_advice {
        out.line(advice)?;
    }
    let mut proven = BTreeSet::new();
    for fault in &section.faults {
        out.line(format_args!("{}: {} ({})", fault.at, fault.text, fault.rule))?;
        if proven.insert(fault.code) {
            print_proof(fault, out)?;
        }
    }
    for hint in &section.hints {
        out.line(format_args!("{}: hint: {} {}", hint.at, hint.text, hint.advice))?;
        print_lines(&hint.evidence, &hint.evidence_text, out)?;
    }
    out.line("")
}

fn print_ending(section: &SectionReport, out: &mut Output) -> Result<()> {
    if section.ending.is_empty() {
        return Ok(());
    }
    out.line("How the log ends")?;
    for node in &section.ending {
        out.line(format_args!("  {}", node.heading))?;
        for event in &node.events {
            let place = event.at.as_ref().map(|at| format!(" ({at})")).unwrap_or_default();
            out.line(format_args!("    {}{place}", event.text))?;
        }
    }
    out.line("")
}

/// Prints the report on each section, which is one test run or Raft group.
fn print(sections: &[SectionReport], has_titles: bool, out: &mut Output) -> Result<()> {
    // A caveat that applies to every section is printed once, at the end.
    let caveats = |section: &SectionReport| -> BTreeSet<String> {
        section.unchecked.iter().map(|it| it.text.clone()).chain(section.notes.clone()).collect()
    };
    let common = sections.iter().map(caveats).reduce(|one, other| &one & &other).unwrap_or_default();
    for section in sections {
        if has_titles {
            out.line(format_args!("== {}", section.title))?;
        }
        print_findings(section, out)?;
        out.line(section.table())?;
        print_ending(section, out)?;
        caveats(section).difference(&common).for_each(|caveat| note(format_args!("{}: {caveat}", section.title)));
    }
    common.iter().for_each(note);
    Ok(())
}

/// The output of `--json`. The npm package's `judgeTrace` returns the same object.
fn to_json(import: &Import, reports: &[SectionReport]) -> Value {
    let (mut elections, mut faults, mut sections) = (Vec::new(), Vec::new(), Vec::new());
    for (place, it) in reports.iter().enumerate() {
        let in_section = |mut row: Value| {
            row["section"] = place.into();
            row
        };
        elections.extend(it.elections.iter().map(|row| in_section(json!(row))));
        faults.extend(it.faults.iter().map(|row| in_section(json!(row))));
        sections.push(json!({
            "title": it.title,
            "nodes": it.nodes,
            "test": it.test,
            "test_message": it.test_message,
            "test_advice": it.test_advice,
            "violations": it.violations,
            "hints": it.hints,
            "ending": it.ending,
            "unchecked": it.unchecked,
            "notes": it.notes,
        }));
    }
    let unread = import.rejections().map(|unread| {
        let at = import.locate(unread.line);
        json!({ "file": at.file, "line": at.line, "why": unread.why })
    });
    json!({
        "elections": elections,
        "faults": faults,
        "sections": sections,
        "events": import.understood,
        "nodes": import.nodes(),
        "others": import.lines - import.understood,
        "rejected": import.rejected,
        "unread": unread.collect::<Value>(),
    })
}
