//! The translated text of experiments: the names of presets, measures and settings, and formatted numbers and errors.

use crate::app::common::view::refusals::refusal;
use crate::experiment::{Measure, Preset, PublishedResult, Setting, Share, SweptParameter};
use crate::label;
use crate::raft::RuleChange;
use crate::report::wording::{self, language};
use crate::scenario::v1::ProtocolName;
use crate::scenario::{InputError, Run};
use crate::session::Session;
use crate::sim::PPM;

fn label_for(prefix: &str, name: &str) -> String {
    label!(&format!("{prefix}{}", name.replace('_', "-")))
}

pub fn preset(preset: Preset) -> String {
    label_for("preset-", preset.name())
}

/// What a preset does and assumes.
pub fn preset_description(preset: Preset) -> String {
    label_for("method-", preset.name())
}

pub fn measure(measure: Measure) -> String {
    label_for("measure-", measure.name())
}

/// The label of a field of a setting, given its name in JSON.
pub fn field(name: &str) -> String {
    label_for("experiment-field-", name)
}

/// The name of the parameter that a sweep varies.
pub fn swept_parameter(parameter: SweptParameter) -> String {
    label_for("swept-", parameter.name())
}

/// Three significant digits, or all digits of a larger number.
pub fn number(value: f64) -> String {
    let decimals = match value {
        100.0.. => 0,
        10.0.. => 1,
        _ => 2,
    };
    let text = format!("{value:.decimals$}");
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.').to_owned() } else { text }
}

/// A percentage with its confidence interval, such as "12.0% (10.1–14.2)".
pub fn share(share: Share) -> String {
    let percent = |value: f64| format!("{:.1}", value * 100.0);
    format!("{}% ({}–{})", percent(share.share), percent(share.low), percent(share.high))
}

/// Describes a value that the Raft paper reports.
pub fn published_result(value: PublishedResult) -> String {
    let message_id = match value {
        PublishedResult::Over(_) => "published-over",
        PublishedResult::Median(_) => "published-median",
        PublishedResult::Mean(_) => "published-mean",
        PublishedResult::Worst(_) => "published-worst",
    };
    label!(message_id, ms = value.ms())
}

/// Describes the cluster that the settings of an experiment start from.
pub fn defaults(preset: Preset, base: &Run) -> String {
    let mut default_setting = preset.defaults_for(base);
    default_setting.protocol = default_setting
        .protocol
        .or_else(|| ProtocolName::ALL.into_iter().find(|&name| base.protocol.family() == name.into()));
    if preset == Preset::CurrentMoment
        && let Ok(session) = Session::from_run(base.clone())
    {
        // Each link can have conditions of its own, so the text gives the whole range of latencies and the highest
        // loss.
        let sim = session.sim();
        let pairs = sim.ids().flat_map(|from| sim.ids().filter(move |&to| to != from).map(move |to| (from, to)));
        let links: Vec<_> = pairs.map(|(from, to)| sim.link(from, to)).collect();
        let min_latency_us = links.iter().map(|conditions| conditions.latency_min_us).min();
        let max_latency_us = links.iter().map(|conditions| conditions.latency_max_us).max();
        default_setting.latency_ms = min_latency_us
            .zip(max_latency_us)
            .map(|(min_latency_us, max_latency_us)| [min_latency_us / 1_000, max_latency_us.div_ceil(1_000)]);
        default_setting.loss_percent = links.iter().map(|conditions| conditions.loss_ppm / (PPM / 100)).max();
    }
    // Figure 16 reproduces the paper's cluster, so the rule changes of the current run do not apply.
    let changes = wording::change_names(&base.protocol).filter(|_| preset != Preset::Figure16);
    label!("experiment-defaults", values = wording::join_list([setting(&default_setting)].into_iter().chain(changes)))
}

/// Names a setting by listing the values that it changes.
pub fn setting(setting: &Setting) -> String {
    let format_range = |[min, max]: [u32; 2]| if min == max { min.to_string() } else { format!("{min}–{max}") };
    let value_labels = [
        setting.protocol.map(|name| language().terminology_of(name.into()).protocol.to_owned()),
        setting.nodes.map(|count| label!("experiment-nodes", count = count)),
        setting.election_timeout_ms.map(|bounds_ms| label!("experiment-timeout", range = format_range(bounds_ms))),
        setting.latency_ms.map(|bounds_ms| label!("experiment-latency", range = format_range(bounds_ms))),
        setting.loss_percent.map(|percent| label!("experiment-loss", percent = percent)),
        setting.node_timeout.map(|timeout| label!("experiment-node-timeout", node = timeout.node, ms = timeout.ms)),
        setting.sync_ms.map(|ms| label!("experiment-sync", ms = ms)),
        setting
            .pre_vote
            .map(|is_on| if is_on { label!("experiment-pre-vote") } else { label!("experiment-no-pre-vote") }),
        setting.change.as_deref().and_then(RuleChange::named).map(wording::rule_change_name),
        setting.quorum.map(|sizes| wording::quorum_change_name(sizes.election, sizes.commit)),
    ];
    let list = value_labels.into_iter().flatten().reduce(|list, next| label!("change-list", list = list, next = next));
    list.unwrap_or_else(|| label!("experiment-unchanged"))
}

/// The text of an error. A path such as `settings[0].latency_ms` is replaced by the number of the setting and the label
/// of its field.
pub fn error(error: &InputError) -> String {
    // The form's own messages are already in the page's language.
    let reason = if error.allowed.is_some() { refusal(error) } else { error.message.clone() };
    let index_and_path = error.path.strip_prefix("settings[").and_then(|rest| rest.split_once("]."));
    match index_and_path.and_then(|(index, path)| Some((index.parse::<usize>().ok()?, path))) {
        Some((index, path)) => {
            label!("experiment-error", setting = index + 1, error = format!("{}: {reason}", field_at(path)))
        }
        None => format!("{}: {reason}", field_at(error.path.trim_start_matches("sweep."))),
    }
}

/// The label of the form's field that an error's path refers to. The first listed substring that the path contains
/// decides, so `_ms` catches only the durations that are left, which are timeouts.
fn field_at(path: &str) -> String {
    let field_by_substring = [
        ("latency", "latency_ms"),
        ("loss", "loss_percent"),
        ("sync", "sync_ms"),
        ("replicas", "nodes"),
        ("nodes", "nodes"),
        ("_ms", "election_timeout_ms"),
        ("quorum", "quorum"),
    ];
    field_by_substring
        .into_iter()
        .find(|(substring, _)| path.contains(substring))
        .map_or_else(|| path.to_owned(), |(_, name)| field(name))
}
