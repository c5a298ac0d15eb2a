//! The form of the *Experiment* tab. It keeps the text as the user typed it, and converts it to and from a [`Design`],
//! the description of an experiment. Each row is one [`Setting`] to compare. Alternatively, a [`Sweep`] varies one
//! parameter over a range.

use crate::experiment::{Design, NodeTimeout, Preset, QuorumSizes, Setting, Sweep, SweptParameter};
use crate::label;
use crate::scenario::number::ascii_number;
use crate::scenario::v1::ProtocolName;
use crate::scenario::{Code, InputError};
use serde::{Deserialize, Serialize};

/// The text fields of a setting, by their names in JSON.
pub const FIELDS: [&str; 6] = ["nodes", "election_timeout_ms", "latency_ms", "loss_percent", "quorum", "sync_ms"];

/// This needs an alias, because the code that serde derives has a `FIELDS` of its own.
type Texts = [String; FIELDS.len()];

/// One setting. An empty field keeps the value of the current cluster or of the preset.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingRow {
    pub protocol: Option<ProtocolName>,
    /// In the order of [`FIELDS`].
    pub texts: Texts,
    pub pre_vote: Option<bool>,
    /// The name of a rule change, such as `one_vote`.
    pub change: Option<String>,
    /// The form has no field for it, but keeps the value from a link.
    pub node_timeout: Option<NodeTimeout>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExperimentForm {
    pub preset: Preset,
    pub trials: String,
    pub seed: u32,
    pub rows: Vec<SettingRow>,
    /// The parameter that a sweep varies.
    pub swept: Option<SweptParameter>,
    /// The range of the sweep, and the number of the node whose timeout it varies.
    pub sweep_texts: [String; 2],
    /// Whether trials that start from the current moment keep its messages in flight, and its running timers.
    pub keep_messages: bool,
    pub keep_timers: bool,
}

/// Parses a whole number, also in full-width digits. It may end with the unit that its `field_name` implies,
/// such as "ms", and a number of trials may have thousands separators.
fn parse_number<T: std::str::FromStr>(text: &str, field_name: &str) -> Option<T> {
    let units: &[&str] = match field_name.rsplit('_').next() {
        Some("ms") => &["ms", "ｍｓ", "毫秒"],
        Some("percent") => &["%", "％"],
        _ => &[],
    };
    let text = text.trim().to_ascii_lowercase();
    let text = units.iter().find_map(|unit| text.strip_suffix(unit)).unwrap_or(&text).trim();
    // In any other field, “50 100” and “50,100” may be ranges.
    let is_separator =
        |character: char| field_name == "trials" && (character.is_whitespace() || ",，".contains(character));
    let digit_groups: Vec<_> = text.split(is_separator).map(ascii_number).collect();
    let (first_group, later_groups) = digit_groups.split_first()?;
    // Thousands are grouped as in “12,500”. A leading zero, as in “0,500”, would mean a fraction.
    let is_grouped = (1..=3).contains(&first_group.len())
        && !first_group.starts_with('0')
        && later_groups.iter().all(|group| group.len() == 3);
    digit_groups.concat().parse().ok().filter(|_| later_groups.is_empty() || is_grouped)
}

fn not_a_number(text: &str, field_path: &str, count_max: usize) -> InputError {
    let message = if count_max == 2 {
        label!("experiment-not-a-range", text = text)
    } else {
        label!("experiment-not-a-number", text = text)
    };
    InputError::new(Code::Shape, field_path, message)
}

/// Parses a number, or a pair such as "150–300" if `count_max` is 2. A single number is returned twice, and an empty
/// field gives `None`.
fn parse_numbers<T: Copy + std::str::FromStr>(
    text: &str,
    field_path: &str,
    count_max: usize,
) -> Result<Option<[T; 2]>, InputError> {
    let text = text.trim();
    let numbers: Option<Vec<T>> = text
        .split(['-', '–', '—', '－', '~', '～', '/', '／'])
        .map(|number_text| parse_number(number_text, field_path))
        .collect();
    match numbers.as_deref() {
        _ if text.is_empty() => Ok(None),
        Some(&[number]) => Ok(Some([number, number])),
        Some(&[first, second]) if count_max == 2 => Ok(Some([first, second])),
        _ => Err(not_a_number(text, field_path, count_max)),
    }
}

impl SettingRow {
    pub fn of(setting: &Setting) -> Self {
        let format_range = |[min, max]: [u32; 2]| if min == max { min.to_string() } else { format!("{min}–{max}") };
        let texts = [
            setting.nodes.map(|nodes| nodes.to_string()),
            setting.election_timeout_ms.map(format_range),
            setting.latency_ms.map(format_range),
            setting.loss_percent.map(|percent| percent.to_string()),
            setting.quorum.map(|sizes| format!("{}/{}", sizes.election, sizes.commit)),
            setting.sync_ms.map(|ms| ms.to_string()),
        ];
        let Setting { protocol, pre_vote, change, node_timeout, .. } = setting.clone();
        Self { protocol, texts: texts.map(Option::unwrap_or_default), pre_vote, change, node_timeout }
    }

    fn to_setting(&self) -> Result<Setting, InputError> {
        let mut setting = Setting::default();
        (setting.protocol, setting.pre_vote, setting.change) = (self.protocol, self.pre_vote, self.change.clone());
        let [nodes, election_timeout_ms, latency_ms, loss_percent, quorum, sync_ms] = &self.texts;
        // A number that is too large for its type is refused later, with the allowed range.
        setting.nodes =
            parse_numbers::<u32>(nodes, "nodes", 1)?.map(|[nodes, _]| u8::try_from(nodes).unwrap_or(u8::MAX));
        setting.election_timeout_ms = parse_numbers(election_timeout_ms, "election_timeout_ms", 2)?;
        setting.latency_ms = parse_numbers(latency_ms, "latency_ms", 2)?;
        setting.loss_percent = parse_numbers(loss_percent, "loss_percent", 1)?.map(|[percent, _]| percent);
        setting.quorum =
            parse_numbers(quorum, "quorum", 2)?.map(|[election, commit]| QuorumSizes::new(election, commit));
        setting.sync_ms = parse_numbers(sync_ms, "sync_ms", 1)?.map(|[ms, _]| ms);
        setting.node_timeout = self.node_timeout;
        Ok(setting)
    }
}

impl Default for ExperimentForm {
    fn default() -> Self {
        Self { keep_timers: true, ..Self::of(&Design::default()) }
    }
}

impl ExperimentForm {
    pub fn of(design: &Design) -> Self {
        let settings = if design.settings.is_empty() { design.preset.settings() } else { design.settings.clone() };
        Self {
            preset: design.preset,
            trials: design.trials.to_string(),
            seed: design.seed,
            rows: settings.iter().map(SettingRow::of).collect(),
            swept: design.sweep.map(|sweep| sweep.field),
            sweep_texts: design.sweep.map_or([String::new(), "1".to_owned()], |sweep| {
                [format!("{}–{}", sweep.from, sweep.to), sweep.node.max(1).to_string()]
            }),
            keep_messages: design.keep_messages,
            keep_timers: design.keep_timers,
        }
    }

    /// The same form for another preset. Settings that the user has not changed become those of that preset.
    pub fn with_preset(&self, preset: Preset) -> Self {
        let preset_rows = |preset: Preset| preset.settings().iter().map(SettingRow::of).collect::<Vec<_>>();
        let is_unedited = self.rows == preset_rows(self.preset);
        Self { preset, rows: if is_unedited { preset_rows(preset) } else { self.rows.clone() }, ..self.clone() }
    }

    /// The rows that the experiment uses: only the first during a sweep, and otherwise all.
    pub fn used_rows(&self) -> &[SettingRow] {
        &self.rows[..if self.swept.is_some() { 1 } else { self.rows.len() }]
    }

    /// The size of the cluster during a sweep: the number in the first row, or else `default_size`.
    pub fn sweep_cluster_size(&self, default_size: u8) -> u8 {
        self.rows.first().and_then(|row| parse_number(&row.texts[0], FIELDS[0])).unwrap_or(default_size)
    }

    /// The node whose timeout is swept, from 1. A form that version 1.3 stored can have any text there.
    pub fn swept_node(&self) -> u8 {
        parse_number(&self.sweep_texts[1], "node").unwrap_or(1).max(1)
    }

    pub fn to_design(&self) -> Result<Design, InputError> {
        let trials = parse_number(&self.trials, "trials").ok_or_else(|| not_a_number(&self.trials, "trials", 1))?;
        let mut design = Design { trials, preset: self.preset, seed: self.seed, ..Design::default() };
        if self.preset == Preset::CurrentMoment {
            (design.keep_messages, design.keep_timers) = (self.keep_messages, self.keep_timers);
        }
        if let Some(parameter) = self.swept {
            let range = parse_numbers(&self.sweep_texts[0], parameter.name(), 2);
            let [from, to] =
                range.map_err(|error| InputError { path: "sweep".to_owned(), ..error })?.unwrap_or_default();
            let node = if parameter == SweptParameter::NodeTimeoutMs { self.swept_node() } else { 0 };
            design.sweep = Some(Sweep::new(parameter, node, from, to));
        }
        for (index, row) in self.used_rows().iter().enumerate() {
            let setting = row
                .to_setting()
                .map_err(|error| InputError { path: format!("settings[{index}].{}", error.path), ..error })?;
            design.settings.push(setting);
        }
        Ok(design)
    }
}
