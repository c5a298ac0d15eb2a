//! Reads logs as people write them: one node per line, as plain text, CSV, spreadsheet cells or a Markdown table.

use super::finding::Problem;
use super::table::{Column, Role, Row, Table};
use crate::raft::REPLICAS_MAX;

const SEPARATORS: [char; 6] = ['|', '\t', ',', ';', '，', '、'];
const DECORATION: [char; 12] = ['[', ']', '(', ')', '{', '}', '"', '\'', '*', '`', '\u{feff}', '\u{200b}'];
const NODE_WORDS: [&str; 7] = ["node", "server", "follower", "replica", "peer", "节点", "服务器"];
const INDEX_WORDS: [&str; 4] = ["index", "idx", "offset", "索引"];
const EMPTY_WORDS: [&str; 10] = ["_", "-", "–", "—", ".", "·", "∅", "empty", "none", "空"];
pub(super) const GAP: &str = "_";

/// The entries of one log. A missing entry is [`GAP`], unless it is at the end.
pub(super) fn entries(text: &str) -> Vec<String> {
    let text = text.replace(DECORATION, " ");
    let cells = text.split(SEPARATORS).map(|cell| if cell.trim().is_empty() { GAP } else { cell });
    let entry = |word: &str| match word.strip_prefix(['t', 'T']) {
        _ if EMPTY_WORDS.contains(&word) => GAP.to_owned(),
        Some(term) if is_number(term) => term.to_owned(),
        _ => word.to_owned(),
    };
    let mut all: Vec<String> = cells.flat_map(str::split_whitespace).map(entry).collect();
    while all.pop_if(|last| last == GAP).is_some() {}
    all
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_numeric)
}

/// Splits a line into the node's name and its log.
fn split_name(line: &str, has_name_column: bool) -> (String, Vec<String>) {
    let line = line.trim_start_matches([' ', '\u{feff}']);
    let line = ["|", "- ", "• "].iter().find_map(|marker| line.strip_prefix(marker)).unwrap_or(line);
    let clean = |name: &str| name.replace(DECORATION, " ").split_whitespace().collect::<Vec<_>>().join(" ");
    if let Some((name, log)) = line.split_once([':', '：', '=']) {
        return (clean(name), entries(log.trim_start().trim_start_matches(SEPARATORS)));
    }
    if let Some((name, log)) = line.split_once(SEPARATORS).filter(|_| has_name_column) {
        return (clean(name), entries(log));
    }
    let mut words = entries(line.trim_start());
    // An invalid entry must stay in the log, where it is reported, instead of becoming part of the name.
    let first_cell = entries(line.trim_start().split(SEPARATORS).next().unwrap_or_default());
    let mut length = first_cell.iter().take_while(|word| !word.starts_with(char::is_numeric) && *word != GAP).count();
    // In "Server 2 1 1 3", the first number belongs to the name.
    let is_numbered = |word: &str| word != "follower" && NODE_WORDS.contains(&word);
    if length == 1 && is_numbered(&words[0].to_lowercase()) && first_cell.len() > 1 {
        length = 2;
    }
    let log = words.split_off(length);
    (words.join(" "), log)
}

fn is_leader(name: &str) -> bool {
    name.to_lowercase().contains("leader") || name.contains("领导者")
}

fn is_rule(line: &str) -> bool {
    line.trim_start().starts_with("```")
        || line.contains(['-', '=']) && line.len() > 2 && line.chars().all(|it| "|-+=: ".contains(it))
}

/// Whether a first line names the columns instead of a node.
fn is_header(line: &str, next: &str) -> bool {
    let (name, log) = split_name(line.trim_start_matches(SEPARATORS), false);
    let name = name.to_lowercase();
    let counts = log.len() > 1 && (1..).zip(&log).all(|(index, text)| *text == format!("{index}"));
    let is_generic =
        NODE_WORDS.iter().any(|word| *word != "follower" && [*word, &format!("{word} log")].contains(&name.as_str()));
    let next_name = split_name(next, false).0;
    let is_column_title = name.chars().count() > 1
        && !name.contains(char::is_numeric)
        && !is_leader(&name)
        && next_name.contains(char::is_numeric)
        && !line.contains(':');
    is_rule(next) && next.contains('|')
        || INDEX_WORDS.iter().any(|word| name.contains(word))
        || is_generic && (counts || log.iter().all(|entry| !is_number(entry)))
        || counts && (is_column_title || name.is_empty() && !next_name.is_empty())
}

impl Table {
    /// Replaces the rows with the pasted logs. A node whose name contains "leader" becomes the leader.
    ///
    /// # Errors
    /// If there are too many lines; then the table is unchanged.
    pub fn paste(&mut self, text: &str) -> Result<(), Problem> {
        let text = if text.trim().contains(['\n', '\r']) { text.to_owned() } else { text.replace([';', '；'], "\n") };
        let is_blank = |line: &str| {
            line.replace(SEPARATORS, "").trim().is_empty() || line.starts_with("# ") || line.starts_with("sep=")
        };
        let mut lines: Vec<&str> =
            text.split(['\n', '\r']).filter(|line| !is_blank(line)).skip_while(|line| is_rule(line)).collect();
        if matches!(lines[..], [title, header, next, ..] if !is_rule(header) && is_header(header, next) && !title.contains(char::is_numeric))
        {
            lines.remove(0);
        }
        let header = matches!(lines[..], [first, next, ..] if is_header(first, next)).then(|| lines.remove(0));
        let has_name_column = header
            .and_then(|it| it.trim_start_matches([' ', '|']).split_once(SEPARATORS).map(|(first, _)| (it, first)))
            .is_some_and(|(line, first)| !is_number(first.trim()) || line.replace(' ', "").starts_with("||"));
        lines.retain(|line| !is_rule(line));
        if lines.len() > REPLICAS_MAX.into() {
            return Err(Problem::TooManyNodes(REPLICAS_MAX));
        }
        let mut rows: Vec<Row> = Vec::new();
        for line in lines {
            let (name, log) = split_name(line, has_name_column);
            let mut row = Row::default();
            if is_leader(&name) {
                row.role = Role::Leader;
            }
            if !is_number(&name) && rows.iter().all(|other| other.get(Column::Name) != name) {
                row.set(Column::Name, name);
            }
            row.set(Column::Log, log.join(" "));
            rows.push(row);
        }
        if !rows.is_empty() {
            (self.rows, self.voters_changed) = (rows, false);
        }
        Ok(())
    }
}
