//! Summarises an experiment's results in a sentence or two: who wins the elections, and which [`Setting`] has the
//! lowest and the highest median.

use super::wording;
use crate::experiment::{Distribution, Ending, Measure, Report, Setting, Summary, SweepInterval, Trial};
use crate::label;
use crate::raft::ReplicaId;
use crate::report::wording::language;

/// Medians within this factor count as the same.
const SAME_FACTOR: f64 = 1.03;

/// The name of the node with this number, from 1. `node_names` has the user's custom names, if there are any.
pub fn node_name(node_number: u8, node_names: &[String]) -> String {
    language().who(ReplicaId(node_number - 1)).plain(node_names)
}

/// The heading for one way in which a trial can end, such as a split vote.
pub fn ending_name(ending: Ending, node_names: &[String]) -> String {
    match ending {
        Ending::Winner(node_number) => {
            crate::text::capital(&label!("experiment-winner", node = node_name(node_number, node_names)))
        }
        Ending::SplitVote => label!("outcome-split"),
        Ending::Limit => label!("experiment-reached-limit"),
    }
}

fn percent(share: f64) -> String {
    format!("{:.1}", share * 100.0)
}

/// The median of a measure. It is `None` without values, and infinite if most trials reached the time limit.
pub fn median(trials: &[Trial], measure: Measure) -> Option<f64> {
    Distribution::of(trials, measure).map(|distribution| distribution.p50.unwrap_or(f64::INFINITY))
}

fn median_text(median: f64) -> String {
    if median.is_finite() { wording::number(median) } else { label!("result-beyond-limit") }
}

fn compare_medians(report: &Report, measure: Measure) -> Option<String> {
    let medians: Vec<(&Setting, f64)> =
        report.settings().filter_map(|(setting, trials)| Some((setting, median(trials, measure)?))).collect();
    let by_median = |(_, one): &&(&Setting, f64), (_, other): &&(&Setting, f64)| one.total_cmp(other);
    let (&(best_setting, lowest_median), &(worst_setting, highest_median)) =
        (medians.iter().min_by(by_median)?, medians.iter().max_by(by_median)?);
    let measure_name = wording::measure(measure);
    Some(match medians.len() {
        1 => label!("result-median", measure = measure_name, value = median_text(lowest_median)),
        _ if highest_median <= lowest_median * SAME_FACTOR => {
            label!("result-same", measure = measure_name, value = median_text(lowest_median))
        }
        _ => {
            let (best_setting, worst_setting) = (wording::setting(best_setting), wording::setting(worst_setting));
            let (lowest_median, highest_median) = (median_text(lowest_median), median_text(highest_median));
            label!(
                "result-range",
                measure = measure_name,
                low = lowest_median,
                best = best_setting,
                high = highest_median,
                worst = worst_setting
            )
        }
    })
}

/// Who wins and how often the vote splits, for a single setting.
fn election_sentences(trials: &[Trial], node_names: &[String]) -> Vec<String> {
    let summary = Summary::of(trials);
    // A winner is named only if it wins most of the trials.
    let mut win_shares = summary.winners.iter().map(|winner| (winner.node, winner.share.share));
    let winner_sentence = win_shares
        .find(|&(_, share)| share > 0.5)
        .map(|(node, share)| label!("result-winner", node = node_name(node, node_names), percent = percent(share)));
    let has_elections = !summary.winners.is_empty() || summary.split_vote.count > 0;
    let split_sentence = has_elections.then(|| label!("result-split", percent = percent(summary.split_vote.share)));
    winner_sentence.into_iter().chain(split_sentence).collect()
}

/// Says how the trials mostly end within one range of the values of a [sweep](crate::experiment::Sweep).
fn interval_text(SweepInterval { from, to, ending, .. }: SweepInterval, node_names: &[String]) -> String {
    let range = if from == to { from.to_string() } else { format!("{from}–{to}") };
    let Some(ending) = ending else { return label!("result-stretch-mixed", range = range) };
    match ending {
        Ending::Winner(node_number) => {
            label!("result-stretch-winner", range = range, node = node_name(node_number, node_names))
        }
        Ending::SplitVote => label!("result-stretch-split", range = range),
        Ending::Limit => label!("result-stretch-limit", range = range),
    }
}

/// The summary above the chart. For a sweep or a single setting, it first says how the elections end. It then compares
/// the medians.
pub fn finding(report: &Report, measure: Measure, node_names: &[String]) -> String {
    // Each interval is a range of swept values in which most trials end in the same way.
    let (intervals, settings): (_, Vec<_>) = (report.stretches(), report.settings().collect());
    let opening_sentences = match (report.study().design().sweep, &settings[..]) {
        (Some(sweep), _) if intervals.iter().any(|interval| interval.ending.is_some()) => {
            let list = crate::report::wording::join_list(
                intervals.into_iter().map(|interval| interval_text(interval, node_names)),
            );
            vec![label!("result-sweep", field = wording::swept_parameter(sweep.field), list = list)]
        }
        (_, [(_, trials)]) => election_sentences(trials, node_names),
        _ => Vec::new(),
    };
    let sentences =
        opening_sentences.into_iter().chain(compare_medians(report, measure)).map(|text| crate::text::capital(&text));
    sentences.reduce(|first, second| label!("name-sentences", first = first, second = second)).unwrap_or_default()
}
