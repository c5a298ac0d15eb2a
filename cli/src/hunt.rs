//! `hunt`: searches for a run that violates a safety property.
//!
//! With all rules enabled, a violation is a bug in the simulator. With a rule disabled, it shows what the rule is for.

#![allow(clippy::disallowed_types, reason = "a search has a real time limit")]

use crate::output::{Output, Verdict, new_progress_bar};
use crate::scenario::violations;
use anyhow::{Context, Result};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use raftwerk::hunt::{Bounds, ExhaustiveSearch, RandomSearch, SearchCriteria, minimal_cluster};
use raftwerk::internal::report::action_explanations;
use raftwerk::raft::{Family, ProtocolSettings, Quorum, RuleChange};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Instant;

/// The number of events that a thread runs between checks of the time limit.
const EVENTS_PER_BATCH: u64 = 20_000;
/// The distance between the first seeds of two threads.
const SEED_STRIDE: u64 = 1 << 32;

#[derive(clap::Args)]
#[command(
    args_override_self = true,
    after_help = "\
A violation gives exit status 1, except with --off or --quorum, where it is expected.

Examples:
  raftwerk hunt --seconds 60 --seed 7
  raftwerk hunt --off one_vote
  raftwerk hunt --change volatile_term
  raftwerk hunt --nodes 4 --quorum 3,2
  raftwerk hunt --all --json"
)]
pub(crate) struct Args {
    /// Explore every order of events on three nodes, breadth first, instead of random runs
    #[arg(long)]
    all: bool,
    /// Disable a protocol rule, or use a rule variant
    #[arg(long, visible_alias = "change", value_name = "RULE", value_parser = rule_parser())]
    off: Option<RuleChange>,
    /// Use separate election and commit quorum sizes in Raft
    #[arg(long, value_name = "ELECTION,COMMIT", value_parser = parse_pair::<u8>, conflicts_with = "all")]
    quorum: Option<(u8, u8)>,
    /// The number of nodes, with --quorum
    #[arg(long, value_name = "N", default_value_t = 5, requires = "quorum")]
    nodes: u8,
    /// The time limit; with --all it applies per protocol and is checked after each depth
    #[arg(long, value_name = "N", default_value_t = 10)]
    seconds: u64,
    /// The seed of the first random run
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u64,
}

fn rule_parser() -> impl TypedValueParser<Value = RuleChange> {
    let changes = Family::ALL.into_iter().flat_map(ProtocolSettings::possible_changes);
    let names = PossibleValuesParser::new(changes.map(RuleChange::name).collect::<BTreeSet<_>>());
    names.map(|name| RuleChange::named(&name).expect("the name of a change"))
}

/// Reads two numbers with a comma between them.
pub(crate) fn parse_pair<T: std::str::FromStr>(text: &str) -> Result<(T, T), &'static str> {
    let pair =
        text.split_once(',').and_then(|(first, second)| first.trim().parse().ok().zip(second.trim().parse().ok()));
    pair.ok_or("expected two whole numbers with a comma between them")
}

/// The cluster that `--quorum` describes.
fn quorum_cluster(args: &Args) -> Result<Option<Run>> {
    let Some((election, commit)) = args.quorum else { return Ok(None) };
    let mut run = Run::of(Family::Classic);
    run.replicas = args.nodes;
    run.protocol.set_quorum(Quorum::new(election, commit));
    // The search applies `--off` by itself. This copy only checks that the rule fits the cluster.
    let mut changed_run = run.clone();
    anyhow::ensure!(
        args.off.is_none_or(|change| changed_run.protocol.apply_change(change)),
        "--quorum needs a rule of Raft"
    );
    changed_run.validate()?;
    Ok(Some(run))
}

/// The result of one search.
struct Report {
    summary: String,
    statistics: Value,
    violating_run: Option<Run>,
}

pub(crate) fn run(args: &Args, output: &mut Output) -> Result<Verdict> {
    let reports = if args.all {
        Family::ALL.into_iter().filter_map(|family| search_exhaustively(args, family)).collect()
    } else {
        vec![search_randomly(args, quorum_cluster(args)?.as_ref())]
    };
    let has_violation = reports.iter().any(|report| report.violating_run.is_some());
    let (mut lines, mut search_statistics) = (Vec::new(), Vec::new());
    for Report { summary, mut statistics, violating_run } in reports {
        let (text, violation_json) = match violating_run {
            Some(run) => describe_violation(run)?,
            None => ("No safety property was violated.".into(), Value::Null),
        };
        lines.extend([summary, text]);
        statistics["found"] = violation_json;
        search_statistics.push(statistics);
    }
    output.print_result(lines.join("\n"), &json!({ "searches": search_statistics }))?;
    Ok(Verdict::violation_if(has_violation && args.off.is_none() && args.quorum.is_none()))
}

/// Runs random scenarios on all cores. The first that violates a property is then *shrunk*: actions that the violation
/// does not need are removed.
fn search_randomly(args: &Args, cluster: Option<&Run>) -> Report {
    let (start, progress_bar) = (Instant::now(), new_progress_bar(args.seconds));
    let (run_count, event_count, found_run) = (AtomicU64::new(0), AtomicU64::new(0), OnceLock::new());
    let search_from_seed = |seed: u64| {
        let mut random_search = RandomSearch::new(
            SearchCriteria {
                cluster: cluster.cloned(),
                rule_change: args.off.map(|change| change.name().to_owned()),
                ..SearchCriteria::default()
            },
            seed,
        );
        while found_run.get().is_none() && start.elapsed().as_secs() < args.seconds {
            let events_before = random_search.events();
            if let Some(violation) = random_search.search(EVENTS_PER_BATCH) {
                found_run.get_or_init(|| violation);
            }
            event_count.fetch_add(random_search.events() - events_before, Relaxed);
            progress_bar.set_position(start.elapsed().as_secs());
            progress_bar.set_message(format!("{} events checked", event_count.load(Relaxed)));
        }
        run_count.fetch_add(random_search.runs(), Relaxed);
    };
    std::thread::scope(|scope| {
        for thread in (0..).take(std::thread::available_parallelism().map_or(1, usize::from)) {
            let (search_from_seed, seed) = (&search_from_seed, args.seed.wrapping_add(thread * SEED_STRIDE));
            scope.spawn(move || search_from_seed(seed));
        }
    });
    let (run_count, event_count, seconds) =
        (run_count.into_inner(), event_count.into_inner(), start.elapsed().as_secs_f64());
    Report {
        summary: format!("{event_count} events in {run_count} runs were checked in {seconds:.1} s."),
        statistics: json!({ "events": event_count.to_string(), "runs": run_count.to_string(), "seconds": seconds }),
        violating_run: found_run.into_inner().map(|found_run| {
            progress_bar.set_message(format!("shrinking a run of {} actions", found_run.run.commands.len()));
            found_run.shrunk().run
        }),
    }
}

/// Explores every order of events on three nodes, within two terms, one write and one restart. Returns `None` if the
/// protocol does not have the rule that `--off` names.
fn search_exhaustively(args: &Args, family: Family) -> Option<Report> {
    let mut search =
        ExhaustiveSearch::of(minimal_cluster(family, args.off)?, Bounds { epochs: 2, writes: 1, restarts: 1 });
    let (start, progress_bar) = (Instant::now(), new_progress_bar(args.seconds));
    let status =
        |search: &ExhaustiveSearch| format!("{family:?}: {} states up to depth {}", search.states(), search.depth());
    let mut found_run = None;
    while found_run.is_none() && !search.is_over() && start.elapsed().as_secs() < args.seconds {
        found_run = search.explore();
        progress_bar.set_position(start.elapsed().as_secs());
        progress_bar.set_message(status(&search));
    }
    let is_complete = found_run.is_none() && search.is_over();
    Some(Report {
        summary: format!("{}; {}.", status(&search), if is_complete { "all were explored" } else { "more remain" }),
        statistics: json!({
            "protocol": format!("{family:?}").to_lowercase(),
            "states": search.states().to_string(),
            "depth": search.depth(),
            "complete": is_complete,
        }),
        violating_run: found_run.map(|found_run| found_run.run),
    })
}

/// A run's violation, actions and link, as text and as JSON.
fn describe_violation(run: Run) -> Result<(String, Value)> {
    let (fragment, event_count) = (run.to_link(), run.position);
    let session = Session::from_run(run)?;
    let violation = violations(&session).into_iter().next().context("the replay does not reproduce the violation")?;
    let format_timed_line = |at_us: u64, text: &str| format!("{:8.3} s  {text}\n", at_us as f64 / 1e6);
    let (mut text, mut actions) = (format!("{} is violated:\n", violation.name), Vec::new());
    for explanation in action_explanations(&session) {
        text += &format_timed_line(
            explanation.at_us,
            &format!("{}  Without it: {}", explanation.description, explanation.result_without),
        );
        actions.push(
            json!({ "at_us": explanation.at_us.to_string(), "text": explanation.description, "without": explanation.result_without }),
        );
    }
    text += &format_timed_line(session.playhead_us(), &violation.text);
    text += &format!("It takes {event_count} events. Open it in the page:\n#{fragment}");
    Ok((text, json!({ "violation": violation.json(), "actions": actions, "fragment": fragment })))
}
