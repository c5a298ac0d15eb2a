//! Recognises the log messages of etcd, Kafka, hashicorp/raft and raft-rs.
//!
//! Each system has a [`LogGrammar`], which lists its [statements](Statement), such as `<node> lost leader <peer> at
//! term #term#`. The [`Catalogue`] matches a line against all of them in one pass.

use crate::format::Format;
use crate::lazy_regex::{LazyRegex, with_ascii_classes};
use crate::line::{EventKind, Kind, Message, Note};
use crate::parsed_line::{Alias, ParsedLine};
use raftwerk_engine::raft::RoleKind;
use regex::{Captures, Regex, RegexSet};
use std::str::FromStr;
use std::sync::OnceLock;

/// One kind of log message: a regular expression, in which `<name>` captures a word and `#name#` a number, and the
/// function that converts a match.
pub(super) type Statement = (&'static str, fn(&StatementMatch<'_>) -> Option<ParsedLine>);

/// Describes the log of one system.
pub(super) struct LogGrammar {
    pub format: Format,
    pub statements: &'static [Statement],
    /// The node that wrote a line: empty if the line does not say, and `None` if the line is from another system.
    pub find_node: for<'a> fn(&StatementMatch<'a>) -> Option<&'a str>,
    /// The Raft group that a line names, where several groups share a log.
    pub find_group: fn(&str) -> Option<String>,
}

/// The statements of all systems. A statement's own `Regex`, which finds its captures, is compiled on its first match.
pub(super) struct Catalogue {
    regex_set: RegexSet,
    entries: Vec<(&'static LogGrammar, &'static Statement, OnceLock<Regex>)>,
}

/// Replaces `<name>` and `#name#` with named capture groups.
fn expand_placeholders(pattern: &str) -> String {
    // A `<name>` after a question mark is already a group, as in `(?<role>…)`.
    static WORD: LazyRegex = LazyRegex::new(r"(^|[^?])<(\w+)>");
    static NUMBER: LazyRegex = LazyRegex::new(r"#(\w+)#");
    with_ascii_classes(&NUMBER.replace_all(&WORD.replace_all(pattern, r"${1}(?<${2}>[\w-]+)"), r"(?<${1}>\d+)"))
}

impl Catalogue {
    pub(super) fn new(grammars: &[&'static LogGrammar]) -> Self {
        let entries: Vec<_> = grammars
            .iter()
            .flat_map(|&grammar| grammar.statements.iter().map(move |statement| (grammar, statement, OnceLock::new())))
            .collect();
        let regex_set = RegexSet::new(entries.iter().map(|(_, (pattern, _), _)| expand_placeholders(pattern)));
        Self { regex_set: regex_set.expect("built-in statements are valid"), entries }
    }

    /// The grammar that matches a line, the byte offset of the match, and the line's content.
    pub(super) fn read(&self, line: &str) -> Option<(&'static LogGrammar, usize, ParsedLine)> {
        if !self.regex_set.is_match(line) {
            return None;
        }
        self.regex_set.matches(line).into_iter().find_map(|index| {
            let (grammar, (_, read), regex) = &self.entries[index];
            let regex =
                regex.get_or_init(|| Regex::new(&self.regex_set.patterns()[index]).expect("it compiled in the set"));
            let mut statement_match = StatementMatch { line, node: "", captures: regex.captures(line)? };
            statement_match.node = (grammar.find_node)(&statement_match)?;
            Some((*grammar, statement_match.captures.get(0)?.start(), read(&statement_match)?))
        })
    }
}

/// A statement in a line. The groups `term`, `last`, `last_term`, `commit` and `leader` describe the line's node.
pub(super) struct StatementMatch<'a> {
    pub line: &'a str,
    node: &'a str,
    captures: Captures<'a>,
}

impl<'a> StatementMatch<'a> {
    /// The text that a named group of the pattern has captured.
    pub(super) fn capture(&self, group: &str) -> Option<&'a str> {
        self.captures.name(group).map(|capture| capture.as_str())
    }

    /// Parses the text that a named group has captured.
    pub(super) fn parse_capture<T: FromStr>(&self, group: &str) -> Option<T> {
        self.capture(group)?.parse().ok()
    }

    /// Parses a structured field, such as `term=5`, from anywhere in the line.
    pub(super) fn field<T: FromStr>(&self, key: &str) -> Option<T> {
        field(self.line, key)?.parse().ok()
    }

    /// The line after the statement.
    pub(super) fn rest(&self) -> &'a str {
        &self.line[self.captures.get(0).map_or(0, |capture| capture.end())..]
    }

    /// A parsed line that only reports the captured state of its node.
    pub(super) fn state_line(&self) -> ParsedLine {
        ParsedLine {
            node: self.node.to_owned(),
            role: self.capture("role").and_then(parse_role),
            term: self.parse_capture("term"),
            leader: self.parse_capture("leader"),
            commit: self.parse_capture("commit"),
            last: self.parse_capture("last"),
            last_term: self.parse_capture("last_term"),
            ..ParsedLine::default()
        }
    }

    pub(super) fn event_line(&self, event_kind: EventKind<String>) -> Option<ParsedLine> {
        Some(ParsedLine { event_kind, ..self.state_line() })
    }

    pub(super) fn note_line(&self, note: Note<String>) -> Option<ParsedLine> {
        Some(self.state_line().with_note(note))
    }

    /// A parsed line that gives its node the captured `name`, cut to 100 characters, as its display name. `is_banner`
    /// says that the line is printed at startup, before the process logs its ID.
    pub(super) fn alias_line(&self, is_banner: bool) -> Option<ParsedLine> {
        let name = self.capture("name")?.chars().take(100).collect();
        Some(ParsedLine { alias: Some(Alias { name, is_banner }), ..self.state_line() })
    }

    /// This node's response to a vote request. The groups `index` and `log_term` are the candidate's last entry.
    pub(super) fn vote_response(&self, candidate: String, is_pre_vote: bool, is_granted: bool) -> Message<String> {
        Message {
            kind: if is_pre_vote { Kind::PreVote } else { Kind::Vote },
            index: self.parse_capture("index"),
            log_term: self.parse_capture("log_term"),
            ..Message::vote(self.node.to_owned(), candidate, self.parse_capture("term"), is_granted)
        }
    }
}

/// A role in any letter case, with or without separators and prefixes such as `State` and `Role.`.
pub(super) fn parse_role(name: &str) -> Option<RoleKind> {
    let name = name.rsplit(['.', ':']).next()?.to_ascii_lowercase().replace(['-', '_', ' '], "");
    match name.trim_start_matches("state") {
        "follower" | "learner" => Some(RoleKind::Follower),
        "precandidate" | "prospective" => Some(RoleKind::Prospective),
        "candidate" => Some(RoleKind::Candidate),
        "leader" => Some(RoleKind::Leader),
        _ => None,
    }
}

/// The last value of a structured logger's field: `key=value`, `[key="a value"]`, `key: value` or `"key":value`.
pub(super) fn field<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    // The separator, and then a quoted value, an IPv6 address such as `[::1]:8300`, or a bare word.
    static VALUE: LazyRegex = LazyRegex::new(r#"^(?:"?=|": ?|: )(?:"([^"]+)"|(\[[\w:]+\]:\d+|[^\s",\]})]+))"#);
    let mut key_matches =
        line.rmatch_indices(key).filter(|(key_start, _)| line[..*key_start].ends_with([' ', '[', '"', ',', '(']));
    key_matches.find_map(|(key_start, _)| VALUE.first_group(&line[key_start + key.len()..]))
}

/// The decimal numbers in a list.
pub(super) fn numbers(list: &str) -> impl Iterator<Item = &str> {
    list.split(|character: char| !character.is_ascii_digit()).filter(|number| !number.is_empty())
}
