//! Recognises what a line of [pasted logs](super) says besides its entries: roles, variables and commands, as in
//! `(leader, term 3) commitIndex=2 x←3`.
//!
//! Each of these *facts* begins with a word. A word that names a variable is its *key*. Their tokens are marked with a
//! [`Meaning`], so that the numbers are not mistaken for entries later.

use super::answers::Meaning;
use super::token::{Kind, Token, Tokens, end_of, is_adjacent_at, is_number_at, is_symbol_at, mark_unmarked, word_at};
use super::words::Word;
use crate::setup::table::{Column, Role};

/// How many tokens before a word are searched for another word that qualifies it.
const LOOKBEHIND_MAX: usize = 12;

/// Whether the words before a position change its meaning, as in "cut off from the leader" or "was leader in term 2".
fn is_qualified(tokens: Tokens<'_>, position: usize) -> bool {
    let mut preceding_tokens = tokens[..position].iter().rev().take(LOOKBEHIND_MAX);
    let preceding_token =
        preceding_tokens.find(|token| !(token.is(Word::Filler) || token.is_symbol("-") && token.spaces_before == 0));
    preceding_token.is_some_and(|token| {
        token.meaning() == Meaning::Unused && matches!(token.word(), Some(Word::Other | Word::Negation | Word::Role(_)))
    })
}

/// The number of tokens in a list of evenly separated numbers at the start: 3 for `1 1 2`, and 5 for `1, 1, 2`.
fn list_length(tokens: Tokens<'_>) -> usize {
    let stride = if tokens.get(1).is_some_and(Token::is_separator) { 2 } else { 1 };
    let continues_list = |&position: &usize| {
        (is_number_at(tokens, position) || is_symbol_at(tokens, position, "…"))
            && (position == 0 || stride == 1 || tokens[position - 1].kind == tokens[1].kind)
    };
    let length = (0..).step_by(stride).take_while(continues_list).last().map_or(0, |position| position + 1);
    // If the separator changes, as in `3, 1 1 2`, the first number stands alone.
    if is_number_at(tokens, length) { 1 } else { length }
}

/// Marks the first token as a key, and gives its value the `meaning`. `starts_line` says whether the key is first in
/// its line.
fn mark_value(tokens: Tokens<'_>, meaning: Meaning, starts_line: bool) {
    let is_connector =
        |token: &&Token<'_>| token.is_symbol(":=←\t|") || token.is(Word::Filler) || starts_line && token.is_separator();
    // Up to two tokens may stand between the key and its value, as in "term is now 3".
    let value_tokens = &tokens[1 + tokens[1..].iter().take(2).take_while(is_connector).count()..];
    let Some(value) = value_tokens.first() else { return };
    let (is_vote, value_length) =
        (meaning == Meaning::Variable(Column::Vote), list_length(value_tokens).max(end_of(value_tokens, 0)));
    // A `bracket_span` above 1 means that the value is in brackets.
    let (marked_count, meaning) = match value.kind {
        // In `term: 1 1 2`, the numbers are the log, which is marked later.
        _ if value_length > 1
            && tokens[0].is(Word::Term)
            && (starts_line || !is_symbol_at(tokens, 1, "=") || value.bracket_span > 1) =>
        {
            (0, meaning)
        }
        // A list of indexes, as in `index: 1 2 3`. Within a line, it must be longer than a pair such as `1, 2`.
        _ if value_length > 1 && meaning == Meaning::Index && (starts_line || value_length > 3) => {
            (value_length, meaning)
        }
        // A list such as `nextIndex = [3, 2]` does not fit into one node's cell.
        _ if value_length > 1 && (starts_line || value.bracket_span > 1) => (value_length, Meaning::Unused),
        // A range, as in `index 1-3`.
        Kind::Number
            if meaning == Meaning::Index && is_symbol_at(value_tokens, 1, "-.…") && is_number_at(value_tokens, 2) =>
        {
            value_tokens[2].mark(Meaning::RangeEnd);
            (1, meaning)
        }
        // `1.5` or `150-300` is one value of three tokens.
        Kind::Number
            if is_symbol_at(value_tokens, 1, ".-")
                && is_adjacent_at(value_tokens, 2)
                && is_number_at(value_tokens, 2) =>
        {
            (3, meaning)
        }
        // A name of two tokens, as in "voted for Server 2".
        Kind::Word(Word::Node) if is_vote => (end_of(value_tokens, 1), meaning),
        Kind::Number | Kind::Symbol('-' | '_') | Kind::Word(Word::Empty | Word::PrefixedTerm | Word::Invalid) => {
            (1, meaning)
        }
        Kind::Word(word) if is_vote && word.value_meaning().is_none() && word != Word::Log => (1, meaning),
        _ => return,
    };
    tokens[0].mark(if meaning == Meaning::Unused { meaning } else { Meaning::Label });
    value_tokens[..marked_count]
        .iter()
        .filter(|token| meaning.is_variable() || !token.is_punctuation())
        .for_each(|token| token.mark(meaning));
}

/// The number of tokens in the state machine command at the start, or 0 if there is none.
fn command_length(tokens: Tokens<'_>, starts_line: bool) -> usize {
    let belongs_to_command = |token: &&Token<'_>| {
        token.bracket_depth >= tokens[0].bracket_depth && token.word().and_then(Word::value_meaning).is_none()
    };
    let is_letter = |position: usize| matches!(word_at(tokens, position), Some(Word::Letter(_)));
    if tokens[0].is(Word::Command) {
        // `cmd: …` extends to the next key or closing bracket. Within a line, a separator also ends it.
        let continues_command =
            |token: &&Token<'_>| starts_line || !token.is_separator() || token.bracket_depth > tokens[0].bracket_depth;
        tokens.iter().take_while(belongs_to_command).take_while(continues_command).count()
    } else if (is_symbol_at(tokens, 1, "←=") || is_letter(0) && is_symbol_at(tokens, 1, "→"))
        && !is_symbol_at(tokens, 2, "[{")
    {
        // `x←y+1` or `x←3`.
        end_of(tokens, if is_symbol_at(tokens, 3, "+-") && is_adjacent_at(tokens, 3) { 4 } else { 2 })
    } else if is_symbol_at(tokens, 1, "(")
        && is_adjacent_at(tokens, 1)
        && is_letter(2)
        && !is_symbol_at(tokens, 3, "=:")
    {
        // `put(x, 3)`.
        end_of(tokens, 1)
    } else if is_letter(1) && is_number_at(tokens, 2) || tokens[0].is(Word::Other) && is_symbol_at(tokens, 1, ":") {
        // `SET x 3` or `size: 3`, unless the value is a list, which may be the log.
        if list_length(&tokens[2..]) > 1 || is_symbol_at(tokens, 2, "[{") { 0 } else { end_of(tokens, 2) }
    } else {
        0
    }
}

/// Marks all facts in a line or a cell. Tokens that already have a meaning start none.
pub fn mark(tokens: Tokens<'_>) {
    let first_position = tokens.iter().position(|token| !token.is_punctuation());
    let last_role_position = tokens.iter().rposition(|token| token.is_role() && !token.is(Word::Role(Role::Crashed)));
    for (position, token) in tokens.iter().enumerate().filter(|(_, token)| token.is_unmarked()) {
        let (Some(word), fact_tokens, starts_line) =
            (token.word(), &tokens[position..], Some(position) == first_position)
        else {
            continue;
        };
        let is_assigned = is_symbol_at(fact_tokens, 1, ":=");
        // `t=2` and `(i 3)` abbreviate "term" and "index". In `entry 3:` and `entries 1-3`, the numbers are indexes.
        let value_meaning = match word {
            Word::Letter('t') if is_assigned || token.bracket_depth > 0 => Word::Term.value_meaning(),
            Word::Letter('i') if is_assigned || token.bracket_depth > 0 => Word::Index.value_meaning(),
            Word::Log if token.text.to_lowercase().starts_with("entr") && is_symbol_at(fact_tokens, 2, ":-") => {
                Word::Index.value_meaning()
            }
            _ => word.value_meaning(),
        };
        match word {
            _ if let Some(meaning) = value_meaning => {
                let is_irrelevant = !is_assigned && is_qualified(tokens, position);
                let meaning = if is_irrelevant { Meaning::Unused } else { meaning };
                mark_value(fact_tokens, meaning, starts_line && token.bracket_depth == 0);
            }
            Word::Role(role) => {
                // In "follower, now leader", only the last role counts. A phrase such as "leader election" gives no
                // role.
                let is_former_role = role != Role::Crashed
                    && last_role_position
                        .is_some_and(|role_position| role_position > position && !is_qualified(tokens, role_position));
                if !(is_former_role || is_qualified(tokens, position) || word_at(fact_tokens, 1) == Some(Word::Other)) {
                    token.mark(Meaning::Role);
                }
            }
            // An abbreviated role, as in `S1 (L)`.
            Word::Letter('l' | 'f')
                if position > 1
                    && tokens[position - 1].bracket_span == 3
                    && tokens[position - 2].means(Meaning::Name) =>
            {
                token.mark(Meaning::Role);
            }
            Word::Log | Word::Filler | Word::State => token.mark(Meaning::Label),
            Word::PrefixedIndex => token.mark(Meaning::Index),
            // The terms in a snapshot are unknown, so the word is copied into the log cell for the user to replace. A
            // bracket after it, as in `snapshot(1-5)`, is ignored.
            Word::Snapshot => {
                token.mark(Meaning::Entry);
                mark_unmarked(
                    &fact_tokens[..end_of(fact_tokens, usize::from(is_symbol_at(fact_tokens, 1, "([")))],
                    Meaning::Unused,
                );
            }
            Word::Command | Word::Letter(_) | Word::Identifier(_) | Word::Other => {
                let meaning = if word == Word::Other && is_assigned { Meaning::Unused } else { Meaning::Command };
                mark_unmarked(&fact_tokens[..command_length(fact_tokens, starts_line)], meaning);
            }
            _ => {}
        }
    }
}
