//! `trace`: checks the logs of a Raft cluster, and prints the verdict, the violations, hints and the elections.

use crate::input;
use crate::output::{Output, Verdict, new_progress_bar, print_diagnostic};
use anyhow::{Context, Result, ensure};
use raftwerk::internal::report::{Citation, Finding, SectionReport};
use raftwerk::internal::report::{log_report as report, log_summary as summary};
use raftwerk::internal::text::stable_section_title;
use raftwerk::trace::{Import, Importer};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::stdin;
use std::path::PathBuf;

const PATTERNS_MAX_MB: u64 = 1;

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

pub(crate) fn run(args: &Args, output: &mut Output) -> Result<Verdict> {
    let import = import(args)?;
    // A section covers one test run or Raft group of the logs.
    let mut sections = report(&import);
    for (index, section) in sections.iter_mut().enumerate() {
        section.title = stable_section_title(&import, index);
    }
    if let Some(title_filter) = &args.only {
        let first_title = sections[0].title.clone();
        sections.retain(|section| section.title.contains(title_filter));
        ensure!(
            !sections.is_empty(),
            "no test run or group has {title_filter:?} in its title; the first is {first_title:?}"
        );
    }
    if output.is_json {
        output.print_line(to_json(&import, &sections))?;
    } else {
        print(&sections, import.sections.len() > 1, output)?;
    }
    for rejection in import.rejections() {
        print_diagnostic(format_args!("{}: not read: {}", import.locate(rejection.line), rejection.why));
    }
    let violation_count: usize = sections.iter().map(|section| section.violations).sum();
    print_diagnostic(format_args!("{} Violations found: {violation_count}.", summary(&import)));
    Ok(if violation_count == 0 && import.rejected > 0 {
        Verdict::Incomplete
    } else {
        Verdict::violation_if(violation_count > 0)
    })
}

fn import(args: &Args) -> Result<Import> {
    let patterns = args.patterns.as_ref().map(|path| input::read_text(path, PATTERNS_MAX_MB)).transpose()?;
    let mut importer = Importer::new(&patterns.unwrap_or_default())?;
    let progress_bar = new_progress_bar(
        args.files.iter().filter_map(|path| path.metadata().ok()).map(|metadata| metadata.len()).sum(),
    );
    for path in &args.files {
        let name = input::display_name(path);
        progress_bar.set_message(name.clone());
        if path == "-" {
            importer.add(&name, &mut stdin())?;
        } else {
            ensure!(!path.is_dir(), "{name} is a folder; name the log files in it");
            let file = File::open(path).with_context(|| format!("cannot read {name}"))?;
            importer.add(&name, &mut progress_bar.wrap_read(file))?;
        }
    }
    progress_bar.set_message("checking");
    Ok(importer.finish()?)
}

/// Prints the evidence for a violation: the values that were compared, the part of the implementation to check, and the
/// log lines.
fn print_proof(finding: &Finding, output: &mut Output) -> Result<()> {
    for compared_value in &finding.values {
        output.print_line(format_args!("  {}: {}", compared_value.name, compared_value.value))?;
    }
    output.print_line(format_args!("  Where to look: {}", finding.handler))?;
    print_lines(&finding.evidence, &finding.evidence_text, output)
}

fn print_lines(citations: &[Citation], line_texts: &[String], output: &mut Output) -> Result<()> {
    for (citation, text) in citations.iter().zip(line_texts) {
        output.print_line(format_args!("  > {citation}  {text}"))?;
    }
    Ok(())
}

/// Prints one line per violation, as a compiler does, and the proof of the first violation of each check.
fn print_findings(section: &SectionReport, output: &mut Output) -> Result<()> {
    if section.violations == 0 && section.hints.is_empty() && section.test != Some("failed") {
        return Ok(());
    }
    output.print_line(&section.verdict)?;
    if let Some(message) = &section.test_message {
        output.print_line(format_args!("The tester reports: {message}"))?;
    }
    if let Some(advice) = &section.test_advice {
        output.print_line(advice)?;
    }
    let mut checks_with_proof = BTreeSet::new();
    for finding in &section.faults {
        output.print_line(format_args!("{}: {} ({})", finding.at, finding.text, finding.rule))?;
        if checks_with_proof.insert(finding.code) {
            print_proof(finding, output)?;
        }
    }
    for hint in &section.hints {
        output.print_line(format_args!("{}: hint: {} {}", hint.at, hint.text, hint.advice))?;
        print_lines(&hint.evidence, &hint.evidence_text, output)?;
    }
    output.print_line("")
}

/// Prints the last events of each node, if the report has them.
fn print_ending(section: &SectionReport, output: &mut Output) -> Result<()> {
    if section.ending.is_empty() {
        return Ok(());
    }
    output.print_line("How the log ends")?;
    for node_ending in &section.ending {
        output.print_line(format_args!("  {}", node_ending.heading))?;
        for event in &node_ending.events {
            let location = event.at.as_ref().map(|citation| format!(" ({citation})")).unwrap_or_default();
            output.print_line(format_args!("    {}{location}", event.text))?;
        }
    }
    output.print_line("")
}

/// Prints the report on each section, which is one test run or Raft group.
fn print(sections: &[SectionReport], has_titles: bool, output: &mut Output) -> Result<()> {
    // A caveat that applies to every section is printed once, at the end.
    let caveats_of = |section: &SectionReport| -> BTreeSet<String> {
        section.unchecked.iter().map(|unchecked| unchecked.text.clone()).chain(section.notes.clone()).collect()
    };
    let common_caveats = sections.iter().map(caveats_of).reduce(|one, other| &one & &other).unwrap_or_default();
    for section in sections {
        if has_titles {
            output.print_line(format_args!("== {}", section.title))?;
        }
        print_findings(section, output)?;
        output.print_line(section.table())?;
        print_ending(section, output)?;
        caveats_of(section)
            .difference(&common_caveats)
            .for_each(|caveat| print_diagnostic(format_args!("{}: {caveat}", section.title)));
    }
    common_caveats.iter().for_each(print_diagnostic);
    Ok(())
}

/// The output of `--json`. The npm package's `judgeTrace` returns the same object.
fn to_json(import: &Import, reports: &[SectionReport]) -> Value {
    let (mut elections, mut faults, mut sections) = (Vec::new(), Vec::new(), Vec::new());
    for (index, report) in reports.iter().enumerate() {
        let add_section_index = |mut row: Value| {
            row["section"] = index.into();
            row
        };
        elections.extend(report.elections.iter().map(|row| add_section_index(json!(row))));
        faults.extend(report.faults.iter().map(|row| add_section_index(json!(row))));
        sections.push(json!({
            "title": report.title,
            "nodes": report.nodes,
            "test": report.test,
            "test_message": report.test_message,
            "test_advice": report.test_advice,
            "violations": report.violations,
            "hints": report.hints,
            "ending": report.ending,
            "unchecked": report.unchecked,
            "notes": report.notes,
        }));
    }
    let unread = import.rejections().map(|unread| {
        let location = import.locate(unread.line);
        json!({ "file": location.file, "line": location.line, "why": unread.why })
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
