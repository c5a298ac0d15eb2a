//! Turns nodes into rows. Only here do their tokens count as used.

use super::facts::{RoleNote, Variable};
use super::indexes::{Origin, log_text, origin};
use super::label::name_list;
use super::node::Node;
use super::reader::Reader;
use super::reading::{Choice, Note, PasteError};
use super::token::Token;
use super::words::{Word, keyword};
use crate::raft::REPLICAS_MAX;
use crate::setup::parse::NO_VOTE;
use crate::setup::table::{Column, Role, Row};

/// The role, and whether a term in the remarks may belong to an earlier role.
fn role(notes: &[RoleNote], reader: &mut Reader<'_>) -> (Role, bool) {
    let is_former_leader = |note: &&RoleNote| note.is_former && note.role == Role::Leader;
    let current = || notes.iter().filter(|it| !it.is_former || it.role == Role::Follower);
    let (role, is_past) = match current().find(|it| it.role == Role::Crashed).or(current().next()) {
        Some(note) => (note.role, notes.iter().any(|it| it.is_former)),
        None if let Some(note) = notes.iter().find(is_former_leader) => {
            reader.account(&note.tokens);
            let leads =
                reader.ask(&[Choice::FormerLeaderFollows, Choice::FormerLeaderLeads]) == Choice::FormerLeaderLeads;
            (if leads { Role::Leader } else { Role::Follower }, !leads)
        }
        None => (Role::Follower, false),
    };
    // A crash ends any other role.
    notes
        .iter()
        .filter(|it| it.role == role && !it.is_former || role == Role::Crashed)
        .for_each(|it| reader.account(&it.tokens));
    (role, is_past)
}

/// A name without what precedes its last word or number: `2` for "Server 2" and "S2".
fn suffix(name: &str) -> &str {
    let digits = name.trim_end_matches(|it: char| it.is_ascii_digit()).len();
    if digits < name.len() { &name[digits..] } else { name.rsplit(' ').next().unwrap_or(name) }
}

/// The row that a vote names.
fn voted_row(text: &str, own: usize, names: &[String]) -> Option<usize> {
    if ["self", "itself", "自己"].contains(&text.to_lowercase().as_str()) {
        return Some(own);
    }
    names.iter().position(|name| name.eq_ignore_ascii_case(text)).or_else(|| {
        let is_name =
            text.split_once(' ').is_none_or(|(first, rest)| keyword(first) == Some(Word::Node) && !rest.contains(' '));
        let mut similar =
            (0..names.len()).filter(|&row| is_name && suffix(&names[row]).eq_ignore_ascii_case(suffix(text)));
        similar.next().filter(|_| similar.next().is_none())
    })
}

/// The text of a variable's cell. What is not understood is copied, so that the cell reports it.
fn value(variable: &Variable, column: Column, origin: Origin, text: String) -> String {
    let is_nothing =
        text == "-1" || matches!(&variable.value[..], [only] if only.is_mark("-_") || only.is(Word::Empty));
    let number = match &variable.value[..] {
        [only]
            if let Some(Word::Entry(term)) = only.word()
                && column == Column::Term =>
        {
            return term.to_string();
        }
        [only] => only.number(),
        _ => None,
    };
    match (column, number) {
        (Column::Vote, _) if is_nothing => NO_VOTE.to_owned(),
        _ if is_nothing => String::new(),
        (Column::Commit | Column::Next | Column::Match, Some(index)) if origin.base != 1 => {
            let index = index + u64::from(variable.word != Word::HighWatermark);
            index.saturating_sub(origin.base).max(u64::from(column == Column::Next)).to_string()
        }
        _ => text,
    }
}

/// The names for the table, where a name cannot be a number or be used twice.
fn table_names(names: &[String], nodes: &[&Node], reader: &mut Reader<'_>) -> Vec<String> {
    let is_number = |name: &str| !name.is_empty() && name.bytes().all(|it| it.is_ascii_digit());
    let is_row_number = (1..).zip(names).all(|(row, name)| !is_number(name) || *name == format!("{row}"));
    let name = |(row, name): (usize, &String)| {
        if !name.is_empty() && names[..row].contains(name) {
            if !nodes[row].name.tokens.iter().all(|it| matches!(it.word(), Some(Word::Role(_)))) {
                reader.notes.push(Note::RepeatedName { line: nodes[row].line, name: name.clone() });
            }
            return String::new();
        }
        match (is_number(name), is_row_number) {
            (true, true) => String::new(),
            (true, false) => format!("S{name}"),
            _ => name.clone(),
        }
    };
    names.iter().enumerate().map(name).collect()
}

/// The names in a label. `S1, S2` and `S1-S3` give several nodes the same log.
fn names(tokens: &[Token], reader: &Reader<'_>) -> Vec<String> {
    if name_list(tokens) != Some(tokens.len()) {
        return vec![reader.text(tokens)];
    }
    let mut names: Vec<String> = Vec::new();
    for (at, token) in tokens.iter().enumerate().step_by(2) {
        let name = reader.text([token]);
        let stem = &name[..name.len() - suffix(&name).len()];
        let number = |name: &str| name.strip_prefix(stem)?.parse::<u64>().ok();
        if let Some((first, last)) =
            names.last().filter(|_| tokens[at - 1].is_mark("-…")).and_then(|it| number(it).zip(number(&name)))
        {
            names.extend((first..last).skip(1).take(REPLICAS_MAX.into()).map(|it| format!("{stem}{it}")));
        }
        names.push(name);
    }
    names
}

pub fn rows(mut nodes: Vec<Node>, reader: &mut Reader<'_>) -> Result<Vec<Row>, PasteError> {
    let origin = origin(&mut nodes, reader);
    let named =
        nodes.iter().flat_map(|node| names(&node.name.tokens, reader).into_iter().map(move |name| (name, node)));
    let (names, nodes): (Vec<String>, Vec<&Node>) = named.unzip();
    if nodes.len() > REPLICAS_MAX.into() {
        return Err(PasteError::TooManyNodes);
    }
    let shown = table_names(&names, &nodes, reader);
    let mut rows = Vec::new();
    for (own, node) in nodes.iter().enumerate() {
        let (mut row, (role, is_past)) = (Row::default(), role(&node.facts.roles, reader));
        row.role = role;
        row.set(Column::Name, &shown[own]);
        row.set(Column::Log, log_text(node, origin, reader)?);
        [&node.name.tokens, &node.name.padding, &node.keys].into_iter().for_each(|tokens| reader.account(tokens));
        // In "was leader in term 2", the term is not the current one.
        let is_current = |it: &&Variable| !(is_past && it.word == Word::Term && !it.key.is_empty());
        for variable in node.facts.variables.iter().filter(is_current) {
            let Some(column) = variable.column() else { continue };
            let mut text = value(variable, column, origin, reader.text(&variable.value));
            if let Some(voted) = voted_row(&text, own, &names).filter(|_| column == Column::Vote) {
                text = if shown[voted].is_empty() { (voted + 1).to_string() } else { shown[voted].clone() };
            }
            if ["", &text].contains(&row.get(column)) {
                row.set(column, text);
                reader.account(&variable.key);
                reader.account(&variable.value);
            }
        }
        rows.push(row);
    }
    reader.notes.dedup();
    let commands: Vec<Token> = nodes.into_iter().flat_map(|it| it.log.commands.clone()).collect();
    if !commands.is_empty() {
        reader.account(&commands);
        reader.notes.push(Note::Commands(reader.text(&commands)));
    }
    Ok(rows)
}
