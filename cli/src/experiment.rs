//! `raftwerk experiment`: simulates one situation, such as a leader crash, with many seeds, and prints statistics for
//! each of the compared settings. One simulation is a *trial*. The options form a [`Design`], which a [`Study`] runs.

use crate::document::Document;
use crate::output::{Output, Verdict, new_progress_bar};
use anyhow::Result;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use raftwerk::internal::experiment::{
    Design, Distribution, Ending, Measure, Preset, Report, Setting, Study, Summary, Sweep, SweepInterval, Trial,
};
use raftwerk::raft::Family;
use raftwerk::scenario::{InputError, Run};
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering::Relaxed};

#[derive(clap::Args)]
#[command(after_help = r#"Examples:
  raftwerk experiment --preset figure_16
  raftwerk experiment --setting '{}' --setting '{"protocol": "kraft"}' --json
  raftwerk experiment --setting '{"election_timeout_ms": [150, 300]}' --csv
  raftwerk experiment --preset cold_start --sweep '{"field": "latency_ms", "from": 1, "to": 900}'
  raftwerk experiment --preset figure_16 --open 2,17"#)]
pub(crate) struct Args {
    /// The scenario file or link whose cluster the settings change, or the link to an experiment
    /// [default: five Raft nodes]
    scenario: Option<PathBuf>,
    /// The state that each trial starts from [default: leader_crash]
    #[arg(long, value_name = "NAME", value_parser = preset_parser())]
    preset: Option<Preset>,
    /// A setting to compare, as JSON; up to six
    #[arg(long = "setting", value_name = "JSON", value_parser = |text: &str| serde_json::from_str::<Setting>(text))]
    settings: Vec<Setting>,
    /// The number of trials per setting, up to 10000 [default: 1000]
    #[arg(long, value_name = "N")]
    trials: Option<u32>,
    /// The seed of the first trial [default: 0]
    #[arg(long, value_name = "N")]
    seed: Option<u32>,
    /// Vary one value of the setting, as JSON
    #[arg(long, value_name = "JSON", value_parser = |text: &str| serde_json::from_str::<Sweep>(text))]
    sweep: Option<Sweep>,
    /// With current_moment, keep the messages in flight
    #[arg(long)]
    keep_messages: bool,
    /// With current_moment, keep the election timers that were set by hand
    #[arg(long)]
    keep_timers: bool,
    /// Print one line per trial, as CSV
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    /// Print the link to one trial, given as in the first two columns of the CSV
    #[arg(long, value_name = "SETTING,SEED", value_parser = crate::hunt::parse_pair::<u32>, conflicts_with = "csv")]
    open: Option<(u32, u32)>,
}

fn preset_parser() -> impl TypedValueParser<Value = Preset> {
    let names = PossibleValuesParser::new(Preset::ALL.iter().map(|preset| preset.name()));
    names.map(|name| Preset::ALL.iter().copied().find(|preset| preset.name() == name).unwrap_or_default())
}

/// Plays all trials on all cores.
fn run_trials(study: &Study) -> Result<Vec<Trial>, InputError> {
    let (next_trial_index, event_count, progress_bar) =
        (AtomicUsize::new(0), AtomicU64::new(0), new_progress_bar(study.total_trials() as u64));
    // Each thread keeps taking the next unplayed trial. The results are put back in order afterwards.
    let play_remaining = || {
        let trial_indexes = std::iter::repeat_with(|| next_trial_index.fetch_add(1, Relaxed))
            .take_while(|&trial_index| trial_index < study.total_trials());
        let play_trial = |trial_index| {
            let trial = study.play(trial_index)?;
            Study::check_events(event_count.fetch_add(trial.events, Relaxed) + trial.events)?;
            progress_bar.inc(1);
            Ok((trial_index, trial))
        };
        trial_indexes.map(play_trial).collect::<Result<Vec<_>, InputError>>()
    };
    let mut trials = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..std::thread::available_parallelism().map_or(1, usize::from))
            .map(|_| scope.spawn(play_remaining))
            .collect();
        threads.into_iter().map(|thread| thread.join().expect("a trial does not panic")).collect::<Result<Vec<_>, _>>()
    })?
    .concat();
    trials.sort_unstable_by_key(|&(trial_index, _)| trial_index);
    Ok(trials.into_iter().map(|(_, trial)| trial).collect())
}

/// Formats the percentiles and the outcomes of each setting. If one value was varied over a range (`--sweep`), it adds
/// the most common outcome in each part of that range.
fn summary_text(report: &Report) -> String {
    let mut text = String::new();
    // A statistic has no value if it depends on trials that reached the limit of time or events.
    let format_cell = |value: Option<f64>| value.map_or_else(|| "limit".to_owned(), |value| format!("{value:.1}"));
    for (setting_index, (setting, trials)) in report.settings().enumerate() {
        let _ = writeln!(text, "Setting {}: {}", setting_index + 1, serde_json::json!(setting));
        let _ = writeln!(text, "  {:20}{:>10}{:>10}{:>10}{:>10}{:>10}", "", "mean", "p50", "p90", "p99", "max");
        for (name, distribution) in Measure::of_preset(report.study().design().preset)
            .iter()
            .filter_map(|&measure| Some((measure.name(), Distribution::of(trials, measure)?)))
        {
            let [mean, p50, p90, p99, max] =
                [distribution.mean, distribution.p50, distribution.p90, distribution.p99, distribution.max]
                    .map(format_cell);
            let _ = writeln!(text, "  {name:20}{mean:>10}{p50:>10}{p90:>10}{p99:>10}{max:>10}");
        }
        let summary = Summary::of(trials);
        let limit_label = format!("reached the limit of {} s", report.study().time_limit_us(setting_index) / 1_000_000);
        let outcome_shares = [
            (limit_label, summary.limited),
            ("violated safety".into(), summary.violated),
            ("had one candidate".into(), summary.one_candidate),
            ("had a split vote".into(), summary.split_vote),
        ];
        for (name, share) in outcome_shares
            .into_iter()
            .chain(summary.winners.iter().map(|winner| (format!("elected node {}", winner.node), winner.share)))
        {
            // `low` and `high` bound the 95% confidence interval.
            let [percent, low, high] = [share.share, share.low, share.high].map(|percent| percent * 100.0);
            let _ = writeln!(text, "  {percent:5.1}% ({low:.1}-{high:.1}) {name}");
        }
    }
    for SweepInterval { from, to, ending, .. } in report.stretches() {
        let ending_text = match ending {
            Some(Ending::Winner(node)) => format!("most trials elect node {node}"),
            Some(Ending::SplitVote) => "most trials have a split vote".to_owned(),
            Some(_) => "most trials reach the limit".to_owned(),
            None => "no ending has a majority".to_owned(),
        };
        let _ = writeln!(text, "From {from} to {to}, {ending_text}.");
    }
    text.trim_end().to_owned()
}

pub(crate) fn run(args: &Args, output: &mut Output) -> Result<Verdict> {
    let (mut design, base_run) = match &args.scenario {
        Some(path) => {
            let mut document = Document::open(path)?;
            (document.design.take().unwrap_or_default(), document.into_session()?.run())
        }
        None => (Design::default(), Run::of(Family::Classic)),
    };
    // Options override the values from an experiment's link.
    design.preset = args.preset.unwrap_or(design.preset);
    design.trials = args.trials.unwrap_or(design.trials);
    design.seed = args.seed.unwrap_or(design.seed);
    design.sweep = args.sweep.or(design.sweep);
    design.keep_messages |= args.keep_messages;
    design.keep_timers |= args.keep_timers;
    if !args.settings.is_empty() {
        design.settings.clone_from(&args.settings);
    }
    let first_seed = design.seed;
    let study = Study::of(&base_run, design)?;
    if let Some((setting_number, seed)) = args.open {
        // The user counts settings from 1 and names a trial by its seed; the study counts both from 0. A number that is
        // too small wraps around, and is rejected as too large.
        let fragment =
            study.trial_run((setting_number as usize).wrapping_sub(1), seed.wrapping_sub(first_seed))?.to_link();
        output.print_result(format!("#{fragment}"), &serde_json::json!({ "fragment": fragment }))?;
        return Ok(Verdict::Pass);
    }
    let report = Report::with_trials(study.clone(), run_trials(&study)?);
    output.print_result(
        if args.csv { report.to_csv().trim_end().to_owned() } else { summary_text(&report) },
        &report.to_json(),
    )?;
    Ok(Verdict::Pass)
}
