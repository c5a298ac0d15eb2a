//! Divides [pasted logs](super) into *records*: pieces of text that each describe at most one node.
//!
//! A record is usually a line, such as `S1: 1 1 2`. [`push_line_records`] also splits a line with several nodes, such
//! as `S1: 1 1 S2: 1`. In a [table](super::table), each row or each column is a record.
//!
//! A token's `depth` is the number of brackets around it. `is_symbol_at` and `is_symbol` accept any one of the
//! characters that they are given.

use super::answers::Meaning;
use super::heading::Heading;
use super::token::{Token, Tokens, end_of, is_number_at, is_symbol_at, top_level_positions, word_at};
use super::words::Word;

/// One cell of a table. Outside a table, a record has a single field, with [`Heading::Data`] and no title.
pub struct Field<'a> {
    pub tokens: Tokens<'a>,
    pub heading: Heading,
    /// The text of the heading.
    pub title: Tokens<'a>,
}

/// A line, a part of a line, or a row or column of a table, which describes at most one node.
pub struct Record<'a> {
    pub fields: Vec<Field<'a>>,
    /// Whether it is clearly a node of its own, like an item of `[[1, 1], [1]]`. Otherwise, a record without a name may
    /// continue the one before it.
    pub is_separate: bool,
}

impl<'a> Record<'a> {
    /// Its tokens, unless it is part of a table.
    pub fn as_line(&self) -> Option<Tokens<'a>> {
        if let [Field { tokens, heading: Heading::Data, .. }] = self.fields[..] { Some(tokens) } else { None }
    }

    pub fn tokens(&self) -> impl Iterator<Item = &'a Token<'a>> {
        self.fields.iter().flat_map(|field| field.tokens)
    }

    pub fn tokens_marked(&self, meaning: Meaning) -> Vec<&'a Token<'a>> {
        self.tokens().filter(|token| token.means(meaning)).collect()
    }

    pub fn has_meaning(&self, meaning: Meaning) -> bool {
        self.tokens().any(|token| token.means(meaning))
    }

    pub fn discard(&self) {
        self.tokens().for_each(|token| token.mark(Meaning::Unused));
    }
}

/// Whether the bracket at a position is one node in a list, as in `[[1, 1], [1]]` or `[{id: 1, log: [1]}]`.
/// The first form counts only with `allows_unnamed`.
fn starts_list_item(line: Tokens<'_>, position: usize, allows_unnamed: bool) -> bool {
    let bracket_contents = &line[position + 1..end_of(line, position)];
    let has_log = || {
        top_level_positions(bracket_contents).any(|position| {
            bracket_contents[position].is(Word::Log) && is_symbol_at(bracket_contents, position + 1, ":=")
        })
    };
    (position == 0 || line[position - 1].is_symbol("[,\n"))
        && line[position].bracket_depth > 0
        && (line[position].is_symbol("{") && has_log() || allows_unnamed && line[position].text.starts_with('['))
}

/// Whether another name like `current_name` starts at a position, as in `S1: 1 1 S2: 1`.
fn is_next_name(line: Tokens<'_>, position: usize, current_name: &Token<'_>) -> bool {
    let token = &line[position];
    // A name after a key is that key's value, as in `votedFor: S2`.
    let previous_word = word_at(line, position.wrapping_sub(if line[position - 1].is_symbol(":=") { 2 } else { 1 }));
    if token.bracket_depth != current_name.bracket_depth
        || matches!(previous_word, Some(Word::Key(_) | Word::Node | Word::Id | Word::State))
    {
        return false;
    }
    // Find the end of the name. It can have a second token and a remark, as in `Server 2 (leader)`.
    let has_suffix = (token.is(Word::Node) || token.is_role())
        && line.get(position + 1).is_some_and(|next_token| !next_token.is_punctuation());
    let name_end = position + 1 + usize::from(has_suffix);
    let name_end = if is_symbol_at(line, name_end, "(") && !is_number_at(line, name_end + 1) {
        end_of(line, name_end)
    } else {
        name_end
    };
    let has_colon = is_symbol_at(line, name_end, ":")
        || is_symbol_at(line, name_end, "=") && is_symbol_at(line, name_end + 1, "[(<{");
    // In `log = [1`, the first entry is the fourth token after the name, so the search goes that far.
    let is_followed_by_log =
        || line[name_end..].iter().take(4).any(|next_token| next_token.is_number() || next_token.is(Word::Empty));
    match (token.word(), current_name.word()) {
        (Some(Word::Identifier(_) | Word::Node), _) => {
            has_colon || token.kind == current_name.kind && is_followed_by_log()
        }
        // In `S1, term 2, leader: 1 1`, the role still describes S1.
        (Some(Word::Role(_)), _) => has_colon && (!line[position - 1].is_symbol(",") || current_name.is_role()),
        // Without a colon, the word must repeat, or be the next letter as in `a [1, 1] b [1]`.
        (Some(Word::Letter(_)), Some(Word::Letter(_) | Word::Role(_))) | (Some(Word::Other), Some(Word::Other)) => {
            let is_next_letter =
                token.text.len() == 1 && token.text.as_bytes()[0] == current_name.text.as_bytes()[0] + 1;
            has_colon
                || (token.text == current_name.text || is_next_letter && is_symbol_at(line, name_end, "(["))
                    && is_followed_by_log()
        }
        _ => false,
    }
}

/// Appends a record for each node in a line that is not part of a table. If `is_only_line`, no other line has values,
/// so semicolons and slashes also end a node.
pub fn push_line_records<'a>(line: Tokens<'a>, is_only_line: bool, records: &mut Vec<Record<'a>>) {
    // `record_starts` has each record's first position and `is_separate` flag. `current_name` and `has_values` say what
    // has been seen of the current record.
    let (mut record_starts, mut current_name, mut has_values) = (vec![(0, false)], None::<&Token<'_>>, false);
    for (position, token) in line.iter().enumerate() {
        let follows_separator = position > 0
            && (line[position - 1].is_symbol(";") || line[position - 1].is_symbol("/") && token.spaces_before > 0);
        let lacks_clear_name = current_name.is_none_or(|name| name.is(Word::Other));
        let allows_unnamed = is_only_line && lacks_clear_name;
        let is_separate = is_only_line && follows_separator && token.bracket_depth == 0
            || starts_list_item(line, position, allows_unnamed);
        // In `logs = {S1: [1]}`, the words before the brace are a title.
        let opens_map = !has_values
            && matches!(token.word(), Some(Word::Identifier(_) | Word::Letter(_) | Word::Other))
            && token.bracket_depth > 0
            && current_name.is_none_or(|name| name.is(Word::Other) && name.bracket_depth < token.bracket_depth)
            && is_symbol_at(line, position + 1, ":")
            && is_symbol_at(line, position + 2, "[{");
        // In `{1: [1, 1], 2: [1]}`, numbers name the nodes.
        let is_numbered = lacks_clear_name
            && token.is_number()
            && is_symbol_at(line, position.wrapping_sub(1), "{,\n")
            && is_symbol_at(line, position + 1, ":")
            && line.get(position + 2).is_some_and(|value| value.text.starts_with(['[', '{']));
        if is_separate
            || opens_map
            || is_numbered
            || has_values && current_name.is_some_and(|current_name| is_next_name(line, position, current_name))
        {
            record_starts.push((position, is_separate));
            (current_name, has_values) = (None, false);
        }
        let is_clear_name = matches!(token.word(), Some(Word::Identifier(_) | Word::Role(_)))
            || token.is(Word::Node) && !is_symbol_at(line, position + 1, ":=");
        let is_possible_name = matches!(token.word(), Some(Word::Letter(_) | Word::Other));
        let becomes_name = match current_name {
            None => is_clear_name || is_possible_name,
            // In "Initially S1: 1 1", the clear name replaces the ordinary word.
            Some(name) => is_clear_name && name.is(Word::Other) && name.bracket_depth == token.bracket_depth,
        };
        if becomes_name {
            current_name = Some(token);
        }
        has_values |=
            token.is_number() || token.is(Word::PrefixedTerm) || token.is(Word::Empty) || token.is_symbol("_");
    }
    record_starts.push((line.len(), false));
    for (&(start, is_separate), &(end, _)) in
        record_starts.iter().zip(&record_starts[1..]).filter(|((start, _), (end, _))| start < end)
    {
        let field = Field { tokens: &line[start..end], heading: Heading::Data, title: &[] };
        records.push(Record { fields: vec![field], is_separate });
    }
}
