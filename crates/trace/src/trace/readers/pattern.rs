//! User-defined patterns for free text, compiled to regular expressions, so that matching takes linear time.
//!
//! A pattern is a line with placeholders where it varies: `S{node} Granting Vote to S{to} at T{term} => grants`.

use super::statement::role;
use crate::trace::lazy_regex::{LazyRegex, ascii};
use crate::trace::line::{EventKind, Message};
use crate::trace::parsed_line::{ParsedLine, node_or_none};
use crate::trace::timestamp;
use regex::{Captures, Regex};
use std::str::FromStr;

const PATTERNS_MAX: usize = 200;
const LENGTH_MAX: usize = 2_000;

/// A number, a word in any script, a host name or an address. General and CJK punctuation end it.
const NAME: &str = concat!(
    r"<nil>|\[[\da-fA-F]*:[\da-fA-F:]*\]:\d+|-?[\w\u{c0}-\u{1fff}\u{3040}-\u{d7ff}]+",
    r"(?:(?:\.|-+)[\w\u{c0}-\u{1fff}\u{3040}-\u{d7ff}]+)*(?::\d{2,5}\b)?"
);
const NUMBER: &str = r"-?\d+|None|null|nil";
/// A time with an optional date and zone, such as `2024-05-01T12:00:03.5Z` or `00:03`, or a plain number.
const TIME: &str = r"(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d+(?::\d+)+(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?|\d+(?:\.\d+)?";

const PLACEHOLDERS: [(&str, &str); 13] = [
    ("node", NAME),
    ("to", NAME),
    ("from", NAME),
    ("term", NUMBER),
    ("vote", NAME),
    ("leader", NAME),
    ("commit", NUMBER),
    ("last", NUMBER),
    ("last_term", NUMBER),
    ("index", NUMBER),
    ("log_term", NUMBER),
    ("time", TIME),
    ("role", r"(?i-u:follower|(?:pre[_-]?)?candidate|leader)"),
];

/// Each meaning that can follow `=>`, and the placeholder that it requires.
const MEANINGS: [(&str, &str); 10] = [
    ("follower", "node"),
    ("candidate", "node"),
    ("leader", "node"),
    ("start", "node"),
    ("stop", "node"),
    ("grants", "to"),
    ("refuses", "to"),
    ("got vote", "from"),
    ("applies", "index"),
    ("state", "node"),
];

#[derive(Clone, Debug)]
pub(super) struct Pattern {
    regex: Regex,
    meaning: &'static str,
    /// The unit of a `{time}` that is a plain number. It is a millisecond, unless the pattern says `{time:us}` or the
    /// like.
    time_unit_us: f64,
}

/// The length of a unit such as `us` or `0.1ms`, in microseconds.
fn unit_us(unit: &str) -> Option<f64> {
    let units = [("ns", 1e-3), ("us", 1.0), ("µs", 1.0), ("ms", 1e3), ("s", 1e6)];
    let (factor, us) = units.into_iter().find_map(|(name, us)| Some((unit.strip_suffix(name)?.trim(), us)))?;
    let factor: f64 = if factor.is_empty() { 1.0 } else { factor.parse().ok()? };
    (factor > 0.0 && factor.is_finite()).then_some(factor * us)
}

/// The number that a placeholder has captured. A negative one, `None`, `null` and `nil` count as unknown.
fn number<T: FromStr>(captures: &Captures<'_>, name: &str) -> Result<Option<T>, String> {
    let digits = captures
        .name(name)
        .map(|found| found.as_str().trim_start())
        .filter(|text| text.starts_with(|character: char| character.is_ascii_digit()));
    digits.map(|text| text.parse().map_err(|_| format!("{{{name}}} is too large: {text:.40}"))).transpose()
}

impl Pattern {
    /// Compiles one pattern per line. An error has the line's number and the reason.
    pub(super) fn compile_all(text: &str) -> Result<Vec<Self>, (usize, String)> {
        let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines()).filter(|(_, line)| !line.trim().is_empty());
        if let Some((number, _)) = lines.clone().nth(PATTERNS_MAX) {
            return Err((number, format!("the limit is {PATTERNS_MAX} patterns")));
        }
        lines.map(|(number, line)| Self::new(line.trim()).map_err(|why| (number, why))).collect()
    }

    fn new(line: &str) -> Result<Self, String> {
        // A placeholder (group 1), a time with its unit (group 2), the wildcard `...` with or without surrounding
        // spaces, a run of spaces, or any other character.
        static TOKEN: LazyRegex = LazyRegex::new(r"(?s)\{([a-z_]+)\}|\{time:([^{}]*)\}|\s+\.\.\.\s+|\.\.\.|\s+|.");
        if line.len() > LENGTH_MAX {
            return Err(format!("the limit is {LENGTH_MAX} bytes; replace constant text with ..."));
        }
        let (text, meaning) =
            line.rsplit_once("=>").map_or((line, "state"), |(text, meaning)| (text.trim_end(), meaning.trim()));
        let (meaning, required) = MEANINGS.into_iter().find(|(known, _)| *known == meaning).ok_or_else(|| {
            format!("“{meaning}” means nothing; a line can mean {}", MEANINGS.map(|(known, _)| known).join(", "))
        })?;
        let (mut source, mut used, mut time_unit_us) = (String::new(), Vec::new(), 1e3);
        for token in TOKEN.captures_iter(text) {
            if let Some(unit) = token.get(2) {
                time_unit_us =
                    unit_us(unit.as_str()).ok_or("a time unit is s, ms, us or ns, or a multiple: {time:0.1ms}")?;
            }
            let Some(name) = token.get(1).map(|name| name.as_str()).or(token.get(2).map(|_| "time")) else {
                source += &match &token[0] {
                    "..." => ".*?".into(),
                    // `a ... b` also matches `a b`, with a single space.
                    gap if gap.contains("...") => r"[ \t](?:.*?[ \t])??".into(),
                    space if space.trim_ascii().is_empty() => r"[ \t]+".into(),
                    literal => regex::escape(literal),
                };
                continue;
            };
            let (name, value) = PLACEHOLDERS.into_iter().find(|(known, _)| *known == name).ok_or_else(|| {
                format!("{{{name}}} is unknown; there are {}", PLACEHOLDERS.map(|(known, _)| known).join(", "))
            })?;
            // Only the first occurrence of a placeholder captures, as `(?<term>…)`; later ones become `(?:…)`. The
            // added alternative accepts a number that is padded with spaces.
            let group = if used.contains(&name) { ":".into() } else { format!("<{name}>") };
            source += &ascii(&format!("(?{group}{value}| +\\d+\\b)"));
            used.push(name);
        }
        match ["node", required].into_iter().find(|name| !used.contains(name)) {
            Some(name) if text.contains(&format!("{{{name}")) => Err(format!("the brace of {{{name}}} is not closed")),
            Some("node") => Err("{node} is missing: whose line is it?".into()),
            Some(name) => Err(format!("“{meaning}” needs {{{name}}}")),
            None => {
                let regex = Regex::new(&source).map_err(|_| "the pattern is too complex; use fewer placeholders")?;
                Ok(Self { regex, meaning, time_unit_us })
            }
        }
    }

    /// Reads a line, if it matches.
    pub(super) fn read(&self, line: &str) -> Option<Result<ParsedLine, String>> {
        Some(self.parsed_line(line, &self.regex.captures(line)?))
    }

    fn parsed_line(&self, line: &str, captures: &Captures<'_>) -> Result<ParsedLine, String> {
        let text = |name| captures.name(name).map(|found| found.as_str().trim_start());
        let node = |name| text(name).unwrap_or_default().to_owned();
        let (term, index, log_term) =
            (number(captures, "term")?, number(captures, "index")?, number(captures, "log_term")?);
        let vote = |from, to, ok| Message { index, log_term, ..Message::vote(node(from), node(to), term, ok) };
        let time = match text("time") {
            Some(time) => timestamp::parse(time, self.time_unit_us),
            None => timestamp::find(&line[..captures.name("node").map_or(0, |found| found.start())]),
        };
        Ok(ParsedLine {
            node: node("node"),
            time,
            event_kind: match self.meaning {
                "start" => EventKind::Start,
                "stop" => EventKind::Stop,
                "grants" => EventKind::Send(vote("node", "to", true)),
                "refuses" => EventKind::Send(vote("node", "to", false)),
                "got vote" => EventKind::Receive(vote("from", "node", true)),
                "applies" => index.map_or(EventKind::State, EventKind::Apply),
                _ => EventKind::State,
            },
            role: role(self.meaning).or_else(|| role(text("role")?)),
            term,
            vote: text("vote").map(node_or_none),
            leader: text("leader").and_then(node_or_none),
            commit: number(captures, "commit")?,
            last: number(captures, "last")?,
            last_term: number(captures, "last_term")?,
            ..ParsedLine::default()
        })
    }
}
