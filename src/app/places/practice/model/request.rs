//! Reads and writes the URL parameters that select a practice problem or a worksheet, such as `?practice=vote&seed=7`.

use crate::app::common::model::route::{PRACTICE_PARAMETERS, Subject};
use crate::label;
use crate::practice::{Kind, Problem};
use crate::scenario::plain;

/// The names of the URL parameters, in the order of the fields of [`Request`].
pub const PARAMETERS: [&str; 4] = PRACTICE_PARAMETERS;
/// The most problems on a worksheet.
pub const WORKSHEET_MAX: u64 = 30;
/// How many characters of an invalid value an error quotes. [`plain`] shortens it and makes it safe to display.
const QUOTED_CHARS_MAX: usize = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub kind: Kind,
    /// `None` lets the page choose.
    pub seed: Option<u64>,
    /// The number of problems on a worksheet.
    pub worksheet_size: Option<u64>,
    /// Whether the worksheet's answer key is shown instead of its problems.
    pub shows_answer_key: bool,
}

impl Request {
    #[must_use]
    pub const fn of(kind: Kind) -> Self {
        Self { kind, seed: None, worksheet_size: None, shows_answer_key: false }
    }

    /// # Errors
    /// A message for the user if a parameter is invalid.
    pub fn parse(query_parameter: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let kind_name = query_parameter("practice").unwrap_or_default();
        let kind = Kind::OFFERED.into_iter().find(|kind| kind.name() == kind_name);
        let kind = kind.ok_or_else(|| label!("practice-bad-kind", value = plain(&kind_name, QUOTED_CHARS_MAX)))?;
        let seed = query_parameter("seed").map(|text| {
            text.trim()
                .parse()
                .map_err(|_| label!("practice-bad-seed", value = plain(&text, QUOTED_CHARS_MAX), max = u64::MAX))
        });
        let worksheet_size = query_parameter("worksheet").map(|text| {
            let count = text.trim().parse().ok().filter(|count| (1..=WORKSHEET_MAX).contains(count));
            count.ok_or_else(|| {
                label!("practice-bad-count", value = plain(&text, QUOTED_CHARS_MAX), max = WORKSHEET_MAX)
            })
        });
        if kind == Kind::Node && worksheet_size.is_some() {
            return Err(label!("practice-no-worksheet"));
        }
        let shows_answer_key = worksheet_size.is_some() && query_parameter("key").is_some();
        Ok(Self { kind, seed: seed.transpose()?, worksheet_size: worksheet_size.transpose()?, shows_answer_key })
    }

    #[must_use]
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let [seed, worksheet_size] =
            [self.seed, self.worksheet_size].map(|number| number.map(|number| number.to_string()));
        let values = [Some(self.kind.name().to_owned()), seed, worksheet_size, self.shows_answer_key.then(String::new)];
        PARAMETERS.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// The problem, or the worksheet's problems, which have consecutive seeds.
    ///
    /// # Errors
    /// A message for the user if a seed has no problem.
    pub fn problems(&self) -> Result<Vec<Problem>, String> {
        let seeds = (0..self.worksheet_size.unwrap_or(1)).map(|offset| self.seed.unwrap_or(0).wrapping_add(offset));
        seeds
            .map(|seed| Problem::generate(self.kind, seed).ok_or_else(|| label!("practice-no-problem", seed = seed)))
            .collect()
    }
}

impl From<Request> for Subject {
    fn from(request: Request) -> Self {
        Self::Practice(request.parameters().into_iter().collect())
    }
}
