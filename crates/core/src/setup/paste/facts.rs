//! Recognises what a line of [pasted logs](super) says besides its entries: roles, variables and commands, as in
//! `(leader, term 3) commitIndex=2 x←3`.
//!
//! Each of these *facts* begins with a word. A word that names a variable is its *key*. Their tokens are marked with a
//! [`Meaning`], so that the numbers are not mistaken for entries later.

use super::answers::Meaning;
use super::token::{Kind, Token, Tokens, adjacent_at, after, mark_at, mark_rest, number_at, word_at};
use super::words::Word;
use crate::setup::table::{Column, Role};

/// How many tokens before a word are searched for another word that qualifies it.
const REACH: usize = 12;

/// Whether the words before a position change its meaning, as in "cut off from the leader" or "was leader in term 2".
fn is_qualified(tokens: Tokens<'_>, at: usize) -> bool {
    let mut before = tokens[..at].iter().rev().take(REACH);
    let word = before.find(|it| !(it.is(Word::Filler) || it.is_mark("-") && it.spaces == 0));
    word.is_some_and(|it| {
        it.meaning() == Meaning::Unused && matches!(it.word(), Some(Word::Other | Word::Negation | Word::Role(_)))
    })
}

/// The number of tokens in a list of evenly separated numbers at the start.
fn list_length(tokens: Tokens<'_>) -> usize {
    let step = 1 + usize::from(tokens.get(1).is_some_and(Token::is_separator));
    let is_next = |&at: &usize| {
        (number_at(tokens, at) || mark_at(tokens, at, "…"))
            && (at == 0 || step == 1 || tokens[at - 1].kind == tokens[1].kind)
    };
    let length = (0..).step_by(step).take_while(is_next).last().map_or(0, |at| at + 1);
    if number_at(tokens, length) { 1 } else { length }
}

/// Marks the first token as a key, and gives its value the `meaning`. `starts_line` says whether the key is first in
/// its line.
fn mark_value(tokens: Tokens<'_>, meaning: Meaning, is_first: bool) {
    let is_link = |it: &&Token<'_>| it.is_mark(":=←\t|") || it.is(Word::Filler) || is_first && it.is_separator();
    let rest = &tokens[1 + tokens[1..].iter().take(2).take_while(is_link).count()..];
    let Some(value) = rest.first() else { return };
    let (is_vote, list) = (meaning == Meaning::Variable(Column::Vote), list_length(rest).max(after(rest, 0)));
    let (length, meaning) = match value.kind {
        // In `term: 1 1 2`, the numbers are the log, which is marked later.
        _ if list > 1 && tokens[0].is(Word::Term) && (is_first || !mark_at(tokens, 1, "=") || value.span > 1) => {
            (0, meaning)
        }
        _ if list > 1 && meaning == Meaning::Index && (is_first || list > 3) => (list, meaning),
        _ if list > 1 && (is_first || value.span > 1) => (list, Meaning::Unused),
        // A range, as in `index 1-3`.
        Kind::Number if meaning == Meaning::Index && mark_at(rest, 1, "-.…") && number_at(rest, 2) => {
            rest[2].mark(Meaning::RangeEnd);
            (1, meaning)
        }
        Kind::Number if mark_at(rest, 1, ".-") && adjacent_at(rest, 2) && number_at(rest, 2) => (3, meaning),
        Kind::Word(Word::Node) if is_vote => (after(rest, 1), meaning),
        Kind::Number | Kind::Mark('-' | '_') | Kind::Word(Word::Empty | Word::Entry | Word::Invalid) => (1, meaning),
        Kind::Word(word) if is_vote && word.key().is_none() && word != Word::Log => (1, meaning),
        _ => return,
    };
    tokens[0].mark(if meaning == Meaning::Unused { meaning } else { Meaning::Label });
    rest[..length].iter().filter(|it| meaning.is_variable() || !it.is_layout()).for_each(|it| it.mark(meaning));
}

/// The number of tokens in the command at the start: `x←3`, `put(x, 3)`, `SET x 3` or `cmd: …`.
fn command_length(tokens: Tokens<'_>, is_first: bool) -> usize {
    let is_inside = |it: &&Token<'_>| it.depth >= tokens[0].depth && it.word().and_then(Word::key).is_none();
    let is_letter = |at: usize| matches!(word_at(tokens, at), Some(Word::Letter(_)));
    if tokens[0].is(Word::Command) {
        let continues = |it: &&Token<'_>| is_first || !it.is_separator() || it.depth > tokens[0].depth;
        tokens.iter().take_while(is_inside).take_while(continues).count()
    } else if (mark_at(tokens, 1, "←=") || is_letter(0) && mark_at(tokens, 1, "→")) && !mark_at(tokens, 2, "[{") {
        after(tokens, if mark_at(tokens, 3, "+-") && adjacent_at(tokens, 3) { 4 } else { 2 })
    } else if mark_at(tokens, 1, "(") && adjacent_at(tokens, 1) && is_letter(2) && !mark_at(tokens, 3, "=:") {
        after(tokens, 1)
    } else if is_letter(1) && number_at(tokens, 2) || tokens[0].is(Word::Other) && mark_at(tokens, 1, ":") {
        if list_length(&tokens[2..]) > 1 || mark_at(tokens, 2, "[{") { 0 } else { after(tokens, 2) }
    } else {
        0
    }
}

/// Marks all facts in a line or a cell. Tokens that already have a meaning start none.
pub fn mark(tokens: Tokens<'_>) {
    let first = tokens.iter().position(|it| !it.is_layout());
    let last_role = tokens.iter().rposition(|it| it.is_role() && !it.is(Word::Role(Role::Crashed)));
    for (at, token) in tokens.iter().enumerate().filter(|(_, it)| it.is_unmarked()) {
        let (Some(word), rest, is_first) = (token.word(), &tokens[at..], Some(at) == first) else { continue };
        let is_assigned = mark_at(rest, 1, ":=");
        let key = match word {
            Word::Letter('t') if is_assigned || token.depth > 0 => Word::Term.key(),
            Word::Letter('i') if is_assigned || token.depth > 0 => Word::Index.key(),
            Word::Log if token.text.to_lowercase().starts_with("entr") && mark_at(rest, 2, ":-") => Word::Index.key(),
            _ => word.key(),
        };
        match word {
            _ if let Some(meaning) = key => {
                let is_other = !is_assigned && is_qualified(tokens, at);
                mark_value(rest, if is_other { Meaning::Unused } else { meaning }, is_first && token.depth == 0);
            }
            Word::Role(role) => {
                let is_past = role != Role::Crashed && last_role.is_some_and(|it| it > at && !is_qualified(tokens, it));
                if !(is_past || is_qualified(tokens, at) || word_at(rest, 1) == Some(Word::Other)) {
                    token.mark(Meaning::Role);
                }
            }
            // An abbreviated role, as in `S1 (L)`.
            Word::Letter('l' | 'f') if at > 1 && tokens[at - 1].span == 3 && tokens[at - 2].means(Meaning::Name) => {
                token.mark(Meaning::Role);
            }
            Word::Log | Word::Filler | Word::State => token.mark(Meaning::Label),
            Word::Position => token.mark(Meaning::Index),
            // Its terms are unknown, so it stays in the log cell until the user replaces it.
            Word::Snapshot => {
                token.mark(Meaning::Entry);
                mark_rest(&rest[..after(rest, usize::from(mark_at(rest, 1, "([")))], Meaning::Unused);
            }
            Word::Command | Word::Letter(_) | Word::Identifier(_) | Word::Other => {
                let meaning = if word == Word::Other && is_assigned { Meaning::Unused } else { Meaning::Command };
                mark_rest(&rest[..command_length(rest, is_first)], meaning);
            }
            _ => {}
        }
    }
}
