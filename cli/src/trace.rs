//! `trace`: checks the logs of a Raft implementation and prints one line per fault, as a compiler does.

use crate::input;
use crate::output::{Output, Verdict, note, progress};
use anyhow::Result;
use raftwerk::trace::{judge, read};
use raftwerk::view::say::language;
use raftwerk::view::traced::plain;
use serde_json::json;
use std::path::PathBuf;

const INPUT_MAX_MB: u64 = 1_000;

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
}

pub(crate) fn run(args: &Args, out: &mut Output) -> Result<Verdict> {
    let patterns = args.patterns.as_ref().map(|path| input::read_text(path, 1)).transpose()?.unwrap_or_default();
    let bar = progress(args.files.len() as u64 + 1);
    let (mut text, mut starts, mut lines) = (String::new(), Vec::new(), 0);
    for path in &args.files {
        bar.set_message(input::name(path));
        let content = input::read_text(path, INPUT_MAX_MB)? + "\n";
        starts.push(lines);
        lines += content.lines().count();
        text += &content;
        bar.inc(1);
    }
    bar.set_message("checking");
    let trace = read(&text, &patterns)?;
    let faults = judge(trace.names.len(), &trace.events);
    drop(bar);

    let locate = |line: u32| {
        let file = starts.partition_point(|&start| start < line as usize).saturating_sub(1);
        (input::name(&args.files[file]), line as usize - starts[file])
    };
    let (others, unread) = &trace.unread;
    note(format_args!("{} events of {} nodes; {others} other lines.", trace.events.len(), trace.names.len()));
    for unread in unread.iter().filter(|unread| !unread.why.is_empty()) {
        let (file, line) = locate(unread.line);
        note(format_args!("{file}:{line}: not read: {}", unread.why));
    }
    let mut list = Vec::new();
    for fault in &faults {
        let ((file, line), node) = (locate(fault.line), &trace.names[fault.node.index()]);
        let (text, rule) = (plain(&trace, &language().wrong(fault)), language().rule_broken(fault.wrong));
        if out.json {
            list.push(json!({ "file": file, "line": line, "node": node, "text": text, "rule": rule }));
        } else {
            out.line(format_args!("{file}:{line}: {text} ({rule})"))?;
        }
    }
    if out.json {
        out.line(json!({ "faults": list, "events": trace.events.len(), "nodes": trace.names, "others": others }))?;
    }
    Ok(Verdict::violation_if(!faults.is_empty()))
}
