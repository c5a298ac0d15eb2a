//! User-defined patterns for free text, compiled to regular expressions, so that matching takes linear time.
//!
//! A pattern is a line with placeholders where it varies: `S{node} Granting Vote to S{to} at T{term} => grants`.

use super::statement::parse_role;
use crate::decode::strip_escapes;
use crate::error::ReadError;
use crate::lazy_regex::{LazyRegex, with_ascii_classes};
use crate::line::{EventKind, Message};
use crate::parsed_line::{ParsedLine, node_or_none};
use crate::timestamp;
use regex::{Captures, Regex};
use std::str::FromStr;

const PATTERNS_MAX: usize = 200;
const LENGTH_MAX: usize = 2_000;

/// A number, a word in any script, a host name or an address. General and CJK punctuation end it, but an unreadable
/// character or byte does not.
const NAME_REGEX: &str = concat!(
    r"<nil>|\[[\da-fA-F]*:[\da-fA-F:]*\]:\d+|-?(?:[\w\u{c0}-\u{1fff}\u{3040}-\u{d7ff}\u{fffd}]|%[89A-F][\dA-F])+",
    r"(?:(?:\.|-+)(?:[\w\u{c0}-\u{1fff}\u{3040}-\u{d7ff}\u{fffd}]|%[89A-F][\dA-F])+)*(?::\d{2,5}\b)?"
);
const NUMBER_REGEX: &str = r"-?\d+|None|null|nil";
/// A time with an optional date and zone, such as `2024-05-01T12:00:03.5Z` or `00:03`, or a plain number.
const TIME_REGEX: &str = r"(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d+(?::\d+)+(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?|\d+(?:\.\d+)?";

const PLACEHOLDERS: [(&str, &str); 13] = [
    ("node", NAME_REGEX),
    ("to", NAME_REGEX),
    ("from", NAME_REGEX),
    ("term", NUMBER_REGEX),
    ("vote", NAME_REGEX),
    ("leader", NAME_REGEX),
    ("commit", NUMBER_REGEX),
    ("last", NUMBER_REGEX),
    ("last_term", NUMBER_REGEX),
    ("index", NUMBER_REGEX),
    ("log_term", NUMBER_REGEX),
    ("time", TIME_REGEX),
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
struct Pattern {
    /// Its line in the list of patterns.
    line_number: usize,
    has_matched: bool,
    suspected_typo: Option<String>,
    regex: Regex,
    meaning: &'static str,
    /// The unit of a `{time}` that is a plain number. It is a millisecond, unless the pattern says `{time:us}` or the
    /// like.
    time_unit_us: f64,
}

/// The length of a unit such as `us` or `0.1ms`, in microseconds.
fn unit_us(unit: &str) -> Option<f64> {
    let units = [("ns", 1e-3), ("us", 1.0), ("µs", 1.0), ("ms", 1e3), ("s", 1e6)];
    let (factor, base_unit_us) =
        units.into_iter().find_map(|(name, base_unit_us)| Some((unit.strip_suffix(name)?.trim(), base_unit_us)))?;
    let factor: f64 = if factor.is_empty() { 1.0 } else { factor.parse().ok()? };
    (factor > 0.0 && factor.is_finite()).then_some(factor * base_unit_us)
}

/// The number that a placeholder has captured. A negative one, `None`, `null` and `nil` count as unknown.
fn captured_number<T: FromStr>(captures: &Captures<'_>, name: &str) -> Result<Option<T>, String> {
    let digits = captures
        .name(name)
        .map(|capture| capture.as_str().trim_start())
        .filter(|text| text.starts_with(|character: char| character.is_ascii_digit()));
    digits.map(|text| text.parse().map_err(|_| format!("{{{name}}} is too large: {text:.40}"))).transpose()
}

/// Describes a misspelled placeholder or arrow. The log may really contain that text, so it is a mistake only if the
/// pattern matches no line.
fn suspected_typo(pattern: &str) -> Option<String> {
    static BRACED_WORD: LazyRegex = LazyRegex::new(r"\{\s*(\w+)\s*\}");
    static ARROW: LazyRegex = LazyRegex::new(r"(-+\s*>|=\s+>|→|⇒)\s*([a-z ]+)$");
    for word in BRACED_WORD.captures_iter(pattern) {
        let placeholder = format!("{{{}}}", word[1].to_lowercase());
        // Programs print their role as `{Leader}`.
        let is_placeholder = PLACEHOLDERS.iter().any(|(name, _)| word[1].eq_ignore_ascii_case(name));
        if is_placeholder && word[0] != placeholder && &word[0] != "{Leader}" {
            return Some(format!("{} is not a placeholder; write {placeholder}", &word[0]));
        }
    }
    let arrow = ARROW.captures(pattern).filter(|_| !pattern.contains("=>"))?;
    let (meaning, _) = MEANINGS.into_iter().find(|(name, _)| *name == &arrow[2])?;
    Some(format!("“{}” does not introduce a meaning; write => {meaning}", &arrow[1]))
}

/// The user's patterns, in order.
#[derive(Debug)]
pub(crate) struct Patterns(Vec<Pattern>);

impl Patterns {
    /// Compiles one pattern per line. Patterns are copied from a log, so they are cleaned as its lines are.
    pub(super) fn compile(text: &str) -> Result<Self, ReadError> {
        let lines = text.lines().flat_map(|line| line.split('\r')).map(strip_escapes);
        let lines = (1..).zip(lines).filter(|(_, text)| !text.trim().is_empty());
        if let Some((line, _)) = lines.clone().nth(PATTERNS_MAX) {
            return Err(ReadError::Pattern { line, why: format!("the limit is {PATTERNS_MAX} patterns") });
        }
        let patterns =
            lines.map(|(line, text)| Pattern::new(line, text.trim()).map_err(|why| ReadError::Pattern { line, why }));
        Ok(Self(patterns.collect::<Result<_, _>>()?))
    }

    /// Reads a line with the first pattern that matches it.
    pub(super) fn read(&mut self, line: &str) -> Option<Result<ParsedLine, String>> {
        let (index, parsed_line) =
            self.0.iter().enumerate().find_map(|(index, pattern)| Some((index, pattern.read(line)?)))?;
        for pattern in self.0[index..].iter_mut().filter(|pattern| !pattern.has_matched) {
            pattern.has_matched = pattern.regex.is_match(line);
        }
        Some(parsed_line)
    }

    /// The line numbers of the patterns that have matched nothing, or an error if a typo explains that.
    pub(crate) fn unmatched(&self) -> Result<Vec<usize>, ReadError> {
        let line_number = |pattern: &Pattern| match &pattern.suspected_typo {
            Some(typo) => Err(ReadError::Pattern { line: pattern.line_number, why: typo.clone() }),
            None => Ok(pattern.line_number),
        };
        self.0.iter().filter(|pattern| !pattern.has_matched).map(line_number).collect()
    }
}

impl Pattern {
    fn new(line_number: usize, line: &str) -> Result<Self, String> {
        // A placeholder (group 1), a time with its unit (group 2), the wildcard `...` with or without surrounding
        // spaces, a run of spaces, or any other character.
        static TOKEN: LazyRegex = LazyRegex::new(r"(?s)\{([a-z_]+)\}|\{time:([^{}]*)\}|\s+\.\.\.\s+|\.\.\.|\s+|.");
        if line.len() > LENGTH_MAX {
            return Err(format!("the limit is {LENGTH_MAX} bytes; replace constant text with ..."));
        }
        let (template, meaning) =
            line.rsplit_once("=>").map_or((line, "state"), |(template, meaning)| (template.trim_end(), meaning.trim()));
        let (meaning, required_placeholder) =
            MEANINGS.into_iter().find(|(known_name, _)| *known_name == meaning).ok_or_else(|| {
                format!(
                    "“{meaning}” means nothing; a line can mean {}",
                    MEANINGS.map(|(known_name, _)| known_name).join(", ")
                )
            })?;
        let (mut regex_source, mut used_placeholders, mut time_unit_us) = (String::new(), Vec::new(), 1e3);
        for token in TOKEN.captures_iter(template) {
            if let Some(unit) = token.get(2) {
                time_unit_us =
                    unit_us(unit.as_str()).ok_or("a time unit is s, ms, us or ns, or a multiple: {time:0.1ms}")?;
            }
            let Some(name) = token.get(1).map(|name| name.as_str()).or(token.get(2).map(|_| "time")) else {
                regex_source += &match &token[0] {
                    "..." => ".*?".into(),
                    // `a ... b` also matches `a b`, with a single space.
                    gap if gap.contains("...") => r"[ \t](?:.*?[ \t])??".into(),
                    space if space.trim_ascii().is_empty() => r"[ \t]+".into(),
                    literal => regex::escape(literal),
                };
                continue;
            };
            let (name, value_regex) =
                PLACEHOLDERS.into_iter().find(|(known_name, _)| *known_name == name).ok_or_else(|| {
                    format!(
                        "{{{name}}} is unknown; there are {}",
                        PLACEHOLDERS.map(|(known_name, _)| known_name).join(", ")
                    )
                })?;
            // Only the first occurrence of a placeholder captures, as `(?<term>…)`; later ones become `(?:…)`. The
            // added alternative accepts a number that is padded with spaces.
            let group_prefix = if used_placeholders.contains(&name) { ":".into() } else { format!("<{name}>") };
            regex_source += &with_ascii_classes(&format!("(?{group_prefix}{value_regex}| +\\d+\\b)"));
            used_placeholders.push(name);
        }
        match ["node", required_placeholder].into_iter().find(|name| !used_placeholders.contains(name)) {
            Some(name) if template.contains(&format!("{{{name}")) => {
                Err(format!("the brace of {{{name}}} is not closed"))
            }
            Some("node") => Err("{node} is missing: whose line is it?".into()),
            Some(name) => Err(format!("“{meaning}” needs {{{name}}}")),
            None => {
                let regex =
                    Regex::new(&regex_source).map_err(|_| "the pattern is too complex; use fewer placeholders")?;
                Ok(Self {
                    line_number,
                    has_matched: false,
                    suspected_typo: suspected_typo(line),
                    regex,
                    meaning,
                    time_unit_us,
                })
            }
        }
    }

    /// Reads a line, if it matches.
    fn read(&self, line: &str) -> Option<Result<ParsedLine, String>> {
        Some(self.parsed_line(line, &self.regex.captures(line)?))
    }

    fn parsed_line(&self, line: &str, captures: &Captures<'_>) -> Result<ParsedLine, String> {
        let captured_text = |name| captures.name(name).map(|capture| capture.as_str().trim_start());
        let captured_node = |name| captured_text(name).unwrap_or_default().to_owned();
        let (term, index, log_term) = (
            captured_number(captures, "term")?,
            captured_number(captures, "index")?,
            captured_number(captures, "log_term")?,
        );
        let vote_response = |from, to, is_granted| Message {
            index,
            log_term,
            ..Message::vote(captured_node(from), captured_node(to), term, is_granted)
        };
        let time = match captured_text("time") {
            Some(time) => timestamp::parse(time, self.time_unit_us),
            None => timestamp::find(&line[..captures.name("node").map_or(0, |capture| capture.start())]),
        };
        Ok(ParsedLine {
            node: captured_node("node"),
            time,
            event_kind: match self.meaning {
                "start" => EventKind::Start,
                "stop" => EventKind::Stop,
                "grants" => EventKind::Send(vote_response("node", "to", true)),
                "refuses" => EventKind::Send(vote_response("node", "to", false)),
                "got vote" => EventKind::Receive(vote_response("from", "node", true)),
                "applies" => index.map_or(EventKind::State, EventKind::Apply),
                _ => EventKind::State,
            },
            role: parse_role(self.meaning).or_else(|| parse_role(captured_text("role")?)),
            term,
            vote: captured_text("vote").map(node_or_none),
            leader: captured_text("leader").and_then(node_or_none),
            commit: captured_number(captures, "commit")?,
            last: captured_number(captures, "last")?,
            last_term: captured_number(captures, "last_term")?,
            ..ParsedLine::default()
        })
    }
}
