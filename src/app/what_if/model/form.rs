//! The experiment form, as typed.

use crate::experiment::{Design, Preset, QuorumSizes, Setting};
use crate::scenario::v1::ProtocolName;
use crate::scenario::{Code, InputError};

/// The text fields of a setting, by their names in JSON.
pub const FIELDS: [&str; 6] = ["nodes", "election_timeout_ms", "latency_ms", "loss_percent", "quorum", "sync_ms"];

/// One setting. An empty field keeps the value of the current cluster or of the preset.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    pub protocol: Option<ProtocolName>,
    /// In the order of [`FIELDS`].
    pub texts: [String; FIELDS.len()],
    pub pre_vote: Option<bool>,
    pub change: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    pub preset: Preset,
    pub trials: String,
    pub seed: u32,
    pub rows: Vec<Row>,
}

impl Row {
    pub fn of(setting: &Setting) -> Self {
        let range = |[min, max]: [u32; 2]| if min == max { min.to_string() } else { format!("{min}–{max}") };
        let texts = [
            setting.nodes.map(|it| it.to_string()),
            setting.election_timeout_ms.map(range),
            setting.latency_ms.map(range),
            setting.loss_percent.map(|it| it.to_string()),
            setting.quorum.map(|it| format!("{}/{}", it.election, it.commit)),
            setting.sync_ms.map(|it| it.to_string()),
        ];
        let Setting { protocol, pre_vote, change, .. } = setting.clone();
        Self { protocol, texts: texts.map(Option::unwrap_or_default), pre_vote, change }
    }

    /// The one or two whole numbers of a field; a single one is returned twice.
    fn numbers<T: Copy + std::str::FromStr>(&self, field: usize, most: usize) -> Result<Option<[T; 2]>, InputError> {
        let text = self.texts[field].trim();
        let parts: Option<Vec<T>> =
            text.split(['-', '–', '—', '－', '~', '～', '/']).map(|part| part.trim().parse().ok()).collect();
        match parts.as_deref() {
            _ if text.is_empty() => Ok(None),
            Some(&[only]) => Ok(Some([only, only])),
            Some(&[first, second]) if most == 2 => Ok(Some([first, second])),
            _ => {
                let expected = if most == 2 { "one or two whole numbers" } else { "a whole number" };
                Err(InputError::new(Code::Shape, FIELDS[field], format!("expected {expected}, but found “{text}”")))
            }
        }
    }

    fn setting(&self) -> Result<Setting, InputError> {
        let mut setting = Setting::default();
        (setting.protocol, setting.pre_vote, setting.change) = (self.protocol, self.pre_vote, self.change.clone());
        setting.nodes = self.numbers(0, 1)?.map(|[nodes, _]| nodes);
        setting.election_timeout_ms = self.numbers(1, 2)?;
        setting.latency_ms = self.numbers(2, 2)?;
        setting.loss_percent = self.numbers(3, 1)?.map(|[percent, _]| percent);
        setting.quorum = self.numbers(4, 2)?.map(|[election, commit]| QuorumSizes::new(election, commit));
        setting.sync_ms = self.numbers(5, 1)?.map(|[ms, _]| ms);
        Ok(setting)
    }
}

impl Default for Form {
    fn default() -> Self {
        Self::of(&Design::default())
    }
}

impl Form {
    pub fn of(design: &Design) -> Self {
        let settings = if design.settings.is_empty() { design.preset.settings() } else { design.settings.clone() };
        Self {
            preset: design.preset,
            trials: design.trials.to_string(),
            seed: design.seed,
            rows: settings.iter().map(Row::of).collect(),
        }
    }

    /// The same form for another preset. Settings that the user has not changed become those of that preset.
    pub fn with_preset(&self, preset: Preset) -> Self {
        let rows = |preset: Preset| preset.settings().iter().map(Row::of).collect::<Vec<_>>();
        Self {
            preset,
            rows: if self.rows == rows(self.preset) { rows(preset) } else { self.rows.clone() },
            ..self.clone()
        }
    }

    pub fn design(&self) -> Result<Design, InputError> {
        let mut design = Design::default();
        let not_a_number =
            |_| InputError::new(Code::Shape, "trials", format!("expected a whole number, but found “{}”", self.trials));
        design.trials = self.trials.replace([',', ' '], "").parse().map_err(not_a_number)?;
        (design.preset, design.seed) = (self.preset, self.seed);
        for (index, row) in self.rows.iter().enumerate() {
            let setting = row
                .setting()
                .map_err(|error| InputError { path: format!("settings[{index}].{}", error.path), ..error })?;
            design.settings.push(setting);
        }
        Ok(design)
    }
}
