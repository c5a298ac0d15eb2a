//! Finds the entries of one log in [pasted text](super), such as `1 1 2`, `[T1, T2]` or `(1,1) (2,1)`.
//!
//! It runs after names and variables have been recognised, and marks the remaining numbers with a [`Meaning`]. Whether
//! a pair has its index or its term first is left to [`numbers`](super::numbers), which compares all logs.
//!
//! A test such as `is_symbol(":=")` accepts any one of the listed characters.

use super::answers::Meaning;
use super::token::{
    Kind, Token, Tokens, end_of, is_adjacent_at, is_number_at, is_symbol_at, mark_unmarked, top_level_positions,
    word_at,
};
use super::words::Word;
use crate::setup::table::Column;

/// How the text writes its entries. It is detected from the whole text, because a log with one entry is ambiguous.
#[derive(Clone, Copy, Default)]
pub struct Notation {
    /// The bracket that opens each entry, such as `(` in `(1,1) (2,1)`.
    tuple_bracket: Option<Kind>,
    /// Whether commas join the numbers of an entry, as in `1,1 2,1`, instead of separating entries.
    has_comma_pairs: bool,
    /// Whether two tabs enclose an empty cell, instead of lining up columns.
    has_tab_cells: bool,
}

/// Whether a token is a number or a term such as `T3`, and has no meaning yet.
fn is_unmarked_value(token: &Token<'_>) -> bool {
    token.is_unmarked() && (token.is_number() || token.is(Word::PrefixedTerm))
}

/// Whether another `bracket` with a number in it starts at `position`, or after a short gap such as `, ` or `, Entry`.
fn is_followed_by_entry(tokens: Tokens<'_>, position: usize, bracket: Kind) -> bool {
    let is_gap = |token: &&Token<'_>| {
        let ends_log = token.bracket_depth == 0 && token.is_symbol("\n");
        (token.is_separator() && !ends_log) || token.is(Word::Log)
    };
    let start = position + tokens[position..].iter().take(3).take_while(is_gap).count();
    tokens.get(start).is_some_and(|token| token.kind == bracket)
        && tokens[start..end_of(tokens, start)].iter().any(Token::is_number)
}

impl Notation {
    pub fn detect(tokens: Tokens<'_>) -> Self {
        let mut notation = Self::default();
        // Whether the three tokens from `position` are two numbers joined by the symbol, as in `1,2`.
        let is_pair = |position: usize, symbol| {
            is_number_at(tokens, position)
                && is_symbol_at(tokens, position + 1, symbol)
                && is_number_at(tokens, position + 2)
                && is_adjacent_at(tokens, position + 2)
        };
        let mut list_brackets = Vec::new();
        for (position, token) in tokens.iter().enumerate() {
            notation.has_comma_pairs |=
                is_pair(position, ",") && is_pair(position + 3, ",") && !is_symbol_at(tokens, position + 6, ",");
            notation.has_tab_cells |= is_pair(position, "\t");
            // The rest of the loop concerns only an opening bracket that contains numbers, and no bracket of its own
            // kind.
            let (end, inner_tokens) = (end_of(tokens, position), &tokens[position + 1..end_of(tokens, position)]);
            let number_count = inner_tokens.iter().filter(|other_token| other_token.is_number()).count();
            if number_count == 0 || inner_tokens.iter().any(|other_token| other_token.kind == token.kind) {
                continue;
            }
            // `[1, 1, 2]` is a whole log. A bracket encloses an entry if it repeats or is nested, as in `[(1, 1)]`.
            let has_only_values = inner_tokens.iter().all(|inner| inner.word().is_none() && inner.bracket_span == 1);
            let is_whole_log = token.is_symbol("[") && number_count != 2 && has_only_values;
            let is_nested = token.bracket_depth > 0 && token.is_symbol("(<");
            if is_whole_log {
                list_brackets.push(token.kind);
            } else if is_nested || is_followed_by_entry(tokens, end, token.kind) {
                notation.tuple_bracket = notation.tuple_bracket.or(Some(token.kind));
            }
        }
        // A bracket that encloses a whole log anywhere in the text does not also enclose single entries.
        notation.tuple_bracket.take_if(|kind| list_brackets.contains(kind));
        notation
    }

    /// Splits a log at spaces and separators into *phrases*: tokens that belong together, such as `2:x←5` or a bracket
    /// with its content. Each separator is a phrase of its own.
    fn phrases(self, tokens: Tokens<'_>) -> Vec<Tokens<'_>> {
        let is_break = |position: usize| {
            let is_inside_pair =
                self.has_comma_pairs && tokens[position].is_symbol(",") && is_adjacent_at(tokens, position + 1);
            (tokens[position].is_separator() && !is_inside_pair) || tokens[position].is_symbol("…")
        };
        let joins_previous = |position: usize| {
            let (previous, token) = (&tokens[position - 1], &tokens[position]);
            let starts_next_bracket =
                previous.text.ends_with([')', ']', '}', '>']) && token.text.starts_with(['(', '[', '{', '<']);
            let touches_previous = token.spaces_before == 0 && !starts_next_bracket;
            // These three hold a phrase together despite spaces, as in `x ← 5`, `2: 1` and `term 2`.
            let is_at_operator = token.is_symbol("←=@:×") || previous.is_symbol("←=@×");
            let is_value_after_colon = previous.is_symbol(":")
                && position > 1
                && (is_unmarked_value(&tokens[position - 2]) || !token.is_unmarked());
            let is_value_of_term = previous.is(Word::Term) && !token.is_unmarked();
            // In `term 2:1 1`, the log after the colon is not part of the variable before it.
            let follows_variable =
                previous.is_symbol(":=") && position > 1 && tokens[position - 2].meaning().is_variable();
            !is_break(position)
                && !is_break(position - 1)
                && !follows_variable
                && (touches_previous || is_at_operator || is_value_after_colon || is_value_of_term)
        };
        let phrase_starts: Vec<usize> = top_level_positions(tokens)
            .filter(|&position| position == 0 || !joins_previous(position))
            .chain([tokens.len()])
            .collect();
        phrase_starts.windows(2).map(|bounds| &tokens[bounds[0]..bounds[1]]).collect()
    }

    /// Marks each phrase of a log as an entry, and descends into brackets that hold a list. A *bare* value is one
    /// outside brackets, such as the 1 in `1 (lags by 2)`.
    fn mark_sequence(self, tokens: Tokens<'_>) {
        let phrases = self.phrases(tokens);
        let phrases_with_values = || phrases.iter().filter(|other_phrase| other_phrase.iter().any(is_unmarked_value));
        let has_bare_values_or_list = phrases_with_values()
            .any(|other_phrase| is_unmarked_value(&other_phrase[0]) || other_phrase[0].is_symbol("["));
        let is_only_phrase = phrases_with_values().count() == 1;
        let last_value_id = tokens.iter().rfind(|token| is_unmarked_value(token)).map(|token| token.id);
        let mut has_entries = false;
        for (position, phrase) in phrases.iter().enumerate() {
            let next_token = phrases.get(position + 1).map(|other_phrase| &other_phrase[0]);
            let is_bare = top_level_positions(phrase).any(|position| is_unmarked_value(&phrase[position]));
            // Only an opening bracket spans more than one token.
            let bracket_position =
                top_level_positions(phrase).filter(|&position| phrase[position].bracket_span > 1 && !is_bare).last();
            let has_values = phrase.iter().any(is_unmarked_value);
            match phrase {
                // Two separators in a row, as in `1,,2`, stand for a missing entry.
                [separator] if separator.is_separator() => {
                    let is_cell = separator.is_symbol(",;|&") || separator.is_symbol("\t") && self.has_tab_cells;
                    if is_cell
                        && has_entries
                        && Some(separator.id) < last_value_id
                        && phrases[position - 1][0].kind == separator.kind
                    {
                        separator.mark(Meaning::Entry);
                    }
                }
                // A dash before a word introduces a remark.
                [dash]
                    if dash.is_symbol("-")
                        && next_token.is_some_and(|token| token.word().is_some() && !is_unmarked_value(token)) => {}
                // "3 entries" gives the length of the log.
                [count]
                    if is_unmarked_value(count)
                        && next_token.is_some_and(|token| token.text == "entries" || token.text == "entry") =>
                {
                    count.mark(Meaning::Length);
                }
                // Where the entries are not in parentheses, those hold a remark, as in `1 1 (lags by 2)`.
                _ if has_bare_values_or_list && phrase[0].is_symbol("(") && !is_bare => {
                    mark_unmarked(phrase, Meaning::Unused);
                }
                // A bracket that holds a list of entries, such as `[1, 1, 2]`.
                _ if let Some(position) = bracket_position
                    && let inner_tokens =
                        &phrase[position + 1..(position + phrase[position].bracket_span - 1).min(phrase.len())]
                    && (self.tuple_bracket != Some(phrase[position].kind)
                        || inner_tokens.iter().any(|token| token.text == "[")) =>
                {
                    self.mark_sequence(inner_tokens);
                }
                // The whole log is one phrase, such as `1-1-2`.
                _ if is_only_phrase
                    && has_values
                    && phrase.iter().all(|token| is_unmarked_value(token) || token.is_symbol("-/")) =>
                {
                    // Alone, "1/2" is a pair only if the other logs have pairs.
                    if phrase.len() == 3 { mark_entry(phrase) } else { mark_unmarked(phrase, Meaning::Entry) }
                }
                _ => mark_entry(phrase),
            }
            has_entries |= has_values;
        }
    }

    /// Marks the entries in the text after a name, or in a cell.
    pub fn mark_log(self, mut tokens: Tokens<'_>) {
        // A comment looks like `# stale` or `1 2 ← stale`, but `#3` is a number and `x←3` is a command.
        let starts_comment = |&position: &usize| {
            tokens[position].is_symbol("#%")
                && !(is_number_at(tokens, position + 1) && is_adjacent_at(tokens, position + 1))
                || tokens[position].is_symbol("←") && position > 0 && word_at(tokens, position - 1).is_none()
        };
        let comment_start = top_level_positions(tokens).find(starts_comment).unwrap_or(tokens.len());
        mark_unmarked(&tokens[comment_start..], Meaning::Unused);
        tokens = &tokens[..comment_start];
        // Skip everything up to `log:` or `log=`.
        let is_key = |&position: &usize| tokens[position].is(Word::Log) && is_symbol_at(tokens, position + 1, ":=");
        if let Some(position) = (0..tokens.len()).find(is_key) {
            tokens = &tokens[position + 2..];
        }
        // In `[1, 1], lag 3`, the log ends with its bracket.
        let list_end = end_of(tokens, 0);
        if is_symbol_at(tokens, 0, "[")
            && is_symbol_at(tokens, list_end, ",")
            && word_at(tokens, list_end + 1).is_some()
        {
            tokens = &tokens[..list_end];
        }
        self.mark_sequence(tokens);
    }
}

/// Marks a phrase or a table cell, which usually holds one entry: `2`, `(3, 1, x←5)`, or a placeholder such as `_`.
pub fn mark_entry(tokens: Tokens<'_>) {
    let value_positions: Vec<usize> =
        (0..tokens.len()).filter(|&position| is_unmarked_value(&tokens[position])).collect();
    let explicit_term = tokens.iter().find(|token| {
        token.is(Word::PrefixedTerm) && is_unmarked_value(token) || token.means(Meaning::Variable(Column::Term))
    });
    let mark = |position: usize, meaning| tokens[position].mark(meaning);
    match value_positions[..] {
        [] => {
            let is_placeholder = |token: &&Token<'_>| {
                token.is(Word::Empty) || token.is(Word::Invalid) || tokens.len() == 1 && token.is_symbol("_-.…")
            };
            if let Some(placeholder) = tokens.iter().filter(|token| token.is_unmarked()).find(is_placeholder) {
                placeholder.mark(Meaning::Entry);
            }
        }
        // A repetition, such as `1×3` or `3×T1`.
        [first_position, second_position] if is_symbol_at(tokens, second_position - 1, "×^") => {
            let (term, count) = if tokens[second_position].is(Word::PrefixedTerm) {
                (second_position, first_position)
            } else {
                (first_position, second_position)
            };
            mark(term, Meaning::Entry);
            mark(count, Meaning::Repeat);
        }
        // Several terms without spaces, such as `T1-T2`.
        [first_position, second_position, ..]
            if tokens[first_position].is(Word::PrefixedTerm) && tokens[second_position].is(Word::PrefixedTerm) =>
        {
            mark_unmarked(tokens, Meaning::Entry);
        }
        // The term is explicit, as in `T2` or `term=2`, so other numbers are a count, an index or a range.
        _ if let Some(term) = explicit_term => {
            term.mark(Meaning::Entry);
            if !tokens.iter().any(|token| token.means(Meaning::Index)) {
                let mut remaining_positions =
                    value_positions.iter().copied().filter(|&position| tokens[position].is_unmarked());
                if let Some(position) = remaining_positions.next() {
                    let is_count = tokens.iter().any(|token| token.is_symbol("×"));
                    mark(position, if is_count { Meaning::Repeat } else { Meaning::Index });
                }
                remaining_positions
                    .next()
                    .filter(|position| is_symbol_at(tokens, position - 1, "-."))
                    .inspect(|&position| mark(position, Meaning::RangeEnd));
            }
        }
        [sole_position] => mark(sole_position, Meaning::Entry),
        // A tuple. Its first number counts as the term until all logs have been compared.
        _ => {
            for (slot, &position) in (1..).zip(&value_positions) {
                tokens[position].tuple_slot.set(slot);
                mark(position, if slot == 1 { Meaning::Entry } else { Meaning::Unused });
            }
        }
    }
}
