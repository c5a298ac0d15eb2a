//! Lets the user correct how [pasted logs](super) were interpreted.
//!
//! The page shows each word and number of the text as a selectable [`Part`], with the [`Meaning`] that the parser has
//! proposed. A correction usually applies to many parts, such as the first number of every line. This module groups
//! similar parts, and finds those within a correction's [`Scope`].

use super::answers::{Answer, Meaning, Scope};
use super::heading::Heading;
use super::records::Record;
use super::token::{Token, Tokens};
use super::words::Word;
use std::collections::BTreeMap;
use std::ops::Range;

/// A word, a number or a symbol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub bytes: Range<usize>,
    /// Its line, and its position among the parts of that line.
    pub line_and_position: (usize, usize),
    /// Its column, if it is in a table.
    pub column: Option<usize>,
    pub meaning: Meaning,
    /// Whether it is a number or a placeholder for one.
    pub is_value: bool,
    pub is_role: bool,
    pub(super) token_index: usize,
    /// The index of its [`Record`], the line or row about one node. `None` in a table's header.
    record_index: Option<usize>,
    /// The number of its table heading, from 1, or of its section in a line such as `S1 | 2 | 1 1 2`.
    field_number: usize,
    /// Similar parts have the same group.
    group_id: usize,
    /// Whether the parser took it for a word that introduces a value, such as "term" in `term=3`.
    is_key: bool,
    /// Whether the parser took it for part of a node's name. The user's corrections do not change this.
    is_name: bool,
}

impl Part {
    const fn line(&self) -> usize {
        self.line_and_position.0
    }

    #[must_use]
    pub fn can_mean(&self, meaning: Meaning) -> bool {
        if meaning == Meaning::Role { self.is_role } else { self.is_value || meaning.can_apply_to_word() }
    }
}

/// The word or mark that introduces an unused value, such as "ct" in `ct=3`.
fn preceding_key<'a>(tokens: Tokens<'a>, token: &Token<'a>) -> &'a str {
    // Skip at most two `:` or `=` signs.
    let previous_token = tokens[..token.id].iter().rev().take(3).find(|earlier_token| !earlier_token.is_symbol(":="));
    previous_token
        .filter(|earlier_token| {
            !earlier_token.means(Meaning::Name) && !earlier_token.is_separator() && earlier_token.value().is_none()
        })
        .map_or("", |earlier_token| earlier_token.text)
}

/// Lists the parts, and groups them by their proposed meaning and their surroundings.
pub(super) fn collect(tokens: Tokens<'_>, records: &[Record<'_>]) -> Vec<Part> {
    // For each token: its record, whether that has a name, and whether the token is in a cell for a single entry.
    let mut token_contexts = vec![(None, false, false); tokens.len()];
    for (record_index, record) in records.iter().enumerate() {
        // Whether the record looks like `S1: 1 1`. Its parts are not grouped with those of a title or a numbered line.
        let is_named = record.tokens_marked(Meaning::Name).iter().any(|token| token.word().is_some())
            && record
                .tokens()
                .any(|token| !token.means(Meaning::Name) && (token.value().is_some() || token.is_symbol(":")));
        for field in &record.fields {
            let is_entry_cell =
                field.heading == Heading::Entry || field.heading == Heading::Log && field.title.is_empty();
            field
                .tokens
                .iter()
                .for_each(|token| token_contexts[token.id] = (Some(record_index), is_named, is_entry_cell));
        }
    }
    let (mut parts, mut group_ids) = (Vec::<Part>::new(), BTreeMap::new());
    let mut last_key = "";
    let is_placeholder =
        |token: &Token<'_>| token.means(Meaning::Entry) || token.is_blank() && token.meaning().is_variable();
    for token in tokens.iter().filter(|token| !token.is_punctuation() || is_placeholder(token)) {
        let ((record, is_named, is_entry_cell), meaning) = (token_contexts[token.id], token.meaning());
        let is_number = token.is_number() || token.is(Word::PrefixedTerm);
        let previous_part = parts.last().filter(|part| part.line() == token.line);
        let line_and_position =
            (token.line, previous_part.map_or(0, |&Part { line_and_position: (_, position), .. }| position + 1));
        let follows_sign = tokens[..token.id].last().is_some_and(|earlier_token| earlier_token.is_symbol(":="));
        // Unused values are grouped by their key, so that correcting `ct=3` changes every `ct` but no `ci`. An empty
        // string means no key.
        last_key = match preceding_key(tokens, token) {
            _ if meaning.is_used() || token.tuple_slot.get() > 0 => "",
            // Without a recognised name, `ct:3` has a key, but the word in `Alice: 3` may be the name.
            key if !is_named && follows_sign && token.spaces_before == 0 => key,
            _ if !is_named => "",
            // The numbers of a list share the key of the first one.
            "" if previous_part.is_some_and(|part| part.meaning == meaning && part.is_value) && is_number => last_key,
            key if is_number || follows_sign => key,
            _ => "",
        };
        // The cells of a log are similar across columns, and so are the headings.
        let field_number = if is_entry_cell || record.is_none() { 0 } else { token.field.get() };
        let follows_name = previous_part.is_some_and(|part| part.meaning == Meaning::Name) && meaning == Meaning::Name;
        // Parts are similar if they agree in these traits, and in their field, place in a tuple, meaning and key.
        let traits =
            (is_number && !follows_name, token.is_role() && meaning != Meaning::Name, is_named && field_number == 0);
        let next_group_id = group_ids.len();
        parts.push(Part {
            bytes: token.start..token.start + token.text.len(),
            line_and_position,
            column: token.table_column.get(),
            meaning,
            is_value: is_number || token.value().is_some() || is_placeholder(token) || token.is_blank(),
            is_role: token.word().and_then(Word::role).is_some(),
            is_key: meaning == Meaning::Label && token.word().is_some(),
            is_name: meaning == Meaning::Name,
            token_index: token.id,
            record_index: record,
            field_number: token.field.get(),
            group_id: *group_ids
                .entry((field_number, token.tuple_slot.get(), traits, meaning, last_key))
                .or_insert(next_group_id),
        });
    }
    parts
}

/// The positions of the parts that change together with the selected one. A heading or a key stands for its values.
#[must_use]
pub fn targets(parts: &[Part], selected_index: usize, scope: Scope) -> Vec<usize> {
    let selected_part = &parts[selected_index];
    let parts_where = |predicate: &dyn Fn(&Part) -> bool| {
        (0..parts.len()).filter(|&part_index| predicate(&parts[part_index])).collect::<Vec<_>>()
    };
    match scope {
        Scope::Single => return vec![selected_index],
        Scope::Numbers => return parts_where(&|part| part.is_value && part.record_index.is_some() && !part.is_name),
        Scope::Line => return parts_where(&|part| part.line() == selected_part.line()),
        // A heading selects the cells below it.
        _ if selected_part.record_index.is_none() && selected_part.field_number > 0 => {
            return parts_where(&|part| part.record_index.is_some() && part.field_number == selected_part.field_number);
        }
        _ if selected_part.is_key
            && parts
                .get(selected_index + 1)
                .is_some_and(|part| part.is_value && part.line() == selected_part.line()) =>
        {
            return targets(parts, selected_index + 1, scope);
        }
        _ => {}
    }
    // Number the similar parts within each record, so that those at corresponding positions can be selected.
    let row_of = |part: &Part| part.record_index.map_or(0, |part_index| part_index + 1);
    let mut counts_by_row = vec![0; parts.iter().map(row_of).max().unwrap_or(0) + 1];
    let mut ranked_parts = Vec::new();
    for part_index in parts_where(&|part| part.group_id == selected_part.group_id) {
        ranked_parts.push((part_index, counts_by_row[row_of(&parts[part_index])]));
        counts_by_row[row_of(&parts[part_index])] += 1;
    }
    let position_in_scope = |&(part_index, rank): &(usize, usize)| match scope {
        Scope::FromStart => rank,
        Scope::FromEnd => counts_by_row[row_of(&parts[part_index])] - rank,
        Scope::Alternate => rank % 2,
        _ => 0,
    };
    let selected_position =
        ranked_parts.iter().find(|&&(part_index, _)| part_index == selected_index).map(position_in_scope);
    ranked_parts
        .iter()
        .filter(|ranked_part| Some(position_in_scope(ranked_part)) == selected_position)
        .map(|&(part_index, _)| part_index)
        .collect()
}

/// Narrows the scope of a correction if necessary. A node has one name and one value of each variable, so those
/// meanings apply to only one number of each list.
#[must_use]
pub fn fitting_scope(parts: &[Part], selected_index: usize, scope: Scope, meaning: Meaning) -> Scope {
    let selected_part = &parts[selected_index];
    let has_sibling = |other_parts: &[Part]| {
        other_parts
            .iter()
            .any(|part| (part.group_id, part.record_index) == (selected_part.group_id, selected_part.record_index))
    };
    let is_last = has_sibling(&parts[..selected_index]) && !has_sibling(&parts[selected_index + 1..]);
    let narrow_scope = if is_last { Scope::FromEnd } else { Scope::FromStart };
    // For example, marking the 3 in `S1: 3 1 1` as the current term changes only the first number of each line.
    let needs_one_per_node = scope == Scope::Similar && (meaning.is_variable() || meaning == Meaning::Name);
    if needs_one_per_node && targets(parts, selected_index, narrow_scope) != targets(parts, selected_index, scope) {
        narrow_scope
    } else {
        scope
    }
}

/// Gives the tokens the meanings that the user chose.
pub(super) fn apply_corrections(parts: &[Part], tokens: Tokens<'_>, answers: &[Answer]) {
    for answer in answers {
        let Answer::Mark(line_and_position, scope, meaning) = *answer else { continue };
        let Ok(selected_index) = parts.binary_search_by_key(&line_and_position, |part| part.line_and_position) else {
            continue;
        };
        let scope = fitting_scope(parts, selected_index, scope, meaning);
        for part in targets(parts, selected_index, scope).into_iter().map(|part_index| &parts[part_index]) {
            let token = &tokens[part.token_index];
            let keeps_name = scope == Scope::Line && meaning.is_used() && token.means(Meaning::Name);
            if !keeps_name && part.can_mean(meaning) {
                token.mark(meaning);
            }
        }
    }
}
