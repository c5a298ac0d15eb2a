//! Three commands that analyse a run or a state:
//!
//! - `why` prints the chain of events that led to a moment.
//! - `outcomes` lists how the election at a moment can end.
//! - `history` searches for a run that produces the given logs.
//!
//! Each gets a JSON report from [`reports`], and prints either that or its sentences.

use crate::document::Document;
use crate::output::{Output, Verdict, new_progress_bar};
use anyhow::{Context, Result, bail, ensure};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use raftwerk::internal::cause::Topic;
use raftwerk::internal::report;
use raftwerk::internal::setup::history::ATTEMPTS_MAX;
use raftwerk::internal::setup::{Column, Row, Table};
use raftwerk::raft::{Family, REPLICAS_MAX};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use serde_json::Value;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub(crate) struct MomentArgs {
    /// A scenario file, a link, or - for standard input
    scenario: PathBuf,
    /// Go to the position after this event [default: the scenario's position]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(..=10_000_000))]
    event: Option<u64>,
}

#[derive(clap::Args)]
pub(crate) struct WhyArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// What to explain [default: the most pressing]
    #[arg(long, value_name = "TOPIC", value_parser = topic_parser())]
    about: Option<Topic>,
}

#[derive(clap::Args)]
pub(crate) struct OutcomesArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// The number of random continuations that the shares come from
    #[arg(long, value_name = "N", default_value_t = raftwerk::internal::outcome::RUNS)]
    #[arg(value_parser = clap::value_parser!(u32).range(..=10_000))]
    runs: u32,
}

#[derive(clap::Args)]
#[command(after_help = "Example:\n  raftwerk history '5 6 7' '5 8' '5 8'")]
pub(crate) struct HistoryArgs {
    /// The terms in each node's log
    #[arg(required_unless_present = "table", conflicts_with = "table")]
    logs: Vec<String>,
    /// The link to a table of the state editor, or a file with one
    #[arg(long, value_name = "LINK")]
    table: Option<PathBuf>,
}

fn topic_parser() -> impl TypedValueParser<Value = Topic> {
    PossibleValuesParser::new(Topic::ALL.map(Topic::name)).map(|name| Topic::named(&name).unwrap_or(Topic::Event))
}

impl MomentArgs {
    fn open(&self) -> Result<Session> {
        let mut session = Document::open(&self.scenario)?.into_session()?;
        self.event.into_iter().for_each(|step| session.seek(step));
        Ok(session)
    }
}

fn json_items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn json_str(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(crate) fn why(args: &WhyArgs, output: &mut Output) -> Result<Verdict> {
    let mut session = args.moment.open()?;
    // A file that opens at its start has no past yet, so the question is about its end.
    if args.moment.event.is_none() && session.position() == 0 {
        while session.has_future() && session.step() {}
    }
    let report =
        report::stable_causes(&session, args.about).context("nothing of that kind has happened by this event")?;
    // The report's `links` are the events in its chain of causes, not URLs.
    let describe_event = |(number, chain_event): (u32, &Value)| {
        format!(
            "{number}. Event {}: {} {}",
            json_str(&chain_event["step"]),
            json_str(&chain_event["text"]),
            json_str(&chain_event["remark"])
        )
        .trim_end()
        .to_owned()
    };
    let mut lines = vec![json_str(&report["question"]).to_owned()];
    lines.extend((1..).zip(json_items(&report["links"])).map(describe_event));
    lines.extend(report["reason"].as_str().map(str::to_owned));
    if report["has_untested_faults"] == true {
        lines.push("The run is too long to test every fault.".to_owned());
    }
    // Each replay is the URL fragment of the same run with a cause left out.
    lines.extend(
        json_items(&report["blame"]["replays"]).map(|fragment| format!("Without the cause: #{}", json_str(fragment))),
    );
    output.print_result(lines.join("\n"), &report)?;
    Ok(Verdict::Pass)
}

pub(crate) fn outcomes(args: &OutcomesArgs, output: &mut Output) -> Result<Verdict> {
    let report = report::outcomes(&args.moment.open()?, args.runs);
    let describe_outcome = |value: &Value| {
        let outcome_name = match json_str(&value["code"]) {
            "wins" => format!("Node {} wins", value["node"]),
            "split_vote" => "Split vote".to_owned(),
            _ => "No winner".to_owned(),
        };
        format!("{outcome_name} ({} of {} runs). {}", value["count"], report["runs"], json_str(&value["text"]))
    };
    let mut lines: Vec<String> = json_items(&report["outcomes"]).map(describe_outcome).collect();
    if report["no_election"] != 0 {
        lines.push(format!("No election ({} of {} runs).", report["no_election"], report["runs"]));
    }
    // These are the nodes that cannot win, each with the reason.
    lines.extend(
        json_items(&report["excluded"]).map(|value| format!("Node {}: {}", value["node"], json_str(&value["text"]))),
    );
    lines.push(
        if report["is_exhaustive"] == true { "The list is complete." } else { "Other outcomes may be possible." }
            .to_owned(),
    );
    output.print_result(lines.join("\n"), &report)?;
    Ok(Verdict::Pass)
}

/// The state to explain: the table in the link or file `source`, or else one node for each of `logs`.
fn load_table(logs: &[String], source: Option<&Path>) -> Result<Table> {
    if let Some(source) = source {
        return Document::open(source)?.into_table();
    }
    ensure!(logs.len() <= REPLICAS_MAX.into(), "a cluster has at most {REPLICAS_MAX} nodes");
    let mut table = Table::empty(&Run::of(Family::Classic));
    table.rows = vec![Row::default(); logs.len()];
    table.rows.iter_mut().zip(logs).for_each(|(row, log)| row.set(Column::Log, log));
    Ok(table)
}

pub(crate) fn history(args: &HistoryArgs, output: &mut Output) -> Result<Verdict> {
    let (table, progress_bar) = (load_table(&args.logs, args.table.as_deref())?, new_progress_bar(ATTEMPTS_MAX.into()));
    let report = report::history(&table, &mut |attempts| progress_bar.set_position(attempts.into()));
    drop(progress_bar);
    if matches!(json_str(&report["code"]), "invalid" | "unsupported") {
        bail!("{}", json_str(&report["text"]));
    }
    let mut lines: Vec<String> =
        json_items(&report["terms"]).map(|term_report| json_str(&term_report["text"]).to_owned()).collect();
    lines.push(json_str(&report["text"]).to_owned());
    lines.extend(report["fragment"].as_str().map(|fragment| format!("#{fragment}")));
    output.print_result(lines.join("\n"), &report)?;
    Ok(Verdict::violation_if(report["code"] == "unreachable"))
}
