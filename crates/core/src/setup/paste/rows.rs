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
    let (role_tokens, role_of) = (node.values_marked(Meaning::Role), |token: &&Token<'_>| token.word()?.role());
    let role_in_name = node.name.first().filter(|token| token.is_role()).and_then(role_of);
    let crashed_role = role_tokens.iter().filter_map(role_of).find(|role| *role == Role::Crashed);
    let role = crashed_role.or(role_tokens.iter().rev().find_map(role_of)).or(role_in_name);
    for token in role_tokens.iter().filter(|token| role_of(token) != Some(role.unwrap_or_default())) {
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
        let is_name = text
            .split_once(' ')
            .is_none_or(|(first_word, rest)| keyword(first_word) == Some(Word::Node) && !rest.contains(' '));
        let mut rows_with_same_suffix =
            (0..names.len()).filter(|&row| is_name && suffix(&names[row]).eq_ignore_ascii_case(suffix(text)));
        rows_with_same_suffix.next().filter(|_| rows_with_same_suffix.next().is_none())
    })
}

/// The text for a cell such as the term or the commit index. Indexes are shifted so that `first_index` becomes 1. What
/// is not understood is copied, so that the cell reports it.
fn cell_text(tokens: &[&Token<'_>], column: Column, first_index: u64) -> String {
    let [token] = tokens else { return joined_text(tokens) };
    let has_no_value = token.is_blank() || token.text == "-1";
    match (column, token.value()) {
        (Column::Vote, _) if has_no_value => NO_VOTE.to_owned(),
        _ if has_no_value => String::new(),
        (Column::Commit | Column::Next | Column::Match, Some(index)) if first_index != 1 => {
            // A high watermark already points one past the last committed entry.
            let index = index + u64::from(!token.means(Meaning::HighWatermark));
            // nextIndex is at least 1, while the other indexes can be 0.
            index.saturating_sub(first_index).max(u64::from(column == Column::Next)).to_string()
        }
        (Column::Vote, _) | (_, None) => token.text.to_owned(),
        (_, Some(number)) => number.to_string(),
    }
}

/// The names for the table, where a name cannot be a number or be used twice. An empty name gives the node its default
/// name.
fn table_names(names: &[String]) -> Vec<String> {
    let is_number = |name: &str| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit());
    let numbers_match_rows = (1..).zip(names).all(|(row, name)| !is_number(name) || *name == format!("{row}"));
    let name = |(row, name): (usize, &String)| match is_number(name) {
        _ if names[..row].contains(name) => String::new(),
        true if numbers_match_rows => String::new(),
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
    for (index, token) in tokens.iter().enumerate().step_by(2) {
        if index > 0
            && tokens[index - 1].is_symbol("-…")
            && let Some((first, last)) = tokens[index - 2].value().zip(token.value())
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
    let names_with_node = (0..nodes.len())
        .flat_map(|node_index| expand_names(&nodes[node_index].name).into_iter().map(move |name| (name, node_index)));
    let (names, node_indexes): (Vec<String>, Vec<usize>) = names_with_node.unzip();
    if names.len() > REPLICAS_MAX.into() {
        return Err(PasteError::TooManyNodes);
    }
    let (display_names, mut rows) = (table_names(&names), Vec::new());
    for (own_row, node_index) in node_indexes.into_iter().enumerate() {
        let mut row = Row::default();
        row.choose_role(resolve_role(&nodes[node_index]));
        row.set(Column::Name, &display_names[own_row]);
        row.set(Column::Log, &logs[node_index]);
        // Adjacent tokens with the same meaning are one value, such as "Server 2" in a vote.
        for tokens in nodes[node_index]
            .values
            .chunk_by(|token, next| token.id + 1 == next.id && token.meaning() == next.meaning())
        {
            let column = match tokens[0].meaning() {
                _ if tokens.iter().all(|token| token.is_punctuation() && !token.is_blank()) => continue,
                Meaning::Variable(column) => column,
                Meaning::HighWatermark => Column::Commit,
                _ => continue,
            };
            let mut text = cell_text(tokens, column, first_index);
            if column == Column::Vote
                && let Some(candidate_row) = voted_row(&text, own_row, &names)
            {
                let name = &display_names[candidate_row];
                text = if name.is_empty() { (candidate_row + 1).to_string() } else { name.clone() };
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
