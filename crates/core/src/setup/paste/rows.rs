//! The last stage of reading [pasted logs](super): turns the tokens that were collected for each [`Node`] into a
//! [`Row`] of the state table. A value that contradicts the one in use is marked as unused, so that the user sees that
//! it was ignored.

use super::answers::{Meaning, Questions};
use super::logs::log_cells;
use super::nodes::Node;
use super::reading::{Note, PasteError};
use super::token::{Token, joined_text};
use super::words::{Word, keyword};
use crate::raft::REPLICAS_MAX;
use crate::setup::parse::NO_VOTE;
use crate::setup::table::{Column, Role, Row};

/// Chooses a node's role among those that the text mentions, and marks the others as unused. A crash overrides any
/// other role. Otherwise the last one counts, or else the one in a name such as "Leader".
fn resolve_role(node: &Node<'_>) -> Option<Role> {
    let (marked, role_of) = (node.values_marked(Meaning::Role), |token: &&Token<'_>| token.word()?.role());
    let in_name = node.name.first().filter(|token| token.is_role()).and_then(role_of);
    let crashed = marked.iter().filter_map(role_of).find(|role| *role == Role::Crashed);
    let role = crashed.or(marked.iter().rev().find_map(role_of)).or(in_name);
    for token in marked.iter().filter(|token| role_of(token) != Some(role.unwrap_or_default())) {
        token.mark(Meaning::Unused);
    }
    role
}

/// A name without what precedes its last word or number: `2` for "Server 2" and "S2".
fn suffix(name: &str) -> &str {
    let digits_start = name.trim_end_matches(|character: char| character.is_ascii_digit()).len();
    if digits_start < name.len() { &name[digits_start..] } else { name.rsplit(' ').next().unwrap_or(name) }
}

/// The row of the node that a vote names. Without an exact match, "Server 2" or `2` also finds `S2`, provided that only
/// one name ends in that way.
fn voted_row(text: &str, own_row: usize, names: &[String]) -> Option<usize> {
    if ["self", "itself", "自己"].contains(&text.to_lowercase().as_str()) {
        return Some(own_row);
    }
    names.iter().position(|name| name.eq_ignore_ascii_case(text)).or_else(|| {
        let is_name =
            text.split_once(' ').is_none_or(|(first, rest)| keyword(first) == Some(Word::Node) && !rest.contains(' '));
        let mut similar =
            (0..names.len()).filter(|&row| is_name && suffix(&names[row]).eq_ignore_ascii_case(suffix(text)));
        similar.next().filter(|_| similar.next().is_none())
    })
}

/// The text for a cell such as the term or the commit index. Indexes are shifted so that `first_index` becomes 1. What
/// is not understood is copied, so that the cell reports it.
fn cell_text(tokens: &[&Token<'_>], column: Column, first_index: u64) -> String {
    let [only] = tokens else { return joined_text(tokens) };
    let is_nothing = only.is_blank() || only.text == "-1";
    match (column, only.value()) {
        (Column::Vote, _) if is_nothing => NO_VOTE.to_owned(),
        _ if is_nothing => String::new(),
        (Column::Commit | Column::Next | Column::Match, Some(index)) if first_index != 1 => {
            // A high watermark already points one past the last committed entry.
            let index = index + u64::from(!only.means(Meaning::HighWatermark));
            // nextIndex is at least 1, while the other indexes can be 0.
            index.saturating_sub(first_index).max(u64::from(column == Column::Next)).to_string()
        }
        (Column::Vote, _) | (_, None) => only.text.to_owned(),
        (_, Some(number)) => number.to_string(),
    }
}

/// The names for the table, where a name cannot be a number or be used twice. An empty name gives the node its default
/// name.
fn table_names(names: &[String]) -> Vec<String> {
    let is_number = |name: &str| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit());
    let is_row_number = (1..).zip(names).all(|(row, name)| !is_number(name) || *name == format!("{row}"));
    let name = |(row, name): (usize, &String)| match is_number(name) {
        _ if names[..row].contains(name) => String::new(),
        true if is_row_number => String::new(),
        true => format!("S{name}"),
        false => name.clone(),
    };
    names.iter().enumerate().map(name).collect()
}

/// The names in a label. `S1, S2` and `S1-S3` give several nodes the same log.
fn expand_names(tokens: &[&Token<'_>]) -> Vec<String> {
    let is_like_first = |token: &Token<'_>| token.kind == tokens[0].kind;
    // Names and separators alternate. Identifiers have the same kind if they start with the same letter.
    let is_list = tokens.len() > 2
        && matches!(tokens[0].word(), Some(Word::Identifier(_)))
        && tokens.iter().copied().step_by(2).all(is_like_first);
    if !is_list {
        return vec![joined_text(tokens)];
    }
    let mut names = Vec::new();
    for (at, token) in tokens.iter().enumerate().step_by(2) {
        if at > 0
            && tokens[at - 1].is_symbol("-…")
            && let Some((first, last)) = tokens[at - 2].value().zip(token.value())
        {
            let stem = token.text.trim_end_matches(|character: char| character.is_ascii_digit());
            names.extend((first + 1..last).take(REPLICAS_MAX.into()).map(|number| format!("{stem}{number}")));
        }
        names.push(token.text.to_owned());
    }
    names
}

pub fn build(nodes: &[Node<'_>], questions: &mut Questions<'_>, notes: &mut Vec<Note>) -> Result<Vec<Row>, PasteError> {
    let (logs, first_index) = log_cells(nodes, questions, notes)?;
    let named = (0..nodes.len()).flat_map(|at| expand_names(&nodes[at].name).into_iter().map(move |name| (name, at)));
    let (names, node_indexes): (Vec<String>, Vec<usize>) = named.unzip();
    if names.len() > REPLICAS_MAX.into() {
        return Err(PasteError::TooManyNodes);
    }
    let (display_names, mut rows) = (table_names(&names), Vec::new());
    for (own_row, at) in node_indexes.into_iter().enumerate() {
        let mut row = Row::default();
        row.choose_role(resolve_role(&nodes[at]));
        row.set(Column::Name, &display_names[own_row]);
        row.set(Column::Log, &logs[at]);
        // Adjacent tokens with the same meaning are one value, such as "Server 2" in a vote.
        for tokens in nodes[at].values.chunk_by(|one, next| one.id + 1 == next.id && one.meaning() == next.meaning()) {
            let column = match tokens[0].meaning() {
                _ if tokens.iter().all(|token| token.is_punctuation() && !token.is_blank()) => continue,
                Meaning::Variable(column) => column,
                Meaning::HighWatermark => Column::Commit,
                _ => continue,
            };
            let mut text = cell_text(tokens, column, first_index);
            if column == Column::Vote
                && let Some(voted) = voted_row(&text, own_row, &names)
            {
                let name = &display_names[voted];
                text = if name.is_empty() { (voted + 1).to_string() } else { name.clone() };
            }
            if row.get(column).is_empty() || row.get(column) == text {
                row.set(column, text);
            } else {
                tokens.iter().for_each(|token| token.mark(Meaning::Unused));
            }
        }
        rows.push(row);
    }
    Ok(rows)
}
